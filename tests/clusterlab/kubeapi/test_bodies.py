"""Request bodies in JSON, YAML and protobuf.

recorded_bodies.json holds what real programs sent. Each kubectl command is paired with its own output under
`--dry-run=client -o json`, and each API server response with the same response in JSON.
"""

import asyncio
import base64
import contextlib
import gzip
import json
import random
import struct
from pathlib import Path
from typing import Any

import pytest

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.bodies import APPLY_PATCH, PROTOBUF, YAML, Body, decode_body
from clusterlab.kubeapi.body_decoder import BodyDecoder
from clusterlab.kubeapi.errors import ApiError
from tests.support.server.fake_clock import FakeClock

JSON = "application/json"
RECORDED = json.loads(Path(__file__).with_name("recorded_bodies.json").read_bytes())


def decoded(content_type: str, raw: bytes) -> Any:
    return json.loads(decode_body("POST", content_type, raw).json)


def without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: without_nulls(each) for key, each in value.items() if each is not None}
    return [without_nulls(each) for each in value] if isinstance(value, list) else value


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, value: bytes | int) -> bytes:
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def envelope(api_version: bytes, kind: bytes, message: bytes) -> bytes:
    return b"k8s\0" + field(1, field(1, api_version) + field(2, kind)) + field(2, message)


def pod(spec: bytes) -> bytes:
    return envelope(b"v1", b"Pod", field(2, spec))


def crd(schema: bytes, depth: int = 0) -> bytes:
    """Return a CRD whose schema is wrapped in `depth` levels of `not`."""
    for _ in range(depth):
        schema = field(28, schema)
    spec = field(7, field(4, field(1, schema)))
    return envelope(b"apiextensions.k8s.io/v1", b"CustomResourceDefinition", field(2, spec))


def alias_bomb(levels: int) -> str:
    lists = (f"&a{n} [{', '.join([f'*a{n - 1}'] * 10)}]" for n in range(1, levels))
    return f"[&a0 x, {', '.join(lists)}]"


def test_protobuf_becomes_the_json_that_go_would_send() -> None:
    for each in RECORDED["objects"]:
        found = decoded(PROTOBUF, base64.b64decode(each["protobuf"]))
        expected = without_nulls(each["json"])
        # Some commands print the namespace in a dry run, but only send it in the URL.
        if "namespace" not in found["metadata"]:
            expected["metadata"].pop("namespace", None)
        assert found == expected, each["source"]


def test_helm_can_store_and_delete_a_release() -> None:
    secret = decoded(PROTOBUF, base64.b64decode(RECORDED["helm_release"]))
    assert secret["type"] == "helm.sh/release.v1"
    release = gzip.decompress(base64.b64decode(base64.b64decode(secret["data"]["release"])))
    assert json.loads(release)["name"] == secret["metadata"]["labels"]["name"] == "x"
    options = decoded(PROTOBUF, base64.b64decode(RECORDED["helm_delete"]))
    assert options == {"apiVersion": "v1", "kind": "DeleteOptions"}


@pytest.mark.parametrize("zero", [0, b"", field(1, b"") + field(2, field(1, 0))])
def test_an_unset_field_of_a_newer_client_is_ignored(zero: bytes | int) -> None:
    assert decoded(PROTOBUF, pod(field(10, b"a") + field(900, zero)))["spec"] == {"nodeName": "a"}


@pytest.mark.parametrize(
    ("content_type", "raw"),
    [
        ("", b'{"b": 1, "a": ["\\ud83d\\ude42"]}'),
        ("Application/JSON; charset=utf-8", '\ufeff{"b": 1, "a": ["🙂"]}'.encode()),
        (YAML, "b: 1\na:\n- 🙂\n".encode()),
        (YAML, "{b: 1, a: [🙂]}".encode()),
    ],
)
def test_text_formats_keep_their_key_order(content_type: str, raw: bytes) -> None:
    assert decode_body("PUT", content_type, raw) == Body('{"b":1,"a":["🙂"]}', "")


def test_a_patch_needs_a_patch_type() -> None:
    assert decode_body("PATCH", APPLY_PATCH, b"a: 1") == Body('{"a":1}', "apply")
    assert decode_body("PATCH", "application/json-patch+json", b"[]") == Body("[]", "json")
    with pytest.raises(ApiError, match=r"include: application/json-patch\+json") as error:
        decode_body("PATCH", JSON, b"{}")
    assert error.value.refused.code == 415


def test_a_request_without_a_body_can_have_any_content_type() -> None:
    assert decode_body("DELETE", "text/plain", b"") == Body("", "")


def test_a_large_crd_can_be_applied() -> None:
    content = {f"field{n}": {"type": "string", "description": "x" * 60} for n in range(13_000)}
    assert (
        json.loads(decode_body("PATCH", APPLY_PATCH, json.dumps(content).encode()).json) == content
    )


