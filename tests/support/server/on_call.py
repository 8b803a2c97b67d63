"""A learner who works on an alert as the page does: through a real host, the views and the job queue."""

import gzip
import json
import secrets
from itertools import count
from typing import Any

from django.test import Client

from clusterlab.content.alerts.registry import cause_for
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.state import LINE_LIMITS
from clusterlab.runtime import keys
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging import mailbox
from simulation.lab import queries
from tests.support.server.candidate import run_jobs

LINE_MS = 10_000


def link_to(alert: str, cause: str) -> str:
    """Return the first shared link that gives a cause."""
    return f"/on-call/{alert}/{next(n for n in count(1) if cause_for(alert, n) == cause)}"


class Responder:
    """One browser with one open alert."""

    def __init__(self, path: str, client: Client | None = None, **form: str) -> None:
        self.client = client or Client()
        response = self.client.post(path, form)
        assert response.status_code == 302, response.content
        self.url, self._host = response["Location"], Host("host")
        run_jobs("tasks")

    @property
    def investigation(self) -> Investigation:
        return Investigation.objects.get(pk=self.url.rpartition("/")[2])

    def act(self, do: str, status: int = 200, **fields: Any) -> dict[str, Any]:
        response = self.client.post(f"{self.url}/act", {"do": do, **fields}, "application/json")
        assert response.status_code == status, response.content
        return response.json()

    def state(self) -> dict[str, Any]:
        """Return the state once the workers are done."""
        run_jobs("tasks")
        return self.act("poll")

    def _hosted(self) -> HostedLab:
        lab = self.investigation.link.lab_id
        if lab not in self._host.labs:
            self._host._take(lab)
        return self._host.labs[lab]

    def send(self, *orders: dict[str, Any]) -> list[str]:
        """Have the lab run some commands, let a little time pass, and return their IDs."""
        hosted, ids = self._hosted(), [secrets.token_hex(4) for _ in orders]
        for id, order in zip(ids, orders, strict=True):
            mailbox.post(hosted.id, mailbox.Message("command", id, "me", "", order))
        if orders:
            self._host._serve([hosted])
        hosted.universe.advance(hosted.universe.now + LINE_MS)
        keys.connection().set(keys.lab_time(hosted.id), hosted.universe.now)
        return ids

    def save_checkpoint(self) -> None:
        """Have the host store the lab, so that a later fork inherits the commands so far instead of copying them."""
        persistence.write_checkpoint(self._host.storage, self._hosted())

    def execute(self, text: str) -> dict[str, Any]:
        """Run a line in the lab, and return what the page would store."""
        response = queries.answer(self._hosted().universe, {"ask": "line", "line": text})
        if response["waits"]:
            return self._run_session(text, response["argv"])
        ids = self.send(*response.get("orders", []))
        return self._describe(
            text, response["stdout"] + response["stderr"], response.get("shown", []), ids
        )

    def apply_in_editor(self, manifest: str) -> dict[str, Any]:
        """Save a file and apply it, as the editor does, and return what the page would store."""
        name = f"{secrets.token_hex(4)}.yaml"
        self.send({"do": "save-file", "name": name, "text": manifest})
        return self._run_session(f"kubectl apply -f {name}", ["kubectl", "apply", "-f", name])

    def _run_session(self, text: str, argv: list[str]) -> dict[str, Any]:
        [id] = self.send({"do": "kubectl", "argv": argv})
        response = queries.answer(
            self._hosted().universe, {"ask": "session", "session": id, "from": 0}
        )
        output = "\n".join(each["text"] for each in response["lines"])
        return self._describe(text, output, response.get("shown", []), [id])

    def _describe(self, text: str, output: str, shown: list[str], ids: list[str]) -> dict[str, Any]:
        output = output[: LINE_LIMITS["output"]]
        line = {"text": text, "output": output, "shown": shown, "commands": ids}
        return line | {"key": secrets.token_hex(4)} | self._place()

    def _place(self) -> dict[str, Any]:
        hosted = self._hosted()
        return {"lab": hosted.id, "at": hosted.universe.now}

    def end(self, line: dict[str, Any]) -> Responder:
        """Store a line that ends now, which may be long after it was executed."""
        self.act("record", **line | self._place())
        return self

    def enter(self, *lines: str) -> Responder:
        for text in lines:
            self.end(self.execute(text))
        return self

    def undo(self) -> None:
        run_jobs("tasks")
        self.act("undo", lab=self.investigation.link.lab_id)

    def point(self, object: str, words: str) -> dict[str, Any]:
        """Return a finding with the first row of the learner's output that has some words."""
        lines = self.investigation.lines.all()
        key, row = next((e.key, row) for e in lines for row in e.output.split("\n") if words in row)
        return {"object": object, "line": key, "rows": [row]}

    def answer(self, object: str = "", words: str = "", status: int = 200) -> dict[str, Any]:
        """Point at an object and a row, or at nothing for "I don't know"."""
        return self.act("answer", status, findings=[self.point(object, words)] if object else [])

    def review(self, object: str = "", words: str = "") -> dict[str, Any]:
        """Answer the question, and return the review."""
        self.answer(object, words)
        return self.state()["review"]

    def replay(self, which: str) -> dict[str, Any]:
        def post() -> Any:
            return self.client.post(f"{self.url}/replay", {"which": which}, "application/json")

        assert post().status_code == 202
        run_jobs("tasks")
        return json.loads(gzip.decompress(post().content))

    def graph(self, is_final: bool = False, status: int = 200) -> dict[str, Any]:
        """Return the routes' samples since the alert."""
        body = {"id": secrets.token_hex(4), "is_final": is_final}
        while (
            got := self.client.post(f"{self.url}/graph", body, "application/json")
        ).status_code == 202:
            assert run_jobs("tasks")
        assert got.status_code == status, got.content
        is_packed = got.get("Content-Encoding") == "gzip"
        return json.loads(gzip.decompress(got.content) if is_packed else got.content)
