"""Class benchmarks: two hundred learners with a lab each, an open dashboard and a mirrored terminal, and
failover with thirty.
"""

import asyncio
import itertools
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

from tests.support.server.class_clients import (
    SHEET,
    ClassScreen,
    Instructor,
    LabScreen,
    Learner,
    back_after_kills,
    on_their_own,
)
from tests.support.server.postgres import a_database
from tests.support.server.running import Site
from tools.bench_server import cpu_seconds, percentile, run_server

PEOPLE = 200
AT_ONCE = 30
ACTS_EVERY_S = 10
"""Each learner does something so often."""
SETTLED_S = 5.0
MEASURED_S = 20.0
KEYSTROKE_S = 0.15
"""The instructor types 80 words a minute, and never takes a break."""
LINES = ("kubectl get pods", "kubectl get nodes", "kubectl get all")
Row = dict[str, Any]
MakeRow = Callable[..., Row]


def measure_classroom(row: MakeRow) -> Iterator[Row]:
    """Measure a class on Postgres and on SQLite."""
    with a_database(is_lasting=True) as url:
        yield from _class(row, "Postgres", PEOPLE, url)
    yield from _class(row, "SQLite", PEOPLE)


def _class(row: MakeRow, base: str, people: int, url: str = "") -> Iterator[Row]:
    """Measure a class from the moment that its learners start self-paced work."""
    settings = {"DATABASE_URL": url} if url else {}
    with run_server(workers=2, **settings) as house:
        teacher = Instructor(house, SHEET)
        learners, took = on_their_own(house.port, teacher, people)
        of = f"{base}, {people} students"
        yield row(f"{of}: all labs open", took, "s", None)
        found = asyncio.run(_measure(house, teacher, learners))
    yield row(f"{of}: extra CPU for the dashboard", found["used"], "cores", 0.34)
    yield row(f"{of}: command output on all screens, p95", percentile(found["shown"], 95), "s", 0.5)
    yield row(f"{of}: action to dashboard, p95", percentile(found["rows"], 95), "s", 1.0)
    count = len(found["votes"])
    yield row(f"{of}: {count} answer together, p95", percentile(found["votes"], 95), "ms", 250)
    yield row(f"{of}: {count} click together, p95", percentile(found["clicks"], 95), "ms", 250)


async def _measure(house: Any, teacher: Instructor, learners: list[Learner]) -> dict[str, Any]:
    """Open all screens; measure the wall first, and then what learners do together."""
    from clusterlab.runtime import keys

    client = keys.connection()
    for each in learners:
        client.set(keys.watched(_lab(each)), b"1", ex=600)
    screens = [ClassScreen(each, f"/ws/class/{each.room}?as=learner") for each in learners]
    console = ClassScreen(teacher, teacher.ws)
    for each in (*screens, console):
        await each.until(lambda each=each: each.state)
    await console.until(lambda: len(console.rows) == len(learners))
    shared = LabScreen(teacher, console.state["lab"]["ws"])
    await shared.until(lambda: shared.epoch >= 0)
    shown: list[float] = []
    typing = asyncio.create_task(_keep_typing(console, shared, screens, shown))
    await asyncio.sleep(SETTLED_S)
    shown.clear()
    used, rows = await _wall(house, console, learners)

    some = slice(min(AT_ONCE, len(learners)))
    await console.say(do="ask", text="What comes next?", answers=["This", "That"])
    for screen in screens[some]:
        await screen.until(lambda screen=screen: screen.state["question"])
    await console.until(lambda: console.state["question"])
    question = console.state["question"]
    vote = {"do": "vote", "question": question["id"], "round": question["round"], "choice": "a"}
    votes = await asyncio.gather(*(each.say(**vote) for each in screens[some]))

    labs = [LabScreen(each, each.lab) for each in learners[some]]
    for lab in labs:
        await lab.until(lambda lab=lab: lab.epoch >= 0)
    await asyncio.sleep(1)
    clicks = await asyncio.gather(*map(_click, labs))
    assert not typing.done(), typing.exception()
    typing.cancel()
    for each in (*screens, console, shared, *labs):
        each.leave()
    thousand = 1_000
    return {
        "used": used,
        "rows": rows,
        "shown": shown,
        "votes": [each * thousand for each in votes],
        "clicks": [each * thousand for each in clicks],
    }


