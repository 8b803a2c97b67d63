"""Someone who may only watch a lab never receives its Secrets' values."""

import asyncio
import base64
import json
import zlib
from collections.abc import AsyncIterator
from itertools import count
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.http import JsonResponse
from django.test import RequestFactory

from clusterlab.labs import hub
from clusterlab.labs.masked_responses import masks_secrets
from clusterlab.runtime import keys, limits
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle, lookback
from clusterlab.runtime.masking.lab_mask import LabMask
from clusterlab.runtime.masking.lab_secrets import LabSecrets
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.mirror.secret_masking import MASK
from clusterlab.runtime.models import Link
from simulation.lab import queries
from simulation.projection.topics import TOPICS
from tests.support.server.lab_sockets import connect
from tests.support.server.running import PATIENCE_S
from tests.support.server.sockets import Socket, stop_other_tasks

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

PASSWORD, WORD, UNAPPLIED = "Tr0ub4dor-3", "swordfish", "not-applied-9"
VALUES = [PASSWORD, WORD, UNAPPLIED]
SPELLINGS = VALUES + [base64.b64encode(each.encode()).decode() for each in VALUES]
MANIFEST = f"""\
apiVersion: v1
kind: Secret
metadata: {{name: db}}
stringData: {{password: {PASSWORD}, word: {WORD}, user: vault}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{name: careless}}
data: {{url: "postgres://me:{PASSWORD}@db", word: {WORD}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: vault}}
spec:
  containers:
  - name: app
    image: busybox
    command: [sh, -c, "echo $password $word; sleep 9999"]
    env: [{{name: COPY, value: {PASSWORD}}}]
    envFrom: [{{secretRef: {{name: db}}}}]
"""
DRAFT = f"kind: Secret\nstringData:\n  token: {UNAPPLIED}\n"
SECRET, POD = {"kind": "Secret", "key": "default/db"}, {"kind": "Pod", "key": "default/vault"}
REVEALING_LINES = [
    "kubectl get secret db -o yaml",
    "kubectl get secret db -o jsonpath={.data.password}",
    "kubectl describe pod vault | grep COPY",
    "kubectl logs vault",
    "kubectl exec vault -- env",
    "kubectl exec vault -- printenv word",
    "cat app.yaml draft.yaml",
]
REVEALING = {
    "object": [SECRET, POD],
    "yaml": [SECRET, {"kind": "File", "key": "app.yaml"}, {"kind": "File", "key": "draft.yaml"}],
    "download": [{}],
    "kubectl": [{"argv": ["kubectl", "get", "secret", "db", "-o", "json"]}],
    "line": [{"line": each} for each in REVEALING_LINES],
    "session": [{"session": "print"}],
}
"""Queries whose answers show a value to the lab's owner."""
OTHERS = {
    "release": [{"key": "default/db"}],
    "pieces": [{"file": "app.yaml"}],
    "turn-dial": [{"file": "app.yaml", "piece": "replicas", "value": 2, "apps": []}],
    "replacement": [POD | {"text": MANIFEST.rpartition("---")[2]}],
    "entry": [{"index": 1}],
    "why": [SECRET, POD],
    "explain-scheduling": [{"pod": POD["key"]}],
    "placement": [POD],
    "permissions": [POD],
    "request": [{"url": "http://shop.local/"}],
    "page": [{"url": "http://shop.local/"}],
    "node": [{"key": "worker-1"}],
    "subscribe": [{"tables": TOPICS}],
    **{each: [{}] for each in ("new-app", "faults", "kinds", "senders", "history")},
}
RESPELLING_LINES = [
    "kubectl get secret db -o jsonpath={.data.password} | base64 -d | cut -c2-",
    "kubectl get secret db -o go-template='{{slice .data.password 1}}'",
    "kubectl get secret db -o yaml | grep -c VHI",
    "kubectl get pods | grep -o . app.yaml",
    "kubectl exec vault -- sh -c 'echo ${password#T}'",
    "kubectl exec -it vault -- sh",
    "kubectl logs vault --limit-bytes=8",
    "kubectl create secret generic x --from-file=app.yaml --dry-run=client -o yaml",
    "sed s/0/o/ app.yaml",
]


