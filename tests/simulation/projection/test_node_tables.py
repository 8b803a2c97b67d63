"""The tables behind the `placement` and `drain` figures."""

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.projection.subjects import drain, placement
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab, typed

PAY = "default/Deployment/pay"


def verdicts_with(lab, spec):
    run(lab, f"""kubectl patch deployment pay -p '{{"spec":{{"template":{{"spec":{spec}}}}}}}'""")
    verdicts = placement.read(lab.world)[PAY]["verdicts"]
    return verdicts["worker-1"], verdicts["worker-2"]


def test_a_toleration_opens_a_tainted_node_and_a_selector_closes_the_unlabeled_ones():
    lab = a_lab()
    run(lab, "kubectl taint node worker-2 gpu=big:NoSchedule")
    assert verdicts_with(lab, "{}") == ("allowed", "taint")
    toleration = '{"tolerations":[{"key":"gpu","operator":"Exists"}]}'
    assert verdicts_with(lab, toleration) == ("allowed", "allowed")
    assert verdicts_with(lab, '{"nodeSelector":{"gpu":"big"}}') == ("label", "label")
    run(lab, "kubectl label node worker-2 gpu=big")
    assert verdicts_with(lab, "{}") == ("label", "allowed")
    assert placement.read(lab.world)["worker-2"] == {
        "taints": ["gpu=big:NoSchedule"],
        "labels": ["gpu=big"],
    }


def test_only_a_pod_with_its_own_toleration_has_a_row():
    lab = a_lab()
    verdicts_with(lab, '{"tolerations":[{"key":"gpu","operator":"Exists"}]}')
    lab.advance(lab.now + SECOND)
    rows = [
        (key.split("-")[0], row)
        for key, row in placement.read(lab.world).items()
        if key.startswith("Pod/")
    ]
    assert rows == [("Pod/default/pay", {"tolerations": ["gpu"]})]


def test_a_cordoned_node_is_unavailable_without_listing_its_built_in_taint():
    lab = a_lab()
    run(lab, "kubectl cordon worker-2")
    lab.advance(lab.now + SECOND)
    rows = placement.read(lab.world)
    assert rows[PAY]["verdicts"]["worker-2"] == "unavailable"
    assert rows["worker-2"]["taints"] == []


def test_a_drain_that_a_budget_blocks_counts_its_refusals():
    lab = a_lab()
    run(lab, "kubectl create pdb pay --selector=app=pay --min-available=1")
    assert "command" not in drain.read(lab.world)
    typed(lab, "kubectl drain worker-3 --ignore-daemonsets --force --timeout=12s")
    rows = drain.read(lab.world)
    budget, command = rows["default/pay"], rows["command"]
    assert (budget["healthy"], budget["required"], budget["allowed"]) == (1, 1, 0)
    assert [key.split("-")[0] for key in budget["pods"]] == ["default/pay"]
    assert (command["nodes"], command["state"], command["refusals"]) == (["worker-3"], "failed", 3)


def test_a_drain_that_gave_up_does_not_hide_one_that_still_runs():
    lab = a_lab()
    run(lab, "kubectl create pdb pay --selector=app=pay --min-available=1")
    line = "kubectl drain worker-3 --ignore-daemonsets --force"
    lab.submit(commands.parse({"do": "kubectl", "argv": line.split()}), "endless", "tester")
    typed(lab, f"{line} --timeout=6s")
    assert drain.read(lab.world)["command"]["state"] == "running"
