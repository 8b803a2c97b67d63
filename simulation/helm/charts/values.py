"""A user's values, and how they combine with a chart's defaults."""

from collections.abc import Callable, Iterator
from typing import Any

from simulation.formats.gotemplate.printing import format_go_value
from simulation.helm.charts.chart import Chart, merge_maps, parse_values
from simulation.helm.charts.documents import copy_value
from simulation.helm.charts.set_flags import apply_set_flag
from simulation.helm.errors import HelmError
from simulation.kernel.budget import charge
from simulation.kernel.records import Json, Record


class ValueFlags(Record):
    """The arguments of -f and the --set flags. Each kind beats those before it, in any order on the line."""

    files: tuple[str, ...] = ()
    set_json: tuple[str, ...] = ()
    set: tuple[str, ...] = ()
    set_string: tuple[str, ...] = ()
    set_file: tuple[str, ...] = ()
    set_literal: tuple[str, ...] = ()


def user_values(flags: ValueFlags, read: Callable[[str], str | None]) -> Json:
    """Return what a release records as its `config`. Raise HelmError.

    `read` returns a file's text, or None if it doesn't exist. The name "-" is standard input.
    """

    def read_or_fail(name: str) -> str:
        text = read(name)
        if text is None:
            raise HelmError(f"open {name}: no such file or directory")
        return text

    values: Json = {}
    for name in flags.files:
        text = read_or_fail(name)
        try:
            values = merge_maps(values, parse_values(text))
        except HelmError as error:
            raise HelmError(f"failed to parse {name}: {error.reason}") from None
    for flag, arguments in (
        ("set-json", flags.set_json),
        ("set", flags.set),
        ("set-string", flags.set_string),
        ("set-file", flags.set_file),
        ("set-literal", flags.set_literal),
    ):
        for argument in arguments:
            values = apply_set_flag(values, flag, argument, read_or_fail)
    return values


def coalesce_values(chart: Chart, values: Json, keeps_nulls: bool = False) -> Json:
    """Return a user's values over the defaults of a chart and its subcharts. A null deletes a default."""
    return _coalesce(chart, copy_value(values), keeps_nulls, chart.name, [])


def mismatch_warnings(chart: Chart, values: Json) -> list[str]:
    """Return Helm's warning for each value that is a map where its default isn't, or the reverse."""
    log: list[str] = []
    _coalesce(chart, copy_value(values), False, chart.name, log)
    return log


def coalesce_tables(winner: Json, loser: Json, keeps_nulls: bool = False) -> Json:
    """Return one set of values over another, as --reuse-values combines new values with old ones."""
    return _fill(copy_value(winner), copy_value(loser), keeps_nulls, "", [])


def _coalesce(chart: Chart, values: Json, keeps_nulls: bool, path: str, log: list[str]) -> Json:
    subchart_names = {each.name for each in chart.subcharts}
    for key, default in copy_value(chart.values).items():
        if key not in values:
            if keeps_nulls or default is not None:
                values[key] = default if keeps_nulls else _without_nulls(default)
        elif values[key] is None and not keeps_nulls:
            del values[key]
        elif isinstance(values[key], dict) and isinstance(default, dict):
            # A null for a subchart has to survive until it meets that subchart's own default.
            keeps = keeps_nulls or key in subchart_names
            defaults = default if keeps else _without_nulls(default)
            _fill(values[key], defaults, keeps, f"{path}.{key}", log)
        elif isinstance(values[key], dict) and default is not None:
            log.append(f"warning: skipped value for {path}.{key}: Not a table.")
    for subchart in chart.subcharts:
        section = values.setdefault(subchart.name, {})
        if not isinstance(section, dict):
            raise HelmError(f"type mismatch on {subchart.name}: {section}")
        _pass_globals(values.get("global", {}), section, log)
        _coalesce(subchart, section, keeps_nulls, f"{path}.{subchart.name}", log)
    return values


def _fill(values: Json, defaults: Json, keeps_nulls: bool, path: str, log: list[str]) -> Json:
    for key, default in defaults.items():
        charge(1)
        if key not in values:
            values[key] = default
        elif values[key] is None and default is not None and not keeps_nulls:
            del values[key]
        elif isinstance(values[key], dict) and isinstance(default, dict):
            _fill(values[key], default, keeps_nulls, f"{path}.{key}", log)
        elif isinstance(default, dict):
            problem = f"cannot overwrite table with non table for {path}.{key}"
            log.append(f"warning: {problem} ({format_go_value(default)})")
        elif isinstance(values[key], dict) and default is not None:
            problem = f"destination for {path}.{key} is a table. Ignoring non-table value"
            log.append(f"warning: {problem} ({format_go_value(default)})")
    return values


def _without_nulls(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    return {key: _without_nulls(item) for key, item in value.items() if item is not None}


def _pass_globals(inherited: Any, section: Json, log: list[str]) -> None:
    own = section.setdefault("global", {})
    if not isinstance(own, dict) or not isinstance(inherited, dict):
        side = "source" if isinstance(own, dict) else "destination"
        log.append(f"warning: skipping globals because {side} global is not a table.")
        return
    for key, value in copy_value(inherited).items():
        if isinstance(value, dict) and isinstance(own.get(key, {}), dict):
            own[key] = _fill(value, own.get(key, {}), True, f"global.{key}", log)
        elif isinstance(value, dict):
            log.append(f'Conflict: cannot merge map onto non-map for "{key}". Skipping.')
        elif isinstance(own.get(key), dict):
            log.append(f"key {key} is table. Skipping")
        else:
            own[key] = value


def value_leaves(values: Json, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield each value that isn't a map, with its path."""
    for key, value in values.items():
        charge(2 + len(path))
        if isinstance(value, dict):
            yield from value_leaves(value, (*path, key))
        else:
            yield (*path, key), value


def value_at(values: Any, path: str) -> Any:
    """Return the value at a path such as "image.tag", or None."""
    for key in path.split("."):
        values = values.get(key) if isinstance(values, dict) else None
    return values