def reveals(message: Any) -> bool:
    return any(each in json.dumps(message) for each in SPELLINGS)


class Page:
    """A socket, and everything that it has received."""

    ids = count()

    def __init__(self, socket: Socket) -> None:
        self.socket, self.received = socket, list[dict[str, Any]]()

    async def receive(self) -> dict[str, Any]:
        sent = await self.socket.receive_output()
        self.received.append(json.loads(sent.get("text") or zlib.decompress(sent["bytes"])))
        if "seq" in self.received[-1]:
            await self.socket.send_json_to({"ack": self.received[-1]["seq"]})
        return self.received[-1]

    async def send(self, **message: Any) -> dict[str, Any]:
        message.setdefault("id", f"m{next(self.ids)}")
        await self.socket.send_json_to(message)
        async with asyncio.timeout(PATIENCE_S):
            while (reply := await self.receive()).get("id") != message["id"]:
                pass
        return reply

    async def wait_for(self, text: str) -> None:
        async with asyncio.timeout(PATIENCE_S):
            while text not in json.dumps(self.received):
                await self.receive()


class Watched:
    """A lab whose Secret has found its way into files, a ConfigMap, a log and a command's output."""

    def __init__(self) -> None:
        self.link, self.host = lifecycle.open_lab(), Host("host")
        self.lab = self.link.lab_id
        self.view_link = self.link.lab.links.get(role=Link.VIEWER)
        self.host._take(self.lab)

    async def serve(self) -> None:
        while True:
            await sync_to_async(lambda: self.host._serve([self.host.labs[self.lab]]))()
            await asyncio.sleep(0.01)

    async def run(self, *argv: str, **more: str) -> None:
        await self.owner.send(do="kubectl", argv=argv, **more)
        universe = self.host.labs[self.lab].universe
        await sync_to_async(lambda: universe.advance(universe.now + 30_000))()

    async def set_up(self) -> None:
        self.owner, self.viewer = [Page(await connect(e)) for e in (self.link, self.view_link)]
        await self.viewer.send(ask="subscribe", tables=TOPICS)
        for name, text in (("app.yaml", MANIFEST), ("draft.yaml", DRAFT)):
            await self.owner.send(do="save-file", name=name, text=text)
        await self.run("kubectl", "apply", "-f", "app.yaml")
        await self.run("kubectl", "exec", "vault", "--", "env", id="print")


@pytest.fixture
async def lab(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Watched]:
    monkeypatch.setattr("clusterlab.labs.limits.MESSAGES_BURST", 10_000)
    made = await sync_to_async(Watched)()
    asyncio.ensure_future(made.serve())  # noqa: RUF006 (canceled below)
    await made.set_up()
    yield made
    await stop_other_tasks()


def test_every_kind_of_query_is_tried() -> None:
    assert queries._QUESTIONS.keys() <= REVEALING.keys() | OTHERS.keys()


async def test_no_answer_reveals_a_value(lab: Watched) -> None:
    for ask, cases in (REVEALING | OTHERS).items():
        for fields in cases:
            full, masked = [await each.send(ask=ask, **fields) for each in (lab.owner, lab.viewer)]
            assert masked["t"] == full["t"] and not reveals(masked), (ask, fields)
            assert reveals(full) or ask not in REVEALING, (ask, fields, full)


async def test_no_frame_reveals_a_value_and_names_stay(lab: Watched) -> None:
    late = Page(await connect(lab.view_link))
    for page in (lab.owner, lab.viewer, late):
        await page.wait_for("postgres://me:")
        await page.wait_for("default/vault")
        assert reveals(page.received) == (page is lab.owner)


async def test_a_command_that_could_disguise_a_value_is_refused(lab: Watched) -> None:
    for line in RESPELLING_LINES:
        assert (await lab.owner.send(ask="line", line=line))["t"] == "answer"
        refused = await lab.viewer.send(ask="line", line=line)
        assert refused["reason"]["key"] == "viewer-plain-commands", line
    pods = await lab.viewer.send(ask="line", line="kubectl get pods | grep vault")
    assert pods["body"]["stdout"].startswith("vault ")
    field = "kubectl get deployments -o custom-columns=LABELS:.spec.template.metadata.labels"
    assert (await lab.viewer.send(ask="line", line=field))["t"] == "answer"


