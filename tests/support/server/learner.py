"""A learner of lessons: a browser without a page, and the host of their lab, moved by hand."""

import json
import re
from typing import Any
from unittest import mock

from django.test import Client

from clusterlab import clock
from clusterlab.content.lessons.registry import all_lessons, find_edition
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import home
from clusterlab.lessons.runs import jobs
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging.mailbox import Message, post

LESSON = "a-node-dies"
RUN = re.compile(r'<script id="run" type="application/json">(.*?)</script>', re.S)


class Learner:
    """Somebody in a lesson."""

    def __init__(self, lesson: str = LESSON, language: str = "en") -> None:
        self.lesson = f"/lesson/{lesson}"
        self.client = Client(headers={"host": "localhost", "accept-language": language})
        self.host = Host("a")
        self.state: dict[str, Any] = {}
        self.lines_typed = 0
        self.has_worker = True

    def start(self, **fields: str) -> None:
        """Press the button of the lesson's cover."""
        self.client.post(f"{self.lesson}/start", fields)
        self.look()

    def begin(self, **fields: str) -> None:
        """Start the lesson, and go to its opening without answering the review."""
        self.start(**fields)
        self._pass_review()

    def _pass_review(self) -> None:
        if self.state["phase"] == "recall":
            self.act("escape")

    def begin_edition(self, number: int) -> None:
        """Start the lesson as someone did while an earlier edition was the current one."""
        edition = find_edition(all_lessons()[self.lesson.removeprefix("/lesson/")], number)
        with mock.patch.object(home, "find_lesson", return_value=edition):
            self.client.post(f"{self.lesson}/start")
        self.look()
        self._pass_review()

    def skip_to(self, position: str) -> None:
        """Hurry to a step/phase position, without waiting for tasks to take effect."""
        while self.state["at"] != position:
            assert not self.state["done"], f"{position} never came"
            phase, is_answered = self.state["phase"], self.state["at"] in self.state["answers"]
            if phase in ("do", "run", "challenge"):
                self.act("skip")
            elif phase in ("recall", "predict") and not is_answered:
                self.answer("?")
            else:
                self.act("next")

    def look(self) -> None:
        """Open the lesson's page."""
        page = self.client.get(self.lesson).content.decode()
        found = RUN.search(page)
        assert found is not None, "there is no run"
        self.state = json.loads(found[1])
        self.serve()

    def act(self, do: str, at: str = "", serve: bool = True, **more: Any) -> Any:
        """Do something where one is, or says that one is."""
        fields = {"do": do, "at": at or self.state["at"], **more}
        answer = self.client.post(
            f"{self.lesson}/act", json.dumps(fields), content_type="text/json"
        )
        if answer.status_code == 200 and "at" in answer.json():
            self.state = answer.json()
        if serve:
            self.serve()
        return answer

    def answer(self, choice: str, sure: bool | None = None) -> None:
        """Answer the question that stands there."""
        self.act("answer", choice=choice, sure=sure)

    def command(self, do: str, **more: Any) -> None:
        """Press a button of the picture."""
        id = f"c{self.hosted.seq}"
        post(self.hosted.id, Message("command", id, "link:me", "", {"do": do, **more}))
        self.serve()

    def type(self, line: str) -> None:
        """Run a line in the terminal."""
        # A line that only reads isn't journaled, so the journal's length wouldn't be a unique ID.
        self.lines_typed += 1
        id = f"line{self.lines_typed}"
        post(self.hosted.id, Message("scene", id, "link:me", "", {"lines": [line]}))
        self.serve()
        self.serve()

    @property
    def hosted(self) -> Any:
        """The lab that the lesson is played in."""
        lab = self.state["lab"]["id"]
        if lab not in self.host.labs:
            self.host._take(lab)
        return self.host.labs[lab]

    def serve(self, seconds: float = 0.0) -> None:
        """Let the lab's host have a turn."""
        if self.state["lab"]:
            hosted = self.hosted
            if seconds:
                clock.sleep(seconds)
            self.host._serve([hosted])
        if self.state["job"] and self.has_worker:
            self.work()

    def work(self) -> None:
        """Do the job that the run waits for, as a worker would, and poll for its result."""
        run = Run.objects.get(link__lab=self.state["lab"]["id"])
        jobs.work(run.pk, run.awaited["id"])
        self.act("poll")

    def wait(self) -> None:
        """Watch until the lab stands still."""
        for _ in range(600):
            if self.hosted.pace.paused:
                return
            self.serve(seconds=1.9)
        raise AssertionError(f"{self.state['at']} never ends")
