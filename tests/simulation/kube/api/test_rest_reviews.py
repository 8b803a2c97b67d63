"""Access reviews, token requests and token reviews."""

from typing import Any

import pytest

from simulation.kernel.units import MINUTE
from simulation.kube.api.rbac.users import service_account_user
from tests.support.engine.api_client import ApiClient
from tests.support.engine.terminals import a_lab, typed

WHO = "/apis/authentication.k8s.io/v1"
MAY = "/apis/authorization.k8s.io/v1"
TOKEN = "/api/v1/namespaces/default/serviceaccounts/bot/token"
BOT = service_account_user("default", "bot")
FROZEN = "the class is frozen"


@pytest.fixture
def client() -> ApiClient:
    lab = a_lab()
    typed(lab, "kubectl create serviceaccount bot")
    typed(lab, "kubectl create role reader --verb=get,delete --resource=pods,pods/log")
    typed(lab, "kubectl create rolebinding reader --role=reader --serviceaccount=default:bot")
    return ApiClient(lab)


def review(client: ApiClient, url: str, spec: Any, **fields: Any) -> Any:
    code, content = client.call("POST", url, {"spec": spec}, **fields)
    assert (code, client.journaled) == (201, 0), content
    return content["status"]


def on_pods(verb: str, **more: str) -> dict[str, Any]:
    return {
        "resourceAttributes": {"verb": verb, "resource": "pods", "namespace": "default", **more}
    }


def test_users_can_ask_who_they_are_and_what_they_may_do(client: ApiClient) -> None:
    def may(spec: Any) -> bool:
        return review(client, f"{MAY}/selfsubjectaccessreviews", spec, user=BOT)["allowed"]

    assert may(on_pods("get")) and may(on_pods("get", subresource="log"))
    assert may({"nonResourceAttributes": {"verb": "get", "path": "/version"}})
    assert not may(on_pods("list"))
    assert not may(on_pods("get", subresource="exec"))
    assert not may(on_pods("get", namespace="kube-system"))
    assert review(client, f"{WHO}/selfsubjectreviews", None)["userInfo"]["username"] == "learner"


def test_a_read_only_client_is_told_that_it_may_only_read(client: ApiClient) -> None:
    url = f"{MAY}/selfsubjectaccessreviews"

    assert review(client, url, on_pods("watch"), read_only=FROZEN) == {"allowed": True}
    status = review(client, url, on_pods("delete"), read_only=FROZEN)
    assert (status["allowed"], status["reason"]) == (False, FROZEN)


@pytest.mark.parametrize(("read_only", "verbs"), [("", ["get", "delete"]), (FROZEN, ["get"])])
def test_a_rules_review_lists_what_a_client_may_do(
    client: ApiClient, read_only: str, verbs: list[str]
) -> None:
    url, spec = f"{MAY}/selfsubjectrulesreviews", {"namespace": "default"}

    status = review(client, url, spec, user=BOT, read_only=read_only)

    rule = {"verbs": verbs, "apiGroups": [""], "resources": ["pods", "pods/log"]}
    assert rule in status["resourceRules"]
    assert any("/version" in each["nonResourceURLs"] for each in status["nonResourceRules"])


@pytest.mark.parametrize(
    "path", ["subjectaccessreviews", "namespaces/default/localsubjectaccessreviews"]
)
def test_asking_about_someone_else_needs_permission(client: ApiClient, path: str) -> None:
    url = f"{MAY}/{path}"

    assert review(client, url, {"user": BOT.name, **on_pods("delete")})["allowed"]
    assert not review(client, url, {"user": "anna", **on_pods("delete")})["allowed"]
    assert (
        client.call("POST", url, {"spec": {"user": "anna", **on_pods("get")}}, user=BOT)[0] == 403
    )


def test_a_token_is_valid_for_its_audience_until_it_expires(client: ApiClient) -> None:
    token = review(client, TOKEN, {"audiences": ["vault"], "expirationSeconds": 600})["token"]
    url, spec = f"{WHO}/tokenreviews", {"token": token, "audiences": ["other", "vault"]}

    status = review(client, url, spec)

    assert (status["user"]["username"], status["audiences"]) == (BOT.name, ["vault"])
    assert "authenticated" not in review(client, url, {"token": token})
    client.lab.advance(client.lab.now + 10 * MINUTE)
    assert "authenticated" not in review(client, url, spec)


def test_a_bound_token_ends_with_its_object(client: ApiClient) -> None:
    typed(client.lab, "kubectl create secret generic anchor")
    token = review(client, TOKEN, {"boundObjectRef": {"kind": "Secret", "name": "anchor"}})["token"]
    assert review(client, f"{WHO}/tokenreviews", {"token": token})["authenticated"]

    typed(client.lab, "kubectl delete secret anchor")

    assert review(client, f"{WHO}/tokenreviews", {"token": token})["error"]


def test_bad_requests_say_what_is_wrong(client: ApiClient) -> None:
    local = f"{MAY}/namespaces/other/localsubjectaccessreviews"
    for url, spec, code, words in (
        (f"{MAY}/selfsubjectaccessreviews", {}, 422, "exactly one of"),
        (f"{MAY}/selfsubjectaccessreviews", {"resourceAttributes": {"verb": 1}}, 400, ".verb"),
        (f"{MAY}/subjectaccessreviews", on_pods("get"), 422, "at least one of user or group"),
        (local, {"user": "anna", **on_pods("get")}, 422, "must match metadata.namespace"),
        (f"{MAY}/selfsubjectrulesreviews", {}, 400, "no namespace"),
        (f"{WHO}/tokenreviews", [], 400, "$.spec"),
        (TOKEN, {"expirationSeconds": 5}, 422, "less than 10 minutes"),
        (TOKEN, {"boundObjectRef": {"kind": "Pod", "name": "none"}}, 404, 'pods "none"'),
    ):
        status = client.call("POST", url, {"spec": spec})[1]
        assert status["code"] == code and words in status["message"], status
