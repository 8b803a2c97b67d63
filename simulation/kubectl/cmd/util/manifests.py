"""Manifest loading for `-f` and `-k`.

Files come from the editor or a script, never from the server's disk. Each manifest error is reported twice:
as kubectl's message, and as a problem with a file, line and column that an editor can highlight.
"""

from typing import Any

import msgspec

from simulation.formats.json_stream import find_json_error, stream_to_yaml
from simulation.formats.jsonpath import compact_json
from simulation.formats.yaml_loader import LoadError, ManifestProblem
from simulation.kernel.globs import fnmatchcase
from simulation.kernel.messages import message, phrase
from simulation.kernel.records import Record
from simulation.kube.api.registry.manifests import (
    decode_manifest,
    decode_new_object,
    without_status,
)
from simulation.kube.api.serialization.codec import DecodeError, from_json
from simulation.kube.api.serialization.conversion import READABLE_VERSIONS, to_storage_version
from simulation.kube.api.serialization.field_validation import drop_unknown_fields
from simulation.kube.api.serialization.loader import (
    NOT_AN_OBJECT_MESSAGE,
    Document,
    load_documents,
    split_at_document,
)
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.rules.pods import matches_selector
from simulation.kube.store.writes import Refused
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import (
    RESOURCES,
    Resource,
    Target,
    parse_targets,
    resource_for_kind,
    unsupported_kind_note,
)
from simulation.kubectl.cli.selectors import parse_label_selector
from simulation.kubectl.client import fetch_targets
from simulation.kubectl.errors import format_api_error
from simulation.kubectl.example_urls import example_path, missing_example_error
from simulation.kubectl.kustomize.build import build_kustomization
from simulation.kubectl.paths import home_relative
from simulation.kubectl.printers.output import ResourceInfos
from simulation.kubectl.release_urls import GATEWAY_API, parse_release_url
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError, NotSimulatedError, not_simulated_error
from simulation.shell.streams import STDERR

MANIFEST_EXTENSIONS = (".yaml", ".yml", ".json")


class Manifest(Record):
    """A manifest whose kind is known, with its namespace filled in."""

    resource: Resource
    document: Document

    @property
    def name(self) -> str:
        """The manifest's `metadata.name`."""
        return str((self.document.content.get("metadata") or {}).get("name") or "")

    @property
    def namespace(self) -> str:
        """The manifest's namespace, or "" for a cluster-scoped kind."""
        return str((self.document.content.get("metadata") or {}).get("namespace") or "")

    @property
    def key(self) -> str:
        """The key in the store."""
        return f"{self.namespace}/{self.name}" if self.resource.namespaced else self.name


def read_files(call: ParsedCommand, files: dict[str, str]) -> list[tuple[str, str]]:
    """Return (name, text) for each file that -f selects. Raise CommandError if one is missing."""
    found: list[tuple[str, str]] = []
    missing: list[CommandError] = []
    is_recursive = call.bool_flag("recursive")
    for value in call.values("filename"):
        for name in value.split(","):
            if name in files:
                found.append(("STDIN" if name == "-" else name, files[name]))
                continue
            if example_path(name):
                raise missing_example_error(name, files)
            stored_name = home_relative(name)
            folder = "" if stored_name == "." else f"{stored_name}/"
            matching_files = [
                each
                for each in sorted(files)
                if each.startswith(folder)
                and each.endswith(MANIFEST_EXTENSIONS)
                and (is_recursive or "/" not in each.removeprefix(folder))
            ]
            if "*" in name:
                # kubectl expands glob patterns itself.
                matching_files = [each for each in sorted(files) if fnmatchcase(each, stored_name)]
            if stored_name in files:
                found.append((name, files[stored_name]))
                continue
            if not matching_files:
                missing.append(missing_file_error(name))
            found += [(each, files[each]) for each in matching_files]
    if len(missing) > 1 and not any(isinstance(each, NotSimulatedError) for each in missing):
        raise CommandError("\n".join(each.text.removeprefix("error: ") for each in missing))
    if missing:
        raise missing[0]
    return found


def missing_file_error(name: str) -> CommandError:
    """Return the error for a `-f` value that isn't a readable file."""
    if name.startswith(("http://", "https://")):
        return not_simulated_error(phrase("download", url=name), phrase("paste-manifest"))
    if name == "-":
        return CommandError("error: no objects passed to apply")
    return CommandError(f'error: the path "{name}" does not exist')


