"""Check that each step's picture shows every object that the step highlights, acts on or names."""

import re
from collections.abc import Iterator

from clusterlab.content.figures.catalog import mistyped_options, shown_by, topics_of
from clusterlab.content.figures.figure import app_names, machine_names, service_names
from clusterlab.content.files import LESSON_FILE
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.registry import all_lessons, editions
from clusterlab.content.lessons.schema import APPS, Step, Structure, View
from clusterlab.content.problems import Problem, suggest_name
from clusterlab.content.texts import Section
from simulation.lab.lab import Lab
from simulation.projection.deltas import Tables
from simulation.projection.frame import FrameFolder

PHASES_ABOUT_THE_PICTURE = ("say", "predict", "do", "run", "see", "after")
CONTROL_TARGETS = {
    "power": "",
    "cut": "",
    "fill": "",
    "scale": "deployment/",
    "delete-pod": "pod/",
    "kill-container": "pod/",
}
"""Each control that acts on an object, and the prefix of that object's name."""
WORD = re.compile(r"[a-z][a-z0-9-]*")


class PictureCheck:
    """Collects a lesson's problems while a playthrough visits its phases and stops."""

    def __init__(self, lesson: Lesson) -> None:
        self.lesson = lesson
        self.problems: list[Problem] = []

    def visit(self, lab: Lab, step: Step, phase: str, stop: str) -> None:
        """Check one phase or stop."""
        if about := getattr(getattr(step, phase), "about", ""):
            self._check_reference(step, phase, about)
        if phase not in PHASES_ABOUT_THE_PICTURE:
            return
        lesson, frames = self.lesson, FrameFolder(lab)
        frames.subscribe(topics_of(lesson.structure.view_of(step).figures))
        tables = frames.snapshot()
        shown = shown_in(lesson.structure, step, tables)
        where = f'The picture at "{"/".join(filter(None, (step.id, phase, stop)))}"'
        line = lesson.lines.get(("steps", lesson.structure.steps.index(step), phase), 1)
        for text in mistyped_options(lesson.structure.view_of(step).figures, _objects(tables)):
            place = ("steps", lesson.structure.steps.index(step), "figures")
            self._report(
                LESSON_FILE, lesson.lines.get(place) or lesson.lines.get(("figures",), 1), text
            )
        for name in highlights(step, phase, stop):
            if name not in shown:
                text = f'{where} does not show "{name}", which the step points at. Add it to the picture.'
                self._report(LESSON_FILE, line, text)
        hidden = _objects(tables) - {name.rpartition("/")[2] for name in shown}
        for language in lesson.languages:
            section = lesson.words[language].steps[step.id].parts.get(phase, Section(0))
            section = section.parts.get(stop, section)
            for name in sorted(hidden.intersection(_named(section, tables))):
                text = f'{where} does not show "{name}", which the text names. Show it, or reword the text.'
                self._report(f"{language}.md", section.line, text)

    def _check_reference(self, step: Step, phase: str, about: str) -> None:
        """Check that a rule or a review question refers to a picture that exists."""
        lesson = self.lesson
        # The picture may come from an earlier edition.
        earlier = editions(lesson)
        known = list(dict.fromkeys(at for each in (lesson, *earlier) for at in each.positions()))
        if phase == "recall":
            known = [
                f"{name}/{at}"
                for name, each in all_lessons().items()
                for edition in (editions(each) if name == about.partition("/")[0] else [each])
                for at in edition.positions()
            ]
        if about not in known:
            text = f'There is no picture at "{about}". {suggest_name(about, known)}'
            place = [each.id for each in lesson.structure.steps].index(step.id)
            line = lesson.lines[("steps", place, phase, "about")]
            self._report(LESSON_FILE, line, text)

    def _report(self, file: str, line: int, text: str) -> None:
        problem = Problem(f"{self.lesson.folder.name}/{file}", line, text)
        if problem not in self.problems:
            self.problems.append(problem)


def highlights(step: Step, phase: str, stop: str) -> list[str]:
    """Return the names that a phase or a stop highlights. A task highlights what its control acts on."""
    if stop and step.run is not None:
        return next(each.light for each in step.run.stops if each.id == stop)
    if phase == "do" and step.do is not None:
        verb, *words = step.do.control.split() or [""]
        if verb == "browser":
            return [verb]
        return [CONTROL_TARGETS[verb] + words[0]] if verb in CONTROL_TARGETS else []
    return list(getattr(getattr(step, phase), "light", ()))


def shown_in(structure: Structure, step: Step, tables: Tables) -> set[str]:
    """Return the names that a step's picture shows in a frame."""
    view = structure.view_of(step)
    if view.figures:
        return shown_by(view.figures, tables)
    if view.view == APPS and "server" not in tables:
        return _in_apps_view(view, tables)
    return _in_nodes_view(structure.shows if step.shows is None else step.shows, tables)


def _in_apps_view(view: View, tables: Tables) -> set[str]:
    kinds = ["pod", "deployment", *(["service"] if "services" in view.columns else [])]
    names = {f"{kind}/{row}" for kind in kinds for row in view.rows or app_names(tables)}
    sources = {"ingress", "users"} if "sources" in view.columns else set()
    # Each pod is labeled with its node.
    return names | sources | {"new-pods", "queue", *machine_names(tables, "worker")}


def _in_nodes_view(shows: list[str], tables: Tables) -> set[str]:
    if "server" in tables:
        containers = (f"pod/{row['name']}" for row in tables.get("container", {}).values())
        return {*shows, *tables["server"], *containers}
    names = {*shows, "new-pods", *machine_names(tables, "worker")}
    names |= {f"pod/{name}" for name in app_names(tables)}
    if "services" in shows:
        # A Deployment's scale buttons are drawn at its Service.
        names |= {
            f"{kind}/{name}" for name in service_names(tables) for kind in ("service", "deployment")
        }
    if {"members", "nodes-of-control-plane"} & set(shows):
        names |= {"control-plane", *machine_names(tables, "control-plane")}
    return names


def _objects(tables: Tables) -> set[str]:
    """Return the names of everything that a picture could show."""
    containers = (row["name"] for row in tables.get("container", {}).values())
    return {*tables["machine"], *app_names(tables), *service_names(tables), *containers}


def _named(section: Section, tables: Tables) -> Iterator[str]:
    """Yield the words that may be names. Apart from machines, only a name in code font counts."""
    for text in (*section.text, *section.answers.values()):
        for kind, content, *_ in text:
            if kind == "code":
                yield content
            elif kind != "value":
                yield from (word for word in WORD.findall(content) if word in tables["machine"])
