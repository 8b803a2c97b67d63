"""A lesson's feedback on mistakes that no author predicted."""

import re
from collections.abc import Iterator
from typing import Any

import pytest

from clusterlab.content.lessons.registry import course_lessons
from clusterlab.content.lessons.subjects import names_in
from simulation.kernel.units import SECOND
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import first_snapshot
from tests.support.coaching import Call, read_tables, start_coach, type_line

pytestmark = pytest.mark.slow
SHOP = catalogue.with_control_plane(catalogue.content_of("default"), 1)
SERVERS = """title: Two servers
servers: [{name: laptop}, {name: server}]
files: {Dockerfile: FROM nginx}
"""
MANIFEST = """apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels:
        app: "shop"
    spec:
      containers:
      - name: main
        image: nginx:1.27
"""
SCALE = ("Scale `pay` to 3 pods.", "kubectl scale deployment pay --replicas=3")
WRONG_PORT = """kubectl patch svc pay -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"""


@pytest.fixture(scope="module")
def call() -> Iterator[Call]:
    with start_coach() as function:
        yield function


def new_lab(content: str = SHOP) -> Lab:
    return first_snapshot(Genesis(7, "default", content, CREATED_AT)).thaw()


def coach(
    call: Call,
    lab: Lab,
    lines: str,
    task: tuple[str, str] = SCALE,
    manifest: str = "",
    **situation: Any,
) -> str:
    """Run commands, and return all the feedback as "symptom | where to look | cause"."""
    known, attempts = read_tables(lab)["problem"], []
    for line in lines.split("; "):
        attempt = type_line(lab, line, {"shop.yaml": manifest} if manifest else {})
        if lookup := call("lookupFor", attempt):
            attempt["lookup"] = type_line(lab, lookup)["stdout"]
        if manifest:
            written = [each for each in manifest.split("\n") if each not in MANIFEST.split("\n")]
            attempt["file"] = {"text": manifest, "written": written}
        attempts.append(attempt)
    lab.advance(lab.now + 10 * SECOND)
    text, solution = task
    step = {
        "mode": "task",
        "text": text,
        "solutions": [solution],
        "about": names_in([solution], {"shop.yaml": MANIFEST}),
    }
    found = call("advise", attempts, step | situation, read_tables(lab), known) or {}
    return " | ".join(found[part] for part in ("symptom", "look", "cause") if found.get(part))


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("kubctl get pods", "Did you mean `kubectl`?"),
        ("ㅏㅕㅠㄷㅊ시", "keyboard"),
        ("kubectl get ㅔㅐㅇㄴ", "Korean letters"),
        ("kubectl scale deploy pay --replicas=3개", "only the number"),
        ("kubectlget pods", "`kubectl get pods`"),
        ("replicas: 3", "looks like YAML"),
        ("kubectl logs POD", "`POD` is a placeholder"),
        ("kubectl get deploy “pay”", "curly quotes"),
        ("kubectl scale deploy pay --replicas = 3", "spaces around"),
        ("kubectl set resources deploy pay --requests=cpu=1000 --limits=cpu=1000", "write `1000m`"),
        ("kubectl set resources deploy pay --requests=memory=64m", "unit in `64m`"),
        ("kubectl set resources deploy pay --requests=memory=64MB", "unit in `64MB`"),
        ("kubectl get jobs", "`kubectl get` only shows"),
        ("kubectl logs deploy/web", "`kubectl logs` only shows"),
        ("kubctl get pods; kubectl get pods", "`kubectl get` only shows"),
        ("get pods", "`kubectl get pods`"),
        ("kubectl get pods —all-namespaces", "two hyphens"),
        ("show pods", "`kubectl get pods`"),
        ("kubectl list pods", "Did you mean `get`?"),
        ("kubectl gte pods", "Did you mean `get`?"),
        ("kubectl rollout und deploy/pay", "Did you mean `undo`?"),
        ("kubectl get pdos", "Did you mean `pods`?"),
        ("kubectl get pods -o wid", "Did you mean `wide`?"),
        ("kubectl scale pay --replicas=3", "`kubectl scale deployment pay`"),
        ("kubectl scale deploy pay --replica=3", "Did you mean `--replicas`?"),
        ("kubectl scale deploy pay -replicas=3", "Did you mean `--replicas`?"),
        (
            "kubectl scale deploy web --replicas=3kubectl scale deploy pay --replicas=3",
            "ran together",
        ),
        ("kubectl create deployment pay --image=nginx", "`deployment/pay` already exists"),
        ("kubectl scale deploy pay 3", "needs a value for `--replicas`"),
        ("kubectl scale deploy pya --replicas=3", "Did you mean `pay`?"),
        ("kubectl scale svc pay --replicas=3", "no replicas to scale"),
        ("kubectl scale deploy web --replicas=3; kubectl get pods", "You changed `web`"),
        ("kubectl scale deploy pay --replicas=2", "You wrote `2`, but the instructions say `3`"),
        ("kubectl delete pod -l app=pay --wait=false", "Deleting a pod"),
        ("kubectl logs pay", "full name, such as `pay-"),
        ("kubectl logs deploy/pay -c app", "The choices are `pay`"),
        ("kubectl get configmap coredns", "`-n kube-system`"),
        ("kubectl get pods -n kube-sytem", "Did you mean `kube-system`?"),
        ("kubectl delete pods -l app=pya", "label `app=pya`"),
        ("kubectl set image deploy/pay shop.local/pay:2", "container’s name"),
        ("kubectl set image deploy/pay pay=shop.local/pay:99", "it has no tag `99`"),
        ("kubectl set selector svc pay app=payments", "selects `app=payments`"),
        (WRONG_PORT, "`targetPort` is `81`"),
        ("kubectl apply -f nope.yaml", "no file named `nope.yaml`"),
        ("kubectl exec deploy/web curl pay", "needs `--`"),
        ("kubectl exec deploy/web -- curl -sS http://pya", "Did you mean `pay`?"),
        ("kubectl exec deploy/web -- curl -sS -m 1 pay:81", "which is 80"),
        ("curl http://pay", "only works in a pod"),
        ("kubectl drain worker-3", "--ignore-daemonsets"),
        ("kubectl uncordon worker-1", "changed nothing"),
        ("kubectl label pod -l app=pay app=x", "--overwrite"),
        ("kubectl annotate deploy pay replicas=3", "goal isn’t met yet"),
        ("kubectl get 'pods", "isn’t closed"),
    ],
)
def test_a_wrong_command_is_explained(call: Call, lines: str, expected: str) -> None:
    assert expected in coach(call, new_lab(), lines)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ('"shop"', "app=shop", "Write only `shop`"),
        ('app: "shop"', "app=shop", "Write `app: shop` on its own line, indented under `labels:`"),
        ("{app: shop}", "app=shop", "`app: shop` on its own line, indented under `matchLabels:`"),
        ("apiVersion: apps/v1\nkind: Deployment\n", "", "because `apiVersion` is missing"),
        pytest.param(MANIFEST, "# kind: Service\n", "without the `#`", id="only-comments"),
        ('"shop"', "myshop", "selector wouldn’t find its own pods"),
        ("matchLabels: {app: shop}", "app: shop", "Write `matchLabels:` there"),
        ('"shop"', "___", "still a gap"),
        ("  image:", "   image:", "Line 15 doesn’t line up"),
        ("image:", "imgae:", "Did you mean `image`?"),
        ("apps/v1", "v1", "`apiVersion: apps/v1`"),
        ("Deployment", "deployment", "Did you mean `Deployment`?"),
        ("nginx:1.27", "ngnix:1.27", "no such repository"),
        ("name: shop", "name: shpo", "You wrote `shpo`"),
    ],
)
def test_a_wrong_manifest_is_explained(call: Call, old: str, new: str, expected: str) -> None:
    line = "kubectl apply -f shop.yaml"
    assert expected in coach(
        call, new_lab(), line, ("Deploy `shop`.", line), MANIFEST.replace(old, new)
    )


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("docker biuld .", "Did you mean `build`?"),
        ("docker build -t shop:1", "a space and a dot"),
        ("docker build -t shop:1 .; docker push shop:1", "`shop.local/shop:1`"),
        ("docker build -t shop.local/a:1 .; docker -c server run shop.local/a:1", "Push it first"),
        ("docker run -d --name web nginx; docker run --name web nginx", "keeps its name"),
        ("docker run -d -p 80:80 nginx; docker run -d -p 80:80 nginx", "Port 80"),
        ("docker run -d --name web nginx; docker -c server stop web", "docker -c laptop stop"),
        ("docker run -d --nmae web nginx", "Did you mean `--name`?"),
        ("docker -c sever ps", "Did you mean `server`?"),
        ("docker run -d nginx", "which server"),
    ],
)
def test_a_docker_slip_is_explained(call: Call, lines: str, expected: str) -> None:
    task = ("Run `nginx` on `server`.", "docker -c server run -d nginx")
    assert expected in coach(call, new_lab(SERVERS), lines, task)


