"""Notes about the images that a write introduces, if the lab only assumes that they exist."""

from simulation.containers.images.catalog import ImageCatalog
from simulation.kernel.messages import record
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Write
from simulation.kubectl.printers.ignored_fields import find_pod_spec


def image_notes(images: ImageCatalog, write: Write, stored: AnyObject) -> list[str]:
    """Return a note for each assumed image that a committed write put into an object."""
    if write.verb not in ("create", "update", "patch"):
        return []
    before = _images_of(write.object) if write.verb == "patch" else set()
    notes = map(images.existence_note, sorted(_images_of(stored) - before))
    return [record(note) for note in notes if note]


def _images_of(obj: AnyObject) -> set[str]:
    found = find_pod_spec(obj)
    if found is None:
        return set()
    _, spec = found
    containers = (*spec.init_containers, *spec.containers, *spec.ephemeral)
    return {each.image for each in containers}
