"""Records what a lab would send to a lesson's page, at every position of a headless playthrough.

Recordings are cached in .run/gallery under a hash of their inputs. A lesson's text isn't one of them.
"""

import fcntl
import gzip
import hashlib
from pathlib import Path
from typing import Any, TypedDict

import msgspec

from clusterlab.content.challenges.loader import SAMPLE_SEED, fill, load_challenge
from clusterlab.content.challenges.proof import visit_challenge
from clusterlab.content.lessons import controls
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.proof import SEEDS, Playthrough, without_alternatives
from clusterlab.content.lessons.schema import Step
from clusterlab.runtime.storage.disk_cache import engine_digest
from simulation.lab.lab import Lab
from simulation.lab.queries import answer
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS
from simulation.scenarios.runner import Runner
from simulation.terminal.sent_requests import collect_latest_request
from tools.vendor import ROOT

CACHE = ROOT / ".run" / "gallery"


class Recording(TypedDict):
    """The frames' fields stay encoded, because they only pass through the server."""

    frames: dict[str, dict[str, msgspec.Raw]]
    values: dict[str, Any]


def load_recording(lesson: Lesson) -> Recording:
    """Return a lesson's frames by position, and the values that its text refers to."""
    return msgspec.json.decode(
        gzip.decompress(ensure_recording(lesson).read_bytes()), type=Recording
    )


def ensure_recording(lesson: Lesson) -> Path:
    """Record a lesson unless it's cached, and return the file."""
    name = f"{lesson.name}_{lesson.edition}"
    path = CACHE / f"{name}.{_digest(lesson)}.json.gz"
    CACHE.mkdir(parents=True, exist_ok=True)
    # Another page or test process may be recording the same lesson.
    with (CACHE / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if path.exists():
            return path
        for outdated in CACHE.glob(f"{name}.*.json.gz"):
            outdated.unlink()
        partial = path.with_suffix(".partial")
        partial.write_bytes(gzip.compress(msgspec.json.encode(_record(lesson)), compresslevel=1))
        partial.replace(path)
    return path


def _digest(lesson: Lesson) -> str:
    task = lesson.structure.challenge_step and load_challenge(lesson, SAMPLE_SEED)
    inputs = (
        engine_digest(),
        Path(__file__).read_bytes(),
        lesson.structure,
        lesson.files,
        task and (task.definition, task.files),
    )
    return hashlib.sha256(msgspec.json.encode(inputs)).hexdigest()[:16]


class FrameRecorder:
    """Collects the frames of one playthrough, by position."""

    def __init__(self, lesson: Lesson) -> None:
        self.lesson = lesson
        self.frames: dict[str, dict[str, msgspec.Raw]] = {}
        self.request: dict[str, Any] = {}
        """The latest HTTP request that a command sent."""
        self._receivers: list[str] = []
        self._printed: list[dict[str, str]] = []
        self._folder: FrameFolder | None = None

    def visit(self, lab: Lab, step: Step, phase: str, stop: str) -> dict[str, msgspec.Raw]:
        """Record and return the frame at a position."""
        lesson = self.lesson
        if self._folder is None or self._folder.lab is not lab:
            self._folder = FrameFolder(lab)
            self._folder.subscribe(TOPICS)
            self._printed = []
        words = " ".join(lesson.structure.view_of(step).figures).split()
        tables = msgspec.to_builtins(self._folder.snapshot())
        fields = {
            "at": lab.now,
            "tables": tables,
            "readings": _read_controls(lab, lesson, step, phase),
            "calls": _call_services(lab, tables, words),
            "request": {**self.request, "receivers": self._receivers} if self.request else None,
            "printed": self._printed,
            "pages": {
                language: {url: _load_page(lab, url, language) for url in words if "://" in url}
                for language in lesson.languages
            },
        }
        frame = {name: msgspec.Raw(msgspec.json.encode(value)) for name, value in fields.items()}
        self.frames[f"{step.id}/{phase}/{stop}".rstrip("/")] = frame
        if phase == "do" and step.do and step.do.terminal:
            reply = answer(lab, {"ask": "line", "line": step.do.terminal})
            self._printed.append({"line": step.do.terminal, "output": reply.get("stdout", "")})
            if "replies" in words:
                # The playthrough adds up all requests, but the figure numbers those of one command.
                self._receivers = reply.get("request", {}).get("receivers", [])
        return frame


def _record(lesson: Lesson) -> Recording:
    recorder = FrameRecorder(lesson)
    played = Playthrough(without_alternatives(lesson), SEEDS[0], recorder.visit)
    with collect_latest_request() as recorder.request:
        played.play()
        visit_challenge(lesson, recorder.visit)
    return {"frames": recorder.frames, "values": played.read}


def _read_controls(lab: Lab, lesson: Lesson, step: Step, phase: str) -> dict[str, Any]:
    sources = controls.expressions(controls.controls_at(lesson.structure, step, phase))
    if step.challenge:
        sources = fill(sources, load_challenge(lesson, SAMPLE_SEED))
    return {name: Runner(lab).value(source) for name, source in sources.items()}


def _call_services(lab: Lab, tables: dict[str, Any], words: list[str]) -> dict[str, Any]:
    """Return what the workload in a figure's `from=` gets from each name among the arguments."""
    for key, pod in tables.get("pod", {}).items():
        if pod["ready"] and f"from={pod['app']}" in words:
            urls = [f"http://{word}/" for word in words if word.isalpha()]
            return {url: answer(lab, {"ask": "request", "url": url, "from": key}) for url in urls}
    return {}


def _load_page(lab: Lab, url: str, language: str) -> Any:
    return answer(lab, {"ask": "page", "navigation": {"url": url, "language": language}})
