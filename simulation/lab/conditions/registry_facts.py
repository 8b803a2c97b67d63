"""Facts that conditions can read about image registries."""

from collections.abc import Callable
from typing import Any

from simulation.containers.images import pushed
from simulation.containers.images.profiles import parse_reference
from simulation.lab.conditions.fields import Facts


def is_pushed(facts: Facts, image: str) -> bool:
    """Return whether an image with this name was pushed from the lab."""
    reference = parse_reference(image)
    return reference is not None and pushed.find(facts.world.outside, reference) is not None


FUNCTIONS: dict[str, Callable[..., Any]] = {"pushed": is_pushed}
