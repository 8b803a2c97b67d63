"""GET through the request interface: objects, lists, discovery, health checks and metrics."""

import json
from functools import cache
from pathlib import Path

import pytest
from kubernetes.client import models
from msgspec.structs import replace

from simulation.kernel.units import SECOND
from simulation.kube.api.rbac.users import user_named
from simulation.kube.api.rest.discovery import AGGREGATED, AGGREGATED_TYPE
from simulation.lab.lab import Lab
from tests.support.engine.api_client import ApiClient, build_request
from tests.support.engine.quorum import do, with_cp_1_alone
from tests.support.engine.terminals import a_lab, typed

pytestmark = pytest.mark.slow
PODS = "/api/v1/namespaces/default/pods"
METRICS = "/apis/metrics.k8s.io/v1beta1"
WIDGET = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: %s}, spec: {color: %s}}"


@cache
def full() -> ApiClient:
    """Return a client for a lab with objects of most kinds. Tests must not change it."""
    lab = a_lab()
    manifests = Path(__file__).with_name("every_kind.yaml").read_text()
    for text in (manifests, WIDGET % ("a", "red"), WIDGET % ("b", "blue")):
        applied = typed(lab, "kubectl apply -f all.yaml", {"all.yaml": text})
        assert applied.status == 0, applied.stderr
    lab.advance(lab.now + 62 * SECOND)
    return ApiClient(lab)


def get(client: ApiClient, url: str, **fields) -> dict:
    code, content = client.call("GET", url, **fields)
    assert code == 200, content
    return content


def names(content: dict) -> list[str]:
    return [each["metadata"]["name"] for each in content["items"]]


def discovered(client: ApiClient):
    """Yield the group, path and entry of every resource in aggregated discovery."""
    for root in ("/api", "/apis"):
        for group in get(client, root, accept_as=AGGREGATED)["items"]:
            name = group["metadata"].get("name", "")
            for version in group["versions"]:
                path = "/".join(filter(None, (root, name, version["version"])))
                for resource in version["resources"]:
                    yield name, path, resource


def test_the_python_clients_models_accept_every_list():
    client, checked = full(), set()
    digest = client.lab.digest()
    for group, path, resource in discovered(client):
        if "list" not in resource["verbs"]:
            continue
        url, kind = f"{path}/{resource['resource']}", resource["responseKind"]["kind"]
        content, table = get(client, url), get(client, url, accept_as="Table")
        for row in table.get("rows", ()):
            assert len(row["cells"]) == len(table["columnDefinitions"]), kind
        if group not in ("example.com", "gateway.networking.k8s.io", "metrics.k8s.io"):
            name = f"{resource['responseKind']['version'].capitalize()}{kind}List"
            model = getattr(models, f"Core{name}" if kind == "Event" else name)
            if model.from_dict(content).items:
                checked.add(kind)

    assert len(checked) >= 40
    assert client.lab.digest() == digest


def test_the_python_clients_models_accept_discovery():
    client = full()

    assert models.VersionInfo.from_dict(get(client, "/version/")).minor == "36"
    assert models.V1APIVersions.from_dict(get(client, "/api")).versions == ["v1"]
    for group in models.V1APIGroupList.from_dict(get(client, "/apis/")).groups:
        assert models.V1APIGroup.from_dict(get(client, f"/apis/{group.name}")).name == group.name
        for each in group.versions:
            assert models.V1APIResourceList.from_dict(get(client, f"/apis/{each.group_version}"))


def test_both_forms_of_discovery_list_the_same_resources():
    client = full()
    for _, path, resource in discovered(client):
        name = resource["resource"]
        legacy = {each["name"]: each["verbs"] for each in get(client, path)["resources"]}
        assert legacy[name] == resource["verbs"]
        for each in resource.get("subresources", ()):
            assert legacy[f"{name}/{each['subresource']}"] == each["verbs"]

    assert client.send("GET", "/apis", accept_as=AGGREGATED).content_type == AGGREGATED_TYPE
    assert get(client, "/apis/autoscaling")["preferredVersion"]["version"] == "v2"
    assert get(client, "/apis/example.com")["preferredVersion"]["version"] == "v1"


