"""A class without pages: its instructor and learners, over HTTP and sockets, as browsers come.

Each has cookies, a socket of the class and, once on their own, a lab. A socket that is lost connects again
as soon as a page's does (static/js/core/socket.ts).
"""

import asyncio
import contextlib
import http.client
import json
import os
import random
import re
import signal
import time
import urllib.parse
import uuid
import zlib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidHandshake

from tests.support.server.running import PATIENCE_S, House, Site

HERE_EVERY_S = 4.0
AGAIN_S = 3.0
SOON_S = 1.5
FIRST_S = 0.25
ACK_EVERY = 10
CSRF = "c" * 32
PASSWORD = "a long enough one"
Fields = dict[str, Any]


class Browser:
    """What a browser keeps of a site: its cookies."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.cookies = {"csrftoken": CSRF}

    @property
    def cookie(self) -> str:
        return "; ".join(f"{name}={value}" for name, value in self.cookies.items())

    def ask(self, method: str, path: str, body: str = "", kind: str = "") -> tuple[Any, str]:
        """Send a request; return the answer and its text."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S)
        headers = {"Cookie": self.cookie, "Accept-Language": "en", "X-CSRFToken": CSRF}
        if kind:
            headers["Content-Type"] = kind
        with contextlib.closing(connection):
            connection.request(method, path, body.encode() or None, headers)
            answer = connection.getresponse()
            text = answer.read().decode()
        for line in answer.headers.get_all("Set-Cookie") or ():
            name, _, value = line.partition(";")[0].partition("=")
            if name != "csrftoken":
                self.cookies[name] = value
        return answer, text

    def get(self, path: str) -> str:
        """Return a page."""
        answer, text = self.ask("GET", path)
        assert answer.status == 200, f"{path}: {answer.status}"
        return text

    def submit(self, path: str, **fields: str) -> str:
        """Send a form; return where it leads."""
        form = urllib.parse.urlencode(fields)
        answer, text = self.ask("POST", path, form, "application/x-www-form-urlencoded")
        assert answer.status == 302, f"{path}: {answer.status} {text[-400:]}"
        return str(answer.headers["Location"])


class Screen:
    """A socket that stays: it connects again, and says again what was not answered."""

    def __init__(self, browser: Browser, address: str) -> None:
        self.browser, self.address = browser, address
        self.socket: ClientConnection | None = None
        self.waiting: dict[str, Fields] = {}
        self.heard = asyncio.Condition()
        self.heard_at = 0.0
        self.staying = asyncio.create_task(self._stay())

    def leave(self) -> None:
        """Close it for good."""
        self.staying.cancel()

    async def _stay(self) -> None:
        attempt = 0
        headers = {"Cookie": self.browser.cookie}
        while True:
            url = f"ws://127.0.0.1:{self.browser.port}{self.address}"
            origin = f"http://127.0.0.1:{self.browser.port}"
            with contextlib.suppress(OSError, ConnectionClosed, InvalidHandshake, TimeoutError):
                async with connect(
                    url,
                    origin=origin,
                    additional_headers=headers,
                    max_size=None,
                    ping_interval=None,
                ) as self.socket:  # type: ignore[arg-type]
                    for message in self.waiting.values():
                        await self.socket.send(json.dumps(message))
                    beating = asyncio.create_task(self._beat(self.socket))
                    try:
                        async for raw in self.socket:
                            attempt = 0
                            await self._hear(raw)
                    finally:
                        beating.cancel()
            self.socket = None
            await asyncio.sleep(min(SOON_S, FIRST_S * 2**attempt) * (0.3 + 0.7 * random.random()))
            attempt += 1

    async def _beat(self, socket: ClientConnection) -> None:
        with contextlib.suppress(ConnectionClosed):
            while True:
                await asyncio.sleep(AGAIN_S)
                await socket.send('{"do":"here"}')
                for message in self.waiting.values():
                    await socket.send(json.dumps(message))

    async def _hear(self, raw: str | bytes) -> None:
        message = json.loads(zlib.decompress(raw) if isinstance(raw, bytes) else raw)
        await self.take(message)
        async with self.heard:
            self.heard_at = time.perf_counter()
            self.heard.notify_all()

    async def take(self, message: Fields) -> None:
        """Keep what is needed of a message."""
        if message.get("t") in ("done", "refused", "applied", "answer"):
            self.waiting.pop(message.get("id", ""), None)

    async def until(self, what: Callable[[], Any], seconds: float = PATIENCE_S) -> float:
        """Wait until something holds; return when that was heard."""
        async with asyncio.timeout(seconds), self.heard:
            await self.heard.wait_for(what)
            return self.heard_at

    async def say(self, **fields: Any) -> float:
        """Send something until it is answered; return the seconds that this took."""
        message = {"id": uuid.uuid4().hex, **fields}
        self.waiting[message["id"]] = message
        started = time.perf_counter()
        if self.socket is not None:
            with contextlib.suppress(ConnectionClosed):
                await self.socket.send(json.dumps(message))
        return await self.until(lambda: message["id"] not in self.waiting) - started


