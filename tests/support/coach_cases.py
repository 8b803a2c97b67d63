"""What learners have done in the built-in lessons, and the feedback that they should get.

test_course.py tries a step's cases in the labs of its playthrough. A challenge needs no playthrough, so
test_coach_in_lessons.py tries those cases.
"""

from collections.abc import Callable
from typing import NamedTuple

from clusterlab.content.lessons.checks import LessonChecks
from simulation.scenarios.runner import Runner
from tests.support.coached_step import CHALLENGE, CoachedStep
from tests.support.coaching import Call, read_tables


class Press(NamedTuple):
    """A control's command."""

    line: str


class Edit(NamedTuple):
    """A change in the editor, which is then applied. Without `old`, it's added at the end."""

    file: str
    old: str
    new: str
    start: str = ""
    """The file whose text is changed, if the learner has first typed that into the editor."""
    is_applied: bool = True


Action = str | int | Press | Edit
"""A string is a typed command, and a number is seconds to wait."""
Case = tuple[int, str, list[Action], str]

PRIZE = "kubectl create ingress prize --class=nginx --rule=shop.local'{}''*=page:80'"
UNFINISHED_RULES = """kind: Ingress
metadata:
  name: store
spec:
  ingressClassName: nginx
  rules:
    - host: ___
      http:
        paths:
          - path: ___
            pathType: Prefix
            backend:
              service:
                name: site
                port:
                  number: 80
          - path: ___
            pathType: ___
            backend:
              service:
                name: ___
                port:
                  number: ___
"""
RULES = """kind: Ingress
metadata:
  name: store
spec:
  ingressClassName: nginx
  rules:
    - host: {host}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: site, port: {number: 80}}}
          - path: /{path}
            pathType: Prefix
            backend: {service: {name: api, port: {number: {port}}}}
"""
UNFINISHED_POLICIES = """kind: NetworkPolicy
metadata:
  name: storefront
spec:
  podSelector:
    matchLabels: {app: ___}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: backend
spec:
  podSelector:
    matchLabels: {app: ___}
"""
POLICY = """kind: NetworkPolicy
metadata:
  name: to-web
spec:
  podSelector: {matchLabels: {app: web}}
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {name: ingress-nginx}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: from-web}
spec: {podSelector: {matchLabels: {app: {app}}}, ingress: [from: [podSelector: {matchLabels: {app: web}}]]}
"""
CLAIM = """kind: PersistentVolumeClaim
metadata: {name: orders}
spec: {storageClassName: zonal-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: {size}}}}
"""
MANIFESTS = "/etc/kubernetes/manifests"
STOP = "ssh cp-1 mv " + MANIFESTS + "/kube-{}.yaml /root/"
START = "ssh cp-1 mv /root/kube-{}.yaml " + MANIFESTS

SELECTOR = Edit(
    "page-service.yaml", "    app: page", "    matchLabels:\n      app: page", "page-right.yaml"
)
RESOURCES = "kubectl set resources deploy/{} --requests={}"
SCALE_WEB = "kubectl scale deployment web --replicas={}"
HOOK = "            lifecycle:\n              preStop: {sleep: {seconds: 5}}\n"
RESTORE = [Press(f"power-on cp-{n}") for n in (1, 2)] + [Press("start-process worker-3 kubelet"), 6]

