"""Watches, logs and exec, as real clients see them."""

import json
from typing import Any
from urllib.parse import urlencode

import msgspec
import pytest
from msgspec.structs import replace

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.client_exec import CONNECT, ExecInput, ExecResult
from tests.support.engine.api_client import ApiClient, build_request
from tests.support.engine.terminals import a_lab, typed

DEFAULT = "/api/v1/namespaces/default"


class Stream:
    def __init__(self, api: ApiClient, url: str) -> None:
        self.api, self.request, self.is_open = api, build_request("GET", url), True

    def read(self) -> bytes:
        body = b""
        while self.is_open:
            part = self.api.exchange(self.request)
            assert part.code == 200, part.body
            body, self.is_open = body + part.body, bool(part.cursor)
            self.request = replace(self.request, cursor=part.cursor)
            if not part.body:
                break
        return body

    def events(self) -> list[tuple[str, Any]]:
        return [(it["type"], it["object"]) for it in map(json.loads, self.read().splitlines())]


@pytest.fixture
def api() -> ApiClient:
    return ApiClient(a_lab())


def wait(api: ApiClient, duration: int) -> None:
    api.lab.advance(api.lab.now + duration)


def power_off(api: ApiClient, node: str) -> None:
    api.lab.submit(commands.parse({"do": "power-off", "node": node}), node, "tester")


def contents(objects: Any) -> dict[str, Any]:
    ignored = ("apiVersion", "kind", "metadata")
    return {it["metadata"]["uid"]: {k: it[k] for k in it if k not in ignored} for it in objects}


def test_a_list_and_its_watch_add_up_to_a_later_list(api: ApiClient) -> None:
    paths = [f"/api/v1/{it}" for it in ("pods", "events", "endpoints", "configmaps")]
    paths += ["/api/v1/resourcequotas", "/apis/coordination.k8s.io/v1/leases"]
    lists = {path: api.call("GET", path)[1] for path in paths}
    typed(api.lab, "kubectl scale deployment cart --replicas=1")
    typed(api.lab, "kubectl delete configmap -n kube-system kubeadm-config")
    power_off(api, "worker-1")
    wait(api, MINUTE)
    for path, listed in lists.items():
        cache = contents(listed["items"])
        version = listed["metadata"]["resourceVersion"]
        events = Stream(api, f"{path}?watch=1&resourceVersion={version}").events()
        assert events, path
        for event_type, obj in events:
            assert (obj["metadata"]["uid"] in cache) == (event_type != "ADDED"), path
            cache |= contents([obj])
            if event_type == "DELETED":
                del cache[obj["metadata"]["uid"]]
        assert cache == contents(api.call("GET", path)[1]["items"]), path


def test_initial_events_come_in_parts_and_end_with_a_bookmark(api: ApiClient) -> None:
    query = "sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true"
    stream = Stream(api, f"/api/v1/events?watch=1&{query}")
    *added, (last_type, last) = stream.events()
    assert len(added) == len(api.call("GET", "/api/v1/events")[1]["items"])
    assert last_type == "BOOKMARK"
    assert last["metadata"]["annotations"] == {"k8s.io/initial-events-end": "true"}
    wait(api, MINUTE)
    assert stream.events()[-1][0] == "BOOKMARK"


def test_objects_enter_and_leave_a_selector(api: ApiClient) -> None:
    stream = Stream(api, f"{DEFAULT}/services?watch=1&labelSelector=seen")
    assert stream.events() == []
    for label in ("seen=1", "seen=2 --overwrite", "seen-"):
        typed(api.lab, f"kubectl label service cart {label}")
    events = stream.events()
    assert [it[0] for it in events] == ["ADDED", "MODIFIED", "DELETED"]
    now = api.call("GET", f"{DEFAULT}/services/cart")[1]
    assert events[-1][1]["metadata"]["resourceVersion"] == now["metadata"]["resourceVersion"]


@pytest.mark.parametrize("version", [1, 999_999])
def test_an_unknown_version_expires(api: ApiClient, version: int) -> None:
    stream = Stream(api, f"/api/v1/pods?watch=1&resourceVersion={version}")
    [(event_type, status)] = stream.events()
    assert (event_type, status["code"], stream.is_open) == ("ERROR", 410, False)


