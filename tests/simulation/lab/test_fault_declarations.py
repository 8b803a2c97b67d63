"""Parsing, help, tab completion and the clocks all follow from the faults' declarations."""

import re
from collections import Counter

import pytest

from simulation.kube import reasons
from simulation.lab import commands, queries
from simulation.lab.catalogs import CATALOG
from simulation.lab.commands import FAULTS, parse_fault
from simulation.lab.commands.usage import arguments_of
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Applied, Lab
from simulation.scenarios.catalogue import content_of
from simulation.shell.errors import CommandError
from tests.support.engine.terminals import a_lab


def ask(lab, line):
    return queries.answer(lab, {"ask": "line", "line": line})


def verbs_in_help(lab):
    rows = ask(lab, "help")["stdout"].partition("Lab commands")[2].splitlines()[1:]
    return {verb for row in rows for verb in re.split(r"\s{2,}", row)[-1].split(", ")}


@pytest.mark.parametrize("verb", FAULTS)
def test_a_usage_line_parses_into_a_command_that_the_journal_can_hold(verb):
    words = [each.placeholder for each in arguments_of(FAULTS[verb].usage)]

    command = parse_fault([verb, *words])

    sent = commands.to_json(command)
    assert sent["do"] == verb or verb in FAULTS[sent["do"]].aliases
    assert commands.parse(sent) == command
    assert parse_fault([verb, *command.to_words()]) == command


@pytest.mark.parametrize(
    ("line", "fields"),
    [
        ("delay a 200ms", {"do": "delay", "a": "a", "b": "", "ms": 200, "one_way": False}),
        ("slow --one-way a b 7", {"do": "delay", "a": "a", "b": "b", "ms": 7, "one_way": True}),
        ("heal a", {"do": "heal", "a": "a", "b": ""}),
        ("leak web 1Ki", {"do": "leak", "pod": "web", "memory": 1024}),
        ("metric queue 1.5", {"do": "metric", "name": "queue", "value": 1500}),
    ],
)
def test_words_fill_the_fields_and_optional_ones_can_be_omitted(line, fields):
    command = parse_fault(line.split())

    assert commands.to_json(command) == fields
    assert parse_fault([fields["do"], *command.to_words()]) == command


@pytest.mark.parametrize(
    ("line", "text"),
    [
        ("slow a", "slow NODE [NODE] 200ms"),
        ("power-on a b", "power-on NODE"),
        ("cut a --force", "--force"),
        ("release a --one-way", "--one-way"),
        ("fill-disk a lots", "95%"),
    ],
)
def test_a_syntax_error_shows_what_is_wrong_or_expected(line, text):
    with pytest.raises(CommandError) as raised:
        parse_fault(line.split())

    assert text in raised.value.text


def test_help_lists_the_faults_of_its_own_kind_of_lab():
    kubernetes = verbs_in_help(a_lab())
    docker = verbs_in_help(Lab.create(Genesis(7, "servers", content_of("servers"), 0)))

    assert kubernetes | docker == FAULTS.keys()
    assert "fill-disk" in kubernetes - docker
    assert "fill" in docker - kubernetes
    assert "power-off" in docker & kubernetes


def test_help_for_a_fault_prints_its_usage_and_a_translatable_description():
    lab = a_lab()

    for verb, fault in FAULTS.items():
        answer = ask(lab, f"help {verb}")
        assert answer["stdout"] == f"{fault.usage}\n{fault.description}\n"
        assert [CATALOG[each["key"]] for each in answer["messages"]] == [fault.description]


def test_the_page_gets_each_faults_argument_kinds_for_tab_completion():
    faults = queries.answer(a_lab(), {"ask": "faults"})

    assert faults.keys() == FAULTS.keys()
    assert faults["kill-process"] == {"labs": ("kubernetes",), "kinds": ["machine", "process"]}


def test_no_reason_key_is_declared_twice():
    declared = [each for verb, each in FAULTS.items() if verb not in each.aliases]
    keys = Counter(key for each in declared for key in (*each.stories, *each.refusals))
    keys.update(reasons.REASONS.keys())

    assert [key for key, count in keys.items() if count > 1] == []


@pytest.mark.parametrize(
    ("line", "starts"),
    [
        ("power-off worker-3", True),
        ("cut worker-3", True),
        ("kill-process worker-3 kubelet", True),
        ("kill-process worker-3 kube-proxy", False),
        ("cut worker-3 cp-1", False),
    ],
)
def test_only_a_fault_that_silences_a_node_starts_the_clocks(line, starts):
    lab = a_lab()

    assert isinstance(lab.submit(parse_fault(line.split()), "it", "me"), Applied)
    assert (lab.world.aftermath is not None) == starts
