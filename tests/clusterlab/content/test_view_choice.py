"""How lessons and cue sheets choose between the Nodes view and the Apps view."""

from pathlib import Path

import pytest

from clusterlab.classroom.permissions import ROLES
from clusterlab.classroom.screens.cue_views import describe_view
from clusterlab.content.lessons import proof, registry
from clusterlab.content.problems import InvalidContent
from clusterlab.content.sheets import generator, loader
from clusterlab.lessons.pages import lesson_page
from simulation.scenarios.script import ScriptError
from tests.support.server.classroom import Hall
from tests.support.server.lesson_copies import copied, edit

ALL_COLUMNS = ("sources", "services", "uses")


def lesson_with(tmp_path: Path, top: str = "", step: str = "") -> Path:
    """Return a copy of lesson 7 with other keys in place of the figures at its top and in the step `plug`."""
    folder = copied(tmp_path)
    edit(folder / "lesson.yaml", "figures: [traffic plain, workers]\n", f"{top}\n")
    lines = "".join(f"    {line}\n" for line in step.splitlines())
    edit(folder / "lesson.yaml", "    figures: [traffic plain small, workers]\n", lines)
    return folder


def views(text: str) -> list[dict]:
    sheet = loader.parse_sheet(text)
    return [describe_view(sheet, place, is_asking=False) for place in range(len(sheet.cues))]


def test_a_step_overrides_only_the_keys_that_it_sets(tmp_path: Path) -> None:
    folder = lesson_with(tmp_path, "view: apps\nrows: [pay]", "columns: []\nexplanations: never")

    first, plug, *_ = lesson_page.serialize_lesson(registry.load_folder(folder), "en")["steps"]

    keys = ("view", "rows", "columns", "explanations")
    assert [first[key] for key in keys] == ["apps", ("pay",), ALL_COLUMNS, "auto"]
    assert [plug[key] for key in keys] == ["apps", ("pay",), (), "never"]


@pytest.mark.parametrize(
    ("top", "step", "error"),
    [
        ("view: app", "", '"app" is not a valid value for view. Did you mean "apps"?'),
        ("", "view: app\nrows: [pay]", '"app" is not a valid value for view.'),
        ("view: apps", "columns: [service]", 'Did you mean "services"?'),
        ("view: apps", "columns: [sources]", "Add services to columns."),
        ("view: apps", "explanations: off", "Choose from: auto, always, never."),
        ("rows: [pay]", "", 'rows only works in the Apps view. Add "view: apps".'),
        ("view: apps", "view: nodes\ncolumns: []", "columns only works in the Apps view."),
    ],
)
def test_an_invalid_view_is_reported(tmp_path: Path, top: str, step: str, error: str) -> None:
    with pytest.raises(InvalidContent) as raised:
        registry.load_folder(lesson_with(tmp_path, top, step))

    (problem,) = raised.value.problems
    assert error in problem.text


@pytest.mark.slow
def test_a_row_that_names_no_workload_is_reported(tmp_path: Path) -> None:
    lesson = registry.load_folder(lesson_with(tmp_path, step="view: apps\nrows: [pay, crat]"))
    played = proof.Playthrough(lesson, proof.SEEDS[0])

    played.play()

    (problem,) = played.problems
    assert 'no workload named "crat". Did you mean "cart"?' in problem.text


def test_a_choice_lasts_until_a_later_cue_changes_it() -> None:
    shown = views("cue\ncue\nrows web, cart\ncue\ncolumns none\ncue\nview nodes\nrows all\n")

    assert [(each["view"], each["rows"], each["columns"]) for each in shown] == [
        ("nodes", [], list(ALL_COLUMNS)),
        ("apps", ["web", "cart"], list(ALL_COLUMNS)),
        ("apps", ["web", "cart"], []),
        ("nodes", [], []),
    ]


def test_another_lesson_step_brings_its_own_view() -> None:
    cues = ["quote friday/say\nview apps", "show Look.", "ask plug"]

    shown = views("# lesson: a-node-dies\n" + "".join(f"cue\n{each}\n" for each in cues))

    assert [each["view"] for each in shown] == ["apps", "apps", "nodes"]


def test_a_lesson_taught_as_a_class_follows_its_steps_and_keeps_its_secrets() -> None:
    text = generator.generate_for_lesson(registry.all_lessons()["you-only-say-how-many"])
    places = [(cue.step, cue.phase) for cue in loader.parse_sheet(text).cues]

    shown = dict(zip(places, views(text), strict=True))

    [figure] = shown["crash", "do"]["figures"]
    assert {"deployment", "replicasets", "web"} <= set(figure.split())
    explained = [("whack", "do"), ("whack", "after"), ("number", "do")]
    assert [shown[place]["explains"] for place in explained] == [False, True, True]


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("view app", 'Did you mean "apps"?'),
        ("columns services usse", 'Did you mean "uses"?'),
        ("columns sources", "Add services to columns."),
        ("explanations off", "Choose from: auto, always, never."),
        ("rows", "The line is incomplete."),
    ],
)
def test_an_invalid_view_in_a_cue_is_reported(line: str, error: str) -> None:
    with pytest.raises(ScriptError) as raised:
        loader.parse_sheet(f"cue\n{line}\n")

    assert raised.value.line == 2
    assert error in raised.value.text


@pytest.mark.django_db(transaction=True)
def test_every_screen_gets_the_view_and_no_explanations_while_votes_count(clock) -> None:
    hall = Hall("cue\nrows pay\ncue\nask Why?\nanswer a This\nanswer b That\n")
    for role in ROLES:
        picture = hall.state(role)["picture"]
        assert (picture["view"], picture["rows"], picture["explains"]) == ("apps", ["pay"], True)

    explains = []
    for _ in ("ask", "close", "show"):
        hall.do("next")
        explains.append(hall.state()["picture"]["explains"])

    assert explains == [False, False, True]