@pytest.mark.parametrize(
    "lines",
    [
        "kubectl get pods --as jun",
        "kubectl create deploy a --image=nginx --dry-run=client -o yaml",
        "kubectl create cm notes; kubectl delete cm notes",
        "k scale deploy/pay --replicas 3",
    ],
)
def test_exploring_and_solving_get_no_comment(call: Call, lines: str) -> None:
    assert coach(call, new_lab(), lines) == ""


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("power-off worker-1", "`worker-1` is off"),
        ("kubectl delete deploy pay", "You deleted `pay`"),
        ("kubectl scale deploy pay --replicas=0", "With 0 replicas"),
        ("kubectl set image deploy/pay pay=shop.local/pay", "say `shop.local/pay:2`"),
    ],
)
def test_a_challenge_responds_before_it_is_tested(call: Call, line: str, expected: str) -> None:
    task = ("Run `shop.local/pay:2`.", SCALE[1])
    assert expected in coach(call, new_lab(), line, task, mode="challenge", solutions=[])


def test_tainting_a_dead_node_is_not_mistaken_for_powering_it_off(call: Call) -> None:
    lab, line = new_lab(), "kubectl taint node worker-1 dead:NoSchedule"
    type_line(lab, "power-off worker-1")

    assert "power it on" not in coach(call, lab, line, mode="challenge", solutions=[])


