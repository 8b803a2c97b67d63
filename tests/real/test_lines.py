"""The lab's kubectl and API server answer as the real ones do, word for word: see lines.txt.

Needs the programs of a Kubernetes release, which plane.py names; without them it is skipped.
"""

import difflib
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.real.plane import Answer, ControlPlane, programs
from tests.support.engine.terminals import Typed, a_lab, typed

EVENED = (
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z", "TIME"),
    (r"(\w{3}, )\d\d \w{3} 20\d\d \d\d:\d\d:\d\d \+0000", "DATE"),
    (r'(resourceVersion"?: )"\d+"', r"\1VERSION"),
    (r"\b10\.(9[6-9]|1[01]\d)\.\d+\.\d+\b", "ADDRESS"),
    (r"\b3[012]\d{3}\b", "PORT"),
    (r"\b(\d+[smhd]){1,2}(?=\s|$)|<unknown>|<invalid>", "AGE"),
    (r"(?<=-)[a-z0-9]{8,10}-[a-z0-9]{5}\b", "HASH"),
    (r"(?<=kube-api-access-)[a-z0-9]{5}", "HASH"),
    (r"(?m)^Note: .*\n?", ""),
    (r" +", " "),
    (r"(?m) $", ""),
)
"""What differs from cluster to cluster and from moment to moment, and what ClusterLab adds to kubectl's words."""


def _parts() -> dict[str, list[str]]:
    """Return the lines of each part; a here-document belongs to the line that begins it."""
    found: dict[str, list[str]] = {}
    title = closing = ""
    for line in (Path(__file__).parent / "lines.txt").read_text().splitlines():
        if closing:
            found[title][-1] += f"\n{line}"
            closing = "" if line == closing else closing
        elif line.startswith("== "):
            title = line[3:]
            found[title] = []
        elif line and not line.startswith("#"):
            found[title].append(line)
            begun = re.search(r"<<\s*(\w+)", line)
            closing = begun[1] if begun else ""
    return found


PARTS = _parts()


@pytest.fixture(scope="module")
def plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """A real control plane."""
    found = programs()
    if found is None:
        pytest.skip("no real control plane on this machine")
    running = ControlPlane(tmp_path_factory.mktemp("real"), found)
    yield running
    running.end()


def evened(text: str) -> str:
    """Return a text without what is another one each time."""
    for pattern, name in EVENED:
        text = re.sub(pattern, name, text)
    return text


def difference(real: Answer, ours: Typed) -> str:
    """Return in which lines two answers differ, nothing if they are alike."""
    pairs = ((real.stdout, ours.stdout), (real.stderr, ours.stderr))
    found = [
        line
        for one, other in pairs
        for line in difflib.ndiff(evened(one).splitlines(), evened(other).splitlines())
        if line[0] in "+-"
    ]
    if real.status != (ours.status or 0):
        found.append(f"exit code {real.status}, ours {ours.status or 0}")
    return "\n".join(found)


@pytest.mark.parametrize("title", PARTS)
def test_the_lab_answers_as_a_real_cluster(plane: ControlPlane, title: str):
    namespace = re.sub(r"\W+", "-", title.lower())
    lab, wrong = a_lab(), []
    plane.make_namespace(namespace)
    typed(lab, f"kubectl create namespace {namespace}")
    typed(lab, f"kubectl config set-context --current --namespace={namespace}")

    for line in PARTS[title]:
        found = difference(plane.typed(line, namespace), typed(lab, line))
        if found:
            wrong.append(f"$ {line}\n{found}")

    assert not wrong, "- real, + ours\n\n" + "\n\n".join(wrong)
