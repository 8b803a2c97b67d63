"""Where a learner left off. The week, the jobs, tasks and On call build on this app, so they answer a signal."""

from collections.abc import Callable
from datetime import datetime
from typing import NamedTuple

import msgspec
from django.dispatch import Signal

DAY, JOB, LESSON, TASK, ALERT = KINDS = "day", "job", "lesson", "task", "alert"
"""In the order in which they're suggested to a learner who has nothing to continue."""

find_activities = Signal()
"""Sent with the argument "person", which may be None. Each receiver returns a list of Activity."""
find_job_step = Signal()
"""Sent with "person" and a job's "name". A receiver returns its NextStep, or None if they've passed it."""


class NextStep(msgspec.Struct, kw_only=True):
    """What the main button of the home page or of an ending does."""

    kind: str
    title: str
    sentence: str
    label: str
    """The button's text, which makes sense without the title."""
    href: str
    start: str = ""
    """The address that starts it, with a POST of `fields`. If it's empty, `href` continues it."""
    fields: dict[str, str] = {}
    minutes: int = 0
    is_return: bool = False
    """Whether it goes back from the second course to the first."""


class Activity(NamedTuple):
    """Something that a learner has worked on, or could start."""

    kind: str
    at: datetime | None
    """When they last worked on it, if ever."""
    find_step: Callable[[], NextStep | None]
    """Returns how it goes on, or None if it's over. It's only called if nothing more recent goes on."""
    is_glance: bool = False
    """Whether they only looked at it. Any real work comes first, however old."""
