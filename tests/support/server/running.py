"""The real parts, started as processes: Valkey, host workers, Daphne, and a viewer's socket."""

import contextlib
import json
import os
import random
import re
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
import uuid
import zlib
from collections.abc import Callable, Iterator
from http.cookiejar import CookieJar
from pathlib import Path
from typing import Any

from websockets.sync.client import ClientConnection, connect

from clusterlab.runtime.site.forking import Process
from clusterlab.runtime.site.web import daphne_argv
from tests.support.server.fork_server import ROOT, Request, start_python
from tests.support.server.processes import children_of, ps_field

PATIENCE_S = 300.0
"""What has not come by then does not come, however busy the machine is. How soon it should come is measured
by `make bench`, on a machine that does nothing else."""
TEST_SETTINGS = {"DJANGO_SETTINGS_MODULE": "tests.support.server.settings"}
"""For the environment of a `House` or `Site` that has to work however busy the machine is."""
NO_BACKGROUND_WORKERS = {"TEST_NO_BACKGROUND_WORKERS": "1"}
"""With the test settings, for a site that never grades or replays."""
QUIET = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}


PORTS = iter(random.sample(range(20_000, 32_000), 1_000))
"""Each is given once. The system gives none of them to whoever connects to something: what is killed finds its own
port free when it starts again."""


def free_port() -> int:
    """Return a port that nobody listens on."""
    for port in PORTS:
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port
    raise AssertionError("no port is free")


def wait_until(what: Callable[[], Any], seconds: float = PATIENCE_S) -> Any:
    """Wait for another process or thread to make a condition true, and return its value."""
    deadline = time.monotonic() + seconds
    while not (value := what()):
        assert time.monotonic() < deadline, f"still false after {seconds} s"
        time.sleep(0.05)
    return value


def is_ready(site: str) -> bool:
    """Tell whether a lab could be opened now."""
    try:
        with urllib.request.urlopen(f"{site}/readyz") as answer:
            return bool(answer.status == 200)
    except OSError:
        return False


def start(argv: list[str], environ: dict[str, str]) -> Process:
    """Start a part that dies with the tests."""
    return start_python(Request(argv, {**os.environ, **environ}))


def run(argv: list[str], environ: dict[str, str]) -> tuple[int, str]:
    """Run a Python program in exactly this environment, and return its exit code and output."""
    with tempfile.NamedTemporaryFile("r") as log:
        code = start_python(Request(argv, environ, log.name)).wait(PATIENCE_S)
        return code, log.read()


def manage(environ: dict[str, str], *command: str) -> str:
    """Run a management command, and return its output. Fail with the output if the command fails."""
    code, output = run(["manage.py", *command, "-v", "0"], {**os.environ, **environ})
    assert code == 0, output
    return output


class Visitor:
    """A person with cookies, who submits the site's forms."""

    def __init__(self, site: str) -> None:
        self.site = site
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(CookieJar()))
        page = self.opener.open(f"{site}/").read().decode()
        token = re.search(r'csrfmiddlewaretoken" value="([^"]+)', page)
        assert token is not None
        self.token = token[1]

    def post(self, path: str, **fields: str) -> Any:
        form = urllib.parse.urlencode({"csrfmiddlewaretoken": self.token, **fields})
        return self.opener.open(self.site + path, form.encode())

    def open_lab(self, **fields: str) -> tuple[str, str]:
        """Open a lab, and return its ID and the owner's secret."""
        address = urllib.parse.urlparse(self.post("/", **fields).geturl())
        return address.path.rpartition("/")[2], urllib.parse.parse_qs(address.query)["k"][0]

    def kubeconfig(self, lab: str, secret: str) -> str:
        return self.post(f"/lab/{lab}/kubeconfig?k={secret}").read().decode()


def find_setup_path(output: str) -> str:
    """Return the path of the setup link in a command's output, or "" if there is none."""
    found = re.search(r"/teach/first\?k=\w{32}", output)
    return found[0] if found else ""


