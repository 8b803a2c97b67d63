"""Releases are stored as Helm stores them, and no Secret can break a command."""

import base64
import gzip
import json
from random import Random

import pytest

from simulation.helm.releases.limits import RELEASE_BYTES_MAX
from simulation.helm.releases.record import Info, Release
from simulation.helm.releases.storage import decode_release, encode_release, release_json
from simulation.kube.objects.config import Secret
from simulation.kube.objects.meta import ObjectMeta
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

SECRET = "sh.helm.release.v1.demo.v1"
RECORD = b'{"name": "a", "info": {}, "config": {"a": %s}}'


def encoded(data: bytes) -> str:
    return base64.b64encode(base64.b64encode(data)).decode()


def secret_with(data: str) -> Secret:
    return Secret(ObjectMeta(name=SECRET, labels={"owner": "helm"}), data={"release": data})


@pytest.mark.parametrize("length", [0, 70_000, 200_000])
def test_any_gzip_reader_can_read_a_release(length: int) -> None:
    release = Release("a", Info(status="deployed"), config={"n": 3.0}, manifest="x" * length + "한")

    secret = encode_release(release, {})

    stored = gzip.decompress(base64.b64decode(base64.b64decode(secret.data["release"])))
    assert json.loads(stored)["manifest"] == release.manifest
    assert b'"config":{"n":3}' in stored
    assert decode_release(secret).manifest == release.manifest


def test_a_compressed_release_is_read_up_to_the_limit() -> None:
    def padded(size: int) -> Secret:
        return secret_with(encoded(gzip.compress((RECORD % b"1").ljust(size))))

    assert decode_release(padded(RELEASE_BYTES_MAX - 1)).config == {"a": 1}
    assert decode_release(padded(RELEASE_BYTES_MAX + 1)) is None


@pytest.mark.parametrize(
    "data",
    [
        "",
        "한",
        base64.b64encode(b"not base64!").decode(),
        encoded(gzip.compress(RECORD % b"1")[:-9]),
        encoded(b"\x1f\x8b\x08" + b"\xff" * 20),
        encoded(b"[]"),
        encoded(b'{"name": "\xff", "info": {}}'),
        encoded(RECORD % b"1e999"),
        encoded(RECORD % (b"[" * 500 + b"]" * 500)),
        encoded(RECORD % (b"[" * 100_000)),
    ],
    ids=range(10),
)
def test_a_malformed_secret_is_skipped(data: str) -> None:
    assert decode_release(secret_with(data)) is None


ODD = (
    None,
    "",
    "x",
    -1,
    10**30,
    [],
    [None],
    {},
    {"a": [1]},
    "a: [",
    "- 1",
    "9999-12-31T23:59:59-23:00",
)
LINES = (
    "helm list; helm history demo; helm status demo; helm status demo -o json; helm get all demo",
    "helm get metadata demo; helm get values demo -a; helm test demo --timeout 1s",
    "helm upgrade demo ./demo --reuse-values; helm rollback demo 1; helm uninstall demo",
)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(12), pytest.param(range(12, 40), marks=pytest.mark.soak)])
def test_commands_survive_a_release_with_odd_fields(seeds: range) -> None:
    installed = a_lab()
    typed(installed, "helm create demo; helm install demo ./demo --set replicaCount=0")
    checkpoint, readable = installed.freeze(compress=False), 0
    stored = release_json(decode_release(installed.world.store.get("Secret", f"default/{SECRET}")))

    for seed in seeds:
        random, record = Random(seed), json.loads(json.dumps(stored))
        part = random.choice(
            [record, record["info"], record["chart"], record["chart"]["metadata"], *record["hooks"]]
        )
        part[random.choice(sorted(part))] = random.choice(ODD)
        patch = json.dumps({"data": {"release": encoded(json.dumps(record).encode())}})
        lab = Lab.thaw(installed.genesis, checkpoint)
        assert (
            typed(
                lab, f"kubectl patch secret {SECRET} --patch-file p.json", {"p.json": patch}
            ).status
            == 0
        )

        text = "".join(typed(lab, each).text for each in LINES)

        assert "InternalError" not in text, (seed, text)
        readable += "REVISION: 1" in text
    assert readable > len(seeds) / 4
