"""The example scheduler and operator, run as a learner runs them."""

from pathlib import Path

import pytest

from tests.clients.computer import Computer
from tests.clusterlab.running import Viewer

EXAMPLES = Path(__file__).parents[2] / "examples"

pytestmark = pytest.mark.slow


def test_the_scheduler_binds_pods_and_avoids_a_dead_node(computer: Computer, page: Viewer) -> None:
    scheduler = computer.start(f"python {EXAMPLES}/scheduler/scheduler.py")
    computer.run(f"kubectl apply -f {EXAMPLES}/scheduler/deployment.yaml")
    computer.run("kubectl rollout status deployment/guest")
    node = scheduler.until("Bound guest-").split()[-1]

    page.ask({"do": "power-off", "node": node})
    computer.run(f"kubectl wait node/{node} --for=condition=Ready=Unknown")
    computer.run("kubectl delete pods -l app=guest --force")
    computer.run("kubectl rollout status deployment/guest")

    nodes = computer.run("kubectl get pods -l app=guest -o jsonpath={..spec.nodeName}").split()
    assert len(nodes) == 4 and node not in nodes
    assert all(each.startswith("worker-") for each in nodes)


def test_the_operator_runs_a_website_reports_on_it_and_cleans_up(computer: Computer) -> None:
    computer.run(f"kubectl apply -f {EXAMPLES}/operator/crd.yaml")
    computer.start(f"kopf run --all-namespaces {EXAMPLES}/operator/website_operator.py")

    computer.run(f"kubectl apply -f {EXAMPLES}/operator/website.yaml")
    computer.run("kubectl wait website/blog --for=jsonpath={.status.readyReplicas}=2")
    computer.run("kubectl get service blog")

    computer.run("kubectl scale website blog --replicas=3")
    computer.run("kubectl wait website/blog --for=jsonpath={.status.readyReplicas}=3")

    computer.run("kubectl delete website blog")
    computer.run("kubectl wait deployment/blog service/blog --for=delete")