def load_manifests(session: Session, call: ParsedCommand) -> list[Manifest]:
    """Return all of a call's manifests. Raise CommandError for the first that can't be parsed."""
    found: list[Manifest] = []
    errors: list[str] = []
    if call.has_flag("kustomize") and call.has_flag("filename"):
        raise CommandError("error: only one of -f or -k can be specified")
    texts = read_files(call, session.files)
    if call.has_flag("kustomize"):
        text, warnings = build_kustomization(session.files, call.flag("kustomize"))
        texts = [(call.flag("kustomize"), text)]
        if warnings:
            session.print(session.started, warnings, STDERR)
    for name, text in texts:
        found += _load_file(session, call, name, text, errors)
    releases = [each.file for name, _ in texts if (each := parse_release_url(name))]
    for file in releases:
        if call.verb in VALIDATING_VERBS or file == GATEWAY_API:
            session.print(session.started, message(f"note-release-{file}"), STDERR)
    if errors:
        # As in kubectl, only a single error gets the "error:" prefix, and the valid manifests still apply.
        summary = f"error: {errors[0]}" if len(errors) == 1 else "\n".join(errors)
        if not found or call.verb not in CONTINUE_ON_ERROR_VERBS:
            raise CommandError(summary)
        if (0, summary) not in session.deferred_errors:
            session.defer_error(0, summary)
    if not found and GATEWAY_API not in releases:
        raise CommandError(f"error: no objects passed to {call.verb}")
    return found


def _load_file(
    session: Session, call: ParsedCommand, name: str, text: str, errors: list[str]
) -> list[Manifest]:
    """Return a file's manifests up to the first invalid one, and append any errors to `errors`."""
    found: list[Manifest] = []
    documents, failure = _parse_documents(session, name, text)
    for each in documents:
        try:
            if _matches_selector_flag(call, each):
                found.append(_resolve_manifest(session, call, each))
        except NoKindMatchError as problem:
            errors.append(problem.text)
        except CommandError as problem:
            # The rest of this file is skipped.
            failure = problem
            break
    if failure is not None:
        if call.verb not in CONTINUE_ON_ERROR_VERBS:
            raise failure
        errors.append(failure.text.removeprefix("error: "))
    return found


def _parse_documents(
    session: Session, name: str, text: str
) -> tuple[list[Document], CommandError | None]:
    """Return the documents before a file's first syntax error, and that error if there is one."""
    try:
        return load_documents(name, text), None
    except LoadError as error:
        problem = error.problem
    try:
        if stream := stream_to_yaml(text):
            return load_documents(name, stream), None
    except LoadError:
        pass
    before, rest = split_at_document(text, problem.line)
    try:
        documents = load_documents(name, before) if before else []
        if documents:
            load_documents(name, rest)
    except LoadError as error:
        # kubectl parses each document separately, so its line numbers restart in each.
        problem = msgspec.structs.replace(problem, text=error.problem.text)
    return documents, _syntax_error(session, name, text, problem)


def _syntax_error(session: Session, name: str, text: str, problem: ManifestProblem) -> CommandError:
    """Record a syntax error for the editor, and return kubectl's error for it."""
    if problem.text == NOT_AN_OBJECT_MESSAGE:
        session.problems.append(problem)
        return CommandError(_validation_error(name, "invalid object to validate"))
    reason = f"error converting YAML to JSON: {problem.text}"
    if (found := find_json_error(text)) is not None:
        reason, line, column = found
        problem = ManifestProblem(problem.file, line, column, "", reason)
    session.problems.append(problem)
    return CommandError(f"error: error parsing {name}: {reason}")


class NoKindMatchError(CommandError):
    """The manifest's kind isn't registered in the cluster."""


def _validation_error(file: str, reason: str) -> str:
    return (
        f'error: error validating "{file}": error validating data: {reason}; if you choose to ignore '
        "these errors, turn validation off with --validate=false"
    )


VALIDATING_VERBS = ("apply", "create", "replace")
"""Verbs that validate a manifest before they resolve its kind."""
CONTINUE_ON_ERROR_VERBS = (*VALIDATING_VERBS, "delete")
"""Verbs that process the valid manifests even if others have errors."""


def _matches_selector_flag(call: ParsedCommand, document: Document) -> bool:
    """Return whether a manifest's labels match -l."""
    if not call.has_flag("selector"):
        return True
    meta = document.content.get("metadata")
    labels = meta.get("labels") if isinstance(meta, dict) else None
    return matches_selector(
        parse_label_selector(call.flag("selector")), labels if isinstance(labels, dict) else {}
    )


