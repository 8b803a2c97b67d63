"""Subresources, as a real client uses them."""

import base64
import json
from typing import Any

import pytest

from simulation.kernel.units import SECOND
from tests.fuzz import custom_kinds
from tests.support.engine.api_client import ApiClient
from tests.support.engine.lines_files import FILES
from tests.support.engine.terminals import a_lab, typed

CORE = "/api/v1/namespaces/default"
WEB = "/apis/apps/v1/namespaces/default/deployments/web"
POD = f"{CORE}/pods/mine"
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
WIDGETS = "/apis/example.com/v1/namespaces/default/widgets"
CSR = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
SCALE_PATHS = {
    "specReplicasPath": ".spec.size",
    "statusReplicasPath": ".status.size",
    "labelSelectorPath": ".status.selector",
}


@pytest.fixture
def client() -> ApiClient:
    return ApiClient(a_lab())


def ok(client: ApiClient, method: str, url: str, body: Any = None, **fields: Any) -> Any:
    if method == "PATCH":
        fields.setdefault("patch_type", "merge")
    code, content = client.call(method, url, body, **fields)
    assert code in (200, 201), content
    return content


def wait(client: ApiClient, seconds: int) -> None:
    client.lab.advance(client.lab.now + seconds * SECOND)


def create_pod(client: ApiClient, cpu: str = "10m", **spec: Any) -> None:
    container = {"name": "main", "image": "nginx:1.27", "resources": {"requests": {"cpu": cpu}}}
    spec = {"schedulerName": "mine", "containers": [container], **spec}
    metadata = {"name": "mine", "labels": {"app": "mine"}}
    ok(client, "POST", f"{CORE}/pods", {"metadata": metadata, "spec": spec})


def bind(client: ApiClient, node: str, url: str = f"{POD}/binding", **meta: Any) -> tuple[int, Any]:
    return client.call(
        "POST", url, {"metadata": {"name": "mine", **meta}, "target": {"name": node}}
    )


def widget_definition(**subresources: Any) -> dict[str, Any]:
    definition = json.loads(custom_kinds.define("Widget").splitlines()[1])
    definition["spec"]["versions"][0]["subresources"] |= subresources
    return definition


def create_widget(client: ApiClient) -> None:
    ok(client, "POST", CRDS, widget_definition(scale=SCALE_PATHS))
    ok(client, "POST", WIDGETS, {"metadata": {"name": "one"}, "spec": {"size": 2}})


def test_scale_is_read_patched_and_replaced(client: ApiClient) -> None:
    old = ok(client, "GET", f"{WEB}/scale")
    assert (old["kind"], old["apiVersion"]) == ("Scale", "autoscaling/v1")
    assert old["status"]["selector"] == "app=web"

    assert ok(client, "PATCH", f"{WEB}/scale", {"spec": {"replicas": 2}})["spec"]["replicas"] == 2
    assert client.call("PUT", f"{WEB}/scale", old)[1]["reason"] == "Conflict"
    # Go clients leave out a zero.
    ok(client, "PUT", f"{WEB}/scale", {"metadata": {"name": "web"}, "spec": {}})

    assert ok(client, "GET", WEB)["spec"]["replicas"] == 0


def test_a_status_update_leaves_the_spec_alone(client: ApiClient) -> None:
    create_pod(client)
    pod = ok(client, "GET", f"{POD}/status")
    pod["spec"]["containers"][0]["image"] = "nginx:1.28"
    pod["status"]["conditions"] = [{"type": "example.com/Checked", "status": "True"}]

    stored = ok(client, "PUT", f"{POD}/status", pod)

    assert stored["status"]["conditions"][0]["type"] == "example.com/Checked"
    assert stored["spec"]["containers"][0]["image"] == "nginx:1.27"
    assert client.call("PUT", f"{POD}/status", pod)[0] == 409


def test_a_custom_object_gets_a_first_status_and_can_be_scaled(client: ApiClient) -> None:
    create_widget(client)
    journaled = client.journaled
    ok(client, "PATCH", f"{WIDGETS}/one/status", {"spec": {"size": 9}})
    assert client.journaled == journaled

    ok(client, "PATCH", f"{WIDGETS}/one/status", {"status": {"size": 1, "selector": "app=web"}})
    scale = ok(client, "PATCH", f"{WIDGETS}/one/scale", {"spec": {"replicas": 3}})
    assert scale["status"] == {"replicas": 1, "selector": "app=web"}
    assert ok(client, "GET", f"{WIDGETS}/one")["metadata"]["generation"] == 2

    typed(client.lab, "kubectl scale widget one --replicas=4")
    assert ok(client, "GET", f"{WIDGETS}/one")["spec"] == {"size": 4}


