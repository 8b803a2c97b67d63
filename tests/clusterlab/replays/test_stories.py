"""The steps of Why? in a replay."""

import random

import msgspec
import pytest

from simulation.replay import frames, limits
from simulation.replay.recorder import ReplayRecorder
from simulation.replay.script import record_script
from simulation.replay.stories import add_stories
from simulation.scenarios.script import ScriptError, parse_script
from tests.support.cases import soak_after

pytestmark = pytest.mark.slow
LINES = (
    "power-off worker-3",
    "power-off cp-3",
    "power-off cp-1",
    "cut worker-1",
    "load 900/s http://shop.local/",
    "kubectl scale deploy pay --replicas=3",
    "kubectl set image deploy/web web=shop.local/web:1.5",
    "kubectl set selector service pay app=none",
    "kubectl rollout status deploy/web --timeout=5s",
    "kubectl get nodes",
)


def record(text):
    """Return a script's chapters, without and with the steps."""
    recorder = ReplayRecorder()
    record_script(recorder, parse_script(text), lambda _: None)
    recorder.end_lab()
    chapters = recorder.chapters
    plain = msgspec.json.decode(msgspec.json.encode(chapters), type=list[type(chapters[0])])
    add_stories(chapters, recorder.actions, {"en": str})
    return plain, chapters


def headlines(chapter):
    return [each.sentences["en"][0] for each in chapter.steps]


def play(chapters, choice=""):
    """Yield all that the player gets from each frame that isn't a step."""
    tables = {}
    for chapter in (each for each in chapters if each.choice in ("", choice)):
        for number, frame in enumerate(chapter.frames):
            tables = frames.apply_frames(tables, [frame])
            if all(step.frame != number for step in chapter.steps):
                yield frame[0], tables, chapter.shown_ms[number], chapter.messages.get(number)


@pytest.mark.parametrize("seed", soak_after(1, range(12)))
def test_steps_are_in_order_inside_their_chapters_and_change_no_other_frame(seed):
    dice = random.Random(seed)
    waits = ("", "wait 1s", "wait 20s", "wait 70s")
    plain, chapters = record("\n".join(f"{e}\n{dice.choice(waits)}" for e in dice.sample(LINES, 5)))

    assert list(play(chapters)) == list(play(plain))
    assert any(each.steps for each in chapters)
    for chapter in chapters:
        times = [at for at, _ in chapter.frames]
        stops = [0, *(each.frame for each in chapter.steps), len(times) - 1]
        assert times == sorted(times) and stops == sorted(set(stops))


def test_each_choice_has_its_own_story():
    plain, chapters = record("# choose: worker-1\npower-off worker-3\nwait 5s")

    for chapter in chapters[1:]:
        assert headlines(chapter)[0] == f"{chapter.choice} lost power."
        assert list(play(chapters, chapter.choice)) == list(play(plain, chapter.choice))


def test_a_story_continues_while_a_command_watches_it():
    _, (_, change, watch) = record(f"{LINES[6]}\nkubectl rollout status deploy/web\nwait 10s")

    assert "A pod was ready, so the web Service added it." in headlines(watch)
    assert "kubectl" not in str(headlines(change)) and not watch.starts_story


@pytest.mark.parametrize("limit", ["REPLAY_STORY_WORK_MAX", "REPLAY_STORY_COMMANDS_MAX"])
def test_beyond_a_limit_a_replay_only_lacks_its_steps(monkeypatch, limit):
    monkeypatch.setattr(limits, limit, 0)
    plain, chapters = record("power-off cp-3\nwait 5s")
    assert chapters == plain


def test_a_script_chooses_the_close_up_of_its_next_command():
    _, chapters = record("# zoom: Service cart\nkubectl get svc\nkubectl get pods\n")

    assert [each.close_up for each in chapters] == [None, ("Service", "default/cart"), None]
    with pytest.raises(ScriptError, match="The kinds are"):
        record("# zoom: svc cart\nkubectl get svc\n")