def _resolve_manifest(session: Session, call: ParsedCommand, document: Document) -> Manifest:
    content, file = document.content, document.file
    kind, version = content.get("kind"), content.get("apiVersion")
    type_meta = {"apiVersion": version, "kind": kind}
    unset = [name for name, text in type_meta.items() if not isinstance(text, str) or not text]
    if unset:
        session.problems += [document.problem_at(name, f"{name} not set") for name in unset]
        is_validated = (
            call.verb in VALIDATING_VERBS and VALIDATION_MODES.get(call.flag("validate")) != "drop"
        )
        if not is_validated and "kind" in unset:
            reason = f"Object 'Kind' is missing in '{compact_json(content)[:300]}'"
            raise CommandError(f'error: unable to decode "{file}": {reason}')
        details = ", ".join(f"{name} not set" for name in unset)
        raise CommandError(_validation_error(file, details if len(unset) == 1 else f"[{details}]"))
    assert isinstance(kind, str) and isinstance(version, str)
    meta = content.get("metadata")
    meta = meta if isinstance(meta, dict) else {}
    resource = resource_for_kind(kind, version) or _resource_for_lowercase_kind(kind, version)
    if resource is None:
        text = f'no matches for kind "{kind}" in version "{version}"'
        session.problems.append(document.problem_at("kind", text))
        raise NoKindMatchError(
            f'resource mapping not found for name: "{meta.get("name") or ""}" namespace: '
            f'"{meta.get("namespace") or ""}" from "{file}": {text}\nensure CRDs are installed first'
            + (unsupported_kind_note(kind) if version.startswith("gateway.networking.") else "")
        )
    if call.bool_flag("local"):
        return Manifest(resource, document)
    document = _with_namespace(call, resource, document, meta)
    content = to_storage_version(document.content)
    # The last-applied annotation keeps the manifest in its original API version.
    typed = document.content if content.get("apiVersion") != version else {}
    return Manifest(resource, msgspec.structs.replace(document, content=content, typed=typed))


def _resource_for_lowercase_kind(kind: str, version: str) -> Resource | None:
    """Return the resource for a lowercase kind, which kubectl accepts but the API server rejects."""
    matching_kinds = [each for each in RESOURCES if each.lower() == kind]
    return resource_for_kind(matching_kinds[0], version) if matching_kinds else None


def _with_namespace(
    call: ParsedCommand, resource: Resource, document: Document, meta: dict[str, Any]
) -> Document:
    content = document.content
    if not resource.namespaced:
        cluster_meta = {key: value for key, value in meta.items() if key != "namespace"}
        return msgspec.structs.replace(document, content={**content, "metadata": cluster_meta})
    namespace = meta.get("namespace")
    if namespace and call.has_flag("namespace") and namespace != call.namespace:
        raise CommandError(
            f'error: the namespace from the provided object "{namespace}" does not match the namespace '
            f"\"{call.namespace}\". You must pass '--namespace={namespace}' to perform this operation."
        )
    meta = {**meta, "namespace": namespace or call.namespace}
    return msgspec.structs.replace(document, content={**content, "metadata": meta})


def replace_files_with_names(session: Session, call: ParsedCommand) -> ParsedCommand:
    """Return the call with its manifests replaced by TYPE/NAME arguments for their objects."""
    if not call.has_flag("filename") and not call.has_flag("kustomize"):
        return call
    found = load_manifests(session, call)
    flags = {
        name: values
        for name, values in call.flags.items()
        if name not in ("filename", "kustomize", "recursive")
    }
    namespaces = {each.namespace for each in found if each.namespace}
    if len(namespaces) == 1:
        flags["namespace"] = (namespaces.pop(),)
    names = tuple(f"{_versioned(each.resource)}/{each.name}" for each in found)
    return msgspec.structs.replace(call, args=names, flags=flags)


def _versioned(resource: Resource) -> str:
    """Return a resource's name, with its API version unless that's the preferred one."""
    is_preferred = resource == RESOURCES[resource.kind]
    return (
        resource.qualified_plural
        if is_preferred
        else f"{resource.plural}.{resource.version}.{resource.group}"
    )


def resource_in_manifest_version(
    session: Session, call: ParsedCommand, resource: Resource, name: str
) -> Resource:
    """Return the resource in the API version that the object's manifest uses."""
    if resource.kind not in READABLE_VERSIONS or not call.has_files:
        return resource
    entries = ((each.resource, each.name) for each in load_manifests(session, call))
    return next(
        (each for each, entry_name in entries if (each.kind, entry_name) == (resource.kind, name)),
        resource,
    )


def resolve_targets(
    session: Session, call: ParsedCommand, names_needed: bool = True
) -> list[Target]:
    """Return the targets that the arguments or -f name."""
    if call.has_flag("filename") or call.has_flag("kustomize"):
        return [Target(each.resource, each.name) for each in load_manifests(session, call)]
    return parse_targets(call, names_needed)


