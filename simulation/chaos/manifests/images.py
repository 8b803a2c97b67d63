"""Assumes that an image exists unless the lab knows that it doesn't."""

from difflib import get_close_matches

from simulation.chaos.manifests.objects import containers_of
from simulation.containers.images import availability
from simulation.containers.images.index import built_in_index
from simulation.containers.images.profiles import Reference, parse_reference
from simulation.kernel.records import Json

ANY_DIGEST = f"@sha256:{'0' * 64}"
"""A runtime ignores the tag of an image that has a digest, and the lab still knows what the image does."""
TYPO_SIMILARITY = 0.8


def assume_images(objects: list[Json], assumed: set[str]) -> list[Json]:
    """Return catalog entries for the images that only the user's own cluster can pull, and add them to `assumed`."""
    names: set[str] = set()
    for container in (each for obj in objects for each in containers_of(obj)):
        image = container.get("image")
        if not isinstance(image, str) or not (reference := parse_reference(image)):
            continue
        found = availability.look_up(reference, built_in_index())
        if container.get("imagePullPolicy") == "Never":
            container["imagePullPolicy"] = "IfNotPresent"
        if found.guess and found.guess.key == "tag-assumed-missing":
            container["image"] = image + ANY_DIGEST
        elif name := _private_name(reference, found.problem):
            names.add(name)
        else:
            continue
        assumed.add(image)
    return [{"name": each, "assumed": True} for each in sorted(names)]


def _private_name(reference: Reference, problem: str) -> str:
    if availability.look_up_host(reference.registry, built_in_index()).problem:
        return "" if reference.registry.endswith(".invalid") else f"{reference.registry}/*"
    name = reference.path.removeprefix("library/")
    is_typo = get_close_matches(name, availability.OFFICIAL_NAMES, cutoff=TYPO_SIMILARITY)
    is_local = problem == availability.NO_REPOSITORY and name != reference.path and not is_typo
    return reference.repository if is_local else ""
