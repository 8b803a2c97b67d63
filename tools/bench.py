"""`make bench`: measures each performance budget and prints it next to the result.

`--only NAME...` chooses benchmarks, `--json FILE` also saves the rows, and `--page` updates the rows that
docs/figures.md lists. The results only describe this machine and this run. `--against REV` compares them
with another revision's instead of the budgets, and `--rounds N` repeats that comparison.
"""

import argparse
import json
import os
import platform
import re
import resource
import statistics
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

import yaml

import tools.bench_frames
from simulation.kernel.calendar import Calendar
from simulation.kernel.units import MINUTE, SECOND
from simulation.kube.objects.node import Node
from simulation.lab import commands, queries
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.lab.setup import initial_world
from simulation.projection.frame import FrameFolder
from simulation.scenarios.catalogue import content_of
from tests import bootstrap
from tools import (
    bench_chaos,
    bench_class,
    bench_clients,
    bench_close_ups,
    bench_dials,
    bench_exams,
    bench_gradebook,
    bench_lessons,
    bench_overload,
    bench_pages,
    bench_paste,
    bench_scale,
    bench_scenes,
    bench_server,
    bench_tries,
    bench_visits,
)
from tools.bench_comparison import compare_benchmarks
from tools.revisions import RevisionError, prepare_checkouts

PAGE_ROW = re.compile(r"(?m)^\| ([^|]+) \| \d.*$")
PAGE_SOURCE = re.compile(r"(one run|several runs, the latest) on .* with Python \d+(\.\d+)*")
Row = dict[str, Any]
Measure = Callable[[], Iterable[Row]]
BENCHES: dict[str, Measure] = {}
PAGE = Path(__file__).resolve().parents[1] / "docs" / "figures.md"


def bench(function: Measure) -> Measure:
    """Enter a measurement into the list."""
    BENCHES[function.__name__.replace("_", "-")] = function
    return function


def make_row(name: str, figure: float, unit: str, budget: float | None) -> Row:
    """Return one line of the report."""
    verdict = "ok" if budget is None or figure <= budget else "over"
    return {
        "name": name,
        "figure": round(figure, 3),
        "unit": unit,
        "budget": budget,
        "verdict": verdict,
    }


def _lab() -> Lab:
    return Lab.create(Genesis(7, "default", content_of("default"), 1_700_000_000))


def _cpu(work: Callable[[], Any]) -> float:
    before = time.process_time()
    work()
    return time.process_time() - before


def _busy_hour(lab: Lab) -> None:
    """Play an hour in which something happens every five minutes."""
    acts = [
        {"do": "power-off", "node": "worker-3"},
        {"do": "power-on", "node": "worker-3"},
        {"do": "power-off", "node": "cp-1"},
        {"do": "power-on", "node": "cp-1"},
        {"do": "cut", "a": "worker-1"},
        {"do": "heal", "a": "worker-1"},
    ]
    for number in range(12):
        lab.submit(commands.parse(acts[number % len(acts)]), str(number), "bench")
        lab.advance(lab.now + 5 * MINUTE)


@bench
def replay() -> list[Row]:
    """Measure the replay of an hour in which much happens, and whether it leads to the same."""
    lab, again = _lab(), _lab()
    _busy_hour(lab)
    seconds = _cpu(lambda: _busy_hour(again))
    same = lab.digest() == again.digest()
    return [
        make_row("Replay one lab hour", seconds, "s of CPU", 1.0),
        make_row("Replays with a different digest", float(not same), "labs", 0.0),
    ]


@bench
def idle() -> list[Row]:
    """Measure an hour in which nothing happens."""
    lab = _lab()
    seconds = _cpu(lambda: lab.advance(lab.now + 60 * MINUTE))
    return [make_row("Idle default lab, per lab hour", seconds * 1000, "ms of CPU", 50.0)]


def _large_lab(workers: int) -> Lab:
    """Return a calm lab of many machines; without DaemonSets, whose pods take half an hour."""
    scenario = yaml.safe_load(content_of("default"))
    scenario["workers"] = [{"zone": "ab"[number % 2]} for number in range(workers)]
    del scenario["placement"]
    genesis = Genesis(7, "large", str(yaml.safe_dump(scenario)), 1_700_000_000)
    world = initial_world.create_world(7, genesis.content, Calendar(genesis.born_at))
    lab = Lab(genesis, world)
    for name in ("kindnet", "kube-proxy"):
        argv = ("kubectl", "delete", "daemonset", name, "-n", "kube-system")
        lab.submit(commands.parse({"do": "kubectl", "argv": argv, "files": {}}), name, "bench")
    lab.advance(initial_world.OPENS_AT + 20 * MINUTE)
    return lab


