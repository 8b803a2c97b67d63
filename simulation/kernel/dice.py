"""Keyed, stateless, deterministic random numbers.

A roll is a hash of the lab's seed, a purpose and a key. There is no sequence to consume, so adding a roll
never changes another one, and a lab with one node fewer stays comparable.
"""

from collections.abc import Sequence
from hashlib import blake2b

from simulation.kernel.records import Record

Key = str | int


class Dice(Record):
    """The source of random rolls for one seed."""

    seed: int

    def roll(self, purpose: str, *key: Key) -> int:
        """Return 64 random bits that depend only on the seed, the purpose and the key."""
        text = f"{self.seed}\x1f{purpose}"
        for part in key:
            text = f"{text}\x1f{part}"
        return int.from_bytes(blake2b(text.encode(), digest_size=8).digest(), "big")

    def series(self, count: int, purpose: str, *key: Key) -> list[int]:
        """Return `count` rolls, for the key extended by 0, 1, 2 and so on."""
        prefix = blake2b(
            "\x1f".join([str(self.seed), purpose, *map(str, key), ""]).encode(), digest_size=8
        )
        rolls = []
        for number in range(count):
            hasher = prefix.copy()
            hasher.update(str(number).encode())
            rolls.append(int.from_bytes(hasher.digest(), "big"))
        return rolls

    def below(self, count: int, purpose: str, *key: Key) -> int:
        """Return an integer from 0 to count - 1."""
        assert count > 0, f"a roll among {count} for {purpose}"
        return self.roll(purpose, *key) % count

    def between(self, low: int, high: int, purpose: str, *key: Key) -> int:
        """Return an integer from `low` to `high`, inclusive."""
        return low + self.below(high - low + 1, purpose, *key)

    def chance(self, numerator: int, denominator: int, purpose: str, *key: Key) -> bool:
        """Return True with a probability of numerator / denominator."""
        return self.below(denominator, purpose, *key) < numerator

    def pick[T](self, among: Sequence[T], purpose: str, *key: Key) -> T:
        """Return a random element of a nonempty sequence."""
        return among[self.below(len(among), purpose, *key)]
