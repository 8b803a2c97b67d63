"""A survival challenge in class."""

import pytest

from clusterlab.classroom.live import mirror
from clusterlab.classroom.models import LibraryFile
from clusterlab.classroom.permissions import LEARNER
from clusterlab.content.sheets.loader import parse_sheet
from simulation.scenarios.script import ScriptError
from tests.support.server.candidate import run_jobs
from tests.support.server.classroom import Hall, copy_of

pytestmark = pytest.mark.django_db(transaction=True)
HEADER = "# survival-challenge: survive-any-node\n"


def test_the_class_sees_a_design_and_its_cost_without_a_link_to_its_lab():
    hall = Hall(HEADER)
    mina, sam = hall.join("Mina"), hall.join("Sam")
    shared = hall.state(LEARNER)["lab"]["page"].replace("?", "/chaos?")
    assert hall.do("test-design", member=hall.member("Mina")) == "no-own-lab"
    hall.do("copy")
    copy_of(hall, sam)
    copy = copy_of(hall, mina)
    hall.do("fault", line="kubectl scale deployment pay --replicas=2", to=[hall.member("Mina")])
    # The host types the line in one turn, and journals it in the next.
    for _ in range(2):
        hall.host._serve([copy])

    for name, status, cost in (("Sam", "failed", 1250), ("Mina", "survived", 1500)):
        assert not hall.do("test-design", member=hall.member(name))
        run_jobs("tasks")
        tests = sam.get(shared).json()
        test = tests["current"]
        assert (test["author"], test["status"], test["budget"]["cost"]) == (name, status, cost)
        assert tests["previous"] is None

    link = hall.room.members.get(name="Mina").link
    seen = str([tests, hall.state(LEARNER), mirror.read(hall.id)])
    assert link.secret not in seen
    assert link.lab_id not in seen
    assert sam.post(shared).status_code == 403

    own = f"/lab/{link.lab_id}/chaos?k={link.secret}"
    assert mina.post(own).json()["previous"] is None
    run_jobs("tasks")
    failures = mina.get(own).json()["current"]["failures"]
    assert {each["id"].partition("/")[0] for each in failures} == {"node"}

    hall.browser.post(f"/class/{hall.id}/save")
    assert HEADER in LibraryFile.objects.get().text


def test_the_projector_counts_designs_that_survive_within_the_budget():
    hall = Hall(HEADER)
    hall.do("copy")

    for name, replicas, done in (("Sam", 4, 0), ("Mina", 2, 1)):
        student = hall.join(name)
        copy, link = copy_of(hall, student), hall.room.members.get(name=name).link
        line = f"kubectl scale deployment web pay --replicas={replicas}"
        hall.do("fault", line=line, to=[hall.member(name)])
        for _ in range(2):
            hall.host._serve([copy])
        student.post(f"/lab/{link.lab_id}/chaos?k={link.secret}")
        assert hall.progress()["done"] == 0
        run_jobs("tasks")
        assert (hall.progress()["goal"], hall.progress()["done"]) == ("chaos", done)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("# survival-challenge: fix-a-service", "Unknown survival task"),
        (f"{HEADER}# lesson: a-node-dies", "not both"),
    ],
)
def test_a_sheet_needs_a_real_challenge_and_no_lesson(text, error):
    with pytest.raises(ScriptError, match=error):
        parse_sheet(text)
