"""Plays one check in its own copy of a lab, and notes what kept it from measuring anything."""

import re

from clusterlab.content import limits
from clusterlab.content.tasks.damage.comparison import find_job_damage, run_scheduled
from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.scheduled import list_scheduled
from clusterlab.content.tasks.damage.survey import Survey
from clusterlab.content.tasks.experiments import find_opening
from clusterlab.content.tasks.patience import Patience, TooSlow
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Check, Task
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE
from simulation.kube.network.stale_endpoints import REMOVAL_DELAY
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import ScriptError, is_wait

NOT_READY, COMMAND_FAILED, TOO_SLOW = "not-ready", "command-failed", "too-slow"
"""Why a check couldn't measure. Each key names a sentence in check_text.py."""

REPLACES_PODS = re.compile(r"kubectl .*\b(delete (pod|replicaset)s?|rollout restart)\b")
CHANGES_PODS = re.compile(r"kubectl .*\b(apply|delete|drain|patch|replace|restart|scale|set)\b")
CAUSES_FAULT = re.compile(r"(kubectl .*\bexec |power-off|kill-|leak|cut)[^>]*$")
"""After one of these, the time that an app takes to react is what the check measures."""
PROVOKES = re.compile(r"kubectl (-n \S+ )?(exec|rollout restart|scale|set) (?!.*(>|&&|\|\||--as))")
"""Commands that only set the scene. When another command fails, that may be the measurement."""
RUNS_CRON_JOB = re.compile(r"kubectl (?:-n (\S+) )?create job \S+ --from=cronjob/(\S+)")


class CheckRun:
    """One run of a check."""

    def __init__(self, task: Task, sandbox: Runner, check: Check) -> None:
        self._sandbox, self._check, self._patience = sandbox, check, Patience(task, sandbox)
        self._has_changed_pods = False
        self._compares_jobs = bool(find_opening(task, sandbox.lab))
        self._before_job: tuple[Snapshot, str] | None = None
        self.obstacle: Reason | None = None
        """Why a failure says nothing about what the check tests."""

    def play(self) -> bool:
        """Wait for the check's `given` and run its `do`. Return whether that was possible."""
        try:
            if self._is_set_up():
                self._run_commands()
                return True
            self.obstacle = Reason(NOT_READY, {}) if self._check.do else None
        except TooSlow as slow:
            self._note_slowness(slow)
        except ScriptError as problem:
            # The command needs a pod or a file that the learner's lab doesn't have.
            self._note_failure(problem.text)
        return False

    def meets_expectation(self) -> bool:
        """Wait for the check's `expect`, and return whether it came true."""
        expect, holds = self._check.expect, self._check.holds
        if not expect or self._sandbox.wait_for(expect, self._check.within, holds):
            return True
        try:
            return self._has_changed_pods and self._patience.wait_for(expect, holds)
        except TooSlow as slow:
            self._note_slowness(slow)
        return False

    def find_job_damage(self, start: Snapshot) -> Damage | None:
        """Return what the check's run of a CronJob has damaged, or another new one would. Only a check has data to lose."""
        if self._before_job is None:
            return None
        before, cron_job = self._before_job
        copy = open_sandbox(Snapshot.take_uncompressed(self._sandbox.lab), {})
        found = find_job_damage(before, copy, cron_job)
        others = list_scheduled(Survey(start.thaw().world), Survey(copy.lab.world))
        found += run_scheduled(copy, [each for each in others if each.name != cron_job])
        # A check may have the Job print a Secret, to see that it reads it.
        return next((each for each in found if each.key != "leaked"), None)

    def _is_set_up(self) -> bool:
        given, within = self._check.given, self._check.within
        return not given or self._sandbox.wait_for(given, within) or self._patience.wait_for(given)

    def _run_commands(self) -> None:
        lab, is_replacing = self._sandbox.lab, False
        if lab.world.traffic.state.stale:
            # Pods that were deleted before the check began mustn't fail its requests.
            lab.advance(lab.now + max(REMOVAL_DELAY) + lab.world.settings.endpoint_removal_delay)
        for line in self._check.do:
            if is_replacing and not is_wait(line):
                self._patience.wait_for_pods()
                is_replacing = False
            if self._compares_jobs and not self._before_job and (job := RUNS_CRON_JOB.match(line)):
                name = name_object("CronJob", f"{job[1] or 'default'}/{job[2]}")
                self._before_job = Snapshot.take_uncompressed(lab), name
            [(code, output)] = self._sandbox.run([self._patience.extend_timeout(line)])
            if code and PROVOKES.match(line):
                # The output starts with the command itself.
                self._note_failure(output.partition("\n")[2])
            is_replacing = is_replacing or bool(REPLACES_PODS.match(line))
            if CAUSES_FAULT.match(line) or CHANGES_PODS.match(line):
                self._has_changed_pods = not CAUSES_FAULT.match(line)
        if is_replacing:
            self._patience.wait_for_pods()

    def _note_failure(self, output: str) -> None:
        # PostgreSQL can't store NUL.
        error = output.replace("\0", "").strip().partition("\n")[0]
        error = error[: limits.CHECK_VALUE_CHARACTERS_MAX]
        self.obstacle = self.obstacle or Reason(COMMAND_FAILED, {"error": error})

    def _note_slowness(self, slow: TooSlow) -> None:
        minutes = limits.CHECK_PATIENCE_MAX // MINUTE
        self.obstacle = Reason(TOO_SLOW, {"app": str(slow), "minutes": str(minutes)})
