"""Seeds the choices of a site that runs in other processes, and that tests take turns with."""

from pathlib import Path
from random import Random

FILE_NAME = "seed"


def seed_site(folder: Path, seed: str) -> None:
    """Make the site in a state folder start its choices over from a seed."""
    (folder / FILE_NAME).write_text(seed, "utf-8")


class SiteRandom(Random):
    """A generator that follows `seed_site`."""

    def __init__(self, folder: Path) -> None:
        super().__init__("")
        self._path, self._seed = folder / FILE_NAME, ""

    def _follow(self) -> None:
        seed = self._path.read_text("utf-8") if self._path.exists() else ""
        if seed != self._seed:
            self._seed = seed
            self.seed(seed)

    def random(self) -> float:
        self._follow()
        return super().random()

    def getrandbits(self, k: int, /) -> int:
        self._follow()
        return super().getrandbits(k)
