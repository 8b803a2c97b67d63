"""Runs one failure scenario on a copy of a lab, and evaluates each app. See docs/chaos.md for the criteria."""

from collections.abc import Callable, Collection
from copy import copy
from functools import cached_property, partial

from simulation.chaos import limits
from simulation.chaos.apps import find_workload, is_live, pods_of, read_problems, wanted_pods
from simulation.chaos.blame import can_have_quorum
from simulation.chaos.causes import explain_blocked_drain
from simulation.chaos.data_loss import explain_data_loss, find_fragile_data
from simulation.chaos.dependencies import find_down_dependencies
from simulation.chaos.monitor import Monitor, time_to_recover
from simulation.chaos.report import (
    BROKEN,
    CONTROL_PLANE,
    DATA_LOSS,
    FAILED,
    NOT_TESTED,
    SURVIVED,
    App,
    Cell,
    Failure,
    Result,
    reason,
)
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE
from simulation.kube.objects.node import Node
from simulation.kube.rules.pods import ready_since
from simulation.lab.conditions.totals import REQUEST_SCALE, create_mark
from simulation.scenarios.recording import Recorder, Recording
from simulation.scenarios.runner import Runner, Snapshot, TooMuchWork
from simulation.scenarios.script import ScriptError

PROGRESS_DEADLINE = 10 * MINUTE
FRAMED_OUTAGES = 5
"""An outage can be shorter than the time between two frames, so each app's first few get one at each end."""
NO_PODS_LEFT_CAUSES = {
    *("chaos-recreate", "chaos-max-unavailable", "chaos-rollout-only-pod"),
    *("chaos-drain-only-pod", "chaos-no-budget", "chaos-loose-budget"),
}


def run_failure(start: Snapshot, apps: list[App], failure: Failure, budgets: int = 1) -> Result:
    """Return a failure's impact on each app. If it exceeds the work budget, it's reported as not tested."""
    return TrialRun(open_copy(start, budgets), apps, failure).run()


def record_failure(
    start: Snapshot, failure: Failure, result: Result, topics: Collection[str] = ()
) -> Recording:
    """Rerun a failure, and return a recording of the lab. Raise TooMuchWork."""
    return replay_failure(start, failure, result, topics).finish()


def replay_failure(
    start: Snapshot, failure: Failure, result: Result, topics: Collection[str] = ()
) -> Recorder:
    """Play a failure again, and return the recorder that followed it. Raise TooMuchWork."""
    runner = open_copy(start)
    outages = (each for cell in result.cells.values() for each in cell.outages[:FRAMED_OUTAGES])
    edges = {edge for each in outages for edge in (each.start, each.end)}
    recorder = runner.record(topics, [runner.lab.now + each for each in edges])
    runner.run(list(failure.commands))
    return recorder


def count_budgets(apps: int) -> int:
    """Return how many work budgets the command line gives each copy of a lab with this many apps."""
    return 1 + apps // limits.CHAOS_APPS_PER_BUDGET


def open_copy(start: Snapshot, budgets: int = 1) -> Runner:
    """Return a runner for a copy of a lab, which raises TooMuchWork at the test's limits."""
    return Runner(start.thaw(budgets * limits.CHAOS_EVENTS_MAX, budgets * limits.CHAOS_WORK_MAX))


def _frame_outage(recorder: Recorder | None, earlier: int) -> None:
    if recorder and earlier < FRAMED_OUTAGES:
        recorder.take_extra_frame()