def test_an_autoscaler_scales_a_custom_object_once_it_has_a_selector(client: ApiClient) -> None:
    create_widget(client)
    target = {"apiVersion": "example.com/v1", "kind": "Widget", "name": "one"}
    spec = {"scaleTargetRef": target, "minReplicas": 5, "maxReplicas": 5}
    url = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers"
    ok(client, "POST", url, {"metadata": {"name": "one"}, "spec": spec})
    wait(client, 16)
    condition = ok(client, "GET", f"{url}/one")["status"]["conditions"][0]
    assert "selector is required" in condition["message"]

    ok(client, "PATCH", f"{WIDGETS}/one/status", {"status": {"size": 2, "selector": "app=web"}})
    wait(client, 16)

    assert ok(client, "GET", f"{WIDGETS}/one")["spec"] == {"size": 5}


def test_a_definition_is_established_and_takes_its_objects_with_it(client: ApiClient) -> None:
    create_widget(client)
    url = f"{CRDS}/widgets.example.com"

    status = ok(client, "PATCH", url, {"spec": {"names": {"shortNames": ["wd"]}}})["status"]

    assert {each["type"]: each["status"] for each in status["conditions"]}["Established"] == "True"
    assert status["acceptedNames"]["shortNames"] == ["wd"]
    ok(client, "DELETE", url)
    assert client.call("GET", WIDGETS)[0] == 404
    ok(client, "POST", CRDS, widget_definition())
    assert ok(client, "GET", WIDGETS)["items"] == []
    assert client.call("GET", f"{WIDGETS}/one/scale")[0] == 404


def test_a_definition_needs_valid_scale_paths(client: ApiClient) -> None:
    code, status = client.call("POST", CRDS, widget_definition(scale={"specReplicasPath": "size"}))

    assert code == 422
    assert "should be a json path under .spec" in status["message"]
    assert "statusReplicasPath: Required value" in status["message"]


@pytest.mark.parametrize("url", [f"{POD}/binding", f"{CORE}/bindings"])
def test_a_binding_places_a_pod_once(client: ApiClient, url: str) -> None:
    create_pod(client)
    assert bind(client, "worker-1", f"{url}?dryRun=All")[0] == 201
    assert bind(client, "worker-1", url, uid="another")[0] == 409

    assert bind(client, "worker-2", url, annotations={"why": "emptiest"})[0] == 201
    wait(client, 20)

    pod = ok(client, "GET", POD)
    assert (pod["spec"]["nodeName"], pod["status"]["phase"]) == ("worker-2", "Running")
    assert (pod["metadata"]["annotations"], pod["metadata"]["generation"]) == (
        {"why": "emptiest"},
        1,
    )
    assert {each["type"]: each["status"] for each in pod["status"]["conditions"]}["PodScheduled"]
    assert 'already assigned to node "worker-2"' in bind(client, "worker-3", url)[1]["message"]


def test_a_gated_pod_cannot_be_bound(client: ApiClient) -> None:
    create_pod(client, schedulingGates=[{"name": "later"}])

    assert "non-empty .spec.schedulingGates" in bind(client, "worker-1")[1]["message"]


def test_the_kubelet_rejects_a_bound_pod_that_does_not_fit(client: ApiClient) -> None:
    create_pod(client, cpu="30", schedulerName="default-scheduler")
    wait(client, 1)

    bind(client, "worker-1")
    wait(client, 5)

    status = ok(client, "GET", POD)["status"]
    assert (status["phase"], status["reason"]) == ("Failed", "OutOfcpu")


def test_a_pod_that_is_bound_to_a_missing_node_is_collected(client: ApiClient) -> None:
    create_pod(client)
    wait(client, 30)

    assert bind(client, "worker-99")[0] == 201
    wait(client, 30)
    assert ok(client, "GET", POD)["status"]["phase"] == "Pending"
    wait(client, 60)

    assert client.call("GET", POD)[0] == 404


def test_an_eviction_respects_the_disruption_budget(client: ApiClient) -> None:
    create_pod(client, nodeName="worker-1")
    typed(client.lab, "kubectl create pdb mine --selector=app=mine --min-available=1")
    wait(client, 20)
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "mine"}}

    code, status = client.call("POST", f"{POD}/eviction", eviction)

    needs = "The disruption budget mine needs 1 healthy pods and has 1 currently"
    assert (code, status["details"]["causes"]) == (
        429,
        [{"reason": "DisruptionBudget", "message": needs}],
    )
    typed(client.lab, "kubectl delete pdb mine")
    ok(client, "POST", f"{POD}/eviction", {**eviction, "deleteOptions": {"dryRun": ["All"]}})
    assert "deletionTimestamp" not in ok(client, "GET", POD)["metadata"]
    ok(client, "POST", f"{POD}/eviction", {**eviction, "deleteOptions": {"gracePeriodSeconds": 7}})
    assert ok(client, "GET", POD)["metadata"]["deletionGracePeriodSeconds"] == 7


