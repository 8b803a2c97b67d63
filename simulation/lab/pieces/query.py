"""The `pieces` and `turn-dial` queries. Neither changes the lab: the page saves and applies what they return."""

from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from typing import Any, NamedTuple

from simulation.formats.yaml_editor import (
    edit_documents,
    find_lines,
    format_document,
    read_documents,
)
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.lab.commands.files import file_version
from simulation.lab.lab import Lab
from simulation.lab.limits import DRIFT_SHOWN_MAX, PIECE_APPS_MAX
from simulation.lab.pieces.catalog import (
    PIECES,
    REPLICAS,
    SPREAD,
    ZONE_PRICES,
    Value,
    find_zone_minimum,
    read_dial,
    set_dial,
)
from simulation.lab.pieces.drift import Change, list_drift, read_cluster, save_drift
from simulation.lab.pieces.manifests import Manifests, identify, name_of


def describe_pieces(lab: Lab, query: Json) -> Json:
    """Return each dial's position in a file and in the cluster, its lines, the drift, and the file with that drift."""
    with _reading(lab, query) as text:
        file, cluster = Manifests(read_documents(text)), read_cluster(lab.world)
        apps: Json = {}
        dials, paths = [], []
        for app in file.list_apps()[:PIECE_APPS_MAX]:
            live, name = cluster.find_app(name_of(app)), name_of(app)
            apps[name] = {}
            for piece, (_, _, find, _) in PIECES.items():
                applied = read_dial(cluster, piece, live) if live else None
                apps[name][piece] = {"value": read_dial(file, piece, app), "applied": applied}
                if place := find(file, app):
                    start = file.path_of(place.obj) + place.path
                    dials.append(apps[name][piece])
                    paths += [start, start + place.dial]
        lines = iter(find_lines(text, paths))
        for each in dials:
            each |= {"lines": next(lines), "dial_line": next(lines)[0]}
        drift = list(list_drift(lab.world, file, cluster))[:DRIFT_SHOWN_MAX]
        shop = save_drift(lab.world, text) if drift else text
    return {"text": text, "shop": shop, "apps": apps, "drift": [*map(_describe_change, drift)]}


def turn_dial(lab: Lab, query: Json) -> Json:
    """Return a file with a dial turned, and the commands that make the cluster match."""
    piece, value = query["piece"], query["value"]
    is_off = value is None and piece != REPLICAS
    if not is_off and type(value) is not type(PIECES[piece].initial):
        raise ValueError("invalid value for this dial")
    with _reading(lab, query) as text:
        apps = [str(each) for each in query["apps"]]
        edit = edit_dial(text, piece, apps, value, str(query.get("language")))
    name = str(query["file"])
    save = {"do": "save-file", "name": name, "text": edit.text, "base": file_version(text)}
    return {"commands": [save, *edit.list_commands(name)]}


class Edit(NamedTuple):
    """A file with a dial turned, and what that means for the cluster."""

    text: str
    touched: list[Json]
    """Applying only these leaves alone what was typed into the other objects."""
    removed: list[tuple[str, str]]
    handed_over: list[Json]
    """The apps whose replicas an autoscaler now decides."""

    def list_commands(self, file: str) -> Iterator[Json]:
        """Yield the commands that make the cluster match."""
        for kind, key in self.removed:
            yield {"do": "delete", "kind": kind, "key": key}
        # An apply would take the missing `replicas` as an order to go back to one.
        if self.handed_over:
            argv = ["kubectl", "apply", "set-last-applied", "-f", file]
            yield {"do": "kubectl", "argv": argv, "files": {file: _join(self.handed_over)}}
        yield {"do": "apply", "files": {file: _join(self.touched)}}


def _join(manifests: list[Json]) -> str:
    return "---\n".join(map(format_document, manifests))


def edit_dial(text: str, piece: str, apps: list[str], value: Value, language: str = "en") -> Edit:
    """Turn a piece's dial on some of a file's apps."""
    if piece == SPREAD:
        # The editor keeps every comment, but this one has to come and go with its rule.
        lines = text.splitlines(keepends=True)
        text = "".join(each for each in lines if each.strip() not in ZONE_PRICES.values())
    file = Manifests(read_documents(text))
    before, touched, handed_over = deepcopy(file.by_identity()), [], []
    for name in apps[:PIECE_APPS_MAX]:
        if (app := file.find_app(name)) is None:
            raise Refused("piece-no-app", app=name[:63])
        had_replicas = "replicas" in app["spec"]
        set_dial(file, piece, app, value)
        place = PIECES[piece].find(file, app)
        touched += [identify(app), identify(place.obj if place else app)]
        handed_over += [app] if had_replicas and "replicas" not in app["spec"] else []
    after = file.by_identity()
    changed = (obj for key, obj in after.items() if key in touched or obj != before.get(key))
    # A pod can't be created before its priority class.
    applied = sorted(changed, key=lambda obj: obj["kind"] != "PriorityClass")
    removed = [key for key in before if key not in after]
    edited = edit_documents(text, file.documents)
    if piece == SPREAD:
        edited = _state_price(edited, ZONE_PRICES.get(language, ZONE_PRICES["en"]))
    return Edit(edited, applied, removed, handed_over)


def _state_price(text: str, comment: str) -> str:
    """Add a comment above each rule that makes new pods wait for a zone."""
    file, lines = Manifests(read_documents(text)), text.splitlines(keepends=True)
    paths = [file.path_of(e) + path for e in file.list_apps() if (path := find_zone_minimum(e))]
    for number in sorted({first for first, _ in find_lines(text, paths)}, reverse=True):
        line = lines[number - 1]
        lines.insert(number - 1, f"{line.removesuffix(line.lstrip())}{comment}\n")
    return "".join(lines)


@contextmanager
def _reading(lab: Lab, query: Json) -> Iterator[str]:
    name = str(query["file"])
    if lab.sessions.state.is_protected or lab.sessions.state.is_exam:
        raise Refused("homework-no-diagnosis")
    try:
        with use_budget():
            yield lab.world.outside.files.get(name, "")
    except LoadError as error:
        raise Refused("piece-invalid-file", file=name, line=error.problem.line) from None
    except BudgetExceeded, RecursionError:
        raise Refused("piece-large-file", file=name) from None


def _describe_change(change: Change) -> Json:
    def show(value: Any) -> Any:
        return "…" if isinstance(value, dict | list) or change.identity[0] == "Secret" else value

    field = next((each for each in reversed(change.path) if isinstance(each, str)), "")
    return {
        "object": f"{change.identity[0]}/{change.identity[1].rpartition('/')[2]}",
        "field": field,
        "file": change.in_file if change.in_file is None else show(change.in_file),
        "cluster": change.in_cluster if change.in_cluster is None else show(change.in_cluster),
    }
