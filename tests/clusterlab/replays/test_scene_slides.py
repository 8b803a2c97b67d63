"""The bundled scenes as ready-made replays."""

import pytest

from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.replays import ready_made
from clusterlab.replays.scene_slides import record_scene
from simulation.replay import frames
from simulation.replay.format import Chapter
from simulation.replay.recorder import ReplayRecorder

pytestmark = pytest.mark.slow
SCENE = """scene one
title Hello
scenario servers
cue
owner Is it safe?
cue
ask Who answers?
answer a Nobody
answer b The shop
right a
when a !answers("shop.local/")
note Ask them.
cue
zoom Machine server-b
power-off server-a
wait 5s
docker -c server-b ps
cue
show It’s down. Nobody helps.
"""


def record(sheet: str) -> list[Chapter]:
    recorder = ReplayRecorder(has_files=True)
    record_scene(recorder, sheet)
    recorder.end_lab()
    return recorder.chapters


def test_each_cue_is_one_slide_and_the_answer_comes_after_its_question() -> None:
    chapters = record(SCENE)

    assert [(each.caption["en"], each.detail["en"]) for each in chapters] == [
        ("Hello", "Owner: “Is it safe?”"),
        ("Who answers?", "A. Nobody\u2003\u2003B. The shop"),
        ("Answer: A. Nobody", "Who answers?"),
        ("It’s down.", "Nobody helps."),
    ]
    assert [each.close_up for each in chapters] == [None, None, *[("Machine", "server-b")] * 2]
    assert [each.hides_claim for each in chapters] == [True, True, False, False]
    assert chapters[1].notes["ko"] == "Ask them.\n정답: A. Nobody"
    assert "Dockerfile" in frames.apply_frames({}, chapters[0].frames)["file"]


@pytest.mark.parametrize("id", list(ready_made.load_all()))
def test_a_bundled_scene_has_a_slide_for_each_cue_in_both_languages(id: str) -> None:
    sheet = ready_made.load_all()[id].sheet

    chapters = record(sheet)

    assert len(chapters) == len(parse_sheet(sheet).cues)
    assert all(each.caption["en"] != each.caption["ko"] for each in chapters)
