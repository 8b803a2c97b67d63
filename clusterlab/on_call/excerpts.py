"""Shortens a line's output for storage, without losing its clues."""

from clusterlab.on_call import limits

Spans = dict[str, tuple[int, int]]
GAP = "…\n"
CONTEXT = 200
"""Characters that are kept on each side of a clue."""


def shorten(output: str, clues: Spans) -> tuple[str, Spans]:
    """Return both ends of an output and the text around its clues, and where the clues are now."""
    length_max = limits.STORED_OUTPUT_CHARACTERS_MAX
    clues = {name: (start, min(end, start + length_max)) for name, (start, end) in clues.items()}
    lines, count = output.splitlines(keepends=True), limits.STORED_OUTPUT_LINES
    head, tail = (min(sum(map(len, part)), length_max) for part in (lines[:count], lines[-count:]))
    ranges = [(0, head), (len(output) - tail, len(output))]
    ranges += [_widen(output, *span) for span in clues.values()]
    text, end, moved = "", 0, dict(clues)
    for start, stop in sorted(ranges):
        if start > end:
            text += GAP if text.endswith("\n") else f"\n{GAP}"
        start, end = max(start, end), max(stop, end)
        shift = len(text) - start
        moved |= {
            name: (a + shift, b + shift) for name, (a, b) in clues.items() if start <= a < end
        }
        text += output[start:end]
    return text, moved


def _widen(output: str, start: int, end: int) -> tuple[int, int]:
    """Add some context to a span, in whole lines if they're short enough."""
    first, last = max(0, start - CONTEXT), min(len(output), end + CONTEXT)
    return output.find("\n", first, start) + 1 or first, output.rfind("\n", end, last) + 1 or last
