"""Stills are rendered once, outside the web server, and a drawing stands in for them until then."""

import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
from django.test import Client

from clusterlab.content.lessons import loader, registry
from clusterlab.lessons.pages import stills

pytestmark = pytest.mark.slow
STARTER = Path(loader.__file__).parent / "starter"


@pytest.fixture(autouse=True)
def school(settings: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(STARTER, tmp_path / "lessons" / "ours")
    settings.LESSONS_DIR, settings.STATE_DIR = tmp_path / "lessons", tmp_path
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    monkeypatch.setattr(stills, "_started", {})


def get(position: str, lesson: str = "ours") -> Any:
    return Client(headers={"host": "localhost"}).get(f"/lesson/{lesson}/still/{position}")


def wait_for_renderer() -> None:
    (thread,) = stills._started.values()
    thread.join()


def web_pods(position: str) -> set[str]:
    pods = get(position).json()["tables"]["pod"].values()
    return {pod["name"] for pod in pods if pod["app"] == "web"}


def test_a_drawing_is_served_until_the_stills_are_rendered() -> None:
    for response in (get("delete/predict"), get("delete/after")):
        assert response.status_code == 202
        assert 'class="drawing"' in response.json()["drawing"]

    wait_for_renderer()

    before, after = web_pods("delete/predict"), web_pods("delete/after")
    assert len(before) == len(after) == 6
    assert before != after, "the solution replaces pods"
    assert "app" in get("delete/after").json()["tables"]


def test_a_lesson_that_fails_to_render_keeps_its_drawing(monkeypatch: pytest.MonkeyPatch) -> None:
    attempts = []

    def time_out(argv: list[str], **options: Any) -> None:
        attempts.append(argv)
        raise subprocess.TimeoutExpired(argv, options["timeout"])

    monkeypatch.setattr(subprocess, "run", time_out)
    get("told/rule")
    wait_for_renderer()

    response = get("told/rule")

    assert (response.status_code, list(response.json())) == (200, ["drawing"])
    assert len(attempts) == 1


@pytest.mark.parametrize(
    ("lesson", "position"),
    [
        ("ours", "told/say"),
        ("ours", "../say"),
        ("missing", "open/say"),
    ],
)
def test_an_unknown_still_is_not_found(lesson: str, position: str) -> None:
    assert get(position, lesson).status_code == 404
    assert not stills._started
