"""What particular screens of the lessons show. test_course.py runs these checks on its recordings."""

from collections.abc import Callable
from typing import NamedTuple

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import axe_violations

Show = Callable[[str], None]
"""Shows a position of the lesson."""
Check = Callable[[Page, Show], None]
REVIEW = "review of the lesson"
SERVICES = {
    "lost/say": ("[data-end=caller]", "Name not found"),
    "ready/after": ("[data-verdict=unready]", "Not ready"),
    "steer/after": ("[data-verdict=endpoint] [data-match]", "app=test"),
    "kept/after": ("[data-replies]", "12345678"),
    "write/do": ("[data-anchor=pods]", "8080"),
    "node-port/after": ("[data-page]", "page responded"),
    "outage/after": ("[data-page]", "timed out"),
    "balancer/after": ("[data-name=balancer]", "<pending>"),
    "external-ip/after": ("[data-page]", "page responded"),
}

BREAKAGES = {
    "cut off": (
        "ready/after",
        "#place [data-verdict] b { width: 1em; overflow: hidden; text-wrap: nowrap }",
    ),
    "overlap": (
        "ready/after",
        "#place [data-verdict] > div { display: grid; > * { grid-area: 1 / 1 } }",
    ),
    "highlight out of view": ("lost/say", "#place .lit { translate: 200vw }"),
    "empty style variable: --lost": ("ready/after", "#place { color: var(--lost) }"),
    "answer out of view": ("replaced/predict", ".answer { margin-top: 50vh !important }"),
}
FORWARDING = {
    "name/after": ("dns", "stopped", "Name not found"),
    "empty/after": ("rules", "refused", "Connection refused"),
    "proxy/after": ("kube-proxy", "stopped", "200 OK"),
    "stale/after": ("rules", "Stale rule", "Request timed out"),
    "agents/after": ("container-runtime", "stopped", "stopped"),
}
INGRESS = {
    "match/after": ("[data-matched]", "/cart/win"),
    "exact/after": ("[data-verdict=walled]", "Exact"),
    "rule/do": ("[data-matched] + *", "web"),
    "rule/after": ("[data-matched]", "/raffle"),
    "stop/after": ("[data-name=controller]", "stopped"),
    "unlisted/after": ("[data-name=browser]", "503"),
    "lock/predict": ("[data-name=browser]", "Not opened yet"),
    "lock/after": ("[data-name=browser]", "Not secure"),
    "authority/after": ("[data-name=files]", "raffle.key"),
    "secret/after": ("[data-name=browser]", "page responded"),
}


class Picture(NamedTuple):
    """A check, and the recording and layout that it needs."""

    check: Check
    lesson: str
    shown_in: str
    layout: tuple[str, str]


PICTURES: list[Picture] = []


def about(
    lesson: str, screen: str, language: str, reviewed_in: str = ""
) -> Callable[[Check], Check]:
    """Register a check of a lesson's screens, or of its review in a later lesson."""

    def register(check: Check) -> Check:
        PICTURES.append(Picture(check, lesson, reviewed_in or lesson, (screen, language)))
        return check

    return register


@about("one-name-for-many", "laptop", "en")
def check_the_check_notices_each_kind_of_problem(page: Page, show: Show) -> None:
    for problem, (position, css) in BREAKAGES.items():
        show(position)
        assert page.evaluate("gallery.findLayoutProblems()") == []

        style = page.add_style_tag(content=css)
        found = page.evaluate("gallery.findLayoutProblems()")
        style.evaluate("style => style.remove()")

        assert problem in " ".join(found)


@about("one-name-for-many", "laptop", "en")
def check_the_service_figure_shows_each_outcome(page: Page, show: Show) -> None:
    for position, (selector, text) in SERVICES.items():
        show(position)
        expect(page.locator(f"#place {selector}")).to_contain_text(text)
        if position == "steer/after":
            endpoint = page.locator("[data-verdict=endpoint] [data-key]").get_attribute("data-key")
            expect(page.locator(f"[data-road='{endpoint}']").first).to_be_attached()
            assert axe_violations(page) == []


