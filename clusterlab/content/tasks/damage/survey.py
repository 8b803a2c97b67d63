"""A cluster at one instant, and which of its apps take the place of an earlier cluster's."""

from functools import cached_property

from clusterlab.content.tasks.app_states import read_workload
from clusterlab.content.tasks.damage.findings import name_object
from simulation.chaos.apps import is_live, wanted_pods
from simulation.chaos.configuration import image_name
from simulation.kube.api.admission.limit_ranger import with_default_resources
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import CronJob
from simulation.kube.rules.cron import next_schedule_time
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active
from simulation.lab.workloads import Workload, list_workloads
from simulation.terminal.world import TerminalWorld


class App:
    """A workload that is meant to last, which includes CronJobs and bare pods."""

    def __init__(self, world: TerminalWorld, workload: Workload) -> None:
        self._world, self.workload = world, workload
        self.kind, self.namespace = workload.kind, workload.namespace
        self.name = name_object(workload.kind, key_of(workload.obj))
        self.wanted = wanted_pods(workload)

    @cached_property
    def live_pods(self) -> list[Pod]:
        """Its ready pods."""
        return [each for each in self.workload.pods if is_live(self._world, each)]

    @cached_property
    def works(self) -> bool:
        """Whether it's fully rolled out and ready."""
        return not read_workload(self._world, self.workload).trouble

    @cached_property
    def next_pod(self) -> Pod:
        """The pod that it would create now, with its namespace's default requests and limits."""
        template = self.workload.template
        meta = ObjectMeta(
            name=self.workload.name, namespace=self.namespace, labels=template.metadata.labels
        )
        return with_default_resources(Pod(metadata=meta, spec=template.spec), self._world.store)

    @cached_property
    def is_scheduled(self) -> bool:
        """Whether it's a CronJob that will run again. A schedule such as February 31 never comes."""
        cron, world = self.workload.obj, self._world
        if not isinstance(cron, CronJob) or cron.spec.suspend:
            return False
        return next_schedule_time(cron.spec.schedule, world.now, world.calendar) is not None

    def resembles(self, other: App) -> bool:
        """Return whether another app could be this one under a new name."""
        mine, theirs = self.workload.template, other.workload.template
        label = mine.metadata.labels.get("app")
        return bool(label and label == theirs.metadata.labels.get("app")) or image_name(
            mine.spec.containers[0]
        ) in map(image_name, theirs.spec.containers)


class Survey:
    """What has been read from a cluster. Don't use it after the lab's time has moved on."""

    def __init__(self, world: TerminalWorld) -> None:
        self.world, self.store = world, world.store
        found = [App(world, each) for each in list_workloads(world.store)]
        self.apps = {each.name: each for each in found if _is_lasting(each.workload)}
        self.jobs = {
            each.name: each
            for each in found
            if each.kind == "Job" and not each.workload.obj.metadata.owner_references
        }
        """The Jobs that no CronJob started."""

    def select(self, service: Service) -> list[App]:
        """Return the apps whose pods a Service selects."""
        selector = service.spec.selector
        return [
            each
            for each in self.apps.values()
            if selector
            and each.namespace == service.metadata.namespace
            and selector.items() <= each.workload.template.metadata.labels.items()
        ]

    def app_of(self, pod: str) -> App | None:
        """Return the app that has a pod, which is given by its key or its name."""
        for app in self.apps.values():
            if any(pod in (key_of(each), each.metadata.name) for each in app.workload.pods):
                return app
        return None


def _is_lasting(workload: Workload) -> bool:
    obj = workload.obj
    if isinstance(obj, Pod):
        # The control plane's static pods count as a part of their node.
        return is_active(obj) and workload.namespace not in SYSTEM_NAMESPACES
    return workload.kind != "Job" and obj.metadata.deletion_timestamp is None


class Change:
    """Two surveys of one cluster."""

    def __init__(self, before: Survey, after: Survey) -> None:
        self.before, self.after = before, after
        self.added = [each for name, each in after.apps.items() if name not in before.apps]
        self.successors = {app: self._find_successors(app) for app in before.apps.values()}
        """The apps that do each earlier app's job now. Usually that's the app itself."""

    @cached_property
    def newcomers(self) -> list[App]:
        """The new apps and Jobs that replace nothing, apart from the cluster's own."""
        known = {each for successors in self.successors.values() for each in successors}
        jobs = (each for name, each in self.after.jobs.items() if name not in self.before.jobs)
        return [
            each
            for each in (*self.added, *jobs)
            if each not in known and each.namespace not in SYSTEM_NAMESPACES
        ]

    def find_model(self, newcomer: App) -> App | None:
        """Return the earlier app that a new one is a copy of, such as a canary's stable release."""
        apps = (each for each in self.before.apps.values() if each.namespace == newcomer.namespace)
        return next((each for each in apps if each.resembles(newcomer)), None)

    def _find_successors(self, app: App) -> list[App]:
        same = self.after.apps.get(app.name)
        if same and (same.wanted or not app.wanted):
            return [same]
        candidates = [
            each
            for each in self.added
            if each.namespace == app.namespace
            and each.wanted
            and (each.kind == "CronJob") == (app.kind == "CronJob")
            # Nothing replaces a bare pod, so it's no equivalent of a controller.
            and (each.kind != "Pod" or app.kind == "Pod")
        ]
        named = [each for each in candidates if each.workload.name == app.workload.name]
        found = named or [each for each in candidates if app.resembles(each)]
        return [each for each in found if each.kind != "Pod"] or found or ([same] if same else [])
