"""Starts and controls the test LMS, and a ClusterLab that it can reach over HTTPS."""

import contextlib
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import requests

from clusterlab.runtime.site.supervisor import die_with_parent
from tests.lms.school import COURSES
from tests.lms.tls import LMS_HOST, OTHER_HOST, TOOL_HOST, Certificates, https_proxy
from tests.support.server.running import PATIENCE_S, ROOT, Site, free_port, wait_until
from tools.machine import find_lms_python

BROWSER_FLAGS = [
    "--host-resolver-rules="
    + ",".join(f"MAP {host} 127.0.0.1" for host in (LMS_HOST, TOOL_HOST, OTHER_HOST)),
    "--no-proxy-server",
    "--ignore-certificate-errors",
]


class Lms:
    """A running test LMS. Browsers use `url`, and everything else uses `api_url`.

    Without `tool_jwks_url`, post the tool's key set to /tool-keys.
    """

    def __init__(self, folder: Path, tool_url: str, tool_jwks_url: str = "") -> None:
        self.port, self.tool_url = free_port(), tool_url
        self.url, self.api_url = f"https://{LMS_HOST}:{self.port}", f"https://127.0.0.1:{self.port}"
        self.certificates = Certificates(folder)
        self.session = requests.Session()
        self.session.trust_env, self.session.verify = False, str(self.certificates.authority)
        python, log = find_lms_python(), folder / "lms.log"
        assert python is not None, "The test LMS isn't installed. Run: python -m tools.machine"
        arguments = [str(self.port), self.url, self.certificates.server, tool_url]
        with log.open("wb") as output:
            self.process = subprocess.Popen(
                [
                    python,
                    "-m",
                    "tests.lms.server",
                    *arguments,
                    tool_jwks_url or f"{self.api_url}/tool-keys",
                ],
                cwd=ROOT,
                env=os.environ | self.certificates.environ,
                preexec_fn=die_with_parent,
                stdout=output,
                stderr=output,
            )

        def is_up() -> bool:
            assert self.process.poll() is None, log.read_text()
            with contextlib.suppress(requests.ConnectionError):
                return bool(self.request("GET", "/"))
            return False

        wait_until(is_up)

    def request(self, method: str, url: str, **options: Any) -> requests.Response:
        """Send a request to a path or to one of the LMS's URLs, without following redirects."""
        url = self.api_url + url.removeprefix(self.url)
        response = self.session.request(
            method, url, allow_redirects=False, timeout=PATIENCE_S, **options
        )
        assert response.ok, f"{response.status_code} from {url}: {response.text}"
        return response

    def switch(self, **changes: Any) -> None:
        """Change some of `school.Switches`. `reset=True` also forgets all links and scores."""
        self.request("POST", "/control", json=changes)

    def statuses(self, path_end: str) -> list[int]:
        """Return how the LMS has responded to the tool's requests for a path, in order."""
        log = self.request("GET", "/control").json()["requests"]
        return [entry["status"] for entry in log if entry["path"].endswith(path_end)]

    def grades(self, course: str = "main") -> dict[str, list[str]]:
        """Return the gradebook's rows that have a grade."""
        rows = self.request("GET", f"/courses/{course}/gradebook?json").json()
        return {user: cells for user, cells in rows.items() if any(cells)}

    def registration(self, client_id: str = "client-1") -> dict[str, str]:
        """Return what an administrator enters in ClusterLab's form."""
        deployments = [
            each.deployment_id for each in COURSES.values() if each.client_id == client_id
        ]
        return {
            "name": f"Test LMS ({client_id})",
            "issuer": self.url,
            "client_id": client_id,
            "deployment_ids": "\n".join(deployments),
            "auth_url": f"{self.url}/authorize",
            "token_url": f"{self.api_url}/token",
            "jwks_url": f"{self.api_url}/jwks",
        }

    def close(self) -> None:
        self.session.close()
        self.process.kill()
        self.process.wait()


@contextlib.contextmanager
def lms_and_site(folder: Path, **environ: str) -> Iterator[tuple[Lms, Site]]:
    """Run the LMS, and ClusterLab behind an HTTPS proxy at `lms.tool_url`."""
    port = free_port()
    lms = Lms(folder, f"https://{TOOL_HOST}:{port}", f"https://127.0.0.1:{port}/lti/jwks")
    with contextlib.closing(lms), contextlib.ExitStack() as stack:
        environ |= {
            "BEHIND_TLS": "1",
            "ALLOWED_HOSTS": f"{TOOL_HOST},127.0.0.1",
            "HOST_WORKERS": "1",
        }
        site = Site(folder / "site", **environ, **lms.certificates.environ)
        stack.callback(site.end)
        stack.enter_context(https_proxy(port, site.port, lms.certificates))
        yield lms, site


def setup_path(site: Site) -> str:
    """Return the path of the link that creates a new site's administrator."""
    pattern = re.compile(r"https?://[^/\s]+(/teach/\S+)")
    wait_until(lambda: pattern.search(site.log.read_text()))
    return pattern.findall(site.log.read_text())[0]
