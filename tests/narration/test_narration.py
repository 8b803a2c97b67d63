"""`python -m tests.narration` checks any other seeds."""

import pytest

from tests.narration.record import check
from tests.narration.visits import (
    NO_RETRIES,
    SLOW_PROXIES,
    TWO_ZONES,
    overlapping_visit,
    parse_visit,
    random_visit,
    weakness_visit,
    weaknesses,
)

pytestmark = pytest.mark.slow
IMPATIENT = '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists","effect":"NoExecute","tolerationSeconds":20}]}}}}'
SCRIPTS = [
    f"default: kubectl patch deploy pay -p '{IMPATIENT}'; watch 20; power-off worker-2; watch 35",
    "default: power-off worker-3; watch 15; kubectl delete node worker-3; watch 10",
    "default: kubectl delete node worker-3; watch 5",
    "default: kubectl scale deploy/pay --replicas=0; watch 5; load 0/s http://shop.local/pay; watch 5",
    "default: kubectl scale deploy/cart --replicas=9; watch 15; kill-process worker-3 kubelet; watch 1; kubectl delete pod -l app=pay --force; watch 5",
    "default: power-off worker-4; watch 10",
    "default: kubectl scale deploy/cart --replicas=0; watch 5; power-off worker-2; watch 15",
    "default: kubectl set image deploy/web web=shop.local/web:broken; watch 15",
    "default: cut cp-3; watch 15",
    "default: kill-process worker-1 kubelet; watch 45",
    "default: power-off worker-3; watch 18; power-off worker-2; watch 2; power-on worker-2; watch 60",
    "default: delete-one pay; watch 15",
    "default: kubectl drain worker-3 --ignore-daemonsets --force; watch 20",
    "default: power-off worker-3; watch 2; power-on worker-3; watch 30",
    "default: power-off worker-2; watch 12; power-off cp-1; watch 1; power-off cp-2; watch 10",
    "default: cut worker-1 worker-3; watch 5",
    "shop-v2: cut cp-2 cp-1; watch 5; kubectl set image deploy/pay pay=shop.local/v2/pay:broken; watch 2",
    "default: cut cp-1 cp-3; watch 12; cut worker-3; watch 5",
    "default: cut worker-3; watch 45; delete-one pay; watch 5",
    "default: kill-process worker-1 kubelet; watch 45; start-process worker-1 kubelet; watch 2; power-off worker-4; watch 5",
    "shop-v2: power-off worker-1; watch 45; kubectl delete pod db-0 --force; watch 10",
    "shop-v2: kubectl delete service db; watch 30",
    "default: kubectl rollout pause deploy/web; watch 2; kubectl set image deploy/web web=shop.local/web:1.5; watch 5",
    "empty: kubectl create job once --image=busybox -- false; watch 15",
    "default: kubectl create quota few --hard=pods=8; watch 2; cut worker-3; watch 35",
    "default: kubectl scale deploy/web --replicas=2; watch 5; power-off worker-1; watch 15",
    "default: kill-process worker-1 kubelet; watch 2; kill-process worker-2 kubelet; watch 2; kill-process worker-3 kubelet; watch 2; kill-process worker-4 kubelet; watch 20",
    "default: kubectl delete service pay; watch 5",
    "five-control-plane-nodes: power-off zone/b; watch 25",
    "default: power-off cp-1; watch 40; power-on cp-1; watch 2; power-off worker-3; watch 10; cut cp-3; watch 2",
    "default: kubectl set image deploy/web web=shop.local/web:1.5; watch 10; kubectl scale deploy/web --replicas=5; watch 2",
    "default: power-off worker-3; watch 15; power-off worker-2; watch 10",
    "default: power-off worker-3; watch 15; kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; watch 25",
    "default: cut worker-3; watch 10; kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; watch 20",
    "shop-v2: cut worker-4 worker-2; watch 5",
    "default: power-off worker-2; watch 10; power-off worker-1; watch 5; kubectl delete node worker-2; watch 8",
    "default: power-off cp-1; watch 20; power-on cp-1; watch 20; kill-process worker-2 kubelet; watch 2; start-process worker-2 kubelet; watch 5; power-off zone/b; watch 45",
    "shop-v2: kubectl scale deploy/cart --replicas=0; wait 30; power-off worker-1; wait 60; kubectl scale deploy/cart --replicas=2; wait 60; watch 1",
    "shop-v2: kubectl scale deploy/cart --replicas=0; wait 40; kubectl scale deploy/pay --replicas=0; wait 120; watch 1",
    "shop-v2: kubectl drain worker-1 --ignore-daemonsets --force; wait 120; kubectl uncordon worker-1; wait 60; watch 1",
    "shop-v2: kubectl set env deploy/web DB_HOST=nope; wait 20; kubectl delete pod -l app=web; wait 60; watch 1",
    "shop-v2: kubectl delete secret db; wait 60; delete-one db; wait 60; watch 1",
    "default: kubectl cordon worker-1 worker-2 worker-4; wait 60; power-off worker-3; wait 390; watch 1",
    "default: kubectl autoscale deploy/web --cpu=70% --min=2 --max=10; watch 20; load 100/s http://shop.local/; watch 10",
    "default: add-control-plane; wait 60; watch 2; cut cp-1 cp-3; cut cp-1 cp-4; cut cp-2 cp-3; cut cp-2 cp-4; watch 5",
    "default: fill-disk worker-3 97%; wait 150; watch 1",
    "default: load 100/s http://shop.local/pay; watch 3; kubectl set resources deploy/pay --limits=cpu=4; wait 60; load 900/s http://shop.local/pay; watch 3",
]
WEAKNESS_SCRIPTS = [
    *(f"{SLOW_PROXIES}: {each}" for each in weaknesses("pay", "worker-3").values()),
    f"{SLOW_PROXIES}: {NO_RETRIES}; {weaknesses('web', 'worker-1')['abrupt stop']}",
]

