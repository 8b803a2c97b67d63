"""Image transfer and tagging: pull and push (layer by layer), tag, rmi and image prune."""

import msgspec

from simulation.containers import published_ports, registry
from simulation.containers.images.availability import NO_HOST, NO_REPOSITORY, REFUSED
from simulation.containers.images.profiles import Reference
from simulation.containers.images.pushed import UNPACKED_PERCENT
from simulation.containers.registry import familiar_name
from simulation.docker.commands.run_options import run_error
from simulation.docker.invocation import PROGRESS, Task
from simulation.docker.lookup import (
    find_image,
    get_image,
    repo_tags,
    require_reference,
    truncate_id,
)
from simulation.docker.parser import DockerError, not_simulated_error
from simulation.kernel.messages import message, phrase, record
from simulation.kernel.units import MILLISECOND, SECOND, Duration
from simulation.machines import disk
from simulation.machines.engine_state import Image, ImageOperation, Layer, LayerProgress
from simulation.machines.links import INTERNET
from simulation.shell.streams import STDERR, STDOUT

BANDWIDTH = 25 * 1024 * 1024
"""Bytes a second between a server and a registry; packed, as layers travel."""
LOOKUP_TIME: Duration = 400 * MILLISECOND
"""Asking a registry for a manifest."""
LAYER_LEAST: Duration = 30 * MILLISECOND
LOSES_PATIENCE: Duration = 15 * SECOND
"""net/http: request canceled while waiting for connection."""
MANIFEST_BYTES = 1_780


def transfer_time(layer: Layer) -> Duration:
    """Return how long it takes to transfer a layer between a server and a registry."""
    packed = layer.size * 100 // UNPACKED_PERCENT
    return LAYER_LEAST + packed * SECOND // BANDWIDTH


def _is_online(task: Task) -> bool:
    return task.room.links.both_ways(task.machine.name, INTERNET)


# --- pull


def pull(task: Task, ref: str) -> Duration:
    """Pull the layers of an image that the server is missing."""
    wanted = require_reference(ref)
    work = task.invocation.work
    if work is None:
        return _ask(task, wanted)
    found = registry.resolve_image(task.room, wanted)
    if found is None or not work.layers:
        return _begin(task, wanted, found, work)
    return _go_on(task, wanted, found, work)


def _ask(task: Task, wanted: Reference) -> Duration:
    """Ask the registry for the manifest; that takes a moment."""
    until = task.room.now + (LOOKUP_TIME if _is_online(task) else LOSES_PATIENCE)
    task.show("pull", ImageOperation(familiar_name(wanted), task.room.now, until=until))
    return task.again(until - task.room.now)


def _begin(task: Task, wanted: Reference, found: Image | None, work: ImageOperation) -> Duration:
    if found is None or not _is_online(task):
        task.show("pull", msgspec.structs.replace(work, is_done=True, has_failed=True))
        raise _refused(task, wanted)
    if task.call.verb == "pull" and ":" not in task.call.args[0].rpartition("/")[2] and wanted.tag:
        _tell(task, "Using default tag: latest")
    if wanted.tag:
        _tell(task, f"{wanted.tag}: Pulling from {wanted.path}")
    layers = disk.plan_pull(task.engine, found)
    for each in layers if found.id not in task.engine.images else ():
        if each.state == "exists":
            _tell(task, f"{truncate_id(each.layer.id)}: Already exists")
    return _next(task, wanted, found, msgspec.structs.replace(work, layers=layers))


def _go_on(task: Task, wanted: Reference, found: Image, work: ImageOperation) -> Duration:
    if task.room.now < work.until:
        return task.again(work.until - task.room.now)
    place = next(n for n, each in enumerate(work.layers) if each.state == "moving")
    _tell(task, f"{truncate_id(work.layers[place].layer.id)}: Pull complete")
    layers = disk.with_layer_state(work.layers, place, "done")
    return _next(task, wanted, found, msgspec.structs.replace(work, layers=layers))


