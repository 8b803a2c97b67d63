"""COPY and ADD: selects files from the build context, another stage or an image."""

import re
from collections.abc import Mapping, Sequence

from simulation.containers import packages
from simulation.containers.dockerfile import DockerfileError
from simulation.containers.images import contents
from simulation.containers.images.profiles import Profile
from simulation.kernel.budget import charge, charge_each
from simulation.kernel.globs import fnmatchcase
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.shell.coreutils.exec_context import resolve_path

WILDCARD = re.compile(r"[*?\[]")
PYTHON_DIRECTORY = re.compile(r"/lib/python3\.\d+")
"""The lab installs packages in `lib/python3`, whatever the version."""
DOCUMENT_ROOTS = ("/usr/local/apache2/htdocs", "/usr/share/nginx/html", "/var/www/html")
SITE_OUTPUT_DIRECTORY = re.compile(r"/(?:build|dist|out|public|_?site)$")
"""Output directories of common front-end build tools."""


class CopySource(Record):
    """The source of a copy: the build context, a stage or an image."""

    files: Mapping[str, str]
    """The files, by absolute path."""
    profile: Profile | None = None
    """The profile of the source stage or image, which may have more files. None for the build context."""
    not_executable: tuple[str, ...] = ()


class CopyResult(Record):
    """The result of a copy."""

    files: dict[str, str]
    """The copied files, by their paths in the image."""
    notes: tuple[str, ...] = ()
    not_executable: tuple[str, ...] = ()


def without_ignored(context: Mapping[str, str]) -> dict[str, str]:
    """Return a build context's files by absolute path, without those that its .dockerignore excludes."""
    lines = (line.strip() for line in context.get(".dockerignore", "").splitlines())
    patterns = [line for line in lines if line and not line.startswith("#")]
    included_files = {}
    for name, text in context.items():
        matching_patterns = [
            pattern
            for pattern in patterns
            if _match(resolve_path("/", pattern.lstrip("!") or "!"), f"/{name}")
        ]
        if not matching_patterns or matching_patterns[-1].startswith("!"):
            included_files[f"/{name}"] = text
        else:
            parent = _match(resolve_path("/", matching_patterns[-1]), f"/{name}").rpartition("/")[0]
            # A pattern such as `target/*` leaves the directory itself.
            if parent and not any(
                _match(resolve_path("/", pattern), parent) for pattern in matching_patterns
            ):
                included_files[f"{parent}/"] = ""
    return included_files


def _match(pattern: str, path: str) -> str:
    """Return the path or the parent directory that matches a pattern, or an empty string."""
    pattern_parts, parts = pattern.strip("/").split("/"), path.strip("/").split("/")
    charge(len(pattern_parts) * len(parts))
    is_recursive = pattern_parts[0] == "**"
    if is_recursive:
        pattern_parts = pattern_parts[1:]
    for start in range(len(parts) if is_recursive else 1):
        end = start + len(pattern_parts)
        if end <= len(parts) and all(
            map(fnmatchcase, parts[start:end], pattern_parts, strict=False)
        ):
            return "/" + "/".join(parts[:end])
    return ""


def copy_files(
    origin: CopySource, sources: Sequence[str], target: str, into: Profile
) -> CopyResult:
    """Return the files that a copy adds to an image. Raise DockerfileError if a source doesn't exist."""
    destination = resolve_path(into.workdir or "/", target).rstrip("/")
    is_directory = target.endswith(("/", ".")) or bool(contents.has_path(into, f"{destination}/"))
    files: dict[str, str] = {}
    notes = []
    scripts, not_executable = dict.fromkeys(origin.not_executable, ""), dict[str, str]()
    for source in sources:
        path = resolve_path("/", source).rstrip("/")
        path = PYTHON_DIRECTORY.sub("/lib/python3", path) if origin.profile else path
        selected_files = _select(origin.files, path, destination, is_directory or len(sources) > 1)
        files |= selected_files
        not_executable |= _select(scripts, path, destination, is_directory or len(sources) > 1)
        if _has_unknown_files(origin, source, path, bool(selected_files)):
            notes.append(message("build-copy-assumed", path=source))
            directory = (
                destination if is_directory or selected_files else destination.rpartition("/")[0]
            )
            files[packages.unknown_marker(directory)] = f"COPY {source}"
            page = f"{destination}/index.html"
            is_site = destination in DOCUMENT_ROOTS or (
                into.server == "nginx" and SITE_OUTPUT_DIRECTORY.search(path)
            )
            if page not in files and (is_site or contents.has_path(into, page)):
                files[page] = f"{message('build-page-unknown', path=source)}\n"
        elif not selected_files and path and not WILDCARD.search(path):
            raise DockerfileError(
                f'failed to compute cache key: failed to calculate checksum of ref: "{path}": not found'
            )
        elif not selected_files:
            _require_directory(origin, WILDCARD.split(path)[0].rpartition("/")[0])
    return CopyResult(files, tuple(notes), tuple(not_executable))


def _require_directory(origin: CopySource, directory: str) -> None:
    """Raise DockerfileError unless the directory before a wildcard exists. The wildcard may match nothing."""
    if not directory or any(path.startswith(f"{directory}/") for path in charge_each(origin.files)):
        return
    if origin.profile is None or contents.has_path(origin.profile, directory) is False:
        raise DockerfileError(f"lstat {directory}: no such file or directory")


def _select(
    files: Mapping[str, str], pattern: str, destination: str, is_directory: bool
) -> dict[str, str]:
    """Return the files that match a source, keyed by destination path. A directory selects its contents."""
    selected_files = {}
    for path, text in charge_each(files.items()):
        root = _match(pattern, path) if pattern else ""
        if root == path:
            target = f"{destination}/{path.rpartition('/')[2]}" if is_directory else destination
            selected_files[target] = text
        elif root or not pattern:
            selected_files[destination + path.removeprefix(root)] = text
    return selected_files


def _has_unknown_files(origin: CopySource, source: str, path: str, is_found: bool) -> bool:
    """Return whether a source may include files that the lab doesn't know."""
    if origin.profile is None:
        return "://" in source
    if path in origin.files:
        return False
    if packages.find_unknown_command(origin.files):
        return True
    return (
        not is_found
        and contents.has_path(origin.profile, WILDCARD.split(path)[0] or "/") is not False
    )
