"""Prepares a copy of a lab for a chaos test, and plans the test."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence

from msgspec.structs import replace

from simulation.chaos import apps, needs
from simulation.chaos.app_settings import read_app_settings
from simulation.chaos.baseline import find_unstable_apps
from simulation.chaos.causes import budgets_of
from simulation.chaos.failures import list_failures, load_command
from simulation.chaos.light_traffic import (
    SURGE_FACTOR,
    choose_light_traffic,
    list_dns_records,
    list_node_port_services,
    lower_to_fit,
)
from simulation.chaos.placement_rules import spreads_across_zones
from simulation.chaos.report import TRAFFIC, App, Failure, Plan, Rules, reason
from simulation.chaos.traits import add_traits
from simulation.chaos.trial import open_copy
from simulation.chaos.warnings import list_warnings
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.objects.service import Ingress, Service
from simulation.kube.rules.envoy_gateway import NAMESPACE as ENVOY
from simulation.kube.world import World
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import ScriptError

STARTUP_TIMEOUT: Duration = 5 * MINUTE
SLOW_STARTUP_TIMEOUT: Duration = 30 * MINUTE
SCALE_DOWN = "wait 7m"
"""An autoscaler waits five minutes before it scales down, so the test waits for its steady-state count."""
REJECTION_ERRORS = {"certificate", "denied", "not-found", "redirects"}
"""Errors that only show that the test's made-up request isn't one that a real user would send."""


def plan_test(
    snapshot: Snapshot,
    rules: Rules,
    budgets: int = 1,
    on_started: Callable[[Runner], None] = lambda runner: None,
    scripted: Sequence[Failure] = (),
) -> tuple[Snapshot, Plan]:
    """Return the checkpoint that every failure starts from, and the plan. Raise TooMuchWork.

    on_started: gets the copy once its pods have started, before the rules' `before` commands run.
    scripted: failures to run besides those that the rules ask for.
    """
    runner = open_copy(snapshot, budgets)
    lab, notes = runner.lab, list[Reason]()
    if lab.world.servers():
        return snapshot, Plan([], [], [reason("no-cluster")])
    started_at = lab.now
    _wait_until_started(runner, rules)
    if not lab.world.has_quorum():
        return snapshot, Plan([], [], [reason("no-quorum")])
    on_started(runner)
    setup = [f"wait {(lab.now - started_at) // SECOND}s", *rules.before]
    if rules.before:
        setup.append("wait 5s")
    try:
        runner.run(setup[1:])
    except ScriptError as problem:
        return snapshot, Plan([], [], [reason("command-failed", error=problem.text)])
    # Bring the lab to a steady state with traffic on every route, and take the checkpoint.
    real_routes = {name for name, each in lab.world.traffic.state.routes.items() if each.rps}
    setup += _send_light_traffic(runner, rules, notes)
    if not rules.is_graded and _may_scale_down(lab.world):
        setup.append(SCALE_DOWN)
        runner.run([SCALE_DOWN])
    world, start = lab.world, Snapshot.take(lab)
    # Describe the apps, and warn about the weaknesses that no failure would show.
    all_apps = _apply_rules(apps.find_apps(world, notes, rules.by_service), rules, notes)
    settings = read_app_settings(world, all_apps)
    all_apps = needs.add_needs(world, all_apps, settings, rules.is_graded, notes)
    if not rules.is_graded:
        all_apps = list(add_traits(world, find_unstable_apps(start, all_apps, budgets)))
    plan = Plan(all_apps, [], notes, apps.list_assumptions(world), setup, is_graded=rules.is_graded)
    if unknown_images := _list_unknown_images(world):
        plan.setup_assumptions.append(reason("unknown-images", images=", ".join(unknown_images)))
    healthy_apps = [each for each in all_apps if not each.broken]
    if not rules.is_graded:
        plan.warnings.extend(_distinct(list_warnings(world, healthy_apps, settings)))
        plan.warnings.extend(_distinct(filter(apps.is_serious, notes)))
        notes[:] = [each for each in notes if not apps.is_serious(each)]
    # List the failures to run.
    synthetic_routes = sorted({name for each in healthy_apps for name in each.routes} - real_routes)
    may_surge = synthetic_routes and TRAFFIC in rules.kinds and not rules.is_graded
    saturated_routes = (
        _find_saturated_routes(open_copy(start, budgets), synthetic_routes) if may_surge else []
    )
    failures = list_failures(world, plan, rules, saturated_routes) if healthy_apps else []
    failures = [replace(e, commands=(*rules.during, *e.commands)) for e in (*failures, *scripted)]
    notes += _list_notes(world, healthy_apps) if all_apps else [reason("no-apps")]
    return start, replace(plan, failures=failures, notes=_distinct(notes), kinds=tuple(rules.kinds))


def wait_until_steady(runner: Runner) -> None:
    """Let new pods start, and let autoscalers return to their usual counts."""
    _wait_until_started(runner, Rules())
    runner.run([SCALE_DOWN if _may_scale_down(runner.lab.world) else "wait 5s"])


def _find_saturated_routes(copy: Runner, synthetic_routes: list[str]) -> list[str]:
    """Return the routes that can't handle triple their synthetic traffic, for example because of a rate limit."""
    routes = copy.lab.world.traffic.state.routes
    copy.run(
        [
            *(
                load_command(name, routes[name].rps * SURGE_FACTOR, is_guessed=True)
                for name in synthetic_routes
            ),
            "wait 5s",
        ]
    )
    return [name for name in synthetic_routes if any(routes[name].rates.failed.values())]


