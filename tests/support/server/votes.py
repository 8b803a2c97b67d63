"""A class with an open question."""

import itertools

from django.test import Client

from clusterlab.classroom.live import vote_batches
from clusterlab.classroom.live.vote_batches import Answer
from clusterlab.classroom.models import Classroom, Question, Vote
from clusterlab.classroom.permissions import Visitor
from simulation.kernel.reasons import Refused
from tests.support.server.classroom import DEMO, a_browser, an_instructor

ids = itertools.count()


class Asked:
    """A class that is asked something."""

    def __init__(self, people: int) -> None:
        user, _ = an_instructor()
        self.room = Classroom.objects.create(
            owner=user, sheet=DEMO, code="K7M2QF", names=Classroom.REAL, asked="own-1"
        )
        words = {"en": {"text": [], "answers": [["a", "This"], ["b", "That"]]}}
        self.question = Question.objects.create(room=self.room, key="own-1", words=words)
        self.learners = [self._joined(f"learner {number}") for number in range(people)]

    def _joined(self, name: str) -> Client:
        browser = a_browser()
        assert browser.post(f"/join/{self.room.code}", {"name": name}).status_code == 302
        return browser

    def answer(self, who: Client, choice: str, id: str = "", round: int = 1) -> Answer:
        cookies = {name: each.value for name, each in who.cookies.items()}
        fields = {"question": self.question.pk, "round": round, "choice": choice}
        return Answer(id or f"a{next(ids)}", Visitor.of(cookies, ""), fields)

    def take(self, *answers: Answer) -> list[str]:
        """Count answers that came together; return why each was refused."""
        problems = vote_batches.record_votes(self.room.id, list(answers))
        return [each.reason.key if isinstance(each, Refused) else "" for each in problems]

    def votes(self) -> list[str]:
        return list(Vote.objects.order_by("member").values_list("choice", flat=True))