def test_a_pod_gets_an_ephemeral_container_and_more_cpu(client: ApiClient) -> None:
    create_pod(client, nodeName="worker-1")
    debugger = {"ephemeralContainers": [{"name": "debugger", "image": "busybox:1.36"}]}
    larger = {"containers": [{"name": "main", "resources": {"requests": {"cpu": "20m"}}}]}

    ok(client, "PATCH", f"{POD}/ephemeralcontainers", {"spec": debugger}, patch_type="strategic")
    spec = ok(client, "PATCH", f"{POD}/resize", {"spec": larger}, patch_type="strategic")["spec"]

    assert spec["ephemeralContainers"][0]["name"] == "debugger"
    assert spec["containers"][0]["resources"]["requests"] == {"cpu": "20m"}


def test_finalize_releases_a_stuck_namespace(client: ApiClient) -> None:
    url = "/api/v1/namespaces/old"
    ok(client, "POST", "/api/v1/namespaces", {"metadata": {"name": "old"}})
    held = {"metadata": {"name": "held", "finalizers": ["example.com/hold"]}}
    ok(client, "POST", f"{url}/configmaps", held)
    ok(client, "DELETE", url)
    wait(client, 10)

    ok(client, "PUT", f"{url}/finalize", {**ok(client, "GET", url), "spec": {}})

    assert client.call("GET", url)[0] == 404


def test_an_approved_request_gets_its_certificate_and_cannot_be_denied(client: ApiClient) -> None:
    typed(client.lab, "kubectl apply -f csr.yaml", FILES)
    (request,) = ok(client, "GET", CSR)["items"]
    url = f"{CSR}/{request['metadata']['name']}/approval"
    approved, denied = ({"type": each, "status": "True"} for each in ("Approved", "Denied"))

    status = ok(client, "PUT", url, {**request, "status": {"conditions": [approved]}})["status"]

    assert base64.b64decode(status["certificate"]).startswith(b"-----BEGIN CERTIFICATE-----")
    assert status["conditions"][0]["lastUpdateTime"]
    for conditions in ([denied], [approved, denied]):
        patch = {"status": {"conditions": conditions}}
        assert client.call("PATCH", url, patch, patch_type="merge")[0] == 422


@pytest.mark.parametrize(
    ("method", "url", "code"),
    [
        ("GET", f"{CORE}/configmaps/kube-root-ca.crt/status", 404),
        ("GET", f"{CORE}/pods/nobody/status", 404),
        ("GET", f"{WEB}/resize", 404),
        ("DELETE", f"{WEB}/scale", 405),
        ("GET", f"{POD}/binding", 405),
        ("GET", f"{CORE}/bindings", 405),
    ],
)
def test_other_paths_and_methods_are_errors(
    client: ApiClient, method: str, url: str, code: int
) -> None:
    assert client.call(method, url)[0] == code


def test_malformed_bodies_get_client_errors_and_never_raise(client: ApiClient) -> None:
    create_pod(client)
    create_widget(client)
    typed(client.lab, "kubectl apply -f csr.yaml", FILES)
    csr = f"{CSR}/{ok(client, 'GET', CSR)['items'][0]['metadata']['name']}"
    lists = ("conditions", "containers", "ephemeralContainers", "finalizers", "replicas")
    requests = [
        *(("POST", f"{POD}/{each}") for each in ("binding", "eviction")),
        ("POST", f"{CORE}/serviceaccounts/default/token"),
        ("PUT", "/api/v1/namespaces/default/finalize"),
        *(
            (method, url)
            for method in ("PUT", "PATCH")
            for url in (
                *(f"{POD}/{each}" for each in ("ephemeralcontainers", "resize", "status")),
                *(f"{WEB}/scale", f"{WIDGETS}/one/scale", f"{WIDGETS}/one/status"),
                f"{csr}/approval",
            )
        ),
    ]
    for method, url in requests:
        for value in (None, "x", [None], [1]):
            named = {"name": url.split("/")[-2]}
            inner = dict.fromkeys(lists, value)
            for body in (
                value,
                {"metadata": value},
                {"metadata": named, **dict.fromkeys(("spec", "status", "target"), value)},
                {"metadata": named, "spec": inner, "status": inner},
            ):
                patch_type = "merge" if method == "PATCH" else ""
                code, _ = client.call(method, f"{url}?dryRun=All", body, patch_type=patch_type)
                assert code < 500, (method, url, body)
