"""A network of containers without a cluster, for testing servers as pure functions."""

import shlex

from simulation.containers.apps.databases.client import ClientRun
from simulation.containers.apps.databases.clients import CLIENTS
from simulation.containers.apps.protocol import (
    DNS,
    NO_NAME,
    REFUSED,
    TCP,
    AppRequest,
    AppResponse,
    Call,
    Changes,
    Reply,
)
from simulation.containers.apps.registry import SERVERS
from simulation.containers.images.catalog import ImageCatalog
from simulation.containers.images.profiles import parse_reference
from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.shell.output import Output

IMAGES = ImageCatalog(Dice(7))
CLIENT = "10.0.0.9"


class Container:
    """A started app. Its network maps host names to containers, or to the error of connecting to them."""

    def __init__(self, image, env=(), files=(), command="", mounts=(), network=None):
        self.image, self.network = image, {} if network is None else network
        self.profile, self.reference = IMAGES.profile(image), parse_reference(image)
        self.env, self.files = dict(env), {**self.profile.files, **dict(files)}
        self.words, self.mounts = tuple(shlex.split(command)), mounts
        self.hostname, self.ip, self.calendar = "pod-1", "10.0.0.1", Calendar(0)
        self.started = self.now = 0
        self.is_stock = not (files or mounts)
        self.state, self.log, self.sent = {}, [], []
        self.server = SERVERS[self.profile.server]
        self.startup = self.server.start(self, self.connect)
        self.apply(self.startup.changes)

    def restarted(self, env=None):
        """Return a new container that has the same files, as if they were on a volume."""
        env = self.env if env is None else env
        return Container(self.image, env, self.files, shlex.join(self.words))

    def apply(self, changes: Changes) -> None:
        self.log += changes.log
        self.is_stock &= not changes.written
        self.files = {k: v for k, v in (self.files | changes.written).items() if v is not None}
        self.state = {k: v for k, v in (self.state | changes.state).items() if v is not None}

    def handle(self, request: AppRequest) -> AppResponse | None:
        response = self.server.handle(self, request, self.connect)
        self.apply(response.changes if response else Changes())
        return response

    def request(self, path="/", method="GET", body="", port=80, **headers):
        headers = {name.replace("_", "-"): text for name, text in headers.items()}
        return self.handle(AppRequest(port, path, method, "http", body, headers, None, CLIENT))

    def connect(self, call: Call) -> Reply:
        self.sent.append(call)
        target = self.network.get(call.host, self if call.host == "127.0.0.1" else NO_NAME)
        if target == NO_NAME or (isinstance(target, str) and call.request.protocol != DNS):
            return Reply(None, target)
        if call.request.protocol in (DNS, TCP):
            return Reply(AppResponse(200))
        if target.startup.exit_code is not None:
            return Reply(None, REFUSED)
        response = target.handle(call.request)
        return Reply(None, response.error) if response.error else Reply(response)

    def run(self, line: str, stdin="", is_terminal=False, **env) -> Output:
        """Run a database client in the container. The host `db` also leads to the container."""
        self.network.setdefault("db", self)
        words = shlex.split(line)
        return CLIENTS[words[0]](ClientRun(words, env, stdin, self.connect, is_terminal))
