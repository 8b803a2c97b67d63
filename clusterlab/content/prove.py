"""Lesson tester: `python -m clusterlab.lessons.prove [FOLDER ...]`.

Loads each lesson, alert or task, lints its text, and plays it on the engine. Without arguments, it tests
everything that is bundled. It prints a line for each check that passes, and the file and line of each problem.
"""

import os
from collections.abc import Callable
from pathlib import Path

from clusterlab.content.alerts.proof import find_causes, prove_alerts
from clusterlab.content.alerts.registry import ALERTS_DIR
from clusterlab.content.challenges import practice
from clusterlab.content.challenges.proof import prove_challenge, solve_challenge, visit_challenge
from clusterlab.content.control_proof import ControlCheck
from clusterlab.content.files import CAUSE_FILE, TASK_FILE
from clusterlab.content.lessons import archive, hands_on, lint, proof, registry, visibility
from clusterlab.content.lessons.loader import COURSE, Lesson
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.lessons.schema import Step
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.sheets.proof import prove_classes
from clusterlab.content.sheets.registry import FOLDER as CLASSES_DIR
from clusterlab.content.tasks.proof import prove_task
from clusterlab.content.tasks.registry import TASKS_DIR, task_folders
from clusterlab.content.week.proof import SEEDS as WEEK_SEEDS
from clusterlab.content.week.proof import prove_week
from clusterlab.content.week.registry import WEEK_DIR
from clusterlab.content.week.shop_job_proof import prove_shop_job
from simulation.lab.lab import Lab

Say = Callable[[str], None]


def prove(folder: Path, say: Say) -> list[Problem]:
    """Prove one lesson; say what is proved, and return what is wrong."""
    try:
        lesson = registry.load_folder(folder)
    except InvalidContent as mistakes:
        say(f"\n{folder.name}")
        return mistakes.problems
    if archive.parse_name(folder):
        say(f"\n{folder.name}")
        problems = _play_main_path(lesson)
        if not problems:
            say("  archived     its main path plays to the end")
        return problems
    titles = " · ".join(lesson.words[language].title for language in lesson.languages)
    say(f"\n{lesson.number or folder.name} {titles}")
    problems = list(lint.lint_lesson(lesson))
    if not problems:
        alike = "" if lesson.only_in else "both languages match, "
        say(f"  text         {alike}within the length limits")
    try:
        problems += prove_challenge(lesson, say) + _play(lesson, say)
    except InvalidContent as mistakes:
        problems += mistakes.problems
    if not problems:
        say(f"  passed       with seeds {' and '.join(map(str, proof.SEEDS))}")
    return problems


def _play(lesson: Lesson, say: Say) -> list[Problem]:
    problems: list[Problem] = []
    pictures, controls = visibility.PictureCheck(lesson), ControlCheck(lesson)

    def visit(lab: Lab, step: Step, phase: str, stop: str) -> None:
        pictures.visit(lab, step, phase, stop)
        controls.visit(lab, step, phase)

    for seed in proof.SEEDS:
        played = proof.Playthrough(lesson, seed, visit)
        played.play()
        problems += played.problems
        if seed == proof.SEEDS[0]:
            for step, told in played.told.items():
                say(f"  {step:<12} " + ", ".join(told))
    visit_challenge(lesson, visit)
    problems += controls.problems
    former = registry.find_edition(lesson, archive.FORMER_EDITION)
    # Archived editions are proved separately.
    if former.edition == archive.FORMER_EDITION and not archive.parse_name(former.folder):
        for each in _play_main_path(former):
            problems.append(Problem(each.file, each.line, f"In the former edition: {each.text}"))
    active, total = hands_on.count_screens(lesson)
    say(
        f"  hands on     the learner decides or writes on {active} of {total} screens ({active / max(total, 1):.0%})"
    )
    errors, warnings = _check_course_rules(lesson, pictures.problems)
    for problem in warnings:
        say(f"  warning      {problem}")
    if not pictures.problems:
        say("  pictures     show everything that the text names or highlights")
    return problems + errors


def _check_course_rules(
    lesson: Lesson, unseen: list[Problem]
) -> tuple[list[Problem], list[Problem]]:
    """Return the errors and the warnings. `unseen` has what the lesson's pictures leave out."""
    # A school's lesson that passed on an earlier release has to keep passing.
    if lesson.source != COURSE:
        return [], unseen
    return [*unseen, *hands_on.find_problems(lesson), *practice.find_problems(lesson)], []


def _play_main_path(edition: Lesson) -> list[Problem]:
    """Check that someone who started a lesson before its rewrite can still finish it."""
    if not proof.SEEDS:
        return []
    played = proof.Playthrough(proof.without_alternatives(edition), proof.SEEDS[0])
    played.play()
    return played.problems + solve_challenge(edition)


def folders_of(path: Path) -> list[Path]:
    """Return the lesson, cause and task folders at a path. Raise InvalidContent if there are none."""
    if path in (WEEK_DIR, CLASSES_DIR) or (archive.parse_name(path) and path.is_file()):
        return [path]
    if causes := find_causes(path):
        return causes
    found = [*registry.find_lesson_folders(path), *archive.folders(path), *task_folders(path)]
    if not found:
        raise InvalidContent(
            [Problem(str(path), 0, 'The folder is empty. Create a lesson with "lesson new".')]
        )
    return found


def _prove_folder(folder: Path, say: Say, seeds: int) -> list[Problem]:
    if folder == CLASSES_DIR:
        return prove_classes(say)
    if folder == WEEK_DIR:
        return prove_week(say, range(1, seeds + 1) if seeds else WEEK_SEEDS)
    if (folder / TASK_FILE).is_file():
        is_job = folder.parent == TASKS_DIR and folder.name in SHOP_JOB_NAMES
        return prove_task(folder, say, seeds) or (
            prove_shop_job(folder.name, say) if is_job else []
        )
    return prove(folder, say)


def report(arguments: list[str], say: Say = print, seeds: int = 0) -> bool:
    """Test the content of some folders, or everything bundled. Print the results, and return whether any failed."""
    try:
        folders = [each for name in arguments for each in folders_of(Path(name).resolve())]
    except InvalidContent as mistakes:
        say(str(mistakes))
        return True
    bundled = [
        *registry.course_folders(),
        *archive.folders(registry.COURSE_DIR),
        *find_causes(ALERTS_DIR),
        *task_folders(TASKS_DIR),
        WEEK_DIR,
        CLASSES_DIR,
    ]
    found: dict[Path, list[Problem]] = {}
    causes = []
    for folder in folders or bundled:
        if (folder / CAUSE_FILE).is_file():
            causes.append(folder)
        else:
            found[folder] = _prove_folder(folder, say, seeds)
    if causes:
        found[ALERTS_DIR] = prove_alerts(causes, say, seeds)
    wrong = [problem for problems in found.values() for problem in problems]
    if not wrong:
        say(f"\nAll {len(found)} passed." if len(found) > 1 else "\nAll checks passed.")
        return False
    say("")
    for folder, problems in found.items():
        for problem in problems:
            file = os.path.relpath(folder.parent / problem.file)
            say(str(Problem(file, problem.line, problem.text)))
    count = "1 problem" if len(wrong) == 1 else f"{len(wrong)} problems"
    say(f"\nFound {count}.")
    return True