BAD_BODIES = [
    ("application/x-www-form-urlencoded", b"{}", 415, "accepted media types include"),
    (JSON, b'{"a": NaN}', 400, "invalid character (byte 6)"),
    (JSON, b'{\n"a": "\xff"}', 400, "line 2 of the request body isn't valid UTF-8"),
    (JSON, b'["\\\\ud800", "\\ud83d\\ude42\\ud801"]', 400, "\\ud801 is only half of a surrogate"),
    (JSON, b'{"a": [9223372036854775808]}', 400, "the integer at a[0] doesn't fit in 64 bits"),
    (JSON, b'{"a": 1e999}', 400, "out of range"),
    (JSON, b"[" * 61 + b"]" * 61, 400, "nested more than 60 levels"),
    (JSON, b"[" * 100_000, 400, "nested more than 60 levels"),
    (JSON, b"[" + b"0," * 400_000 + b"0]", 413, "too many values"),
    (YAML, b"a: 1\nb: c: d", 400, "line 2, column 5: mapping values are not allowed"),
    (YAML, b'a: "\\ud800"', 400, "line 1, column 4: found invalid Unicode"),
    (YAML, b"a: 18446744073709551615", 400, "the integer at a doesn't fit"),
    (YAML, alias_bomb(12).encode(), 400, "excessive aliasing"),
    (YAML, f"? {alias_bomb(6)}\n: 1".encode(), 400, "line 1, column 3: invalid map key"),
    (YAML, b"- &a " + b"x" * 60_000 + b"\n- *a" * 30, 413, "bytes as JSON"),
    (YAML, b"a: " + b"x" * 600_000, 413, "Send JSON instead"),
    (PROTOBUF, b"{}", 400, "prefix"),
    (PROTOBUF, envelope(b"example.com/v1", b"Widget", b""), 415, 'kind "Widget"'),
    (PROTOBUF, pod(field(900, 1)), 400, "spec: unknown field number 900"),
    (PROTOBUF, pod(field(900, b"text")), 400, "spec: unknown field number 900"),
    (PROTOBUF, pod(field(900, field(1, 1) + field(2, 0))), 400, "spec: unknown field number 900"),
    (PROTOBUF, pod(field(10, 1)), 400, "spec.nodeName: wrong wire type"),
    (PROTOBUF, pod(field(10, b"\xed\xa0\x80")), 400, "spec.nodeName: invalid UTF-8"),
    (PROTOBUF, pod(field(10, b"abc")[:-1]), 400, "spec: unexpected end of data"),
    (PROTOBUF, pod(field(10, b"\1" * 300_000)), 413, "bytes as JSON"),
    (
        PROTOBUF,
        envelope(b"v1", b"Pod", field(1, field(8, field(1, 2**62)))),
        400,
        "creationTimestamp",
    ),
    (PROTOBUF, crd(b"\x49" + struct.pack("<d", float("nan"))), 400, "maximum must be finite"),
    (PROTOBUF, crd(b"", depth=2_000), 400, "nested more than 60 levels"),
]


@pytest.mark.parametrize(
    ("content_type", "raw", "code", "words"), BAD_BODIES, ids=[each[3] for each in BAD_BODIES]
)
def test_a_bad_body_is_explained(content_type: str, raw: bytes, code: int, words: str) -> None:
    with pytest.raises(ApiError) as error:
        decode_body("POST", content_type, raw)
    assert words in str(error.value)
    assert error.value.response.code == code


def test_a_damaged_body_is_refused_or_becomes_valid_json() -> None:
    chance = random.Random(1)
    samples = [(PROTOBUF, base64.b64decode(each["protobuf"])) for each in RECORDED["objects"]]
    samples += [(JSON, json.dumps(each["json"]).encode()) for each in RECORDED["objects"][:8]]
    samples += [(YAML, b'a: &x {b: [1, "\\u00e9"], <<: {c: !!str 2}}\nd: *x\ne: |\n  f\n')] * 8
    for _ in range(2_000):
        content_type, original = chance.choice(samples)
        raw = bytearray(original)
        for _ in range(chance.randint(1, 3)):
            at = chance.randrange(len(raw))
            raw[at : at + chance.choice((0, 1, 1, 1, 5))] = [
                chance.choice((chance.randrange(256), chance.choice(original)))
            ]
        with contextlib.suppress(ApiError):
            text = decode_body("POST", content_type, bytes(raw)).json
            json.loads(text.encode() or "null", parse_constant=pytest.fail)


async def test_costly_bodies_only_throttle_their_own_key(clock: FakeClock) -> None:
    decoder, costly = BodyDecoder(), b"[" + b"0," * 400_000 + b"0]"
    sent = (decoder.decode("busy", "POST", JSON, costly) for _ in range(10))
    codes = [each.refused.code for each in await asyncio.gather(*sent, return_exceptions=True)]
    assert codes == [413] * 5 + [429] * 5
    assert await decoder.decode("other", "POST", JSON, b"{}") == Body("{}", "")
    clock.advance(limits.BODY_WORK_BURST / limits.BODY_WORK_PER_SECOND)
    assert await decoder.decode("busy", "POST", JSON, b"{}") == Body("{}", "")
