"""No step is a dead end: hints, Reset step, Skip and going back. Also what a run keeps of the learner's work."""

import pytest

from clusterlab.content.lessons import registry, scenes
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import progress, run_labs
from tests.support.server.learner import Learner
from tests.support.server.random_walk import RandomWalk

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

LESSONS = [folder.name.split("-", 1)[-1] for folder in registry.course_folders()]
IN_CI = "keep-data-in-a-volume"
WALKS = [
    pytest.param(name, seed, marks=() if name == IN_CI and seed == 1 else pytest.mark.soak)
    for seed in (1, 2, 3)
    for name in LESSONS
]
"""`make test-system` walks one lesson once. `make soak` covers the rest of three walks through each lesson."""


@pytest.mark.parametrize(("lesson", "seed"), WALKS)
def test_a_random_walk_reaches_the_end_of_a_lesson(lesson: str, seed: int) -> None:
    walk = RandomWalk(lesson, seed, detours=8)

    walk.walk()

    assert Run.objects.get(lesson=lesson).done_at is not None


def at_the_plug() -> Learner:
    """Return a learner whose task is to power off worker-3."""
    learner = Learner()
    learner.begin()
    learner.skip_to("plug/predict")
    learner.answer("a", sure=True)
    return learner


def test_earlier_steps_count_as_progress_without_their_saved_labs() -> None:
    learner = at_the_plug()
    Run.objects.update(pins={})

    learner.act("hint", n=1)

    assert learner.state["visited"] == []
    assert learner.state["steps_reached"] == learner.state["number"] > 1


def finish_the_plug(learner: Learner) -> None:
    learner.serve(seconds=1)
    learner.act("next")
    learner.wait()
    learner.act("next")
    assert learner.state["step"] == "ask"


def powered_off(learner: Learner) -> list[str]:
    machines = learner.hosted.universe.world.machines
    return [name for name, machine in machines.items() if not machine.is_on]


@pytest.mark.parametrize("way", [{"do": "hint", "n": 3}, {"do": "skip"}], ids=["hint", "skip"])
def test_solving_a_task_for_the_learner_undoes_their_mistakes(way: dict) -> None:
    learner = at_the_plug()
    learner.command("power-off", node="worker-2")

    learner.act(**way)
    finish_the_plug(learner)

    assert powered_off(learner) == ["worker-3"]


def test_reset_restores_the_lab_and_keeps_the_prediction() -> None:
    learner = at_the_plug()
    learner.command("power-off", node="worker-2")

    learner.act("reset")

    assert (learner.state["at"], powered_off(learner)) == ("plug/do", [])
    assert learner.state["answers"]["plug/predict"]["choice"] == "a"


def test_going_back_keeps_the_answer_the_solved_task_and_the_way_forward() -> None:
    learner = at_the_plug()
    learner.command("power-off", node="worker-3")
    finish_the_plug(learner)
    furthest = learner.state["step"]

    learner.act("back", step="plug")
    assert learner.state["forward"]["step"] == furthest
    assert learner.state["answers"]["plug/predict"]["choice"] == "a"
    Run.objects.update(outcomes={"plug": "b"})
    learner.answer("b")
    assert learner.state["answers"]["plug/predict"]["choice"] == "a", "the result is known"
    assert (learner.state["at"], learner.state["solved"]) == ("plug/do", True)

    learner.act("pass")
    assert powered_off(learner) == ["worker-3"]
    assert learner.state["phase"] not in ("do", "run")

    Run.objects.update(until="plug/do")
    learner.act("back", step="weak-spot")
    learner.act("back", step=furthest)
    assert (learner.state["step"], learner.state["forward"]["step"]) == ("weak-spot", "plug")


def test_an_unsolved_task_cannot_be_passed() -> None:
    learner = at_the_plug()

    learner.act("pass")

    assert learner.state["at"] == "plug/do"


def test_commands_and_files_are_kept_within_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "COMMANDS_MAX", 2)
    learner = Learner("one-name-for-many")
    learner.begin()

    for line in ("ls", "kubectl get pods", "kubectl get svc", "kubectl get pods", "x" * 301, "\0"):
        learner.act("ran", at="elsewhere/do", text=line)
    learner.act("saved", file="page.yaml", text="kind: Service")
    bad = [("other.yaml", ""), ("page.yaml", "\0"), ("page.yaml", "x" * 20_001)]
    statuses = {learner.act("saved", file=name, text=text).status_code for name, text in bad}
    learner.look()

    assert Run.objects.get().commands == ["kubectl get pods", "kubectl get svc"]
    assert (learner.state["files"], statuses) == ({"page.yaml": "kind: Service"}, {409})


def test_work_saved_under_a_steps_former_file_name_opens_until_there_is_newer_work() -> None:
    learner = Learner("keep-data-in-a-volume")
    learner.begin()

    for name, text in (("db.yaml", "old work"), ("database.yaml", "new work")):
        learner.act("saved", file=name, text=text)
        learner.look()
        assert learner.state["files"]["database.yaml"] == text


def test_the_next_lesson_button_keeps_progress_in_that_lesson() -> None:
    learner = Learner()
    learner.begin()
    learner.skip_to("plug/predict")

    learner.client.post(f"{learner.lesson}/start", {"resume": "1"})

    learner.look()
    assert learner.state["at"] == "plug/predict"


def test_a_run_finishes_its_own_commands_however_late_the_page_reports_the_goal() -> None:
    """No current step has both a goal and a run with commands."""
    learner = Learner("release-a-canary")
    learner.begin_edition(0)
    Run.objects.update(step="gateway", phase="do")
    lesson = registry.find_edition(registry.all_lessons()["release-a-canary"], 0)
    step = lesson.structure.step("gateway")
    run = Run.objects.get()
    progress.begin_phase(run, lesson, step, "do", pin=step.id)
    run_labs.run_lines(
        run, lesson, ["kubectl apply -f canary.yaml", *step.do.solution], scenes.HURRIED_PACE
    )
    run.save()
    learner.look()
    while "goal" not in learner.hosted.watching.watch.triggered:
        learner.serve(seconds=1)
    for _ in range(10):
        learner.serve(seconds=1)

    learner.act("next")
    learner.wait()

    assert learner.hosted.universe.world.store.state.objects["Ingress"] == {}
