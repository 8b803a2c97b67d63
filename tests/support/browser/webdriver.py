"""A small W3C WebDriver client for Debian's Firefox and WebKitGTK, which Playwright can't drive."""

import base64
import contextlib
import http.client
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from tests.support.browser.limits import WAIT_MAX_S
from tests.support.server.running import free_port

ENTER = "\ue007"
FIREFOX_PREFERENCES = {
    # The site is at 127.0.0.1, so this only stops updates and telemetry.
    "network.dns.disabled": True,
    "network.proxy.type": 0,
    "network.trr.mode": 5,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
}
FIND = """const [selector, name] = arguments;
return [...document.querySelectorAll(selector)].find((each) =>
  each.getClientRects().length && !each.matches(":disabled, [aria-disabled=true]")
  && `${each.getAttribute("aria-label")} ${each.textContent}`.includes(name));"""
# WebKit's driver has no console, and neither driver runs a script before the page's own.
ERRORS = """if (!window.errors) {
  window.errors = [];
  addEventListener("error", ({ error }) => error && window.errors.push(String(error)));
  addEventListener("unhandledrejection", ({ reason }) => window.errors.push(String(reason)));
  addEventListener("securitypolicyviolation", ({ blockedURI }) => window.errors.push(blockedURI));
  // A socket that's already open is found when it next sends, which it does to acknowledge frames.
  window.socketLog = [];
  const note = (label, data) => window.socketLog.push(`${new Date().toISOString()} ${label}: ${data}`);
  const onMessage = ({ data }) => note("received", data);
  const { send } = window.WebSocket.prototype;
  window.WebSocket.prototype.send = function (data) {
    this.addEventListener("message", onMessage);
    note("sent", data);
    send.call(this, data);
  };
}
return window.errors.splice(0);"""


class DriverError(Exception):
    """The driver refused a command, for example because the page was being replaced."""


def retry(attempt: Callable[[], Any], describe: Callable[[], object]) -> Any:
    """Return an attempt's first truthy result."""
    deadline, problem = time.monotonic() + WAIT_MAX_S, None
    while time.monotonic() < deadline:
        try:
            if result := attempt():
                return result
        except (DriverError, ConnectionRefusedError) as error:
            problem = error
        time.sleep(0.2)
    raise AssertionError(f"{describe()} (last error: {problem})")


class Driver:
    """One browser window. Waiting for an element also fails on any uncaught error in the page."""

    def __init__(self, port: int, capabilities: dict[str, Any]) -> None:
        self.port, self.session = port, ""
        retry(lambda: self.send("/status", "GET"), lambda: "The driver didn't start")
        created = self.send("/session", capabilities={"alwaysMatch": capabilities})
        self.session = f"/session/{created['sessionId']}"
        self.send("/timeouts", script=int(WAIT_MAX_S * 1000))

    def send(self, path: str, method: str = "POST", **body: object) -> Any:
        """Send a command, and return its value."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, WAIT_MAX_S)
        with contextlib.closing(connection):
            content = json.dumps(body) if method == "POST" else None
            connection.request(method, self.session + path, content)
            response = connection.getresponse()
            value = json.load(response)["value"]
        if response.status != 200:
            raise DriverError(value)
        return value

    def save(self, stem: Path) -> None:
        """Write a screenshot, and the current page's socket messages since the test first waited in it."""
        with stem.with_suffix(".log").open("w", encoding="utf-8") as log:
            try:
                stem.with_suffix(".png").write_bytes(
                    base64.b64decode(self.send("/screenshot", "GET"))
                )
                print(
                    *self.run("return [location.href, ...(window.socketLog ?? [])]"),
                    sep="\n",
                    file=log,
                )
            except (DriverError, OSError) as error:
                print("The browser didn't respond:", error, file=log)

    def open(self, url: str) -> None:
        """Load a page."""
        self.send("/url", url=url)

    def run(self, script: str, *args: object) -> Any:
        """Run a function's body in the page. If it returns a promise, wait for that."""
        return self.send("/execute/sync", script=script, args=args)

    def wait_for(self, selector: str, name: str = "", then: str = "") -> None:
        """Wait for an enabled element whose label or text contains a name, and then run a script on it."""

        def attempt() -> Any:
            errors = self.run(ERRORS)
            assert not errors, errors
            element = self.run(FIND, selector, name)
            return element and (not then or self.run(then, element))

        page_text = "return document.body.innerText"
        retry(attempt, lambda: f"No {selector} with {name!r} in: {self.run(page_text)}")

    def type(self, text: str, selector: str, name: str = "") -> None:
        """Focus an element and press keys. Unlike a click, this can't miss an element that is moving."""
        focus = "arguments[0].focus(); return document.activeElement === arguments[0]"
        self.wait_for(selector, name, focus)
        keys = [{"type": each, "value": key} for key in text for each in ("keyDown", "keyUp")]
        self.send("/actions", actions=[{"type": "key", "id": "keyboard", "actions": keys}])

    def press(self, name: str, within: str = "main") -> None:
        """Press the button that has a name."""
        self.type(ENTER, f"{within} :is(button, [role=button])", name)


@contextlib.contextmanager
def launch(name: str, browser: str, driver: str, home: Path) -> Iterator[Driver]:
    """Run "firefox" or "webkit" with an empty profile."""
    port = free_port()
    command = [driver, f"--port={port}"]
    if name == "firefox":
        command.append("--websocket-port=0")
        arguments = ["-headless", "--width=1366", "--height=800"]
        options = {"binary": browser, "args": arguments, "prefs": FIREFOX_PREFERENCES}
        capabilities = {"moz:firefoxOptions": options}
    else:
        command = ["xvfb-run", "-a", "-s", "-screen 0 1400x900x24", *command]
        options = {"binary": browser, "args": ["--automation", "--geometry=1366x800"]}
        capabilities = {"webkitgtk:browserOptions": options}
    environ = {
        "PATH": os.environ["PATH"],
        "HOME": str(home),
        "LANG": "C.UTF-8",
        "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1",
        "WEBKIT_DISABLE_COMPOSITING_MODE": "1",
    }
    with subprocess.Popen(command, env=environ, start_new_session=True) as process:
        try:
            window = Driver(port, capabilities)
            yield window
            window.send("", "DELETE")
        finally:
            os.killpg(process.pid, signal.SIGTERM)
