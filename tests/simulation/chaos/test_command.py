"""`clusterlab chaos` reads what people really have, and its exit status can gate a pipeline."""

import io
import json
import sys
from pathlib import Path

import pytest
import yaml

from clusterlab.__main__ import main
from simulation.chaos import limits
from simulation.chaos.report import reason
from simulation.chaos.sentences import LESSONS, SENTENCES
from simulation.chaos.wording import ReportFormatter
from tests.support.engine import weak_apps as apps

pytestmark = pytest.mark.slow
SOUND = yaml.safe_dump_all(apps.site(), sort_keys=False)


@pytest.fixture
def chaos(monkeypatch, capsys, tmp_path):
    def run(*words, stdin=b""):
        monkeypatch.setattr(sys, "argv", ["clusterlab", "chaos", "--only", "Rollout", *words])
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(stdin)))
        return main(), *capsys.readouterr()

    monkeypatch.chdir(tmp_path)
    return run


def test_a_failure_prints_its_cause_and_exits_with_1(chaos, tmp_path):
    status, out, _ = chaos(apps.write(tmp_path, apps.WEAKNESSES["recreate"].weak))
    assert status == 1
    assert "app rolls out  FAIL" in out
    assert "The `Recreate` strategy" in out
    assert "It doesn’t run your app’s code." in out


def test_helm_output_is_read_from_powershells_pipe(chaos):
    objects = [
        *apps.site(),
        apps.manifest("monitoring.coreos.com/v1", "ServiceMonitor", {}),
        apps.manifest("v1", "Pod", {}, annotations={"helm.sh/hook": "test"}),
    ]
    for each in objects:
        each["metadata"]["namespace"] = "store"
    text = "---\n# Source: empty.yaml\n---\n" + yaml.safe_dump_all(objects)
    status, out, _ = chaos("-", "--json", stdin=text.replace("\n", "\r\n").encode("utf-16"))
    table = json.loads(out)
    assert (status, [each["key"] for each in table["apps"]]) == (0, ["store/Deployment/app"])
    assert "Pod/app, ServiceMonitor/app" in table["notes"][-1]


def test_a_folder_is_searched_for_manifests(chaos, tmp_path):
    (tmp_path / "base").mkdir()
    (tmp_path / "base/APP.YML").write_text(SOUND)
    (tmp_path / "values.yaml").write_text("replicas: 2")
    status, out, _ = chaos(".")
    assert (status, out.splitlines()[-1]) == (0, "Your apps survived 1 of 1 failures.")
    assert "`values.yaml`" in out


@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("replicas: 3", "replicas: -3"),
        ("replicas: 3", "replicas: many"),
        ("readinessProbe:", "readynessProbe:"),
        ("containerPort: 8080", "containerPort: http"),
        ("pathType: Prefix", "pathType: a: b"),
        ("apiVersion: networking.k8s.io/v1", "apiVersion: networking.k8s.io/v1beta1"),
    ],
)
def test_a_mistake_is_reported_with_its_file_and_line(chaos, tmp_path, right, wrong):
    (tmp_path / "app.yaml").write_text(SOUND.replace(right, wrong))
    line = SOUND.partition(right)[0].count("\n") + 1
    status, out, error = chaos("app.yaml")
    assert (status, out) == (2, "")
    assert error.startswith(f"app.yaml:{line}: ")


def test_input_that_cannot_be_tested_exits_with_2(chaos, monkeypatch):
    assert chaos("missing.yaml") == (2, "", "missing.yaml: No such file or directory\n")
    assert chaos("-") == (2, "", "-: No Kubernetes objects were found.\n")
    assert chaos("-", stdin=json.dumps(apps.budget(minAvailable=1)).encode())[0] == 2
    monkeypatch.setattr(limits, "CHAOS_INPUT_BYTES_MAX", 1 << 20)
    assert "larger than 1 MiB" in chaos("-", stdin=b"#" * (2 << 20))[2]


def test_every_cause_links_to_a_lesson_that_exists():
    folders = (Path(__file__).parents[3] / "lessons").iterdir()
    assert set(LESSONS.values()) <= {each.name.partition("-")[2] for each in folders}
    keys = list(SENTENCES)
    assert set(keys[keys.index("chaos-bare-pod") : keys.index("chaos-too-much-work")]) == set(
        LESSONS
    )


@pytest.mark.parametrize(("total", "start"), [(2, "Both `pay` pods"), (3, "All 3 `pay` pods")])
def test_two_pods_are_called_both(total, start):
    cause = reason("one-node", app="pay", total=total, node="worker-1")
    assert ReportFormatter().sentence(cause).startswith(start)


