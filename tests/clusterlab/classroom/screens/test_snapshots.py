"""Snapshots of a class that are taken while the instructor acts."""

import pytest
from django.db import connection

from clusterlab.classroom.models import Question
from clusterlab.classroom.permissions import PROJECTOR
from tests.support.server.classroom import Hall

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_press_counts_on_a_screen_that_was_read_during_the_previous_press():
    hall = Hall.ready()
    hall.do("next")
    presses = ["next"]

    def press_before_the_questions_are_read(execute, sql, *arguments):
        if presses and Question._meta.db_table in sql:
            assert hall.do(presses.pop()) == ""
        return execute(sql, *arguments)

    with connection.execute_wrapper(press_before_the_questions_are_read):
        state = hall.state(PROJECTOR)

    assert state["question"]["stage"] == Question.CLOSED
    assert hall.do("next", n=state["n"]) == ""