@pytest.mark.parametrize(("stage", "is_problem"), [("kept", True), ("upcoming", False)])
def test_a_pending_pod_is_fine_while_a_node_is_on_its_way(call: Call, stage, is_problem) -> None:
    lab = new_lab()
    attempt = type_line(lab, "kubectl set resources deploy pay --requests=cpu=30 --limits=cpu=30")
    lab.advance(lab.now + 10 * SECOND)
    tables = read_tables(lab) | {"scaling": {"worker-5": {"stage": stage}}}
    step = {"mode": "task", "text": "", "solutions": [SCALE[1]], "about": []}

    assert ("Pending" in call("advise", [attempt], step, tables, {})["symptom"]) == is_problem


def test_a_mount_without_its_volume_is_explained(call: Call) -> None:
    container = "{name: pay, volumeMounts: [{name: tmp, mountPath: /tmp}]}"
    patch = "spec: {template: {spec: {containers: [" + container + "]}}}"

    assert "You mounted `tmp`" in coach(call, new_lab(), f"kubectl patch deploy pay -p '{patch}'")


def test_deleting_a_claim_in_a_challenge_warns_about_its_data(call: Call) -> None:
    lab = new_lab()
    spec = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
    claim = f"apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {{name: data}}\nspec: {spec}"
    type_line(lab, "kubectl apply -f claim.yaml", {"claim.yaml": claim})

    assert "its data too" in coach(call, lab, "kubectl delete pvc data", mode="challenge")


