"""Rows for servers without an orchestrator: what runs on them and what is on their disks.

Everything is the actual state, except for a container's state, which is what its engine would report.
"""

from typing import Any

from simulation.containers import dockerfile, published_ports, virtual_machines
from simulation.containers.docker_container import (
    base_profile_of,
    engine_of,
    exec_context_of,
    image_of,
    process_of,
)
from simulation.containers.exec_commands import KERNEL
from simulation.containers.images.profiles import parse_reference
from simulation.containers.process_model import process_model_of
from simulation.kube.world import World
from simulation.machines import disk, memory
from simulation.machines.engine_state import (
    SHORT_ID_LENGTH,
    Container,
    EngineState,
    Image,
    ImageOperation,
    Layer,
)
from simulation.machines.machine import BOOTING, SYSTEM_MEMORY, VIRTUAL, Machine

Row = dict[str, Any]
Rows = dict[str, Row]
SHOWN_VERSION_LENGTH = 12
REQUIREMENTS = "/app/requirements.txt"
LIBRARIES = "/libraries"
"""An image entry can pin versions in REQUIREMENTS. Each file in this folder holds a library's installed version."""


def server_tables(world: World, files: Rows) -> dict[str, Rows]:
    """Return the tables that only a Docker lab has. `files` has each file's version."""
    stores = {name: engine_of(world.machines[name]) for name in world.servers()}
    tables = image_tables(world, stores, world.outside.files)
    return {
        "server": {
            name: _server_row(world, world.machines[name], store) for name, store in stores.items()
        },
        "vm": _vm_rows(world),
        "container": {
            f"{name}/{each.spec.name}": _container_row(world, world.machines[name], each)
            for name, store in stores.items()
            for each in store.containers.values()
        },
        **tables,
        "file": {
            name: row | {"version": files[name]["version"]} for name, row in tables["file"].items()
        },
    }


def image_tables(
    world: World, stores: dict[str, EngineState], texts: dict[str, str]
) -> dict[str, Rows]:
    """Return the tables that follow an image from its files to the registry. `stores` is by machine."""
    builds = [store.operations["build"] for store in stores.values() if "build" in store.operations]
    latest_build = max(builds, key=lambda work: work.since, default=None)
    tables: dict[str, Rows] = {
        "image": {},
        "layer": {},
        "work": {},
        "registry": {
            name: _registry_row(name, each) for name, each in world.outside.pushed.items()
        },
        "file": {name: _file_row(name, text, latest_build) for name, text in texts.items()},
    }
    for name, store in stores.items():
        for image in store.images.values():
            tables["image"][f"{name}/{image.id[:SHORT_ID_LENGTH]}"] = _image_row(name, store, image)
        for layer in disk.stored_layers(store).values():
            image_ids = [i.id[:SHORT_ID_LENGTH] for i in store.images.values() if layer in i.layers]
            tables["layer"][f"{name}/{layer.id[:SHORT_ID_LENGTH]}"] = {
                "server": name,
                **layer_row(layer),
                "images": image_ids,
            }
        for kind, work in store.operations.items():
            tables["work"][f"{name}/{kind}"] = {
                "server": name,
                "kind": kind,
                **_operation_row(work),
            }
    return tables


def _server_row(world: World, machine: Machine, store: EngineState) -> Row:
    filling = store.filling
    return {
        "memory": machine.memory,
        "system": SYSTEM_MEMORY,
        "kernel": KERNEL,
        "free": max(0, memory.free_bytes(machine)) if machine.is_on else machine.memory,
        "disk": disk.used_bytes(store),
        "running": sum(process_of(machine, e) is not None for e in store.containers.values()),
        "context": world.outside.context == machine.name,
        "filling": filling
        and {"image": filling.image, "number": filling.number, "full": filling.is_full},
    }


def _vm_rows(world: World) -> Rows:
    rows: Rows = {}
    slots: dict[str, int] = {}
    for name, machine in world.machines.items():
        if machine.role != VIRTUAL:
            continue
        slots[machine.host] = slots.get(machine.host, -1) + 1
        program = world.images.profile(machine.program).memory
        rows[name] = {
            "host": machine.host,
            "image": machine.program,
            "app": _tile_label(machine.program),
            "memory": machine.memory,
            "system": machine.memory - program,
            "program": program,
            "slot": slots[machine.host],
            "state": "running" if machine.is_on else machine.power,
            "ready_at": machine.ready_at if machine.power == BOOTING else None,
            "serves": virtual_machines.is_serving(world, machine),
        }
    return rows