MISTAKES: list[Case] = [
    (1, "versions", ["pip install flask==3"], "doesn’t have `pip`. Use this step’s controls"),
    (1, CHALLENGE, ["docker -c server-a run -d shop.local/catalog"], "ran out of memory, so its kernel killed"),
    (5, "ask-again", ["kubectl scale pod web --replicas=8"], "Scale the `deployment`"),
    (2, "swap", ["rm -f shop"], "Put `docker` in front of `rm`"),
    (2, "ship", ["sed -i 's/pip install //' Dockerfile", "docker build -t shop.local/shop:2 ."], "stopped at `RUN flask`"),
    (2, "serve", ["docker -c server run -d --name shop -p 8080:8080 shop:1"], "`shop:1` names no registry"),
    (2, "serve", ["docker -c server run -d --name shop shop.local/shop:1 -p 8080:8080"], "Put `-p` before the image’s name"),
    (2, "serve", ["docker -c server run -d -p 8080:8080 shop.local/shop:1 --name shop"], "Put `--name` before the image’s name"),
    (2, "serve", ["docker -c server run -d --name shop -p 8080:80 shop.local/shop:1", 5], "listens on the container's port 8080"),
    (2, "serve", ["docker build -t shop.local/shop:1"], "a space and a dot"),
    (3, "tidy", ["docker rm -f web -c server-a"], "when it comes right after `docker`"),
    (4, "gone", ["kubectl delete shop"], "needs the kind of object before the name `shop`"),
    (4, "again", ["docker -c worker-4 run -d shop.local/web:1.4"], "Kubernetes starts the containers"),
    (5, "restore", [Press("power-on cp-1"), 4, SCALE_WEB.format(8)], "One node isn't enough"),
    (5, "restore", [*RESTORE, SCALE_WEB.format(8)], "A worker is still off"),
    (6, "revive", [Press(SCALE_WEB.format(7))], "needs 3 votes, but only 2 of the 4"),
    (6, "rivals", [Press("kubectl --server=cp-1:6443 scale deployment web --replicas=3")], "Building A couldn't save"),
    (8, "template", [Edit("cart.yaml", "cart:1.4", "cart: 1.5")], "Line 17 has a space after a colon"),
    (8, "template", [Edit("cart.yaml", "  image:", "- image:")], "The dash on line 17 starts another"),
    (8, CHALLENGE, ["kubectl delete pod {app}-demo"], "is down until another pod is ready"),
    (9, "by-address", ["kubectl exec deploy/web -- curl 10.244.11.2"], "The port is missing"),
    (9, "by-address", ["kubectl exec deploy/web -- curl 10.244.11.2:8000"], "check the port, `8000`"),
    (9, "volume", ["cat /shared/prize.txt"], "start the command with `kubectl exec`"),
    (9, "volume", ["kubectl exec deploy/raffle -- cat /shared/prize.txt"], "That ran in `page`"),
    (9, "mount", [Edit("deployment.yaml", "", "                - name: files\n")], "Line 26 is indented too far"),
    (10, "write", [SELECTOR], "Line 7: This selector doesn’t use matchLabels"),
    (10, "write", ["kubectl expose deployment page --port=81", SELECTOR], "doesn’t use matchLabels"),
    (11, "match", [Press(PRIZE.format("/cart/win/*"))], "`/cart/win/*`, `*` is an ordinary character"),
    (14, "crash", [Edit("pay.yaml", "value: UTC", "value: UTC\n            - name: PORT\n              value: 8080")], "needs quotes"),
    (11, "own", [Edit("own.yaml", "path: /page", "path: raffle")], "starts with a slash, as in `/raffle`"),
    (11, "own", [Edit("own.yaml", "port:\n                  number: 8080", "port: 80")], "indent `number: 80` below it"),
    (11, CHALLENGE, [Edit("ingress.yaml", UNFINISHED_RULES, RULES.replace("- path: /{", "  path: /{"))], "Line 14 starts a list item"),
    (11, CHALLENGE, [Edit("ingress.yaml", UNFINISHED_RULES, RULES.replace("- path: /{", "path: /{"))], "Line 14 starts a list item"),
    (11, CHALLENGE, [Edit("ingress.yaml", UNFINISHED_RULES, RULES.replace("store", "shop").replace("{port}", "80")), Edit("ingress.yaml", UNFINISHED_RULES, RULES)], "Ingress `shop`"),
    (12, "tune", [SCALE_WEB.format(5)], "An autoscaler sets the number of `web` pods"),
    (34, "lose", ["helm upgrade shop --set image.tag=1.5"], "the release’s name, and then the chart"),
    (34, "lose", ["helm upgrade shop clusterlab/shop image.tag=1.5"], "Put `--set` in front of `image.tag=1.5`"),
    (34, "file", ["helm upgrade shop clusterlab/shop -f prod.yaml"], "has to be a number"),
    (34, "remember", ["helm get values clusterlab/shop"], "is the chart"),
    (34, "back", ["helm rollback 4"], "needs the release’s name"),
    (34, "agree", ["helm upgrade shop clusterlab/shop -f prod.yaml"], "`kubectl` owns `replicas`"),
    (13, "keep", [Edit("web.yaml", "  replicas: 2", "replicas: 4", is_applied=False), Press("kubectl apply -f web.yaml")], "Line 6 doesn’t line up"),
    (14, "tag", ["kubectl set image deploy/pay pay=pay:2.1"], "`pay:2.1` names no registry"),
    (14, "crash", [RESOURCES.format("pay", "cpu=0.7m"), "kubectl set env deploy/pay PORT=8080", 20], "so little CPU"),
    (14, "crash", ["kubectl set env deploy/pay port=8080", 10], "capital letters in `port=8080`"),
    (17, "startup", [Edit("probes.yaml", "", "          initialDelaySeconds: 60\n")], "A fixed delay would also hide a freeze"),
    (18, "reserve", [Edit("memory.yaml", "requests:\n            cpu: 200m", "requests:\n            cpu: 600m")], "`600m`, is above the limit, `200m`"),
    (19, "back", ["kubectl delete pvc orders --wait=false"], "can delete its data too"),
    (22, "admit", [Edit("pay.yaml", "value: pay", "value: pay\n          effect: NoSchedule", "toleration-right.yaml")], "`effect: NoSchedule`"),
    (9, "by-address", ["kubectl exec deploy/raffle -c page -- curl 10.244.11.2:9000"], "came from inside `raffle`"),
    (9, "inside", ["kubectl exec deploy/raffle -c tickets -- curl page:8080"], "isn't an address"),
    (30, "priority", [Edit("placeholders.yaml", "      containers:", "      priorityClassName: -5\n      containers:")], "name, not its value"),
    (11, "own", [Edit("own.yaml", "host: raffle.local", "host: http://raffle.local")], "without `http://`"),
    (11, "own", [Edit("own.yaml", "name: page", "name: svc/page")], "without `svc/`"),
    (22, "why", ["kubectl describe pod -l app=pay"], "leaves out the events"),
    (22, "label", ["kubectl label node worker-2 dedicated=pay"], "Only worker-3 should have the label"),
    (22, CHALLENGE, [Edit("app.yaml", "", "      nodeSelector:\n        gpu: true\n")], 'Line 17 needs quotes: "true"'),
    (24, "dns", [Edit("dns.yaml", "k8s-app: kube-dns", "app: coredns", "web-to-dns-right.yaml")], "No pod in `kube-system` has `app=coredns`"),
    (24, CHALLENGE, [Edit("policies.yaml", UNFINISHED_POLICIES, POLICY.replace("---\n", ""))], "Line 10 starts another object"),
    (27, "be-the-controller", ["kubectl run spare --image=nginx:1.27 -n kube-system"], "`-n kube-system` picks a namespace"),
    (27, "no-controller", ["kubectl scale replicaset web --replicas=1"], "Scale it back to two"),
    (27, CHALLENGE, ["ssh cp-1 cp /root/{down}.yaml /etc/kubernetes/manifest"], "You wrote `etc/kubernetes/manifest`"),
    (11, "own", [Edit("own.yaml", "  pathType:", "- pathType:")], "The dash on line 12 starts another"),
    (11, "own", [Edit("own.yaml", "pathType: Prefix", "")], "Every path needs a `pathType`"),
    (15, "create", ["kubectl describe pod mail"], "use its full name: `mail-"),
    (28, "hook", [Edit("booking.yaml", "", "          prestop: {sleep: {seconds: 5}}")], "Did you mean `preStop`? It belongs directly under `lifecycle`"),
    (28, "more", [Press("kubectl rollout restart deployment booking")], "scale first"),
    (28, "deadline", [Edit("booking-hook.yaml", "", "  terminationGracePeriodSeconds: 6\n")], "directly under `template.spec`"),
    (28, "hook", [Edit("booking.yaml", "", HOOK)], "`lifecycle` isn’t a field of `readinessProbe`. It belongs directly under `containers`"),
    (30, "busy", [SCALE_WEB.format(4)], "An autoscaler sets the number of `web` pods"),
    (34, "lose", ["helm upgrade shop --set image.tag=1.5"], "the release’s name, and then the chart"),
    (34, "lose", ["helm upgrade shop clusterlab/shop image.tag=1.5"], "Put `--set` in front of `image.tag=1.5`"),
    (34, "file", ["helm upgrade shop clusterlab/shop -f prod.yaml"], "has to be a number"),
    (34, "remember", ["helm get values clusterlab/shop"], "is the chart"),
    (34, "back", ["helm rollback 4"], "needs the release’s name"),
    (34, "agree", ["helm upgrade shop clusterlab/shop -f prod.yaml"], "`kubectl` owns `replicas`"),
]  # fmt: skip