def keys_of(out):
    return [each["key"] for each in json.loads(out)["apps"]]


def test_the_changes_come_before_the_table(chaos, tmp_path):
    _, out, _ = chaos(apps.write(tmp_path, apps.WEAKNESSES["recreate"].weak))
    assert out.startswith(
        "What to change:\n  - app\n      Set `spec.strategy.type: RollingUpdate`."
    )


def test_only_a_terminal_shows_progress(chaos, monkeypatch):
    assert chaos("-", stdin=SOUND.encode())[2] == ""
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert "Tried 1 of 1 failures" in chaos("-", stdin=SOUND.encode())[2]


def test_several_processes_give_the_same_table(chaos, monkeypatch):
    alone = chaos("-", "--json", stdin=SOUND.encode())
    monkeypatch.setattr("simulation.chaos.command.CELLS_IN_ONE_PROCESS", 0)
    assert chaos("-", "--json", stdin=SOUND.encode()) == alone


def test_objects_without_a_namespace_get_the_given_one(chaos):
    _, out, _ = chaos("-", "--json", "--namespace", "shop", stdin=SOUND.encode())
    assert keys_of(out) == ["shop/Deployment/app"]


def write_overlays(folder, *names):
    (folder / "base").mkdir()
    (folder / "base/app.yaml").write_text(SOUND)
    (folder / "base/kustomization.yaml").write_text("resources: [app.yaml]")
    for name in names:
        (folder / name).mkdir()
        patch = apps.manifest("apps/v1", "Deployment", {"strategy": {"type": "Recreate"}})
        (folder / name / "patch.yaml").write_text(yaml.safe_dump(patch))
        (folder / name / "kustomization.yml").write_text(
            "resources: [../base]\npatches: [{path: patch.yaml}]"
        )


@pytest.mark.parametrize("name", [".", "prod", "prod/kustomization.yml"])
def test_a_kustomization_is_rendered(chaos, tmp_path, name):
    write_overlays(tmp_path, "prod")
    (tmp_path / "skaffold.yaml").write_text("apiVersion: skaffold/v4beta6\nkind: Config")
    status, out, _ = chaos(name)
    assert (status, "The `Recreate` strategy" in out) == (1, True)


def test_overlays_that_compete_or_cannot_be_rendered_exit_with_2(chaos, tmp_path):
    write_overlays(tmp_path, "dev", "prod")
    assert "Name the one that you deploy" in chaos(".")[2]
    (tmp_path / "dev/kustomization.yml").write_text("helmCharts: [{name: x}]")
    status, _, error = chaos("dev")
    assert (status, "pipe `kubectl kustomize dev`" in error) == (2, True)
    (tmp_path / "dev/kustomization.yml").write_text("{resources: [../base], patches: [patch.yaml]}")
    assert "has the wrong type" in chaos("dev")[2]


def test_an_export_from_another_cluster_is_accepted(chaos):
    owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "app", "uid": "1"}
    replicas = apps.manifest(
        "apps/v1", "ReplicaSet", apps.deployment()["spec"], ownerReferences=[owner]
    )
    service = apps.service(clusterIP="172.31.0.9", clusterIPs=["172.31.0.9"], ipFamilies=["IPv6"])
    items = [apps.deployment(), replicas, service, apps.named(service, "kubernetes")]
    for each in items:
        each["metadata"] |= {
            "uid": "1",
            "resourceVersion": "77",
            "managedFields": [{"x": "y" * 200_000}],
        }
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
    status, out, _ = chaos("-", "--json", stdin=text.encode())
    assert (status, keys_of(out)) == (0, ["default/Deployment/app"])


def test_a_large_definition_and_concatenated_json_are_accepted(chaos, tmp_path):
    version, spec = (
        "apiextensions.k8s.io/v1",
        {"description": "long " * 3 * limits.CHAOS_DEFINITION_BYTES_MAX},
    )
    crd = apps.write(tmp_path, [apps.manifest(version, "CustomResourceDefinition", spec)])
    objects = "\n".join(json.dumps(each, indent=2) for each in apps.site())
    assert chaos(crd, "-", stdin=objects.encode())[0] == 0


def test_an_annotation_that_cannot_be_read_exits_with_2(chaos):
    workload = apps.named(apps.deployment(), "app", annotations={"clusterlab/accept-outage": "yes"})
    status, _, error = chaos("-", stdin=json.dumps(workload).encode())
    assert (status, "default/Deployment/app: The annotation" in error) == (2, True)
