"""In every bundled cluster, customers never go through the control plane."""

from collections.abc import Iterator

import pytest

from clusterlab.content.alerts.registry import list_alerts, load_case
from clusterlab.content.challenges.loader import load_challenge
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.lessons.registry import all_lessons, editions
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.week.registry import the_week
from simulation.formats import scenario_yaml
from simulation.kube.objects.pod import Pod
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.script import SEED
from tests.support.cases import soak_after

SHARES = 8


def bundled_scenarios() -> Iterator[tuple[str, str]]:
    for name in catalogue.names():
        yield name, catalogue.content_of(name)
    yield "week", the_week().scenario
    for name, task in all_tasks().items():
        yield name, task.scenario
    for alert in list_alerts():
        for cause in alert.causes:
            case = load_case(alert.name, cause.name, SEED)
            yield f"{alert.name}/{cause.name}", build_scenario(case.files, case.lab)
    for name, current in all_lessons().items():
        for lesson in editions(current):
            structure = lesson.structure
            for setup in filter(None, (structure.lab, *(step.lab for step in structure.steps))):
                yield name, build_scenario(lesson.files, setup)
            if structure.challenge_step:
                yield f"{name}/challenge", load_challenge(lesson, SEED).scenario


def guests_of_control_plane(content: str) -> list[str]:
    """Return the pods on a new lab's control plane, except for its own and those that every node runs."""
    world = Lab.create(Genesis(SEED, "bundled", content, CREATED_AT)).world
    return [
        pod.metadata.name
        for pod in world.store.list(Pod)
        if pod.spec.node_name in world.control_plane()
        and not any(each.kind in ("Node", "DaemonSet") for each in pod.metadata.owner_references)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("share", soak_after(1, range(SHARES)))
def test_no_bundled_cluster_runs_a_proxy_a_name_server_or_an_app_on_its_control_plane(
    share: int,
) -> None:
    names = {content: name for name, content in bundled_scenarios()}
    guests = {
        name: found
        for content, name in list(names.items())[share::SHARES]
        # A settled scenario puts every Deployment's pods on workers, and takes long to create.
        if not scenario_yaml.load(content).get("settled")
        and (found := guests_of_control_plane(content))
    }
    assert guests == {}
