"""The manifests in deploy/kubernetes. `make compare` applies them to a real control plane."""

import shlex

import pytest
import yaml

from simulation.chaos.command import try_manifests
from simulation.chaos.report import KINDS
from tests.support.server.compose_file import Composed
from tests.support.server.running import ROOT

pytestmark = pytest.mark.slow

FOLDER = ROOT / "deploy" / "kubernetes"


def words(command: list[str]) -> list[str]:
    line = shlex.split(command[-1]) if command[0] == "sh" else command
    return [word for word in line if word != "exec"]


def test_kubernetes_runs_the_same_commands_as_compose():
    files = yaml.safe_load((FOLDER / "kustomization.yaml").read_text())["resources"]
    objects = [each for name in files for each in yaml.safe_load_all((FOLDER / name).read_text())]
    pods = [each["spec"]["template"]["spec"] for each in objects if "template" in each["spec"]]
    containers = [each for pod in pods for each in pod["containers"]]
    composed = Composed(SECRET_KEY="s", DB_PASSWORD="p").commands

    ours = [words(each["command"]) for each in containers if each["image"] == "clusterlab"]

    assert sorted(ours) == sorted(map(words, composed.values()))


def test_the_web_servers_and_hosts_survive_every_failure():
    table = try_manifests([str(FOLDER)], None, KINDS)
    cells = [(key, cell) for row in table["failures"] for key, cell in row["cells"].items()]
    accepted = {key.rpartition("/")[2] for key, cell in cells if cell["accepted"]}
    assert table["status"] == "survived"
    assert accepted == {"beat", "interactive", "postgres", "replay", "tasks", "valkey"}
