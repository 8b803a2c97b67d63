"""The four types of patches, as the API server merges them."""

import pytest

from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.patches.patcher import apply_patch
from simulation.kube.api.patches.strategic_merge import apply_strategic_patch
from simulation.kube.store.writes import Patch, Refused

LIVE = {
    "metadata": {"name": "web", "labels": {"app": "web", "by": "hpa"}, "finalizers": ["a", "b"]},
    "spec": {
        "tolerations": [{"key": "x"}],
        "containers": [
            {"name": "web", "image": "web:1", "env": [{"name": "A", "value": "1"}]},
            {"name": "sidecar", "image": "proxy:1"},
        ],
    },
}
SPEC = ("spec", "containers")


@pytest.mark.parametrize(
    ("patch", "path", "value"),
    [
        ({"spec": {"nodeName": "n"}}, ("spec", "nodeName"), "n"),
        ({"metadata": {"labels": {"by": None}}}, ("metadata", "labels"), {"app": "web"}),
        ({"spec": {"containers": [{"name": "web", "image": "web:2"}]}}, (*SPEC, 0, "image"), "web:2"),
        ({"spec": {"containers": [{"name": "web", "image": "web:2"}]}}, (*SPEC, 1, "name"), "sidecar"),
        # A new item comes first, as the documentation of `kubectl patch` shows it.
        ({"spec": {"containers": [{"name": "new", "image": "i"}]}}, (*SPEC, 0, "name"), "new"),
        ({"spec": {"containers": [{"name": "sidecar", "$patch": "delete"}]}}, SPEC, LIVE["spec"]["containers"][:1]),
        ({"spec": {"containers": [{"name": "x"}, {"$patch": "replace"}]}}, SPEC, [{"name": "x"}]),
        ({"spec": {"$setElementOrder/containers": [{"name": "sidecar"}, {"name": "web"}]}}, (*SPEC, 0, "name"), "sidecar"),
        ({"spec": {"tolerations": [{"key": "y"}]}}, ("spec", "tolerations"), [{"key": "y"}]),
        ({"metadata": {"finalizers": ["c"]}}, ("metadata", "finalizers"), ["c", "a", "b"]),
        ({"metadata": {"$deleteFromPrimitiveList/finalizers": ["a"]}}, ("metadata", "finalizers"), ["b"]),
        ({"metadata": {"labels": {"$patch": "replace", "x": "y"}}}, ("metadata", "labels"), {"x": "y"}),
        ({"metadata": {"labels": {"$retainKeys": ["app"], "x": "y"}}}, ("metadata", "labels"), {"app": "web", "x": "y"}),
    ],
)  # fmt: skip
def test_a_strategic_patch_knows_the_lists_of_kubernetes(patch, path, value):
    found = apply_strategic_patch("Pod", LIVE, patch)
    for step in path:
        found = found[step]

    assert found == value


def test_items_that_share_a_key_stay_and_a_patch_changes_the_first():
    live = {
        "ports": [
            {"containerPort": 53, "protocol": "UDP"},
            {"containerPort": 53, "protocol": "TCP"},
        ]
    }
    patch = {"ports": [{"containerPort": 53, "name": "dns"}, {"containerPort": 80}]}

    assert apply_strategic_patch("Container", live, patch)["ports"] == [
        {"containerPort": 53, "protocol": "UDP", "name": "dns"},
        {"containerPort": 53, "protocol": "TCP"},
        {"containerPort": 80},
    ]
    gone = {"ports": [{"containerPort": 53, "$patch": "delete"}]}
    assert apply_strategic_patch("Container", live, gone) == {"ports": []}


def test_an_item_without_its_key_is_refused():
    answer = apply_patch(
        "Pod", LIVE, Patch("strategic", {"spec": {"containers": [{"image": "x"}]}})
    )

    assert isinstance(answer, Refused)
    assert answer.message == "map: map[image:x] does not contain declared merge key: name"


def test_a_custom_resource_takes_no_strategic_patch():
    live = {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway"}
    refused = apply_patch("Gateway", live, Patch("strategic", {"spec": {}}))

    assert isinstance(refused, Refused) and refused.reason == "UnsupportedMediaType"
    changed = apply_patch("Gateway", live, Patch("merge", {"spec": {"a": 1}}))
    assert changed == {**live, "spec": {"a": 1}}


def test_a_merge_patch_replaces_lists():
    patch = {"spec": {"containers": [{"name": "only"}], "tolerations": None}}

    assert apply_merge_patch(LIVE, patch)["spec"] == {"containers": [{"name": "only"}]}


@pytest.mark.parametrize(
    ("operations", "path", "value"),
    [
        ([{"op": "replace", "path": "/spec/tolerations", "value": 1}], ("spec", "tolerations"), 1),
        (
            [{"op": "add", "path": "/metadata/labels/team~1a", "value": "x"}],
            ("metadata", "labels", "team/a"),
            "x",
        ),
        ([{"op": "remove", "path": "/spec/containers/0"}], (*SPEC, 0, "name"), "sidecar"),
        (
            [{"op": "add", "path": "/spec/containers/-", "value": {"name": "last"}}],
            (*SPEC, 2, "name"),
            "last",
        ),
        ([{"op": "test", "path": "/metadata/name", "value": "web"}], ("metadata", "name"), "web"),
        (
            [{"op": "copy", "from": "/metadata/name", "path": "/metadata/labels/app"}],
            ("metadata", "labels", "app"),
            "web",
        ),
        (
            [{"op": "move", "from": "/metadata/labels/by", "path": "/metadata/labels/was"}],
            ("metadata", "labels"),
            {"app": "web", "was": "hpa"},
        ),
    ],
)
def test_a_json_patch_does_its_operations_in_order(operations, path, value):
    found = apply_json_patch(LIVE, operations)
    for step in path:
        found = found[step]

    assert found == value


@pytest.mark.parametrize(
    "operation",
    [
        {"op": "test", "path": "/metadata/name", "value": "other"},
        {"op": "remove", "path": "/nope"},
        {"op": "replace", "path": "/spec/containers/9", "value": 1},
        {"op": "copy", "from": "/nope", "path": "/x"},
        {"op": "mend", "path": "/metadata/name"},
        {"path": "/x"},
    ],
)
def test_a_json_patch_that_cannot_be_done_is_refused(operation):
    with pytest.raises(ValueError):
        apply_json_patch(LIVE, [operation])
