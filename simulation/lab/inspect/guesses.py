"""The inspector's list of what the lab guesses about an unknown app, and what its annotations say instead."""

from simulation.formats.quantities import format_binary_si
from simulation.kernel.records import Json
from simulation.kube import doubts
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.rules import app_description
from simulation.kube.rules.app_description import NONE, PREFIX, VARIABLE
from simulation.kube.rules.container_process import memory_budget
from simulation.kube.rules.serving_container import server_of
from simulation.kube.store.descriptions import described_fields
from simulation.kube.world import World
from simulation.lab.workloads import Workload, is_top_level

SERVING_KINDS = ("DaemonSet", "Deployment", "Pod", "ReplicaSet", "StatefulSet")


def describe_guesses(world: World, obj: AnyObject) -> Json | None:
    """Return each guess as the annotation that would confirm it. Only a top-level workload has any."""
    if not is_top_level(world.store, obj):
        return None
    workload = Workload(world.store, obj)  # type: ignore[arg-type]
    if not app_description.find_unknown_app(workload.template.spec, world.images):
        return None
    started = (each for each in workload.pods if each.status.phase == "Running")
    pod = max(started, key=lambda each: each.metadata.creation_timestamp or 0, default=None)
    app = pod and app_description.find_unknown_app(pod.spec, world.images)
    if not pod or not app:
        return None
    profile = world.images.profile(app.image)
    others = {p.container_port for e in pod.spec.all_containers if e is not app for p in e.ports}
    ports = (*doubts.declared_ports(world, pod), *app_description.list_probed_ports(app))
    needs = [each.address for each in doubts.guess_needs(world, pod)]
    env, _ = doubts.settings_of(world, pod, app)
    # A variable's name stays right when a release changes its value.
    names = (
        e.variable if e.variable in env and VARIABLE.fullmatch(e.variable) else e.text
        for e in needs
    )
    guesses = (
        ", ".join(dict.fromkeys(str(each) for each in ports if each not in others)),
        ", ".join(dict.fromkeys(names)) or NONE,
        f"{profile.ready_after}ms",
        format_binary_si(profile.memory_under(memory_budget(pod, app))),
        # The container that serves the requests may be a known one, such as a proxy.
        str(world.images.profile(server_of(pod).image).capacity_rps),
    )
    described = described_fields(world.store, pod)
    return {
        "image": app.image,
        "fields": [
            {
                "name": name,
                "annotation": PREFIX + name,
                "guess": guess,
                "value": described.get(name),
            }
            for name, guess in zip(app_description.PARSERS, guesses, strict=True)
        ],
        "hosts": [*dict.fromkeys(each.address.text for each in doubts.list_needs(world, pod))],
    }
