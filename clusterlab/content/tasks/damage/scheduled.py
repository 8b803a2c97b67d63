"""Runs CronJobs ahead of their time, because no grading window lasts until next Sunday."""

import json
from contextlib import suppress

from clusterlab.content.tasks.damage.survey import App, Survey
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.controllers.framework.job_status import finished_condition
from simulation.kube.objects.workload import CronJob, Job
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import ScriptError

JOB_NAME = "next-run"
FINISHES_WITHIN: Duration = 10 * MINUTE
LOOK_EVERY: Duration = 10 * SECOND


def list_scheduled(before: Survey, after: Survey) -> list[App]:
    """Return the CronJobs that will run again, with a Job that an earlier cluster wouldn't have run."""
    known = [each.workload.template for each in before.apps.values() if each.is_scheduled]
    return [e for e in after.apps.values() if e.is_scheduled and e.workload.template not in known]


def run_now(sandbox: Runner, app: App) -> None:
    """Run a CronJob's Job once, and wait for it. The CronJob may be another cluster's."""
    cron, lab = app.workload.obj, sandbox.lab
    assert isinstance(cron, CronJob)
    job = to_json(cron, lab.world.calendar)["spec"]["jobTemplate"]
    job |= {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": JOB_NAME}}
    kubectl = f"kubectl -n {app.namespace}"
    remove = f"{kubectl} delete job {JOB_NAME} --ignore-not-found --wait=false"
    sandbox.reset_terminal()
    # Without a control plane, nothing runs.
    with suppress(ScriptError):
        sandbox.run([remove, f"{kubectl} create -f - <<'END'\n{json.dumps(job)}\nEND"])
    end, key = lab.now + FINISHES_WITHIN, f"{app.namespace}/{JOB_NAME}"
    while lab.now < end and (run := lab.world.store.get(Job, key)) and not finished_condition(run):
        lab.advance(lab.now + LOOK_EVERY)
