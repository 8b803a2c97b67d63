"""The gallery and the stage's hard cases. clusterlab/lessons/test_course.py checks the lessons' screens."""

import re
from collections.abc import Callable, Iterator
from itertools import cycle, islice

import pytest
from playwright.sync_api import Browser, Page, expect

from clusterlab.content.lessons.registry import all_lessons
from tests.support.browser.evidence import TabLog, save_evidence, tab_logs
from tests.support.browser.gallery import open_gallery_page, show
from tests.support.browser.listener import Listener
from tests.support.browser.reach import ZOOMED, zoom_problems
from tests.support.browser.visitor import axe_violations
from tests.support.cases import soak_after
from tests.support.server.running import ROOT
from tools.gallery.hard_cases import CASES
from tools.gallery.server import serve_gallery

pytestmark = pytest.mark.slow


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


@pytest.mark.parametrize("turn", soak_after(1, range(len(STAGES))))
@pytest.mark.parametrize(
    ("language", "theme"), [pytest.param("en", "light", marks=pytest.mark.soak), ("ko", "dark")]
)
def test_the_stage_draws_every_hard_case_without_overlaps_or_cut_off_text(
    open_gallery: OpenGallery, language: str, theme: str, turn: int
) -> None:
    """Each language draws a case on one of the screens, and the soak draws it on the others."""
    page = open_gallery("laptop", language)
    page.evaluate("theme => (document.documentElement.dataset.theme = theme)", theme)
    first = turn + (language == "ko")

    problems = {
        (case, screen): found
        for case, screen in zip(CASES, islice(cycle(STAGES), first, None), strict=False)
        if (found := page.evaluate("place => gallery.checkCase(...place)", [case, STAGES[screen]]))
    }

    if problems:
        # The screenshot then shows the first problem.
        case, screen = next(iter(problems))
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES[screen]])
    assert problems == {}
    for case in ("dead-node", "no-quorum", "broken-rollout", "night", "night-lit"):
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES["laptop"]])
        assert axe_violations(page, "#diagram") == []
    page.add_style_tag(content="[data-workload] { max-width: 3em }")
    assert page.evaluate("size => gallery.checkCase('healthy', size)", STAGES["laptop"])


@pytest.mark.parametrize(
    ("screen", "width", "height"), [("laptop", 1000, 340), ("phone", 390, 260)]
)
def test_the_week_s_shop_keeps_its_customers_on_a_low_stage(
    open_gallery: OpenGallery, screen: str, width: int, height: int
) -> None:
    page = open_gallery(screen, "en")
    size = {"width": width, "height": height, "mustFit": True}

    for case in ("saturday", "sunday", "black-friday"):
        assert page.evaluate("place => gallery.checkCase(...place)", [case, size]) == [], case
        assert page.locator("[data-shop] [data-dots]").count() == 0

    web, report = (
        page.locator(f"[data-wall] [data-key^='default/{app}-']").first.bounding_box()
        for app in ("web", "report")
    )
    assert web and report and report["width"] / web["width"] == pytest.approx(2, abs=0.1)