CONTROLLER = "kubectl scale -n envoy-gateway-system deploy/envoy-gateway --replicas="
GATEWAY_SCRIPTS = [
    "gateway: watch 2; power-off worker-2; watch 45",
    "gateway: power-off worker-3; watch 15",
    "gateway: kubectl drain worker-2 --ignore-daemonsets --force; watch 15",
    f"gateway: {CONTROLLER}0; watch 5; delete-one pay; watch 15; {CONTROLLER}1; watch 15",
    "gateway: kubectl delete gateway shop; watch 15",
]

SHOP = "empty: helm install shop clusterlab/shop --set replicaCount=6; wait 30; load 500/s http://helm.shop.local/; wait 30"
UPGRADE = "helm upgrade shop clusterlab/shop"
HELM_SCRIPTS = [
    f"{SHOP}; {UPGRADE} --set image.tag=1.5; watch 15; helm rollback shop; watch 20",
    f"{SHOP.replace('500/s', '10/s')}; {UPGRADE} --set image.tag=1.5; wait 60; load 500/s http://helm.shop.local/; watch 5",
    f"{SHOP}; {UPGRADE} --reuse-values --set image.tag=9.9; watch 10; kubectl get deploy/shop-web",
]


def test_hard_cases_break_no_law_and_each_law_notices_its_planted_fault():
    assert check(map(parse_visit, [*WEAKNESS_SCRIPTS, *SCRIPTS]), "--plant") == 0


def test_a_gateway_s_failures_break_no_law():
    assert check(map(parse_visit, GATEWAY_SCRIPTS)) == 0


def test_a_helm_release_s_failures_break_no_law():
    assert check(map(parse_visit, HELM_SCRIPTS)) == 0


def test_the_caption_says_where_a_zone_s_outage_leaves_the_pods(capfd):
    rule = '{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"minDomains":2,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"web"}}}'
    spread = f"""kubectl patch deploy web -p '{{"spec":{{"template":{{"spec":{{"topologySpreadConstraints":[{rule}]}}}}}}}}'"""
    shop = f"{TWO_ZONES}: kubectl create deploy web --image=nginx --replicas=4; wait 30"
    outage = "power-off zone/a; wait 420; watch 2; power-on zone/a; wait 240; watch 2"
    scripts = (f"{shop}; {outage}", f"{shop}; {spread}; wait 60; {outage}")

    assert check(map(parse_visit, scripts), "--captions") == 0

    _, unprotected, protected = capfd.readouterr().out.split(f"{TWO_ZONES}: ")
    assert "Every pod of web is now in zone b." in unprotected
    assert "Zone a is back, but every pod of web stays in zone b." in unprotected
    assert "waiting for zone a." in protected
    assert "in zone b" not in protected


def test_random_visits_break_no_law():
    assert check(map(random_visit, range(2))) == 0


def test_overlapping_failures_in_each_shop_break_no_law():
    assert check(map(overlapping_visit, range(2, 5))) == 0


def test_weak_and_protected_apps_break_no_law():
    assert check(map(weakness_visit, range(1))) == 0


def test_losing_a_zone_or_an_app_of_the_large_cluster_breaks_no_law():
    scripts = ("power-off zone/c; watch 60", "kubectl scale deploy/web --replicas=0; watch 4")
    assert check(parse_visit(f"large: {each}") for each in scripts) == 0


@pytest.mark.soak
def test_many_random_visits_break_no_law():
    assert check(map(random_visit, range(2, 121))) == 0


@pytest.mark.soak
def test_many_weak_and_protected_apps_break_no_law():
    assert check(map(weakness_visit, range(1, 40))) == 0


@pytest.mark.soak
def test_many_overlapping_failures_break_no_law():
    assert check(map(overlapping_visit, [0, 1, *range(5, 85)])) == 0