class ClassScreen(Screen):
    """A screen of a class, with its state and, for the instructor, the rows of the wall."""

    def __init__(self, browser: Browser, address: str) -> None:
        self.state: Fields = {}
        self.mirror: Fields = {}
        self.rows: dict[int, Fields] = {}
        self.heard_row: Callable[[Fields], None] = lambda row: None
        self.refused: Fields | None = None
        super().__init__(browser, address)

    async def take(self, message: Fields) -> None:
        await super().take(message)
        if message["t"] == "state":
            self.state = message
        elif message["t"] == "mirror":
            self.mirror |= message
        elif message["t"] == "refused":
            self.refused = message["reason"]
        elif message["t"] == "rows":
            for row in message["rows"]:
                self.rows[row["id"]] = row
                self.heard_row(row)


class LabScreen(Screen):
    """A lab's picture, as far as its time and its requests go."""

    def __init__(self, browser: Browser, address: str) -> None:
        self.epoch = self.seq = self.at = -1
        self.routes: Fields = {}
        self.answer: Fields = {}
        """The answer to the latest query."""
        super().__init__(browser, address)

    async def take(self, message: Fields) -> None:
        await super().take(message)
        if message.get("t") == "answer":
            self.answer = message["body"]
        if message.get("t") not in ("snapshot", "delta"):
            return
        self.epoch, self.seq, self.at = message["epoch"], message["seq"], message["at"]
        changes = message.get("d") or ()
        self.routes |= {key: row for table, key, _, row in changes if table == "route"}
        if (message["t"] == "snapshot" or self.seq % ACK_EVERY == 0) and self.socket is not None:
            await self.socket.send(json.dumps({"ack": self.seq}))


class Learner(Browser):
    """Somebody who joins a class, and goes on in a lab of their own."""

    def __init__(self, port: int, name: str) -> None:
        super().__init__(port)
        self.name = name
        self.lesson = self.lab = ""

    def join(self, code: str) -> None:
        """Come in by the code."""
        self.room = self.submit(f"/join/{code}", name=self.name).rpartition("/")[2]

    def go_on(self) -> None:
        """Begin where the class is on its own; ask again while the lab is being opened."""
        room = f"/class/{self.room}"
        while (place := self.submit(f"{room}/own")) == room:
            time.sleep(AGAIN_S)
        self.lesson = place
        self.lab = self.place()["lab"]["ws"]

    def place(self) -> Fields:
        """Return where they are in the lesson."""
        found = re.search(r'<script id="run"[^>]*>(.*?)</script>', self.get(self.lesson))
        assert found is not None, "the page does not say where its learner is"
        return dict(json.loads(found[1]))

    def act(self, **fields: Any) -> Fields:
        """Do something in the lesson; return where that leads."""
        body, kind = json.dumps(fields), "application/json"
        answer, text = self.ask("POST", f"{self.lesson}/act", body, kind)
        assert answer.status == 200, f"{fields}: {answer.status} {text[:400]}"
        return dict(json.loads(text))