def test_the_scale_buttons_stay_in_place_while_pods_pile_up(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    boxes = []
    for case in ("healthy", "pods-dont-fit", "forty-pending"):
        page.evaluate("place => gallery.showCase(...place)", [case, STAGES["laptop"]])
        boxes.append(page.get_by_role("button", name="Scale web up").bounding_box())

    assert boxes == [boxes[0]] * 3


def test_a_virtual_machines_label_stays_beside_its_app(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    page.evaluate("size => gallery.showCase('servers', size)", STAGES["laptop"])

    label, cube = (
        page.locator(f"[data-marks~=virtual] > {part}").bounding_box() for part in ("b", "svg")
    )

    assert label and cube and label["x"] + label["width"] <= cube["x"] + 1


def test_a_narrow_replay_bar_has_room_for_its_command(open_gallery: OpenGallery) -> None:
    page = open_gallery("laptop", "en")
    page.add_style_tag(path=ROOT / "static/js/workspace/replay/replay-bar.module.css")
    bar = """<section id="replay" class="bar" data-slim style="width: 420px">
      <p><b>Test 1 of 3, on a copy of your lab</b> <code>$ kubectl delete replicaset -l app=web</code></p>
      <button>Play</button><input type="range"><time>28 s</time><button>Back to my lab</button>
    </section>"""
    page.evaluate("html => document.body.insertAdjacentHTML('afterbegin', html)", bar)

    overflows = "all => all.map(each => each.scrollWidth > each.clientWidth)"
    assert page.locator("#replay :is(p, code)").evaluate_all(overflows) == [False, False]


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


def test_a_phone_shows_a_readable_dockerfile_and_the_pushed_layers(
    open_gallery: OpenGallery,
) -> None:
    page = open_gallery("phone", "ko")
    show(page, "project", "package/after")

    expect(page.locator("[data-name=registry] [data-layer]").last).to_be_in_viewport()
    assert page.locator("[data-name=dockerfile]").evaluate("file => file.offsetWidth") > 160


def test_the_gallery_records_a_lesson_and_the_picture_that_it_reviews(
    open_gallery: OpenGallery,
) -> None:
    page = open_gallery("laptop", "en")
    lesson = "build-once-run-anywhere"
    show(page, lesson, "push/do")
    expect(page.locator("[data-name=registry]")).to_have_text(
        re.compile(r"^\s*Registry\s*shop\.local\s*python\s*$")
    )

    review = next(each for each in all_lessons()[lesson].positions() if each.endswith("/recall"))
    show(page, lesson, review)
    expect(page.locator(".review-stage")).to_contain_text("server-")
    expect(page.locator("#place > *").first).to_have_css("visibility", "hidden")


def positions_of(page: Page, lesson: str) -> list[str]:
    return list(page.request.get(f"{page.url}{lesson}.json", timeout=0).json()["screens"])


@pytest.mark.parametrize(
    ("lesson", "language"),
    [pytest.param("a-node-dies", "en", marks=pytest.mark.soak), ("you-only-say-how-many", "ko")],
)
def test_a_recorded_lesson_is_announced_step_by_step_without_a_flood(
    open_gallery: OpenGallery, lesson: str, language: str
) -> None:
    page = open_gallery("laptop", language)
    listener = Listener(page)
    page.clock.install()
    page.reload()
    positions = positions_of(page, lesson)

    def replay(position: str, ms: int) -> list[tuple[float, str]]:
        show(page, lesson, position)
        page.clock.fast_forward(ms)
        return listener.take()

    for position in positions:
        received = re.sub(r"\W", "", "".join(text for _, text in replay(position, 11_000)))
        for text in page.locator(".phase > :is(.sentence, p.more)").all_text_contents():
            assert re.sub(r"\W", "", text) in received, position
        assert received, position
        if page.locator("#column:has(.phase.after, .phase.say) button.main").count():
            assert re.search("(ButtonContinue|버튼계속)$", received), position
        if position == "whack/do":
            expect(page.get_by_role("button", name=re.compile("^cart .*삭제$"))).to_have_count(4)

    # Nobody presses anything, and the screens change faster than anyone could listen.
    times = [at for position in positions for at, _ in replay(position, 500)]
    assert len(positions) > 20
    assert times
    assert all(later - at > 60_000 for at, later in zip(times, times[20:], strict=False))


@pytest.mark.parametrize(
    ("lesson", "language", "stride"),
    [
        pytest.param("a-node-dies", "ko", 1, marks=pytest.mark.soak),
        ("you-only-say-how-many", "en", 3),
    ],
)
def test_a_recorded_lesson_can_be_used_in_a_zoomed_window(
    open_gallery: OpenGallery, lesson: str, language: str, stride: int
) -> None:
    page = open_gallery("laptop", language)
    problems, sizes = {}, list(ZOOMED)
    for position in positions_of(page, lesson)[::stride]:
        show(page, lesson, position)
        problems[position] = zoom_problems(page, sizes)
        # The next screen starts in the window that this one ended in, which saves a layout.
        sizes.reverse()

    assert {position: found for position, found in problems.items() if found} == {}
