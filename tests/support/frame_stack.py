"""Works around a slow path in CPython's frame stack.

CPython keeps frames in 16 KiB chunks, and unmaps a chunk as soon as it's empty. A loop that calls across the end
of a chunk therefore maps, faults and unmaps memory on every call. The frames of pytest and Django put much of the
tested code at that depth. One oversized frame gets a large chunk, and all deeper frames fit in the rest of it.
"""

from collections.abc import Callable

FRAME_SLOTS = 1 << 14
"""Chunk sizes are powers of two, so this leaves almost 128 KiB free."""


def reserve_frame_stack[Function: Callable](function: Function) -> Function:
    """Make room for everything that a function calls. This has no effect on a generator."""
    function.__code__ = function.__code__.replace(co_stacksize=FRAME_SLOTS)
    return function
