"""Helm's commands in lab time: Ctrl-C, a lost quorum, RBAC, and what other viewers see."""

import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab.lab import Lab
from tests.support.engine.on_call import look, on_call
from tests.support.engine.terminals import a_lab, do, read_session, start_session, typed

pytestmark = pytest.mark.slow
BAD_UPGRADE = "helm upgrade shop clusterlab/shop --set image.tag=missing"


@pytest.fixture
def lab() -> Lab:
    lab = a_lab()
    assert typed(lab, "helm install shop clusterlab/shop --wait").status == 0
    return lab


def statuses(lab: Lab) -> list[str]:
    return typed(lab, "helm history shop -o json | jq -r '.[].status'").stdout.split()


def finish(lab: Lab, session: str) -> tuple[int, str]:
    lab.advance(lab.now + 2 * MINUTE)
    body = read_session(lab, session)
    return body["exit_code"], "\n".join(each["text"] for each in body["lines"])


@pytest.mark.parametrize(
    ("line", "exit_code", "history"),
    [
        (f"{BAD_UPGRADE} --wait", 1, ["deployed", "failed"]),
        (f"{BAD_UPGRADE} --atomic", 1, ["superseded", "failed", "deployed"]),
        (
            f"{BAD_UPGRADE}; helm rollback shop 2 --wait",
            130,
            ["superseded", "deployed", "pending-rollback"],
        ),
    ],
)
def test_ctrl_c_fails_an_upgrade_but_abandons_a_rollback(
    lab: Lab, line: str, exit_code: int, history: list[str]
) -> None:
    session = start_session(lab, line)
    lab.advance(lab.now + 10 * SECOND)
    assert read_session(lab, session).get("handles_interrupt", False) == (exit_code == 1)

    do(lab, do="cancel", session=session)

    status, text = finish(lab, session)
    assert (status, statuses(lab)) == (exit_code, history)
    assert ("^C\nRelease shop has been cancelled." in text) == (exit_code == 1)


def test_an_upgrade_that_loses_the_quorum_stays_pending(lab: Lab) -> None:
    session = start_session(lab, f"{BAD_UPGRADE} --wait --timeout 20s")
    lab.advance(lab.now + 5 * SECOND)
    for node in ("cp-1", "cp-2"):
        do(lab, do="power-off", node=node)
    lab.advance(lab.now + 10 * SECOND)
    do(lab, do="power-off", node="cp-3")

    status, text = finish(lab, session)

    assert status == 1 and "failed to update release" in text
    assert "cluster unreachable" in typed(lab, "helm list").stderr
    for node in ("cp-1", "cp-2", "cp-3"):
        do(lab, do="power-on", node=node)
    lab.advance(lab.now + 2 * MINUTE)
    assert statuses(lab) == ["deployed", "pending-upgrade"]


def test_a_read_waits_for_a_quorum(lab: Lab) -> None:
    for node in ("cp-1", "cp-2"):
        do(lab, do="power-off", node=node)
    assert "list: failed to list: " in typed(lab, "helm list").stderr
    do(lab, do="power-on", node="cp-1")
    do(lab, do="power-on", node="cp-2")
    lab.advance(lab.now + 2 * MINUTE)
    assert typed(lab, "helm list -q").stdout == "shop\n"


def test_a_user_needs_permission_for_the_secrets_and_for_each_object(lab: Lab) -> None:
    upgrade = f"{BAD_UPGRADE} --kube-as-user bob"
    assert 'User "bob" cannot list resource "secrets"' in typed(lab, upgrade).stderr

    for name, rule in (
        ("a", "--verb=* --resource=secrets"),
        ("b", "--verb=get --resource=svc,deploy,ing"),
    ):
        typed(lab, f"kubectl create role {name} {rule}")
        typed(lab, f"kubectl create rolebinding {name} --role={name} --user=bob")

    assert 'User "bob" cannot patch resource "deployments"' in typed(lab, upgrade).stderr
    assert statuses(lab) == ["deployed", "failed"]


def test_the_context_and_the_working_directory_apply() -> None:
    lab = a_lab()
    typed(lab, "kubectl config set-context --current --namespace=kube-public")
    typed(lab, "helm create demo; cd demo")

    typed(lab, "echo 'replicaCount: 2' | helm install demo . -f values.yaml -f -")

    assert (
        typed(
            lab, "kubectl get deploy demo -n kube-public -o jsonpath={.spec.replicas}"
        ).stdout.strip()
        == "2"
    )


@pytest.mark.parametrize(
    "flags", ["--set a=1,password=hunter2", '--set-json=\'{"p":"hunter2"}\'', "--set p=a,hunter2"]
)
def test_the_ledger_names_the_command_without_its_values(lab: Lab, flags: str) -> None:
    first = lab.world.ledger.next_id

    typed(lab, f"helm upgrade shop clusterlab/shop {flags}")

    entries = lab.world.ledger.since(first - 1)
    assert "helm upgrade shop clusterlab/shop --set" in entries[0].reason.params["command"]
    assert "hunter2" not in str(entries)


def test_on_call_shows_the_objects_that_reach_the_screen(lab: Lab) -> None:
    on_call(lab)

    assert look(lab, "helm list").shown == set()
    assert look(lab, "helm status shop | grep ClusterIP").shown == {"Service/default/shop-web"}
    assert "Deployment/default/shop-web" in look(lab, f"{BAD_UPGRADE} --wait --timeout 5s").shown