def test_a_field_is_compared_with_the_instructions(call: Call) -> None:
    line, manifest = "kubectl apply -f shop.yaml", f"{MANIFEST}  replicas: 2"
    feedback = coach(call, new_lab(), line, ("Set `replicas: 3`.", line), manifest)

    assert "You wrote `replicas: 2`" in feedback


def test_a_possible_difference_waits_behind_an_explained_error(call: Call) -> None:
    task = ("Call `cart` from `web`.", "kubectl exec deploy/web -- curl cart")

    symptom, *rest = coach(call, new_lab(), "kubectl exec deploy/web -- curl basket", task).split(
        " | "
    )

    assert "`basket`" in symptom
    assert "Check" not in symptom
    assert rest


def test_the_output_of_another_app_is_named(call: Call) -> None:
    task = ("Read the log of the app that takes payments.", "kubectl logs deploy/pay")

    feedback = coach(call, new_lab(), "kubectl logs deploy/web", task, isLooking=True)

    assert feedback.startswith("That output is about `web`")


def test_a_control_that_reaches_a_starting_api_server_is_explained(call: Call) -> None:
    lab = new_lab()
    type_line(lab, "reboot cp-1")
    lab.advance(lab.now + SECOND)
    attempt = type_line(lab, SCALE[1]) | {"isOffered": True}

    feedback = call("advise", [attempt], {"mode": "task"}, read_tables(lab), {})

    assert "still starting" in feedback["symptom"]


def test_a_pod_name_from_its_tile_is_completed(call: Call) -> None:
    lab = new_lab()
    name = max(pod["name"] for pod in read_tables(lab)["pod"].values() if pod["app"] == "web")

    assert f"`{name}`" in coach(call, lab, f"kubectl logs web-{name[-5:]}")


def test_an_object_in_the_wrong_namespace_is_noticed(call: Call) -> None:
    task = ("Create `menu` in the `cafe` namespace.", "kubectl create cm menu -n cafe")

    feedback = coach(
        call, new_lab(), "kubectl create cm menu", task, mode="challenge", solutions=[]
    )

    assert "created in the `default` namespace" in feedback


def test_the_problems_that_a_step_starts_with_are_not_given_away(call: Call) -> None:
    lab = new_lab()
    coach(call, lab, f"{WRONG_PORT}; kubectl set selector svc pay app=payments")

    assert coach(call, lab, "kubectl label svc pay team=a", mode="challenge") == ""
    uncovered = coach(call, lab, "kubectl set selector svc pay app=pay", mode="challenge")
    assert "Connection refused" in uncovered
    assert "81" not in uncovered