@about("nobody-left-to-decide", "phone", "en")
def check_a_challenge_shows_that_its_control_plane_is_down(page: Page, show: Show) -> None:
    show("your-turn/challenge")
    expect(page.locator("#place [data-blocked]")).to_be_in_viewport(ratio=0.9)


@about("who-repairs-it-at-night", "phone", "en")
def check_every_kind_of_wait_has_a_clock(page: Page, show: Show) -> None:
    for position in ("asleep/run", "morning/run"):
        show(position)
        expect(page.locator("#column").get_by_role("timer")).to_be_visible()


@about("two-programs-one-address", "laptop", "en")
def check_the_pod_figure_shows_mount_paths_and_each_pods_tickets(page: Page, show: Show) -> None:
    paths, bicycles = (
        page.locator("#place [data-mount]"),
        page.get_by_role("img", name="Bicycle"),
    )

    show("mount/do")
    expect(paths).to_have_text(["/shared"])
    show("mount/after")
    expect(paths).to_have_text(["/prizes", "/shared"])
    show("copies/do")
    expect(bicycles).to_have_count(0)
    show("copies/after")
    expect(bicycles).to_have_count(3)


@about("place-pods-on-nodes", "laptop", "en")
def check_a_gate_only_opens_for_a_toleration(page: Page, show: Show) -> None:
    for position, outcome in {
        "admit/say": "bounces",
        "why/do": "idle",
        "label/after": "passes",
    }.items():
        show(position)
        expect(page.get_by_label("pay → worker-3")).to_have_attribute("data-outcome", outcome)
        expect(page.get_by_label("others → worker-3")).to_have_attribute("data-outcome", "bounces")


@about("drain-a-node", "phone", "ko")
def check_an_eviction_bounces_until_there_is_a_spare_pod(page: Page, show: Show) -> None:
    for position, outcome in {
        "blocked/predict": "idle",
        "blocked/after": "bounces",
        "spare/after": "passes",
    }.items():
        show(position)
        expect(page.locator("#place [data-outcome]")).to_have_attribute("data-outcome", outcome)
        assert page.evaluate("gallery.findLayoutProblems()") == []


@about("zones-and-disks", "laptop", "en")
def check_the_cable_follows_the_attachment(page: Page, show: Show) -> None:
    holder = page.locator("#place [data-node]:has([data-plugged]) header b")
    holders = {
        "why/do": ["worker-1"],
        "why/after": ["worker-1"],
        "release/after": ["worker-2"],
        "return/do": [],
    }
    for position, names in holders.items():
        show(position)
        expect(holder).to_have_text(names)
    expect(page.locator("#place [data-node=worker-1]")).to_contain_text(
        "node.kubernetes.io/out-of-service"
    )
    expect(page.locator("#place [data-phase=pend]")).to_be_in_viewport()


@about("zones-and-disks", "phone", "en")
def check_the_disk_stays_in_view_above_a_tool(page: Page, show: Show) -> None:
    show("release/do")
    page.get_by_role("button", name="Write the command").click()
    expect(page.locator("[data-tool]").first).to_be_attached()
    expect(page.locator("#place [data-kind=PersistentVolumeClaim]")).to_be_in_viewport(ratio=0.9)


@about("pod-security", "laptop", "en")
def check_each_setting_closes_a_gap_in_the_wall(page: Page, show: Show) -> None:
    for position, count in {"lock-down/do": 0, "lock-down/after": 3, "user/after": 4}.items():
        show(position)
        expect(page.locator("#place [data-outcome=bounces]")).to_have_count(count)


@about("how-a-request-finds-its-pod", "phone", "en")
def check_each_broken_part_has_its_own_error(page: Page, show: Show) -> None:
    for position, (part, state, result) in FORWARDING.items():
        show(position)
        expect(page.locator(f"#place [data-name={part}]").first).to_contain_text(state)
        expect(page.locator("#place [data-key^='default/web']")).to_contain_text(result)


