"""Reviews: requests that ask who a user is, or what a user may do.

A review is sent with POST but changes nothing, so read-only clients can send one too. Follows
pkg/registry/authentication and pkg/registry/authorization.
"""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.records import Json, Record
from simulation.kube.api.authentication import authenticate_token, token_audiences
from simulation.kube.api.rbac.authorizer import authorize, check_access, rules_for
from simulation.kube.api.rbac.users import LEARNER
from simulation.kube.api.registry.catalog import AUTHENTICATION, AUTHORIZATION, REVIEW_KINDS
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, json_response
from simulation.kube.api.rest.status import (
    METHOD_NOT_ALLOWED,
    NO_SERVER,
    NO_SUCH_PATH,
    bad_request,
    error_response,
)
from simulation.kube.api.rest.unstored import decode_body
from simulation.kube.api.tokens import ISSUER, read_claims
from simulation.kube.objects.field_errors import forbidden, invalid_value
from simulation.kube.rules.rbac import ANY, PolicyRule, RequestAttributes
from simulation.kube.store.writes import Refused, Requester, invalid

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

REVIEW_PATH = re.compile(r"/apis/([^/]+)/v1(?:/namespaces/([^/]+))?/([a-z]+reviews)/?")
KINDS_BY_RESOURCE = {(each.group, each.plural): each for each in REVIEW_KINDS}
READ_VERBS = ("get", "list", "watch")
RULE_FIELDS = ("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs")


class ResourceAttributes(Record, omit_defaults=True):
    """A request for a resource."""

    namespace: str = ""
    verb: str = ""
    group: str = ""
    version: str = ""
    resource: str = ""
    subresource: str = ""
    name: str = ""


class NonResourceAttributes(Record, omit_defaults=True):
    """A request for any other path."""

    path: str = ""
    verb: str = ""


class ReviewSpec(Record, rename="camel", omit_defaults=True):
    """The spec of any review. Each kind uses a few of these fields."""

    resource_attributes: ResourceAttributes | None = None
    non_resource_attributes: NonResourceAttributes | None = None
    user: str = ""
    groups: tuple[str, ...] = ()
    namespace: str = ""
    token: str = ""
    audiences: tuple[str, ...] = ()


class Review(Record):
    """The body of a review."""

    spec: ReviewSpec = ReviewSpec()


def is_review(request: ApiRequest) -> bool:
    """Return whether a request asks about a user or their permissions."""
    match = REVIEW_PATH.fullmatch(request.path)
    if match is None:
        return False
    group, _, plural = match.groups()
    return (group, plural) in KINDS_BY_RESOURCE


def handle_review(cluster: ApiCluster, server: str, request: ApiRequest) -> ApiResponse:
    """Authorize and evaluate a review. An API server does this from its caches, so it needs no quorum."""
    path = REVIEW_PATH.fullmatch(request.path)
    assert path is not None
    group, namespace, plural = path.groups("")
    attributes = RequestAttributes("create", group, plural, namespace)
    outcome = _evaluate_review(cluster, request, attributes) if server else NO_SERVER
    if isinstance(outcome, Refused):
        return error_response(outcome, attributes)
    return json_response(outcome, 201)


def self_subject_review(cluster: ApiCluster, user: Requester) -> Json:
    """Return the SelfSubjectReview that tells a user who they are."""
    return {
        "apiVersion": f"{AUTHENTICATION}/v1",
        "kind": "SelfSubjectReview",
        "metadata": {"creationTimestamp": cluster.calendar.rfc3339(cluster.now)},
        "status": {"userInfo": _user_info(user)},
    }


def _user_info(user: Requester) -> Json:
    return {"groups": list(user.groups), "username": user.name}


def _evaluate_review(
    cluster: ApiCluster, request: ApiRequest, attributes: RequestAttributes
) -> Json | Refused:
    info, user = KINDS_BY_RESOURCE[attributes.group, attributes.resource], request.user or LEARNER
    if info.namespaced != bool(attributes.namespace):
        return NO_SUCH_PATH
    if request.method != "POST":
        return METHOD_NOT_ALLOWED
    if refused := check_access(cluster, user, attributes):
        return refused
    review = decode_body(request, info.kind, Review)
    if isinstance(review, Refused):
        return review
    if info.kind == "SelfSubjectReview":
        return self_subject_review(cluster, user)
    refused = _check_namespace(review.spec, attributes.namespace) if info.namespaced else None
    status = refused or EVALUATORS[info.kind](cluster, request, review.spec)
    if isinstance(status, Refused):
        return status
    return {
        "kind": info.kind,
        "apiVersion": info.api_version,
        "metadata": {"namespace": attributes.namespace} if info.namespaced else {},
        "spec": msgspec.to_builtins(review.spec),
        "status": status,
    }