def test_a_mirror_pod_is_owned_by_its_node():
    pod = get(full(), "/api/v1/namespaces/kube-system/pods/etcd-cp-1")
    node = get(full(), "/api/v1/nodes/cp-1")

    assert pod["metadata"]["ownerReferences"][0]["uid"] == node["metadata"]["uid"]


def test_a_custom_kind_is_served_in_each_version():
    old = full().send("GET", "/apis/example.com/v1beta1/widgets")
    new = full().send("GET", "/apis/example.com/v1/widgets?fieldSelector=spec.color%3Dblue")

    assert old.warnings == ("example.com/v1beta1 Widget is deprecated",)
    assert not new.warnings
    [item] = json.loads(new.body)["items"]
    assert (item["apiVersion"], item["metadata"]["name"]) == ("example.com/v1", "b")


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        (
            f"{PODS}?fieldSelector=spec.schedulerName=default-scheduler,metadata.name=too-big",
            ["too-big"],
        ),
        (f"{PODS}?fieldSelector=spec.schedulerName=other", []),
        ("/apis/batch/v1/jobs?fieldSelector=status.successful=1,metadata.name=sample", ["sample"]),
        ("/api/v1/services?labelSelector=component+in+(apiserver)", ["kubernetes"]),
        (f"{METRICS}/nodes?labelSelector=kubernetes.io/hostname=cp-2", ["cp-2"]),
    ],
)
def test_selectors(url, expected):
    assert names(get(full(), url)) == expected


@pytest.mark.parametrize(
    ("url", "code", "message"),
    [
        (f"{PODS}?fieldSelector=a=b", 400, "field label not supported: a"),
        (f"{PODS}?fieldSelector=a", 400, "invalid selector: 'a'; can't understand 'a'"),
        (f"{PODS}?labelSelector=a>b", 400, "the value must be an integer"),
        (f"{PODS}?limit=x", 400, 'parsing "x": invalid syntax'),
        (f"{PODS}?continue=%FF", 400, "invalid continue token"),
        (f"{PODS}?continue=W10", 400, "invalid continue token"),
        (f"{PODS}?resourceVersion=-1", 400, "invalid resource version"),
        (f"{PODS}?resourceVersion=99999999", 410, "Too large resource version"),
        (f"{PODS}?resourceVersion=1&resourceVersionMatch=Exact", 410, "no longer available"),
        (f"{PODS}?resourceVersionMatch=Exact", 422, "unless resourceVersion is provided"),
        (f"{PODS}/none", 404, 'pods "none" not found'),
        ("/api/v1/pods/no-image", 404, "could not find the requested resource"),
        ("/api/v1/namespaces/default/nodes", 404, "could not find the requested resource"),
        ("/api/v1/namespaces/default/bindings", 405, "does not allow this method"),
    ],
)
def test_errors(url, code, message):
    found, status = full().call("GET", url)

    assert (found, status["kind"]) == (code, "Status")
    assert message in status["message"]


def test_tables_and_metadata():
    url = f"{PODS}?fieldSelector=metadata.name=too-big"
    table = get(full(), url, accept_as="Table")
    [row] = table["rows"]
    [whole] = get(full(), f"{url}&includeObject=Object", accept_as="Table")["rows"]
    metadata = get(full(), url, accept_as="PartialObjectMetadataList")

    assert row["cells"][:3] == ["too-big", "0/1", "Pending"]
    assert next(each["name"] for each in table["columnDefinitions"] if each["priority"]) == "IP"
    assert whole["object"] == get(full(), f"{PODS}/too-big")
    assert row["object"]["metadata"] == whole["object"]["metadata"]
    assert metadata["items"] == [row["object"]]


