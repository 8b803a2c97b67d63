"""Preparing a class from scenes, and the homework that follows from it."""

import re
from html import unescape

import pytest

from clusterlab.classroom.models import Classroom, LibraryFile
from clusterlab.classroom.permissions import LEARNER
from clusterlab.classroom.sheet_loader import load_sheet
from tests.support.server.classroom import Hall, an_instructor
from tests.support.server.courses import INSTRUCTOR, new_course

pytestmark = pytest.mark.django_db(transaction=True)
MAIN = {"scenes_of": "sheet:kubernetes"}
OWN = "".join(
    f"scene {name}\nhomework {lesson}\ncue\nshow Hello\ncue\ndisplay web.yaml\n"
    for name, lesson in (
        ("one", "a-node-dies"),
        ("two", "one-name-for-many"),
        ("three", "it-scales-itself"),
    )
)


def scenes_of(room: Classroom) -> list[str]:
    return [each.name for each in load_sheet(room).scenes]


@pytest.mark.parametrize("path", ["/teach", "/teach/rehearse"])
def test_a_class_has_the_chosen_scenes_in_their_order(path: str) -> None:
    an_instructor()[1].post(path, MAIN | {"scene": ["pod", "containers"]})

    room = Classroom.objects.get()
    assert scenes_of(room) == ["pod", "containers"]
    assert bool(room.started_at) == room.is_rehearsal


def test_a_demo_starts_one_scene_under_its_own_title() -> None:
    an_instructor()[1].post("/teach", MAIN | {"scene": ["containers"], "demo": "pod"})

    room = Classroom.objects.get()
    assert scenes_of(room) == ["pod"] and room.started_at
    assert load_sheet(room).title == {"en": "Pods", "ko": "파드"}


def test_a_lessons_button_in_the_same_form_ignores_the_scenes() -> None:
    an_instructor()[1].post("/teach", MAIN | {"scene": ["pod"], "what": "lesson:a-node-dies"})

    assert load_sheet(Classroom.objects.get()).lesson == "a-node-dies"


@pytest.mark.parametrize("scenes", [[], ["nope"], ["pod", "pod"]])
def test_an_invalid_list_opens_nothing(scenes: list[str]) -> None:
    assert an_instructor()[1].post("/teach", MAIN | {"scene": scenes}).status_code == 400
    assert not Classroom.objects.exists()


def test_the_notes_and_a_copy_follow_the_list() -> None:
    browser = an_instructor()[1]

    notes = browser.get("/teach/notes/kubernetes?scene=service&scene=pod").text
    browser.post("/teach/library/copy", MAIN | {"scene": ["service", "pod"]})

    assert re.findall(r'class="scene">(.*?)<', notes) == ["Services", "Pods"]
    assert "come back" not in notes and "The lab resets" not in notes
    assert "Close-up: <code>Service cart" in notes and "<b>Owner:</b>" in notes
    assert re.findall(r"(?m)^scene (.*)", LibraryFile.objects.get().text) == ["service", "pod"]
    assert browser.get("/teach/notes/kubernetes?scene=nope").status_code == 404


def test_a_sheet_in_the_library_gets_the_same_list_but_only_for_its_owner() -> None:
    user, browser = an_instructor()
    file = user.library.create(name="Mine", text=OWN)
    url = f"/teach?sheet={file.id}"
    assert browser.get(url).url.endswith("#check"), "Its manifest is missing"
    user.library.create(kind=LibraryFile.MANIFEST, name="web.yaml", text="kind: Pod\n")

    assert url in browser.get("/teach").text
    assert re.findall(r'data-scene="(\w+)"', browser.get(url).text) == ["one", "two", "three"]
    browser.post("/teach", {"scenes_of": f"library:{file.id}", "scene": ["three", "one"]})

    assert scenes_of(Classroom.objects.get()) == ["three", "one"]
    assert an_instructor("lee")[1].get(url).status_code == 404


def test_the_homework_is_the_lessons_of_the_scenes_that_were_taught() -> None:
    hall, course = Hall(OWN.replace("display web.yaml", "show Bye")), new_course()
    course.staff.create(user=hall.user, role=INSTRUCTOR)
    course.meetings.create(room=hall.room, title="Week 1")
    # The class only sees the opening of the second scene, and goes back after the third.
    for do, fields in [
        *[("next", {})] * 2,
        ("jump", {"cue": 4}),
        ("next", {}),
        ("jump", {"cue": 0}),
    ]:
        assert not hall.do(do, **fields)
    assert hall.state(LEARNER)["homework"] == []

    hall.do("end")

    homework = hall.state(LEARNER)["homework"]
    assert [each["url"] for each in homework] == ["/lesson/a-node-dies", "/lesson/it-scales-itself"]
    results = unescape(hall.browser.get(f"/class/{hall.id}/results").text)
    assert all(each["title"]["en"] in results for each in homework)
    form = hall.browser.get(re.search(r'href="([^"]+)">Assign these', results)[1]).text
    chosen = re.findall(r'name="lessons" value="([\w-]+)"[^>]* checked', form)
    assert chosen == ["a-node-dies", "it-scales-itself"]
