"""`kubectl drain` retries an eviction only while a budget refuses it."""

from tests.support.engine.terminals import a_lab, typed


def test_a_drain_gives_up_on_a_pod_with_two_budgets_and_evicts_the_others():
    lab = a_lab()
    on_worker = """--overrides='{"spec": {"nodeName": "worker-1"}}'"""
    for name in ("twice", "free"):
        typed(lab, f"kubectl run {name} --image=nginx:1.27 --labels=team=a,run={name} {on_worker}")
    for name in ("one", "two"):
        typed(lab, f"kubectl create pdb {name} --selector=run=twice --min-available=0")
    lab.advance(lab.now + 30_000)
    output = typed(lab, "kubectl drain worker-1 --force --pod-selector=team=a")
    assert output.status == 1
    assert output.stdout.count("evicting pod default/twice") == 1
    assert "pod/free evicted" in output.stdout
    assert output.stderr.splitlines()[-1].startswith(
        'error when evicting pods/"twice" -n "default": This pod has more than one PodDisruptionBudget'
    )
