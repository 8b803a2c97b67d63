"""Hosts run without the garbage collector, so a lab that is dropped has to be freed by that alone."""

import gc
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from unittest.mock import patch

import pytest

from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab import commands, queries
from simulation.lab.conditions.observer import Observer, Stop, Watch
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS
from tests.support.engine.journals import newborn
from tests.support.engine.leak_workload import ACTS, LINES

QUERIES = [
    *(
        {"ask": ask, "kind": kind, "key": key}
        for ask in ("object", "why", "download")
        for kind, key in (
            ("Deployment", "default/probe"),
            ("Service", "default/web"),
            ("Pod", "kube-system/etcd-cp-1"),
            ("ServiceAccount", "default/default"),
            ("Pod", "default/missing"),
        )
    ),
    *({"ask": "request", "url": url} for url in ("shop.local/cart", "web", "ftp://a", "a:b")),
    {"ask": "placement", "pod": "kube-system/etcd-cp-1"},
    {"ask": "senders"},
    {"ask": "new-app"},
]
STOPS = {
    "off": Stop('!machine("worker-3").on'),
    "never": Stop('pods("web").exists(pod, pod.status == "Failed") && seconds() < 0'),
    "late": Stop("seconds() >= 33"),
    "none": Stop('pods("nobody")[0].ready'),
    "wrong": Stop('!pods("web")'),
}


@pytest.fixture(autouse=True)
def uncollected() -> Iterator[None]:
    """The garbage collector is off, as in a host."""
    gc.collect()
    gc.disable()
    yield
    gc.enable()


def live_a_full_life() -> None:
    """Let much happen to a lab, look at it, and drop it."""
    lab = Lab.thaw(*newborn(3))
    folder = FrameFolder(lab)
    folder.subscribe(TOPICS)
    folder.snapshot()
    watch = Watch(stops=STOPS, near={"off": "!writes()"}, reads={"pods": 'pods("web")'})
    observer = Observer(lab.world, watch)
    for number, act in enumerate(ACTS):
        lab.submit(commands.parse(act), str(number), "somebody")
        ends = lab.now + 20 * SECOND
        while not lab.advance(ends, watch=observer).done:
            pass
        folder.delta()
        for line in LINES:
            queries.answer(lab, {"ask": "line", "line": line})
        for query in QUERIES:
            with suppress(Refused):
                queries.answer(lab, query)
    with patch("simulation.lab.inspect.download.FILES_BYTES_MAX", 0), suppress(Refused):
        queries.answer(lab, {"ask": "download"})
    lab.digest()
    lab.freeze()


def parts_of_labs() -> Counter[str]:
    """Count what there is of labs, and the frames that may hold some."""
    names = (f"{type(each).__module__}.{type(each).__qualname__}" for each in gc.get_objects())
    return Counter(
        name for name in names if name.startswith("simulation.") or name == "builtins.frame"
    )


@pytest.mark.slow
def test_nothing_of_a_lab_outlives_it() -> None:
    # What is learnt once and kept by the modules is there after a first life.
    live_a_full_life()
    before = parts_of_labs()

    live_a_full_life()

    assert parts_of_labs() - before == Counter()
