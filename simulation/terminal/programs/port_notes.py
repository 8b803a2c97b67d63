"""Warns when a request may only have succeeded because of what the simulator assumed."""

from msgspec import UNSET

from simulation.containers.apps.protocol import HTTP, SERVER_ERROR
from simulation.kernel.messages import message, phrase
from simulation.kube.doubts import declared_ports, find_doubts
from simulation.kube.kubelet.pod_state import image_of
from simulation.kube.kubelet.programs.apps import find_listener
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.network.hops import Trace
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.machines.machine import OTHER_PORTS, listens_on


def port_note(world: World, trace: Trace) -> str:
    """Return a note if there's a doubt about an unknown app, or if its port was assumed to be open."""
    if trace.code >= SERVER_ERROR:
        return ""
    for each in trace.calls:
        if each.call.request.protocol == HTTP and (note := port_note(world, each.trace)):
            return note
    pod = world.store.get(Pod, trace.pod) if trace.code and trace.port else None
    listener = find_listener(world, pod, trace.port) if pod is not None else None
    if pod is None or listener is None:
        return ""
    if doubt := next(find_doubts(world, pod, [trace.port]), None):
        return message("may-fail", doubt=phrase(doubt.key, **doubt.params)) + "\n"
    _, run, container = listener
    image = image_of(run, container)
    is_unknown = container.script is not UNSET or world.images.profile(image).is_assumed
    is_guess = listens_on(current_behavior(world.images, run, container).ports, OTHER_PORTS)
    if not is_unknown or not is_guess or trace.port in declared_ports(world, pod):
        return ""
    return message("port-assumed-open", image=image, port=trace.port) + "\n"
