"""The manual's links resolve, and its list of licenses is complete."""

import re
from pathlib import Path
from textwrap import dedent

import pytest

from clusterlab.__main__ import USAGE
from clusterlab.content.lessons.parts import place_of
from clusterlab.content.sheets.cues import localize
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.registry import read_main
from tests.support.manual import PAGES, ROOT
from tools.screenshots import LOCALES, PICTURES


def prose(page: Path) -> str:
    return re.sub(r"(?ms)^```.*?^```", "", page.read_text("utf-8"))


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"(?m)^#+ (.+)", prose(page))
    return {re.sub(r"[^\w -]", "", each.lower()).replace(" ", "-") for each in headings}


def resolves(page: Path, link: str) -> bool:
    path, _, anchor = link.partition("#")
    target = page.parent / path if path else page
    return target.exists() and (not anchor or anchor in anchors(target))


def test_every_relative_link_resolves() -> None:
    links = [
        (page, link)
        for page in PAGES
        for link in re.findall(r"\]\(([^):]+)\)", re.sub(r"`[^`\n]*`", "", prose(page)))
    ]

    assert links
    assert [(page.name, link) for page, link in links if not resolves(page, link)] == []


def test_the_command_reference_matches_the_help() -> None:
    listed = re.findall(r"(?m)^\| `(clusterlab .+?)` \|", prose(ROOT / "docs" / "commands.md"))

    assert listed
    assert sorted(listed) == sorted(re.findall(r"(?m)^.{7}(clusterlab .+?)  ", USAGE))


def test_one_tool_takes_every_screenshot_that_the_pages_show() -> None:
    shown = {name for page in PAGES for name in re.findall(r"images/(\S+)\.webp", prose(page))}

    assert shown == {f"{name}.{language}" for name in PICTURES for language in LOCALES}


@pytest.mark.parametrize(("page", "language"), [("course.md", "en"), ("course.ko.md", "ko")])
def test_the_course_guide_lists_every_lesson_by_its_title(page: str, language: str) -> None:
    titles = [
        (str(int(text.parent.name[:2])), text.read_text("utf-8").splitlines()[0].removeprefix("# "))
        for text in sorted(ROOT.glob(f"lessons/[0-9]*/{language}.md"))
    ]

    assert titles
    titles.sort(key=lambda each: place_of(int(each[0])))
    assert re.findall(r"(?m)^\| (\d+) \| (.+?) \|", prose(ROOT / "docs" / page)) == titles


@pytest.mark.parametrize(("page", "language"), [("teaching.md", "en"), ("teaching.ko.md", "ko")])
def test_the_teaching_guide_lists_every_scene_with_its_minutes(page: str, language: str) -> None:
    scenes = parse_sheet(read_main()).scenes
    listed = re.findall(r"(?m)^- (.+) \((\d+)(?: min|분)\)$", prose(ROOT / "docs" / page))

    assert listed
    assert listed == [(localize(each.title, language), str(each.minutes)) for each in scenes]


def test_the_curricula_name_tasks_that_exist() -> None:
    titles = {each.read_text("utf-8").splitlines()[0][2:] for each in ROOT.glob("tasks/*/en.md")}
    cells = re.findall(r"(?m)^\|.+?\|.+?\| (\w.*?) \|.*\|$", prose(ROOT / "docs" / "curricula.md"))
    named = {title for cell in cells for title in cell.split("; ")}

    assert named - titles == {"Tasks", "[On call](on-call.md)"}


def test_the_licenses_page_names_every_python_requirement() -> None:
    page = (ROOT / "docs" / "licences.md").read_text("utf-8")
    names = re.findall(r"(?m)^([\w.-]+)==", (ROOT / "requirements.txt").read_text())

    assert names
    assert [name for name in names if f"`{name}`" not in page] == []


def test_the_manual_shows_or_links_the_examples_that_the_tests_run() -> None:
    page = (ROOT / "docs" / "real-clients.md").read_text("utf-8")
    unlinked = [
        each
        for each in (ROOT / "examples").rglob("*.py")
        if f"(../{each.relative_to(ROOT).as_posix()})" not in page
    ]

    assert set(re.findall(r"(?ms)^```python\n(.*?)^```", page)) == {
        each.read_text("utf-8") for each in unlinked
    }


def test_the_controller_recipe_quotes_the_real_code() -> None:
    recipe = (ROOT / "docs" / "recipes.md").read_text("utf-8").split("## Add a controller\n")[1]
    controller, test = map(dedent, re.findall(r"(?ms)```python\n(.*?)^ *```", recipe)[:2])
    folder = "simulation/kube/controllers"

    assert controller in (ROOT / folder / "root_ca_publisher.py").read_text("utf-8")
    assert test in (ROOT / "tests" / folder / "test_root_ca_publisher.py").read_text("utf-8")


def test_the_example_day_and_night_are_the_real_ones() -> None:
    page = (ROOT / "docs" / "days.md").read_text("utf-8")
    files = [ROOT / "week" / each for each in ("2-sunday/day.yaml", "7-friday/night.yaml")]

    assert re.findall(r"(?ms)^```yaml\n(.*?)^```", page) == [e.read_text("utf-8") for e in files]


def test_the_projects_commands_name_the_python_that_has_its_packages() -> None:
    bare = re.compile(r"(?m)(?:`|^ *)python3? -m (?:tools|tests|simulation|clusterlab)\b")

    assert [page.name for page in PAGES if bare.search(page.read_text("utf-8"))] == []


def test_the_tour_of_the_source_names_functions_that_exist() -> None:
    page = ROOT / "docs" / "reading-the-source.md"
    stops = page.read_text("utf-8").split("\n## ")[1:]
    links = [re.findall(r"\[`(?:\w+\.)?(\w+)`\]\((\S+\.py)\)", stop) for stop in stops]

    assert len(stops) == 8 and all(links)
    for name, path in (link for stop in links for link in stop):
        assert f"def {name}(" in (page.parent / path).read_text("utf-8"), (name, path)
