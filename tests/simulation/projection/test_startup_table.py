"""The table behind the `startup` figure."""

from simulation.kernel.units import SECOND
from simulation.projection.subjects import startup
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab, typed

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec: {containers: [{name: app, image: nginx, resources: {requests: {cpu: 700}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: typo}
spec: {containers: [{name: app, image: "shop.local/v2/pay:v2"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: init}
spec:
  initContainers:
    - {name: proxy, image: nginx, restartPolicy: Always}
    - {name: check, image: busybox, command: [sh, -c, "echo no database; exit 1"]}
  containers: [{name: app, image: nginx}]
"""


def unfinished_stage(row):
    return next(each["stage"] for each in row["stages"] if not each["is_done"])


def test_a_stuck_pod_shows_its_stage_and_the_event_or_log_that_explains_it():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", PODS)
    lab.advance(lab.now + 25 * SECOND)
    rows = startup.read(lab.world)
    huge, typo, init = stuck = [rows[f"default/{name}"] for name in ("huge", "typo", "init")]

    assert [unfinished_stage(each) for each in stuck] == ["node", "image", "init"]
    assert [each["exit_code"] for each in stuck] == [None, None, 1]
    assert all(each["is_stuck"] for each in stuck)
    assert huge["event"].endswith("Insufficient cpu") and huge["log"] is None
    assert typo["event"].startswith("Failed to pull image") and typo["event"].endswith("not found")
    assert (init["init_container"], init["log"]) == ("check", ["no database"])
    assert init["stages"][-1]["detail"] == "1/2"


def test_a_pod_without_a_node_has_an_empty_log():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", PODS)
    result = typed(lab, "kubectl logs huge")
    assert (result.status, result.text) == (0, "")
