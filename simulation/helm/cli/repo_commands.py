"""`helm repo`, `search repo` and `pull`, which only reach the bundled repository."""

from simulation.formats.regex import InvalidPattern, Pattern, UnsupportedPattern
from simulation.helm.charts.bundled import repository_charts
from simulation.helm.charts.locate import (
    check_folder_path,
    files_in,
    no_download_error,
    repository_files,
)
from simulation.helm.charts.metadata import parse_metadata
from simulation.helm.charts.repositories import (
    REPOSITORIES_FILE,
    format_repositories,
    is_bundled,
    read_repositories,
)
from simulation.helm.charts.versions import satisfies
from simulation.helm.cli.tables import format_table
from simulation.helm.cli.workspace import Workspace
from simulation.helm.errors import HelmError
from simulation.helm.releases.printing import format_records
from simulation.kernel.messages import message, phrase
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.paths import absolute_path
from simulation.kubectl.terminal import KubectlWorld
from simulation.shell.errors import not_simulated_error
from simulation.shell.integers import parse_int
from simulation.shell.output import Output


def repo_add(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Add the bundled repository under a name."""
    (name, url), known = call.args, read_repositories(workspace.files)
    if "/" in name:
        raise HelmError(
            f"repository name ({name}) contains '/', please specify a different name without '/'"
        )
    if name in known and not call.bool_flag("force-update"):
        if known[name] == url:
            return Output(f'"{name}" already exists with the same configuration, skipping\n')
        raise HelmError(f"repository name ({name}) already exists, please specify a different name")
    if not is_bundled(url):
        raise no_download_error(url)
    return _saved(known | {name: url}, f'"{name}" has been added to your repositories\n')


def repo_remove(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Remove repositories from the list."""
    known = _configured(workspace, "no repositories configured")
    for name in call.args:
        if known.pop(name, None) is None:
            raise HelmError(f'no repo named "{name}" found')
    lines = (f'"{name}" has been removed from your repositories\n' for name in call.args)
    return _saved(known, "".join(lines))


def _saved(repositories: dict[str, str], text: str) -> Output:
    return Output(
        text, written={absolute_path(REPOSITORIES_FILE): format_repositories(repositories)}
    )


def _configured(workspace: Workspace, problem: str) -> dict[str, str]:
    known = read_repositories(workspace.files)
    if not known:
        raise HelmError(problem)
    return known


def repo_list(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """List the repositories."""
    known, form = read_repositories(workspace.files), call.flag("output", "table")
    if form != "table":
        return Output(format_records([{"name": name, "url": known[name]} for name in known], form))
    if not known:
        return Output("", "no repositories to show\n")
    header = [] if call.bool_flag("no-headers") else [("NAME", "URL")]
    return Output(format_table([*header, *known.items()]))


def repo_update(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Report that the bundled repository is up to date."""
    known = _configured(workspace, "no repositories found. You must add one before updating")
    names = call.args or tuple(known)
    for name in names:
        if name not in known:
            raise HelmError(f"no repositories found matching '{name}'.  Nothing will be updated")
        if not is_bundled(known[name]):
            raise no_download_error(known[name])
    lines = (
        f'...Successfully got an update from the "{name}" chart repository\n' for name in names
    )
    return Output(
        "Hang tight while we grab the latest from your chart repositories...\n"
        f"{''.join(lines)}Update Complete. ⎈Happy Helming!⎈\n"
    )


def search_repo(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """List the charts whose name, description or keywords match."""
    known, query = _configured(workspace, "no repositories configured"), " ".join(call.args)
    try:
        pattern = Pattern(query) if call.bool_flag("regexp") else None
    except InvalidPattern, UnsupportedPattern:
        raise HelmError(f"error parsing regexp: `{query}`") from None
    found = []
    for repository in sorted(name for name in known if is_bundled(known[name])):
        for files in repository_charts().values():
            fields = parse_metadata(files["Chart.yaml"])
            entry = {
                "name": f"{repository}/{fields['name']}",
                "version": fields["version"],
                "app_version": fields.get("appVersion", ""),
                "description": fields.get("description", ""),
            }
            text = " ".join((entry["name"], entry["description"], *fields.get("keywords", ())))
            matches = pattern.matches(text) if pattern else query.lower() in text.lower()
            if matches and satisfies(entry["version"], call.flag("version") or "*"):
                found.append(entry)
    if not found and call.bool_flag("fail-on-no-result"):
        raise HelmError("no results found")
    if call.flag("output", "table") != "table":
        return Output(format_records(found, call.flag("output")))
    if not found:
        return Output("No results found\n", f"{message('helm-only-bundled')}\n")
    rows = [("NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION")]
    rows += [tuple(entry.values()) for entry in found]
    return Output(format_table(rows, parse_int(call.flag("max-col-width", "50"))))


def pull(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Copy charts from the repository into folders."""
    written: dict[str, str | None] = {}
    for reference in call.args:
        files = repository_files(
            reference, workspace.files, call.flag("version"), call.flag("repo")
        )
        name = reference.rpartition("/")[2]
        if not call.bool_flag("untar"):
            archive = f"{name}-{parse_metadata(files['Chart.yaml'])['version']}.tgz"
            raise not_simulated_error(
                phrase("helm-archive", name=archive), f"helm pull {reference} --untar"
            )
        destination = absolute_path(call.flag("destination") or ".", workspace.folder)
        path = absolute_path(name, absolute_path(call.flag("untardir") or ".", destination))
        if workspace.read(path) is not None or files_in(path, workspace.files):
            raise HelmError(
                f"failed to untar: a file or directory with the name {name} already exists"
            )
        check_folder_path(path, workspace.files)
        written |= {f"{path}/{each}": text for each, text in files.items()}
    return Output(written=written)
