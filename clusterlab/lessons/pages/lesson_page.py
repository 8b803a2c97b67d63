"""Lesson page data: the text and structure, sent once, and the run's state, sent after every action.

Anything that would give away an answer stays on the server until the learner may see it: the right answers,
the conditions that the lab checks, and the feedback for each answer.
"""

from functools import lru_cache
from typing import Any

import msgspec
from django.utils.translation import gettext

from clusterlab.content.lessons import courses, registry
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.scenes import ASKED, LATE, RETRY
from clusterlab.content.lessons.schema import NEW, Step, editor_file
from clusterlab.content.lessons.solution_actions import (
    Command,
    edited_files,
    starting_files,
    step_actions,
)
from clusterlab.content.lessons.subjects import names_in
from clusterlab.content.lessons.text_validation import OWNER
from clusterlab.content.texts import Section, Text, to_plain_text
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import builder, challenge_page, next_steps, questions, review
from clusterlab.lessons.runs import (
    class_control,
    job_queue,
    own_shop,
    play_first,
    progress,
    project,
    run_labs,
    verdicts,
)
from clusterlab.lessons.runs.progress import current_position

EDITOR = "editor"


def serialize_lesson(lesson: Lesson, language: str, run: Run | None = None) -> dict[str, Any]:
    """Return a lesson's text and structure in one language, with the steps numbered for a run."""
    structure, words = lesson.structure, lesson.words[language]
    numbers, resets = (
        play_first.number_steps(run, lesson, structure.steps),
        _resets(structure.steps),
    )
    return {
        "name": lesson.name,
        "source": lesson.source,
        "only": lesson.only_in,
        "number": lesson.shown_number,
        "taught": courses.taught_terms(lesson),
        "title": words.title,
        "minutes": structure.minutes,
        "keeps_work": structure.keeps_work,
        "builds_page": lesson.name in own_shop.SOURCE_LESSONS,
        **next_steps.serialize_next_steps(lesson, language, run),
        "has_challenge": bool(
            registry.all_lessons().get(lesson.name, lesson).structure.challenge_step
        ),
        "optional": next(
            (words.steps[step.id].text[0] for step in structure.steps if step.optional), None
        ),
        "steps": [
            {
                "id": step.id,
                "number": numbers[step.id] if play_first.has_number(run, lesson, step) else 0,
                "shows": structure.shows if step.shows is None else step.shows,
                "names": step.names,
                **({"resets": resets[step.id]} if step.id in resets else {}),
                "scales": structure.scales if step.scales is None else step.scales,
                **msgspec.structs.asdict(structure.view_of(step)),
                "settled": [phase for phase in step.phases() if step.is_settled(phase)],
                **{
                    phase: _phase(lesson, step, phase, words.steps[step.id].parts.get(phase))
                    for phase in step.phases()
                },
            }
            for step in structure.steps
        ],
    }


def _resets(steps: list[Step]) -> dict[str, str]:
    """Return the steps in which a learner finds the lab rewound, each with the phase that says so."""
    found, start = {}, ""
    for step in steps:
        start = step.start or start
        if not step.is_only_review:
            if start not in ("", NEW):
                found[step.id] = next(phase for phase in step.phases() if phase != "recall")
            start = ""
    return found


def _phase(lesson: Lesson, step: Step, phase: str, said: Section | None) -> Any:
    if phase == "debrief":
        return step.debrief
    if phase == "challenge" and step.challenge is not None:
        return {"slowdown": step.challenge.slowdown, "reveals": step.challenge.reveals}
    said = said or Section(0)
    described = _written_phase(lesson, step, phase, said)
    if lines := _part(said, OWNER).text:
        described["owner"] = " ".join(map(to_plain_text, lines))
    return described


def _written_phase(lesson: Lesson, step: Step, phase: str, said: Section) -> dict[str, Any]:
    if phase == "do":
        return _do(lesson, step, said)
    if phase == "run":
        return _run(step, said)
    if phase == "see" and step.see is not None:
        wrong = _part(said, "wrong").text
        asked = {"text": said.text, "answers": _answers(said)}
        return asked | {"wrong": wrong, "replay": step.see.replay}
    if phase == "recall" and step.recall is not None:
        return {"text": said.text, "answers": _answers(said)}
    if phase == "predict":
        return {"text": said.text, "answers": _answers(said), **_times(step)}
    if phase == "rule":
        terms = _part(said, "terms").items
        return {"text": said.text, "terms": terms, "next": _part(said, "next").text}
    if phase == "simplified":
        return {"text": said.items}
    return {"text": said.text, "light": getattr(step, phase).light}


def _do(lesson: Lesson, step: Step, said: Section) -> dict[str, Any]:
    task = step.do
    assert task is not None
    control, _, file = task.control.partition(" ")
    files = {}
    if control == EDITOR and file in lesson.files:
        files = {file: lesson.files[file]}
    elif control == EDITOR and task.applies:
        files = {file: starting_files(lesson)[step.id].get(file, "")}
    solutions = [line for way in (task.solution, *task.also) for line in way]
    subjects = [task.goal, task.terminal, task.control, *solutions]
    return {
        "text": said.text,
        "solutions": [line.partition("\n")[0] for line in solutions],
        "solved": _solved_files(lesson, step.id),
        "about": names_in(subjects, lesson.files),
        "control": task.control,
        "terminal": task.terminal,
        "prints": task.prints,
        "draft": task.draft,
        "commands": task.commands,
        "line": task.line,
        "near": {name: _part(said, name).text for name in (*task.near, *task.slips)},
        "slips": task.slips,
        "progress": task.progress,
        "hints": _part(said, "hints").items,
        "files": files,
        **(
            {"needs_edit": True}
            if files and f"kubectl apply -f {file}" not in task.solution
            else {}
        ),
    }