def _next(task: Task, wanted: Reference, found: Image, work: ImageOperation) -> Duration:
    """Fetch the next layer, or say that all are there."""
    place = next((n for n, each in enumerate(work.layers) if each.state == "waiting"), None)
    if place is not None:
        until = task.room.now + transfer_time(work.layers[place].layer)
        layers = disk.with_layer_state(work.layers, place, "moving")
        task.show("pull", msgspec.structs.replace(work, layers=layers, until=until))
        return task.again(until - task.room.now)
    is_new = task.engine.tags.get(wanted.name) != found.id
    disk.store_image(task.engine, wanted.name, found)
    task.show("pull", msgspec.structs.replace(work, until=task.room.now, is_done=True))
    _tell(task, f"Digest: sha256:{found.digest}")
    state = "Downloaded newer image for" if is_new else "Image is up to date for"
    _tell(task, f"Status: {state} {familiar_name(wanted)}")
    if task.call.verb == "pull":
        task.say(wanted.name)
    note_pull(task, wanted)
    return 0


def note_pull(task: Task, reference: Reference) -> None:
    """Remember a pulled image, and say so if the lab only assumes that it exists."""
    task.room.images.remember_pull(reference)
    if note := task.room.images.existence_note(reference.name):
        task.say(record(note), STDERR)


def _tell(task: Task, text: str) -> None:
    """Print progress. During `docker run`, it is printed separately from the container's output."""
    if not task.call.on("quiet"):
        task.say(text, STDOUT if task.call.verb in ("pull", "push") else PROGRESS)


def _refused(task: Task, wanted: Reference) -> DockerError:
    text = pull_error_message(task, wanted)
    return run_error(task.call, f"Error response from daemon: {text}")


def pull_error_message(task: Task, wanted: Reference) -> str:
    """Return the engine's error for an image that can't be pulled, with a note if it's a guess."""
    host = "registry-1.docker.io" if wanted.registry == "docker.io" else wanted.registry
    request = f'Get "https://{host}/v2/"'
    if not _is_online(task):
        late = "request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)"
        return f"{request}: net/http: {late}"
    name, _, port = host.partition(":")
    is_local = published_ports.is_localhost(name) and port.isdecimal()
    if is_local and published_ports.behind(task.machine, int(port[:6])):
        return not_simulated_error(phrase("registry-in-container"), "shop.local/NAME").text
    found = task.room.images.look_up(wanted)
    error = {
        NO_HOST: f"{request}: dial tcp: lookup {host}: no such host",
        REFUSED: f"{request}: dial tcp {host}: connect: connection refused",
        NO_REPOSITORY: f"pull access denied for {_repository(wanted)}, repository does not exist or may require "
        "'docker login': denied: requested access to the resource is denied",
    }.get(
        found.problem,
        f"manifest for {familiar_name(wanted)} not found: manifest unknown: manifest unknown",
    )
    return f"{error}\n{record(found.guess)}" if found.guess else error


# --- push


def push(task: Task, ref: str) -> Duration:
    """Send a registry the layers that it has not."""
    wanted, work = require_reference(ref), task.invocation.work
    found = find_image(task.machine, ref)
    if found is None or wanted.name not in task.engine.tags:
        raise DockerError(f"An image does not exist locally with the tag: {_repository(wanted)}")
    if work is None:
        return _offer(task, wanted, found)
    if task.room.now < work.until:
        return task.again(work.until - task.room.now)
    place = next((n for n, each in enumerate(work.layers) if each.state == "moving"), None)
    if place is not None:
        _tell(task, f"{truncate_id(work.layers[place].layer.id)}: Pushed")
        work = msgspec.structs.replace(
            work, layers=disk.with_layer_state(work.layers, place, "done")
        )
    return _send(task, wanted, found, work)


def _repository(wanted: Reference) -> str:
    return wanted.repository.removeprefix("docker.io/").removeprefix("library/")


def _offer(task: Task, wanted: Reference, found: Image) -> Duration:
    full = f"{wanted.registry}/{wanted.path}"
    _tell(task, f"The push refers to repository [{full}]")
    if not _is_online(task) or task.room.images.look_up_host(wanted.registry).problem:
        raise DockerError(pull_error_message(task, wanted))
    if wanted.path.startswith("library/"):
        # Official images are Docker's own: who pushes `shop` means that place and may not.
        hint = message("push-needs-user", image=familiar_name(wanted))
        raise DockerError(f"denied: requested access to the resource is denied\n{hint}")
    layers = tuple(
        LayerProgress(
            each, "exists" if registry.has_layer(task.room, wanted.registry, each) else "waiting"
        )
        for each in found.layers
    )
    for each in reversed(layers):
        if each.state == "exists":
            _tell(task, f"{truncate_id(each.layer.id)}: Layer already exists")
    until = task.room.now + LOOKUP_TIME
    task.show("push", ImageOperation(familiar_name(wanted), task.room.now, layers, until))
    return task.again(LOOKUP_TIME)


