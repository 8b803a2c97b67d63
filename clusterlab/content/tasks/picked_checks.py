"""Checks that an instructor picks from a list, for a task or as the goal of a hand-out in class."""

import json
import re
from collections.abc import Callable
from typing import Any, NamedTuple

from django.utils.translation import gettext, gettext_noop

from clusterlab.content import limits
from simulation.chaos import report
from simulation.kernel.records import Record
from simulation.kubectl.cli.resources import resolve_resource
from simulation.lab.browser import InvalidRequest, parse_address
from simulation.lab.conditions.facts import key_of
from simulation.shell.errors import CommandError

READY, ANSWERS, BLOCKED, KEEPS_DATA, SURVIVES = (
    "ready",
    "answers",
    "blocked",
    "keeps-data",
    "survives",
)
HAS_VALUE = "has-value"
NAME = r"(?:[a-z0-9][a-z0-9-]*/)?[a-z0-9][a-z0-9.-]*"
FIELD_PATH = r'[\w-]+(?:\.[\w-]+|\[(?:\d{1,3}|\*|"[\w./-]+")\])*'
CODE_TEXT = r"(?!\{[^{}]*\}$)[^`\x00-\x1f]*"
"""Text that can appear between backticks without being taken for a variable."""
ENV_PREFIX = "env."
"""The field `env.NAME` of a workload is an environment variable in any of its containers."""
POD_SPECS = {
    "Pod": "spec",
    "CronJob": "spec.jobTemplate.spec.template.spec",
    **dict.fromkeys(
        ("DaemonSet", "Deployment", "Job", "ReplicaSet", "ReplicationController", "StatefulSet"),
        "spec.template.spec",
    ),
}
FAILURES = {
    report.NODE: gettext_noop("Any one node fails"),
    report.ZONE: gettext_noop("A whole zone fails"),
    report.DRAIN: gettext_noop("The nodes are drained"),
    report.ROLLOUT: gettext_noop("A new version rolls out"),
    report.TRAFFIC: gettext_noop("Traffic spikes"),
    report.CONTROL_PLANE: gettext_noop("The control plane fails"),
}


class InvalidPick(Exception):
    """A field of a picked check is wrong. The message is for the instructor."""


class Pick(Record):
    """A check as the form sends it. Each kind uses some of the fields. Names are NAME or NAMESPACE/NAME."""

    kind: str
    points: int = 2
    app: str = ""
    """The workload that is tested, or that sends the request. Without one, a request comes from outside."""
    count: int = 1
    image: str = ""
    url: str = ""
    contains: str = ""
    served_by: str = ""
    """The workload that has to answer, so that sending the requests to another app doesn't pass."""
    service: str = ""
    """A Service's name and port, such as db:5432."""
    path: str = ""
    failure: str = ""
    object: str = ""
    """A kind and a name, such as ConfigMap/settings."""
    field: str = ""
    value: str = ""


class WrittenCheck(NamedTuple):
    """A check in the task format."""

    fields: dict[str, Any]
    """Its keys in task.yaml."""
    expected: str
    found: str
    """Both texts are Markdown in the active language."""
    survivors: tuple[str, ...] = ()
    """What it adds to the `apps` of the chaos test."""


def write_check(pick: Pick) -> WrittenCheck:
    """Turn a picked check into the task format, or raise InvalidPick."""
    if pick.kind not in WRITERS:
        raise InvalidPick(gettext("Choose what to check."))
    if not 0 <= pick.points <= limits.CHECK_POINTS_MAX:
        raise InvalidPick(gettext("Use 0 to {most} points.").format(most=limits.CHECK_POINTS_MAX))
    if pick.app or pick.kind not in (ANSWERS, HAS_VALUE):
        _require(NAME, pick.app, "web")
    written = WRITERS[pick.kind](pick)
    # A correct fix may have to wait out a container's restart backoff.
    patience = {"within": "5m"} if "expect" in written.fields else {}
    return written._replace(fields={"points": pick.points, **written.fields, **patience})


def service_url(service: str) -> str:
    """Return the URL at which any pod reaches a Service's port."""
    namespace, name, port = re.split("[/:]", key_of(service))
    return f"http://{name}.{namespace}:{port}".removesuffix(":80")


def _require(pattern: str, value: str, example: str) -> None:
    # These values end up in expressions, commands and Markdown.
    if len(value) > limits.PICKED_TEXT_CHARACTERS_MAX or not re.fullmatch(pattern, value):
        raise _invalid(value, example)


