"""What some lessons' screens show in the gallery. clusterlab/lessons/test_course.py checks every screen's layout."""

from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from tests.support.browser.evidence import TabLog, save_evidence, tab_logs
from tests.support.browser.screen_checker import UNPAINTED, open_gallery_page
from tools.gallery.hard_cases import CASES
from tools.gallery.server import serve_gallery

pytestmark = pytest.mark.slow

SERVICES = {
    "lost/say": ("[data-end=caller]", "Name not found"),
    "ready/after": ("[data-phase=unready]", "not ready"),
    "steer/after": ("[data-kind=Pod] [data-matches]", "app=test"),
    "kept/after": ("[data-replies]", "12345678"),
    "write/do": ("[data-anchor=pods]", "8080"),
    "node-port/after": ("[data-address]", "200"),
    "outage/after": ("[data-page]", "can’t be reached"),
    "balancer/after": ("[data-name=balancer]", "<pending>"),
    "external-ip/after": ("[data-address]", "200"),
}
BREAKAGES = {
    "cut off": ("ready/after", "#place [data-phase] b { max-width: 1em; overflow: hidden }"),
    "overlap": ("ready/after", "#place [data-phase] { display: grid; > * { grid-area: 1 / 1 } }"),
    "highlight out of view": ("lost/say", "#place .lit { translate: 200vw }"),
    "empty style variable: --lost": ("ready/after", "#place { color: var(--lost) }"),
    "answer out of view": ("replaced/predict", ".answer { margin-top: 50vh !important }"),
}

STAGES = {
    "laptop": {"width": 1366, "height": 554, "mustFit": True},
    "laptop with a terminal": {"width": 806, "height": 554, "mustFit": True},
    "phone": {"width": 390, "height": 570},
    "projector": {"width": 1280, "height": 600, "isProjected": True, "mustFit": True},
}

OpenGallery = Callable[[str, str], Page]


@pytest.fixture(scope="module")
def gallery_url() -> Iterator[str]:
    with serve_gallery() as url:
        yield url


@pytest.fixture
def open_gallery(
    request: pytest.FixtureRequest, browser: Browser, gallery_url: str
) -> Iterator[OpenGallery]:
    """Return a function that opens the gallery on a screen and in a language. Any page error fails the test."""
    pages: list[Page] = []
    errors: set[str] = set()

    def open_page(screen: str, language: str) -> Page:
        pages.append(open_gallery_page(browser, f"{gallery_url}/{language}/", screen, errors))
        tab_logs.append(TabLog(pages[-1]))
        return pages[-1]

    yield open_page
    evidence = save_evidence(request.node.name) if errors else ""
    for page in pages:
        page.close()
    assert not errors, evidence


def show(page: Page, lesson: str, position: str) -> None:
    page.evaluate("place => gallery.showScreen(...place)", [lesson, position])


def test_the_check_notices_each_kind_of_problem(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    for problem, (position, css) in BREAKAGES.items():
        show(page, "one-name-for-many", position)
        assert page.evaluate("gallery.findLayoutProblems()") == []

        style = page.add_style_tag(content=css)

        assert problem in " ".join(page.evaluate("gallery.findLayoutProblems()"))
        style.evaluate("style => style.remove()")


def test_the_check_notices_style_variables_without_a_value(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    page.add_style_tag(
        content="""#diagram {
          --local: red;
          outline: var(--shorthand) solid;
          fill: var(--optional, red);
          stroke: var(--local, var(--unneeded));
          caret-color: var(--first, var(--second));
          [data-node] { caret-color: var(--nested) }
          &::after { --own: red; fill: var(--own); color: var(--pseudo) }
          @media screen { accent-color: var(--media) }
          @media print { color: var(--other-media) }
          .absent { color: var(--unused) }
        }
        body { fill: var(--local) }"""
    )
    page.evaluate("document.body.style.setProperty('--tone', `var(--l-${6})`)")

    problems = page.evaluate("size => gallery.checkCase('healthy', size)", STAGES["laptop"])

    assert {each.removeprefix("empty style variable: ").split(" on ")[0] for each in problems} == {
        "--shorthand", "--first, --second", "--nested", "--pseudo", "--media", "--local", "--l-6"
    }  # fmt: skip


@pytest.mark.parametrize(("language", "theme"), [("en", "light"), ("ko", "dark")])
def test_the_stage_draws_every_hard_case_without_overlaps_or_cut_off_text(
    open_gallery: OpenGallery, language: str, theme: str
) -> None:
    page = open_gallery("laptop", language)
    page.evaluate("theme => (document.documentElement.dataset.theme = theme)", theme)
    hidden = page.add_style_tag(content=UNPAINTED)

    problems = {
        (case, screen): found
        for case in CASES
        for screen, size in STAGES.items()
        if (found := page.evaluate("place => gallery.checkCase(...place)", [case, size]))
    }

    hidden.evaluate("style => style.remove()")
    if problems:
        # The screenshot then shows the first problem.
        case, screen = next(iter(problems))
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES[screen]])
    assert problems == {}
    for case in ("dead-node", "no-quorum", "broken-rollout"):
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES["laptop"]])
        assert Axe().run(page, "#diagram").response["violations"] == []
    page.add_style_tag(content="[data-workload] { max-width: 3em }")
    assert page.evaluate("size => gallery.checkCase('healthy', size)", STAGES["laptop"])


