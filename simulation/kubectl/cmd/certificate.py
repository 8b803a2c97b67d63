"""`kubectl certificate approve` and `deny`.

A control plane signer issues the certificate as soon as a CertificateSigningRequest is approved, so the
simulator does both in one write. The API server authenticates the certificate's owner with it
(`kubectl config set-credentials --client-certificate`).
"""

import base64
from typing import Any

from simulation.kernel.units import HOUR, MINUTE, SECOND, Duration
from simulation.kube.objects.config import Unsimulated
from simulation.kube.rules import signing
from simulation.kube.store.writes import Patch
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.cmd.util.manifests import resolve_objects
from simulation.kubectl.cmd.util.writes import try_plan_patch
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError

KIND = "CertificateSigningRequest"
SIGNERS = ("kube-apiserver-client", "kube-apiserver-client-kubelet", "kubelet-serving")
"""Those of kube-controller-manager, below kubernetes.io/; any other signer is a program of somebody's own."""
YEAR = 365 * 24 * 3_600
"""--cluster-signing-duration, in seconds."""
BACKDATED: Duration = 5 * MINUTE
"""So that clocks that are slow take a new certificate (pkg/controller/certificates/authority)."""
SHORT: Duration = 8 * HOUR
"""A certificate for less is not shortened by that."""
NOTHING = "error: one or more CSRs must be specified as <name> or -f <filename>"


def approve_or_deny(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to approve or deny each CertificateSigningRequest that the command names."""
    approves = call.verb == "certificate approve"
    if not call.args and not call.has_files:
        raise CommandError(NOTHING)
    if call.args:
        named = tuple(f"{RESOURCES[KIND].plural}/{name}" for name in call.args)
        call = call.__class__(call.verb, named, call.flags, call.after, call.usual_namespace)
    word = "approved" if approves else "denied"
    for _, live in resolve_objects(world, session, call, NOTHING):
        if not isinstance(live, Unsimulated) or live.actual_kind != KIND:
            raise CommandError("error: can only approve or deny a CertificateSigningRequest")
        status = _status(world, live, approves, call.on("force"))
        patch = Patch("merge", {"status": status}, subresource="status")
        try_plan_patch(world, session, call, live, patch, word, unchanged=word)


def _status(world: World, live: Unsimulated, approves: bool, forces: bool) -> dict[str, Any]:
    """Return the status of a request that has been decided about."""
    sort, verb = ("Approved", "approve") if approves else ("Denied", "deny")
    known = (live.rest.get("status") or {}).get("conditions") or []
    if forces:
        known = []
    if any(each.get("type") == sort for each in known):
        return dict(live.rest["status"])
    if known:
        raise CommandError(
            f"error: certificate signing request {live.metadata.name} is already "
            f"{str(known[0].get('type')).lower()}"
        )
    now = world.calendar.rfc3339(world.now)
    condition = {
        "type": sort,
        "status": "True",
        "reason": "KubectlApprove" if approves else "KubectlDeny",
        "message": f"This CSR was {sort.lower()} by kubectl certificate {verb}.",
        "lastUpdateTime": now,
        "lastTransitionTime": now,
    }
    status: dict[str, Any] = {"conditions": [condition]}
    signer = str((live.rest.get("spec") or {}).get("signerName") or "")
    if approves and signer.removeprefix("kubernetes.io/") in SIGNERS:
        status["certificate"] = base64.b64encode(_issued(world, live).encode()).decode()
    return status


def _issued(world: World, live: Unsimulated) -> str:
    spec = live.rest.get("spec") or {}
    paper = signing.parse_csr(str(spec.get("request") or ""))
    if paper is None:
        # Labs of earlier releases took any text for a request.
        return f"-----BEGIN CERTIFICATE-----\n({live.metadata.name})\n-----END CERTIFICATE-----\n"
    lasts = min(int(spec.get("expirationSeconds") or YEAR), YEAR)
    earlier = BACKDATED if lasts * SECOND >= SHORT else 0
    validity = (world.now - BACKDATED, world.now - earlier + lasts * SECOND)
    serial = world.dice.roll("certificate", live.metadata.uid)
    return signing.issue_certificate(
        paper, spec.get("usages") or (), world.calendar, validity, serial
    )