def _tile_label(image: str) -> str:
    """Return a tile's label: the last part of an image's name."""
    reference = parse_reference(image)
    return reference.path.rpartition("/")[2] if reference is not None else image


def _container_row(world: World, machine: Machine, container: Container) -> Row:
    process = process_of(machine, container)
    image = image_of(machine, container)
    return {
        "server": machine.name,
        "name": container.spec.name,
        "app": _tile_label(container.spec.image),
        "id": container.id[:SHORT_ID_LENGTH],
        "image": container.spec.image,
        "image_id": container.image[:SHORT_ID_LENGTH],
        "layers": [layer.id[:SHORT_ID_LENGTH] for layer in image.layers],
        "state": container.state,
        "alive": process is not None,
        "serves": published_ports.is_container_serving(world, machine, container),
        "slot": container.slot,
        "memory": process.memory if process is not None else 0,
        "takes": _memory_footprint(world, machine, container),
        "limit": container.spec.memory,
        "ports": [list(pair) for pair in container.spec.ports],
        "created": container.created,
        "started": container.started,
        "finished": container.finished,
        "exit_code": container.exit_code,
        "oom": container.out_of_memory,
        "restarts": container.restarts,
        "restart_policy": container.spec.restart,
        "own": sorted(path for path, text in container.files.items() if text is not None),
        "libraries": _libraries(world, machine, container),
    }


def _libraries(world: World, machine: Machine, container: Container) -> list[Row]:
    """Return the library versions that a container's app requires, and the ones that it finds."""
    requirements = base_profile_of(world, machine, container).files.get(REQUIREMENTS)
    if not requirements:
        return []
    files = exec_context_of(world, machine, container).files
    is_shared = any(root == LIBRARIES for _, root in container.spec.volumes)
    return [
        {
            "name": name,
            "required": version,
            "found": files.get(f"{LIBRARIES}/{name}", "").strip()[:SHOWN_VERSION_LENGTH],
            "is_shared": is_shared,
        }
        for name, _, version in (line.partition("==") for line in requirements.split())
    ]


def _memory_footprint(world: World, machine: Machine, container: Container) -> int:
    """Return a container's memory usage.

    If its server is off, return its earlier usage, so that it keeps its size in the diagram.
    """
    process = process_of(machine, container)
    if process is not None:
        return process.memory
    return process_model_of(world, machine, container).memory if container.is_running else 0


def _image_row(server: str, store: EngineState, image: Image) -> Row:
    names = [name for name, id in sorted(store.tags.items()) if id == image.id]
    return {
        "server": server,
        "id": image.id[:SHORT_ID_LENGTH],
        "names": [familiar_name(name) for name in names],
        "size": image.size,
        "created": image.created,
        "layers": [layer.id[:SHORT_ID_LENGTH] for layer in image.layers],
        "containers": sum(container.image == image.id for container in store.containers.values()),
    }


def familiar_name(name: str) -> str:
    """Return an image name without the default registry and namespace, as Docker prints it."""
    return name.removeprefix("docker.io/").removeprefix("library/")


def layer_row(layer: Layer) -> Row:
    """Return a layer as the page draws it."""
    return {
        "id": layer.id[:SHORT_ID_LENGTH],
        "label": layer.label,
        "size": layer.size,
        "base": layer.base,
    }


def _registry_row(name: str, image: Image) -> Row:
    layers = [layer_row(layer) for layer in image.layers]
    return {"name": familiar_name(name), "id": image.id[:SHORT_ID_LENGTH], "layers": layers}


def _operation_row(work: ImageOperation) -> Row:
    return {
        "image": work.image,
        "since": work.since,
        "until": work.until,
        "done": work.is_done,
        "failed": work.has_failed,
        "layers": [
            {**layer_row(each.layer), "state": each.state, "line": each.line}
            for each in work.layers
        ],
    }


def _file_row(name: str, text: str, latest_build: ImageOperation | None) -> Row:
    if name.rpartition("/")[2] != "Dockerfile":
        return {"text": text}
    layer_by_line = (
        {each.line: each.layer.id[:SHORT_ID_LENGTH] for each in latest_build.layers}
        if latest_build is not None
        else {}
    )
    try:
        instructions = dockerfile.parse_dockerfile(text)
    except dockerfile.DockerfileError:
        return {"text": text, "lines": []}
    lines = [
        {"line": e.line, "text": e.text, "layer": layer_by_line.get(e.line, "")}
        for e in instructions
    ]
    return {"text": text, "lines": lines}
