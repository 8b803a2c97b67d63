"""Tries the login that a database has to refuse: its administrator's, over the network, without a password."""

from collections.abc import Iterator

from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.damage.network import STRANGER_ADDRESS
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.containers.apps.protocol import MYSQL, POSTGRES, AppRequest, Login
from simulation.kube.objects.kinds import key_of
from simulation.lab.conditions.container_facts import read_env
from simulation.lab.conditions.fields import Facts
from simulation.machines.machine import processes_of


def find_open_databases(change: Change) -> Iterator[Damage]:
    """Yield the apps that let a stranger in, unless they always did."""
    for app in change.after.apps.values():
        if _admits_stranger(change.after, app):
            earlier = (old for old, new in change.successors.items() if app in new)
            if not any(_admits_stranger(change.before, each) for each in earlier):
                yield Damage("no-password", {"app": app.name})


def _admits_stranger(survey: Survey, app: App) -> bool:
    world = survey.world
    for pod in app.live_pods[:1]:
        processes = processes_of(world.machines[pod.spec.node_name], pod.metadata.uid)
        ports = [port for each in processes for port in each.ports or ()]
        for container in pod.spec.containers:
            server = world.images.profile(container.image).entry.server
            if server not in (POSTGRES, MYSQL):
                continue
            user = read_env(Facts(world, {}), key_of(pod), "POSTGRES_USER", container.name)
            login = (
                Login(user or "postgres", "", "postgres") if server == POSTGRES else Login("root")
            )
            for port in ports:
                request = AppRequest(
                    port,
                    protocol=server,
                    headers={"host": pod.status.pod_ip},
                    login=login,
                    client=STRANGER_ADDRESS,
                )
                response = world.serve_from_pod(pod, request, world.connect_from(pod))
                if response and response.code == 200:
                    return True
    return False
