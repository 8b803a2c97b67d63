"""Dispatch tables for verbs that run as a session: how each plans its writes and what it waits for."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from simulation.kube.objects.kinds import key_of
from simulation.kubectl.commands import (
    applying,
    attaching,
    certificates,
    changing,
    debugging,
    editing,
    forwarding,
    kubeconfig,
    logs,
    patching,
    proxying,
    reconciling,
    remote,
    removing,
    rollouts,
    setting,
    waiting,
    watching,
)
from simulation.kubectl.commands.create import making
from simulation.kubectl.commands.session import STDERR, Session, WaitTarget
from simulation.kubectl.grammar.parse import Call

if TYPE_CHECKING:
    from simulation.kube.world import World

Plan = Callable[["World", Session, Call], None]


def _follow(world: "World", session: Session, call: Call) -> None:
    output = logs.logs(world, call)
    if output.stderr:
        session.say(world.now, output.stderr, STDERR)
    if output.stdout:
        session.say(world.now, output.stdout)
    session.aims = [
        WaitTarget("Pod", key_of(each), each.metadata.uid) for each in logs.select_pods(world, call)
    ]
    session.goal = "followed"


def _look_recreated(world: "World", session: Session, call: Call) -> bool:
    """Tell whether what `replace --force` deleted is gone; then plan what comes in its place."""
    if not waiting.poll_deleted(world, session, call):
        return False
    session.goal = ""
    applying.recreate(world, session, call)
    return True


PLANNERS: dict[str, Plan] = {
    "annotate": changing.annotate,
    "apply": applying.apply,
    "attach": remote.plan_attach,
    "auth reconcile": reconciling.reconcile,
    "certificate approve": certificates.approve_or_deny,
    "certificate deny": certificates.approve_or_deny,
    "cordon": changing.cordon,
    "create": applying.create,
    "debug": debugging.plan_debug,
    "delete": removing.delete,
    "diff": setting.diff,
    "drain": removing.drain,
    "edit": editing.edit,
    "events": watching.watch_events,
    "get": watching.watch,
    "label": changing.label,
    "logs": _follow,
    "patch": patching.patch,
    "port-forward": forwarding.start_port_forward,
    "proxy": proxying.start_proxy,
    "replace": applying.replace,
    "rollout pause": rollouts.pause_or_resume,
    "rollout restart": rollouts.restart,
    "rollout resume": rollouts.pause_or_resume,
    "rollout status": waiting.rollout_status,
    "rollout undo": rollouts.undo,
    "scale": changing.scale,
    "set env": setting.set_env,
    "set image": changing.set_image,
    "set resources": setting.set_resources,
    "set selector": setting.set_selector,
    "set serviceaccount": setting.set_service_account,
    "set subject": setting.set_subject,
    "taint": changing.taint,
    "uncordon": changing.cordon,
    "wait": waiting.wait,
    **dict.fromkeys(kubeconfig.CONFIG_MODIFIERS, kubeconfig.modify_config),
    **dict.fromkeys(making.GENERATORS, making.plan_create),
}

READING_VERBS = (
    "attach", "diff", "events", "get", "logs", "port-forward", "proxy", "rollout status", "wait", *kubeconfig.CONFIG_MODIFIERS,
)  # fmt: skip
MUTATING_VERBS = tuple(verb for verb in PLANNERS if verb not in READING_VERBS)
"""Verbs that request a change. The story reports when one is sent and when it fails."""

WRITE_FIRST_VERBS = ("create", "delete", "run", "scale", "replace")
"""Verbs whose first request is a write: without a quorum they fail after seconds instead of
hanging for a minute."""

CONTINUE_ON_ERROR_VERBS = ("apply", "create", "replace")
"""Verbs that go through all manifests and print errors at the end (apply.go: Run,
resource.ContinueOnErrorVisitor)."""

GOALS = {
    **waiting.GOALS,
    **watching.GOALS,
    attaching.ATTACHED: attaching.poll_attached,
    "drained": removing.poll_drain,
    forwarding.GOAL: forwarding.poll_port_forward,
    proxying.GOAL: proxying.poll_proxy,
    "recreated": _look_recreated,
}