def test_the_scale_buttons_stay_in_place_while_pods_pile_up(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    boxes = []
    for case in ("healthy", "pods-dont-fit", "forty-pending"):
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES["laptop"]])
        boxes.append(page.get_by_role("button", name="Scale web up").bounding_box())

    assert boxes == [boxes[0]] * 3


def test_the_stage_plays_ballots_and_flights_or_shows_them_as_stills(
    open_gallery: OpenGallery,
) -> None:
    page = open_gallery("laptop", "en")
    count_animations = "each => each.getAnimations().length"
    for preference, animations in (("reduce", 0), ("no-preference", 1)):
        page.emulate_media(reduced_motion=preference)  # type: ignore[arg-type]

        page.evaluate("size => gallery.showCase('election', size)", STAGES["laptop"])
        ballot = page.locator("[data-ballot]:not([data-lost])")
        expect(ballot).to_have_text("Vote for me?")
        expect(page.locator("[data-ballot][data-lost]")).to_have_count(1)
        expect(page.locator("[data-tally]")).to_have_text("1 of 3 votes, needs 2")
        assert ballot.evaluate(count_animations) == animations

        page.evaluate("size => gallery.showCase('flight', size)", STAGES["laptop"])
        expect(page.locator("[data-trails] > path")).to_have_count(1)
        assert page.locator("[data-flying] > *").evaluate(count_animations) == animations


def test_the_service_figure_shows_each_outcome(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    for position, (selector, text) in SERVICES.items():
        show(page, "one-name-for-many", position)
        expect(page.locator(f"#place {selector}")).to_contain_text(text)
        if position == "steer/after":
            endpoint = page.locator("[data-kind=Pod]:has([data-matches])").get_attribute("data-key")
            expect(page.locator("[data-from^=service]")).to_have_attribute("data-to", str(endpoint))
            assert Axe().run(page).response["violations"] == []


def test_the_pod_figure_shows_mount_paths_and_each_pods_tickets(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    paths, bicycles = (
        page.locator("#place [data-wire] code"),
        page.get_by_role("img", name="Bicycle"),
    )

    show(page, "two-programs-one-address", "mount/do")
    expect(paths).to_have_text(["/shared"])
    show(page, "two-programs-one-address", "mount/after")
    expect(paths).to_have_text(["/prizes", "/shared"])
    show(page, "two-programs-one-address", "copies/do")
    expect(bicycles).to_have_count(0)
    show(page, "two-programs-one-address", "copies/after")
    expect(bicycles).to_have_count(3)


def test_the_registry_has_the_base_image_before_the_first_push(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    show(page, "build-once-run-anywhere", "push/do")
    expect(page.locator("[data-name=registry]")).to_have_text("registry python")


def test_a_service_account_shows_its_namespace(open_gallery: OpenGallery) -> None:
    page = open_gallery("phone", "en")
    show(page, "grant-permissions", "rebind/after")
    expect(page.locator("[data-name=subject]")).to_contain_text("namespace: default")


def test_a_worker_that_the_text_names_is_in_view(open_gallery: OpenGallery) -> None:
    page = open_gallery("phone", "ko")
    for lesson, position in [
        ("who-decides-who-works", "later/run"),
        ("who-decides-who-works", "again/do"),
        ("two-programs-one-address", "photo/predict"),
    ]:
        show(page, lesson, position)
        expect(page.locator("#place [data-node=worker-4]")).to_be_in_viewport(ratio=0.9)


def test_a_review_picture_shows_its_subject_but_not_the_answer(open_gallery: OpenGallery) -> None:
    page = open_gallery("phone", "en")
    review = page.locator(".review-stage")

    show(page, "who-repairs-it-at-night", "evening/recall")
    expect(review.get_by_text("orders")).to_be_in_viewport()

    show(page, "it-scales-itself", "evening/recall")
    expect(review).to_contain_text("worker-1")
    expect(review).not_to_contain_text("Pending")

    show(page, "a-node-dies", "friday/recall")
    expect(review).to_contain_text("worker-1")
    expect(review).not_to_contain_text("affected")
