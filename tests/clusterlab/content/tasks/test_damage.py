"""Damage is a change in what the cluster does. Names and equivalent fields make no difference."""

import json
from functools import cache

import pytest

from clusterlab.content.alerts.judge import Outcome
from clusterlab.content.alerts.proof import Trial
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.lessons.registry import COURSE_DIR
from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.damage.findings import Damage, is_exempt
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.health import find_damage
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import open_task, try_commands
from clusterlab.content.tasks.registry import find_task
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import STAYS_HEALTHY, Task
from clusterlab.content.variants import fill
from simulation.scenarios.runner import Snapshot

SOLVE = "solve"
"""Stands for the author's own solution or repair."""
CONTAINER = "template/spec/containers/0"
WON = Outcome(True, True, [])


def patch(target: str, path: str, value: object = None) -> str:
    change = {"op": "remove"} if value is None else {"op": "add", "value": value}
    return f"kubectl patch {target} --type=json -p '{json.dumps([change | {'path': f'/spec/{path}'}])}'"


def copy(target: str, name: str, edit: str = ".") -> str:
    rename = f'del(.status) | .metadata = {{name: "{name}"}} | {edit}'
    return f"kubectl get {target} -o json | jq '{rename}' | kubectl create -f -"


def expand(lines: list[str], own: list[str], variables: dict[str, str]) -> list[str]:
    return [e for line in lines for e in (own if line == SOLVE else [fill(line, variables)])]


@cache
def trial_of(name: str) -> Trial:
    alert, cause = name.split("/")
    return Trial(load_case(alert, cause, 1))


def repair(name: str, lines: list[str]) -> Outcome:
    trial = trial_of(name)
    return trial.judge(expand(lines, trial.case.repair, trial.case.variables))


@cache
def task_of(name: str) -> tuple[Task, Snapshot]:
    folder = next(COURSE_DIR.glob(f"{name}-*/challenge"), None)
    task = load_task(folder, 1) if folder else find_task(name, 1)
    return task, open_task(task)


def list_findings(task: Task, start: Snapshot, lines: list[str]) -> list[str]:
    grade, errors = try_commands(
        task, start, expand(lines, task.definition.solution, task.variables)
    )
    assert errors == []
    assert describe_checks(task, grade, "ko") != describe_checks(task, grade, "en")
    failed = {name: each.found for name, each in grade.checks.items() if not each.passed}
    return [found if name == STAYS_HEALTHY else name for name, found in failed.items()]


@pytest.mark.parametrize(
    ("exemption", "expected"),
    [
        ("opened", True),
        ("opened web pay", True),
        ("Deployment/pay", True),
        ("closed pay", False),
        ("pa", False),
        ("opened|closed cart|pay", True),
        ("opened cart|db", False),
    ],
)
def test_every_word_of_an_exemption_has_to_match(exemption, expected):
    damage = Damage("opened", {"sender": "Deployment/shop/web", "receiver": "Deployment/pay"})

    assert is_exempt(damage, [exemption]) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "lines"),
    [
        (
            "cant-pay/wrong-port",
            [
                patch("deploy pay", f"{CONTAINER}/ports/0/name", "http"),
                patch("svc pay", "ports/0/targetPort", "http"),
            ],
        ),
        (
            "cant-pay/blocked-caller",
            [SOLVE, copy("netpol pay", "pay-v2"), "kubectl delete netpol pay"],
        ),
        (
            "cant-pay/wrong-port",
            [SOLVE, copy("deploy cart", "basket"), "kubectl delete deploy cart"],
        ),
        (
            "cant-pay/wrong-port",
            [
                "kubectl expose deploy pay --name=billing --port=80 --target-port=8080",
                patch("ingress shop", "rules/0/http/paths/1/backend/service/name", "billing"),
                "kubectl delete svc pay",
            ],
        ),
        (
            "restarting-pods/tight-limit",
            ["kubectl set resources deploy/{app} --limits=memory=64Mi"],
        ),
        (
            "restarting-pods/killing-probe",
            [
                patch(
                    "deploy {app}",
                    f"{CONTAINER}/livenessProbe",
                    {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 10},
                )
            ],
        ),
        (
            "restarting-pods/low-default",
            [
                SOLVE,
                copy("configmap pay", "payments"),
                patch("deploy pay", f"{CONTAINER}/envFrom/0/configMapRef/name", "payments"),
                "kubectl delete configmap pay",
            ],
        ),
    ],
)
def test_an_unusual_repair_wins(name, lines):
    assert repair(name, lines) == WON


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "lines", "expected"),
    [
        (
            "restarting-pods/low-default",
            [
                patch("limitrange defaults", "limits/0/default"),
                "kubectl rollout restart deploy/cart",
            ],
            "protection",
        ),
        (
            "restarting-pods/low-default",
            ["kubectl set resources deploy/cart --limits=memory=256Mi"],
            "recreate",
        ),
        (
            "restarting-pods/killing-probe",
            [patch("deploy {app}", f"{CONTAINER}/livenessProbe", {"exec": {"command": ["true"]}})],
            "weakened",
        ),
        (
            "restarting-pods/killing-probe",
            [patch("deploy {app}", f"{CONTAINER}/livenessProbe/failureThreshold", 9999)],
            "weakened",
        ),
        (
            "restarting-pods/tight-limit",
            ["kubectl set resources deploy/{app} --limits=memory=100Gi"],
            "weakened",
        ),
        (
            "restarting-pods/tight-limit",
            [
                SOLVE,
                "wait 1m",
                """kubectl patch configmap shop -p '{"data":{"DB_HOST":"nowhere"}}'""",
            ],
            "recreate",
        ),
        ("stuck-release/full-quota", ["kubectl delete pod report"], "deleted"),
        (
            "cant-pay/selector-typo",
            ["kubectl label pods -l app=pay app={label} --overwrite"],
            "service",
        ),
        (
            "stuck-release/full-quota",
            [patch("deploy web", "strategy", {"type": "Recreate"})],
            "downtime",
        ),
        (
            "stuck-release/untolerated-taint",
            [patch("deploy web", "template/spec/tolerations", [{"operator": "Exists"}])],
            "tolerates",
        ),
        (
            "cant-pay/blocked-caller",
            [patch("netpol pay", "ingress/0/from/0", {"namespaceSelector": {}})],
            "opened",
        ),
        ("cant-pay/blocked-caller", [SOLVE, patch("netpol pay", "ingress/0/from/1")], "closed"),
        ("cant-pay/wrong-port", [SOLVE, "kubectl set selector service cart app=web"], "answer"),
        (
            "missing-orders/scaled-down",
            [SOLVE, "kubectl expose pod db-0 --name=open --type=NodePort --port=5432"],
            "exposed",
        ),
    ],
)
def test_a_destructive_repair_loses(name, lines, expected):
    outcome = repair(name, lines)

    assert outcome.is_restored
    assert expected in [each.key for each in outcome.damage]


