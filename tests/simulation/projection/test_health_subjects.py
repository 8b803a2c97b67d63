"""The tables of the figures about probes and resource usage."""

from simulation.kernel.units import MIB
from simulation.lab.genesis import Genesis
from simulation.projection.subjects import probes, usage
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.problem_cases import manifest, play
from tests.support.engine.terminals import open_lab

FREEZE = "kubectl exec app -- touch /tmp/freeze"


def open_shop():
    return open_lab(Genesis(7, "shop-v2", content_of("shop-v2"), CREATED_AT))


def app(settings, **fields):
    env = [{"name": name, "value": value} for name, value in settings.items()]
    container = {"name": "app", "image": "shop.local/v2/cart:2.0", "env": env, **fields}
    return manifest("v1", "Pod", "app", spec={"containers": [container]})


def probe(path="/healthz", **fields):
    return {"httpGet": {"path": path, "port": 8080}, "periodSeconds": 5, **fields}


def test_failures_count_up_to_a_restart_and_then_start_over():
    lab = open_shop()
    play(lab, [app({"HANG_FILE": "/tmp/freeze"}, livenessProbe=probe()), 15, FREEZE])
    rows = []
    play(lab, [30], lambda: rows.append(probes.read(lab.world)["default/app"]))
    counts = [row["probes"][0]["failures"] for row in rows]
    assert [count for count in dict.fromkeys(counts) if count] == [1, 2, 3]
    assert counts[-1] == 0
    assert rows[0]["is_frozen"] and not rows[-1]["is_frozen"]
    assert [ended is None for _, ended in rows[-1]["runs"]] == [False, True]


def test_other_probes_have_no_results_until_the_startup_probe_passes():
    lab = open_shop()
    checks = {"startupProbe": probe(failureThreshold=12), "livenessProbe": probe()}
    play(lab, [app({"STARTUP_DELAY": "30s"}, **checks), 25])
    row = probes.read(lab.world)["default/app"]
    startup, liveness = row["probes"]
    assert row["awaits_startup_probe"] and startup["failures"] > 3 and not liveness["streaks"]


def test_a_probe_path_needs_no_leading_slash():
    lab = open_shop()
    play(lab, [app({}, readinessProbe=probe("ready")), 15])
    (readiness,) = probes.read(lab.world)["default/app"]["probes"]
    assert (readiness["target"], readiness["streaks"][-1][2]) == ("/ready", "passed")


def test_exec_in_a_deployment_prefers_a_ready_pod():
    lab, freeze = open_shop(), "kubectl exec deploy/cart -- touch /tmp/freeze"
    play(lab, ["kubectl set env deploy/cart HANG_FILE=/tmp/freeze", 30, freeze, 20, freeze])
    assert sum(row["is_frozen"] for row in probes.read(lab.world).values()) == 2


def test_memory_never_passes_the_limit_and_each_kill_is_listed():
    lab = open_shop()
    play(lab, [app({"LEAK_PER_SECOND": "8Mi"}, resources={"limits": {"memory": "128Mi"}}), 25])
    row = usage.read(lab.world)["Pod/default/app"]
    peaks = [at for at, used in row["samples"] if used >= 128 * MIB]
    assert row["memory"]["request"] == row["memory"]["limit"] == 128 * MIB
    assert max(used for _, used in row["samples"]) == 128 * MIB
    assert peaks and row["oom_kills"] == peaks


def test_usage_covers_a_pending_pod_and_a_quota_with_one_resource():
    lab = open_shop()
    quota = "kubectl create quota team --hard=cpu=1500m,pods=50"
    play(lab, [app({}, resources={"requests": {"cpu": "64"}}), quota, 1])
    rows = usage.read(lab.world)
    assert rows["Pod/default/app"]["cpu"] == {"used": 0, "request": 64_000, "limit": 0}
    assert rows["ResourceQuota/default/team"] == {"cpu": 1_500}