async def _keep_typing(
    console: ClassScreen, shared: LabScreen, screens: list[ClassScreen], shown: list[float]
) -> None:
    """Type and run commands as the console does. `shown` gets the seconds from each Enter to the last screen."""
    for line in itertools.cycle(LINES):
        for length in range(1, len(line) + 1):
            report = console.say(do="mirror", panel="terminal", typing=line[:length])
            await asyncio.gather(report, asyncio.sleep(KEYSTROKE_S))
        id, begun = uuid.uuid4().hex, time.perf_counter()
        await shared.say(ask="line", line=line)
        command = {"id": id, "line": line, "output": shared.answer["stdout"]}
        flags = {"is_new": True, "is_read_only": True}
        await console.say(do="mirror", typing="", commands=[command | flags])
        for screen in screens:
            await screen.until(partial(_shows, screen, id))
        shown.append(time.perf_counter() - begun)


def _shows(screen: ClassScreen, id: str) -> bool:
    return any(each["id"] == id and each["output"] for each in screen.mirror.get("terminal", ()))


def _lab(learner: Learner) -> str:
    return learner.lab.split("/")[3].partition("?")[0]


async def _click(lab: LabScreen) -> float:
    """Press something, and wait for the frame that shows it; return how long that took."""
    begun, rps = time.perf_counter(), 123
    saying = asyncio.create_task(lab.say(do="load", route="shop.local/", rps=rps))
    ended = await lab.until(
        lambda: any(row and row["rps"] == rps * 1_000 for row in lab.routes.values())
    )
    await saying
    return ended - begun


async def _wall(
    house: Any, console: ClassScreen, learners: list[Learner]
) -> tuple[float, list[float]]:
    """Let everybody do something now and then; return what the web server used, and how late rows were."""
    from clusterlab.runtime.messaging.mailbox import Message, post

    by_name = {each.name: _lab(each) for each in learners}
    done: dict[str, float] = {}
    late: list[float] = []

    def heard(row: Row) -> None:
        if row["name"] in done and row["last"]:
            late.append(time.perf_counter() - done.pop(row["name"]))

    console.heard_row = heard
    before, begun = cpu_seconds(house.web.pid), time.perf_counter()
    names, number = list(by_name), 0
    while (elapsed := time.perf_counter() - begun) < MEASURED_S:
        if number <= elapsed * len(names) / ACTS_EVERY_S:
            name = names[number % len(names)]
            body = {"do": "load", "route": "shop.local/", "rps": 100 + number}
            done.setdefault(name, time.perf_counter())
            post(by_name[name], Message("command", uuid.uuid4().hex, "bench", "", body))
            number += 1
            continue
        await asyncio.sleep(0.005)
    used = (cpu_seconds(house.web.pid) - before) / (time.perf_counter() - begun)
    await console.until(lambda: not done)
    return used, late


# --- kill -9 in the middle of a class


def measure_recovery(row: MakeRow) -> Iterator[Row]:
    """Kill the web server and then a host, and measure how long it takes until everyone can continue."""
    with tempfile.TemporaryDirectory(prefix="clusterlab-bench-") as folder:
        site = Site(Path(folder) / "site")
        try:
            teacher = Instructor(site, SHEET)
            learners, _ = on_their_own(site.port, teacher, AT_ONCE)
            took = asyncio.run(back_after_kills(site, teacher, learners))
        finally:
            site.end()
    for part, seconds in took.items():
        yield row(f"Class of {AT_ONCE}: all are back after killing {part}", seconds, "s", 5.0)
