"""Garbage collector settings for the web server and the workers."""

import gc


def collect_less_often(**_: object) -> None:
    """Spend less time on garbage collection: skip the loaded code, and let short-lived objects go first.

    Call this before the imports to speed them up, and again afterward to skip what they loaded.
    """
    gc.freeze()
    gc.set_threshold(20_000, 5, 5)
