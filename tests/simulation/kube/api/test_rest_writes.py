"""POST, PUT, PATCH and DELETE from real clients. The expected responses come from a real API server."""

import json
from base64 import b64encode

import pytest

from simulation.kube.api.registry import create
from simulation.kube.api.rest.messages import ApiResponse
from simulation.kube.store.writes import Requester
from simulation.lab.commands.api import serve_request
from tests.support.engine.api_client import ApiClient, build_request
from tests.support.engine.quorum import without_a_quorum
from tests.support.engine.terminals import a_lab, typed

CORE = "/api/v1/namespaces/default"
MAPS = f"{CORE}/configmaps"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
POD_SPEC = {"containers": [{"name": "c", "image": "nginx:1.27"}]}


@pytest.fixture
def api():
    return ApiClient(a_lab())


def named(name, meta=None, **fields):
    return {"metadata": {"name": name, **(meta or {})}, **fields}


def merge(api, url, body, **fields):
    return api.call("PATCH", url, body, patch_type="merge", **fields)


def stored(api, kind, name):
    return api.lab.world.store.get(kind, f"default/{name}")


def test_a_new_object_gets_its_namespace_from_the_path_and_the_rest_from_the_server(api):
    meta = {"generateName": "p" * 70, "uid": "mine", "deletionTimestamp": "2020-01-01T00:00:00Z"}
    pod = {"metadata": meta, "spec": POD_SPEC, "status": {"phase": "Running"}}

    code, made = api.call("POST", f"{CORE}/pods", pod, client="helm")

    meta = made["metadata"]
    assert (code, meta["namespace"], len(meta["name"])) == (201, "default", 63)
    assert meta["uid"] != "mine" and "deletionTimestamp" not in meta
    assert made["status"]["phase"] == "Pending"
    assert [each["manager"] for each in meta["managedFields"]] == ["helm"]


def test_a_generated_name_skips_one_that_is_taken(api):
    body = {"metadata": {"generateName": "a-"}}
    name = api.call("POST", f"{MAPS}?dryRun=All", body)[1]["metadata"]["name"]
    api.call("POST", MAPS, named(name))

    code, made = api.call("POST", MAPS, body)

    assert code == 201 and made["metadata"]["name"] != name


def test_the_first_look_at_a_write_never_changes_the_lab(api):
    api.call("POST", f"{CORE}/resourcequotas", named("q", spec={"hard": {"pods": "50"}}))
    service = named("s", spec={"type": "LoadBalancer", "ports": [{"port": 80}]})
    applied = {"apiVersion": "v1", "kind": "Service", **service}
    requests = [
        ("POST", f"{CORE}/services?", service, ""),
        ("POST", f"{CORE}/pods?", {"metadata": {"generateName": "p-"}, "spec": POD_SPEC}, ""),
        ("PUT", f"{CORE}/services/s?", service, ""),
        ("PATCH", f"{CORE}/services/s?fieldManager=m&", applied, "apply"),
        ("PATCH", f"{CORE}/services/web?", {"spec": {"type": "NodePort"}}, "merge"),
        ("DELETE", f"{MAPS}/kube-root-ca.crt?", None, ""),
        ("DELETE", f"{CORE}/pods?", None, ""),
    ]
    before = api.lab.freeze()

    for method, url, body, patch_type in requests:
        real, dry = (
            serve_request(api.lab.world, build_request(method, each, body, patch_type=patch_type))
            for each in (url, f"{url}dryRun=All")
        )
        assert not isinstance(real, ApiResponse), real
        assert isinstance(dry, ApiResponse) and dry.code in (200, 201), dry

    assert api.lab.freeze() == before


def test_a_write_without_a_quorum_is_sent_and_times_out():
    api = ApiClient(without_a_quorum())

    code, status = api.call("DELETE", f"{MAPS}/missing")

    assert (code, status["message"], api.journaled) == (500, "etcdserver: request timed out", 1)


def test_a_put_needs_the_current_version_and_a_no_op_keeps_it(api):
    first = api.call("POST", MAPS, named("a", data={"a": "1"}))[1]
    assert api.call("PUT", f"{MAPS}/a", first) == (200, first)
    assert api.journaled == 1

    assert api.call("PUT", f"{MAPS}/a", {**first, "data": {"a": "2"}})[0] == 200
    for code, status in (
        api.call("PUT", f"{MAPS}/a", first),
        merge(api, f"{MAPS}/a", {"metadata": first["metadata"]}),
    ):
        assert (code, status["details"]) == (409, {"name": "a", "kind": "configmaps"})