class House:
    """All parts of a running ClusterLab, each of which can be killed and started again."""

    def __init__(self, state: Path, redis_url: str) -> None:
        self.port = free_port()
        self.environ = {"CLUSTERLAB_STATE": str(state), "REDIS_URL": redis_url}
        self.workers: list[Process] = []
        self.web: Process | None = None
        self.viewers: list[Viewer] = []
        self.max_queue: int | None = 16
        """Unread messages per viewer. Benchmarks have hundreds of viewers that they never read."""

    def migrate(self) -> None:
        """Make the tables."""
        manage(self.environ, "migrate", "--skip-checks")

    def setup_path(self) -> str:
        """Return the path of the link that creates the first account."""
        return find_setup_path(manage(self.environ, "setup_link"))

    def collect_files(self) -> None:
        """Compress the page's files, as a start does, and let the web server find them."""
        manage(self.environ, "collectstatic", "--noinput")
        assert self.web is not None
        self.web.kill()
        self.web.wait()
        self.start_web()

    def start_worker(self, setup: str = "", **bounds: float) -> None:
        """Start one more host worker, after running some setup code and changing some limits."""
        name = f"t{uuid.uuid4().hex[:8]}"
        lines = [f"limits.{bound} = {value}" for bound, value in bounds.items()]
        code = [
            "from clusterlab.runtime import limits",
            *lines,
            setup,
            "import celery.__main__ as celery",
        ]
        self.workers.append(
            start(
                ["-c", "\n".join([*code, "celery.main()"]), "-q", "-A", "clusterlab", "worker", "-P", "threads", "-c", "1",
                 "--without-gossip", "--without-mingle", "-Q", f"host@{name}", "-n", f"{name}@%h"],
                self.environ,
            )
        )  # fmt: skip

    def start_web(self) -> None:
        """Start Daphne and wait until it answers."""
        self.web = start(daphne_argv("127.0.0.1", self.port)[1:], self.environ)
        deadline = time.monotonic() + PATIENCE_S
        while True:
            with contextlib.suppress(OSError), urllib.request.urlopen(self.url("/healthz")):
                return
            assert time.monotonic() < deadline, "the web server did not start"
            time.sleep(0.05)

    def is_ready(self) -> bool:
        """Tell whether a lab could be opened now."""
        return is_ready(self.url(""))

    def url(self, path: str) -> str:
        """Return an address of the site."""
        return f"http://127.0.0.1:{self.port}{path}"

    def open_lab(self, **fields: str) -> Viewer:
        """Open a lab as a visitor does, and look at it."""
        return Viewer(self, *Visitor(self.url("")).open_lab(**fields))

    def open_many(self, count: int) -> list[str]:
        """Open many labs at once, past the limit of one visitor, and return their ids."""
        opening = "from clusterlab.runtime.labs.lifecycle import open_lab"
        return self.run(f"{opening}\nfor _ in range({count}): print(open_lab().lab_id)").split()

    def run(self, code: str) -> str:
        """Run some code beside the other parts, with their database, and return what it prints."""
        result = subprocess.run(
            [sys.executable, "-c", f"import django; django.setup()\n{code}"],
            cwd=ROOT,
            env={**os.environ, **self.environ},
            check=True,
            capture_output=True,
            text=True,
        )
        return result.stdout

    def close_viewers(self) -> None:
        """Close the sockets of all viewers, so that their labs go idle."""
        while self.viewers:
            connection = self.viewers.pop().connection
            if connection is not None:
                connection.close()

    def kill_workers(self, keep: int = 0) -> None:
        """Kill the workers, except for the oldest few that are still running."""
        running = [worker for worker in self.workers if worker.poll() is None]
        self.workers = running[:keep]
        for worker in running[keep:]:
            worker.kill()
            worker.wait()

    def end(self) -> None:
        """Kill everything."""
        self.kill_workers()
        if self.web is not None:
            self.web.kill()
            self.web.wait()


