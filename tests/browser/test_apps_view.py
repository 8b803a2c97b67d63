"""The Apps view draws each workload with its traffic and settings, and each broken link where it breaks."""

import json

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.recorded_lab import RecordedLab
from tests.support.browser.visitor import PHONE, Visit, Visitor
from tests.support.engine import problem_cases
from tests.support.engine.problem_cases import CASES, deployment, manifest

pytestmark = pytest.mark.slow

BROKEN_LINKS = {
    "selector": "[data-link=pods] [data-wire=broken]",
    "target port": "[data-link=pods] [data-wire=broken]",
    "ingress backend": "[data-link=source] [data-wire=broken]",
    "config map": "[data-kind=ConfigMap][data-level=bad]",
    "key": "[data-tag][data-kind][data-level=bad]",
    "storage class": "[data-kind=PersistentVolumeClaim][data-level=bad]",
    "policy": "[data-kind=NetworkPolicy][data-level=bad]",
    "quota": "[data-kind=ResourceQuota][data-level=bad]",
}
"""Each case, and the mark that shows where its link breaks."""
WATCH_FLIGHTS = """() => {
  const flown = new Set();
  const { animate } = Element.prototype;
  Element.prototype.animate = function (frames, timing) {
    if (frames.translate && frames.translate[0] !== frames.translate[1]) flown.add(this.dataset.key);
    return animate.call(this, frames, timing);
  };
  return flown;
}"""
OVERFLOWS = """() => [...document.querySelectorAll("[data-apps] :is(section, [data-tag], [data-kind=Service], [data-workload])")]
  .filter((box) => box.scrollWidth > box.clientWidth + 1 || box.getBoundingClientRect().right > innerWidth)
  .map((box) => box.textContent.slice(0, 40))"""


def play(visitor: Visitor, steps: list) -> None:
    for step in steps:
        if isinstance(step, int):
            visitor.advance(step)
        elif step.startswith("kubectl"):
            visitor.kubectl(step.removeprefix("kubectl"))
        else:
            visitor.kubectl("apply -f app.yaml", step)


def show(lab: RecordedLab, steps: list) -> None:
    problem_cases.play(lab.engine, steps)
    lab.show("wait 1s")


def show_apps(visitor: Visitor) -> Locator:
    # A phone has the views in its menu.
    is_in_menu = visitor.page.locator("#view-menu [data-tab=apps]").count()
    (visitor.from_menu if is_in_menu else visitor.page.locator)("[data-tab=apps]").click()
    apps = visitor.page.locator("[data-apps]")
    apps.wait_for()
    return apps


def check_a_broken_link_is_drawn_until_it_is_fixed(lab: RecordedLab, name: str) -> None:
    case, visitor = CASES[name], lab.visitor
    apps, count = show_apps(visitor), visitor.page.locator("#problem-list summary")
    mark, explanation = apps.locator(BROKEN_LINKS[name]), apps.locator("[data-problem]")

    show(lab, case.breaks)

    expect(explanation).to_contain_text(case.says.replace("`", "").partition("*")[0])
    expect(mark).to_be_visible()
    expect(count).to_have_text("1 problem")

    show(lab, case.fixes)

    expect(count).to_be_hidden()
    expect(explanation).to_have_count(0)
    expect(mark).to_have_count(0)


def check_the_problem_list_leads_from_the_nodes_view_to_the_problem_by_keyboard(
    lab: RecordedLab,
) -> None:
    visitor, page = lab.visitor, lab.page
    show(lab, CASES["config map"].breaks)

    page.locator("#problem-list summary").press("Enter")
    expect(page.locator("#problem-list li")).to_contain_text("demo · ConfigMap settings")
    assert visitor.axe_violations() == []
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")

    card = page.locator('[data-apps] [aria-current][data-key="default/settings"]')
    expect(card).to_be_in_viewport()
    expect(page.locator("#inspector [data-diagnosis]")).to_contain_text("doesn’t exist")
    card.press("ArrowLeft")
    expect(
        page.locator('[data-app="default/Deployment/demo"] :focus:not([data-tag])')
    ).to_be_visible()


def check_the_header_shows_an_outage_before_the_cluster_notices_it(visitor: Visitor) -> None:
    count = visitor.page.locator("#problem-list summary")

    visitor.power_off("worker-3")
    apps = visitor.page.locator("[data-apps]")
    expect(apps.locator("[data-caption]")).to_contain_text("worker-3 lost power")
    expect(apps.locator("[data-card=customers]")).to_contain_text("get errors")
    expect(count).to_contain_text("/s failing")
    # The Cluster view has the caption for that.
    visitor.show_tab("nodes")
    expect(count).to_be_hidden()
    visitor.advance_until_not_ready("worker-3")
    expect(count).to_be_hidden()
    show_apps(visitor)
    expect(count).to_contain_text("problem")
    visitor.power_off("cp-1")
    visitor.power_off("cp-2")
    visitor.advance(10)
    expect(count).to_have_text("No quorum")