def _invalid(error: tuple[str, str]) -> Refused:
    _, message = error
    return invalid(f".{AUTHORIZATION}", "", message)


def _check_namespace(spec: ReviewSpec, namespace: str) -> Refused | None:
    """Return an error if a LocalSubjectAccessReview asks about anything outside its namespace."""
    if spec.non_resource_attributes is not None:
        text = "disallowed on this kind of request"
        return _invalid(forbidden("spec.nonResourceAttributes", text))
    resource_attributes = spec.resource_attributes
    if resource_attributes is not None and resource_attributes.namespace != namespace:
        path = "spec.resourceAttributes.namespace"
        return _invalid(
            invalid_value(path, resource_attributes.namespace, "must match metadata.namespace")
        )
    return None


def _reviewed_attributes(spec: ReviewSpec) -> RequestAttributes | Refused:
    """Return the request that an access review asks about."""
    resource_attributes, non_resource = spec.resource_attributes, spec.non_resource_attributes
    if non_resource is not None and resource_attributes is None:
        return RequestAttributes(non_resource.verb, url=non_resource.path or "/")
    if non_resource is not None or resource_attributes is None:
        text = "exactly one of nonResourceAttributes or resourceAttributes must be specified"
        return _invalid(invalid_value("spec.resourceAttributes", None, text))
    resource = (
        f"{resource_attributes.resource}/{resource_attributes.subresource}"
        if resource_attributes.subresource
        else resource_attributes.resource
    )
    return RequestAttributes(
        resource_attributes.verb,
        resource_attributes.group,
        resource,
        resource_attributes.namespace,
        resource_attributes.name,
    )


def _decision(is_allowed: bool, reason: str) -> Json:
    return {"allowed": is_allowed} | ({"reason": reason} if reason else {})


def _review_self_access(
    cluster: ApiCluster, request: ApiRequest, spec: ReviewSpec
) -> Json | Refused:
    attributes = _reviewed_attributes(spec)
    if isinstance(attributes, Refused):
        return attributes
    is_read = (
        attributes.verb in READ_VERBS
        or (attributes.group, attributes.resource) in KINDS_BY_RESOURCE
    )
    if request.read_only and not is_read:
        return {**_decision(False, request.read_only), "denied": True}
    return _decision(*authorize(cluster, request.user or LEARNER, attributes))


def _review_subject_access(
    cluster: ApiCluster, request: ApiRequest, spec: ReviewSpec
) -> Json | Refused:
    attributes = _reviewed_attributes(spec)
    if isinstance(attributes, Refused):
        return attributes
    if not spec.user and not spec.groups:
        text = "at least one of user or group must be specified"
        return _invalid(invalid_value("spec.user", "", text))
    return _decision(*authorize(cluster, Requester(spec.user, spec.groups), attributes))


def _review_self_rules(
    cluster: ApiCluster, request: ApiRequest, spec: ReviewSpec
) -> Json | Refused:
    if not spec.namespace:
        return bad_request("no namespace on request")
    granted_rules, missing_roles = rules_for(cluster, request.user or LEARNER, spec.namespace)
    rules = [{name: each[name] for name in RULE_FIELDS if each.get(name)} for each in granted_rules]
    if request.read_only:
        rules = list(map(_restrict_to_reads, rules))
    rules = [each for each in rules if each.get("verbs")]
    return {
        "resourceRules": [each for each in rules if "resources" in each],
        "nonResourceRules": [each for each in rules if "nonResourceURLs" in each],
        "incomplete": False,
    } | ({"evaluationError": ", ".join(missing_roles)} if missing_roles else {})


def _restrict_to_reads(rule: PolicyRule) -> PolicyRule:
    verbs = rule.get("verbs", ())
    return {**rule, "verbs": [each for each in READ_VERBS if each in verbs or ANY in verbs]}


def _review_token(cluster: ApiCluster, request: ApiRequest, spec: ReviewSpec) -> Json | Refused:
    if not spec.token:
        return bad_request("token is required for TokenReview in authentication")
    audiences = spec.audiences or (ISSUER,)
    user = authenticate_token(cluster, spec.token, audiences)
    if user is None:
        return {"user": {}, "error": "invalid bearer token"}
    claims = read_claims(spec.token)
    return {
        "authenticated": True,
        "user": {**_user_info(user), "uid": claims["kubernetes.io"]["serviceaccount"]["uid"]},
        "audiences": token_audiences(claims, audiences),
    }


EVALUATORS: dict[str, Callable[[ApiCluster, ApiRequest, ReviewSpec], Json | Refused]] = {
    "LocalSubjectAccessReview": _review_subject_access,
    "SelfSubjectAccessReview": _review_self_access,
    "SelfSubjectRulesReview": _review_self_rules,
    "SubjectAccessReview": _review_subject_access,
    "TokenReview": _review_token,
}
"""Returns a review's status, by kind."""
