"""`kubectl create token`, and the ServiceAccount token that is mounted into pods."""

from collections.abc import Mapping

from simulation.kernel.units import SECOND
from simulation.kube.api.reads import lookup_object
from simulation.kube.api.serialization.token_volumes import TOKEN_MOUNT_PATH
from simulation.kube.controllers.serviceaccount.jwt import CA_CERTIFICATE, generate_token
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import generate_uid
from simulation.kube.world import World
from simulation.kubectl.cli.durations import parse_duration
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.errors import usage_error
from simulation.kubectl.impersonation import authorize
from simulation.kubectl.printers.output import format_value
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

ISSUER = "https://kubernetes.default.svc.cluster.local"
LASTS_S, SHORTEST_S = 3_600, 600
BOUND_TO = ("Node", "Pod", "Secret")


def create_token(world: World, call: ParsedCommand) -> Output:
    """Print a token of a ServiceAccount."""
    if len(call.args) != 1:
        raise usage_error(f"exactly one NAME is required, got {len(call.args)}", "create token")
    name, namespace = call.args[0], call.namespace
    authorize(world, call, "create", RESOURCES["ServiceAccount"], namespace, name, "token")
    account = lookup_object(world, "ServiceAccount", namespace, name)
    if account is None:
        lacks = f'serviceaccounts "{name}"'
        if lookup_object(world, "Namespace", "", namespace) is None:
            lacks = f'namespaces "{namespace}"'
        raise CommandError(f"error: failed to create token: {lacks} not found")
    lasts = parse_duration(call.flag("duration")) // SECOND if call.given("duration") else 0
    if 0 < lasts < SHORTEST_S:
        raise CommandError(
            'error: failed to create token: TokenRequest.authentication.k8s.io "" is invalid: '
            f"spec.expirationSeconds: Invalid value: {lasts}: may not specify a duration less than 10 minutes"
        )
    bound = call.flag("bound-object-kind")
    if bound and (bound not in BOUND_TO or not call.given("bound-object-name")):
        why = (
            "supported --bound-object-kind values are Node, Pod, Secret"
            if bound not in BOUND_TO
            else "--bound-object-name is required if --bound-object-kind is provided"
        )
        raise CommandError(f"error: {why}")
    if (
        bound
        and lookup_object(
            world, bound, "" if bound == "Node" else namespace, call.flag("bound-object-name")
        )
        is None
    ):
        lacks = f'{RESOURCES[bound].full} "{call.flag("bound-object-name")}"'
        raise CommandError(f"error: failed to create token: {lacks} not found")
    held = {"name": call.flag("bound-object-name"), "uid": call.flag("bound-object-uid")}
    audience = list(call.values("audience")) or [ISSUER]
    about = {bound.lower(): held} if bound else dict[str, dict[str, str]]()
    made = _issued(world, account, lasts or LASTS_S, audience, about)
    if not call.given("output"):
        return Output(f"{made}\n")
    content = {
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {
            "audiences": audience,
            "boundObjectRef": None,
            "expirationSeconds": lasts or LASTS_S,
        },
        "status": {
            "expirationTimestamp": world.calendar.rfc3339(world.now + (lasts or LASTS_S) * SECOND),
            "token": made,
        },
    }
    return Output(format_value(world, call.flag("output"), content, is_declared=True))


def service_account_files(world: World, pod: Pod) -> dict[str, str]:
    """Return the files that a program in a pod uses to call the API server."""
    spec, meta = pod.spec, pod.metadata
    account = lookup_object(
        world, "ServiceAccount", meta.namespace, spec.service_account_name or "default"
    )
    if account is None or spec.rest.get("automountServiceAccountToken") is False:
        return {}
    about = {"pod": {"name": meta.name, "uid": meta.uid}}
    return {
        f"{TOKEN_MOUNT_PATH}/ca.crt": CA_CERTIFICATE,
        f"{TOKEN_MOUNT_PATH}/namespace": meta.namespace,
        f"{TOKEN_MOUNT_PATH}/token": _issued(world, account, LASTS_S, [ISSUER], about),
    }


def _issued(
    world: World, account: AnyObject, lasts: int, audience: list[str], about: Mapping[str, object]
) -> str:
    """Return a token of a ServiceAccount."""
    begun = int(world.calendar.date_of(world.now).timestamp())
    name, namespace = account.metadata.name, account.metadata.namespace
    claims = {
        "aud": audience,
        "exp": begun + lasts,
        "iat": begun,
        "iss": ISSUER,
        "jti": generate_uid(world.dice, "TokenRequest", namespace, name, world.now),
        "kubernetes.io": {
            "namespace": namespace,
            "serviceaccount": {"name": name, "uid": account.metadata.uid},
            **about,
        },
        "nbf": begun,
        "sub": f"system:serviceaccount:{namespace}:{name}",
    }
    return generate_token(world.dice, claims, name, world.now)
