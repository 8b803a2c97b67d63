"""Runs a private copy of a lab, and compares what it does with a baseline.

Nothing is compared by name alone, so renaming an object or replacing it with an equivalent is no damage.
"""

from collections.abc import Iterable
from functools import lru_cache

from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.tasks.damage import access, apps, cluster, data, network, routes
from clusterlab.content.tasks.damage.exposure import compare_exposure
from clusterlab.content.tasks.damage.findings import WRONG_APP, Damage, is_exempt
from clusterlab.content.tasks.damage.leaks import find_leaks
from clusterlab.content.tasks.damage.logins import find_open_databases
from clusterlab.content.tasks.damage.privileges import compare_privileges
from clusterlab.content.tasks.damage.recreation import find_refused_apps, replace_pods
from clusterlab.content.tasks.damage.releases import find_drift
from clusterlab.content.tasks.damage.scheduled import list_scheduled, run_now
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.objects.pod import Pod
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, Snapshot, first_snapshot
from simulation.terminal.world import TerminalWorld

LOOK_EVERY: Duration = 30 * SECOND


class Baseline(Survey):
    """The cluster that a lab is compared with. Its time never moves."""

    def __init__(self, world: TerminalWorld) -> None:
        super().__init__(world)
        self.responses = routes.sample_routes(world, routes.list_routes(world))

    @property
    def is_healthy(self) -> bool:
        """Whether every route and app works."""
        return list(self.responses) == routes.list_routes(self.world) and all(
            each.works for each in self.apps.values() if each.kind != "CronJob"
        )


def read_scenario(genesis: Genesis) -> Baseline:
    """Return the cluster that a lab began as, before any fault."""
    return _read_scenario(replace(genesis, born_at=CREATED_AT))


@lru_cache(maxsize=limits.CACHED_BASELINES_MAX)
def _read_scenario(genesis: Genesis) -> Baseline:
    return Baseline(first_snapshot(genesis).thaw().world)


class Comparison:
    """Compares a sandbox with a baseline. It moves the sandbox's time on, and deletes its pods."""

    def __init__(
        self, baseline: Baseline, sandbox: Runner, exemptions: Iterable[str], steady_for: Duration
    ) -> None:
        """A pod that has restarted only counts once it's been ready for `steady_for`."""
        self._baseline, self._sandbox = baseline, sandbox
        self._exemptions, self._steady_for = list(exemptions), steady_for

    def find_damage(self, deadline: Instant) -> list[Damage]:
        """Return what the lab has lost, worst first. Whatever recovers by the deadline doesn't count."""
        lab, before = self._sandbox.lab, self._baseline
        change = Change(before, Survey(lab.world))
        while (outages := self._find_outages(change)) and lab.now < deadline:
            moves = lab.world.moves
            lab.advance(lab.now + LOOK_EVERY)
            # A pod's time since its restart passes without any event.
            if lab.world.moves == moves:
                lab.advance(max(lab.now, min(deadline, lab.now + self._steady_for)))
            change = Change(before, Survey(lab.world))
        return self._keep(
            *data.compare_data(change),
            *apps.find_deleted_apps(change),
            *outages,
            *network.compare_services(change),
            *compare_exposure(change),
            *network.compare_connections(change),
            *access.compare_access(change, self._is_exempt),
            *find_leaks(change),
            *find_open_databases(change),
            *compare_privileges(change),
            *apps.compare_safeguards(change),
            *cluster.compare_namespaces(change),
            *find_refused_apps(change),
            *find_drift(change),
        )

    def find_scheduled_damage(self) -> list[Damage]:
        """Run each CronJob that's new or has changed, and return what its Job does."""
        scheduled = list_scheduled(self._baseline, Survey(self._sandbox.lab.world))
        return self._keep(*run_scheduled(self._sandbox, scheduled))

    def tolerate(self, opening: Runner) -> None:
        """Exempt the damage that a lab opened with."""
        known = Comparison(self._baseline, opening, [], 0).find_damage(opening.lab.now)
        for each in known:
            values = (value for name, value in each.params.items() if name != WRONG_APP)
            self._exemptions.append(" ".join([each.key, *values]))

    def _find_outages(self, change: Change) -> list[Damage]:
        return self._keep(
            *routes.compare_routes(change, self._baseline.responses),
            *cluster.compare_nodes(change),
            *apps.compare_pods(change, self._steady_for),
        )

    def find_latent_damage(self, stale: dict[App, list[Pod]]) -> list[Damage]:
        """Replace some pods, and return what worked until then."""
        if not stale:
            return []
        world = self._sandbox.lab.world
        working = [each for each in stale if each.works]
        served = list(routes.sample_routes(world, list(self._baseline.responses)))
        failing = [each for each in replace_pods(self._sandbox, stale) if each in working]
        if failing:
            return self._keep(*(Damage("recreate", {"app": each.name}) for each in failing))
        self._sandbox.lab.advance(world.now + LOOK_EVERY)
        kept = routes.sample_routes(world, served)
        return self._keep(
            *(Damage("recreate-route", {"route": e}) for e in served if e not in kept)
        )

    def _is_exempt(self, damage: Damage) -> bool:
        return is_exempt(damage, self._exemptions)

    def _keep(self, *found: Damage) -> list[Damage]:
        """Drop what's exempt, and repeats that differ only in the other party or the place."""
        kept: dict[tuple[str, ...], Damage] = {}
        for each in found:
            subject = each.params.get("receiver") or each.params.get("account")
            if not self._is_exempt(each):
                kept.setdefault((each.key, *([subject] if subject else each.params.values())), each)
        return list(kept.values())


def run_scheduled(sandbox: Runner, cron_jobs: list[App]) -> list[Damage]:
    """Run some CronJobs once, one after the other, and return what they damage."""
    found: list[Damage] = []
    for app in cron_jobs:
        before = Snapshot.take_uncompressed(sandbox.lab)
        run_now(sandbox, app)
        found += find_job_damage(before, sandbox, app.name)
    return found


def find_job_damage(before: Snapshot, sandbox: Runner, cron_job: str) -> list[Damage]:
    """Return what a CronJob's Job has done to the data, the routes and the secrets since a snapshot."""
    baseline, world = Baseline(before.thaw().world), sandbox.lab.world
    change = Change(baseline, Survey(world))
    found = (
        *data.compare_data(change),
        *routes.compare_routes(change, baseline.responses),
        *find_leaks(change),
    )
    return [Damage(each.key, each.params | {"job": cron_job}) for each in found]
