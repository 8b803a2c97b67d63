"""What the lab of a lesson begins with: a scenario of the engine or of the lesson's own, with what it adds."""

from collections.abc import Iterator

import yaml

from clusterlab.lessons.structure import Setup
from clusterlab.lessons.written import no_yaml
from simulation.kernel.calendar import Calendar
from simulation.kube.limits import WORKERS_MAX
from simulation.lab.setup.initial_world import create_world
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT

BESIDE = "./"
"""How the name of a file begins that lies beside the lesson."""
SEED = 7
"""Any will do: what cannot begin with one cannot with another."""


def scenario_of(files: dict[str, str], setup: Setup) -> str:
    """Return the content of the scenario that a lab begins with. files: those beside the lesson."""
    if setup.scenario.startswith(BESIDE):
        content = files[setup.scenario.removeprefix(BESIDE)]
    else:
        content = catalogue.content_of(setup.scenario)
    if setup.adds:
        content = catalogue.with_overlay(content, files[setup.adds.removeprefix(BESIDE)])
    if setup.control_plane:
        content = catalogue.with_control_plane(content, setup.control_plane)
    if setup.workers:
        content = catalogue.with_workers(content, setup.workers)
    return content


def problems_of(files: dict[str, str], setup: Setup) -> Iterator[tuple[str, int, str]]:
    """Tell what is wrong with the files that a lab would begin with: which, its line, and what."""
    names = [each.removeprefix(BESIDE) for each in (setup.scenario, setup.adds)]
    own = [name for name in names if name in files]
    for name in own:
        try:
            found = yaml.safe_load(files[name])
        except yaml.YAMLError as problem:
            yield name, *no_yaml(problem)
            return
        if not isinstance(found, dict):
            yield name, 1, 'Expected a mapping, such as "load: {shop.local/: 120}".'
            return
    if not own:
        return
    try:
        content = scenario_of(files, setup)
        workers = yaml.safe_load(content).get("workers", [])
        if sum(int(each.get("count", 1)) for each in workers) > WORKERS_MAX:
            yield own[-1], 1, f"Too many workers. Use at most {WORKERS_MAX}."
            return
        create_world(SEED, content, Calendar(CREATED_AT))
    except Exception as problem:
        # The engine takes its scenarios for right, and says in many ways that one is not.
        cause = f"{type(problem).__name__}: {problem}"
        yield own[-1], 1, f"Cannot start a lab from this file ({cause}). Check its keys and values."