def test_envoy_gateways_documented_lines_install_and_remove_its_controller() -> None:
    lab, namespace = a_lab(), "-n envoy-gateway-system"
    install = "helm install eg oci://docker.io/envoyproxy/gateway-helm --version v1.9.0"
    suggestion = typed(lab, install).stderr.partition("Try: ")[2].strip()
    assert suggestion == f"{install} {namespace} --create-namespace"

    notes = typed(lab, f"{suggestion} --wait").stderr
    assert "its own model" in notes and "doesn't check" not in notes
    unknown = suggestion.replace("install", "upgrade").replace("v1.9.0", "v9.9.9")
    assert (
        "v9.9.9 exists. Its model always behaves like Envoy Gateway v1.9.0"
        in typed(lab, f"{unknown} --wait").stderr
    )
    assert "1/1" in typed(lab, f"kubectl get deployment envoy-gateway {namespace}").stdout
    assert "CRDs and its namespace remain" in typed(lab, f"helm uninstall eg {namespace}").stderr
    assert typed(lab, f"kubectl get deployments {namespace} -o name").stdout == ""
    assert "envoyproxies" in typed(lab, "kubectl get crd").stdout


@pytest.mark.parametrize(
    ("line", "error"),
    [
        (
            "helm instal",
            'Error: unknown command "instal" for "helm"\n\nDid you mean this?\n\tinstall\n',
        ),
        ("helm list --foo", "Error: unknown flag: --foo"),
        ("helm -n a ls -qx", "Error: unknown shorthand flag: 'x' in -x"),
        ("helm list -n", "Error: flag needs an argument: 'n' in -n"),
        (
            "helm list -ox",
            'Error: invalid argument "x" for "-o, --output" flag: invalid format type',
        ),
        (
            "helm upgrade a",
            'Error: "helm upgrade" requires 2 arguments\n\nUsage:  helm upgrade [RELEASE]',
        ),
        (
            "helm install a b --timeout 5",
            'Error: invalid argument "5" for "--timeout" flag: time: missing unit',
        ),
        ("helm dep update", "helm dependency is not simulated"),
        ("helm upgrade a b --force", "helm upgrade --force is not simulated"),
    ],
)
def test_a_mistyped_line_gets_helms_error_and_a_missing_feature_says_so(
    line: str, error: str
) -> None:
    result = typed(a_lab(), line)

    assert result.status == 1 and result.stderr.startswith(error)


def test_a_release_that_only_fits_a_secret_when_compressed_says_so() -> None:
    lab = a_lab()
    typed(lab, "helm create demo")

    for size, status in ((500_000, 0), (600_000, 1)):
        lab.world.outside.files["demo/data"] = "x" * size
        result = typed(lab, "helm upgrade --install demo ./demo")
        assert (result.status, "is not simulated" in result.stderr) == (status, bool(status))


def test_helm_works_in_an_exam(lab: Lab) -> None:
    lab.sessions.state.is_exam = True

    assert "helm help" in typed(lab, "help").stdout
    assert typed(lab, "helm uninstall shop").stdout == 'release "shop" uninstalled\n'


def test_helm_dependency_suggests_a_line_that_gets_the_dependency() -> None:
    lab = a_lab()
    typed(lab, "helm create q")
    typed(lab, "echo 'dependencies: [{name: shop, version: \"*\"}]' >> q/Chart.yaml")
    assert "helm dependency build" in typed(lab, "helm template q ./q").stderr

    typed(lab, typed(lab, "helm dependency build ./q").stderr.partition("Try: ")[2])

    assert "Source: q/charts/shop/" in typed(lab, "helm template q ./q").stdout
    assert ".helmignore" in typed(lab, "ls -a q").stdout


@pytest.mark.parametrize(
    ("value", "error"),
    [
        (
            "resources.limit.cpu=1",
            '.spec.template.spec.containers[name="q"].resources.limit: field not declared in schema',
        ),
        ("replicaCount=abc", ".spec.replicas: expected numeric (int or float), got string"),
        (
            "podLabels.a\\.b=1",
            ".spec.template.metadata.labels.a.b: expected string, got &value.valueUnstructured{Value:1}",
        ),
    ],
)
def test_a_value_that_breaks_the_schema_fails_as_a_server_side_apply(
    value: str, error: str
) -> None:
    lab = a_lab()
    typed(lab, "helm create q")
    expected = f"failed to create typed patch object (default/q; apps/v1, Kind=Deployment): {error}"

    assert expected in typed(lab, f"helm install q ./q --set '{value}'").stderr
    assert typed(lab, "helm upgrade q ./q --reset-values").stderr == ""
    assert expected in typed(lab, f"helm upgrade q ./q --set '{value}'").stderr


def test_debug_prints_the_values_and_the_manifest() -> None:
    lab = a_lab()
    typed(lab, "helm create q")

    for command in ("install --dry-run=client", "install", "upgrade"):
        printed = typed(lab, f"helm {command} q ./q --debug --set replicaCount=2").stdout

        assert "USER-SUPPLIED VALUES:\nreplicaCount: 2\n\nCOMPUTED VALUES:\n" in printed
        assert "\nMANIFEST:\n---\n" in printed
    assert typed(lab, "helm status q --debug").status == 0


def test_an_install_warns_once_about_a_map_in_place_of_a_plain_value() -> None:
    lab = a_lab()
    typed(lab, "helm create q")

    result = typed(lab, "helm install q ./q --set replicaCount.a=1 --dry-run=client")

    warning = "warning: skipped value for q.replicaCount: Not a table."
    assert result.stderr == f'level=INFO msg="{warning}"\n'