def _invalid(value: str, example: str) -> InvalidPick:
    message = (
        gettext("“{value}” doesn’t work here. Enter something like {example}.")
        if value
        else gettext("A field is empty. Enter something like {example}.")
    )
    return InvalidPick(message.format(value=value[:50], example=example))


def _ready(pick: Pick) -> WrittenCheck:
    _require(r"[1-9]\d{0,3}", str(pick.count), "3")
    _require(r"[\w./:@-]*", pick.image, "nginx:1.27")
    pods = f'pods("{pick.app}").filter(p, !(p.status in ["Terminating", "Completed", "Evicted"]))'
    is_good = "p.ready && p.running" + (f' && p.image == "{pick.image}"' if pick.image else "")
    expected = (
        gettext("`{app}` has {count} or more pods, and all of them are ready and run `{image}`.")
        if pick.image
        else gettext("`{app}` has {count} or more pods, and all of them are ready.")
    )
    # The old pods of a stuck rollout are still ready, so counting ready pods isn't enough.
    fields = {
        "expect": f"{pods}.size() >= {pick.count} && {pods}.all(p, {is_good})",
        "holds": "30s",
        "values": {"good": f"{pods}.filter(p, {is_good}).size()", "all": f"{pods}.size()"},
    }
    expected = expected.format(app=pick.app, count=pick.count, image=pick.image)
    found = (
        gettext("Pods needed: {count}. Pods found: {all}. Ready with this image: {good}.")
        if pick.image
        else gettext("Pods needed: {count}. Pods found: {all}. Ready: {good}.")
    )
    return WrittenCheck(fields, expected, found.replace("{count}", str(pick.count)))


def _answers(pick: Pick) -> WrittenCheck:
    _require(r"(?:https?|tcp)://[\w./:?=&%~+-]+", pick.url, "http://shop.local/")
    _require(CODE_TEXT, pick.contains, "Welcome")
    url = re.sub("^tcp", "http", pick.url)
    try:
        parse_address(url)
    except InvalidRequest:
        raise _invalid(pick.url, "http://shop.local/") from None
    request = f'request("{url}", "{pick.app}")' if pick.app else f'request("{url}")'
    expect, values = f"{request}.code == 200", {"code": f"{request}.code"}
    expected = (
        gettext("`{url}` answers requests from `{app}`.")
        if pick.app
        else gettext("`{url}` answers requests from outside the cluster.")
    ).format(url=pick.url, app=pick.app)
    found = gettext("Response status: {code}.")
    if url != pick.url:
        # A server with another protocol accepts the connection, and then closes it.
        expect = f'{request}.error in ["", "empty"]'
        values, found = {"connected": expect}, gettext("Connected: {connected}.")
    elif pick.contains:
        expect += f" && {request}.body.contains({json.dumps(pick.contains, ensure_ascii=False)})"
        expected += " " + gettext("The response contains `{text}`.").format(text=pick.contains)
        values["body"], found = f"{request}.body", f"{found} `{{body}}`"
    if pick.served_by and url == pick.url:
        _require(NAME, pick.served_by, "web")
        values["owned"] = f'{request}.pod in pods("{pick.served_by}").map(p, p.name)'
        expect += f" && {values['owned']}"
        expected += " " + gettext("The response comes from `{app}`.").format(app=pick.served_by)
        values["pod"] = f"{request}.pod"
        found += " " + gettext("Pods that answered: {pod}. Part of the required app: {owned}.")
    return WrittenCheck({"expect": expect, "holds": "10s", "values": values}, expected, found)


def _blocked(pick: Pick) -> WrittenCheck:
    _require(r"(?:[a-z0-9-]+/)?[a-z0-9-]+:[1-9]\d{0,4}", pick.service, "pay:80")
    name, _, port = pick.service.partition(":")
    if int(port) >= 1 << 16:
        raise _invalid(pick.service, "pay:80")
    request = f'request("{service_url(pick.service)}", "{pick.app}")'
    values = {
        # A policy drops packets, which may include DNS. A reachable database has no status code either.
        "blocked": f'{request}.error in ["no-answer", "no-name"]',
        "senders": f'pods("{pick.app}").filter(p, p.ready && p.running).size()',
        "endpoints": f'service("{name}").endpoints',
    }
    # Deleting either side would stop the requests too.
    expect = "{senders} > 0 && {endpoints} > 0 && {blocked}".format(**values)
    expected = gettext("`{app}` is blocked from reaching `{service}`, and both keep running.")
    return WrittenCheck(
        {"expect": expect, "holds": "10s", "values": values},
        expected.format(app=pick.app, service=pick.service),
        gettext("Blocked: {blocked}. Ready senders: {senders}. Ready endpoints: {endpoints}."),
    )


