"""A line with several commands finds the files next to its script, however it names them."""

from functools import partial

import pytest

from simulation.scenarios.files import read_relative_files
from simulation.scenarios.runner import Runner
from tests.support.engine.terminals import a_lab

MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: menu}\n"


@pytest.mark.parametrize(
    "command",
    [
        "kubectl apply -f ./k8s/menu.yaml",
        "kubectl apply -f ./k8s/",
        "kubectl apply -f k8s",
        "kubectl apply -f ../shared.yaml",
        "cat ./k8s/menu.yaml | kubectl apply -f -",
        "kubectl create configmap menu --from-file=./menu.html",
    ],
)
def test_a_compound_command_finds_a_relative_path(tmp_path, command):
    (tmp_path / "app/k8s").mkdir(parents=True)
    for name in ("app/k8s/menu.yaml", "app/menu.html", "shared.yaml"):
        (tmp_path / name).write_text(MANIFEST)
    runner = Runner(a_lab(), partial(read_relative_files, tmp_path / "app/script.txt"))
    [(code, output)] = runner.run([f"true && {command}"])
    assert (code, output.splitlines()[-1]) == (0, "configmap/menu created")
