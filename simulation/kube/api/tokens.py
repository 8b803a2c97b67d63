"""ServiceAccount JSON Web Tokens, and the TokenRequest API that issues them.

A token has the format and claims of a real one. Its signature is fake, because nothing here verifies it.
"""

import base64
import json

from msgspec.structs import replace

from simulation.kernel.dice import Dice
from simulation.kernel.records import Json, Record
from simulation.kernel.units import SECOND, Instant
from simulation.kube.api.rbac.authorizer import SERVICE_ACCOUNT_PREFIX
from simulation.kube.api.serialization.token_volumes import TOKEN_MOUNT_PATH
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.field_errors import invalid_value
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import generate_uid
from simulation.kube.store.writes import Refused, conflict, invalid, not_found

SIGNATURE_BYTES = 256
CA_CERTIFICATE = "-----BEGIN CERTIFICATE-----\nThe certificate of a simulated cluster.\n-----END CERTIFICATE-----\n"
ISSUER = "https://kubernetes.default.svc.cluster.local"
DEFAULT_EXPIRATION_SECONDS, MIN_EXPIRATION_SECONDS, MAX_EXPIRATION_SECONDS = 3_600, 600, 2**32
BINDABLE_KINDS = ("Node", "Pod", "Secret")


class BoundObject(Record, rename="camel"):
    """The object that a token is bound to. Deleting the object invalidates the token."""

    kind: str = ""
    name: str = ""
    uid: str = ""


class TokenSpec(Record, rename="camel"):
    """The spec of a TokenRequest."""

    audiences: tuple[str, ...] = ()
    expiration_seconds: int = DEFAULT_EXPIRATION_SECONDS
    bound_object_ref: BoundObject | None = None


def request_token(
    cluster: CoreCluster, namespace: str, name: str, spec: TokenSpec
) -> Json | Refused:
    """Return a TokenRequest with a new token for a ServiceAccount, or the error."""
    account = cluster.store.get("ServiceAccount", f"{namespace}/{name}")
    if account is None:
        has_namespace = cluster.store.get("Namespace", namespace) is not None
        missing = ("serviceaccounts", name) if has_namespace else ("namespaces", namespace)
        return not_found(*missing)
    seconds = spec.expiration_seconds
    if not MIN_EXPIRATION_SECONDS <= seconds <= MAX_EXPIRATION_SECONDS:
        limit = (
            "less than 10 minutes"
            if seconds < MIN_EXPIRATION_SECONDS
            else "larger than 2^32 seconds"
        )
        reason = f"may not specify a duration {limit}"
        _, text = invalid_value("spec.expirationSeconds", seconds, reason)
        return invalid("TokenRequest.authentication.k8s.io", "", text)
    bound: BoundObject | Refused | None = None
    if spec.bound_object_ref:
        bound = _resolve_bound_object(cluster, namespace, spec.bound_object_ref)
    if isinstance(bound, Refused):
        return bound
    spec = TokenSpec(spec.audiences or (ISSUER,), seconds, bound)
    bound_ref = None
    if bound:
        bound_ref = {"apiVersion": "v1", "kind": bound.kind, "name": bound.name, "uid": bound.uid}
    return {
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {
            "audiences": list(spec.audiences),
            "boundObjectRef": bound_ref,
            "expirationSeconds": seconds,
        },
        "status": {
            "expirationTimestamp": cluster.calendar.rfc3339(cluster.now + seconds * SECOND),
            "token": _issue_token(cluster, account, spec),
        },
    }


def _resolve_bound_object(
    cluster: CoreCluster, namespace: str, bound: BoundObject
) -> BoundObject | Refused:
    """Return a reference with its object's UID, or the error."""
    kind, name = bound.kind, bound.name
    if kind not in BINDABLE_KINDS:
        return Refused(400, "BadRequest", f"cannot bind token to object of type /v1, Kind={kind}")
    obj = cluster.store.get(kind, name if kind == "Node" else f"{namespace}/{name}")
    if obj is None:
        return not_found(KINDS[kind].qualified_plural, name)
    if bound.uid not in ("", obj.metadata.uid):
        reason = (
            f"the UID in the bound object reference ({bound.uid}) does not match the UID in record. "
            "The object might have been deleted and then recreated"
        )
        return conflict(kind, name, reason)
    return replace(bound, uid=obj.metadata.uid)


def service_account_files(cluster: CoreCluster, pod: Pod) -> dict[str, str]:
    """Return the files that a program in a pod uses to call the API server."""
    spec, meta = pod.spec, pod.metadata
    key = f"{meta.namespace}/{spec.service_account_name or 'default'}"
    account = cluster.store.get("ServiceAccount", key)
    if account is None or spec.rest.get("automountServiceAccountToken") is False:
        return {}
    token_spec = TokenSpec(
        (ISSUER,), DEFAULT_EXPIRATION_SECONDS, BoundObject("Pod", meta.name, meta.uid)
    )
    return {
        f"{TOKEN_MOUNT_PATH}/ca.crt": CA_CERTIFICATE,
        f"{TOKEN_MOUNT_PATH}/namespace": meta.namespace,
        f"{TOKEN_MOUNT_PATH}/token": _issue_token(cluster, account, token_spec),
    }


def _issue_token(cluster: CoreCluster, account: AnyObject, spec: TokenSpec) -> str:
    issued_at = cluster.calendar.unix_of(cluster.now)
    name, namespace = account.metadata.name, account.metadata.namespace
    private_claims = {
        "namespace": namespace,
        "serviceaccount": {"name": name, "uid": account.metadata.uid},
    }
    if bound := spec.bound_object_ref:
        private_claims[bound.kind.lower()] = {"name": bound.name, "uid": bound.uid}
    claims = {
        "aud": spec.audiences,
        "exp": issued_at + spec.expiration_seconds,
        "iat": issued_at,
        "iss": ISSUER,
        "jti": generate_uid(cluster.dice, "TokenRequest", namespace, name, cluster.now),
        "kubernetes.io": private_claims,
        "nbf": issued_at,
        "sub": f"{SERVICE_ACCOUNT_PREFIX}{namespace}:{name}",
    }
    return generate_token(cluster.dice, claims, name, cluster.now)


def generate_token(dice: Dice, claims: dict[str, object], name: str, now: Instant) -> str:
    """Return a token with these claims for the named ServiceAccount."""
    header = {"alg": "RS256", "kid": generate_uid(dice, "key", "", "service-account", 0)}
    parts = [json.dumps(each, separators=(",", ":")).encode() for each in (header, claims)]
    signature = bytes(
        dice.below(256, "signature", name, now, number) for number in range(SIGNATURE_BYTES)
    )
    return ".".join(
        base64.urlsafe_b64encode(each).decode().rstrip("=") for each in (*parts, signature)
    )


def read_claims(token: str) -> Json:
    """Return a token's claims, which are empty if it isn't a JSON Web Token."""
    payload = token.partition(".")[2].partition(".")[0]
    try:
        claims = json.loads(base64.urlsafe_b64decode(payload + "=" * (-len(payload) % 4)))
    except ValueError, RecursionError:
        return {}
    return claims if isinstance(claims, dict) else {}
