"""Helm's commands overlap with each other, with Ctrl-C and with faults, and the lab stays deterministic."""

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.lab import Lab
from simulation.terminal.pipelines import split_line
from tests.support.engine.journals import opened, play

UPGRADE = "helm upgrade shop clusterlab/shop"
ROLLED_BACK = f"{UPGRADE} --set image.tag=missing --rollback-on-failure --timeout 20s"
LINES = (
    f"{UPGRADE} --install --set replicaCount=2 --wait",
    f"{UPGRADE} --reuse-values --set autoscaling.enabled=true --history-max 2",
    f"{UPGRADE} --force-conflicts --cleanup-on-fail",
    ROLLED_BACK,
    "helm rollback shop --wait --timeout 20s",
    "helm uninstall shop --keep-history --wait",
    "helm create demo; helm install demo ./demo --rollback-on-failure; helm test demo --logs",
    "helm status shop",
    "kubectl scale deployment shop-web --replicas=3",
)


def line(text: str) -> dict:
    return {"do": "kubectl", "argv": split_line(text)}


ACTS = st.one_of(
    st.sampled_from(LINES).map(line),
    st.sampled_from(LINES).map(line),
    st.integers(1, 3).map(lambda number: {"do": "cancel", "session": str(number)}),
    st.builds(
        lambda verb, node: {"do": verb, "node": node},
        st.sampled_from(["power-off", "power-on"]),
        st.sampled_from(["cp-1", "cp-2"]),
    ),
)
WAITS = st.integers(0, 200) | st.integers(0, 25 * SECOND)


@pytest.mark.slow
@settings(max_examples=6)
@given(st.lists(st.tuples(WAITS, ACTS), min_size=2, max_size=6), st.integers(300, 9_000))
@example([(5 * SECOND, line(ROLLED_BACK)), (9 * SECOND, line("helm status shop"))], 700)
def test_slicing_and_thawing_change_nothing(acts: list, slice_ms: int) -> None:
    journal = [(0, line("helm install shop clusterlab/shop")), *acts]
    straight, sliced, thawed = opened(0), opened(0), opened(0)

    play(straight, journal)
    play(sliced, journal, slice_ms)
    for number, (wait, act) in enumerate(journal):
        thawed.advance(thawed.now + wait)
        thawed.submit(commands.parse(act), str(number), "somebody")
        thawed = Lab.thaw(thawed.genesis, thawed.freeze(compress=False))
    thawed.advance(thawed.now + MINUTE)

    assert straight.digest() == sliced.digest() == thawed.digest()
    assert not any(each.fault for each in straight.sessions.state.sessions.values())