def _keeps_data(pick: Pick) -> WrittenCheck:
    _require(r"(?:/[\w.-]+)+/?", pick.path, "/data")
    namespace, _, name = key_of(pick.app).partition("/")
    pods, file = f'pods("{pick.app}")', f"{pick.path.rstrip('/')}/grader.txt"
    kept = (
        f'{pods}.filter(p, file("{namespace}/" + p.name, "{file}").contains("still here")).size()'
    )
    writes = [
        f"kubectl -n {namespace} exec {kind}/{name} -- sh -c 'echo still here > {file}'"
        for kind in ("deployment", "statefulset", "daemonset")
    ]
    # Only those kinds set these labels. A bare pod wouldn't come back, and the app may need it.
    deletions = [
        f"kubectl -n {namespace} delete pods -l {label} --timeout=2m"
        for label in ("pod-template-hash", "controller-revision-hash")
    ]
    fields = {
        "given": f"{pods}.exists(p, p.ready)",
        "do": [" || ".join(writes), *deletions],
        "expect": f"{kept} > 0",
        "values": {"count": kept},
    }
    expected = gettext("`{app}` keeps the files in `{path}` when its pods are replaced.")
    found = gettext("New pods that still have the test file: {count}.")
    return WrittenCheck(fields, expected.format(app=pick.app, path=pick.path), found)


def _has_value(pick: Pick) -> WrittenCheck:
    _require(rf"[A-Za-z][\w.]*/{NAME}", pick.object, "ConfigMap/settings")
    _require(FIELD_PATH, pick.field, "data.MODE")
    value = pick.value.strip()
    _require(f"(?=.){CODE_TEXT}", value, "production")
    kind, _, name = pick.object.partition("/")
    try:
        kind = resolve_resource(kind).kind
    except CommandError:
        raise _invalid(pick.object, "ConfigMap/settings") from None
    if kind in POD_SPECS and pick.field.startswith(ENV_PREFIX):
        return _sets_variable(kind, name, pick.field.removeprefix(ENV_PREFIX), value)
    values = f'fieldValues("{kind}", "{name}", {json.dumps(pick.field, ensure_ascii=False)})'
    expect = f"{json.dumps(value, ensure_ascii=False)} in {values}"
    expected = gettext("In the {kind} `{name}`, `{field}` is `{value}`.")
    return WrittenCheck(
        {"expect": expect, "values": {"actual": values}},
        expected.format(kind=kind, name=name, field=pick.field, value=value),
        gettext("Value found: {actual}."),
    )


def _sets_variable(kind: str, name: str, variable: str, value: str) -> WrittenCheck:
    _require(r"[\w.-]+", ENV_PREFIX + variable, "env.MODE")
    workload = f'object("{kind}", "{name}")'
    containers = f"{workload}.{POD_SPECS[kind]}.containers.filter(c, has(c.env))"
    values = f'c.env.filter(e, e.name == "{variable}" && has(e.value)).map(e, e.value)'
    wanted = json.dumps(value, ensure_ascii=False)
    fields = {
        "expect": f"{workload}.exists && {containers}.exists(c, {wanted} in {values})",
        "values": {"actual": f"{containers}.map(c, {values})"},
    }
    expected = gettext("The {kind} `{name}` sets `{variable}` to `{value}`.")
    return WrittenCheck(
        fields,
        expected.format(kind=kind, name=name, variable=variable, value=value),
        gettext("Value found: {actual}."),
    )


def _survives(pick: Pick) -> WrittenCheck:
    _require("|".join(FAILURES), pick.failure, report.NODE)
    expected = gettext(
        "`{app}` and every app with outside traffic survive this failure: {failure}."
    )
    return WrittenCheck(
        {"survives": [pick.failure]},
        expected.format(failure=gettext(FAILURES[pick.failure]), app=pick.app),
        gettext("The apps survived."),
        (pick.app.rpartition("/")[2],),
    )


WRITERS: dict[str, Callable[[Pick], WrittenCheck]] = {
    READY: _ready,
    ANSWERS: _answers,
    BLOCKED: _blocked,
    KEEPS_DATA: _keeps_data,
    SURVIVES: _survives,
    HAS_VALUE: _has_value,
}
