"""Proves that each job can be done from a shop that isn't the known good one, and that its night shows in both."""

from collections.abc import Callable, Iterator

from clusterlab.content.files import TASK_FILE
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.problems import Problem
from clusterlab.content.tasks import proof
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.shop_file import (
    CHANGES_FILE,
    SHOP_FILE,
    merge_manifests,
    with_shop,
)
from clusterlab.content.week.proof import find_night_mistakes

OTHER_FILE = "generated.yaml"
"""Another solution of the first job, with other settings, probes and port names."""


def build_other_shop(jobs_done: int) -> str:
    """Return the manifests of a learner who solved the first job in their own way, and then went on."""
    first, *later = (all_tasks()[name] for name in SHOP_JOB_NAMES[:jobs_done])
    shop = first.files[OTHER_FILE]
    for task in later:
        shop = merge_manifests(shop, task.files[CHANGES_FILE])
    return shop


def find_mistakes(name: str) -> Iterator[str]:
    """Describe what's wrong with a job. The task's own proof covers the known good files."""
    task = all_tasks()[name]
    solved = build_other_shop(task.shop_job)
    task = with_shop(task, build_other_shop(task.shop_job - 1) if task.shop_job > 1 else "")
    lines = [f"cat > {SHOP_FILE} <<'END'\n{solved}\nEND"]
    grade, _ = proof.try_commands(task, proof.open_task(task), lines)
    for check, result in grade.checks.items():
        if not result.passed:
            yield f"Another learner's shop fails {check} ({result.found}): {result.values}"
    for shop in ("", solved):
        yield from find_night_mistakes(name, 1, shop)


def prove_shop_job(name: str, say: Callable[[str], None]) -> list[Problem]:
    """Prove a job's place in the course, and return what's wrong."""
    problems = [Problem(f"{name}/{TASK_FILE}", 0, text) for text in find_mistakes(name)]
    if not problems:
        say("  passed       from another learner's shop, and its night shows in both shops")
    return problems