@pytest.mark.parametrize(
    ("model", "prints", "line", "counts"),
    [
        ("kubectl get pods", "", "k get po -o wide", True),
        ("kubectl get pods", "", "kubectl get nodes", False),
        ("kubectl get pods", "", "kubectl get pods -n kube-system", False),
        ("kubectl get pods", "", "kubectl get pods -o wid", False),
        ("kubectl logs deploy/pay", "", "kubectl logs -l app=pay", True),
        ("kubectl logs deploy/pay", "", "kubectl logs pay", False),
        ("kubectl get pods --as jun", "", "kubectl get po --as=jun", True),
        ("kubectl logs deploy/pay", "", "kubectl logs deploy/pay -c app", False),
        ("curl http://pay/", "", "curl pay", True),
        ("echo YQ== | base64 -d", "", "echo YQ== | base64 --decode", True),
        ("echo YQ== | base64 -d", "", "echo YQ== | base64", False),
        ("kubectl get nodes", "worker-1", "kubectl get pods -o wide", True),
        ("kubectl get nodes", "worker-1", "kubectl logs worker-1", False),
        ("kubectl get nodes", "worker-1", "kubectl get nodes -o worker-1", False),
        ("kubectl get nodes", "worker-1", "echo worker-1", False),
        ("kubectl get nodes", "worker-1", "kubectl get svc | grep x1 || echo worker-1", False),
        ("kubectl get nodes", "worker-1", "kubectl get pods -o wide | grep worker-1; echo", True),
        ("kubectl get nodes", "worker-1", "echo; kubectl get pods -o wide | grep worker-1", True),
        ("kubectl get nodes", "worker-1", "echo; echo 'a; worker-1'", False),
        ("kubectl get nodes", "worker-1", r"echo a\; worker-1", False),
        ("kubectl get nodes", "worker-1", r'echo "a\"; worker-1"', False),
        ("kubectl get pods --as jun", "Forbidden", "kubectl describe pods --as jun", True),
        ("kubectl auth whoami --as jun", "^Username", "kubectl --as=jun auth whoami", True),
        ("kubectl auth whoami --as jun", "^Username", "kubectl auth whoami", False),
    ],
)
def test_only_the_right_output_completes_a_task(
    call: Call, model: str, prints: str, line: str, counts: bool
) -> None:
    task = {"model": model, "prints": prints, "offered": []}
    assert call("completes", type_line(new_lab(), line), task) is counts


def misspellings(line: str) -> set[str]:
    """Return a command with a typo in its program, and with one in its verb."""
    first = re.split(r"\n|;|\||<<|>|\$\(", line)[0]
    places = (r"^(\S)", r"^((?:kubectl|docker(?: -c \S+)?) \w)")
    return {re.sub(place, r"\1q", first) for place in places} - {first}


def test_a_misspelled_command_completes_no_task_of_any_lesson(call: Call) -> None:
    """The prover shows that no goal is true from the start, so a goal needs a command that changes the lab."""
    labs = {False: new_lab(), True: new_lab(SERVERS)}
    tasks = [
        step.do
        for lesson in course_lessons().values()
        for step in lesson.structure.steps
        if step.do
    ]

    def state() -> list[Any]:
        tables = [read_tables(lab) for lab in labs.values()]
        return [
            each.get(name)
            for each in tables
            for name in ("workload", "service", "ingress", "file", "container", "image")
        ]

    before = state()
    for task in tasks:
        model = task.terminal or task.solution[0]
        assert misspellings(model)
        for line in misspellings(model):
            result = type_line(labs[model.startswith("docker")], line)
            step = {"mode": "task", "text": "", "about": [], "solutions": [model]}

            assert result["hasFailed"], line
            assert not call(
                "completes",
                result,
                {"model": model, "prints": task.prints, "offered": task.commands},
            ), line
            assert call("advise", [result], step, {}, {}), result
    assert tasks
    assert state() == before


@pytest.mark.parametrize(
    ("line", "is_done"),
    [("k get svc", True), ("kubectl get pods", False), ("kubectl get svc nope", False)],
)
def test_a_hint_is_skipped_once_its_command_has_worked(
    call: Call, line: str, is_done: bool
) -> None:
    hint = [["code", "kubectl get services"], ["text", " lists the names."]]
    assert call("isDone", hint, [type_line(new_lab(), line)], "Apply") is is_done


def test_completions_have_the_steps_names_and_flags_but_not_its_answer(call: Call) -> None:
    step = {"text": "Create `menu`.", "solutions": ["kubectl create cm menu --from-literal=tea=3"]}

    assert call("stepWords", "kubectl create cm ", step) == ["menu"]
    assert call("stepWords", "kubectl create cm menu -", step) == ["--from-literal="]
    goal = {"text": "`web` runs `shop.local/web:1.2`.", "solutions": []}
    assert call("stepWords", "kubectl run web --image=", goal) == ["--image=shop.local/web:1.2"]