class Instructor(Browser):
    """The first account of a site, and a class that was opened with it."""

    def __init__(self, site: House | Site, sheet: str) -> None:
        super().__init__(site.port)
        self.submit(site.setup_path(), username="kim", password1=PASSWORD, password2=PASSWORD)
        console = self.submit("/teach", what="file", text=sheet, names="real")
        self.room = console.split("/")[2]
        found = re.search(r'<script id="class"[^>]*>(.*?)</script>', self.get(console))
        assert found is not None, "the console does not know its class"
        data = json.loads(found[1])
        self.ws, self.code = data["ws"], data["state"]["code"]


# --- a class that has begun

SHEET = "# lesson: a-node-dies\ncue\nown plug\n"
TASK = "plug/do"
"""Where time passes in their labs."""
SPREAD_S = 0.015
"""For each learner: within this a class changes its page (static/js/classroom/room.ts)."""


def on_their_own(port: int, teacher: Instructor, people: int) -> tuple[list[Learner], float]:
    """Let learners join, begin, and each go on to the lesson's first task in a lab of their own.

    Return them, and the seconds until all had their lab.
    """
    learners = [Learner(port, f"learner {number}") for number in range(people)]
    with ThreadPoolExecutor(people) as browsers:
        list(browsers.map(lambda each: each.join(teacher.code), learners))
        asyncio.run(_begin(teacher))
        started = time.perf_counter()

        def go_on(learner: Learner) -> None:
            time.sleep(random.random() * people * SPREAD_S)
            learner.go_on()

        list(browsers.map(go_on, learners))
        took = time.perf_counter() - started
        list(browsers.map(_to_the_task, learners))
    return learners, took


async def _begin(teacher: Instructor) -> None:
    console = ClassScreen(teacher, teacher.ws)
    await console.until(lambda: console.state)
    await console.say(do="next", n=console.state["n"])
    console.leave()


def _to_the_task(learner: Learner) -> None:
    at = learner.act(do="answer", at="plug/predict", choice="b")["at"]
    assert at == TASK, at


# --- kill -9 in the middle of a class

IN_FLIGHT_S = 0.3
"""What a part had sent before it died has arrived after that."""


async def back_after_kills(
    site: Site, teacher: Instructor, learners: list[Learner]
) -> dict[str, float]:
    """Ask a question, and kill the web server and then a worker while all answer it.

    Return the seconds until everybody's answer was taken and their lab went on, by what was killed.
    """
    console = ClassScreen(teacher, teacher.ws)
    screens = [ClassScreen(each, f"/ws/class/{each.room}?as=learner") for each in learners]
    labs = [LabScreen(each, each.lab) for each in learners]
    for each in labs:
        await each.until(lambda each=each: each.at >= 0)
    await console.until(lambda: console.state)
    await console.say(do="ask", text="What comes next?", answers=["This", "That"])
    for each in (console, *screens):
        await each.until(lambda each=each: each.state and each.state["question"])
    asked = console.state["question"]
    vote = {"do": "vote", "question": asked["id"], "round": asked["round"]}

    took = {}
    parts = {"the web server": site.pids("daphne"), "a worker": site.pids("host@")[:1]}
    for choice, (name, pids) in zip("ab", parts.items(), strict=True):
        for pid in pids:
            os.kill(pid, signal.SIGKILL)
        started = time.perf_counter()
        votes = [asyncio.create_task(each.say(**vote, choice=choice)) for each in screens]
        await asyncio.sleep(IN_FLIGHT_S)
        before = [each.at for each in labs]
        await asyncio.gather(*votes)
        for each, at in zip(labs, before, strict=True):
            await each.until(lambda each=each, at=at: each.at > at)
        took[name] = time.perf_counter() - started
    await console.say(do="close")
    await console.until(lambda: "spread" in console.state["question"])
    spread = console.state["question"]["spread"]
    assert spread == {"b": len(learners)}, f"answers were lost: {spread}"
    for each in (console, *screens, *labs):
        each.leave()
    return took
