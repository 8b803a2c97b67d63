"""Scenes in a cue sheet, and choosing some of them."""

import pytest

from clusterlab.content.sheets.checker import check, quick_check
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.scene_lists import choose_scenes
from simulation.kernel.reasons import Refused

SHEET = """# title: Two labs
file note.txt <<END
for both
END

scene docker
title Docker
title.ko 도커
minutes 5
scenario servers
homework container-or-virtual-machine
cue 0
zoom Machine server-a
cue 2
docker ps

scene cluster
minutes 7
cue 0
display note.txt
cue 1
ask Ready?
answer a Yes
answer b No
right a
cue 3
recall 1
kubectl get nodes
"""


def test_minutes_count_from_a_scenes_start_and_add_up() -> None:
    sheet = parse_sheet(SHEET)

    assert [cue.minute for cue in sheet.cues] == [0, 2, 5, 6, 8]
    assert sheet.minutes == 12
    assert sheet.cues[-1].recall == sheet.cues[-2].question.key


def test_a_close_up_lasts_until_its_scene_ends() -> None:
    sheet = parse_sheet(SHEET)

    assert [sheet.close_up_at(cue) for cue in (1, 2)] == [("Machine", "server-a"), None]


def test_scenes_play_in_their_own_labs_in_any_order() -> None:
    text = choose_scenes(SHEET, ["cluster", "docker"])
    sheet = parse_sheet(text)

    assert [scene.title["en"] for scene in sheet.scenes] == ["cluster", "Docker"]
    assert [cue.minute for cue in sheet.cues] == [0, 1, 3, 7, 9]
    assert check(text, {}) == []


@pytest.mark.parametrize("names", [[], ["docker", "docker"], ["pods"]])
def test_a_list_has_different_scenes_of_the_sheet(names: list[str]) -> None:
    with pytest.raises(Refused):
        choose_scenes(SHEET, names)


@pytest.mark.parametrize(
    ("text", "line", "problem"),
    [
        ("cue\nscene a\ncue", 2, "belong to no scene"),
        ("scene a\ncue\nscene a\ncue", 3, "its own one-word name"),
        ("scene\ncue", 1, "its own one-word name"),
        ("scene a\nscene b\ncue", 1, "has no cues"),
        ("scene a\ncue\nscene b", 3, "has no cues"),
        ("scene a\ncue\nminutes 5", 3, "describes a scene"),
        ("scene a\ncue\nscene b\nshow Hello\ncue", 4, "not part of a cue"),
        ("scene a\nscenario server\ncue", 2, 'Did you mean "servers"'),
        ("scene a\nhomework a-node-died\ncue", 2, 'Did you mean "a-node-dies"'),
        ("# lesson: a-node-dies\nscene a\ncue", 2, "remove the lesson"),
        ("scene a\ncue\nbookmark b\nscene b\ncue\nrevisit b", 6, "No earlier cue"),
        ("scene a\nfile a.txt <<END\nEND\ncue\nscene b\ncue\ndisplay a.txt", 7, "no file named"),
        ("cue\nzoom Secret shop", 2, "zoom KIND NAME"),
    ],
)
def test_a_mistake_is_reported_once_at_its_line(text: str, line: int, problem: str) -> None:
    [found] = quick_check(text, {})

    assert (found.line, found.severity) == (line, "error")
    assert problem in found.text


def test_the_check_warns_of_a_close_up_that_the_lab_lacks() -> None:
    [found] = check("cue\nzoom Pod pay\ncue\nzoom Service kart", {})

    assert found.line == 4
    assert 'Did you mean "cart"' in found.text
