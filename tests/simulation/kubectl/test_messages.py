"""Answers list ClusterLab's own messages by key, next to the English output."""

import ast
from pathlib import Path
from typing import Any

import pytest

import simulation
from simulation.kernel.limits import MESSAGE_CHARACTERS_MAX
from simulation.kernel.message_catalog import CATALOG
from simulation.kernel.messages import collect_messages, message
from simulation.kernel.units import SECOND
from simulation.lab import commands, queries
from simulation.lab.lab import Lab
from simulation.terminal import pipelines
from tests.support.engine.terminals import a_lab


def ask(line: str) -> dict[str, Any]:
    return queries.answer(a_lab(), {"ask": "line", "line": line})


def keys(answer: dict[str, Any]) -> list[str]:
    return [each["key"] for each in answer["messages"]]


def start(line: str) -> Lab:
    lab = a_lab()
    lab.submit(commands.parse({"do": "kubectl", "argv": pipelines.split_line(line)}), "s", "tester")
    return lab


def finish(lab: Lab) -> dict[str, Any]:
    lab.advance(lab.now + 5 * SECOND)
    return queries.answer(lab, {"ask": "session", "session": "s"})


@pytest.mark.parametrize(
    ("line", "key"),
    [
        ("power-off", "wrong-arguments"),
        ("delay cp-1 soon", "invalid-amount"),
        ("load often http://shop.local/", "invalid-rate"),
        ("power-on worker-1 --one-way", "unexpected-option"),
        ("request", "wrong-arguments"),
        ("request http://web --from nobody", "request-pod-not-found"),
        ("top", "not-installed"),
        ("etcdctl snapshot save x", "not-simulated-try"),
        ("kubectl get pods --token=x", "not-simulated"),
        ("kubectl get --raw /apis/none", "not-simulated-try"),
    ],
)
def test_an_error_of_ours_comes_with_its_key(line: str, key: str) -> None:
    answer = ask(line)

    assert [(each["key"], f"{each['text']}\n") for each in answer["messages"]] == [
        (key, answer["stderr"])
    ]


@pytest.mark.parametrize(
    "line",
    [
        "help",
        "request http://shop.local/",
        "request http://10.96.0.1/",
        "request http://web --from report",
    ],
)
def test_every_line_of_help_and_of_a_trace_is_a_message(line: str) -> None:
    answer = ask(line)

    printed = [each.strip() for each in answer["stdout"].splitlines() if each]
    assert sorted(each["text"].strip() for each in answer["messages"]) == sorted(printed)


def test_a_phrase_inside_a_message_has_its_own_key() -> None:
    (sent,) = queries.answer(a_lab(), {"ask": "kubectl", "argv": ["halt"]})["messages"]

    assert sent["params"]["name"] == "halt"
    assert sent["params"]["instead"]["key"] == "power-buttons"


def test_imitated_output_and_filtered_messages_are_not_listed() -> None:
    assert keys(ask("kubectl get pod nobody")) == []
    assert keys(ask("echo 'Tools:'")) == []
    assert keys(ask("help | head -1")) == ["help-start"]


def test_a_session_lists_the_messages_of_the_commands_that_it_runs() -> None:
    answer = finish(
        start(
            "sleep 1; kubectl scale deployment report --replicas=1 --token=x; kubectl scale deployment web --replicas=1 && kubectl apply -f https://example.com/a.yaml"
        )
    )

    assert [each["text"] for each in answer["messages"]] == [
        each["text"] for each in answer["lines"] if each["stream"] == "stderr"
    ]
    assert keys(answer) == ["not-simulated", "not-simulated-try"]


def test_a_thawed_session_lists_the_same_messages() -> None:
    live = start("request http://shop.local/; sleep 1; halt")
    thawed = Lab.thaw(live.genesis, live.freeze())

    answer = finish(live)

    assert {"trace-hop", "not-installed"} <= set(keys(answer))
    assert finish(thawed) == answer
    assert thawed.digest() == live.digest()


def test_the_oldest_messages_make_room_for_new_ones() -> None:
    with collect_messages([]) as recorded:
        texts = [message("not-simulated", what=n) for n in range(500)]

    assert [each.text for each in recorded] == texts[-len(recorded) :]
    assert 0 < sum(len(each.text) for each in recorded) <= MESSAGE_CHARACTERS_MAX


def test_every_key_in_the_source_is_in_the_catalog_and_gets_its_parameters() -> None:
    checked = 0
    for path in Path(simulation.__file__).parent.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        for call in ast.walk(ast.parse(source if "kernel.messages" in source else "")):
            if (
                isinstance(call, ast.Call)
                and getattr(call.func, "id", "") in ("message", "phrase")
                and isinstance(call.args[0], ast.Constant)
            ):
                CATALOG[str(call.args[0].value)].format_map(
                    {each.arg: "" for each in call.keywords}
                )
                checked += 1

    assert checked > 100


@pytest.mark.parametrize(
    ("program", "expected"),
    [
        ("fromdate", ["jq-unsupported"]),
        ("walk(.)", ["jq-unsupported"]),
        ("@base32", ["jq-unsupported"]),
        ("label $out | 1", ["jq-unsupported"]),
        (". as [$a, $b] | $a", ["jq-destructuring"]),
        ("reduce .[] as {a: $a} (0; 1)", ["jq-destructuring"]),
        ("fromdat", []),
        ("walk", []),
    ],
)
def test_jq_tells_an_unsupported_feature_from_a_typo(program: str, expected: list[str]) -> None:
    answer = ask(f"jq -n '{program}'")

    assert (answer["status"], keys(answer)) == (3, expected)
    assert ("compile error" in answer["stderr"]) == (not expected)
