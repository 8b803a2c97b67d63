"""One stored cause gives the feedback in practice, the symptom in graded work, and the instructor's title."""

import pytest
from msgspec.structs import replace

from clusterlab.content.challenges.loader import challenge_folder
from clusterlab.content.lessons.registry import course_lessons
from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.cause_titles import TITLES, find_title
from clusterlab.content.tasks.causes import keep_symptoms, list_causes
from clusterlab.content.tasks.diagnosis import Mistake
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.schema import FOUND, MISPLACED, MISSING
from clusterlab.content.texts import to_plain_text
from simulation.chaos.sentences import SENTENCES
from simulation.kernel.reasons import Reason
from simulation.lab.problem_reasons import PROBLEMS
from tests.support.cause_laws import check_causes


@pytest.mark.slow
def test_every_bundled_cause_has_one_title_for_all_variants() -> None:
    challenges = map(challenge_folder, course_lessons().values())
    for folder in (*registry.task_folders(registry.TASKS_DIR), *challenges):
        task, codes = load_task(folder, 1, is_tested=True), set()
        for name, check in task.definition.checks.items():
            is_always_explained = "true" in check.near.values() or (
                check.survives and not check.expect
            )
            for found in (*check.near, *(() if is_always_explained else (FOUND,))):
                codes.add(f"{name}/{found}")
                check_causes(task, Grade(0, {name: CheckResult(False, found, {})}))
        for language, text in task.texts.items():
            assert set(text.mistakes) == codes, folder
            source = (folder / f"{language}.md").read_text("utf-8")
            assert "{" not in source.partition("## mistakes")[2], folder


def test_a_symptom_is_the_same_whatever_caused_it() -> None:
    for task in registry.all_tasks().values():
        for name, check in task.definition.checks.items():
            grades = [Grade(0, {name: CheckResult(False, e, {})}) for e in (FOUND, *check.near)]
            symptoms = {str(keep_symptoms(task, each)) for each in grades}
            assert len(symptoms) == 1 or (check.unchanged and not check.points), (task.name, name)


def test_an_object_in_the_wrong_namespace_is_only_missing_in_graded_work() -> None:
    job = {"kind": "Job", "name": "resize"}
    mistake = Mistake(MISPLACED, job | {"namespace": "default", "wanted": "shop"})
    grade = Grade(0, {"completed": CheckResult(False, "missing", {}, mistake)})

    shown = keep_symptoms(registry.all_tasks()["run-a-batch-job"], grade)

    assert shown.checks["completed"].mistake == Mistake(MISSING, job | {"namespace": "shop"})


def test_a_diagnosis_does_not_count_one_mistake_twice() -> None:
    task = registry.all_tasks()["roll-back-a-release"]
    problem = Reason(next(each for each in TITLES if each.startswith("problem-")))
    checks = {
        "complete": CheckResult(False, FOUND, {}, problem=problem),
        "revision": CheckResult(False, "unfinished", {}),
    }

    causes = list_causes(task, Grade(0, checks))

    assert len({to_plain_text(find_title(task, each.code, "en")) for each in causes}) == 1


def test_shared_titles_name_keys_that_the_engine_has() -> None:
    keys = [f"{each}-" for each in (*SENTENCES, *PROBLEMS)]
    for code in TITLES:
        if code.startswith(("chaos-", "problem-")):
            assert any(key.startswith(f"{code}-") for key in keys), code


def test_the_lab_finds_the_cause_in_a_task_without_near_misses() -> None:
    task = registry.find_task("fix-a-service", 1)
    checks = {"request": replace(task.definition.checks["request"], near={}, do=[])}
    texts = {language: replace(text, mistakes={}) for language, text in task.texts.items()}
    task = replace(task, definition=replace(task.definition, checks=checks), texts=texts)
    start = proof.open_task(task)

    for lines, word in (
        ([], "selector"),
        (task.definition.partial["selector-only"].do, "targetPort"),
    ):
        grade, _ = proof.try_commands(task, start, lines)
        (cause,) = list_causes(task, grade)
        assert word in to_plain_text(find_title(task, cause.code, "en"))
        assert cause.code not in str(keep_symptoms(task, grade))
