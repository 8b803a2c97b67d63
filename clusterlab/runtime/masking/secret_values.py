"""Finds the values in a secret log, in every spelling that a terminal may show.

A manifest may be half-typed or invalid, and still holds its password, so nothing here parses YAML.
"""

import base64
import re
import shlex
from collections.abc import Iterable, Iterator
from contextlib import suppress

import msgspec

from clusterlab.runtime.mirror.secret_masking import (
    COMMAND,
    FIELD,
    KIND,
    MASK,
    PUNCTUATION,
    WORDS,
    mask_manifest,
)
from simulation.helm.charts.documents import format_yaml
from simulation.helm.releases.storage import decode_release
from simulation.kernel.meter import Meter
from simulation.replay.generators import LITERALS, find_fields
from simulation.replay.secret_log import Entry, SecretLog, decode

QUOTED = r""""(?:\\.|[^"\\])*+"|'(?:''|[^'])*+'"""
SCALAR = re.compile(rf"{QUOTED}|.*?(?= #|$)")
PAIR = re.compile(rf"""(?<![\w.-])([\w.-]++)["']?[ \t]*+[:=][ \t]*+({QUOTED}|[^\n,{{}}]+)""")
FLOW_DATA = re.compile(rf"""\b(?:data|stringData)["']?\s*:\s*\{{((?:{QUOTED}|[^}}])*+)""")
BOUNDARY = re.compile(r"^---|^- (?=apiVersion)|^ {8}\{$|^[A-Z]+$", re.MULTILINE)
"""Ends a document, an item of a List, or a here-document."""
JSON_PATCH = re.compile(r"""\bpath["']?[ \t]*:[ \t"']*/(?:data|stringData)/""")
CREDENTIAL = re.compile(r"pass|pw|token|secret|key|auth$", re.IGNORECASE)
URL_PASSWORD = re.compile(r"://[^\s:/@]*:([^\s/@]+)@")
ASSIGNMENT = re.compile(r"(?:(\w+)=)?(.*)", re.DOTALL)
PART_LENGTH = 5
"""A shorter line of a value, such as a brace, gives nothing away."""
BASE64_COLUMNS = 76


def find_entries(log: SecretLog, meter: Meter, lines: Iterable[str] = ()) -> set[Entry]:
    """Return each spelling of each value, with its key. `lines` are the lines that were typed."""
    meter.spend(log.characters)
    written: set[Entry] = set()
    for text in sorted(log.texts):
        _add_script(log, text)
        written.update(_read_literals(text))
        for document in BOUNDARY.split(text):
            if "stringData" in document or "secret" in map(str.lower, KIND.findall(document)):
                written.update(_read_manifest(document))
                pairs = PAIR.findall(document) if JSON_PATCH.search(document) else []
                written.update(each for each in pairs if each[0] == "value")
    for patch in log.patches:
        written.update(_read_manifest(patch))
        if re.search("/(data|stringData)", patch):
            written.update(each for each in PAIR.findall(patch) if each[0] not in ("op", "path"))
    found = log.entries | {(key, each) for key, value in written for each in _read_scalar(value)}
    found |= _read_helm_values(log, meter)
    found |= {each for _, value in found for each in _find_credentials(value)}
    if values := {value.strip() for _, value in found}:
        variables = {name for text in log.texts for name in re.findall(r"\$\{?(\w+)", text)}
        for word in {word for line in lines for word in WORDS.findall(line)}:
            meter.spend(len(word) + len(values))
            found.update(_read_word(word, values, variables))
    return {(key, each) for key, value in found for each in _spell(value)}


