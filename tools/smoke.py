"""Check that a site runs a lab, a lesson and an On call alert: `python -m tools.smoke http://localhost:8000`.

It only needs the `websockets` package, so it can test an image or a wheel from the outside.
"""

import json
import re
import sys
import time
import urllib.request
import zlib
from collections.abc import Callable
from typing import Any

from websockets.sync.client import connect

PATIENCE_S = 300


def wait_for(what: str, get: Callable[[], Any]) -> Any:
    """Call a function until it returns a true value, and return that value."""
    deadline = time.monotonic() + PATIENCE_S
    while not (value := get()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"Gave up waiting for {what}.")
        time.sleep(0.2)
    return value


def is_ready(site: str) -> bool:
    """Return whether /readyz reports that a lab can be opened."""
    try:
        with urllib.request.urlopen(f"{site}/readyz", timeout=10):
            return True
    except OSError:
        return False


def find(pattern: str, page: str) -> str:
    """Return a pattern's first group in a page."""
    found = re.search(pattern, page)
    if found is None:
        raise ValueError(f"The page has no match for {pattern}.")
    return found[1]


def watch_lab(site: str, path: str, table: str = "machine") -> None:
    """Connect to a lab's WebSocket, and wait for a snapshot that has a table."""
    url = site.replace("http", "ws", 1) + path
    with connect(url, additional_headers={"Origin": site}, open_timeout=PATIENCE_S) as socket:

        def is_snapshot() -> bool:
            raw = socket.recv(PATIENCE_S)
            message = json.loads(zlib.decompress(raw) if isinstance(raw, bytes) else raw)
            return message["t"] == "snapshot" and table in message["state"]

        wait_for("a snapshot", is_snapshot)


def check_site(site: str) -> None:
    """Use the site as a new visitor. Raise an exception if anything fails."""
    wait_for("/readyz", lambda: is_ready(site))
    browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
    with browser.open(f"{site}/", timeout=PATIENCE_S) as home:
        token = find(r'csrfmiddlewaretoken" value="([^"]+)', home.read().decode())

    def post(url: str, body: bytes = b"") -> tuple[str, str]:
        request = urllib.request.Request(url, body, {"X-CSRFToken": token})
        with browser.open(request, timeout=PATIENCE_S) as response:
            return response.url, response.read().decode()

    for path in ("/", "/lesson/a-node-dies/start"):
        _, page = post(site + path)
        script = find(r'src="(/static/[^"]+)', page)
        browser.open(site + script, timeout=PATIENCE_S).close()
        watch_lab(site, find(r'"(/ws/lab/[^"]+)', page))

    alert, _ = post(f"{site}/on-call")

    def get_lab() -> Any:
        state = json.loads(post(f"{alert}/act", b'{"do": "poll"}')[1])
        if state["phase"] == "failed":
            raise RuntimeError("The workers couldn't prepare the alert.")
        return state.get("lab")

    # An alert's socket only says how its customers fare.
    watch_lab(site, wait_for("the alert's lab", get_lab)["ws"], "route")


if __name__ == "__main__":
    check_site(sys.argv[1].rstrip("/"))
    print("The site runs a lab, a lesson and an alert.")
