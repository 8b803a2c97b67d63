"""Reads the kubectl lines in lines.txt, with their expected outcomes."""

from pathlib import Path

WORKS, ERROR, ELSEWHERE = "works", "error", "elsewhere"


def _lines() -> list[tuple[str, str, str]]:
    """Return (answer, line, first line of the error)."""
    found: list[tuple[str, str, str]] = []
    answer = ""
    for line in (
        (Path(__file__).parents[2] / "simulation/kubectl/lines.txt").read_text().splitlines()
    ):
        if line.startswith("== "):
            words = {"it works": WORKS, "kubectl's own": ERROR, "not simulated": ELSEWHERE}
            answer = next(each for start, each in words.items() if line[3:].startswith(start))
        elif line.startswith("    "):
            found[-1] = (*found[-1][:2], line.strip())
        elif line and not line.startswith("#"):
            found.append((answer, line, ""))
    return found


LINES = _lines()