def test_pages_show_one_version_until_it_expires():
    client = ApiClient(a_lab())
    before = names(get(client, PODS))
    first = get(client, f"{PODS}?limit=5")
    next_page = f"{PODS}?limit=500&continue={first['metadata']['continue']}"
    typed(client.lab, "kubectl scale deployment web --replicas=9")
    client.lab.advance(client.lab.now + SECOND)

    rest = get(client, next_page)

    assert names(first) + names(rest) == before != names(get(client, PODS))
    assert first["metadata"]["remainingItemCount"] == len(before) - 5
    assert rest["metadata"] == {"resourceVersion": first["metadata"]["resourceVersion"]}
    client.lab.world.store.compact(client.lab.world.store.version)
    assert client.call("GET", next_page)[0] == 410


def test_the_parts_of_a_list_show_one_version():
    client = ApiClient(a_lab())
    whole = client.send("GET", "/api/v1/pods?limit=41").body
    request = build_request("GET", "/api/v1/pods?limit=41")
    parts = [client.exchange(request)]
    typed(client.lab, "kubectl label pods -n kube-system --all changed=yes")

    while parts[-1].cursor:
        parts.append(client.exchange(replace(request, cursor=parts[-1].cursor)))

    assert len(parts) > 1
    assert b"".join(each.body for each in parts) == whole
    assert len(json.loads(whole)["items"]) == 41


def test_labs_with_the_same_versions_do_not_share_json():
    first, second = a_lab(), a_lab()

    later = Lab.thaw(replace(first.genesis, born_at=first.genesis.born_at + 60), first.freeze())
    for lab, color in ((first, "red"), (second, "blue"), (later, "red")):
        typed(lab, f"kubectl label node cp-1 color={color}")

    found = [
        get(ApiClient(lab), "/api/v1/nodes/cp-1")["metadata"] for lab in (first, second, later)
    ]

    assert len({each["resourceVersion"] for each in found}) == 1
    assert [each["labels"]["color"] for each in found] == ["red", "blue", "red"]
    assert found[0]["creationTimestamp"] != found[2]["creationTimestamp"]


def test_without_a_quorum_only_the_cache_and_discovery_answer():
    client = ApiClient(with_cp_1_alone())
    do(client.lab, {"do": "cut", "a": "cp-2", "b": "cp-3"})
    client.lab.advance(client.lab.now + 3 * SECOND)
    urls = (
        PODS,
        f"{PODS}?resourceVersion=0",
        "/apis",
        "/livez",
        "/livez?exclude=etcd",
        "/livez/ping",
    )

    assert [client.send("GET", url).code for url in urls] == [500, 200, 200, 500, 200, 200]


def test_metrics_need_permission():
    client, jane = ApiClient(a_lab()), user_named("jane", ())
    url = f"{METRICS}/namespaces/default/pods?labelSelector=app=web"
    assert client.call("GET", url, user=jane)[0] == 403

    typed(client.lab, "kubectl create rolebinding jane --clusterrole=view --user=jane")

    assert len(get(client, url, user=jane)["items"]) == 6
    assert client.call("GET", f"{METRICS}/pods", user=jane)[0] == 403


def test_the_terminal_pages_the_same_way_in_a_thawed_lab():
    lab = a_lab()
    first = json.loads(typed(lab, f"kubectl get --raw '{PODS}?limit=2'").stdout)
    typed(lab, "kubectl scale deployment web --replicas=9")
    lab.advance(lab.now + 5 * SECOND)
    line = f"kubectl get --raw '{PODS}?continue={first['metadata']['continue']}'"

    live = typed(lab, line).stdout

    assert len(names(first)) == 2
    assert "PodList" in live
    assert typed(Lab.thaw(lab.genesis, lab.freeze()), line).stdout == live


def test_curl_cannot_write_through_the_proxy():
    lab = a_lab()
    typed(lab, "kubectl proxy", patience=SECOND)

    status = json.loads(typed(lab, "curl -s -X DELETE localhost:8001/api/v1/nodes/cp-1").stdout)

    assert status["code"] == 400
    assert "Use kubectl" in status["message"]
