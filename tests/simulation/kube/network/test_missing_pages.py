"""A customer who gets a 404 wasn't served."""

import pytest

from simulation.kube.network.flows import Rates
from simulation.lab.genesis import Genesis
from simulation.scenarios.catalogue import free_lab_content
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, first_snapshot

SITE = [
    "kubectl create deployment site --image={image} --replicas=2",
    "kubectl expose deployment site --port=80",
    "kubectl create ingress site --rule='site.test/*=site:80'",
    "wait 1m",
]


def after(scenario: str, *lines: str) -> Runner:
    genesis = Genesis(7, scenario, free_lab_content(scenario), CREATED_AT)
    runner = Runner(first_snapshot(genesis).thaw())
    assert not any(code for code, _ in runner.run([*lines, "wait 5s"]))
    return runner


def rates(runner: Runner, route: str) -> Rates:
    return runner.lab.world.traffic.state.routes[route].rates


def test_a_service_that_leads_to_the_wrong_app_fails_its_customers() -> None:
    shop = after(
        "shop-v2", "load 10/s http://shop.local/pay", "kubectl set selector svc pay app=cart"
    )
    assert rates(shop, "shop.local/pay").failed == {"app-error": 10_000}


@pytest.mark.parametrize("image", ["nginx:1.27", "httpd:2.4"])
def test_only_the_missing_page_fails(image: str) -> None:
    loads = ["load 10/s http://site.test/", "load 10/s http://site.test/gone"]
    site = after("empty", *(each.format(image=image) for each in SITE), *loads)
    assert rates(site, "site.test/").ok == 10_000
    assert rates(site, "site.test/gone").failed == {"app-error": 10_000}


def test_a_guessed_path_may_be_missing() -> None:
    load = "load 10/s http://site.test/gone --allow-404"
    site = after("empty", *(each.format(image="nginx:1.27") for each in SITE), load)
    assert rates(site, "site.test/gone").ok == 10_000
