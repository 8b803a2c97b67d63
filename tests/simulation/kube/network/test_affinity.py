"""sessionAffinity: a client stays with the pod that it was led to."""

from simulation.kernel.units import SECOND
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

STICKY = """\
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec:
  sessionAffinity: ClientIP
  selector: {app: cart}
  ports: [{port: 80, targetPort: 8080}]
"""


def test_new_connections_of_a_client_reach_the_same_pod_until_it_is_gone() -> None:
    lab = a_lab()
    typed(lab, "kubectl apply -f service.yaml", {"service.yaml": STICKY})
    lab.advance(lab.now + 2 * SECOND)

    def answering() -> set[str]:
        line = 'kubectl exec report -- curl -s -H "Connection: close" "http://sticky/[1-30]"'
        return {answer.split()[0] for answer in typed(lab, line).stdout.splitlines()}

    (kept,) = answering()
    typed(lab, f"kubectl delete pod {kept}")
    lab.advance(lab.now + 5 * SECOND)

    (other,) = answering()
    assert other != kept


def test_a_client_is_forgotten_after_the_time_that_its_service_says() -> None:
    lab = a_lab()
    short = STICKY.replace(
        "  selector", "  sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}\n  selector"
    )
    typed(lab, "kubectl apply -f service.yaml", {"service.yaml": short})
    reached: set[str] = set()

    for _ in range(8):
        lab.advance(lab.now + 6 * SECOND)
        reached.add(typed(lab, "kubectl exec report -- curl -s http://sticky/").stdout.split()[0])

    assert len(reached) > 1


def test_an_active_client_stays_past_the_timeout_and_while_pods_are_added() -> None:
    lab = a_lab()
    short = STICKY.replace(
        "  selector", "  sessionAffinityConfig: {clientIP: {timeoutSeconds: 8}}\n  selector"
    )
    typed(lab, "kubectl apply -f service.yaml", {"service.yaml": short})
    reached: set[str] = set()

    for replicas in range(3, 11):
        typed(lab, f"kubectl scale deployment cart --replicas={replicas}")
        lab.advance(lab.now + 5 * SECOND)
        reached.add(typed(lab, "kubectl exec report -- curl -s http://sticky/").stdout.split()[0])
        lab = Lab.thaw(lab.genesis, lab.freeze(compress=False))

    assert len(reached) == 1


def test_a_client_that_polls_loads_only_its_own_pod() -> None:
    lab = a_lab()
    typed(lab, "kubectl apply -f service.yaml", {"service.yaml": STICKY})
    loop = "while sleep 0.01; do wget -q -O- http://sticky; done"
    typed(lab, f"kubectl run poller --image=busybox -- sh -c '{loop}'")
    lab.advance(lab.now + 30 * SECOND)

    (client,) = lab.world.traffic.state.clients.values()
    assert len(client.rates.pods) == 1
