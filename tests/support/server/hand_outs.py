"""A hand-out's goal, and students who work toward it."""

from tests.support.server.author import run_in_lab

GOAL = {"kind": "ready", "app": "hello", "count": 1}


def work(hall, student, *lines):
    lab = student.post(f"/class/{hall.id}/own").url.split("/")[2].partition("?")[0]
    run_in_lab(hall.host, lab, *lines)