FAILED_TESTS: list[Case] = [
    (3, CHALLENGE, ["docker -c {spare} run -d -p 8080:8080 --restart always {image}"], "the container on {home} stayed stopped"),
    (11, CHALLENGE, [Edit("ingress.yaml", UNFINISHED_RULES, RULES.replace("store", "shop"))], "apply `shop.yaml` again"),
    (19, CHALLENGE, [Edit("claim.yaml", "", CLAIM), Edit("db.yaml", "emptyDir: {}", "persistentVolumeClaim: {claimName: orders}")], "`zonal-disk` stays attached"),
    (24, CHALLENGE, [Edit("policies.yaml", UNFINISHED_POLICIES, POLICY)], "`kubernetes.io/metadata.name` label"),
]  # fmt: skip

CORRECT_CHANGES: list[tuple[int, str, list[Action]]] = [
    (27, "relay", [Press(STOP.format("controller-manager")), 2, Press("kubectl scale deployment web --replicas=3"), 2, Press(STOP.format("scheduler")), 2, Press(START.format("controller-manager"))]),
    (24, "dns", [40, Edit("dns.yaml", "", "", "web-to-dns-right.yaml")]),
    (3, "help", ["docker -c server-c run -d -p 8080:8080 --name shop --restart unless-stopped shop.local/web:1.4"]),
    (18, "protect", ["kubectl set resources deploy/pay --limits=memory=200Mi,cpu=1"]),
    (0, "outage", ["kubectl scale deployment shop --replicas=3", 30, "power-off worker-3"]),
    (8, "template", ["k set image deploy/cart cart=shop.local/cart:1.5"]),
    (28, "hook", [Edit("booking.yaml", "", HOOK.replace("            ", "          "))]),
]  # fmt: skip


