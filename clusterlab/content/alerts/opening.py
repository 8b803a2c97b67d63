"""Opens a case: makes the innocent changes and the fault in a new lab, and waits for the symptom."""

from clusterlab.content import limits
from clusterlab.content.alerts.authors import name_author
from clusterlab.content.alerts.schema import Case
from clusterlab.content.files import CAUSE_FILE
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.concealment import TERMINAL_CLIENTS, conceal_setup
from clusterlab.content.tasks.damage.findings import name_object
from clusterlab.content.tasks.fresh_lab import start_scenario
from clusterlab.content.tasks.sandbox import SHOWS_WITHIN, open_sandbox
from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Instant
from simulation.lab.client_story import RECORD_PREFIX
from simulation.lab.lab import Lab
from simulation.scenarios.monitor import Series
from simulation.scenarios.runner import Snapshot
from simulation.scenarios.script import is_wait

PAUSE_S = (40, 100)
"""The time between two changes, so that each has its own time and a rollout can finish."""


class Change(Record):
    """When someone changed an object."""

    object: str
    at: Instant
    by: str


class Opening(Record):
    """A broken lab, and how it got that way."""

    lab: Lab
    healthy: Snapshot
    """The lab just before the fault."""
    broke_at: Instant
    changes: list[Change]
    """Newest first."""
    routes: Series
    """What customers got, from before the first change."""


def open_case(case: Case) -> Opening:
    """Return the lab that the learner gets. Raise InvalidContent if the case's setup doesn't work."""
    return break_lab(case, start_scenario(case.lab.scenario, build_scenario(case.files, case.lab)))


def break_lab(case: Case, start: Snapshot) -> Opening:
    """Play a case's setup on a copy of a new lab from its scenario."""
    setup = _Setup(case, start)
    lab = setup.sandbox.lab
    own_files = dict(lab.world.outside.files)
    setup.run(case.setup)
    setup.changes.clear()
    monitor = setup.sandbox.monitor()
    setup.pause()
    for lines in case.before:
        setup.run(lines)
        setup.pause()
    setup.sandbox.settle()
    setup.conceal()
    healthy, broke_at = Snapshot.take(lab), lab.now
    setup.run(case.breaks)
    for lines in case.after:
        setup.pause()
        setup.run(lines)
    setup.pause()
    if not setup.sandbox.wait_for(f"({case.symptom}) && ({case.shows})", SHOWS_WITHIN):
        raise setup.failure("The symptom never appeared.")
    # The files that the setup read would give away the cause.
    lab.world.outside.files = own_files
    setup.conceal()
    lab.sessions.state.is_on_call = True
    changes = sorted(setup.changes, key=lambda each: -each.at)
    # The copy has no limit on its events.
    opened = Snapshot.take_uncompressed(lab).thaw()
    return Opening(opened, healthy, broke_at, changes[: limits.RECENT_CHANGES_MAX], monitor.series)


class _Setup:
    """Runs a case's commands, and notes the objects that they change."""

    def __init__(self, case: Case, start: Snapshot) -> None:
        self.case = case
        self.sandbox = open_sandbox(start, case.files)
        self.changes: list[Change] = []

    def run(self, lines: list[str]) -> None:
        """Run some lines. Those between two waits are one change, and a later change to the same object doesn't hide it."""
        world, changes = self.sandbox.lab.world, dict[tuple[str, int], Change]()
        store, world.records_commands, waits = world.store, False, 0
        for line in lines:
            waits += is_wait(line)
            version = store.version
            [(code, output)] = self.sandbox.run([line])
            if code:
                raise self.failure(f"This setup command failed:\n{output}")
            for each in store.changes_since(version) or ():
                # Helm's own Secrets only record the change.
                is_listed = each.kind != "Pod" and RECORD_PREFIX not in each.key
                if each.by in TERMINAL_CLIENTS and is_listed:
                    name = name_object(each.kind, each.key)
                    author = name_author(line, each.kind, each.key)
                    changes.setdefault((name, waits), Change(name, each.at, author))
        self.changes += changes.values()

    def pause(self) -> None:
        lab = self.sandbox.lab
        lab.advance(lab.now + Dice(self.case.seed).between(*PAUSE_S, "pause", lab.now) * SECOND)

    def conceal(self) -> None:
        self.sandbox.reset_terminal()
        self.sandbox.lab.world.records_commands = True
        conceal_setup(self.sandbox.lab)

    def failure(self, text: str) -> InvalidContent:
        return InvalidContent([Problem(f"{self.case.cause}/{CAUSE_FILE}", 0, text)])
