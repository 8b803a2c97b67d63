"""The dev container's settings, behind a local proxy that forwards requests as Codespaces is reported to."""

import asyncio
import http.client
import os
import re
import socket
import subprocess
import threading
from collections.abc import Iterator
from http.cookies import SimpleCookie
from pathlib import Path
from urllib.parse import urlencode

import pytest
from websockets.exceptions import InvalidStatus
from websockets.sync.client import connect

from tests.support.server.running import (
    NO_BACKGROUND_WORKERS,
    PATIENCE_S,
    ROOT,
    TEST_SETTINGS,
    Site,
    free_port,
    wait_until,
)

CODESPACE = {"CODESPACE_NAME": "shop", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN": "ports.example"}
OTHER_SITE = "https://other-8000.ports.example"


def settings_of(folder: Path, **given: str) -> dict[str, str]:
    """Return the environment in which the start script runs `make`."""
    (folder / "make").write_text("#!/bin/sh\nenv\n")
    (folder / "make").chmod(0o755)
    environ = {"PATH": f"{folder}:{os.defpath}", **given}
    output = subprocess.check_output(["sh", ROOT / ".devcontainer/start"], env=environ, text=True)
    found = dict(line.split("=", 1) for line in output.splitlines())
    return {name: found[name] for name in found.keys() - {"PATH", "PWD", "OLDPWD", "SHLVL", "_"}}


class Proxy:
    """Adds the forwarding headers. With a `scheme`, it also turns the site's own Host and Origin into localhost."""

    def __init__(self, site: Site, scheme: str | None) -> None:
        self.site, self.scheme = site, scheme
        self.name = f"shop-{site.port}.ports.example"
        self.origin = f"https://{self.name}"
        self.port = free_port()

    def rewrite(self, head: str) -> str:
        if self.scheme:
            local = f"localhost:{self.site.port}"
            head = head.replace(f"Host: {self.name}\r", f"Host: {local}\r")
            head = head.replace(f"Origin: {self.origin}\r", f"Origin: {self.scheme}://{local}\r")
        added = {"For": "192.0.2.7", "Host": self.name, "Proto": "https"}
        lines = "".join(f"X-Forwarded-{name}: {value}\r\n" for name, value in added.items())
        return f"{head[:-2]}{lines}\r\n"

    async def forward(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Forward a connection that carries one request."""

        async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
            while data := await source.read(65_536):
                target.write(data)
            target.close()

        responses, requests = await asyncio.open_connection("127.0.0.1", self.site.port)
        requests.write(self.rewrite((await reader.readuntil(b"\r\n\r\n")).decode()).encode())
        await asyncio.gather(
            copy(reader, requests), copy(responses, writer), return_exceptions=True
        )


class Browser:
    """Sends what a browser would send to the forwarded address, after TLS has ended."""

    def __init__(self, proxy: Proxy) -> None:
        self.proxy, self.cookies = proxy, SimpleCookie()
        self.token = re.findall(r'csrfmiddlewaretoken" value="([^"]+)', self.open("/")[1])[0]

    def open(self, path: str, body: str | None = None, **headers: str) -> tuple[int, str]:
        """Return the status, and the redirect's target or else the page."""
        cookies = "; ".join(f"{name}={each.value}" for name, each in self.cookies.items())
        headers |= {"Host": self.proxy.name, "Cookie": cookies}
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        connection = http.client.HTTPConnection("127.0.0.1", self.proxy.port, timeout=PATIENCE_S)
        connection.request("GET" if body is None else "POST", path, body, headers)
        response = connection.getresponse()
        for cookie in response.headers.get_all("Set-Cookie", []):
            self.cookies.load(cookie)
        text = response.read().decode()
        connection.close()
        return response.status, response.headers.get("Location", text)

    def submit(self, path: str, origin: str, **fields: str) -> tuple[int, str]:
        form = urlencode({"csrfmiddlewaretoken": self.token, **fields})
        return self.open(path, form, Origin=origin)

    def receive(self, path: str, origin: str) -> str | bytes:
        """Return the first message of a WebSocket."""
        with (
            socket.create_connection(("127.0.0.1", self.proxy.port)) as tunnel,
            connect(
                f"ws://{self.proxy.name}{path}",
                sock=tunnel,
                additional_headers={"Origin": origin},
                open_timeout=PATIENCE_S,
            ) as connection,
        ):
            return connection.recv(PATIENCE_S)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("codespace")
    settings = settings_of(folder, **CODESPACE, PORT=str(free_port()), HOST_WORKERS="1")
    site = Site(folder / "state", **settings, **TEST_SETTINGS, **NO_BACKGROUND_WORKERS)
    yield site
    site.end()


@pytest.fixture(params=[None, "http", "https"], ids=["kept", "http-localhost", "https-localhost"])
def proxy(site: Site, request: pytest.FixtureRequest) -> Iterator[Proxy]:
    proxy, loop = Proxy(site, request.param), asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    starting = asyncio.start_server(proxy.forward, "127.0.0.1", proxy.port)
    server = asyncio.run_coroutine_threadsafe(starting, loop).result()
    yield proxy
    loop.call_soon_threadsafe(server.close)
    wait_until(lambda: not asyncio.all_tasks(loop))
    loop.call_soon_threadsafe(loop.stop)
    thread.join()
    loop.close()


def test_a_local_dev_container_needs_no_settings(tmp_path: Path) -> None:
    assert settings_of(tmp_path) == {}


@pytest.mark.slow
def test_forms_and_websockets_work_but_only_from_the_site_itself(proxy: Proxy) -> None:
    browser = Browser(proxy)

    status, lab = browser.submit("/", proxy.origin)
    assert status == 302
    path = re.findall(r'"(/ws/lab/[^"]+)', browser.open(lab)[1])[0]
    assert browser.receive(path, proxy.origin)

    assert browser.submit("/", proxy.origin, csrfmiddlewaretoken="")[0] == 403
    assert browser.submit("/", OTHER_SITE)[0] == 403
    with pytest.raises(InvalidStatus, match="403"):
        browser.receive(path, OTHER_SITE)


@pytest.mark.slow
def test_links_have_the_forwarded_address(proxy: Proxy) -> None:
    browser = Browser(proxy)
    (setup,) = wait_until(lambda: re.findall(r"\S+/teach/first\S+", proxy.site.log.read_text()))

    assert setup.startswith(f"{proxy.origin}/teach/first?k=")
    assert browser.open("/teach/first") == (302, "/teach/enter")
    assert browser.open(setup.removeprefix(proxy.origin))[0] == 200
    _, alert = browser.submit("/on-call", proxy.origin)
    assert f'"{proxy.origin}/on-call/' in browser.open(alert)[1]