def test_a_watch_ends_when_its_server_loses_its_cache(api: ApiClient) -> None:
    stream = Stream(api, f"{DEFAULT}/services?watch=1")
    stream.read()
    for node in {"cp-1", "cp-2", "cp-3"} - {json.loads(stream.request.cursor)[0]}:
        power_off(api, node)
    wait(api, 10 * SECOND)
    assert (stream.read(), stream.is_open) == (b"", True)
    wait(api, 30 * SECOND)
    assert (stream.read(), stream.is_open) == (b"", False)


def test_a_watch_reports_deletions_and_ends_with_its_crd(api: ApiClient) -> None:
    crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    path, schema = "/apis/example.com/v1/cats", {"openAPIV3Schema": {"type": "object"}}
    spec = {"group": "example.com", "scope": "Cluster", "names": {"kind": "Cat", "plural": "cats"}}
    spec["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    crd = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    api.call("POST", crds, {**crd, "metadata": {"name": "cats.example.com"}, "spec": spec})
    wait(api, SECOND)
    cat = {"apiVersion": "example.com/v1", "kind": "Cat", "metadata": {"name": "tom"}}
    assert api.call("POST", path, cat)[0] == 201
    stream = Stream(api, f"{path}?watch=1")
    stream.read()
    api.call("DELETE", f"{crds}/cats.example.com")
    wait(api, 5 * SECOND)
    assert ([it[0] for it in stream.events()], stream.is_open) == (["DELETED"], False)


def start_pod(api: ApiClient, script: str) -> str:
    typed(api.lab, f"kubectl run box --image=busybox --restart=Never -- sh -c '{script}'")
    typed(api.lab, "kubectl wait --for=condition=Ready pod/box")
    return f"{DEFAULT}/pods/box"


def test_a_followed_log_has_each_line_once_and_ends_with_its_container(api: ApiClient) -> None:
    pod = start_pod(api, "for n in 1 2 3; do echo line $n; sleep 10; done")
    stream = Stream(api, f"{pod}/log?follow=true")
    assert stream.read() == b"line 1\n"
    wait(api, MINUTE)
    assert (stream.read(), stream.is_open) == (b"line 2\nline 3\n", False)
    assert api.send("GET", f"{pod}/log?tailLines=2&limitBytes=9").body == b"line 2\nli"
    for query, code in (("tailLines=-1", 422), ("sinceTime=x", 400), ("container=x", 400)):
        assert api.call("GET", f"{pod}/log?{query}")[0] == code


def run(api: ApiClient, pod: str, words: list[str], given: ExecInput | None) -> ExecResult:
    url = f"{pod}/exec?{urlencode({'command': words, 'stdin': 'true'}, doseq=True)}"
    response = api.send(CONNECT, url, msgspec.to_builtins(given))
    assert response.code == 200, response.body
    return msgspec.json.decode(response.body, type=ExecResult)


def test_only_a_command_that_writes_is_journaled(api: ApiClient) -> None:
    pod = start_pod(api, "sleep 3600")
    run(api, pod, ["tee", "/tmp/note"], ExecInput("hello\n"))
    result = run(api, pod, ["sh", "-c", "cat /tmp/note; exit 3"], ExecInput(""))
    assert (result.stdout, result.exit_code, api.journaled) == ("hello\n", 3, 1)
    assert api.call(CONNECT, f"{pod}/exec?command=ls", read_only="view only")[0] == 403


def test_a_shell_keeps_its_state_until_it_exits(api: ApiClient) -> None:
    pod = start_pod(api, "sleep 3600")
    shell = run(api, pod, ["sh"], None).shell
    assert run(api, pod, ["sh"], ExecInput("if true; then\n", shell)).is_incomplete
    shell = run(api, pod, ["sh"], ExecInput("cd /tmp; name=Ada; false\n", shell)).shell
    result = run(api, pod, ["sh"], ExecInput("echo $? $name; pwd; exit 4\n", shell))
    assert (result.stdout, result.exit_code, result.shell) == ("1 Ada\n/tmp\n", 4, None)
