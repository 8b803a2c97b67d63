"""Stores releases in Secrets, in Helm's own format: JSON, gzipped and encoded in base64.

Anyone can write such a Secret, so nothing in it is trusted. Like Helm, this skips the ones that it can't read.
"""

import json
import struct
import zlib
from base64 import b64decode, b64encode
from collections.abc import Iterable
from typing import Any

import msgspec

from simulation.helm.charts.documents import depth_of, with_integers
from simulation.helm.releases.limits import RELEASE_BYTES_MAX, VALUES_DEPTH_MAX
from simulation.helm.releases.record import Release
from simulation.kernel.budget import charge
from simulation.kube.objects.config import Secret
from simulation.kube.objects.meta import ObjectMeta

SECRET_TYPE = "helm.sh/release.v1"
RECORD_PREFIX = "sh.helm.release."
SYSTEM_LABELS = ("name", "owner", "status", "version", "createdAt", "modifiedAt")
GZIP_HEADER = b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff"
STORED_BLOCK_BYTES = 0xFFFF


def secret_name(name: str, revision: int) -> str:
    """Return the name of the Secret that holds a revision."""
    return f"{RECORD_PREFIX}v1.{name}.v{revision}"


def decode_release(secret: Secret) -> Release | None:
    """Return the revision in a Secret, or None if it doesn't hold a readable one."""
    encoded = secret.data.get("release", "")
    if secret.metadata.labels.get("owner") != "helm":
        return None
    charge(20 + len(encoded) // 100)
    try:
        data = b64decode(b64decode(encoded), validate=True)
        if data.startswith(GZIP_HEADER[:3]):
            stream = zlib.decompressobj(wbits=31)
            data = stream.decompress(data, RELEASE_BYTES_MAX)
            charge(len(data) // 100)
            if not stream.eof:
                return None
        charge(2 * (data.count(b",") + data.count(b"[") + data.count(b"{")))
        release = msgspec.json.decode(data, type=Release)
    except ValueError, zlib.error, msgspec.DecodeError, RecursionError:
        return None
    if depth_of([release.chart, release.config]) > VALUES_DEPTH_MAX:
        return None
    return msgspec.structs.replace(release, labels=secret.metadata.labels)


def release_history(secrets: Iterable[Secret], namespace: str, name: str) -> list[Release]:
    """Return a release's readable revisions, oldest first."""
    found = (
        decode_release(each)
        for each in secrets
        if each.metadata.namespace == namespace and each.metadata.labels.get("name") == name
    )
    return sorted(filter(None, found), key=lambda each: each.revision)


def encode_release(release: Release, time_label: dict[str, str]) -> Secret:
    """Return the Secret for a revision. `time_label` is its createdAt or modifiedAt label."""
    data = go_json(release_json(release)).encode()
    charge(len(data) // 20)
    labels = {
        **custom_labels(release),
        **time_label,
        "name": release.name,
        "owner": "helm",
        "status": release.status,
        "version": str(release.revision),
    }
    name = secret_name(release.name, release.revision)
    return Secret(
        ObjectMeta(name=name, namespace=release.namespace, labels=labels),
        data={"release": b64encode(b64encode(_gzip(data))).decode()},
        type=SECRET_TYPE,
    )


def custom_labels(release: Release) -> dict[str, str]:
    """Return the labels that a user gave a release."""
    return {key: value for key, value in release.labels.items() if key not in SYSTEM_LABELS}


def release_json(release: Release) -> Any:
    """Return a revision as Helm stores it."""
    config = with_sorted_keys(release.config)
    return msgspec.to_builtins(msgspec.structs.replace(release, config=config, labels={}))


def go_json(content: Any) -> str:
    """Return JSON as Go writes it."""
    text = json.dumps(with_integers(content), separators=(",", ":"), ensure_ascii=False)
    for character in "<>&\u2028\u2029":
        text = text.replace(character, f"\\u{ord(character):04x}")
    return text.encode(errors="replace").decode()


def with_sorted_keys(values: Any) -> Any:
    """Return values with their keys in the order that Go writes a map."""
    charge(1)
    if isinstance(values, dict):
        return {key: with_sorted_keys(values[key]) for key in sorted(values)}
    return [with_sorted_keys(each) for each in values] if isinstance(values, list) else values


def _gzip(data: bytes) -> bytes:
    """Return a gzip stream of stored blocks. zlib's output varies by version, which would change a lab's digest."""
    parts = [GZIP_HEADER]
    for start in range(0, len(data), STORED_BLOCK_BYTES):
        block = data[start : start + STORED_BLOCK_BYTES]
        is_last = start + len(block) == len(data)
        parts += [struct.pack("<BHH", is_last, len(block), len(block) ^ 0xFFFF), block]
    return b"".join([*parts, struct.pack("<II", zlib.crc32(data), len(data))])