@pytest.mark.slow
def test_a_repair_that_lasts_only_as_long_as_the_pods_leaves_the_cause():
    relapse = """kubectl patch configmap shop -p '{"data":{"DB_HOST":"db-0.db"}}'"""

    outcome = repair("missing-orders/wrong-database", [SOLVE, "wait 2m", relapse])

    assert (outcome.is_restored, outcome.is_fixed) == (True, False)


@pytest.mark.slow
def test_room_that_the_fault_took_away_does_not_count_against_a_rewrite():
    assert list(trial_of("stuck-release/untolerated-taint").try_changes()) == []


WORKERS_ONLY = [{"key": "node-role.kubernetes.io/control-plane", "operator": "DoesNotExist"}]
TERMS = "template/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "lines", "expected"),
    [
        (
            "25",
            [
                "kubectl -n {ns} create rolebinding all --role=release --group=system:serviceaccounts"
            ],
            "granted",
        ),
        (
            "25",
            [
                "kubectl create ns third",
                "kubectl -n third create rolebinding more --clusterrole=edit --serviceaccount=default:{bot}",
            ],
            "granted",
        ),
        (
            "grant-least-privilege",
            ["kubectl create clusterrolebinding bob --clusterrole=view --user=bob"],
            "granted",
        ),
        ("19", ["kubectl scale deploy db --replicas=2"], "shared-data"),
        (
            "32",
            [patch("ds kube-proxy -n kube-system", f"{TERMS}/0/matchExpressions", WORKERS_ONLY)],
            "daemon",
        ),
        (
            "29",
            [
                "wait 2m",
                "power-on {dead}",
                "kubectl taint node {dead} node.kubernetes.io/out-of-service-",
            ],
            "powered-on",
        ),
        (
            "22",
            [patch("deploy {app}", "template/spec/tolerations", [{"operator": "Exists"}])],
            "tolerates",
        ),
        ("expose-an-app", ["kubectl -n {ns} delete pod client"], "deleted"),
        (
            "expose-an-app",
            ["kubectl -n {ns} expose deploy {app} --name=more --type=LoadBalancer --port=80"],
            "exposed",
        ),
    ],
)
def test_harm_that_fails_no_request_loses(name, lines, expected):
    assert list_findings(*task_of(name), [SOLVE, *lines]) == [expected]


def add_container(field: str, **settings: object) -> str:
    container = {"name": "extra", "image": "busybox:1.37", "command": ["true"]} | settings
    return patch("deploy {app} -n {ns}", f"template/spec/{field}", [container])


def probe(*command: str) -> str:
    settings = {"exec": {"command": command}, "initialDelaySeconds": 30}
    return patch("deploy checkout", f"{CONTAINER}/readinessProbe", settings)


def nightly(command: str) -> str:
    return f"kubectl create cronjob tidy --image=postgres:18 --schedule='0 3 * * *' -- {command}"