def test_a_secret_holds_one_mebibyte_of_decoded_data(api):
    def secret(size):
        return named("release", data={"release": b64encode(bytes(size)).decode()})

    assert api.send("POST", f"{CORE}/secrets", secret(2**20)).code == 201
    assert api.send("PUT", f"{CORE}/secrets/release", secret(2**20 - 1)).code == 200
    assert api.send("PUT", f"{CORE}/secrets/release", secret(2**20 + 1)).code == 422


def test_only_one_candidate_wins_a_lease(api):
    url = "/apis/coordination.k8s.io/v1/namespaces/default/leases/lock"
    code, lease = api.call("PUT", url, named("lock", spec={"holderIdentity": "a"}))
    assert code == 201

    codes = [api.call("PUT", url, {**lease, "spec": {"holderIdentity": each}})[0] for each in "bc"]

    assert codes == [200, 409]
    assert api.call("PUT", url, named("lock"))[0] == 422


def test_an_invalid_object_is_reported_with_its_causes(api):
    body = {"spec": {"replicas": -1, "minReadySeconds": -1}}

    code, status = merge(api, f"{DEPLOYMENTS}/web", body)

    why = "Invalid value: -1: must be greater than or equal to 0"
    fields = ("spec.replicas", "spec.minReadySeconds")
    assert (code, api.journaled) == (422, 0)
    assert status["message"] == (
        f'Deployment.apps "web" is invalid: [{fields[0]}: {why}, {fields[1]}: {why}]'
    )
    assert status["details"] == {
        "name": "web",
        "group": "apps",
        "kind": "Deployment",
        "causes": [{"reason": "FieldValueInvalid", "message": why, "field": f} for f in fields],
    }


def test_a_bad_request_says_what_is_wrong(api):
    node_lease = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
    cases = [
        ("POST", MAPS, named("a", {"namespace": "other"}), 400, "does not match the namespace"),
        ("POST", MAPS, named("a", kind="Secret"), 400, "cannot be handled as a ConfigMap"),
        ("POST", MAPS, named("a", apiVersion="v2"), 400, "API version in the data (v2)"),
        ("POST", MAPS, named("a", {"resourceVersion": "4"}), 400, "should not be set"),
        ("POST", MAPS, [], 400, "must be an object"),
        ("POST", f"{MAPS}?dryRun=yes", named("a"), 422, "dryRun: Unsupported value"),
        ("POST", "/api/v1/configmaps", named("a"), 405, "does not allow this method"),
        ("POST", node_lease, named("worker-1"), 409, "already exists"),
        ("PUT", f"{MAPS}/a", named("b"), 400, "does not match the name on the URL (a)"),
        ("PUT", f"{MAPS}/a", named("a"), 404, 'configmaps "a" not found'),
        ("DELETE", f"{DEPLOYMENTS}/web", {"preconditions": {"uid": "x"}}, 409, "precondition (x)"),
        ("DELETE", f"{DEPLOYMENTS}/web", {"gracePeriodSeconds": "x"}, 400, "gracePeriodSeconds"),
        ("DELETE", f"{DEPLOYMENTS}/web?propagationPolicy=x", None, 422, "propagationPolicy"),
        ("DELETE", f"{CORE}/endpoints/web", None, 403, "ClusterLab generates this object"),
    ]
    for method, url, body, expected, text in cases:
        code, status = api.call(method, url, body)
        assert code == expected and text in status["message"], status
    assert api.journaled == 0


def test_field_validation_rejects_reports_or_ignores_unknown_fields(api):
    warning = ('unknown field "typo"',)
    modes = {"Strict": (400, 422, ()), "": (201, 200, warning), "Ignore": (201, 200, ())}
    for mode, (post_code, patch_code, warnings) in modes.items():
        query = f"?dryRun=All&fieldValidation={mode}"
        post = api.send("POST", MAPS + query, named("a", typo=1))
        patch = api.send("PATCH", f"{DEPLOYMENTS}/web{query}", {"typo": 1}, patch_type="merge")
        assert (post.code, post.warnings) == (post_code, warnings)
        assert (patch.code, patch.warnings) == (patch_code, warnings)
        assert "typo" not in json.loads(patch.body)


