"""Check: runs the task prover on an author's files, and says what is wrong and where."""

from collections.abc import Callable, Iterator

import yaml
from django.utils.translation import get_language, gettext
from msgspec.structs import replace

from clusterlab.authoring import limits
from clusterlab.content import variants
from clusterlab.content.files import TASK_FILE, MemoryFolder
from clusterlab.content.lessons.lab_setup import LOCAL_FILE_PREFIX
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks import proof
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.schema import AUTHORED, Definition, Task
from clusterlab.content.texts import to_plain_text
from clusterlab.content.yaml_reader import YamlReader
from clusterlab.runtime.labs.image_files import school_images
from simulation.formats.yaml_loader import LoadError, load_values
from simulation.kernel.budget import charge_value, use_budget
from simulation.lab.setup.school_images import with_school_images
from simulation.raft.limits import MEMBERS_MAX

UNTOUCHED, SOLUTION = ("checks",), ("solution",)
Outcome = tuple[list[Problem], Task | None]
"""A task's problems, and its last variant if there are none."""


def find_problems(folder: MemoryFolder, before_trial: Callable[[], None]) -> Outcome:
    """Test each variant of a task, until one has problems."""
    try:
        problems, proved = _prove(folder, before_trial)
    except InvalidContent as invalid:
        problems, proved = invalid.problems, None
    return [each._replace(file=each.file.rpartition("/")[2]) for each in problems], proved


def _prove(folder: MemoryFolder, before_trial: Callable[[], None]) -> Outcome:
    files = dict(folder.files)
    _require_bounded_yaml(TASK_FILE, files.get(TASK_FILE, ""))
    reader, general = read_definition(folder)
    _require_bounded_variables(reader, general, files)
    _require_small_cluster(reader, general.lab.workers, general.lab.control_plane)
    for seed, picked in enumerate(cover_variables(general), 1):
        for path in (general.lab.scenario, general.lab.adds):
            name = variants.fill(path, picked).removeprefix(LOCAL_FILE_PREFIX)
            _require_bounded_yaml(name, variants.fill(files.get(name, ""), picked))
        task = load_task(folder, seed, AUTHORED, picked)
        cluster = yaml.safe_load(task.scenario)
        workers = sum(int(each.get("count", 1)) for each in cluster.get("workers", ()))
        _require_small_cluster(reader, workers, len(cluster.get("controlPlane", ())))
        task = replace(task, scenario=with_school_images(task.scenario, school_images()))
        variant = ", ".join(f"{name}={value[:30]}" for name, value in picked.items())
        grades: dict[proof.Place, Grade] = {}
        for trial, text in proof.find_mistakes(task, grades, before_trial):
            for place, sentence in _explain(task, trial, text, grades.get(trial)):
                reader.wrong(f"{sentence}\n({variant})" if variant else sentence, *place)
        if reader.problems:
            return reader.problems, None
    return [], task


def cover_variables(general: Definition) -> Iterator[dict[str, str]]:
    """Yield the fewest variants that include every case, and every value of every choice."""
    cases = general.cases or [{}]
    for index in range(max([len(cases), *map(len, general.choices.values())])):
        choices = {name: [values[index % len(values)]] for name, values in general.choices.items()}
        yield variants.pick_variables([cases[index % len(cases)]], choices, 0, "")


def _explain(
    task: Task, trial: proof.Place, text: str, grade: Grade | None
) -> Iterator[tuple[proof.Place, str]]:
    """Describe the two common mistakes in terms of the author's checks. Others keep the prover's words."""
    if grade is None or trial not in (UNTOUCHED, SOLUTION):
        yield trial, text.strip()
        return
    for check in describe_checks(task, grade, get_language()):
        if trial == UNTOUCHED and check["passed"] and check["points"]:
            message = gettext(
                "“{expected}” This already passes at the start. Make it stricter, or give it 0 points to require that it stays true."
            )
        elif trial == SOLUTION and not check["passed"]:
            message = gettext("“{expected}” Your solution doesn’t pass this check. {found}")
        else:
            continue
        texts = {key: to_plain_text(check[key]) for key in ("expected", "found")}
        yield ("checks", check["id"]), message.format(**texts)
    if failed := text.partition("\n    $ ")[2]:
        yield trial, f"$ {failed.strip()}"


def _require_bounded_yaml(name: str, text: str) -> None:
    """The task loader trusts its files, so limit their nesting and aliases first."""
    try:
        with use_budget():
            charge_value(load_values(text))
    except LoadError as error:
        raise InvalidContent([Problem(name, error.problem.line, error.problem.text)]) from None


def _require_bounded_variables(
    reader: YamlReader, general: Definition, files: dict[str, str]
) -> None:
    values = [(name, each) for name, listed in general.choices.items() for each in listed]
    values += [pair for case in general.cases for pair in case.items()]
    longest: dict[str, int] = {}

    def length(text: str) -> int:
        return len(text) + sum(longest.get(each, 0) for each in variants.PLACEHOLDER.findall(text))

    # The second round covers the variables inside other variables.
    for _ in range(2):
        longest = dict(sorted((name, length(text)) for name, text in values))
    if sum(map(length, [repr(general), *files.values()])) > limits.EXPANDED_CHARACTERS_MAX:
        reader.wrong(
            gettext("The variables make this task too large. Shorten their values."), "choices"
        )
        raise InvalidContent(reader.problems)


def _require_small_cluster(reader: YamlReader, workers: int, control_plane: int) -> None:
    if not (0 <= workers <= limits.AUTHORED_WORKERS_MAX and 0 <= control_plane <= MEMBERS_MAX):
        message = gettext("Use up to {workers} workers and {members} control plane nodes.")
        reader.wrong(
            message.format(workers=limits.AUTHORED_WORKERS_MAX, members=MEMBERS_MAX), "lab"
        )
        raise InvalidContent(reader.problems)