def check_the_same_pods_fly_between_the_views_and_the_choice_survives_a_reload(
    visitor: Visitor,
) -> None:
    page = visitor.page
    pods = page.locator("#scene [data-kind=Pod]").evaluate_all(
        "all => all.map(pod => pod.dataset.key)"
    )
    flown = page.evaluate_handle(WATCH_FLIGHTS)

    apps = show_apps(visitor)

    visitor.wait_for_value(lambda: sorted(flown.evaluate("keys => [...keys]")), sorted(pods))
    expect(visitor.node("worker-1")).to_be_hidden()
    page.reload()
    expect(apps.locator("[data-phase]")).to_have_count(len(pods))


def check_scaling_shows_more_pods_and_looking_back_shows_the_old_ones(visitor: Visitor) -> None:
    pay = show_apps(visitor).locator('[data-app="default/Deployment/pay"]')
    play(visitor, [*CASES["selector"].breaks, 10])

    pay.get_by_role("button", name="Scale pay up").click()
    visitor.advance_until(pay.locator("[data-phase=ok]").nth(1))
    play(visitor, CASES["selector"].fixes)
    expect(visitor.page.locator("#problem-list")).to_be_hidden()
    visitor.page.locator("#timeline").press("Home")

    expect(pay.locator("[data-kind=Pod]")).to_have_count(1)
    expect(pay.get_by_role("button", name="Scale pay up")).to_be_disabled()


def many_apps() -> str:
    """Return 60 workloads with long names, 12 of them behind a Service."""
    names = [f"{'international-order-fulfillment' * 2:.54}-{n}" for n in range(60)]
    used = {"envFrom": [{"configMapRef": {"name": "x" * 120}}]}
    ports = [{"port": 80}]
    items = [
        manifest("v1", "ConfigMap", "x" * 120),
        *(deployment(name, 14 if name == names[0] else 0, **used) for name in names),
        *(
            manifest("v1", "Service", n, spec={"selector": {"app": n}, "ports": ports})
            for n in names[:12]
        ),
    ]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": list(map(json.loads, items))})


@pytest.mark.parametrize(
    ("lang", "scheme", "screen"),
    [("ko", "dark", PHONE), pytest.param("en", "light", {"width": 1100}, marks=pytest.mark.soak)],
)
def test_sixty_workloads_with_long_names_fit_and_can_be_searched(
    visit: Visit, lang: str, scheme: str, screen: dict
) -> None:
    visitor = visit(lang, scheme=scheme, panels="", bypass_csp=True, **screen)
    lab = RecordedLab(visitor)
    problem_cases.play(
        lab.engine, [many_apps(), *CASES["selector"].breaks, *CASES["policy"].breaks]
    )
    lab.show("wait 25s")

    apps = show_apps(visitor)

    expect(apps.locator("[data-app][role=group]")).to_have_count(64)
    expect(apps.locator("[data-fit~=cubes] [data-kind=Pod]")).to_have_count(14)
    visitor.wait_for_value(lambda: visitor.page.evaluate(OVERFLOWS), [])
    visitor.page.get_by_role("searchbox").fill("shop.local")
    expect(apps.locator("[data-app][role=group]")).to_have_count(3)
    assert visitor.axe_violations() == []
    visitor.page.get_by_role("searchbox").fill("no-such-app")
    expect(apps).to_contain_text("No apps match" if lang == "en" else "앱이 없어요")


def test_a_view_that_is_reconnecting_does_not_blame_a_search(visit: Visit) -> None:
    lab = RecordedLab(visit(panels="", bypass_csp=True))
    apps = show_apps(lab.visitor)

    lab.reconnect()

    expect(apps.locator("[data-app]")).to_have_count(0)
    expect(apps).not_to_contain_text("No apps match")


def test_each_kind_of_broken_link(visit: Visit) -> None:
    lab = RecordedLab(visit(height=600, panels="", bypass_csp=True))
    clean_up = ["kubectl delete deployment,service demo --ignore-not-found", 60]
    check_the_problem_list_leads_from_the_nodes_view_to_the_problem_by_keyboard(lab)
    lab.visitor.close_inspector()
    for name in BROKEN_LINKS:
        show(lab, clean_up)
        check_a_broken_link_is_drawn_until_it_is_fixed(lab, name)


def test_scaling_and_an_outage_in_the_apps_view(visit: Visit) -> None:
    learner = visit(animated=True).open_lab()
    check_the_same_pods_fly_between_the_views_and_the_choice_survives_a_reload(learner)
    learner.page.emulate_media(reduced_motion="reduce")
    check_scaling_shows_more_pods_and_looking_back_shows_the_old_ones(learner)
    learner.page.get_by_role("button", name="Back to now").click()
    learner.kubectl("scale deployment pay --replicas=1")
    learner.advance(60)
    check_the_header_shows_an_outage_before_the_cluster_notices_it(learner)
