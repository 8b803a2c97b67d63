"""The gallery: each starting point is what its title says, and its suggestion does what it promises."""

import re
from collections import Counter

import pytest
from django.utils.translation import override

from clusterlab.classroom.library.demos import demo_sheet
from clusterlab.labs.gallery import STARTING_POINTS
from clusterlab.runtime import pacer
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Link
from simulation.lab.lab import Lab
from simulation.scenarios import catalogue
from simulation.scenarios.player import Player, genesis_of
from simulation.scenarios.script import PROMPT, parse_script
from tests.support.server.classroom import Hall, a_browser

pytestmark = pytest.mark.slow


class Terminal:
    """A terminal in a new lab of a starting point."""

    def __init__(self, name: str) -> None:
        self.suggested = STARTING_POINTS[name].command
        self.lab = Lab.create(genesis_of(parse_script(f"# scenario: {name}")))

    def run(self, *lines: str) -> str:
        """Run script lines, and return their output."""
        printed: list[str] = []
        Player(parse_script("\n".join(lines)), lambda _: None, printed.append, lab=self.lab).play()
        return "\n".join(line for line in printed if not line.startswith(PROMPT))

    def ready_pods(self, label: str = "app") -> list[list[str]]:
        """Return the node and the image of each ready pod with a label."""
        columns = (
            "N:.spec.nodeName,I:.spec.containers[0].image,"
            'R:.status.conditions[?(@.type=="Ready")].status'
        )
        rows = self.run(f"kubectl get pods -l {label} --no-headers -o 'custom-columns={columns}'")
        return [row.split()[:2] for row in rows.splitlines() if row.endswith("True")]

    def ready_images(self, label: str = "app") -> Counter[str]:
        """Count the ready pods with a label by image."""
        return Counter(image.removeprefix("shop.local/") for _, image in self.ready_pods(label))


def test_the_shop_gets_back_every_pod_of_worker_3_except_the_bare_one() -> None:
    terminal = Terminal("default")

    terminal.run(terminal.suggested, "wait 7m")

    assert terminal.ready_images() == {"web:1.4": 6, "cart:1.4": 4, "pay:1.4": 1}


def test_the_empty_cluster_starts_its_first_three_pods() -> None:
    terminal = Terminal("empty")
    assert "No resources found" in terminal.run("kubectl get pods,deployments,ingresses")

    terminal.run(terminal.suggested, "wait 30s")

    assert terminal.ready_images() == {"nginx": 3}


def test_an_order_survives_the_database_pod() -> None:
    terminal = Terminal("shop-v2")
    terminal.run("curl -sL -d 'item=mug&name=Mina' http://shop.local/orders")

    assert "deleted" in terminal.run(terminal.suggested, "wait 30s")
    assert "Mug for Mina" in terminal.run("curl -s http://shop.local/orders")


def test_the_rollout_stays_in_progress_for_minutes_and_can_be_undone() -> None:
    terminal = Terminal("rollout")
    assert terminal.ready_images("app=web") == {"web:1.4": 5, "web:1.5": 1}
    terminal.run("wait 5m")
    assert terminal.ready_images("app=web") == {"web:1.4": 2, "web:1.5": 4}

    terminal.run(terminal.suggested, "wait 1m")

    assert terminal.ready_images("app=web") == {"web:1.4": 6}


def test_the_whole_shop_depends_on_the_gateway_s_only_proxy() -> None:
    terminal = Terminal("gateway")
    codes = [
        f"curl -so /dev/null -w '%{{http_code}}\\n' shop.local/{p}" for p in ("", "cart", "pay")
    ]
    assert "No resources found" in terminal.run("kubectl get ingresses")
    assert terminal.run(*codes).split() == ["200"] * 3

    terminal.run(terminal.suggested, "wait 1m")

    assert "200" not in terminal.run(*codes).split()