@about("helm-says-deployed", "phone", "ko")
def check_each_value_comes_from_its_source_and_a_conflict_stops_it(page: Page, show: Show) -> None:
    wire = page.locator("#place [data-to='gap replicas']")
    for position, source in {"set": "value", "lose": "default", "file": "value"}.items():
        show(f"{position}/after")
        expect(wire).to_have_attribute("data-from", f"{source} replicas")
    for position, state in {"owners": "broken", "agree": "connected"}.items():
        show(f"{position}/after")
        for field in ("replicas", "image"):
            live = page.locator(f"#place [data-to='live {field}']")
            expect(live).to_have_attribute("data-wire", state)
        expect(page.locator("#place [data-name=owners]")).to_contain_text("helmkubectl")


@about("grant-permissions", "phone", "en")
def check_a_service_account_shows_its_namespace(page: Page, show: Show) -> None:
    show("rebind/after")
    expect(page.locator("[data-name=subject]")).to_contain_text("namespace: default")


@about("the-way-in-from-outside", "laptop", "en")
def check_the_ingress_figure_shows_each_outcome(page: Page, show: Show) -> None:
    for position, (selector, text) in INGRESS.items():
        show(position)
        expect(page.locator(f"#place {selector}")).to_contain_text(text)
        if position == "stop/after":
            expect(page.locator("#place [data-end=caller]")).to_contain_text("200 OK")
            assert axe_violations(page) == []


@about("who-decides-who-works", "phone", "ko")
def check_the_worker_that_the_text_names_is_in_view(page: Page, show: Show) -> None:
    for position in ("later/run", "again/do"):
        show(position)
        expect(page.locator("#place [data-node=worker-4]")).to_be_in_viewport(ratio=0.9)


@about("two-programs-one-address", "phone", "ko")
def check_the_worker_that_the_question_names_is_in_view(page: Page, show: Show) -> None:
    show("photo/predict")
    expect(page.locator("#place [data-node=worker-4]")).to_be_in_viewport(ratio=0.9)


@about("build-once-run-anywhere", "phone", "en", reviewed_in="who-repairs-it-at-night")
def check_a_review_shows_its_subject(page: Page, show: Show) -> None:
    show(REVIEW)
    expect(page.locator(".review-stage").get_by_text("orders")).to_be_in_viewport()


@about("who-decides-who-works", "phone", "en", reviewed_in="it-scales-itself")
def check_the_review_of_scheduling_hides_its_answer(page: Page, show: Show) -> None:
    show(REVIEW)
    expect(page.locator(".review-stage")).to_contain_text("worker-1")
    expect(page.locator(".review-stage")).not_to_contain_text("Pending")


@about("nobody-left-to-decide", "phone", "en", reviewed_in="a-node-dies")
def check_the_review_of_the_control_plane_hides_its_answer(page: Page, show: Show) -> None:
    show(REVIEW)
    expect(page.locator(".review-stage")).to_contain_text("worker-1")
    expect(page.locator(".review-stage")).not_to_contain_text("affected")


@about("apply-a-manifest", "laptop", "en")
def check_the_overload_shows_and_the_drift_is_covered(page: Page, show: Show) -> None:
    picture = page.locator("#place")
    show("drift/after")
    expect(picture).to_contain_text("All served")
    show("keep/do")
    expect(picture).not_to_contain_text("All served")
    show("compare/do")
    expect(picture).not_to_contain_text("192Mi")
    show("compare/after")
    expect(picture.get_by_text("192Mi")).to_have_count(2)


@about("debug-a-pod", "laptop", "en")
def check_an_event_appears_once_it_is_found(page: Page, show: Show) -> None:
    show("events/do")
    expect(page.locator("#place")).not_to_contain_text("Insufficient cpu")
    show("cpu/do")
    expect(page.locator("#place")).to_contain_text("Insufficient cpu")
