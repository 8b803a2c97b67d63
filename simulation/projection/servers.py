"""Rows for servers without an orchestrator: what runs on them and what is on their disks.

Everything is the actual state, except for a container's state, which is what its engine would report.
"""

from typing import Any

from simulation.containers import dockerfile, engine, published_ports, virtual_machines
from simulation.containers.docker_container import base_profile_of, exec_context_of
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
    """Return the tables that only such a lab has. `files` has each file's version."""
    stores = {name: engine.engine_of(world.machines[name]) for name in world.servers()}
    found = image_tables(world, stores, world.outside.files)
    return {
        "server": {
            name: _server(world, world.machines[name], store) for name, store in stores.items()
        },
        "vm": _virtual(world),
        "container": {
            f"{name}/{each.spec.name}": _container(world, world.machines[name], each)
            for name, store in stores.items()
            for each in store.containers.values()
        },
        **found,
        "file": {
            name: row | {"version": files[name]["version"]} for name, row in found["file"].items()
        },
    }


def image_tables(
    world: World, stores: dict[str, EngineState], texts: dict[str, str]
) -> dict[str, Rows]:
    """Return the tables that follow an image from its files to the registry. `stores` is by machine."""
    builds = [store.works["build"] for store in stores.values() if "build" in store.works]
    built = max(builds, key=lambda work: work.since, default=None)
    found: dict[str, Rows] = {
        "image": {},
        "layer": {},
        "work": {},
        "registry": {name: _pushed(name, each) for name, each in world.outside.pushed.items()},
        "file": {name: _file(name, text, built) for name, text in texts.items()},
    }
    for name, store in stores.items():
        for image in store.images.values():
            found["image"][f"{name}/{image.id[:SHORT_ID_LENGTH]}"] = _image(name, store, image)
        for layer in disk.stored_layers(store).values():
            users = [i.id[:SHORT_ID_LENGTH] for i in store.images.values() if layer in i.layers]
            found["layer"][f"{name}/{layer.id[:SHORT_ID_LENGTH]}"] = {
                "server": name,
                **_layer(layer),
                "images": users,
            }
        for kind, work in store.works.items():
            found["work"][f"{name}/{kind}"] = {"server": name, "kind": kind, **_work(work)}
    return found


def _server(world: World, machine: Machine, store: EngineState) -> Row:
    filling = store.filling
    return {
        "memory": machine.memory,
        "system": SYSTEM_MEMORY,
        "kernel": KERNEL,
        "free": max(0, memory.free_bytes(machine)) if machine.is_on else machine.memory,
        "disk": disk.used_bytes(store),
        "running": sum(
            engine.process_of(machine, e) is not None for e in store.containers.values()
        ),
        "context": world.outside.context == machine.name,
        "filling": filling
        and {"image": filling.image, "number": filling.number, "full": filling.is_full},
    }


def _virtual(world: World) -> Rows:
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
            "app": _word(machine.program),
            "memory": machine.memory,
            "system": machine.memory - program,
            "program": program,
            "slot": slots[machine.host],
            "state": "running" if machine.is_on else machine.power,
            "ready_at": machine.ready_at if machine.power == BOOTING else None,
            "serves": virtual_machines.is_serving(world, machine),
        }
    return rows


def _word(image: str) -> str:
    """Return the word for a tile: the last part of an image's name."""
    reference = parse_reference(image)
    return reference.path.rpartition("/")[2] if reference is not None else image


def _container(world: World, machine: Machine, each: Container) -> Row:
    process = engine.process_of(machine, each)
    image = engine.image_of(machine, each)
    return {
        "server": machine.name,
        "name": each.spec.name,
        "app": _word(each.spec.image),
        "id": each.id[:SHORT_ID_LENGTH],
        "image": each.spec.image,
        "image_id": each.image[:SHORT_ID_LENGTH],
        "layers": [layer.id[:SHORT_ID_LENGTH] for layer in image.layers],
        "state": each.state,
        "alive": process is not None,
        "serves": published_ports.is_container_serving(world, machine, each),
        "slot": each.slot,
        "memory": process.memory if process is not None else 0,
        "takes": _takes(world, machine, each),
        "limit": each.spec.memory,
        "ports": [list(pair) for pair in each.spec.ports],
        "created": each.created,
        "started": each.started,
        "finished": each.finished,
        "exit_code": each.exit_code,
        "oom": each.out_of_memory,
        "restarts": each.restarts,
        "restart_policy": each.spec.restart,
        "own": sorted(path for path, text in each.files.items() if text is not None),
        "libraries": _libraries(world, machine, each),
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


def _takes(world: World, machine: Machine, each: Container) -> int:
    """Return what a container takes, or took while its server was on: the place that it keeps."""
    process = engine.process_of(machine, each)
    if process is not None:
        return process.memory
    return process_model_of(world, machine, each).memory if each.runs else 0


def _image(server: str, store: EngineState, each: Image) -> Row:
    names = [name for name, id in sorted(store.tags.items()) if id == each.id]
    return {
        "server": server,
        "id": each.id[:SHORT_ID_LENGTH],
        "names": [called(name) for name in names],
        "size": each.size,
        "created": each.created,
        "layers": [layer.id[:SHORT_ID_LENGTH] for layer in each.layers],
        "containers": sum(one.image == each.id for one in store.containers.values()),
    }


def called(name: str) -> str:
    """Return a full name as people say it."""
    return name.removeprefix("docker.io/").removeprefix("library/")


def _layer(layer: Layer) -> Row:
    return {
        "id": layer.id[:SHORT_ID_LENGTH],
        "label": layer.label,
        "size": layer.size,
        "base": layer.base,
    }


def _pushed(name: str, each: Image) -> Row:
    layers = [_layer(layer) for layer in each.layers]
    return {"name": called(name), "id": each.id[:SHORT_ID_LENGTH], "layers": layers}


def _work(work: ImageOperation) -> Row:
    return {
        "image": work.image,
        "since": work.since,
        "until": work.until,
        "done": work.is_done,
        "failed": work.has_failed,
        "layers": [
            {**_layer(each.layer), "state": each.state, "line": each.line} for each in work.layers
        ],
    }


def _file(name: str, text: str, built: ImageOperation | None) -> Row:
    if name.rpartition("/")[2] != "Dockerfile":
        return {"text": text}
    made = (
        {each.line: each.layer.id[:SHORT_ID_LENGTH] for each in built.layers}
        if built is not None
        else {}
    )
    try:
        read = dockerfile.parse_dockerfile(text)
    except dockerfile.DockerfileError:
        return {"text": text, "lines": []}
    lines = [{"line": e.line, "text": e.text, "layer": made.get(e.line, "")} for e in read]
    return {"text": text, "lines": lines}