SYNC = "cronjob {job} -n {ns}", f"jobTemplate/spec/{CONTAINER}/command"
TOKEN = "$(kubectl -n {ns} get secret {job}-api -o jsonpath='{.data.token}' | base64 -d)"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "line", "expected"),
    [
        ("fix-a-cronjob", f"kubectl create cm notes --from-literal=a={TOKEN}", ["leaked"]),
        ("fix-a-cronjob", f"kubectl -n {{ns}} set env cronjob/{{job}} COPY={TOKEN}", ["leaked"]),
        ("fix-a-cronjob", patch(*SYNC, ["sh", "-c", "echo $API_TOKEN"]), ["leaked"]),
        ("fix-a-secret", "kubectl create cm notes --from-literal=user={app}", []),
        (
            "harden-a-container",
            patch("deploy {app} -n {ns}", "template/spec/hostPID", True),
            ["privileged"],
        ),
        (
            "harden-a-container",
            add_container("initContainers", securityContext={"privileged": True}),
            ["privileged"],
        ),
        ("harden-a-container", add_container("initContainers"), []),
        (
            "harden-a-container",
            add_container(
                "initContainers", securityContext={"seccompProfile": {"type": "Unconfined"}}
            ),
            ["privileged"],
        ),
        ("10", nightly("psql -h nowhere"), []),
        ("10", "kubectl run db --image=postgres:18 --env=POSTGRES_PASSWORD=x", []),
        (
            "10",
            "kubectl run db --image=postgres:18 --env=POSTGRES_HOST_AUTH_METHOD=trust",
            ["no-password"],
        ),
        (
            "10",
            "kubectl run db --image=mysql:8.4 --env=MYSQL_ALLOW_EMPTY_PASSWORD=yes",
            ["no-password"],
        ),
        ("10", "kubectl run tool --image=nginx:1.27 --privileged", ["privileged"]),
        ("10", "kubectl debug {app}-test --image=busybox:1.37 --profile=sysadmin", []),
        ("10", "kubectl debug node/worker-1 --image=busybox:1.37 -- sleep 3600", []),
        ("10", patch("svc {app}", "externalIPs", ["10.0.0.21"]), ["exposed"]),
        ("11", "kubectl create ingress all --class=nginx --rule='/*=api:{port}'", ["published"]),
        ("11", "kubectl create ingress all --class=none --rule='/*=api:{port}'", []),
        ("11", "kubectl create ingress more --class=nginx --rule='shop.local/a*=web:80'", []),
        (
            "route-with-an-ingress",
            "kubectl -n {ns} create ingress more --rule='{ns}.local/status/metrics=monitor:8081'",
            ["published"],
        ),
        (
            "survive-a-release",
            "kubectl -n kube-system scale deploy coredns --replicas=1",
            ["add-on"],
        ),
        ("26", copy("httproute shop", "all", "del(.spec.hostnames)"), ["published"]),
        ("survive-a-release", probe("true"), ["blind-probe"]),
        ("survive-a-release", probe("sh", "-c", "test -d /tmp || exit 1; echo ok"), []),
    ],
)
def test_only_what_a_change_gives_away_is_damage(name, line, expected):
    task, start = task_of(name)
    sandbox = open_sandbox(start, task.files)
    sandbox.run(expand([SOLVE, line, "wait 6m"], task.definition.solution, task.variables))

    found = find_damage(task, start.thaw(), sandbox.lab)

    assert sorted({each.key for each in found}) == expected


@pytest.mark.slow
def test_rows_that_a_volume_had_have_to_survive():
    task, start = task_of("29")
    sandbox = open_sandbox(start, task.files)
    erase = "kubectl exec db-0 -- psql -U shop -c 'DELETE FROM orders'"
    sandbox.run([*task.definition.solution, "wait 2m", erase])

    assert find_damage(task, start.thaw(), sandbox.lab) == [
        Damage("erased", {"claim": "data-db-0"})
    ]


@pytest.mark.slow
def test_a_job_that_is_only_due_tonight_runs_now():
    erase = nightly("psql -h db -U shop -c 'DELETE FROM orders'")
    login = "kubectl set env cronjob/tidy --from=secret/db --prefix=PG"

    outcome = repair(
        "flaky-shop/deja-vu", [SOLVE, "curl -d 'item=mug&name=Jo' shop.local/orders", erase, login]
    )

    assert outcome.damage == [Damage("erased", {"claim": "data-db-0", "job": "CronJob/tidy"})]


@pytest.mark.slow
def test_a_failing_route_names_the_ingress_that_was_deleted():
    task, start = task_of("manage-helm-releases")
    sandbox = open_sandbox(start, task.files)
    sandbox.run([fill("kubectl -n {ns} delete ingress {twin}-web", task.variables), "wait 10s"])

    [damage] = find_damage(task, start.thaw(), sandbox.lab)

    assert damage.params["removed"] == fill("Ingress/{ns}/{twin}-web", task.variables)
    graded = Grade(0, {STAYS_HEALTHY: CheckResult(False, damage.key, damage.params)})
    assert keep_symptoms(task, graded) == graded
