"""New labs, and random journals to play in them."""

from functools import cache

from hypothesis import strategies as st

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios.catalogue import content_of

MACHINES = ["cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4"]
ACTS = st.one_of(
    st.builds(lambda node: {"do": "power-off", "node": node}, st.sampled_from(MACHINES)),
    st.builds(lambda node: {"do": "power-on", "node": node}, st.sampled_from(MACHINES)),
    st.builds(
        lambda a, b: {"do": "cut", "a": a, "b": b},
        st.sampled_from(MACHINES),
        st.sampled_from(["", *MACHINES]),
    ),
    st.builds(
        lambda a, b: {"do": "heal", "a": a, "b": b},
        st.sampled_from(MACHINES),
        st.sampled_from(["", *MACHINES]),
    ),
    st.builds(
        lambda rps, shape, over_s, keeps: {
            "do": "load",
            "route": "shop.local/",
            "rps": rps,
            "shape": shape,
            "over_s": over_s,
            "keeps": keeps,
        },
        st.integers(0, 900),
        st.sampled_from(["", "ramp", "spike", "wave"]),
        st.integers(1, 90),
        st.booleans(),
    ),
)
JOURNALS = st.lists(st.tuples(st.integers(0, 40 * SECOND), ACTS), max_size=8)
SEEDS = st.integers(0, 5)


@cache
def newborn(seed: int) -> tuple[Genesis, bytes]:
    """A lab that has just opened, frozen."""
    genesis = Genesis(seed, "default", content_of("default"), 1_700_000_000)
    return genesis, Lab.create(genesis).freeze()


def opened(seed: int) -> Lab:
    """A lab that has just opened."""
    return Lab.thaw(*newborn(seed))


def play(lab: Lab, journal: list[tuple[int, dict]], slice_ms: int = 0) -> None:
    """Play a journal, in slices if they are asked for, and let a minute pass behind it."""
    for number, (wait, act) in enumerate([*journal, (60 * SECOND, None)]):
        until = lab.now + wait
        while slice_ms and lab.now + slice_ms < until:
            lab.advance(lab.now + slice_ms, budget=None)
        while not lab.advance(until, budget=50 if slice_ms else None).done:
            pass
        if act is not None:
            lab.submit(commands.parse(act), str(number), "somebody")