@bench
def idle_large() -> list[Row]:
    """Measure an hour in which nothing happens to 5,000 machines."""
    labs: list[Lab] = []
    created = _cpu(lambda: labs.append(_large_lab(5000)))
    lab = labs[0]
    nodes = lab.world.store.list(Node)
    ready = sum(
        each.status == "True" for n in nodes for each in n.status.conditions if each.type == "Ready"
    )
    seconds = _cpu(lambda: lab.advance(lab.now + 60 * MINUTE))
    return [
        make_row("5,000 idle nodes: setup", created, "s of CPU", None),
        make_row("5,000 idle nodes: not Ready", float(len(nodes) - ready), "nodes", 0.0),
        make_row("5,000 idle nodes: per lab hour", seconds * 1000, "ms of CPU", 50.0),
    ]


@bench
def scale_up() -> list[Row]:
    """Measure what a pod costs among thousands, on a hundred machines and on a thousand."""
    few = bench_scale.measure_scale_up(make_row, 100, 3_000)
    return few + bench_scale.measure_scale_up(make_row, 1_000, 10_000)


@bench
def watched() -> list[Row]:
    """Measure how many labs one core runs: ten slices and frames a second, a fault every lab minute."""
    rows = []
    for speed, budget in ((1, 2_000), (12, 200)):
        lab = _lab()
        folder = FrameFolder(lab)
        folder.snapshot()

        def minute(lab: Lab = lab, folder: FrameFolder = folder, speed: int = speed) -> None:
            for slice in range(600):
                if slice == 100:
                    lab.submit(commands.parse({"do": "power-off", "node": "worker-3"}), "a", "b")
                if slice == 400:
                    lab.submit(commands.parse({"do": "power-on", "node": "worker-3"}), "c", "b")
                lab.advance(lab.now + speed * SECOND // 10)
                folder.delta()

        cpu = _cpu(minute)
        labs = 60 / cpu
        verdict = "ok" if labs >= budget else "over"
        figure = make_row(f"Running default labs per core at {speed}×", labs, "labs", None)
        rows.append({**figure, "budget": budget, "verdict": verdict})
    return rows


@bench
def checkpoint() -> list[Row]:
    """Measure the size of a checkpoint, and what it takes to write and to read it."""
    lab = _lab()
    _busy_hour(lab)
    content = lab.freeze()
    # Each checkpoint differs from the last, or its compression would be cached.
    seconds = _cpu(lambda: [(lab.advance(lab.now + 1), lab.freeze()) for _ in range(20)]) / 20
    thaw = _cpu(lambda: Lab.thaw(lab.genesis, content))
    return [
        make_row("Checkpoint of the default lab", len(content) / 1024, "KiB", 64.0),
        make_row("Write that checkpoint", seconds * 1000, "ms of CPU", None),
        make_row("Load that checkpoint", thaw * 1000, "ms of CPU", None),
    ]


@bench
def frames() -> Iterable[Row]:
    """Measure what a picture costs, by the size of the lab."""
    return tools.bench_frames.frames(make_row)


@bench
def subscribed_frames() -> Iterable[Row]:
    """Measure what the problems list and the Apps view add to a frame."""
    return tools.bench_frames.subscribed_frames(make_row)


@bench
def click_to_frame() -> Iterable[Row]:
    """Measure how long a click takes to be seen."""
    return bench_server.measure_click_to_frame(make_row)


@bench
def overload() -> list[Row]:
    """Measure the clicks in three labs while someone types the costliest lines into a fourth."""
    return bench_overload.measure_neighbors(make_row)


@bench
def yaml_listing() -> list[Row]:
    """Measure the largest output that learners commonly ask for."""
    lab, line = _lab(), "kubectl get pods -A -o yaml"
    query = {"ask": "line", "line": line}
    assert "kind: Pod" in queries.answer(lab, query)["stdout"]
    seconds = statistics.median(_cpu(lambda: queries.answer(lab, query)) for _ in range(5))
    return [make_row(f"{line} in the default lab", seconds * 1000, "ms of CPU", 100.0)]


@bench
def helm() -> list[Row]:
    """Measure an ordinary chart, and how long the costliest ones keep a host from its other labs."""
    from tests.fuzz import costly

    lab, query = _lab(), {"ask": "line", "line": "helm template web"}
    costly.enter(lab, "helm create web")
    assert "kind: Deployment" in queries.answer(lab, query)["stdout"]
    seconds = statistics.median(_cpu(lambda: queries.answer(lab, query)) for _ in range(5))
    costs = [costly.measure(lines) for name, lines in costly.LINES.items() if "helm" in name]
    assert all(each.cpu_s for each in costs), "a process died"
    longest, total = max(each.slice_s for each in costs), max(each.cpu_s for each in costs)
    return [
        make_row("helm template on helm create's chart", seconds * 1000, "ms of CPU", 150.0),
        make_row("The costliest charts: longest slice", longest * 1000, "ms of CPU", 250.0),
        make_row("The costliest charts: longest line", total, "s of CPU", costly.CPU_S_MAX),
    ]


@bench
def takeover() -> list[Row]:
    """Measure how long a lab stalls when its host is killed."""
    return bench_server.measure_takeover(make_row)


@bench
def fan_out() -> list[Row]:
    """Measure how late frames reach five hundred viewers of one lab."""
    return bench_server.measure_fan_out(make_row)


@bench
def all_labs_back() -> list[Row]:
    """Measure how long all the labs of a killed host take to resume."""
    return bench_server.measure_full_recovery(make_row)


@bench
def come_together() -> list[Row]:
    """Measure how long sixty people wait who open a lab in the same second."""
    return bench_visits.measure_simultaneous_opens(make_row)


@bench
def cold_start() -> list[Row]:
    """Measure sixty visits right after the server has printed its address, and again once it's warm."""
    return bench_visits.measure_cold_opens(make_row)


@bench
def come_back() -> list[Row]:
    """Two hundred sockets connect in the same moment."""
    return bench_visits.measure_reconnects(make_row)


@bench
def come_and_go() -> list[Row]:
    """Measure by how much a host grows while labs come and go for ten minutes."""
    return bench_visits.measure_churn(make_row)


@bench
def lessons() -> list[Row]:
    """Measure what the conditions that lessons wait for add to a lab."""
    return bench_lessons.measure_conditions(make_row) + bench_lessons.measure_course(make_row)


@bench
def classroom() -> Iterable[Row]:
    """Measure a class of two hundred with a lab each."""
    return bench_class.measure_classroom(make_row)


@bench
def scenes() -> Iterable[Row]:
    """Measure how long a class of two hundred waits for a new scene."""
    return bench_scenes.measure_scene_changes(make_row)


@bench
def class_back() -> Iterable[Row]:
    """Measure how long a class of thirty waits when the web server or a host is killed."""
    return bench_class.measure_recovery(make_row)


@bench
def exams() -> list[Row]:
    """Measure twenty exams that are submitted together, and the clicks in other labs during grading."""
    return bench_exams.measure_exams(make_row)


@bench
def friday() -> list[Row]:
    """Measure the CPU of Black Friday's test."""
    return bench_tries.measure_friday(make_row)


@bench
def exam_behind_tries() -> list[Row]:
    """Measure an exam's grading alone, and behind thirty tries at the week."""
    return bench_tries.measure_exam_behind_tries(make_row)


@bench
def chaos() -> Iterable[Row]:
    """Measure a trace, one chaos test, and forty together."""
    return bench_chaos.measure_chaos(make_row)


@bench
def openings() -> Iterable[Row]:
    """Measure a class that opens the same level or day together, and each day's try."""
    return bench_chaos.measure_openings(make_row)


@bench
def waits() -> Iterable[Row]:
    """Measure a challenge check and a trace beside heavy jobs."""
    return bench_chaos.measure_waits(make_row)


@bench
def gradebook() -> list[Row]:
    """Measure how long a full gradebook takes to open, with 200 students and with 2,000."""
    return bench_gradebook.measure_gradebook(make_row)


@bench
def clients() -> Iterator[Row]:
    """Measure reads by real clients, and kubectl's speed."""
    yield from bench_clients.measure_reads(make_row)
    yield from bench_clients.measure_kubectl(make_row)


@bench
def watches() -> Iterator[Row]:
    """Measure clicks beside a class's watches, and beside runaway clients."""
    yield from bench_clients.measure_class_watches(make_row)
    yield from bench_clients.measure_runaway(make_row)


@bench
def page() -> list[Row]:
    """Measure what the first load of a page transfers."""
    return list(bench_pages.measure_first_loads(make_row))


@bench
def drawing() -> list[Row]:
    """Measure how smoothly a slow computer draws a node failure."""
    return list(bench_pages.measure_frame_time(make_row))


@bench
def close_ups() -> list[Row]:
    """Measure how long a close-up takes to appear."""
    return list(bench_close_ups.measure_openings(make_row))


@bench
def dials() -> list[Row]:
    """Measure how long a day's dial takes to redraw its run."""
    return list(bench_dials.measure_dials(make_row))


@bench
def paste() -> list[Row]:
    """Measure what a long paste costs the page."""
    return list(bench_paste.measure_pastes(make_row))


@bench
def crowd() -> list[Row]:
    """Measure how many frames a very slow computer draws of the shop and its crowd."""
    return list(bench_pages.measure_frame_rates(make_row))


def run_benchmark(name: str, measure: Measure) -> Iterator[Row]:
    """Yield the rows of a measurement; one that fails says so in its place, and takes no other along."""
    try:
        yield from measure()
    except Exception as problem:
        said = " ".join(f"{type(problem).__name__}: {problem}".split())
        yield {**make_row(name, 0, "", None), "figure": None, "verdict": "failed", "problem": said}


def format_row(each: Row) -> str:
    """Return a row as a line of the report."""
    if each["figure"] is None:
        return f"{each['name']:<60}FAILED {each['problem'][:200]}"
    budget = "" if each["budget"] is None else f"budget {each['budget']:g}"
    return (
        f"{each['name']:<60}{each['figure']:>10g} {each['unit']:<10} {budget:<14}{each['verdict']}"
    )


def machine() -> str:
    """Return what the figures depend on most."""
    cpus = Path("/proc/cpuinfo")
    found = re.search(r"model name\s*: (.+)", cpus.read_text()) if cpus.exists() else None
    name = found[1] if found else platform.machine()
    return f"a {os.cpu_count()}-core {name} with Python {platform.python_version()}"


def format_page_row(each: Row) -> str:
    """Return a row as a line of the page's tables. Runs vary too much for more than two digits."""
    figure = f"{float(format(each['figure'], '.2g')):,g} {each['unit']}"
    figure += " **missed**" if each["verdict"] == "over" else ""
    budget = "" if each["budget"] is None else f"{each['budget']:,g}"
    return f"| {each['name']} | {figure} | {budget} |"


def update_page(rows: list[Row], page: str) -> str:
    """Return the page with new results in the rows that it lists. If any row keeps its old result, the page says so."""
    lines = {each["name"]: format_page_row(each) for each in rows if each["figure"] is not None}
    listed = set(PAGE_ROW.findall(page))
    if listed.isdisjoint(lines):
        return page
    runs = "one run" if listed <= lines.keys() else "several runs, the latest"
    page = PAGE_ROW.sub(lambda old: lines.get(old[1], old[0]), page)
    return PAGE_SOURCE.sub(f"{runs} on {machine()}", page)


def find_problems(rows: list[Row]) -> Iterator[str]:
    """Describe the failures, and the rows that miss their budgets."""
    for each in rows:
        if each["verdict"] != "ok":
            yield f"{'Failed' if each['verdict'] == 'failed' else 'Missed its budget'}: {each['name']}"


def parse_options() -> argparse.Namespace:
    """Parse the command line, or exit with an error."""
    parser = argparse.ArgumentParser(prog="python -m tools.bench", description=__doc__)
    parser.add_argument("--only", nargs="+", choices=BENCHES, default=list(BENCHES), metavar="NAME")
    parser.add_argument("--json", metavar="FILE")
    parser.add_argument("--page", action="store_true")
    parser.add_argument("--against", metavar="REV")
    parser.add_argument("--rounds", type=int, default=1, metavar="N")
    options = parser.parse_args()
    if options.rounds < 1 or (options.rounds > 1 and options.against is None):
        parser.error("--rounds needs --against, and a number of 1 or more")
    if options.against is not None and (options.json or options.page):
        parser.error("--against can't be combined with --json or --page")
    return options


def main() -> int:
    """Run the measurements and print a table. Return 1 for a failure or a missed budget."""
    wanted = parse_options()
    if wanted.against is not None:
        try:
            old, new = prepare_checkouts(wanted.against)
        except RevisionError as error:
            sys.exit(str(error))
        return int(not compare_benchmarks(old, new, wanted.only, wanted.rounds))
    bootstrap.start_valkey()
    rows: list[Row] = []
    for name in wanted.only:
        for each in run_benchmark(name, BENCHES[name]):
            rows.append(each)
            print(format_row(each), flush=True)
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    print(f"peak memory {peak:.0f} MiB")
    if wanted.json:
        Path(wanted.json).write_text(json.dumps(rows, indent=1), encoding="utf-8")
    if wanted.page:
        PAGE.write_text(update_page(rows, PAGE.read_text("utf-8")), encoding="utf-8")
    problems = list(find_problems(rows))
    for problem in problems:
        print(problem, file=sys.stderr)
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