def _send(task: Task, wanted: Reference, found: Image, work: ImageOperation) -> Duration:
    place = next((n for n, each in enumerate(work.layers) if each.state == "waiting"), None)
    if place is not None:
        until = task.room.now + transfer_time(work.layers[place].layer)
        layers = disk.with_layer_state(work.layers, place, "moving")
        task.show("push", msgspec.structs.replace(work, layers=layers, until=until))
        return task.again(until - task.room.now)
    registry.push_image(task.room, wanted, found)
    task.show("push", msgspec.structs.replace(work, until=task.room.now, is_done=True))
    _tell(task, f"{wanted.tag}: digest: sha256:{found.digest} size: {MANIFEST_BYTES}")
    if task.call.on("quiet"):
        task.say(wanted.name)
    return 0


# --- names


def tag(task: Task, source: str, target: str) -> Duration:
    """Give an image one more name."""
    found, wanted = get_image(task.machine, source), require_reference(target)
    if wanted.digest:
        raise DockerError("refusing to create a tag with a digest reference")
    disk.store_image(task.engine, wanted.name, found)
    return 0


def remove_image(task: Task, ref: str) -> Duration:
    """Untag an image. Removing its last tag also deletes the image and its unshared layers."""
    found, wanted = get_image(task.machine, ref), require_reference(ref)
    names = [name for name, id in task.engine.tags.items() if id == found.id]
    by_id = wanted.name not in names
    users = [each for each in task.engine.containers.values() if each.image == found.id]
    is_last = by_id or len(names) <= 1
    if by_id and len(names) > 1 and not task.call.on("force"):
        raise DockerError(
            f"Error response from daemon: conflict: unable to delete {truncate_id(found.id)} (must be forced) - "
            "image is referenced in multiple repositories"
        )
    if users and is_last and (any(each.runs for each in users) or not task.call.on("force")):
        raise _in_use(ref, found, users[0].id, any(each.runs for each in users), by_id)
    for name in names if by_id else [wanted.name]:
        del task.engine.tags[name]
        task.say(f"Untagged: {familiar_name(require_reference(name))}")
    if is_last and not users:
        drop(task, found)
    return 0


def _in_use(ref: str, found: Image, user: str, runs: bool, by_id: bool) -> DockerError:
    if by_id and runs:
        why = f"unable to delete {truncate_id(found.id)} (cannot be forced) - image is being used by running container {truncate_id(user)}"
    elif by_id:
        why = f"unable to delete {truncate_id(found.id)} (must be forced) - image is being used by stopped container {truncate_id(user)}"
    else:
        why = (
            f'unable to remove repository reference "{ref}" (must force) - container {truncate_id(user)} is using '
            f"its referenced image {truncate_id(found.id)}"
        )
    return DockerError(f"Error response from daemon: conflict: {why}")


def drop(task: Task, found: Image) -> None:
    """Remove an image from the disk, with the layers that no other image has."""
    del task.engine.images[found.id]
    left = disk.stored_layers(task.engine)
    task.say(f"Deleted: sha256:{found.id}")
    for layer in reversed(found.layers):
        if layer.id not in left:
            task.say(f"Deleted: sha256:{layer.id}")


def prune_images(task: Task) -> Duration:
    """Remove images that no name and no container means; with --all also those that only a name means."""
    used = {each.image for each in task.engine.containers.values()}
    before = disk.used_bytes(task.engine)
    for found in list(task.engine.images.values()):
        if found.id in used or (repo_tags(task.machine, found) and not task.call.on("all")):
            continue
        for name in [name for name, id in task.engine.tags.items() if id == found.id]:
            del task.engine.tags[name]
            task.say(f"untagged: {familiar_name(require_reference(name))}")
        drop(task, found)
    task.invocation.reclaimed += before - disk.used_bytes(task.engine)
    return 0