def test_two_zones_take_over_the_traffic_of_the_third() -> None:
    terminal = Terminal("three-zones")
    machines = terminal.lab.world.machines
    assert [machines[name].zone for name in terminal.lab.world.control_plane()] == ["a", "b", "c"]
    for app in ("web", "cart", "pay"):
        assert {machines[node].zone for node, _ in terminal.ready_pods(f"app={app}")} == set("abc")

    terminal.run(terminal.suggested, "wait 1m")

    assert {machines[node].zone for node, _ in terminal.ready_pods()} == {"a", "c"}
    traces = terminal.run(*(f"request http://shop.local/{p}" for p in ("", "cart", "pay") * 4))
    assert re.findall(r"^\d+", traces, re.MULTILINE) == ["200"] * 12
    assert "timeout" not in traces


def test_five_control_plane_nodes_survive_two_failures_but_not_three() -> None:
    terminal = Terminal("five-control-plane-nodes")

    outputs = [terminal.run(f"power-off cp-{n}", "wait 15s", terminal.suggested) for n in (1, 2, 3)]

    assert ["worker-1" in each for each in outputs] == [True, True, False]


@pytest.mark.slow
def test_a_third_of_the_large_cluster_turns_not_ready() -> None:
    terminal = Terminal("large")

    nodes = terminal.run(terminal.suggested, "wait 90s", "kubectl get nodes")

    assert len(re.findall(r"worker-\d+ +NotReady", nodes)) == 33


def test_nothing_brings_the_shop_back_on_docker_servers() -> None:
    terminal = Terminal("servers")
    assert "answered" in terminal.run("curl -s http://shop.local/")

    terminal.run(terminal.suggested, "wait 10m")

    assert "answered" not in terminal.run("curl -s http://shop.local/")
    assert "web" not in terminal.run("docker -c server-b ps")


@pytest.mark.django_db
def test_the_gallery_offers_every_scenario() -> None:
    page = a_browser().get("/gallery").content.decode()

    assert sorted(re.findall(r'name="scenario" value="([^"]+)"', page)) == catalogue.names()


def test_each_korean_suggestion_has_a_place_for_its_command() -> None:
    with override("ko"):
        for point in STARTING_POINTS.values():
            before, after = point.around_command
            assert re.search("[가-힣]", before + after), point.name


@pytest.mark.django_db
def test_a_free_lab_opens_in_its_view_and_shows_its_owner_the_suggestion() -> None:
    browser, command = a_browser(), STARTING_POINTS["rollout"].command

    url = browser.post("/", {"scenario": "rollout"})["Location"]
    viewer = Link.objects.get(role=Link.VIEWER)

    assert url.endswith("&picture=apps")
    assert command in browser.get(url).content.decode()
    assert command not in browser.get(f"/lab/{viewer.lab_id}?k={viewer.secret}").content.decode()


@pytest.mark.django_db
def test_auto_speed_does_not_skip_the_rollout_even_after_starting_over() -> None:
    link = lifecycle.open_lab("rollout")
    lifecycle.start_over(link.lab_id)
    link.refresh_from_db()

    assert pacer.load_pace(link.lab.pace) == pacer.Pace(mode="manual", speed=1.0)
    assert pacer.load_pace(lifecycle.open_lab().lab.pace).mode == "auto"


@pytest.mark.django_db(transaction=True)
def test_a_demo_of_the_rollout_opens_in_the_apps_view_at_normal_speed() -> None:
    hall = Hall(demo_sheet("rollout"))

    assert hall.state()["picture"]["view"] == "apps"
    assert (hall.hosted.pace.mode, hall.hosted.pace.speed) == ("manual", 1.0)


@pytest.mark.django_db
def test_the_home_page_names_each_lab_after_its_starting_point() -> None:
    client = a_browser()
    for scenario in ("empty", "shop-v2"):
        client.post("/", {"scenario": scenario, "paused": "1"})

    labs = client.get("/").text.partition('class="labs"')[2]

    assert re.findall(r"<b>(.+?)</b> · opened", labs) == ["Shop with a database", "Empty cluster"]
