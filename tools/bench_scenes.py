"""Scene benchmark: the time from the instructor's click until a class of 200 has the next scene's picture."""

import asyncio
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tests.support.server.class_clients import ClassScreen, Instructor, LabScreen, Learner
from tools.bench_class import AT_ONCE, PEOPLE, MakeRow, Row
from tools.bench_server import run_server

CHAPTER = Path(__file__).parents[1] / "classes" / "kubernetes.txt"
SCENES = (1, 3, 4, 0)
"""These go from Docker servers to a cluster, and back."""
REST_S = 2.0
BUDGET_S = 2.0


def measure_scene_changes(row: MakeRow) -> Iterator[Row]:
    """Teach the bundled chapter on SQLite, and go from scene to scene."""
    with run_server(workers=2) as house:
        teacher = Instructor(house, CHAPTER.read_text(encoding="utf-8"))
        learners = [Learner(house.port, f"learner {number}") for number in range(PEOPLE)]
        with ThreadPoolExecutor(AT_ONCE) as browsers:
            list(browsers.map(lambda each: each.join(teacher.code), learners))
        waits = asyncio.run(_change_scenes(teacher, learners))
    yield row(f"SQLite, {PEOPLE} students: all see a new scene", max(waits), "s", BUDGET_S)


async def _change_scenes(teacher: Instructor, learners: list[Learner]) -> list[float]:
    console = ClassScreen(teacher, teacher.ws)
    phones = [_Phone(each) for each in learners]
    await console.until(lambda: console.state)
    await console.say(do="next", n=console.state["n"])
    await asyncio.gather(*(phone.follow(0) for phone in phones))
    waits = []
    for scene in SCENES:
        await asyncio.sleep(REST_S)
        cue, clicked_at = console.state["scenes"][scene]["cue"], time.perf_counter()
        await asyncio.gather(
            console.say(do="jump", cue=cue), *(phone.follow(cue) for phone in phones)
        )
        waits.append(time.perf_counter() - clicked_at)
    console.leave()
    for phone in phones:
        phone.leave()
    return waits


class _Phone:
    """A student's screen, which connects to whichever lab the class has (static/js/classroom/viewer.ts)."""

    def __init__(self, learner: Learner) -> None:
        self.room = ClassScreen(learner, f"/ws/class/{learner.room}?as=learner")
        self.lab: LabScreen | None = None

    async def follow(self, cue: int) -> None:
        room = self.room
        await room.until(lambda: room.state and room.state["cue"]["n"] == cue)
        if self.lab:
            self.lab.leave()
        lab = self.lab = LabScreen(room.browser, room.state["lab"]["ws"])
        await lab.until(lambda: lab.epoch >= 0)

    def leave(self) -> None:
        self.room.leave()
        if self.lab:
            self.lab.leave()
