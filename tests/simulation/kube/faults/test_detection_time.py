"""How long a silent node stays Ready, in new labs and in labs from earlier engines."""

import pytest
from msgspec.structs import replace

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.genesis import LATE_DETECTION_ENGINE
from simulation.lab.lab import Lab
from tests.support.engine.journals import opened


def power_off(lab: Lab) -> None:
    lab.submit(commands.parse({"do": "power-off", "node": "worker-3"}), "off", "test")


def seconds_of_silence(lab: Lab) -> int:
    lab.advance(lab.now + 70 * SECOND)
    entries = lab.world.ledger.entries.values()
    (found,) = (each.at for each in entries if each.reason.key == "node-found-silent")
    (marked,) = (each.at for each in entries if each.reason.key == "node-not-ready")
    assert 0 <= marked - found < SECOND
    return (found - lab.world.heartbeats.last_renewal(lab.world, "worker-3")) // SECOND


@pytest.mark.parametrize("seed", range(3))
def test_not_ready_comes_50_to_55_seconds_after_the_last_heartbeat(seed: int) -> None:
    lab = opened(seed)
    power_off(lab)

    assert 50 <= seconds_of_silence(lab) <= 55


@pytest.mark.parametrize(("ran_for", "earliest"), [(0, 50), (30 * SECOND, 50), (MINUTE, 55)])
def test_only_the_time_before_an_update_keeps_the_old_delay(ran_for: int, earliest: int) -> None:
    new = opened(0)
    lab = Lab.thaw(replace(new.genesis, engine=LATE_DETECTION_ENGINE), new.freeze())
    power_off(lab)

    lab.update_engine(lab.now + ran_for)

    assert earliest <= seconds_of_silence(Lab.thaw(lab.genesis, lab.freeze())) < earliest + 5
