"""The available figures, and the syntax of a row of figures."""

from collections.abc import Container, Iterable, Iterator
from difflib import get_close_matches
from functools import cache
from importlib import import_module

from clusterlab.content.figures.figure import Figure
from clusterlab.content.figures.workers import WORKER
from clusterlab.content.problems import suggest_name
from simulation.projection.deltas import Tables

NAMES = (
    "browser",
    "capacity",
    "close-up",
    "config",
    "control-loop",
    "control-plane",
    "deployment",
    "drain",
    "forwarding",
    "gateway",
    "heartbeats",
    "ingress",
    "job",
    "layers",
    "manifest",
    "migration",
    "node-pool",
    "permissions",
    "placement",
    "pod",
    "policies",
    "probes",
    "release",
    "report",
    "room",
    "routing",
    "scaling",
    "secret",
    "security",
    "servers",
    "service",
    "shutdown",
    "stage",
    "startup",
    "statefulset",
    "traffic",
    "usage",
    "volumes",
    "vote",
    "workers",
    "zones",
)


@cache
def get_figure(name: str) -> Figure:
    """Return the declaration of a figure."""
    figure: Figure = import_module(f"{__package__}.{name.replace('-', '_')}").FIGURE
    return figure


def parse_row(row: str) -> list[tuple[str, list[str]]]:
    """Return the name and the arguments of each figure in a row. Any figure takes `lever`, which only the page reads."""
    words = (part.split() or [""] for part in row.split("|"))
    return [(name, [word for word in arguments if word != "lever"]) for name, *arguments in words]


def check_row(row: str) -> Iterator[str]:
    """Yield a message for each mistake in a row."""
    for name, arguments in parse_row(row):
        if name not in NAMES:
            yield f'Unknown figure "{name}". {suggest_name(name, NAMES)}'
            continue
        figure = get_figure(name)
        if len(arguments) < len(figure.required):
            yield f'This figure needs more arguments. Write "{name} {" ".join(figure.required)}".'
        for word in () if figure.takes_names else arguments[len(figure.required) :]:
            if word not in figure.options:
                hint = suggest_name(word, figure.options) if figure.options else "Remove it."
                yield f'The {name} figure has no option "{word}". {hint}'


def mistyped_options(rows: Iterable[str], objects: Container[str]) -> Iterator[str]:
    """Yield a message for each argument that names none of a lab's objects, but looks like an option."""
    for name, arguments in (figure for row in rows for figure in parse_row(row)):
        figure = get_figure(name)
        for word in arguments[len(figure.required) :]:
            close = get_close_matches(word, figure.options, n=1, cutoff=0.75)
            if (
                close
                and word not in figure.options
                and word not in objects
                and not WORKER.fullmatch(word)
            ):
                yield f'The {name} figure has no option "{word}". Did you mean "{close[0]}"?'


def shown_by(rows: Iterable[str], tables: Tables) -> set[str]:
    """Return the names that some rows of figures show in a frame."""
    figures = (figure for row in rows for figure in parse_row(row))
    return {each for name, words in figures for each in get_figure(name).shows(tables, words)}


def topics_of(rows: Iterable[str]) -> set[str]:
    """Return the topics that `shown_by` needs for some rows of figures."""
    return {each for row in rows for name, _ in parse_row(row) for each in get_figure(name).topics}


def has_failure_counter(rows: Iterable[str]) -> bool:
    """Return whether some rows of figures count failed requests."""
    names = (name for row in rows for name, _ in parse_row(row))
    return any(name in NAMES and get_figure(name).counts_failures for name in names)
