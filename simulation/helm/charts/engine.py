"""Runs a chart's templates, and words their errors as Helm does."""

import re
from typing import Any

from simulation.formats.errors import TemplateError, UnsupportedTemplate
from simulation.formats.gotemplate.errors import CallError, ExecError, ParseError
from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.sprig.library import sprig_functions
from simulation.formats.gotemplate.templates import TemplateSet
from simulation.formats.gotemplate.values import (
    STRAY_BYTE,
    Functions,
    from_bytes,
    to_bytes,
    to_unicode,
)
from simulation.helm.charts.builtin_objects import Values, chart_objects, shared_objects
from simulation.helm.charts.chart import Chart
from simulation.helm.charts.context import RenderContext
from simulation.helm.charts.documents import copy_value
from simulation.helm.charts.functions import FORMAT_FUNCTIONS
from simulation.helm.errors import HelmError
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.records import Json
from simulation.shell.errors import CommandError, NotSimulatedError

ROOT = "gotpl"
"""Helm's name for its set of templates, and for the text that `tpl` renders."""
FRAME_START = re.compile(r'template: ([^\s:]+:[0-9]+:[0-9]+): (executing "[^"]*" at <)')
INCLUDE_FAILED = "error calling include: "


def run_templates(
    chart: Chart, values: Json, context: RenderContext, log: list[str] | None = None
) -> dict[str, str]:
    """Return the output of each template by its full path, given coalesced values. Raise CommandError.

    Linting passes a `log`, which gets a line for each `required` or `fail` that would have stopped it.
    """
    engine = _Engine(context, log)
    try:
        engine.add(chart, chart.name, values)
        return engine.run()
    except ParseError as error:
        reason = error.reason.rpartition(": ")[2]
        raise HelmError(f"parse error at ({error.name}:{error.line}): {reason}") from None
    except ExecError as error:
        if engine.failure is None:
            raise HelmError(_as_trace(str(error))) from None
        location = str(error).split(": ")[1]
        raise HelmError(f"execution error at ({location}): {engine.failure}") from None
    except UnsupportedTemplate as error:
        raise NotSimulatedError(f"Error: {engine.current}: {to_unicode(str(error))}") from None
    except TemplateError as error:
        raise CommandError(f"Error: {engine.current}: {to_unicode(str(error))}") from None
    finally:
        # The set refers to the engine's methods, and hosts run without the garbage collector.
        del engine.templates


