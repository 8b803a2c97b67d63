"""The Open app panel's query and command, and calls between apps as the page shows them."""

import json

import pytest

from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab import commands, queries
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab, RefusedCommand
from simulation.lab.limits import FORM_CHARACTERS_MAX, REDIRECTS_MAX
from simulation.projection.frame import FrameFolder
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.script import SEED
from tests.support.engine.requests import apply, run
from tests.support.engine.terminals import open_lab, typed

SHOP = "http://shop.local/"
ORDERS = f"{SHOP}orders"
ORDER = "item=mug&name=Grace"
ANNOTATE = "kubectl annotate ingress shop nginx.ingress.kubernetes.io"


def open_scenario(name: str) -> Lab:
    return open_lab(Genesis(SEED, name, content_of(name), CREATED_AT))


@pytest.fixture
def shop() -> Lab:
    return open_scenario("shop-v2")


def look(lab, url, command="", **navigation):
    question = {"ask": "page", "navigation": {"url": url, **navigation}, "command": command}
    return json.loads(json.dumps(queries.answer(lab, question)))


def visit(lab, url, **navigation):
    command = commands.parse({"do": "visit", "navigation": {"url": url, **navigation}})
    outcome = lab.submit(commands.parse(commands.to_json(command)), "click", "tester")
    return outcome if isinstance(outcome, RefusedCommand) else look(lab, url, "click", **navigation)


def test_a_form_stores_one_order_however_often_its_result_is_read(shop):
    page = visit(shop, ORDERS, form=ORDER)
    assert (page["url"], page["form"], page["redirects"]) == (ORDERS, None, 1)
    assert page["responder"]["image"] == "shop.local/v2/web:2.0"
    assert look(shop, ORDERS, "click", form=ORDER) == page

    thawed = Lab.thaw(shop.genesis, shop.freeze())
    assert look(thawed, ORDERS)["content"]["text"].count("<td>Grace") == 1
    assert look(thawed, ORDERS, "click", form=ORDER)["error"] == {"reason": "response-lost"}


def test_looking_and_following_change_nothing(shop):
    before = shop.freeze()
    look(shop, SHOP)
    look(shop, ORDERS, form=ORDER)
    followed = queries.answer(shop, {"ask": "request", "url": ORDERS, "browser": {"form": ORDER}})

    assert followed["result"]["code"] == 303
    assert {each["state"] for each in followed["calls"]} == {"ok"}
    assert shop.freeze() == before


def test_a_failing_call_is_explained_everywhere(shop):
    run(shop, "kubectl delete service cart")
    shop.advance(shop.now + 5 * SECOND)

    page = look(shop, SHOP)
    assert (page["result"]["code"], page["failed_call"]["name"]) == (502, "cart")
    cause = queries.answer(shop, {"ask": "request", "url": SHOP})["cause"]
    assert (cause["step"], cause["reason"], cause["host"]) == ("dns", "unknown", "cart")

    folder = FrameFolder(shop)
    folder.subscribe(["apps"])
    tables = folder.snapshot()
    calls = {each["host"]: each for each in tables["call"].values()}
    assert (calls["cart"]["cause"], calls["cart"]["service"]) == ("no-name", "")
    assert calls["db"]["rps"] > 0 and not calls["db"]["failed"]
    (caller,) = tables["app"]["default/StatefulSet/db"]["fronts"][0]["sources"]
    assert (caller["label"], [tables["call"][key] for key in caller["calls"]]) == (
        "web",
        [calls["db"]],
    )
    web = queries.answer(shop, {"ask": "object", "kind": "Deployment", "key": "default/web"})
    assert web["calls"] == list(calls.values())


def test_a_certificate_warning_keeps_a_form_from_reaching_the_app(shop):
    warning = visit(shop, "https://shop.local/orders", form=ORDER)
    assert (warning["stopped_by"], warning["certificate"]["reason"]) == ("certificate", "fake")
    assert warning["content"] is None and warning["certificate"]["why"]["text"]

    page = look(shop, "https://shop.local/orders", trusted=["shop.local"])
    assert page["result"]["code"] == 200 and "Grace" not in page["content"]["text"]


@pytest.mark.parametrize(
    ("issuer", "stopped_by"), [("ClusterLab CA", ""), ("Other CA", "certificate")]
)
def test_only_the_labs_own_authority_is_trusted(shop, issuer, stopped_by):
    request = "openssl req -newkey rsa:2048 -nodes"
    for line in (
        f'{request} -x509 -subj "/CN={issuer}" -keyout ca.key -out ca.crt',
        f"{request} -subj /CN=secure.local -keyout site.key -out site.csr",
        "openssl x509 -req -in site.csr -CA ca.crt -CAkey ca.key -out site.crt",
        "kubectl create secret tls site --cert=site.crt --key=site.key",
        'kubectl create ingress site --class=nginx "--rule=secure.local/*=web:80,tls=site"',
    ):
        run(shop, line)

    page = look(shop, "https://secure.local/")
    assert (page["stopped_by"], bool(page["certificate"])) == (stopped_by, bool(stopped_by))


