"""On call, nothing is lit, spoken or sent to the page that no command has shown."""

import re
import subprocess
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path

import msgspec
import pytest

from clusterlab.content.alerts.opening import break_lab
from clusterlab.content.alerts.registry import list_alerts, load_case
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.labs.dark_frames import darken
from clusterlab.labs.wire import text_message
from simulation.kubectl.printed_facts import Printout
from simulation.kubectl.sightings import Sightings
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import first_snapshot
from simulation.scenarios.script import SEED
from tests.laws.investigations import investigate
from tests.support.engine.on_call import Looked, on_call
from tools.vendor import find_node

TESTS = Path(__file__).parents[1]
LINES = 25
EVIDENCE = {
    "ready": r"\d/\d|(?i:ready)|available",
    "wanted": r"\d/\d|(?i:ready)|desired|replicas",
    "restarts": r"RESTARTS|(?i:restart ?count)|\d/\d +\S+ +\d",
    "endpoints": r"(?i:endpoints)|subsets",
    "is_cordoned": r"Ready|(?i:unschedulable)",
    "is_disk_full": "DiskPressure",
    "is_reachable": "ssh: connect|Active:",
    "stopped": "Active:",
}
"""What has to be on the screen for a fact that isn't printed as it's stored."""
Moment = dict[str, object]


def open_cause(alert: str, cause: str, seed: int) -> Lab:
    case = load_case(alert, cause, seed)
    genesis = Genesis(SEED, case.lab.scenario, build_scenario(case.files, case.lab), CREATED_AT)
    return break_lab(case, first_snapshot(genesis)).lab


def values_in(value) -> list[str]:
    if isinstance(value, dict | list | tuple):
        parts = value.items() if isinstance(value, dict) else value
        return [each for part in parts for each in values_in(part)]
    return [str(value)]


def unprinted(looked: Looked) -> Iterator[str]:
    """Yield the facts that a line's output doesn't have."""
    for id, facts in looked.facts.items():
        assert id in looked.shown
        for name, value in facts.items():
            if name == "workload":
                is_printed = id.rpartition("/")[2].startswith(value.partition("/")[2])
            elif name in EVIDENCE:
                is_printed = re.search(EVIDENCE[name], looked.text)
            elif value == "NotReady":
                is_printed = re.search(r"NotReady|Unknown|False", looked.text)
            else:
                is_printed = all(each in looked.text for each in values_in(value))
            if not is_printed:
                yield f"{id} {name}"


def record(lab: Lab, seed: int) -> Iterator[Moment]:
    """Type random lines, and check what the server sends after each one."""
    for number, (line, looked, expected) in enumerate(investigate(lab, seed, LINES), 1):
        name = f"seed {seed}, line {number}: {line}"
        assert looked.shown == expected, f"{name}\n{looked.text}"
        assert not list(unprinted(looked)), f"{name}\n{looked.text}"
        whole = FrameFolder(lab).snapshot()
        frame = darken(text_message({"t": "snapshot", "state": whole})).raw
        tables = msgspec.json.decode(frame)["state"]
        named = [whole.get(each, {}) for each in ("pod", "service", "machine", "workload")]
        names = {key.rpartition("/")[2] for key in chain(*named)}
        # A route's address may have an app's name.
        sent = {each for row in tables["route"].values() for each in values_in(row)}
        assert tables.keys() <= {"file", "route", "settings"}, name
        assert not names & {each.rpartition("/")[2] for each in sent if each[:1] != "/"}, name
        stored = {"text": line, "output": looked.text, "shown": sorted(looked.shown), "at": lab.now}
        yield {
            "name": name,
            "now": lab.now,
            "tables": tables,
            "names": sorted(names),
            "line": stored | {"facts": looked.facts},
            "is_first": number == 1,
        }


def check_pictures(moments: Iterable[Moment]) -> None:
    node = [find_node() / "node", "--import", TESTS / "js/typescript.mjs"]
    given = b"\n".join(map(msgspec.json.encode, moments))
    subprocess.run([*node, TESTS / "laws/night.mjs"], input=given, check=True)


def check(labs: Iterable[Lab]) -> None:
    check_pictures(chain(*(record(lab, seed) for seed, lab in enumerate(labs))))


@pytest.mark.slow
def test_investigating_a_lab_with_faulty_machines_breaks_no_law() -> None:
    check(on_call() for _ in range(3))


def test_the_oracle_notices_objects_that_a_filter_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        Sightings, "match_output", lambda self, lines: self.mark_shown(list(self.read))
    )

    with pytest.raises(AssertionError, match="seed 0"):
        list(record(on_call(), 0))


def test_the_oracle_notices_facts_that_were_not_printed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Printout, "has", lambda *_: True)

    with pytest.raises(AssertionError, match="seed 0"):
        list(record(on_call(), 0))


def test_the_law_notices_a_floor_that_was_not_printed() -> None:
    pod = "Pod/default/web-1"
    line = {"text": "kubectl get pods", "output": "web-1", "shown": [pod], "at": 0}
    moment = {"name": "planted", "now": 0, "tables": {}, "names": ["worker-1"], "is_first": True}
    check_pictures([moment | {"line": line}])

    with pytest.raises(subprocess.CalledProcessError):
        check_pictures([moment | {"line": line | {"facts": {pod: {"node": "worker-1"}}}}])


@pytest.mark.slow
def test_investigating_a_cause_of_each_alert_breaks_no_law() -> None:
    check(open_cause(alert.name, alert.causes[0].name, 1) for alert in list_alerts())


@pytest.mark.soak
def test_investigating_every_cause_breaks_no_law() -> None:
    causes = [(alert.name, cause.name) for alert in list_alerts() for cause in alert.causes]
    check(open_cause(*each, seed) for each in causes for seed in range(3))