class _Engine:
    def __init__(self, context: RenderContext, log: list[str] | None) -> None:
        self.context, self.log = context, log
        self.shared = shared_objects(context)
        self.sources: dict[str, tuple[str, str, Values]] = {}
        """Each template's text, its chart's path and its chart's objects."""
        self.current = ""
        self.failure: str | None = None
        """The message of the `required` or `fail` that stopped the rendering."""
        own: Functions = {
            "include": self.include,
            "tpl": self.tpl,
            "required": self.required,
            "fail": self.fail,
            "lookup": self.lookup,
            "getHostByName": lambda name: "",
        }
        functions = sprig_functions(context.seed, context.now) | FORMAT_FUNCTIONS | own
        self.templates = TemplateSet(functions, missing_key="zero", name=ROOT)

    def add(self, chart: Chart, path: str, values: Json) -> Values:
        """Collect the templates of a chart and its subcharts, and return the chart's objects."""
        charge(20 + 2 * len(chart.templates))
        scope = Values(self.shared, Values=Values(values), **chart_objects(chart, "/" not in path))
        scope["Subcharts"] = {
            each.name: self.add(each, f"{path}/charts/{each.name}", values[each.name])
            for each in chart.subcharts
        }
        for name, text in chart.templates.items():
            if _is_partial(name) or chart.metadata.get("type") != "library":
                self.sources[f"{path}/{name}"] = text, path, scope
        return scope

    def run(self) -> dict[str, str]:
        # The deepest come first, so that a parent's definitions replace its subcharts'.
        names = sorted(self.sources, key=lambda name: (name.count("/"), name), reverse=True)
        for self.current in names:
            self.templates.parse(self.current, self.sources[self.current][0])
        output = {}
        for self.current in (name for name in names if not _is_partial(name)):
            _, path, scope = self.sources[self.current]
            scope["Template"] = Values(Name=self.current, BasePath=f"{path}/templates")
            text = _without_no_value(self.templates.execute(self.current, scope))
            if not self.current.endswith("NOTES.txt") and (problem := _encoding_problem(text)):
                reason = f"error converting YAML to JSON: yaml: {problem}"
                raise HelmError(f"YAML parse error on {self.current}: {reason}")
            output[self.current] = to_unicode(text)
        return output

    def include(self, name: str, data: Any) -> str:
        try:
            return self.templates.execute(name, data)
        except ExecError as error:
            raise CallError(str(error)) from None

    def tpl(self, text: str, data: Any) -> str:
        try:
            with self.templates.temporary_definitions():
                self.templates.parse(ROOT, text)
                return _without_no_value(self.templates.execute(ROOT, data))
        except (ParseError, ExecError) as error:
            is_syntax = isinstance(error, ParseError)
            step = (
                "cannot parse template" if is_syntax else "error during tpl function execution for"
            )
            raise CallError(f"{step} {quote(text)}: {error}") from None

    def required(self, reason: str, value: Any) -> Any:
        if value is not None and value != "":
            return value
        return self.stop(reason, 'level=WARN msg="missing required value"')

    def fail(self, reason: str) -> str:
        return self.stop(reason, 'level=INFO msg="funcMap fail"')

    def stop(self, reason: str, log_prefix: str) -> str:
        reason = to_unicode(reason)
        if self.log is None:
            self.failure = reason
            raise CallError(reason)
        charge_text(reason, 20)
        shown = reason if re.fullmatch(r'[^\s"=]+', reason) else quote(reason)
        self.log.append(f"{log_prefix} message={shown}\n")
        return ""

    def lookup(self, api_version: str, kind: str, namespace: str, name: str) -> Any:
        if self.context.lookup is None:
            return {}
        try:
            names = map(to_unicode, (api_version, kind, namespace, name))
            return copy_value(self.context.lookup(*names))
        except HelmError as error:
            raise CallError(error.reason) from None


def _is_partial(name: str) -> bool:
    return name.rpartition("/")[2].startswith("_")


def _without_no_value(text: str) -> str:
    return text.replace("<no value>", "")


def _encoding_problem(text: str) -> str:
    """Return what Go's YAML reader says about the first byte that isn't UTF-8, or ""."""
    text = text if text.isascii() else from_bytes(to_bytes(text.strip()))
    stray = STRAY_BYTE.search(text)
    if stray is None:
        return ""
    rest = to_bytes(text[stray.start() :])
    if not 0xC0 <= rest[0] < 0xF8:
        return "invalid leading UTF-8 octet"
    width = 2 + (rest[0] >= 0xE0) + (rest[0] >= 0xF0)
    return (
        "incomplete UTF-8 octet sequence" if len(rest) < width else "invalid trailing UTF-8 octet"
    )


def _as_trace(text: str) -> str:
    """Return Go's error with three lines for each `include`, unless another function failed."""
    lines, rest = [], text
    while start := FRAME_START.match(rest):
        node, _, reason = rest[start.end() :].partition(">: ")
        lines += [start[1], f"  {start[2]}{node}>:"]
        if not reason.startswith(INCLUDE_FAILED):
            is_call = reason.startswith("error calling ")
            return text if is_call else "\n".join([*lines, f"    {reason}"])
        lines.append(f"    {INCLUDE_FAILED.rstrip()}")
        rest = reason.removeprefix(INCLUDE_FAILED)
    return "\n".join([*lines, rest])