def test_a_load_balancers_address_works_once_assigned_and_survives_a_node(shop):
    url = "http://203.0.113.20/"
    run(shop, """kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'""")
    assert look(shop, url)["result"]["code"] == 0

    status = json.dumps({"status": {"loadBalancer": {"ingress": [{"ip": "203.0.113.20"}]}}})
    run(shop, f"kubectl patch service web --subresource=status -p '{status}'")
    assert look(shop, url)["result"]["code"] == 200
    assert look(shop, "http://203.0.113.20:81/")["result"]["code"] == 0

    shop.submit(commands.parse({"do": "power-off", "node": "worker-1"}), "off", "tester")
    pages = [look(shop, f"{url}healthz", attempt=each) for each in range(8)]
    assert any(each["result"]["code"] == 200 for each in pages)


def test_a_cookie_keeps_the_browser_on_one_pod_and_a_redirect_loop_ends(shop):
    run(shop, f"{ANNOTATE}/affinity=cookie")
    first = look(shop, SHOP)
    pages = [look(shop, SHOP, attempt=each, cookies=first["cookies"]) for each in range(8)]
    assert {each["responder"]["key"] for each in pages} == {first["responder"]["key"]}

    run(shop, f"{ANNOTATE}/permanent-redirect={SHOP}")
    page = look(shop, SHOP)
    assert (page["stopped_by"], page["redirects"]) == ("redirects", REDIRECTS_MAX)


@pytest.mark.parametrize("host", ["web", "web.default", "web.default.svc.cluster.local"])
def test_a_service_name_leads_to_a_port_forward_that_works(shop, host):
    suggestion = look(shop, host)["port_forward"]
    assert look(shop, suggestion["url"])["failed_hop"]["reason"] == "no-forward"

    typed(shop, suggestion["command"], patience=SECOND)
    page = look(shop, suggestion["url"])
    assert (page["result"]["code"], page["failed_hop"]) == (200, None)
    assert suggestion["url"] in [each["url"] for each in page["addresses"]]


def test_an_unknown_image_gets_a_stated_assumption_and_no_page(shop):
    run(shop, "kubectl run odd --image=ghcr.io/someone/odd:1 --port=80")
    apply(
        shop,
        "v1",
        "Service",
        "odd",
        {"type": "NodePort", "selector": {"run": "odd"}, "ports": [{"port": 80}]},
    )
    shop.advance(shop.now + 60 * SECOND)
    addresses = look(shop, "")["addresses"]
    assert (addresses[0]["url"], addresses[-1]["kind"]) == (SHOP, "NodePort")

    page = look(shop, addresses[-1]["url"])
    assert (page["responder"]["key"], page["content"]) == ("default/odd", None)
    inside = queries.answer(shop, {"ask": "object", "kind": "Pod", "key": "default/odd"})["inside"]
    assert "image-assumed-running" in [
        each["key"] for each in inside["containers"][0]["assumptions"]
    ]
    assert "404 Not Found" in look(shop, "http://other.local/")["content"]["text"]


def test_bad_input_gets_a_reason(shop):
    assert visit(shop, "ftp://shop.local/")["error"] == {"reason": "scheme", "scheme": "ftp"}
    refused = visit(shop, ORDERS, form="x" * (FORM_CHARACTERS_MAX + 1))
    assert refused.reason.key == "command-too-large"
    for navigation in ({"cookies": "none"}, {"attempt": 2**60}, {"language": "en\nX: 1"}):
        with pytest.raises(Refused, match="command-malformed"):
            look(shop, SHOP, **navigation)


def test_a_visit_can_be_read_after_the_objects_on_its_path_are_gone(shop):
    visit(shop, ORDERS, form=ORDER)
    for kinds in ("service,ingress", "deployment,statefulset"):
        run(shop, f"kubectl delete {kinds} --all")
        shop.advance(shop.now + 40 * SECOND)
        assert look(shop, ORDERS, "click", form=ORDER)["result"]["code"] == 200


def test_a_docker_lab_shows_its_published_ports():
    lab = open_scenario("servers")
    urls = [each["url"] for each in look(lab, "")["addresses"]]
    assert urls == [SHOP, "http://server-a:8080/"]
    assert visit(lab, urls[1])["responder"]["key"] == "server-a/web"
    assert look(lab, "server-b:8080")["result"]["trouble"] == "refused"


def test_the_orders_page_describes_its_orders(shop):
    page = visit(shop, "http://shop.local/orders", form="item=cap&name=%22Jo%22")
    assert 'content="1 order: #1 Cap (&quot;Jo&quot;)"' in page["content"]["text"]