def _read_helm_values(log: SecretLog, meter: Meter) -> set[Entry]:
    """Return the values that were given to Helm, except ordinary ones that the picture needs, such as an image."""
    texts, manifests = set(log.helm_values), set()
    for release in filter(None, map(decode_release, log.releases.values())):
        texts.add(text := format_yaml(release.config))
        manifests.add(release.manifest)
        meter.spend(len(text) + len(release.manifest))
    public = "".join(map(mask_manifest, manifests))
    found = set()
    for line in (line for text in texts for line in text.splitlines()):
        meter.spend(1 + len(public) // 1_000)
        field = FIELD.match(line)
        if field and "#" not in field[1] and not PUNCTUATION.fullmatch(field[4]):
            key = field[3] or ""
            found |= {
                (key.rpartition(".")[2], value)
                for value in _read_scalar(field[4])
                if CREDENTIAL.search(key) or value not in public
            }
    return found


def _read_word(word: str, values: set[str], variables: set[str]) -> Iterator[Entry]:
    """Yield a shell word that is a value with escapes, or that puts part of a value in one of the variables."""
    name, typed = ASSIGNMENT.findall(word)[0]
    with suppress(ValueError):
        plain = "".join(shlex.split(typed))
        is_part = (
            name in variables and len(plain) >= PART_LENGTH and any(plain in e for e in values)
        )
        if is_part:
            yield name, plain
        # Unlike a shell, shlex keeps the backslash of \$ between double quotes.
        if plain and (is_part or {plain, plain.replace(r"\$", "$")} & values):
            yield name, typed.strip("'\"")


def _add_script(log: SecretLog, text: str) -> None:
    """Add the commands of a script that may never have run."""
    for command in COMMAND.findall(text.replace("\\\n", " ")):
        if "secret" in command or "helm" in command:
            with suppress(ValueError):
                words = shlex.split(command)
                log.add_command([re.sub(r"(?<![^=])\$.*", "", each) for each in words], {})


def _read_literals(text: str) -> Iterator[Entry]:
    """Yield the literals of Kustomize's Secret generators."""
    for field, _, items in find_fields(text):
        for item in items if field == LITERALS else ():
            for literal in _read_scalar(item):
                if "=" in literal:
                    key, value = literal.split("=", 1)
                    yield key, value


def _read_manifest(text: str) -> Iterator[Entry]:
    for data in FLOW_DATA.findall(text):
        yield from PAIR.findall(data)
    # The annotation of `kubectl apply` repeats the whole manifest on one line.
    lines = [
        e
        for e in FLOW_DATA.sub("", text).split("\n")
        if '{"apiVersion' not in e and r"{\"apiVersion" not in e
    ]
    for line, masked in zip(lines, mask_manifest("\n".join(lines)).split("\n"), strict=True):
        if masked.endswith(MASK) and (field := FIELD.match(masked)):
            yield field[3] or "", line[len(masked) - len(MASK) :]


def _read_scalar(text: str) -> Iterator[str]:
    """Yield a value as it's written, unescaped and decoded."""
    scalar = SCALAR.match(text.strip())
    value = scalar[0] if scalar else text
    if value.startswith("#") or value == "null":
        return
    yield (bare := value.strip("'\" "))
    yield bare.replace("''", "'")
    with suppress(msgspec.DecodeError):
        yield msgspec.json.decode(value, type=str)
    if "\N{REPLACEMENT CHARACTER}" not in (plain := decode(bare)):
        yield plain


def _find_credentials(value: str) -> Iterator[Entry]:
    """Yield the passwords inside a URL or a file, such as .dockerconfigjson."""
    yield from (("", each) for each in URL_PASSWORD.findall(value))
    for key, text in PAIR.findall(value):
        if CREDENTIAL.search(key) and text.strip("="):
            for each in _read_scalar(text):
                yield key, each
                if key == "auth":
                    yield "password", each.partition(":")[2]


def _spell(value: str) -> Iterator[str]:
    if not (plain := value.strip()):
        return
    yield from (plain, plain.strip("'\"") or plain, msgspec.json.encode(plain).decode()[1:-1])
    parts = [each.strip() for each in plain.splitlines()]
    # `echo VALUE | base64` adds a newline, and wraps its output.
    for each in (value, plain, value + "\n"):
        yield (text := base64.b64encode(each.encode()).decode())
        parts += (text[at : at + BASE64_COLUMNS] for at in range(0, len(text), BASE64_COLUMNS))
    yield from (each for each in parts if len(each) >= PART_LENGTH)
