"""`reboot NODE`: what it restarts, when it's refused, and what can happen in the middle of it."""

import msgspec
import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands, queries
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Applied, Lab
from simulation.projection.fault_clocks import clocks_row
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.story_format import format_reason
from tests.support.engine.terminals import a_lab, typed


def run(lab, line):
    """Submit a fault. Return the sentence that refuses it, or an empty string."""
    outcome = lab.submit(commands.parse_fault(line.split()), line, "tester")
    return "" if isinstance(outcome, Applied) else format_reason(outcome.reason)


def wait(lab, duration):
    lab.advance(lab.now + duration)


def test_a_reboot_starts_the_clocks_and_ends_before_the_node_is_marked_not_ready():
    lab = a_lab()

    run(lab, "reboot worker-3")
    wait(lab, 10 * SECOND)
    during = clocks_row(lab.world)
    wait(lab, 2 * MINUTE)
    after = clocks_row(lab.world)

    assert (during["fault"], during["silent"], during["over_at"]) == (
        "machine-rebooting",
        True,
        None,
    )
    assert after["not_ready_at"] is None
    assert after["over_at"] > after["back_at"]
    assert after["users"]["failed"] > 0


def test_why_traces_failing_requests_to_the_reboot():
    lab = a_lab()
    run(lab, "reboot worker-3")
    wait(lab, 10 * SECOND)
    *_, failure = (each for each in lab.world.ledger.since(0) if each.reason.key == "users-fail")

    chain = queries.answer(lab, {"ask": "why", "id": "it", "entry": failure.id})["chain"]

    assert (chain[-1]["reason"]["key"], chain[-1]["actor"]) == ("machine-rebooting", "tester")


@pytest.mark.parametrize(
    ("before", "line", "refusal"),
    [
        ("power-off worker-3", "reboot worker-3", "worker-3 is powered off, so it can’t reboot"),
        ("reboot worker-3", "reboot worker-3", "worker-3 is still booting"),
        ("reboot worker-3", "power-on worker-3", "worker-3 is already powered on"),
        ("remove-worker worker-3", "reboot worker-3", "worker-3 no longer exists"),
        ("add-worker", "reboot nobody", "There is no machine named nobody"),
    ],
)
def test_a_command_that_makes_no_sense_is_refused_and_changes_nothing(before, line, refusal):
    lab = a_lab()
    run(lab, before)
    digest = lab.digest()

    assert run(lab, line).startswith(refusal)
    assert lab.digest() == digest


@pytest.mark.parametrize("node", ["worker-3", "cp-1"])
def test_a_reboot_continues_after_a_checkpoint(node):
    lab = a_lab()
    run(lab, f"reboot {node}")
    wait(lab, 5 * SECOND)
    thawed = Lab.thaw(lab.genesis, lab.freeze())

    wait(lab, MINUTE)
    wait(thawed, MINUTE)

    assert thawed.world.machines[node].is_on
    assert thawed.digest() == lab.digest()


@pytest.mark.parametrize(
    ("node", "verb", "power"),
    [
        ("worker-3", "power-off", "off"),
        ("worker-3", "shut-down", "off"),
        ("worker-3", "remove-worker", None),
        ("cp-2", "remove-control-plane", None),
    ],
)
def test_a_node_that_is_powered_off_or_removed_during_a_reboot_stays_down(node, verb, power):
    lab = a_lab()
    run(lab, f"reboot {node}")
    wait(lab, 5 * SECOND)

    assert run(lab, f"{verb} {node}") == ""
    wait(lab, MINUTE)

    assert getattr(lab.world.machines.get(node), "power", None) == power


def test_an_interrupted_boot_starts_over():
    lab = a_lab()
    run(lab, "reboot worker-3")
    machine = lab.world.machines["worker-3"]
    wait(lab, 15 * SECOND)
    run(lab, "power-off worker-3")
    run(lab, "power-on worker-3")
    due = machine.ready_at

    lab.advance(due - 1)
    assert not machine.is_on
    lab.advance(due)
    assert machine.is_on


def test_a_docker_server_reboots_and_a_virtual_machine_keeps_its_memory():
    lab = Lab.create(Genesis(7, "servers", content_of("servers"), 1_763_942_400))
    run(lab, "add-vm server-b nginx")
    wait(lab, MINUTE)
    machines = lab.world.machines

    assert (run(lab, "reboot server-a"), run(lab, "reboot vm-1")) == ("", "")
    assert not machines["server-a"].processes and not machines["vm-1"].processes
    wait(lab, MINUTE)

    assert "web" in typed(lab, "docker ps").stdout
    assert machines["vm-1"].processes
    assert [each.owner_name for each in machines["server-b"].processes.values()] == ["vm-1"]


@pytest.mark.parametrize(
    "start",
    [lambda lab: run(lab, "reboot worker-3"), lambda lab: typed(lab, "ssh worker-3 sudo reboot")],
    ids=["fault", "ssh"],
)
def test_a_reboot_waits_for_graceful_shutdown(start):
    lab = a_lab()
    lab.world.settings = msgspec.structs.replace(lab.world.settings, shutdown_grace=30 * SECOND)
    before = lab.world.ledger.next_id - 1

    start(lab)
    wait(lab, 2 * MINUTE)

    story = [
        e.reason.key for e in lab.world.ledger.since(before) if e.subject == "Machine/worker-3"
    ]
    assert story == ["machine-shutting-down", "machine-rebooting", "machine-back"]
    assert lab.world.store.get("Pod", "default/report").status.reason == "Terminated"


def test_a_reboot_inside_a_longer_line_says_that_it_needs_its_own():
    assert "reboot on its own line" in typed(a_lab(), "true && reboot worker-3").stderr
