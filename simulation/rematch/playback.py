"""Records a trial for playback in the UI, and finds the moment that best shows its outcome."""

from simulation.chaos.apps import is_live, pods_of
from simulation.chaos.report import DRAIN, ROLLOUT, TRAFFIC
from simulation.chaos.trial import replay_failure
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE, SECOND, Duration, Instant
from simulation.kube.network.traffic.failures import OVERLOADED
from simulation.kube.world import World
from simulation.projection.frame import FrameFolder
from simulation.rematch.trial import Trial
from simulation.scenarios.recording import Tape
from simulation.scenarios.runner import Snapshot
from simulation.trace.history import History, Playback
from simulation.trace.replay import JournalItem
from simulation.why.steps import Step, sentence
from simulation.why.story import build_latest_story

WIN_DELAY_BY_KIND = {DRAIN: 5 * SECOND, ROLLOUT: 10 * SECOND, TRAFFIC: 5 * MINUTE}
"""Time after each kind of failure at which to show a win: impact has peaked, but no pods have been replaced."""
NODE_FAILURE_WIN_DELAY = 70 * SECOND
"""Time after a node or zone failure at which to show a win."""
TOPICS = ("problems",)
BLOWS = ("power-off ", "kubectl drain ")
COST_REASONS = ("why-cost", "why-brief-cost")


class TrialPlayback:
    """A recorded replay of a trial. Every method can raise TooMuchWork."""

    def __init__(
        self, start: Snapshot, trial: Trial, lead: int = 0, tape: Tape | None = None
    ) -> None:
        """Replay a trial, unless it's on a `tape`. `lead` is the number of setup commands, excluding waits."""
        tape = tape or replay_failure(start, trial.failure, trial.result, TOPICS).eject()
        self.trial, self.recording = trial, tape.read()
        self._history = History(start, [JournalItem(*each) for each in tape.journal])
        self._start = self.recording.frames[0][0]
        self.failure_start_ms = self.recording.commands[lead][0] - self._start
        """The time at which the failure starts, relative to the start of the recording."""

    @property
    def decisive_ms(self) -> Duration:
        """The time in the recording that best shows the trial's outcome."""
        # The verdict is about the worst-affected app, so that app has to be failing in the picture.
        own = [(e.start, e.end) for e in self.trial.worst_affected[1].outages if not e.is_cluster]
        spans = (self.trial.lost and own) or self.trial.failing_periods
        # A script has several blows, and its verdict explains the one that cost the most.
        if self.trial.failure.script:
            spans = sorted(spans, key=lambda span: span[0] - span[1])
        for start, end in spans:
            if end > self.failure_start_ms:
                return (max(start, self.failure_start_ms) + end) // 2
        if spans:
            return sum(spans[0]) // 2
        failure, commands = self.trial.failure, self.recording.commands
        # A script can strike more than once, and it's only survived after the last blow.
        blows = (
            at - self._start for at, line in commands if failure.script and line.startswith(BLOWS)
        )
        # A stuck drain is reported for its first node.
        blow = (min if self.trial.is_stuck else max)(blows, default=self.failure_start_ms)
        return blow + WIN_DELAY_BY_KIND.get(failure.kind, NODE_FAILURE_WIN_DELAY)

    def describe(self) -> Json:
        """Return the playback data for the UI."""
        return {"recording": self.recording, "decisive_ms": self.decisive_ms}

    def explain_overload(self) -> Reason | None:
        """If the worst-affected app is overloaded at the decisive moment, say what it lacked."""
        if not self.trial.failing_periods:
            return None
        app, world = self.trial.worst_affected[0], self._decisive_world()
        rates = [world.traffic.state.routes[name].rates for name in app.routes]
        pods = sum(is_live(world, each) for each in pods_of(world, app.key))
        errors = {error for each in rates for error, rate in each.failed.items() if rate}
        if not pods or errors != {OVERLOADED}:
            return None
        if waiting := sum(not each.spec.node_name for each in pods_of(world, app.key)):
            return sentence("no-room", app=app.name, count=waiting)
        demand, served = sum(e.total() for e in rates), sum(e.ok + e.slow for e in rates)
        key = "guessed-demand" if app.guessed_rps else "demand"
        return sentence(
            key, app=app.name, rps=round(demand / 1000), each=round(served / pods / 1000)
        )

    def explain_outage(self) -> list[Step]:
        """Return the Why? steps for the outage at the decisive moment, using the trial's count of failed requests."""
        playback, end = Playback(self._history), self.recording.frames[-1][0]
        first_entry = playback.lab.world.ledger.next_id
        lab = playback.play_to(
            self._start + self.decisive_ms if self.trial.failing_periods else end
        )
        log = lab.world.outages
        while lab.now < end and not (log and log.outages and log.outages[-1].end):
            lab = playback.play_to(min(lab.now + SECOND, end))
        steps = [*map(self._count_as_trial, build_latest_story(self._history, lab, first_entry))]
        if earlier := steps and self._explain_earlier_cut(steps[0].cue.since):
            return [*earlier, *(each for each in steps if each.cue.phase != "unnoticed")]
        return steps

    def _explain_earlier_cut(self, until: Instant) -> list[Step]:
        """Return the steps of a power cut that ended before a time, if the hurt app's pods left for good."""
        returns = [at for at, line in self.recording.commands if line.startswith("power-on ")]
        if not returns or returns[0] >= until:
            return []
        playback = Playback(self._history)
        first_entry, lab = playback.lab.world.ledger.next_id, playback.play_to(returns[0] - 1)
        dark = {name for name, each in lab.world.machines.items() if not each.is_on}
        story = build_latest_story(self._history, lab, first_entry)
        steps = [each for each in story if each.cue.phase in ("fault", "replacing")]
        lab, app = playback.play_to(until - 1), self.trial.worst_affected[0]
        if len(steps) < 2 or any(e.spec.node_name in dark for e in pods_of(lab.world, app.key)):
            return []
        (cue, scene, line), folder = steps[-1], FrameFolder(lab)
        stayed = Step(
            cue._replace(phase="returning", since=returns[0]),
            scene._replace(at=lab.now, tables=folder.snapshot()),
            line._replace(
                sentences=[sentence("none-moved-back", app=app.name), sentence("never-moved")],
                highlights=[f"pod/{app.name}"],
            ),
        )
        return [*steps, stayed]

    def _count_as_trial(self, step: Step) -> Step:
        """Replace the outage's count of failed requests with the trial's count.

        The outage's count includes failures caused by the cluster, and omits the trial's other outages.
        """
        headline, *details = step.sentences
        if headline.key not in COST_REASONS:
            return step
        cost = sentence("trial-cost", time=headline.params["time"], count=self.trial.lost)
        return step._replace(line=step.line._replace(sentences=[cost, *details]))

    def _decisive_world(self) -> World:
        return Playback(self._history).play_to(self._start + self.decisive_ms).world


def describe_losses(trial: Trial) -> Json:
    """Return the data for a trial's timeline bar: how many requests failed, and when."""
    return {"lost": trial.lost, "failing": trial.failing_periods}