async def test_an_answer_that_is_too_costly_to_mask_is_refused(
    lab: Watched, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "MASK_WORK_MAX", 10)

    refused = await lab.viewer.send(ask="object", **SECRET)

    assert refused["reason"]["key"] == "too-many-secrets" and not reveals(refused)


async def test_a_lab_that_has_had_too_many_values_still_masks_those_that_it_has(
    lab: Watched, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "MASK_CHARACTERS_MAX", 1)
    forgotten = LabMask([("password", "a-value-from-long-ago")])

    mask = LabSecrets(lab.host.labs[lab.lab].universe, forgotten).current_mask()

    values = {value for _, value in mask.entries}
    assert PASSWORD in values and "a-value-from-long-ago" not in values


async def test_a_deleted_secret_stays_masked(lab: Watched) -> None:
    await lab.run("bash", "-c", "rm app.yaml")
    await lab.run("kubectl", "delete", "secret", "db")

    await sync_to_async(lab.host._replay)(lab.host.labs[lab.lab])

    logs = await lab.viewer.send(ask="line", line="kubectl logs vault")
    assert logs["body"]["stdout"] == f"{MASK} {MASK}\n"


async def test_a_deleted_secret_stays_masked_after_redis_has_forgotten_it(lab: Watched) -> None:
    await lab.run("bash", "-c", "rm app.yaml")
    await lab.run("kubectl", "delete", "secret/db", "pod/vault", "--now")
    await lab.run("kubectl", "version")
    view = masks_secrets(lambda *_: JsonResponse({"step": f"It printed {PASSWORD}."}))

    def reopen() -> bytes:
        lab.host._release(lab.host.labs[lab.lab])
        keys.connection().delete(keys.lab_mask(lab.lab))
        response = view(RequestFactory().get("/", {"k": lab.view_link.secret}), lab.lab)
        keys.connection().delete(keys.lab_mask(lab.lab))
        lab.host._take(lab.lab)
        return response.content

    page = await sync_to_async(reopen)()

    assert reveals(await lab.owner.send(ask="session", session="print"))
    assert not reveals(await lab.viewer.send(ask="session", session="print"))
    assert not reveals(page.decode())


async def test_a_past_moment_reveals_no_value(lab: Watched) -> None:
    now = lab.host.labs[lab.lab].universe.now
    moment = await sync_to_async(lookback.frame_at)(lab.lab, now)

    assert isinstance(moment, lookback.Moment) and reveals(moment)
    assert not reveals(moment.mask.mask_json(json.dumps(moment).encode(), is_frame=True) or moment)


@pytest.mark.parametrize("is_asleep", [False, True])
async def test_an_http_response_reveals_no_value(lab: Watched, is_asleep: bool) -> None:
    view = masks_secrets(lambda *_: JsonResponse({"step": f"It printed {PASSWORD}."}))

    def get(link: Link) -> bool:
        if is_asleep:
            keys.connection().delete(keys.lab_mask(lab.lab))
        return reveals(
            view(RequestFactory().get("/", {"k": link.secret}), lab.lab).content.decode()
        )

    assert [await sync_to_async(get)(each) for each in (lab.link, lab.view_link)] == [True, False]


def test_a_viewer_who_catches_up_gets_the_masked_deltas() -> None:
    feed, mask = hub.LabFeed(), LabMask([("password", PASSWORD)])
    for base, value in enumerate((PASSWORD, "public")):
        delta = {"t": "delta", "epoch": 1, "base": base, "seq": base + 1, "messages": []}
        rows = [["config", f"row-{base}", None, {"value": value}]]
        _, payload = publisher.encode_message("lab", delta | {"d": rows}, mask)
        feed.take_delta(publisher._layer().deserialize(payload))

    merged = feed.since(1, 0)

    assert merged and merged.masked and reveals(merged["text"])
    assert not reveals(merged.masked["text"]) and "public" in merged.masked["text"]
