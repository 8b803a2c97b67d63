"""Server-side apply and managedFields, as real clients use them."""

import json

import pytest

from tests.support.engine.api_client import ApiClient
from tests.support.engine.terminals import a_lab

MAPS = "/api/v1/namespaces/default/configmaps"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@pytest.fixture
def api():
    return ApiClient(a_lab())


def apply(api, collection, manager, body, query=""):
    url = f"{collection}/{body['metadata']['name']}?fieldManager={manager}{query}"
    return api.call("PATCH", url, body, patch_type="apply")


def config_map(meta=None, **data):
    metadata = {"name": "a", **(meta or {})}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}


def deployment(name="a", **container):
    pod = {"containers": [{"name": "web", "image": "nginx:1.27", **container}]}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def container_of(obj):
    return obj["spec"]["template"]["spec"]["containers"][0]


def test_an_apply_creates_and_a_conflict_names_its_fields(api):
    assert apply(api, MAPS, "one", config_map(a="1", b="2"))[0] == 201

    code, status = apply(api, MAPS, "two", config_map(a="9", b="2"))

    cause = {"reason": "FieldManagerConflict", "message": 'conflict with "one"', "field": ".data.a"}
    assert (code, status["details"]) == (409, {"causes": [cause]})
    assert apply(api, MAPS, "two", config_map(a="9"), "&force=true")[0] == 200
    assert apply(api, MAPS, "one", config_map(c="3"))[1]["data"] == {"a": "9", "c": "3"}


def test_an_apply_removes_its_finalizer_but_not_what_the_same_manager_updated(api):
    apply(api, MAPS, "one", config_map({"finalizers": ["a.example/hold"]}, a="1"))
    api.call("PATCH", f"{MAPS}/a?fieldManager=one", {"data": {"u": "1"}}, patch_type="merge")

    _, applied = apply(api, MAPS, "one", config_map(a="1"))

    assert applied["data"] == {"a": "1", "u": "1"} and "finalizers" not in applied["metadata"]


def test_ports_that_only_differ_in_their_protocol_stay_apart(api):
    body = deployment(ports=[{"containerPort": 53}, {"containerPort": 53, "protocol": "UDP"}])
    apply(api, DEPLOYMENTS, "helm", body)

    _, again = apply(api, DEPLOYMENTS, "helm", body)

    assert [each["protocol"] for each in container_of(again)["ports"]] == ["TCP", "UDP"]
    assert api.journaled == 1


def test_a_struct_that_is_no_longer_applied_goes_with_its_defaults(api):
    apply(api, DEPLOYMENTS, "helm", deployment(livenessProbe={"httpGet": {"port": 80}}))

    code, applied = apply(
        api, DEPLOYMENTS, "helm", deployment(livenessProbe={"tcpSocket": {"port": 80}})
    )

    assert code == 200 and "httpGet" not in container_of(applied)["livenessProbe"]


def test_an_object_without_managers_keeps_the_fields_that_it_had(api):
    def labeled(labels):
        return {**deployment("web"), "spec": {"template": {"metadata": {"labels": labels}}}}

    apply(api, DEPLOYMENTS, "one", labeled({"tier": "front"}))

    code, applied = apply(api, DEPLOYMENTS, "one", {**deployment("web"), "spec": {}})

    assert (code, applied["spec"]["template"]["metadata"]["labels"]) == (200, {"app": "web"})


def test_a_custom_kind_merges_lists_as_its_schema_says(api):
    item = {"type": "object", "required": ["id"], "properties": {"id": {"type": "string"}}}
    keyed = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["id"]}
    fields = {"parts": {"type": "array", "items": item, **keyed}}
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"kind": "Kit", "plural": "kits"}
    spec = {"group": "a.example", "scope": "Cluster", "names": names, "versions": [version]}
    crd = {"metadata": {"name": "kits.a.example"}, "spec": spec}
    api.call("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd)

    def apply_parts(manager, ids):
        kit = {"apiVersion": "a.example/v1", "kind": "Kit", "metadata": {"name": "k"}}
        body = {**kit, "spec": {"parts": [{"id": each} for each in ids]}}
        _, applied = apply(api, "/apis/a.example/v1/kits", manager, body)
        return "".join(each["id"] for each in applied["spec"]["parts"])

    assert [apply_parts("one", "ab"), apply_parts("two", "c"), apply_parts("one", "b")] == [
        "ab",
        "abc",
        "bc",
    ]


def test_only_kubectl_takes_over_from_client_side_apply_and_then_patches_the_managers(api):
    annotations = {LAST_APPLIED: json.dumps(config_map(a="1", b="2"))}
    created = config_map({"annotations": annotations}, a="1", b="2")
    api.call("POST", f"{MAPS}?fieldManager=kubectl-client-side-apply", created)
    assert apply(api, MAPS, "helm", config_map(a="9"))[0] == 409

    _, applied = apply(api, MAPS, "kubectl", config_map(a="9"))
    assert applied["data"] == {"a": "9", "b": "2"}
    assert json.loads(applied["metadata"]["annotations"][LAST_APPLIED])["data"] == {"a": "9"}

    entry = {**applied["metadata"]["managedFields"][0], "fieldsV1": {"f:data": {"f:b": {}}}}
    patch = [{"op": "replace", "path": "/metadata/managedFields", "value": [entry]}]
    api.call("PATCH", f"{MAPS}/a", patch, patch_type="json")
    assert apply(api, MAPS, "kubectl", config_map(a="9"))[1]["data"] == {"a": "9"}


def test_malformed_managed_fields_are_ignored_and_an_empty_entry_clears_them(api):
    managers = apply(api, MAPS, "one", config_map(a="1"))[1]["metadata"]["managedFields"]

    def patched(entries):
        body = {"metadata": {"managedFields": entries}}
        return api.call("PATCH", f"{MAPS}/a", body, patch_type="merge")[1]["metadata"]

    assert patched([{**managers[0], "fieldsV1": {"f:data": 1}}])["managedFields"] == managers
    assert "managedFields" not in patched([{}])
