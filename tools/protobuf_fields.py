"""Generate clusterlab/kubeapi/protobuf_fields.json from the Kubernetes types in a Go program.

    micromamba create -p /tmp/helm -c conda-forge --platform linux-64 kubernetes-helm=4.2.0
    python -m tools.protobuf_fields /tmp/helm/bin/helm

A Go program describes each of its structs for reflection. Unlike the .proto files, these descriptions say
which fields are pointers, which are inlined and which are left out of JSON when empty. The tool only reads
the program, which must be a 64-bit ELF file that Go's own linker built. With `--check`, it writes nothing and
fails if the table is out of date.
"""

import argparse
import json
import re
import struct
import sys
from collections.abc import Iterator
from pathlib import Path

from clusterlab.kubeapi.protobuf import FIELDS_FILE, SPECIAL_MESSAGES, Field

API_PACKAGE = re.compile(r"k8s\.io/(api/\w+|apiextensions-apiserver/pkg/apis/\w+)/v\w+")
DELETE_OPTIONS = "k8s.io/apimachinery/pkg/apis/meta/v1", "DeleteOptions"

# Kinds, flags and offsets of the type descriptions in Go's package internal/abi.
BOOL, INT32, INT64, UINT8, FLOAT64, MAP, POINTER, SLICE, STRING, STRUCT = (
    1, 5, 6, 8, 14, 21, 22, 23, 24, 25,
)  # fmt: skip
SCALARS = {BOOL: "bool", INT32: "int", INT64: "int", FLOAT64: "double", STRING: "string"}
NAMED_FLAG, HAS_TAG_FLAG = 4, 2
FLAGS_AT, KIND_AT, NAME_AT, ELEMENT_AT, MAP_VALUE_AT, FIELDS_AT, PACKAGE_AT = (
    20, 23, 40, 48, 56, 56, 80,
)  # fmt: skip
NAMED_STRUCT_SIZE, FIELD_SIZE = 96, 24