def resolve_objects(
    world: World,
    session: Session,
    call: ParsedCommand,
    empty_error: str = "error: required resource not specified",
    names_needed: bool = True,
) -> ResourceInfos:
    """Return the objects that the arguments or -f name, and print any errors to the session.

    `empty_error` is the error message if the command names no objects. Without `names_needed`, a bare resource type
    selects all objects of that type.
    """
    if call.bool_flag("local"):
        return [_decode_locally(world, each) for each in load_manifests(session, call)]
    targets = resolve_targets(session, call, names_needed)
    if not targets:
        raise CommandError(empty_error)
    found, problems = fetch_targets(world, call, targets)
    for problem in problems:
        session.print_error(world.now, problem)
    if not names_needed and not found and not problems:
        text = f"No resources found in {call.namespace} namespace."
        session.print(world.now, text, STDERR)
    return found


def _decode_locally(world: World, manifest: Manifest) -> tuple[Resource, AnyObject]:
    """Decode a manifest for --local, without the API server's defaults or validation."""
    try:
        return manifest.resource, from_json(manifest.document.content, world.calendar)
    except DecodeError as error:
        raise CommandError(f"error: {error.path}: {error.text}") from None


class RejectedError(CommandError):
    """The API server rejected a manifest. The text is its response."""

    def __init__(self, text: str, problems: list[ManifestProblem]) -> None:
        super().__init__(text)
        self.problems = problems


def admit_manifest(
    world: World,
    resource: Resource,
    document: Document,
    context: str,
    live: AnyObject | None = None,
) -> AnyObject:
    """Return a manifest's object with defaults applied. Raise RejectedError if it is invalid.

    `context` describes what kubectl was doing, such as 'error when creating "web.yaml"'. `live` is the object
    that it replaces.
    """
    if live is None:
        result = decode_new_object(world, resource.kind, document.content)
    else:
        result = decode_manifest(
            world, resource.kind, without_status(resource.kind, document.content), live
        )
    if isinstance(result, Refused):
        raise rejection_error(result, context, document)
    return result


METADATA_DECODE_ERROR = "into Go struct field ObjectMeta.metadata."


def rejection_error(refused: Refused, context: str, document: Document | None) -> RejectedError:
    """Return kubectl's error for a rejection, with the location of each cause in the manifest."""
    causes = refused.causes if document is not None else ()
    problems = [document.problem_at(path, text) for path, text in causes] if document else []
    reason = next((text for _, text in causes if METADATA_DECODE_ERROR in text), "")
    if document is not None and reason:
        # kubectl decodes the metadata itself, so this fails before any request is sent.
        return RejectedError(f'error: unable to decode "{document.file}": {reason}', problems)
    return RejectedError(format_api_error(refused, context), problems)


VALIDATION_MODES = {"true": "", "strict": "", "warn": "warn", "false": "drop", "ignore": "drop"}


def apply_validate_flag(
    world: World, session: Session, call: ParsedCommand, manifest: Manifest
) -> Manifest:
    """Return the manifest unchanged or without its unknown fields, depending on --validate."""
    mode = call.flag("validate", "strict")
    if mode not in VALIDATION_MODES:
        raise CommandError(
            f'error: invalid - validate option "{mode}"; allowed values are: true, false, strict, warn, ignore'
        )
    kind, version = manifest.document.content["kind"], manifest.document.content["apiVersion"]
    if kind != manifest.resource.kind and kind.lower() == kind:
        action = "replacing" if call.verb == "replace" else "creating"
        raise CommandError(
            f'Error from server (BadRequest): error when {action} "{manifest.document.file}": {kind} in '
            f'version "{version.rpartition("/")[2]}" cannot be handled as a {manifest.resource.kind}: no kind '
            f'"{kind}" is registered for version "{version}" in scheme "pkg/api/legacyscheme/scheme.go:30"'
        )
    # A server-side apply always refuses unknown fields.
    if not VALIDATION_MODES[mode] or call.bool_flag("server-side"):
        return manifest
    warn = VALIDATION_MODES[mode] == "warn"
    content, warnings = drop_unknown_fields(manifest.resource.kind, manifest.document.content, warn)
    for text in warnings:
        session.print(world.now, f"Warning: {text}", STDERR)
    document = msgspec.structs.replace(manifest.document, content=content)
    return msgspec.structs.replace(manifest, document=document)


def admit_generated(world: World, resource: Resource, content: dict[str, Any]) -> AnyObject:
    """Return the object for a manifest that a command generated. Raise CommandError if it is invalid."""
    try:
        return admit_manifest(world, resource, Document("", content, {}), "")
    except RejectedError as error:
        raise CommandError(error.text) from None