@contextlib.contextmanager
def house_for_tests(state: Path, **environ: str) -> Iterator[House]:
    """Yield a house with the test settings and no processes yet, and kill them all afterward."""
    house = House(state, os.environ["REDIS_URL"])
    # Like `manage.py up`, workers skip Django's system checks, which import every view.
    house.environ |= {**TEST_SETTINGS, "CELERY_SKIP_CHECKS": "1", **environ}
    # With a full queue, the server's pings would go unanswered while a test is busy elsewhere.
    house.max_queue = None
    try:
        yield house
    finally:
        house.end()


class Viewer:
    """A socket of one lab that follows it as the browser does."""

    def __init__(self, house: House, lab: str, secret: str) -> None:
        self.house, self.lab, self.secret = house, lab, secret
        self.state: dict[str, dict[str, Any]] = {}
        self.epoch = self.seq = self.at = -1
        self.all_messages: list[dict[str, Any]] = []
        self.connection: ClientConnection | None = None
        self.acknowledges = True
        house.viewers.append(self)
        self.connect()

    def connect(self) -> None:
        """Connect, or connect again and go on where it was."""
        url = f"ws://127.0.0.1:{self.house.port}/ws/lab/{self.lab}?k={self.secret}"
        if self.epoch >= 0:
            url += f"&epoch={self.epoch}&seq={self.seq}"
        self.connection = connect(
            url,
            origin=f"http://127.0.0.1:{self.house.port}",  # type: ignore[arg-type]
            open_timeout=PATIENCE_S,
            ping_interval=None,
            max_queue=self.house.max_queue,
            max_size=None,
        )

    def send(self, message: dict[str, Any] | str) -> None:
        """Say something."""
        assert self.connection is not None
        self.connection.send(message if isinstance(message, str) else json.dumps(message))

    def listen(self, seconds: float) -> Iterator[dict[str, Any]]:
        """Yield what comes in, folding frames, for so many seconds."""
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            assert self.connection is not None
            try:
                raw = self.connection.recv(timeout=0.05)
            except TimeoutError:
                continue
            message = json.loads(zlib.decompress(raw) if isinstance(raw, bytes) else raw)
            self._fold(message)
            yield message

    def _fold(self, message: dict[str, Any]) -> None:
        if message["t"] == "snapshot":
            self.state = message["state"]
        elif message["t"] == "delta":
            if (message["epoch"], message["base"]) != (self.epoch, self.seq):
                self.send({"resync": True})
                return
            for table, key, _, row in message["d"]:
                if row is None:
                    self.state.get(table, {}).pop(key, None)
                else:
                    self.state.setdefault(table, {})[key] = row
        else:
            self.all_messages.append(message)
            return
        self.epoch, self.seq, self.at = message["epoch"], message["seq"], message["at"]
        if self.acknowledges:
            self.send({"ack": self.seq})

    def until(
        self, what: Callable[[dict[str, Any]], Any], seconds: float = PATIENCE_S
    ) -> dict[str, Any]:
        """Listen until a message satisfies; fail after so many seconds."""
        for message in self.listen(seconds):
            if what(message):
                return message
        raise AssertionError(f"nothing of the kind came within {seconds} s")

    def ask(self, message: dict[str, Any], seconds: float = PATIENCE_S) -> dict[str, Any]:
        """Send a request, again under the same id until it is answered, and return the answer."""
        id = message.setdefault("id", uuid.uuid4().hex)
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            try:
                self.send(message)
                return self.until(
                    lambda m: m.get("id") == id and m["t"] in ("applied", "refused", "answer"), 2
                )
            except AssertionError, OSError, ConnectionError, EOFError:
                pass
            except Exception as problem:
                if "Connection" not in type(problem).__name__:
                    raise
            with contextlib.suppress(Exception):
                self.connect()
            time.sleep(0.1)
        raise AssertionError(f"{message} was not answered within {seconds} s")

    def advances_within(self, seconds: float = PATIENCE_S) -> None:
        """Fail unless the lab's time moves on within so many seconds, reconnecting as a page does."""
        deadline = time.monotonic() + seconds
        first = None
        while time.monotonic() < deadline:
            try:
                for message in self.listen(0.5):
                    if message["t"] in ("delta", "snapshot"):
                        first = message["at"] if first is None else first
                        if message["at"] > first:
                            return
            except Exception:
                with contextlib.suppress(Exception):
                    self.connect()
                time.sleep(0.1)
        raise AssertionError(f"the lab did not go on within {seconds} s")