class GoTypes:
    """The type descriptions in a Go program. A type is an offset into its read-only data."""

    def __init__(self, program: bytes) -> None:
        (headers_at,) = struct.unpack_from("<Q", program, 40)
        size, count, names = struct.unpack_from("<3H", program, 58)
        sections = [
            struct.unpack_from("<I12x3Q", program, headers_at + n * size) for n in range(count)
        ]
        _, self._address, start, length = next(
            each
            for each in sections
            if program.startswith(b".rodata\0", sections[names][2] + each[0])
        )
        self._data = program[start : start + length]

    def named_structs(self) -> Iterator[int]:
        """Yield every named struct. Each one points to its fields, which follow it directly."""
        words = memoryview(self._data)[: len(self._data) // 8 * 8].cast("Q")
        for index, word in enumerate(words):
            start = index * 8 - FIELDS_AT
            is_match = word == self._address + start + NAMED_STRUCT_SIZE
            if (
                is_match
                and self.kind(start) == STRUCT
                and self._data[start + FLAGS_AT] & NAMED_FLAG
            ):
                yield start

    def kind(self, go_type: int) -> int:
        """Return a type's kind, such as STRUCT."""
        return self._data[go_type + KIND_AT] & 31

    def name(self, go_type: int) -> tuple[str, str]:
        """Return a named struct's package and name."""
        package, name = (
            self._text(struct.unpack_from("<i", self._data, go_type + at)[0] + 1)[0]
            for at in (PACKAGE_AT, NAME_AT)
        )
        return package, name.rpartition(".")[2]

    def element(self, go_type: int) -> int:
        """Return the type that a pointer, a slice or a map holds."""
        return self._follow(go_type + (MAP_VALUE_AT if self.kind(go_type) == MAP else ELEMENT_AT))

    def fields(self, go_type: int) -> Iterator[tuple[int, dict[str, str]]]:
        """Yield the type and the tags of each field of a struct."""
        first = self._follow(go_type + FIELDS_AT)
        (count,) = struct.unpack_from("<Q", self._data, go_type + FIELDS_AT + 8)
        for field in range(first, first + count * FIELD_SIZE, FIELD_SIZE):
            name = self._follow(field)
            has_tag = self._data[name] & HAS_TAG_FLAG
            tags = self._text(self._text(name + 1)[1])[0] if has_tag else ""
            yield self._follow(field + 8), dict(re.findall(r'(\w+):"([^"]*)"', tags))

    def _follow(self, pointer: int) -> int:
        return int(struct.unpack_from("<Q", self._data, pointer)[0] - self._address)

    def _text(self, start: int) -> tuple[str, int]:
        """Return a string that follows its length, and where it ends."""
        length, start = self._data[start], start + 1
        if length > 127:
            length, start = length - 128 + (self._data[start] << 7), start + 1
        return self._data[start : start + length].decode(), start + length


class TableBuilder:
    """Collects the messages that a request can contain."""

    def __init__(self, types: GoTypes) -> None:
        self._types = types
        self.messages: dict[str, dict[int, Field]] = {}

    def add(self, go_type: int) -> str:
        """Add a struct and everything in it. Return its name, such as apps.v1.Deployment."""
        package, short_name = self._types.name(go_type)
        name = ".".join((*package.split("/")[-2:], short_name))
        if name not in self.messages and name not in SPECIAL_MESSAGES:
            fields = self.messages[name] = {}
            for field_type, tags in self._types.fields(go_type):
                if number := re.search(r",(\d+)", tags.get("protobuf", "")):
                    fields[int(number[1])] = self._field(field_type, tags["json"])
                elif tags.get("json") not in (",inline", "-"):
                    raise SystemExit(f"{name} has a field without a protobuf number: {tags}")
        return name

    def _field(self, go_type: int, json_tag: str) -> Field:
        name, *options = json_tag.split(",")
        kind = self._types.kind(go_type)
        if kind == MAP or (kind == SLICE and self._type_name(go_type) != "bytes"):
            element = self._type_name(self._types.element(go_type))
            return Field(name, element, "map" if kind == MAP else "list")
        is_optional = "omitempty" in options and kind not in (POINTER, STRUCT)
        mode = "omitempty" if is_optional or "omitzero" in options else "keep"
        return Field(name, self._type_name(go_type), mode if name else "inline")

    def _type_name(self, go_type: int) -> str:
        kind = self._types.kind(go_type)
        if kind == POINTER:
            return self._type_name(self._types.element(go_type))
        if kind == SLICE:
            element = self._types.kind(self._types.element(go_type))
            return {UINT8: "bytes", STRING: "strings"}.get(element, "list")
        return self.add(go_type) if kind == STRUCT else SCALARS[kind]


def render_table(program: bytes) -> str:
    """Return the table as JSON, with one message on each line and its fields in declaration order."""
    types = GoTypes(program)
    builder = TableBuilder(types)
    for go_type in types.named_structs():
        package, name = types.name(go_type)
        is_kind = API_PACKAGE.fullmatch(package) and any(
            types.kind(field) == STRUCT and types.name(field)[1] == "TypeMeta"
            for field, _ in types.fields(go_type)
        )
        if (is_kind and not name.endswith("List")) or (package, name) == DELETE_OPTIONS:
            builder.add(go_type)
    version = re.search(rb"\ndep\tk8s\.io/api\tv0\.(\d+)\.", program)
    if version is None:
        raise SystemExit("This program doesn't list k8s.io/api among its modules.")
    lines = ",\n".join(
        f'"{name}":{json.dumps(fields, separators=(",", ":"))}'
        for name, fields in sorted(builder.messages.items())
    )
    return f'{{"version":"1.{version[1].decode()}","messages":{{\n{lines}\n}}}}\n'


def main() -> int:
    """Write the table, or check it."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program", type=Path)
    parser.add_argument("--check", action="store_true")
    arguments = parser.parse_args()
    table = render_table(arguments.program.read_bytes())
    if not arguments.check:
        FIELDS_FILE.write_text(table, encoding="utf-8")
    elif FIELDS_FILE.read_text(encoding="utf-8") != table:
        print(f"{FIELDS_FILE.name} doesn't match {arguments.program}.", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
