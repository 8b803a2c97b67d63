"""Plausible wrong names, ports, labels and namespaces for a solution's commands and YAML fields."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from clusterlab.content.lessons.command_parts import Part, verb_of
from clusterlab.content.lessons.yaml_fields import Field

Subject = Literal["name", "port", "label", "namespace"]

PORT = re.compile(r"(?:(?<=:)|(?<=port=)|(?<=PORT=))\d{2,5}(?![\w.])")
LABEL_VALUE = re.compile(r"(?<==)[A-Za-z][\w-]*(?![\w=-])")
NAME = re.compile(r"[A-Za-z](?:[\w-]*\w)?")
NOT_PART_OF_NAME = re.compile(r"(:\d[\w.]*|\.(yaml|sh|txt|crt|key|local)|/\[.*)\W*$")
MACHINE = re.compile(r"(?:worker|cp|vm)-\d+|server-[a-z]|[a-c]")
"""A single letter is a zone."""
LABEL_FLAGS = ("-l", "--labels", "--selector")
LABEL_VERBS = ("kubectl label", "kubectl taint", "kubectl set selector")
NAME_FLAGS = (
    "-c",
    "-f",
    "-k",
    "-t",
    "--as",
    "--clusterrole",
    "--image",
    "--name",
    "--role",
    "--user",
)
PORT_KEYS = {"containerPort", "number", "port", "targetPort"}
LABEL_KEYS = {"labels", "matchLabels", "nodeSelector", "selector"}
NAME_KEYS = {
    *(
        "claimName",
        "command",
        "host",
        "image",
        "key",
        "mountPath",
        "name",
        "path",
        "priorityClassName",
    ),
    *("resources", "secretName", "serviceName", "storageClassName", "topologyKey", "value"),
}


@dataclass(frozen=True)
class WrongValue:
    """A part of a command or a field's value, in which `right` has become `wrong`."""

    subject: Subject
    right: str
    wrong: str
    text: str


def misspell(name: str) -> str:
    """Return a name with one slip: its case, a plural, or two swapped letters."""
    if name != name.lower():
        return name.lower()
    if name.endswith("s"):
        return name[:-1]
    if len(name) > 4 and name[1] != name[2] and name[1:3].isalpha():
        return name[0] + name[2] + name[1] + name[3:]
    return f"{name}s"


def _wrong_name(name: str) -> str:
    """A machine is mixed up with its neighbor, and any other name is misspelled."""
    if not MACHINE.fullmatch(name):
        return misspell(name)
    return name[:-1] + chr(ord(name[-1]) + (1 if name[-1] in "01a" else -1))


def _wrong_port(port: str) -> str:
    return "80" if port == "8080" else "8080"


def _vary(subject: Subject, text: str, found: re.Match[str], wrong: str) -> WrongValue:
    return WrongValue(subject, found[0], wrong, text[: found.start()] + wrong + text[found.end() :])


def _vary_name(subject: Subject, text: str, start: int = 0) -> Iterator[WrongValue]:
    """Vary the last name in a word, such as `web` in `shop.local/web:1.4`."""
    for found in list(NAME.finditer(NOT_PART_OF_NAME.sub("", text), start))[-1:]:
        yield _vary(subject, text, found, _wrong_name(found[0]))


def wrong_parts(parts: list[Part]) -> Iterator[tuple[int, WrongValue]]:
    """Yield wrong versions of a command's parts, each with the part's index."""
    sets_labels = verb_of(parts) in LABEL_VERBS
    for index, part in enumerate(parts):
        text, is_argument = part.text, part.role == "argument"
        if part.role in ("verb", "kind", "filter") or "$(" in text or "{" in text:
            continue
        if port := PORT.search(text):
            yield index, _vary("port", text, port, _wrong_port(port[0]))
        value_start = len(part.flag) + 1
        label = LABEL_VALUE.search(text, value_start)
        if part.flag == "-n":
            yield index, WrongValue("namespace", text[value_start:], "default", "-n default")
        elif label and (part.flag in LABEL_FLAGS or (is_argument and sets_labels)):
            yield index, _vary("label", text, label, misspell(label[0]))
        elif part.flag in NAME_FLAGS:
            yield from ((index, each) for each in _vary_name("name", text, value_start))
        elif is_argument or (part.role == "inner" and "/" in text):
            yield from ((index, each) for each in _vary_name("name", text))


def wrong_field(field: Field) -> WrongValue | None:
    """Return a wrong version of a field's value, if that's a name, a port, a label or a namespace."""
    *parents, key = field.keys or [""]
    if key in PORT_KEYS and field.value.isdigit():
        wrong = _wrong_port(field.value)
        return WrongValue("port", field.value, wrong, wrong)
    if key in ("namespace", "kubernetes.io/metadata.name") and field.value != "default":
        return WrongValue("namespace", field.value, "default", "default")
    if LABEL_KEYS.intersection(parents[-1:]):
        return next(_vary_name("label", field.value), None)
    return (
        next(_vary_name("name", field.value), None) if key in NAME_KEYS or key.isupper() else None
    )
