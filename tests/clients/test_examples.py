"""The example scheduler and operator, run as a learner runs them."""

from pathlib import Path

import pytest

from tests.clients.computer import WAIT, Computer
from tests.support.server.running import Viewer

EXAMPLES = Path(__file__).parents[2] / "examples"

pytestmark = pytest.mark.slow


def test_the_scheduler_binds_pods_and_avoids_a_dead_node(computer: Computer, page: Viewer) -> None:
    running = "kubectl get pods -l app=guest --field-selector status.phase=Running -o jsonpath={..spec.nodeName}"
    scheduler = computer.start(f"python {EXAMPLES}/scheduler/scheduler.py")
    computer.run(f"kubectl apply -f {EXAMPLES}/scheduler/deployment.yaml")
    computer.wait_for(f"test $({running} | wc -w) = 4")
    node = scheduler.until("Bound guest-").split()[-1]

    page.ask({"do": "power-off", "node": node})
    computer.run(f"kubectl wait node/{node} --for=condition=Ready=Unknown {WAIT}")
    computer.run("kubectl delete pods -l app=guest --force")
    computer.wait_for(f"test $({running} | wc -w) = 4")

    nodes = computer.run(running).split()
    assert len(nodes) == 4 and node not in nodes
    assert all(each.startswith("worker-") for each in nodes)


def test_the_operator_runs_a_website_reports_on_it_and_cleans_up(computer: Computer) -> None:
    computer.run(f"kubectl apply -f {EXAMPLES}/operator/crd.yaml")
    computer.start(f"kopf run --all-namespaces {EXAMPLES}/operator/website_operator.py")

    computer.run(f"kubectl apply -f {EXAMPLES}/operator/website.yaml")
    computer.run(f"kubectl wait website/blog --for=jsonpath={{.status.readyReplicas}}=2 {WAIT}")
    computer.wait_for("kubectl get service blog")

    computer.run("kubectl scale website blog --replicas=3")
    computer.run(f"kubectl wait website/blog --for=jsonpath={{.status.readyReplicas}}=3 {WAIT}")

    computer.run("kubectl delete website blog")
    computer.run(f"kubectl wait deployment/blog service/blog --for=delete {WAIT}")