class TrialRun:
    """One failure in progress, in its own copy of a lab. If the runner is recording, that saves a replay."""

    def __init__(
        self,
        runner: Runner,
        apps: list[App],
        failure: Failure,
        on_change: Callable[[Runner], None] = lambda runner: None,
    ) -> None:
        """on_change: may read the copy at the start, and after each instant in which something changes."""
        self.runner, self._world, self._failure = runner, runner.lab.world, failure
        self._played = 0
        self._apps = [each for each in apps if not each.broken]
        self._broken = [each for each in apps if each.broken]
        self._monitor = Monitor(self._world, failure.kind, self._apps, lambda: on_change(runner))
        self._data = {app.key: list(find_fragile_data(self._world, app)) for app in self._apps}
        self._stuck: dict[str, list[Reason]] = {}
        self._down_dependencies: dict[str, str] = {}

    def fork(
        self, runner: Runner, failure: Failure, on_change: Callable[[Runner], None]
    ) -> TrialRun:
        """Carry on in a copy of the lab, as another failure of the same kind that began with the same commands."""
        fork = copy(self)
        fork.runner, fork._world, fork._failure = runner, runner.lab.world, failure
        fork._monitor = self._monitor.fork(fork._world, lambda: on_change(runner))
        fork._stuck = dict(self._stuck)
        return fork

    def run(self, on_played: Callable[[int], None] = lambda count: None) -> Result:
        """Run the remaining commands and judge every app. A command that fails unexpectedly means "not tested".

        on_played: gets the number of commands so far, for as long as they all succeed.
        """
        self._monitor.on_outage = partial(_frame_outage, self.runner.recorder)
        try:
            return self._run(on_played)
        except TooMuchWork:
            error = reason("too-much-work")
        except ScriptError as problem:
            error = reason("command-failed", error=problem.text)
        return Result(self._failure.id, NOT_TESTED, why_not_tested=error)

    def _run(self, on_played: Callable[[int], None]) -> Result:
        world, monitor, has_failed = self._world, self._monitor, False
        for line in self._failure.commands[self._played :]:
            [(code, output)] = self.runner.run([line], monitor)
            if code and not self._record_blockers(line.split()):
                error_reason = self._explain_error(line.split(), output)
                return Result(self._failure.id, NOT_TESTED, why_not_tested=error_reason)
            self._played, has_failed = self._played + 1, has_failed or bool(code)
            if not has_failed:
                on_played(self._played)
        monitor.measure()
        self._end = create_mark(world, world.now)
        self._data_losses = {
            e.key: explain_data_loss(world, e, self._data[e.key]) for e in self._apps
        }
        down_apps = {
            *monitor.blame.down_apps,
            *monitor.blame.lost_first_pod,
            *(e.key for e in self._broken),
        }
        down_apps |= {
            e.key for e in self._apps if self._data_losses[e.key] and DATA_LOSS not in e.accepts
        }
        self._down_dependencies = find_down_dependencies([*self._apps, *self._broken], down_apps)
        cells = {app.key: self._judge(app) for app in self._apps}
        cells |= {each.key: Cell(BROKEN) for each in self._broken}
        weaknesses = [e[0] for _, tally in monitor.tallies.values() for e in tally.explanations()]
        if self._failure.kind != CONTROL_PLANE and not can_have_quorum(world):
            weaknesses.append(reason("cluster-quorum"))
        status = FAILED if any(each.status == FAILED for each in cells.values()) else SURVIVED
        unique_weaknesses = [*{each.key: each for each in weaknesses}.values()]
        return Result(self._failure.id, status, monitor.elapsed, cells, unique_weaknesses)

    def _explain_error(self, words: list[str], output: str) -> Reason:
        if words[1:2] == ["drain"]:
            for app in self._broken:
                if explain_blocked_drain(self._world, app, words[2]):
                    return reason("blocked-by-broken", app=app.name)
        return reason("command-failed", error=output.splitlines()[-1])

    @cached_property
    def _final_problems(self) -> dict[str, list[Reason]]:
        return self._read_problems()

    def _read_problems(self) -> dict[str, list[Reason]]:
        """Return the lab's diagnosis of each app that has a problem."""
        return {key: [problem] for key, problem, _ in reversed([*read_problems(self._world)])}

    def _record_blockers(self, words: list[str]) -> bool:
        """Record the apps that blocked a command. Return whether the command's failure is explained."""
        if len(words) < 3:
            return False
        if words[1] in ("drain", "uncordon") and self._world.store.get(Node, words[2]) is None:
            # The node autoscaler has removed the node.
            return True
        problems, is_explained = self._read_problems(), False
        for app in self._apps:
            cause = None
            if words[1] == "drain":
                cause = explain_blocked_drain(self._world, app, words[2])
            elif self._failure.id == f"rollout/{app.key}" and not self._is_progressing(app):
                workload = find_workload(self._world, app.key)
                is_paused = workload and getattr(workload.obj.spec, "paused", False)
                cause = reason("paused-rollout" if is_paused else "stuck-rollout", app=app.name)
            if cause:
                self._stuck.setdefault(app.key, [cause, *problems.get(app.key, [])])
                is_explained = True
        return is_explained

    def _is_progressing(self, app: App) -> bool:
        """Return whether a rollout has only run out of time, because its pods are still becoming ready."""
        world, started_at = self._world, self._monitor.watch.started_at
        latest = max((ready_since(each) or 0 for each in pods_of(world, app.key)), default=0)
        return world.now - latest < PROGRESS_DEADLINE < latest - started_at

    def _judge(self, app: App) -> Cell:
        """Return an app's cell in the report: whether it survived, how many requests it lost, and why."""
        world, (app_tally, cluster_tally) = self._world, self._monitor.tallies[app.key]
        before, after = self._monitor.watch.marks[""].counts, self._end.counts
        failed = sum(after[name].failed - before[name].failed for name in app.routes)
        answered = sum(after[name].answered - before[name].answered for name in app.routes)
        cluster_failures = cluster_tally.failed_by_cause.total() if app.routes else 0
        # Traffic is a rate, so a brief outage of a quiet route costs a fraction of a request.
        is_affected = failed > cluster_failures or bool(app_tally.outages)
        lost = max(failed // REQUEST_SCALE, int(is_affected and failed > 0))
        data_loss = self._data_losses[app.key]
        failures, accepted = self._partition_causes(app, is_affected, data_loss)
        status = FAILED if failures else SURVIVED
        ready = sum(is_live(world, each) for each in pods_of(world, app.key))
        causes = failures or accepted or self._list_warnings(app, ready)
        if len(causes) == 1 and app_tally.current_failures:
            causes += self._final_problems.get(app.key, [])
        elif len(causes) == 1 and causes[0].key == "chaos-fewer-pods":
            # A member that waits for its node is expected, and force-deleting it would be risky advice.
            problems = self._final_problems.get(app.key, [])
            causes += [each for each in problems if each.key != "problem-stuck-terminating"]
        outages = [*cluster_tally.outages, *app_tally.outages]
        explanations = self._explain_outages(app) if app.traits else []
        secondary_causes = [list(each) for each in explanations if each[0] not in failures]
        return Cell(
            status,
            requests=(answered + failed) // REQUEST_SCALE,
            lost=lost,
            lost_to_cluster=min(cluster_failures // REQUEST_SCALE, max(lost - is_affected, 0)),
            recovery_ms=None if app_tally.current_failures else time_to_recover(outages),
            data_lost=data_loss is not None,
            stuck=app.key in self._stuck,
            ready=ready,
            causes=causes,
            cluster_cause=next((each[0] for each in cluster_tally.explanations()), None),
            outages=outages,
            accepted=bool(accepted) and not failures,
            lesser_causes=secondary_causes
            if explanations and explanations[0][0] in failures
            else [],
        )

    def _explain_outages(self, app: App) -> list[tuple[Reason, ...]]:
        """Return why an app lost requests, starting with the main cause."""
        explanations = self._monitor.tallies[app.key][0].explanations()
        if app.traits is None:
            return explanations
        # List slow starts last for an app that had no pods left, because a readiness probe wouldn't
        # help it.
        apps_without_pods = {
            each[0].params["app"] for each in explanations if each[0].key in NO_PODS_LEFT_CAUSES
        }
        return sorted(
            explanations,
            key=lambda e: e[0].key == "chaos-starting" and e[0].params["app"] in apps_without_pods,
        )

    def _partition_causes(
        self, app: App, is_affected: bool, data_loss: Reason | None
    ) -> tuple[list[Reason], list[Reason]]:
        """Return the causes that make an app fail, and those that it accepts."""
        app_tally, _cluster_tally = self._monitor.tallies[app.key]
        is_accepted = self._failure.kind in app.accepts
        # Requests that a stopping pod drops never show up as a rate.
        worst, *others = self._explain_outages(app) or [(reason("stopping", app=app.name),)]
        # Fixing a dependency wouldn't be enough if the app also failed by itself.
        own_causes = next((each for each in others if len(each) < len(worst)), ())
        longest = max((each.end - each.start for each in app_tally.outages), default=0)
        is_short = (
            not app_tally.current_failures
            and app.allowed_outage > 0
            and longest <= app.allowed_outage
        )
        failures: list[Reason] = []
        accepted: list[Reason] = []
        if app.overlaps_in and self._failure.id == f"rollout/{app.key}":
            failures.append(reason("two-writers", app=app.name, path=app.overlaps_in))
        (accepted if is_accepted else failures).extend(self._stuck.get(app.key, []))
        if data_loss:
            (accepted if DATA_LOSS in app.accepts else failures).append(data_loss)
        if is_affected:
            (accepted if is_accepted or is_short else failures).extend([*worst, *own_causes])
        return failures, accepted

    def _list_warnings(self, app: App, ready: int) -> list[Reason]:
        world, workload = self._world, find_workload(self._world, app.key)
        if service := self._down_dependencies.get(app.key):
            return [reason("assumed-dependency", app=app.name, service=service.partition("/")[2])]
        if app.key in self._monitor.blame.lost_first_pod:
            return [reason("first-pod", app=app.name, pod=app.first_pod.partition("/")[2])]
        if workload is None or workload.kind == "DaemonSet" or not can_have_quorum(world):
            return []
        desired_count = min(app.ready, wanted_pods(workload))
        if ready < desired_count:
            return [reason("fewer-pods", app=app.name, live=ready, total=desired_count)]
        return []