def act(step: CoachedStep, action: Action) -> None:
    if isinstance(action, Edit):
        text, new = step.files[action.start or action.file], step.fill(action.new)
        assert action.old in text
        edited = text.replace(action.old, new) if action.old else text + new
        (step.apply if action.is_applied else step.save)(action.file, edited)
    elif isinstance(action, Press):
        step.press(action.line)
    elif isinstance(action, int):
        step.wait(action)
    else:
        step.run(step.fill(action))


def check_mistake(step: CoachedStep, actions: list[Action], expected: str) -> None:
    """A mistake gets feedback about that mistake."""
    for action in actions:
        act(step, action)
    step.wait(3)

    assert expected in step.message.get("symptom", ""), (actions, expected, step.message)


def check_correct_change(step: CoachedStep, actions: list[Action]) -> None:
    """A correct change gets no warning while it settles."""
    for action in actions[:-1]:
        act(step, action)
    step.shown.clear()
    act(step, actions[-1])
    step.wait(60)

    assert step.is_complete, actions
    assert not any(message["tone"] == "mistake" for message in step.shown), (actions, step.shown)


def check_looking_is_not_a_mistake(step: CoachedStep) -> None:
    assert not step.is_complete
    assert step.message["tone"] == "progress"


def check_advice_is_not_repeated(step: CoachedStep) -> None:
    assert step.message["symptom"].endswith("to run it on server-b.")


