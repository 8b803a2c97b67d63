"""A class that goes from scene to scene, each in its own lab."""

import pytest

from clusterlab.classroom.library import saved_demos
from clusterlab.classroom.permissions import LEARNER
from clusterlab.content.sheets import registry
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.scene_lists import choose_scenes
from clusterlab.runtime.messaging import mailbox
from tests.support.server.classroom import Hall, copy_of, is_on, taught

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def a_class(*scenes: str) -> Hall:
    return Hall(choose_scenes(registry.read_sources()["kubernetes"], scenes))


def go_to_scene(hall: Hall, number: int) -> None:
    assert hall.do("jump", cue=hall.state()["scenes"][number]["cue"]) == ""


def improvise(hall: Hall, node: str) -> None:
    link, body = hall.room.link, {"do": "power-off", "node": node}
    mailbox.post(link.lab_id, mailbox.Message("command", "improvised", link.actor, "", body))
    hall.serve()
    assert not is_on(hall, node)


def test_the_next_scene_has_its_own_lab_under_the_same_links() -> None:
    hall = a_class("orchestration", "ingress")
    code, view = hall.room.code, hall.room.view_id

    while hall.state()["cue"]["scene"]["en"] != "The Ingress":
        assert hall.room.link.lab.scenario == "servers"
        hall.do("next")
        hall.wait()

    assert (hall.room.code, hall.room.view_id) == (code, view)
    assert hall.room.view.lab.scenario == "default"
    assert hall.state(LEARNER)["cue"]["close_up"] == {"kind": "Ingress", "key": "default/shop"}


def test_a_skipped_scene_can_be_taught_later_and_any_scene_again() -> None:
    hall = a_class("cluster", "containers", "a-node-dies")
    go_to_scene(hall, 2)
    while is_on(hall, "worker-3"):
        hall.do("next")

    go_to_scene(hall, 1)
    assert hall.room.link.lab.scenario == "servers"
    assert hall.state()["question"] is None

    go_to_scene(hall, 2)
    assert is_on(hall, "worker-3")
    hall.do("next")
    assert (hall.state()["question"]["stage"], hall.state()["left"]) == ("asking", None)


def test_a_new_scene_brings_students_back_from_their_copies() -> None:
    hall = a_class("cluster", "pod")
    student = hall.join("Mina")
    hall.do("mode", mode="own")
    copy_of(hall, student)

    go_to_scene(hall, 1)

    assert hall.state()["mode"] == "together"


@pytest.mark.parametrize("presses", [0, 1])
def test_a_scenes_next_question_or_command_undoes_what_was_improvised(presses: int) -> None:
    hall = a_class("a-node-dies")
    for _ in range(presses):
        hall.do("next")
    improvise(hall, "worker-1")

    while is_on(hall, "worker-3"):
        hall.do("next")

    assert is_on(hall, "worker-1")
    assert [each["after"] for each in hall.state()["moments"]] == ["power-off worker-1"]


def test_a_scene_that_follows_its_script_stays_in_one_lab() -> None:
    hall = a_class("consensus")
    lab = hall.room.link.lab_id

    assert taught(hall) == []
    assert hall.room.link.lab_id == lab


def test_saving_a_class_keeps_what_was_improvised_in_its_scene() -> None:
    hall = a_class("cluster", "containers")
    go_to_scene(hall, 1)
    hall.do("ask", text="Why?", answers=["This", "That"])

    sheet = parse_sheet(saved_demos.write_sheet(hall.room, parse_sheet(hall.room.sheet), ""))

    added = next(n for n, cue in enumerate(sheet.cues) if "Why?" in str(cue.question))
    assert (sheet.scene_at(added).name, sheet.cues[added].minute) == ("containers", 7)


def test_every_question_of_the_chapter_gets_its_answer() -> None:
    hall = Hall(registry.read_sources()["kubernetes"])

    assert taught(hall) == []
    assert all(each.came for each in hall.room.questions.all())
