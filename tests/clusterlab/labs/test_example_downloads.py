"""Downloads of k8s.io examples, from a server on loopback."""

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest
from asgiref.sync import sync_to_async

from clusterlab.labs import limits
from clusterlab.labs.example_downloads import attach_downloads
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.models import Link
from simulation.lab import commands
from simulation.scenarios.examples import attach_examples
from tests.support.engine.scripts import Console
from tests.support.server.lab_sockets import messages_of
from tests.support.server.running import PATIENCE_S

URL = "https://k8s.io/examples/"
MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: fetched}}"


class Handler(BaseHTTPRequestHandler):
    server: Site

    def do_GET(self) -> None:
        self.server.paths.append(self.path)
        name = self.path.removeprefix("/mirror/")
        if name == "slow":
            self.server.is_closing.wait()
            return
        code, headers, body = self.server.pages.get(name, (404, {}, b""))
        self.send_response_only(code)
        for header in headers.items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(body)


class Site(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.paths: list[str] = []
        self.is_closing = threading.Event()
        self.pages = {
            "a.yaml": (200, {}, MANIFEST.encode()),
            "moved": (301, {"Location": "a.yaml"}, b""),
            "loop": (302, {"Location": "loop"}, b""),
            "up": (302, {"Location": "/private"}, b""),
            "escaped": (302, {"Location": "%2e%2e/private"}, b""),
            "away": (302, {"Location": f"http://localhost:{self.server_port}/mirror/a.yaml"}, b""),
            "large": (200, {}, b"#" * (limits.EXAMPLE_BYTES_MAX + 1)),
            "binary": (200, {}, b"\xff"),
            "cut": (200, {"Content-Length": "999"}, MANIFEST.encode()),
            "broken": (500, {}, b""),
        }


@pytest.fixture
def site(settings: Any, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    monkeypatch.setattr(limits, "EXAMPLE_WAIT_S", PATIENCE_S)
    with Site() as server:
        settings.EXAMPLES_URL = f"http://127.0.0.1:{server.server_port}/mirror/"
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.is_closing.set()
        server.shutdown()


async def run(line: str) -> str:
    body = await attach_downloads({"do": "kubectl", "argv": ["bash", "-c", line]})
    console = Console()
    console.lab.submit(attach_examples(commands.parse(body)), "line", "learner")
    console("wait 2s")
    lines = console.lab.world.sessions.output_since("line", 0)["lines"]
    return "\n".join(each["text"] for each in lines)


@pytest.mark.django_db(transaction=True)
async def test_only_an_allowed_command_gets_the_text_for_the_journal(site: Site) -> None:
    owner = await sync_to_async(open_lab)()
    viewer = await Link.objects.aget(lab=owner.lab, role=Link.VIEWER)
    apply = {"do": "kubectl", "id": "c1", "argv": ["kubectl", "apply", "-f", f"{URL}a.yaml"]}

    await messages_of(viewer, apply)
    (command,) = (each for each in await messages_of(owner, apply) if each.kind == "command")

    assert command.body["files"] == {f"{URL}a.yaml": MANIFEST}
    assert site.paths == ["/mirror/a.yaml"]


@pytest.mark.parametrize(
    ("path", "printed", "requests"),
    [
        ("a.yaml", "configmap/fetched created", 1),
        ("moved", "configmap/fetched created", 2),
        ("pods/simple-pod.yaml", "pod/nginx created", 0),
        ("typo.yaml", "404 Not Found", 1),
        ("loop", "redirects elsewhere", limits.EXAMPLE_REDIRECTS_MAX + 1),
        *((each, "redirects elsewhere", 1) for each in ("up", "escaped", "away")),
        ("large", "too large", 1),
        ("binary", "isn't text", 1),
        ("cut", "can't download it", 1),
        ("broken", "can't download it", 1),
        ("../private", "pasting the manifest", 0),
    ],
)
async def test_an_example_is_applied_or_the_error_says_why(
    site: Site, path: str, printed: str, requests: int
) -> None:
    assert printed in await run(f"mkdir work; cd work; kubectl apply -f '{URL}{path}' || true")
    assert len(site.paths) == requests


async def test_other_urls_are_not_downloaded(site: Site, settings: Any) -> None:
    assert "pasting the manifest" in await run(f"kubectl apply -f {settings.EXAMPLES_URL}a.yaml")
    assert site.paths == []


async def test_downloads_are_limited_in_number_and_time(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "EXAMPLES_PER_COMMAND_MAX", 1)
    assert "too many examples" in await run(f"kubectl apply -f {URL}a.yaml,{URL}moved")

    monkeypatch.setattr(limits, "EXAMPLE_WAIT_S", 0.05)
    assert "offline" in await run(f"kubectl apply -f {URL}slow")


async def test_without_downloads_the_error_suggests_the_editor(settings: Any) -> None:
    assert settings.EXAMPLES_URL == ""
    line = f"kubectl apply -f {URL}a.yaml"

    for printed in (await run(line), Console()(line)):
        assert "isn't bundled" in printed
        assert "drop it into the editor" in printed