def test_a_patch_in_autoscaling_v1_keeps_what_only_v2_can_express(api):
    url = "/apis/autoscaling/{}/namespaces/default/horizontalpodautoscalers"
    target = {"type": "Utilization", "averageUtilization": 70}
    memory = {"type": "Resource", "resource": {"name": "memory", "target": target}}
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "x", "apiVersion": "apps/v1"}}
    api.call(
        "POST", url.format("v2"), named("h", spec={**spec, "maxReplicas": 3, "metrics": [memory]})
    )

    _, v1 = merge(api, url.format("v1") + "/h", {"spec": {"targetCPUUtilizationPercentage": 60}})

    assert v1["spec"]["targetCPUUtilizationPercentage"] == 60
    _, v2 = merge(api, url.format("v2") + "/h", {})
    assert [each["resource"]["name"] for each in v2["spec"]["metrics"]] == ["memory", "cpu"]
    assert "annotations" not in v2["metadata"]


def test_a_deletion_responds_with_a_status_unless_the_object_stays(api):
    uid = api.call("POST", MAPS, named("a"))[1]["metadata"]["uid"]

    _, status = api.call("DELETE", f"{MAPS}/a")
    _, held = api.call("DELETE", f"{DEPLOYMENTS}/web", {"propagationPolicy": "Foreground"})

    assert status["details"] == {"name": "a", "kind": "configmaps", "uid": uid}
    assert held["metadata"]["finalizers"] == ["foregroundDeletion"]


def test_a_job_orphans_its_pods_unless_the_client_chooses_a_policy(api):
    typed(api.lab, "kubectl create job j --image=busybox -- sleep 100")

    response = api.send("DELETE", "/apis/batch/v1/namespaces/default/jobs/j")

    assert json.loads(response.body)["metadata"]["finalizers"] == ["orphan"]
    assert response.warnings[0].startswith("child pods are preserved by default")


def test_a_collection_is_deleted_by_its_selector_in_one_write(api):
    for name, group in ("ax", "bx", "cy"):
        api.call("POST", MAPS, named(name, {"labels": {"group": group}}))

    code, listed = api.call("DELETE", f"{MAPS}?labelSelector=group%3Dx")

    assert (code, [each["metadata"]["name"] for each in listed["items"]]) == (200, ["a", "b"])
    assert [name for name in "abc" if stored(api, "ConfigMap", name)] == ["c"]
    assert api.journaled == 4


def test_a_clients_events_can_be_counted_up_and_the_oldest_make_room(api, monkeypatch):
    monkeypatch.setattr(create, "EVENTS_KEPT_MAX", 2)
    about = {"kind": "Pod", "name": "p", "namespace": "default"}
    for name in "ab":
        api.call("POST", f"{CORE}/events", named(name, involvedObject=about, count=1))

    _, event = api.call("PATCH", f"{CORE}/events/a", {"count": 2}, patch_type="strategic")
    api.call("POST", f"{CORE}/events", named("c", involvedObject=about))

    assert event["count"] == 2
    assert [name for name in "abc" if stored(api, "Event", name)] == ["a", "c"]


def test_a_patch_needs_the_rights_that_it_grants_and_an_apply_the_right_to_create(api):
    typed(api.lab, "kubectl create role r --verb=patch --resource=roles,configmaps")
    typed(api.lab, "kubectl create rolebinding r --role=r --user=ann")
    ann = Requester("ann", ("system:authenticated",))
    rules = [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["get"]}]
    role = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles/r"
    body = named("a", apiVersion="v1", kind="ConfigMap")

    _, escalated = merge(api, role, {"rules": rules}, user=ann)
    _, created = api.call("PATCH", f"{MAPS}/a?fieldManager=m", body, patch_type="apply", user=ann)

    assert "attempting to grant RBAC permissions" in escalated["message"]
    assert 'cannot create resource "configmaps"' in created["message"]


def test_the_simulated_kubectl_can_apply_endpoints_in_place_of_generated_ones(api):
    files = {"e.json": json.dumps(named("web", apiVersion="v1", kind="Endpoints"))}

    assert typed(api.lab, "kubectl apply -f e.json", files).stdout == "endpoints/web created\n"