def _may_scale_down(world: World) -> bool:
    for workload in apps.tested_workloads(world):
        autoscaler = apps.find_autoscaler(world, workload)
        if autoscaler and apps.wanted_pods(workload) > (autoscaler.spec.min_replicas or 1):
            return True
    return False


def _distinct(reasons: Iterable[Reason]) -> list[Reason]:
    return [*{repr(each): each for each in reasons}.values()]


def _list_notes(world: World, working: list[App]) -> Iterator[Reason]:
    apps_per_service = Counter(service for each in working for service in each.services)
    redundant = [
        e for e in working if e.ready > 1 or any(apps_per_service[s] > 1 for s in e.services)
    ]
    without_traffic = (each for each in working if not each.routes and each.quorum < 2)
    for key, names in (
        ("judged-by-pods", [e.name for e in without_traffic if not e.key.startswith(f"{ENVOY}/")]),
        ("quorum", [f"{e.name} ({e.quorum}/{e.wanted})" for e in working if e.quorum > 1]),
        ("dependencies", [f"{e.name} → {s.partition('/')[2]}" for e in working for s in e.needs]),
        ("unspread", [e.name for e in redundant if not _is_spread(world, e)]),
        ("unbudgeted", [e.name for e in redundant if not _has_budget(world, e)]),
        (
            "storage",
            [
                each.name
                for each in working
                if apps.has_local_claim(world, apps.pods_of(world, each.key)[0])
            ],
        ),
        (
            "replicated-data",
            [e.name for e in working if e.ready > 1 and e.has_data and e.quorum < 2],
        ),
        ("batch", [each.name for each in apps.user_workloads(world) if apps.is_batch(each)]),
    ):
        if names:
            yield reason(key, apps=", ".join(names))
    if world.store.list(Ingress) and any(each.routes for each in working):
        yield reason("retries")


