"""Opens a case: makes the innocent changes and the fault in a new lab, and waits for the symptom."""

from clusterlab.content import limits
from clusterlab.content.alerts.authors import PIPELINE, name_author
from clusterlab.content.alerts.schema import Case
from clusterlab.content.alerts.timing import SLOW_MS, Change, find_nearest, find_onset
from clusterlab.content.files import CAUSE_FILE
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.concealment import TERMINAL_CLIENTS, conceal_setup
from clusterlab.content.tasks.damage.findings import name_object
from clusterlab.content.tasks.fresh_lab import start_scenario
from clusterlab.content.tasks.sandbox import SHOWS_WITHIN, open_sandbox
from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.lab.client_story import RECORD_PREFIX
from simulation.lab.lab import Lab
from simulation.scenarios.monitor import Series
from simulation.scenarios.runner import Snapshot
from simulation.scenarios.script import is_wait

PAUSE_S = (40, 100)
"""The time between two changes, so that each has its own time and a rollout can finish."""
COINCIDENCE_PERCENT = 75
"""In this share of the alerts with errors, an innocent change comes just before them."""
LEAD_S = (3, 12)
"""How long before the errors it comes."""
LATE: Duration = 2 * LEAD_S[1] * SECOND
"""A change that's this far from the errors looks no guiltier than that one."""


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

    @property
    def nearest_change(self) -> str | None:
        """The object that was changed nearest to the start of the errors, or None if there are no errors."""
        onset = find_onset(self.routes, self.broke_at)
        return None if onset is None else find_nearest(self.changes, onset)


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
    decoy = _pick_decoy(case)
    for lines in (each for each in case.before if each != decoy):
        setup.run(lines)
        setup.pause()
    setup.sandbox.settle()
    setup.conceal()
    healthy, broke_at = Snapshot.take(lab), lab.now
    if decoy:
        setup.break_beside(decoy, healthy)
    else:
        setup.run(case.breaks)
    for lines in (each for each in case.after if each != decoy):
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


def _pick_decoy(case: Case) -> list[str]:
    """Return the innocent change that comes just before the errors, if the seed has one do so."""
    dice = Dice(case.seed)
    if not case.routes or not dice.chance(COINCIDENCE_PERCENT, 100, "coincidence", case.cause):
        return []
    # As in `label service pay` and `set image deployment/pay`.
    guilty = [
        f"{e.partition('/')[0].lower()} {e.rpartition('/')[2]} " for e in case.answer.suspects
    ]
    unrelated = (
        lines
        for lines in (*case.before, *case.after)
        if not any(each in " ".join(lines).replace("/", " ") for each in guilty)
    )
    return next(unrelated, [])


def _rehearse(case: Case, healthy: Snapshot) -> tuple[list[Instant], Instant | None]:
    """Play the fault on a copy. Return when each of its lines ends, and when the errors begin."""
    sandbox = open_sandbox(healthy, case.files)
    monitor, broke_at, ends = sandbox.monitor(), sandbox.lab.now, []
    for line in case.breaks:
        sandbox.run([line])
        ends.append(sandbox.lab.now)
    hurts = (f'failing("{each}") > 0 || latency("{each}") >= {SLOW_MS}' for each in case.routes)
    sandbox.wait_for(" || ".join([*hurts, f"({case.symptom}) && ({case.shows})"]), SHOWS_WITHIN)
    monitor.scrape()
    return ends, find_onset(monitor.series, broke_at)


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

    def break_beside(self, decoy: list[str], healthy: Snapshot) -> None:
        """Cause the fault, with an innocent change a few seconds before its errors.

        A hand edit that bites at once would still be the nearest change, so it's one that nobody logged.
        """
        case, lab = self.case, self.sandbox.lab
        broke_at = lab.now
        ends, onset = _rehearse(case, healthy)
        if onset is None:
            self.run(case.breaks)
            self.pause()
            self.run(decoy)
            return
        lead = Dice(case.seed).between(*LEAD_S, "lead") * SECOND
        done = sum(each < onset - lead for each in ends)
        self.run(case.breaks[:done])
        # If the errors begin within a wait, the rest of it follows the innocent change.
        is_waiting = done < len(ends) and is_wait(case.breaks[done])
        if is_waiting or done == len(ends):
            lab.advance(max(lab.now, onset - lead))
        delay = max(0, lab.now - (onset - lead))
        self.run(decoy)
        lab.advance(max(lab.now + delay, ends[done] if is_waiting else 0))
        self.run(case.breaks[done + is_waiting :])
        self.changes = [
            each
            for each in self.changes
            if each.object not in case.answer.suspects
            or each.by == PIPELINE
            or each.at < max(broke_at, onset + delay - LATE)
        ]

    def pause(self) -> None:
        lab = self.sandbox.lab
        lab.advance(lab.now + Dice(self.case.seed).between(*PAUSE_S, "pause", lab.now) * SECOND)

    def conceal(self) -> None:
        self.sandbox.reset_terminal()
        self.sandbox.lab.world.records_commands = True
        conceal_setup(self.sandbox.lab)

    def failure(self, text: str) -> InvalidContent:
        return InvalidContent([Problem(f"{self.case.cause}/{CAUSE_FILE}", 0, text)])
