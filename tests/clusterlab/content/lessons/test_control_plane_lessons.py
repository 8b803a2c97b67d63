"""What lessons 5 and 6 rely on beyond their main solutions."""

import pytest
from msgspec.structs import replace

from clusterlab.content.lessons import registry
from clusterlab.content.lessons.proof import SEEDS, Playthrough

pytestmark = pytest.mark.slow


def test_the_recovery_ends_although_a_control_plane_node_stays_off() -> None:
    lesson = registry.find_edition(registry.all_lessons()["nobody-left-to-decide"], 0)
    step = lesson.structure.step("back")
    solution = [
        *(f"power-off {node}" for node in ("cp-3", "worker-2")),
        # Long enough for both to be marked NotReady.
        "wait 70s",
        "kubectl scale deployment web --replicas=8",
        "power-on worker-2",
    ]
    step = replace(step, do=replace(step.do, solution=solution, also=[], half={}))
    structure = replace(lesson.structure, steps=[step])
    played = Playthrough(replace(lesson, structure=structure, languages=()), SEEDS[0])

    played.play()

    assert played.problems == []


def test_the_leader_starts_in_the_smaller_building() -> None:
    lesson = registry.all_lessons()["why-three-not-four"]
    structure = replace(lesson.structure, steps=[lesson.structure.step("uneven")])
    leaders = {}

    def visit(lab, step, phase, stop):
        leaders[phase] = lab.world.consensus.leader()

    Playthrough(replace(lesson, structure=structure, languages=()), SEEDS[0], visit).play()

    assert leaders["predict"] in ("cp-1", "cp-2")
    assert leaders["after"] in ("cp-3", "cp-4", "cp-5")