def _apply_rules(all_apps: list[App], rules: Rules, notes: list[Reason]) -> list[App]:
    for name, outage in rules.outages.items():
        notes.append(reason("allowed-outage", app=name, seconds=outage // SECOND))
    if rules.during:
        notes.append(reason("during", commands="; ".join(rules.during)))
    named_apps = [(_list_names(app, rules), app) for app in all_apps]
    missing = [name for name in rules.apps if all(name not in names for names, _ in named_apps)]
    return [App(name, name, broken=reason("missing-app", app=name)) for name in missing] + [
        replace(app, allowed_outage=max(rules.outages.get(name, 0) for name in names))
        for names, app in named_apps
        # Requests count wherever they go, or a learner could route them past the judged apps.
        if not rules.apps or not names.isdisjoint(rules.apps) or app.routes or app.broken
    ]


def _list_names(app: App, rules: Rules) -> set[str]:
    services = app.services if rules.by_service else ()
    return {each.rpartition("/")[2] for each in (app.key, *services)}


def _is_spread(world: World, app: App) -> bool:
    return "/DaemonSet/" in app.key or spreads_across_zones(apps.pods_of(world, app.key)[0].spec)


def _has_budget(world: World, app: App) -> bool:
    return "/DaemonSet/" in app.key or bool(budgets_of(world, apps.pods_of(world, app.key)[0]))


def _wait_until_started(runner: Runner, rules: Rules) -> None:
    lab, start = runner.lab, runner.lab.now
    runner.settle()
    while _is_starting(lab.world) and lab.now < start + STARTUP_TIMEOUT:
        runner.run(["wait 15s"])
    # Slow starters, such as a StatefulSet whose pods each take minutes, aren't broken.
    while (
        not rules.is_graded and lab.now < start + SLOW_STARTUP_TIMEOUT and _is_starting(lab.world)
    ):
        broken = {key for key, _, is_error in apps.read_problems(lab.world) if is_error}
        if not _is_starting(lab.world, broken):
            return
        runner.run(["wait 1m"])


def _is_starting(world: World, excluded: Collection[str] = ()) -> bool:
    return any(
        not apps.is_live(world, pod) or _is_warming_up(world, pod.spec.node_name)
        for workload in apps.tested_workloads(world)
        if workload.key not in excluded
        for pod in workload.pods
        if pod.status.phase != "Failed"
    )


def _is_warming_up(world: World, node: str) -> bool:
    """Return whether a process on a node is still starting. Without a readiness probe, its pod is already ready."""
    processes = world.machines[node].processes.values()
    return any(0 < each.serves_from - world.now < STARTUP_TIMEOUT for each in processes)


def _send_light_traffic(runner: Runner, rules: Rules, notes: list[Reason]) -> list[str]:
    """Start traffic on the routes that have none, and return the commands that did so."""
    world, commands = runner.lab.world, list[str]()

    def play(lines: list[str]) -> None:
        if lines:
            runner.run([*lines, "wait 5s"])
            commands.extend([*lines, "wait 5s"])

    def send(rates: dict[str, int]) -> None:
        play([load_command(*each, is_guessed=True) for each in rates.items()])

    if not rules.is_graded and (exposed := list_node_port_services(world)):
        play([add_load_balancer(each) for each in exposed])
        notes.append(reason("node-ports", services=", ".join(e.metadata.name for e in exposed)))
    routes, planned_rates = world.traffic.state.routes, choose_light_traffic(world, rules)
    play(list_dns_records(world, planned_rates))
    send({name: rps for name, rps in planned_rates.items() if rps})
    if any("certificate" in routes[name].rates.failed for name in planned_rates if name in routes):
        # Something like cert-manager would have issued the certificate, so use plain HTTP instead.
        play([_allow_http(each) for each in world.store.list(Ingress)])
    errors_by_route = {
        name: routes[name].rates.failed
        for name in planned_rates
        if world.traffic.requested_rps(name)
    }
    # A rate limit or a small dependency may not allow even light traffic.
    send(
        {
            name: 1 if REJECTION_ERRORS.isdisjoint(errors) else 0
            for name, errors in errors_by_route.items()
            if errors
        }
    )
    while not rules.is_graded and (lowered := lower_to_fit(world, planned_rates)):
        send(lowered)
    rates = {name: world.traffic.requested_rps(name) for name in planned_rates}
    if active_routes := [f"{name} ({rps}/s)" for name, rps in rates.items() if rps]:
        notes.append(reason("light-traffic", routes=", ".join(active_routes)))
    if skipped := [name for name, rps in rates.items() if not rps]:
        notes.append(reason("skipped-routes", routes=", ".join(skipped)))
    return commands


def add_load_balancer(service: Service) -> str:
    """Return the command that lets the test send traffic to a Service."""
    meta, patch = service.metadata, '{"spec":{"type":"LoadBalancer"}}'
    return f"kubectl patch service {meta.name} -n {meta.namespace} -p '{patch}'"


def _allow_http(ingress: Ingress) -> str:
    annotations = (
        f"nginx.ingress.kubernetes.io/{each}ssl-redirect=false" for each in ("", "force-")
    )
    meta = ingress.metadata
    return f"kubectl annotate --overwrite ingress {meta.name} -n {meta.namespace} {' '.join(annotations)}"


def _list_unknown_images(world: World) -> list[str]:
    workloads = apps.tested_workloads(world)
    started = (
        each for each in workloads if any(pod.status.phase == "Running" for pod in each.pods)
    )
    images = {each.image for workload in started for each in workload.template.spec.containers}
    return sorted(each for each in images if world.images.profile(each).is_assumed)
