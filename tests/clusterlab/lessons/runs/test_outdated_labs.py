"""A stored lab without a CPU limit can't show an overload, so a step that needs one starts again in a new lab."""

import re
from unittest import mock

import pytest

from clusterlab.content.lessons.loader import lesson_scenario
from clusterlab.content.lessons.registry import all_lessons, editions, find_edition
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.outdated_labs import OVERLOADS
from simulation.lab.lab import Lab
from tests.support.server.learner import Learner
from tests.support.server.lesson_steps import at_task, solve_until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

MANIFEST, HELM = "apply-a-manifest", "helm-says-deployed"


def in_stored_lab(lesson: str, step: str, edition: int) -> Learner:
    """Return a learner at a task, in a lab whose pods can use their node's spare CPU."""
    files = find_edition(all_lessons()[lesson], edition).files
    unlimited = re.sub(r"(?m)^.*cpu: 1[35]0m.*\n", "", files["lab.yaml"])
    with mock.patch.dict(files, {"lab.yaml": unlimited}), mock.patch.dict(OVERLOADS, clear=True):
        return at_task(lesson, step, edition)


def is_overloaded(lab: Lab) -> bool:
    return any("overloaded" in e.rates.failed for e in lab.world.traffic.state.routes.values())


def test_a_learner_keeps_their_lab_until_a_step_needs_the_overload() -> None:
    learner = in_stored_lab(HELM, "lose", 1)
    stored = learner.state["lab"]["id"]

    learner.look()
    assert learner.state["lab"]["id"] == stored
    solve_until(learner, "file/do")

    assert is_overloaded(learner.hosted.universe)


@pytest.mark.parametrize("edition", [0, 1])
def test_a_returning_learner_restarts_the_step_with_their_answers_files_and_credit(
    edition: int,
) -> None:
    learner = in_stored_lab(MANIFEST, "reapply", edition)
    learner.type("echo mine > notes.txt")
    answers, credit = {"drift/predict": {"choice": "a", "sure": True}}, {"drift": ["solved", 1]}
    Run.objects.update(answers=answers, task_outcomes=credit)

    learner.look()

    run = Run.objects.get()
    assert (run.step, run.answers, run.task_outcomes) == ("reapply", answers, credit)
    assert learner.state["file_copies"]["notes.txt"] == "mine\n"
    learner.skip_to("reapply/do")
    solve_until(learner, "reapply/after")
    assert is_overloaded(learner.hosted.universe)


@pytest.mark.parametrize("name", OVERLOADS)
def test_a_new_lab_of_any_edition_is_never_outdated(name: str) -> None:
    limit, steps = OVERLOADS[name]
    found = list(editions(all_lessons()[name]))

    assert all(limit in lesson_scenario(each, each.structure.lab) for each in found)
    assert steps <= {step.id for each in found for step in each.structure.steps}