class Site:
    """A running ClusterLab and its processes."""

    def __init__(self, folder: Path, *command: str, **settings: str) -> None:
        self.port, self.folder = int(settings.get("PORT") or free_port()), folder
        self.url = f"http://127.0.0.1:{self.port}"
        environ = {k: v for k, v in os.environ.items() if k not in ("REDIS_URL", "DATABASE_URL")}
        environ |= {"PORT": str(self.port), "CLUSTERLAB_STATE": str(folder), "DEBUG": ""}
        environ |= settings
        self.log = folder / "log"
        folder.mkdir(parents=True, exist_ok=True)
        self.log.write_bytes(b"")
        argv = ["manage.py", *(command or ("up",))]
        # In a new session, as in a separate terminal, so that its low-priority workers don't wait for other tests.
        self.process = start_python(Request(argv, environ, str(self.log), new_session=True))
        deadline = time.monotonic() + PATIENCE_S
        while "ClusterLab is running" not in self.log.read_text():
            assert self.process.poll() is None, self.log.read_text()
            assert time.monotonic() < deadline, self.log.read_text()
            time.sleep(0.1)

    def setup_path(self) -> str:
        """Return the path of the link that creates the first account."""
        return str(wait_until(lambda: find_setup_path(self.log.read_text())))

    def pids(self, word: str) -> list[int]:
        """Return the children whose name or command holds a word: daphne, host@, valkey."""
        return [
            pid
            for pid in children_of(self.process.pid)
            if word in ps_field(pid, "comm") or word in ps_field(pid, "args")
        ]

    def kill(self, word: str) -> None:
        """Kill -9 a part; the supervisor starts it again."""
        pids = self.pids(word)
        assert pids, f"no process of {word}"
        for pid in pids:
            os.kill(pid, signal.SIGKILL)

    @contextlib.contextmanager
    def without(self, word: str) -> Iterator[None]:
        """Kill a part, and keep the supervisor from starting it again until what is meant was seen.

        It ends when a lab could be opened again: on a busy machine a part needs half a minute to start.
        """
        self.process.send_signal(signal.SIGSTOP)
        try:
            self.kill(word)
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)
        deadline = time.monotonic() + PATIENCE_S
        while not is_ready(self.url):
            assert time.monotonic() < deadline, f"{word} did not come back"
            time.sleep(0.1)

    def kill_host_of(self, address: str) -> None:
        """Kill -9 the process that hosts the lab at an address of the page."""
        lab = re.search(r"/lab/([^?]+)", address)
        assert lab is not None
        path = self.folder / "clusterlab.sqlite3"
        with contextlib.closing(sqlite3.connect(path, timeout=PATIENCE_S)) as base:
            (host,) = base.execute(
                "SELECT host FROM runtime_lab WHERE id = ?", (lab[1],)
            ).fetchone()
        os.kill(int(host.split("-")[-2]), signal.SIGKILL)

    def forget(self, address: str) -> None:
        """Delete the lab at an address of the page, as happens to those that nobody visits."""
        lab = re.search(r"/lab/([^?]+)", address)
        assert lab is not None
        code = (
            f"from clusterlab.runtime.models import Lab; Lab.objects.filter(id={lab[1]!r}).delete()"
        )
        manage({"CLUSTERLAB_STATE": str(self.folder)}, "shell", "-c", code)

    def end(self) -> None:
        """End it as Ctrl-C does."""
        self.process.send_signal(signal.SIGINT)
        try:
            self.process.wait(10)
        except subprocess.TimeoutExpired:
            self.process.kill()
