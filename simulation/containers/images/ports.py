"""Port overrides: the flags and variables that make well-known images listen on another port."""

import re
from collections.abc import Mapping

FLAGS = {
    "hashicorp/http-echo": r"-listen[= ]\S*?:(\d+)",
    "library/mariadb": r"--port[= ](\d+)",
    "library/memcached": r"(?:-p ?|--port[= ])(\d+)",
    "library/mongo": r"--port[= ](\d+)",
    "library/mysql": r"--port[= ](\d+)",
    "library/postgres": r"(?:-p ?|\bport ?= ?)(\d+)",
    "library/redis": r"--port (\d+)",
    "library/valkey": r"--port (\d+)",
    "traefik/whoami": r"-?-port[= ](\d+)",
}
"""By the path of the image: what stands before the number in its arguments."""
VARIABLES = {
    "google-samples/containers/gke/hello-app": "PORT",
    "google-samples/hello-app": "PORT",
    "traefik/whoami": "WHOAMI_PORT_NUMBER",
}
PORTS = range(1, 65_536)


def configured_port(path: str, words: tuple[str, ...], variables: Mapping[str, str]) -> int:
    """Return the port that a program's arguments or environment set, or 0 if they set none."""
    found = re.search(rf"(?:^|\s){FLAGS[path]}(?:\s|$)", " ".join(words)) if path in FLAGS else None
    text = found[1] if found is not None else variables.get(VARIABLES.get(path, ""), "")
    return int(text) if text.isdecimal() and len(text) <= 5 and int(text) in PORTS else 0
