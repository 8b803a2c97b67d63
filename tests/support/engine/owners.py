"""Sets owner references with kubectl."""

import json

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab.lab import Lab
from tests.fuzz.races import manifests
from tests.support.engine.terminals import a_lab, typed

MISSING = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "missing", "uid": "no such uid"}


def run(lab: Lab, *lines: str, wait: int = 5 * SECOND) -> None:
    for line in lines:
        result = typed(lab, line, patience=MINUTE)
        assert result.status == 0, result.text
    lab.advance(lab.now + wait)


def reference(lab: Lab, target: str) -> dict[str, str]:
    obj = json.loads(typed(lab, f"kubectl get {target} -o json").stdout)
    return {key: (obj | obj["metadata"])[key] for key in MISSING}


def set_owners(lab: Lab, target: str, *owners: dict[str, str]) -> None:
    patch = json.dumps({"metadata": {"ownerReferences": owners}})
    run(lab, f"kubectl patch {target} --type=merge -p '{patch}'")


def lab_with(kind: str) -> Lab:
    lab = a_lab()
    run(lab, f"kubectl apply -f - <<END\n{manifests(kind)}\nEND", wait=MINUTE)
    return lab
