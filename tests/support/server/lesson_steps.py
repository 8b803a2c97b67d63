"""Takes a learner to a later step of a lesson."""

from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import job_queue
from tests.support.server.learner import Learner

TURNS_MAX = 200
BAKERY = """from flask import Flask
app = Flask(__name__)
@app.route("/")
def home():
    return "<h1>Café & bakery</h1>"
app.run(host="0.0.0.0", port=8080)
"""


def at_task(lesson: str, step: str, edition: int | None = None) -> Learner:
    """Return a learner at a step's task, in a lab where the earlier steps were solved."""
    learner = Learner(lesson)
    if edition is None:
        learner.begin()
    else:
        learner.begin_edition(edition)
    run = Run.objects.get()
    run.step, run.phase = step, "do"
    job_queue.request(run, job_queue.REBUILD)
    run.save()
    learner.work()
    return learner


def solve_until(learner: Learner, position: str) -> None:
    for _ in range(TURNS_MAX):
        if learner.state["at"] == position:
            return
        if learner.state["phase"] == "do" and not learner.state["skipping"]:
            learner.act("skip")
        learner.serve(seconds=1.9)
        learner.act("next")
    raise AssertionError(f"{learner.state['at']} never ends")
