"""Read-only image commands: images and history."""

from simulation.containers.docker_container import engine_of
from simulation.containers.infrastructure import Infrastructure
from simulation.docker import formatter
from simulation.docker.lookup import get_image, get_server, repo_tags, truncate_id
from simulation.docker.parser import ParsedCommand
from simulation.kernel.globs import fnmatchcase
from simulation.machines.engine_state import HistoryEntry, Image
from simulation.machines.machine import Machine


def list_images(infra: Infrastructure, call: ParsedCommand) -> str:
    """List images, with one row for each tag."""
    machine = get_server(infra, call)
    images = sorted(engine_of(machine).images.values(), key=lambda each: each.created, reverse=True)
    rows = [row for image in images for row in _image_rows(infra, machine, call, image)]
    rows = [row for row in rows if _matches_filters(call, row)]
    if call.bool_flag("quiet"):
        return "".join(f"{row['ID']}\n" for row in rows)
    if call.flag("format") not in ("", "table"):
        return formatter.format_list(
            call.flag("format"), rows, IMAGE_HEADERS, "formatter.imageContext"
        )
    columns = [
        "Repository",
        "Tag",
        *(["Digest"] if call.bool_flag("digests") else []),
        "ID",
        "CreatedSince",
        "Size",
    ]
    return formatter.render_table(
        [[row[name] for name in columns] for row in (IMAGE_HEADERS, *rows)]
    )


IMAGE_HEADERS = {
    "Repository": "REPOSITORY", "Tag": "TAG", "Digest": "DIGEST", "ID": "IMAGE ID",
    "CreatedSince": "CREATED", "CreatedAt": "CREATED AT", "Size": "SIZE", "Containers": "CONTAINERS",
    "SharedSize": "SHARED SIZE", "UniqueSize": "UNIQUE SIZE", "VirtualSize": "VIRTUAL SIZE",
}  # fmt: skip


def _image_rows(
    infra: Infrastructure, machine: Machine, call: ParsedCommand, image: Image
) -> list[dict[str, str]]:
    names = repo_tags(machine, image) or ["<none>:<none>"]
    return [
        {
            "Repository": name.rpartition(":")[0],
            "Tag": name.rpartition(":")[2],
            "Digest": f"sha256:{image.digest}" if call.bool_flag("digests") else "<none>",
            "ID": f"sha256:{image.id}" if call.bool_flag("no-trunc") else truncate_id(image.id),
            "CreatedSince": f"{formatter.human_duration(infra.now - image.created)} ago",
            "CreatedAt": formatter.format_date(infra.calendar, image.created),
            "Size": formatter.human_size(image.size),
            "VirtualSize": formatter.human_size(image.size, 4),
            **dict.fromkeys(("Containers", "SharedSize", "UniqueSize"), "N/A"),
        }
        for name in names
    ]


def _matches_filters(call: ParsedCommand, row: dict[str, str]) -> bool:
    reference = call.args[0] if call.args else ""
    if "/" in reference.rpartition(":")[2]:
        # Any colon belongs to the registry's port.
        repository, tag = reference, ""
    else:
        repository, _, tag = reference.partition(":")
    if reference and not (fnmatchcase(row["Repository"], repository) and tag in ("", row["Tag"])):
        return False
    for text in call.flag_values("filter"):
        name, _, value = text.partition("=")
        is_dangling = row["Repository"] == "<none>"
        wants_dangling = value in ("true", "1")
        if name == "dangling" and is_dangling != wants_dangling:
            return False
        if name == "reference" and not fnmatchcase(
            f"{row['Repository']}:{row['Tag']}", value if ":" in value else f"{value}:*"
        ):
            return False
    return True


def image_history(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print an image's history, newest first."""
    machine = get_server(infra, call)
    image = get_image(machine, call.args[0])
    rows = [_step_row(infra, call, step) for step in reversed(image.steps)]
    rows[0]["ID"] = f"sha256:{image.id}" if call.bool_flag("no-trunc") else truncate_id(image.id)
    if call.bool_flag("quiet"):
        return "".join(f"{row['ID']}\n" for row in rows)
    if call.flag("format") not in ("", "table"):
        return formatter.format_list(
            call.flag("format"), rows, STEP_HEADERS, "formatter.historyContext"
        )
    is_raw = "human" in call.flags and not call.bool_flag("human")
    columns = ["ID", "CreatedAt" if is_raw else "CreatedSince", "CreatedBy", "Size", "Comment"]
    return formatter.render_table(
        [[row[name] for name in columns] for row in (STEP_HEADERS, *rows)]
    )


STEP_HEADERS = {
    "ID": "IMAGE", "CreatedSince": "CREATED", "CreatedAt": "CREATED AT", "CreatedBy": "CREATED BY",
    "Size": "SIZE", "Comment": "COMMENT",
}  # fmt: skip


def _step_row(infra: Infrastructure, call: ParsedCommand, step: HistoryEntry) -> dict[str, str]:
    size = step.layer.size if step.layer else 0
    is_raw = "human" in call.flags and not call.bool_flag("human")
    return {
        "ID": "<missing>",
        "CreatedSince": f"{formatter.human_duration(infra.now - step.at)} ago",
        "CreatedAt": infra.calendar.rfc3339(step.at),
        "CreatedBy": step.created_by
        if call.bool_flag("no-trunc")
        else formatter.ellipsize(step.created_by, 45),
        "Size": str(size) if is_raw else formatter.human_size(size),
        "Comment": step.comment,
    }