def check_there_is_no_problem(step: CoachedStep) -> None:
    assert read_tables(step.lab)["problem"] == {}


def check_the_container_is_not_blamed(step: CoachedStep) -> None:
    assert step.message["symptom"] == "The port is missing. Without one, `curl` uses port 80."


def check_only_one_fault_is_named(step: CoachedStep) -> None:
    assert step.message["name"] == "path"
    assert "8080" not in step.message["symptom"]


def check_the_name_is_not_called_wrong(step: CoachedStep) -> None:
    assert step.message["name"] == "label"
    assert "spare" not in step.message["symptom"]


def check_the_class_is_explained_once(step: CoachedStep) -> None:
    assert f"{step.message['symptom']} {step.message['cause']}".count("`nginx`") == 1


OUTCOMES = [
    (4, "why", ["kubectl describe pod search", 3], check_looking_is_not_a_mistake),
    (16, "log", ["kubectl logs peek", 3], check_looking_is_not_a_mistake),
    (17, "evidence", ["kubectl logs deploy/cart", 3], check_looking_is_not_a_mistake),
    (23, "stuck", ["kubectl describe pdb search", 3], check_looking_is_not_a_mistake),
    (30, "why", ["kubectl get pods", 3], check_looking_is_not_a_mistake),
    (31, "why", ["kubectl describe rs photos", 3], check_looking_is_not_a_mistake),
    (
        3,
        "help",
        ["docker run -d --name web -p 8080:8080 --restart always shop.local/web:1.4"],
        check_advice_is_not_repeated,
    ),
    (34, "remember", ["helm history shop", 3], check_looking_is_not_a_mistake),
    (29, "order", [5], check_there_is_no_problem),
    (
        9,
        "by-address",
        ["kubectl exec deploy/web -c web -- curl 10.244.11.2"],
        check_the_container_is_not_blamed,
    ),
    (
        11,
        "rule",
        ["kubectl create ingress raffle --class=traefik '--rule=shop.local/raffle*=page:80'", 5],
        check_the_class_is_explained_once,
    ),
    (
        11,
        "own",
        [Edit("own.yaml", "path: /page", "path: /raffle"), 5],
        check_only_one_fault_is_named,
    ),
    (
        27,
        "be-the-controller",
        ["kubectl run spare --image=nginx:1.27", 5],
        check_the_name_is_not_called_wrong,
    ),
]
"""Actions, and a check of the step right after them."""


def check_outcome(
    step: CoachedStep, actions: list[Action], check: Callable[[CoachedStep], None]
) -> None:
    for action in actions:
        act(step, action)
    check(step)


def check_steps(played: LessonChecks, starts: dict[str, Runner], call: Call) -> None:
    """Try the cases of a lesson that has been played. `starts` has each task's lab."""
    for check, cases in (
        (check_mistake, MISTAKES),
        (check_correct_change, CORRECT_CHANGES),
        (check_outcome, OUTCOMES),
    ):
        for number, id, *case in cases:
            if number == played.lesson.number and id != CHALLENGE:
                check(CoachedStep(call, number, id, start=(starts[id], played.read)), *case)
