"""A kustomization's patch changes the objects that its target selects."""

import pytest
import yaml

from simulation.kubectl.kustomize.build import build_kustomization
from simulation.shell.errors import CommandError

OBJECTS = """
{apiVersion: v1, kind: ConfigMap, metadata: {name: web-a, labels: {tier: web}}, data: {}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: db, namespace: x, annotations: {note: z}}, data: {}}
"""


def patched(target, path="/data/patched"):
    patch = {"target": target, "patch": yaml.safe_dump([{"op": "add", "path": path, "value": "1"}])}
    files = {
        "base/all.yaml": OBJECTS,
        "base/kustomization.yaml": "{resources: [all.yaml], namePrefix: p-, namespace: shop}",
        "kustomization.yaml": yaml.safe_dump({"resources": ["base"], "patches": [patch]}),
    }
    objects = list(yaml.safe_load_all(build_kustomization(files, ".")[0]))
    assert all(each.keys() == {"apiVersion", "kind", "metadata", "data"} for each in objects)
    return [each["metadata"]["name"] for each in objects if each["data"]]


@pytest.mark.parametrize(
    ("target", "names"),
    [
        ({"labelSelector": "tier in (web, api)"}, ["p-web-a"]),
        ({"labelSelector": "tier!=web"}, ["p-db"]),
        ({"annotationSelector": "note=z"}, ["p-db"]),
        ({"name": "web-.*"}, ["p-web-a"]),
        ({"name": "p-db"}, ["p-db"]),
        ({"name": "web"}, []),
        ({"namespace": "x"}, ["p-db"]),
        ({"group": "apps", "kind": "ConfigMap"}, []),
    ],
)
def test_a_target_selects_by_every_field_that_it_has(target, names):
    assert patched(target) == names


def test_a_path_that_does_not_exist_is_an_error():
    with pytest.raises(CommandError, match="ConfigMap/p-db: the path"):
        patched({"name": "db"}, "/spec/nothing")