@lru_cache(maxsize=256)
def _solved_files(lesson: Lesson, id: str) -> list[str]:
    """Return the editor's file as each solution leaves it, for the page to compare with the learner's."""
    step = lesson.structure.step(id)
    assert step is not None and step.do is not None
    file = editor_file(step)
    texts = []
    for way in [step.do.solution, *step.do.also] if file else []:
        actions = step_actions(lesson, step, way)
        is_applied = Command(f"kubectl apply -f {file}") in actions
        unedited = starting_files(lesson)[id].get(file) if is_applied else None
        texts.append(edited_files(actions).get(file, unedited))
    return list(dict.fromkeys(filter(None, texts)))


def _run(step: Step, said: Section) -> dict[str, Any]:
    run = step.run
    assert run is not None
    stretches = [*(stop.id for stop in run.stops), f"{step.id}-end"]
    times = _part(said, "times").items
    return {
        "text": said.text,
        "for": run.lasts or None,
        "limit": run.limit or None,
        "asks": run.asks,
        "from": run.begins,
        "stops": {
            stop.id: {"text": _part(said, stop.id).text, "light": stop.light} for stop in run.stops
        },
        "ways": {name: _part(said, name).text for name in run.ways},
        LATE: _part(said, LATE).text,
        "waiting": _part(said, "waiting").text,
        "since": next(iter(_part(said, "since").text), None),
        "button": next(iter(_part(said, "button").text), None),
        "hints": _part(said, "hints").items,
        "times": [list(pair) for pair in zip(stretches, times, strict=bool(times))]
        if times
        else [],
    }


def _part(said: Section, name: str) -> Section:
    return said.parts.get(name) or Section(0)


def _answers(said: Section) -> list[tuple[str, Text]]:
    return list(said.answers.items())


def _times(step: Step) -> dict[str, Any]:
    return {"times": step.predict.times} if step.predict and step.predict.times else {}


# --- where one is


def serialize_run(run: Run, lesson: Lesson, language: str) -> dict[str, Any]:
    """Return a run's state, with only what the learner may see at its position."""
    number, total = progress.step_count(run, lesson)
    link, here = run.link, lesson.structure.step(run.step)
    # A class that has ended keeps nobody.
    waits = run.waits and progress.has_to_wait(run, lesson)
    return {
        "url": f"/lesson/{lesson.name}/act",
        "lesson": lesson.name,
        "at": current_position(run),
        "step": run.step,
        "phase": run.phase,
        "stop": run.stop,
        "number": number,
        "of": total,
        "lab": {"id": link.lab_id, "ws": f"/ws/lab/{link.lab_id}?k={link.secret}"}
        if link
        else None,
        "answers": run.answers,
        "values": run.values,
        "outcomes": run.outcomes,
        "ways": run.ways,
        "differed": here is not None and progress.went_differently(run, lesson, here),
        "marks": run.marks,
        "begun": run_labs.phase_started_at(run) if run.phase == "run" else None,
        "step_started_at": run_labs.step_started_at(run),
        # The lab begins a moment after that: the page need not wait for it.
        "asked": ASKED in run.read,
        "hints": run.hints,
        "missed": sorted(run.missed),
        "wrong": bool(run.answers.get(current_position(run), {}).get("wrong"))
        and run.phase == "see",
        "retry": RETRY in run.read and run.phase == "do",
        "fault": _fault_notice(run),
        "recall": questions.describe_recall(run, lesson, here, language)
        if run.phase == "recall" and not waits
        else None,
        "reviews": {
            step.id: questions.describe_recall(run, lesson, step, language)
            for step in play_first.ending_reviews(run, lesson)
            if questions.is_about_finished_lesson(run, step)
        },
        "verdicts": verdicts.current_verdicts(run, lesson, language),
        "debrief": verdicts.scorecard(run, lesson, language) if run.phase == "debrief" else [],
        "controls": challenge_page.describe_controls(run, lesson, language),
        "challenge": challenge_page.describe_challenge(run, lesson, language),
        "pieces": builder.describe_pieces(run, lesson),
        "job": job_queue.blocking(run),
        "job_error": ""
        if run.awaited.get("kind") == job_queue.FORECAST
        else run.awaited.get("error", ""),
        "forecasting": job_queue.pending(run) == job_queue.FORECAST,
        "dead_end": progress.is_at_dead_end(run),
        "done": not run.step,
        "keep": project.ending_links(run),
        "recap": None if run.step else review.build_recap(run, lesson, language),
        "waits": waits,
        "until": run.until,
    }


def _fault_notice(run: Run) -> str:
    if not class_control.disrupted_runs([run]):
        return ""
    return gettext(
        "Your instructor injected a fault into your lab, so this attempt doesn’t count against you."
    )
