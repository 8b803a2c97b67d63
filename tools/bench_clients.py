"""Benchmarks for real clients: the cost of a read, kubectl's speed, and the effect of watches on clicks."""

import contextlib
import itertools
import json
import statistics
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tools.bench_server import CLICKS, Row, cpu_seconds, percentile, run_server, time_clicks

READS = 30
RUNS = 15
STUDENTS = 40
RUNAWAY_CLICKS_MAX = 2_000
RUNAWAY_WATCHES = 200
WATCHES_PER_KEY = 50
PODS = "/api/v1/pods"
WEB = "/apis/apps/v1/namespaces/default/deployments/web"


def measure_reads(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure the CPU time that the web server and the host spend on a list of all pods."""
    with run_server() as house:
        _read(_server(house, house.open_lab()) + PODS)
        page = house.open_lab()
        url = _server(house, page)
        _read(f"{url}/version")
        page.ask({"pace": {"paused": True}})
        time.sleep(1)
        processes = [house.web, *house.workers]
        for name, count in (("the first time", 1), ("again", READS)):
            before = sum(cpu_seconds(each.pid) for each in processes)
            for _ in range(count):
                _read(url + PODS)
            used = sum(cpu_seconds(each.pid) for each in processes) - before
            yield row(
                f"List all pods of the default lab, {name}", used / count * 1000, "ms of CPU", 100
            )


def measure_kubectl(row: Callable[..., Row]) -> Iterator[Row]:
    """Time kubectl against a lab and, if Kubernetes is installed, against a real API server with the same pods."""
    from tests.clients.computer import Computer
    from tests.real.plane import control_plane
    from tests.real.programs import find_programs
    from tests.support.server.running import Visitor

    with (
        run_server() as house,
        tempfile.TemporaryDirectory() as name,
        contextlib.ExitStack() as stack,
    ):
        folder, page = Path(name), house.open_lab()
        lab = Computer(folder / "lab", Visitor(house.url("")).kubeconfig(page.lab, page.secret))
        computers = [lab]
        if find_programs():
            real = stack.enter_context(control_plane())
            computers.append(Computer(folder / "real", real.kubeconfig("default").read_text()))
            _copy_pods(lab, computers[1])
        for title, command in (("get pods", _get_pods), ("apply", _apply)):
            # The servers take turns, so that the machine's changing speed affects both alike.
            runs = [[_time(command, each, n) for each in computers] for n in range(RUNS + 1)][1:]
            ours, *theirs = (statistics.median(each) for each in zip(*runs, strict=True))
            yield row(f"kubectl {title} against a lab, median", ours, "ms", None)
            for ms in theirs:
                yield row(f"kubectl {title} against a real API server, median", ms, "ms", None)
                yield row(
                    f"kubectl {title}: a lab's time divided by a real server's", ours / ms, "×", 1.5
                )


def measure_class_watches(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure clicks while each student in a class watches the pods of their own lab."""
    with run_server() as house, contextlib.ExitStack() as watches:
        for _ in range(STUDENTS - 1):
            page = house.open_lab()
            watches.enter_context(_watch(_server(house, page), PODS))
        page = house.open_lab()
        watches.enter_context(_watch(_server(house, page), PODS))
        page.until(lambda message: message["t"] == "snapshot")
        clicks = percentile(time_clicks(page, CLICKS), 95)
        yield row(f"Click to picture, {STUDENTS} labs with a watch each, p95", clicks, "ms", 250)


def measure_runaway(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure a neighbor's clicks beside a writing loop, 200 watches and lists of the large lab."""
    with run_server() as house, contextlib.ExitStack() as watches:
        large = house.open_lab(scenario="large")
        large.until(lambda message: message["t"] == "snapshot")
        busy, codes, is_over = house.open_lab(), Counter[int](), threading.Event()
        for _ in range(RUNAWAY_WATCHES // WATCHES_PER_KEY):
            url = _server(house, busy)
            for number in range(WATCHES_PER_KEY):
                # Different selectors keep the watches from sharing their work.
                path = f"/apis/apps/v1/deployments?labelSelector=!x{time.monotonic_ns()}{number}"
                watches.enter_context(_watch(url, path))
        numbers, url = itertools.count(), _server(house, busy)
        loops = [
            lambda: _annotate(url, next(numbers)),
            partial(_read, _server(house, large) + PODS),
        ]
        neighbor = house.open_lab()
        neighbor.until(lambda message: message["t"] == "snapshot")
        threads = [threading.Thread(target=_repeat, args=(each, codes, is_over)) for each in loops]
        for thread in threads:
            thread.start()
        try:
            clicks = time_clicks(neighbor, 4 * CLICKS)
            # On a fast machine, these clicks end before the loops have used up their allowance.
            while 429 not in codes and len(clicks) < RUNAWAY_CLICKS_MAX:
                clicks += time_clicks(neighbor, CLICKS)
        finally:
            is_over.set()
            for thread in threads:
                thread.join()
    assert codes.keys() == {200, 429}, f"expected successes and throttling, but got {codes}"
    yield row("A neighbor's click beside runaway clients, p99", percentile(clicks, 99), "ms", 500)


def _server(house: Any, page: Any) -> str:
    from tests.support.server.running import Visitor

    kubeconfig = Visitor(house.url("")).kubeconfig(page.lab, page.secret)
    return str(yaml.safe_load(kubeconfig)["clusters"][0]["cluster"]["server"])


def _read(request: str | urllib.request.Request) -> None:
    with urllib.request.urlopen(request) as response:
        response.read()


def _watch(server: str, path: str) -> Any:
    return urllib.request.urlopen(f"{server}{path}{'&' if '?' in path else '?'}watch=true")


def _annotate(server: str, number: int) -> None:
    body = json.dumps({"metadata": {"annotations": {"n": str(number)}}}).encode()
    headers = {"Content-Type": "application/merge-patch+json"}
    _read(urllib.request.Request(server + WEB, body, headers, method="PATCH"))


def _repeat(send: Callable[[], None], codes: Counter[int], is_over: threading.Event) -> None:
    while not is_over.is_set():
        try:
            send()
            codes[200] += 1
        except urllib.error.HTTPError as error:
            codes[error.code] += 1


def _copy_pods(source: Any, target: Any) -> None:
    pods = json.loads(source.run("kubectl get pods -o json"))
    for pod in pods["items"]:
        pod["metadata"] = {name: pod["metadata"][name] for name in ("name", "labels")}
        del pod["spec"]["nodeName"]
    target.run("kubectl create -f -", json.dumps(pods))


def _get_pods(computer: Any, number: int) -> None:
    computer.run("kubectl get pods")


def _apply(computer: Any, number: int) -> None:
    labels = {"app": "bench"}
    container = {
        "name": "main",
        "image": "nginx:1.27",
        "env": [{"name": "N", "value": str(number)}],
    }
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"replicas": 0, "selector": {"matchLabels": labels}, "template": template}
    manifest = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "bench"},
        "spec": spec,
    }
    computer.run("kubectl apply -f -", json.dumps(manifest))


def _time(command: Callable[[Any, int], None], computer: Any, number: int) -> float:
    time.sleep(0.3)
    begun = time.perf_counter()
    command(computer, number)
    return (time.perf_counter() - begun) * 1000
