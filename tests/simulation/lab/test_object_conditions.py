"""Conditions can read any object, permissions, the inside of a container, and the response to a request."""

from functools import cache

import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab.conditions.expressions import FUNCTIONS, ExpressionError, check_expression
from simulation.lab.conditions.observer import Observer, Stop, Watch
from simulation.lab.genesis import Genesis
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.problem_cases import deployment, play, script
from tests.support.engine.terminals import open_lab, typed

SET_BANNER = """kubectl patch configmap shop -p '{"data":{"BANNER":"Sale"}}'"""


def open_shop():
    return open_lab(Genesis(7, "shop-v2", content_of("shop-v2"), CREATED_AT))


@cache
def busy_shop():
    lab = open_shop()
    play(
        lab,
        [
            "kubectl create rolebinding mina --clusterrole=view --user=mina",
            "kubectl create serviceaccount robot",
            "kubectl create rolebinding robot --clusterrole=edit --serviceaccount=default:robot",
            deployment("crash", 1, **script("echo no disk; exit 3")),
            deployment("stuck", 1, image="shop.local/web:nope"),
            25,
        ],
    )
    assert typed(lab, "curl -d 'item=mug&name=Mina' http://shop.local/orders").status == 0
    return lab


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ('object("ConfigMap", "shop").data.DB_HOST', "db"),
        ('object("cm", "default/shop")["data"].size()', 3),
        ('object("ConfigMap", "none").exists', False),
        ('object("ConfigMap", "none").data.DB_HOST', None),
        ('has(object("Deployment", "web").spec.paused)', False),
        ('object("Deployment", "web").spec.template.spec.containers[0].resources.limits.memory', "256Mi"),
        ('object("Node", "worker-1").metadata.labels["kubernetes.io/hostname"]', "worker-1"),
        ('objects("Pod", "app in (web, cart)").size()', 5),
        ('objects("PersistentVolumeClaim").map(c, c.status.phase)', ["Bound"]),
        ('objects("Deployment", "", "kube-system").exists(d, d.metadata.name == "coredns")', True),
        ('objects("Service", "", "").size() > objects("Service").size()', True),
        ('[can("mina", "get", "pods/log"), can("mina", "get", "secrets"), can("mina", "get", "pods", "other")]', [True, False, False]),
        ('can("system:serviceaccount:default:robot", "delete", "deployments")', True),
        ('[file("web", "/etc/shop/DB_HOST"), file("web", "/none"), file("none", "/")]', ["db", "", ""]),
        ('[env("web", "DB_PASSWORD"), env("db-0", "POSTGRES_USER", "postgres"), env("web", "DB_PASSWORD", "none")]', ["open-sesame", "shop", ""]),
        ('[log("crash"), previousLog("crash"), previousLog("web"), log("stuck")]', ["no disk", "no disk", "", ""]),
        ('[pods("crash")[0].lastReason, pods("crash")[0].lastExitCode, pod("db-0").lastReason]', ["Error", 3, ""]),
        ('request("http://shop.local/orders").body.contains("Mina")', True),
        ('request("http://pay/", "web").pod == pods("pay")[0].name', True),
        ('[request("http://pay/").code, request("http://pay/", "stuck").code, request("http://shop.local/none").code]', [0, 0, 404]),
    ],
)  # fmt: skip
def test_a_condition_reads_the_lab_without_changing_it(source, expected):
    lab = busy_shop()
    before = lab.digest()

    assert check_expression(source) == ()
    assert Observer(lab.world, Watch()).value(source) == expected
    assert lab.digest() == before


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ('object("Confgmap", "shop").exists', 'unknown kind "Confgmap"'),
        ('objects("Pod", "app in").size()', "unable to parse requirement"),
        ('request("ftp://shop.local/").code', "invalid URL"),
    ],
)
def test_a_mistake_in_an_argument_is_reported(source, message):
    with pytest.raises(ExpressionError, match=message):
        Observer(busy_shop().world, Watch()).value(source)


def test_a_file_that_changes_between_events_stops_the_lab_at_the_same_instant_at_any_speed():
    instants = set()
    for step in (170, 7 * SECOND, 5 * MINUTE):
        lab = open_shop()
        play(lab, [SET_BANNER])
        started, watch = (
            lab.now,
            Watch(stops={"synced": Stop('file("web", "/etc/shop/BANNER") == "Sale"')}),
        )
        observer = Observer(lab.world, watch)
        while not watch.triggered and lab.now < started + 5 * MINUTE:
            lab.advance(lab.now + step, watch=observer)
        instants.add(watch.triggered["synced"].at - started)
        pod = observer.value('pods("web")[0].name')
        assert typed(lab, f"kubectl exec {pod} -- cat /etc/shop/BANNER").stdout.strip() == "Sale"

    assert len(instants) == 1
    assert instants.pop() > SECOND


def test_conditions_share_a_request_if_they_read_the_same_fields(monkeypatch):
    sent, request = [], FUNCTIONS["request"]
    monkeypatch.setitem(FUNCTIONS, "request", lambda *given: sent.append(1) or request(*given))
    observer, response = Observer(busy_shop().world, Watch()), 'request("http://shop.local/orders")'

    assert observer.value(f"{response}.code") == 200
    assert observer.value(f'{response}.body.contains("Mina")') is True
    assert observer.value(f'{response}.body.contains("Joon")') is False
    assert len(sent) == 2


def test_a_condition_sees_each_new_version_of_an_object():
    lab = open_shop()
    observer, shop = Observer(lab.world, Watch()), 'object("ConfigMap", "shop")'
    assert observer.value(f"{shop}.metadata.name") == "shop"
    assert observer.value(f'{shop}.data.BANNER == "Sale"') is None

    typed(lab, SET_BANNER)

    assert observer.value(f'{shop}.data.BANNER == "Sale"') is True


def test_a_condition_that_only_reads_a_pods_spec_sees_it_change():
    lab = open_shop()
    play(lab, ["kubectl run solo --image=nginx:1.27", 10])
    observer, source = Observer(lab.world, Watch()), 'object("Pod", "solo").spec'
    whole = observer.value(source)
    assert observer.value(f"{source}.containers[0].image") == "nginx:1.27"
    assert observer.value(f"has({source}.hostname)") is False

    play(lab, ["kubectl set image pod/solo solo=nginx:1.28", 10])

    assert whole["nodeName"] and whole["volumes"][0]["name"].startswith("kube-api-access-")
    assert observer.value(f"{source}.containers[0].image") == "nginx:1.28"


def test_an_unchanged_lab_is_not_sent_a_request_every_second(monkeypatch):
    lab, sent = open_shop(), []
    request = FUNCTIONS["request"]
    monkeypatch.setitem(FUNCTIONS, "request", lambda *given: sent.append(1) or request(*given))
    watch = Watch(
        stops={"ordered": Stop('request("http://shop.local/orders").body.contains("Mina")')}
    )
    observer = Observer(lab.world, watch)

    lab.advance(lab.now + MINUTE + SECOND, watch=observer)
    assert len(sent) < 20
    assert not watch.triggered

    typed(lab, "curl -d 'item=mug&name=Mina' http://shop.local/orders")
    lab.advance(lab.now, watch=observer)
    assert watch.triggered["ordered"].at == lab.now
