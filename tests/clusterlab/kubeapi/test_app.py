"""The ASGI application under /k/, in front of a host that runs in this process."""

import asyncio
import base64
import json
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml
from asgiref.sync import sync_to_async
from asgiref.testing import ApplicationCommunicator
from django.test import Client

from clusterlab import clock
from clusterlab.accounts.models import ApiKey
from clusterlab.kubeapi import limits
from clusterlab.kubeapi.app import KubernetesApi
from clusterlab.kubeapi.attendance import ASLEEP, VIEWER_CHECK_S
from clusterlab.runtime import keys
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.mirror.secret_masking import MASK
from clusterlab.runtime.models import JournalEntry, Lab, Link
from simulation.kube.limits import OBJECT_BYTES_MAX
from tests.support.server.fake_clock import FakeClock
from tests.support.server.running import PATIENCE_S
from tests.support.server.sockets import stop_other_tasks

pytestmark = pytest.mark.django_db(transaction=True)
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
WATCH = f"{CONFIG_MAPS}?watch=true&labelSelector=test"
CONFIG_MAP = {
    "apiVersion": "v1",
    "kind": "ConfigMap",
    "metadata": {"name": "a", "labels": {"test": "1"}},
}


class Exchange:
    """One HTTP request and its response."""

    def __init__(self, app: KubernetesApi, scope: dict[str, Any]) -> None:
        self.peer = ApplicationCommunicator(app, scope)

    async def start(self) -> Exchange:
        start = await self.peer.receive_output(PATIENCE_S)
        self.code = start["status"]
        self.headers = {name.decode(): value.decode() for name, value in start["headers"]}
        self.header_bytes = sum(len(name + value) + 4 for name, value in start["headers"])
        return self

    async def chunk(self) -> bytes:
        """Return the next part of the body that isn't empty, or b"" at its end."""
        while True:
            message = await self.peer.receive_output(PATIENCE_S)
            if message.get("body") or not message.get("more_body"):
                return message.get("body", b"")

    async def json(self) -> Any:
        return json.loads(await self.chunk())

    async def close(self) -> None:
        await self.peer.send_input({"type": "http.disconnect"})
        await self.peer.wait(PATIENCE_S)


class Site:
    def __init__(self) -> None:
        self.app, self.host = KubernetesApi(None), Host("host")
        self.link = lifecycle.open_lab()
        self.lab = self.link.lab_id
        self.host._take(self.lab)
        keys.connection().delete(keys.watched(self.lab))
        self.prefix = self.new_key(self.link)
        self.exchanges: list[Exchange] = []
        self.is_serving = True

    def new_key(self, link: Link) -> str:
        """Return the path of a new kubeconfig's server."""
        response = Client().post(
            f"/lab/{link.lab_id}/kubeconfig?k={link.secret}", HTTP_HOST="localhost"
        )
        return urlsplit(yaml.safe_load(response.content)["clusters"][0]["cluster"]["server"]).path

    async def serve(self) -> None:
        while True:
            if self.is_serving:
                await sync_to_async(self.host._serve)([self.host.labs[self.lab]])
            await asyncio.sleep(0.01)

    async def post(
        self, method: str, url: str, body: Any = b"", prefix: str = "", **headers: str
    ) -> Exchange:
        path, _, query = url.partition("?")
        headers = {"host": "localhost", "user_agent": "kubectl/v1.34.3", **headers}
        scope = {
            "type": "http",
            "scheme": "http",
            "method": method,
            "path": (prefix or self.prefix) + path,
            "query_string": query.encode(),
            "headers": [(k.replace("_", "-").encode(), v.encode()) for k, v in headers.items()],
        }
        exchange = Exchange(self.app, scope)
        self.exchanges.append(exchange)
        raw = body if isinstance(body, bytes) else json.dumps(body).encode()
        await exchange.peer.send_input({"type": "http.request", "body": raw})
        return exchange

    async def send(self, *args: Any, **more: str) -> Exchange:
        return await (await self.post(*args, **more)).start()


@pytest.fixture
async def site(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Site]:
    monkeypatch.setattr(limits, "KEY_CHECK_S", 0.02)
    for name in ("RESPONSE_WAIT_S", "RETRY_S", "HEARTBEAT_S"):
        monkeypatch.setattr(limits, name, PATIENCE_S)
    made = await sync_to_async(Site)()
    asyncio.ensure_future(made.serve())  # noqa: RUF006 (canceled below)
    yield made
    await stop_other_tasks()


async def test_the_journal_holds_the_request_but_no_key_or_header(site: Site) -> None:
    created = await site.send("POST", CONFIG_MAPS, CONFIG_MAP, cookie="person=private")

    row = await JournalEntry.objects.aget(lab=site.lab)
    stored = json.dumps([row.command, row.actor, row.command_id])
    assert created.code == 201
    assert json.loads(row.command["request"]["body"]) == CONFIG_MAP
    assert site.prefix.partition(".")[2] not in stored
    assert "private" not in stored


async def test_dates_follow_the_real_clock_after_the_lab_has_run_ahead(site: Site) -> None:
    def skip_a_day() -> None:
        lab = site.host.labs[site.lab].universe
        lab.advance(lab.now + 24 * 3_600_000)

    def is_recent(date: str) -> bool:
        return -2 < clock.time() - datetime.fromisoformat(date).timestamp() < 3_600

    await sync_to_async(skip_a_day)()
    watch = await site.send("GET", WATCH)
    now = datetime.fromtimestamp(int(clock.time()), UTC).isoformat()
    about = {"kind": "ConfigMap", "namespace": "default", "name": "a"}
    event = CONFIG_MAP | {"kind": "Event", "involvedObject": about, "lastTimestamp": now}

    await site.send("POST", CONFIG_MAPS, CONFIG_MAP | {"data": {"startTime": now}})
    posted = await site.send("POST", "/api/v1/namespaces/default/events", event)

    listed = await (await site.send("GET", f"{CONFIG_MAPS}?labelSelector=test")).json()
    for found in (listed["items"][0], (await watch.json())["object"]):
        assert is_recent(found["metadata"]["creationTimestamp"])
        assert found["data"] == {"startTime": now}
    assert is_recent((await posted.json())["lastTimestamp"])
    stored = site.host.labs[site.lab].universe.world.store.get("ConfigMap", "default/a")
    assert stored.data == {"startTime": now}


async def test_a_view_only_key_gets_secrets_masked_but_still_in_base64(site: Site) -> None:
    viewer = await Link.objects.aget(lab=site.lab, role=Link.VIEWER)
    prefix, secrets = (
        await sync_to_async(site.new_key)(viewer),
        "/api/v1/namespaces/default/secrets",
    )
    secret = {
        **CONFIG_MAP,
        "kind": "Secret",
        "stringData": {"password": "Tr0ub4dor-3", "pin": "12"},
    }
    assert (await site.send("POST", secrets, secret)).code == 201

    own = await (await site.send("GET", f"{secrets}/a")).json()
    one = await (await site.send("GET", f"{secrets}/a", prefix=prefix)).json()
    listed = await (await site.send("GET", f"{secrets}?labelSelector=test", prefix=prefix)).json()
    event = await (await site.send("GET", f"{secrets}?watch=true", prefix=prefix)).json()

    assert base64.b64decode(own["data"]["password"]) == b"Tr0ub4dor-3"
    for each in (one, listed["items"][0], event["object"]):
        assert {base64.b64decode(value).decode() for value in each["data"].values()} == {MASK}


async def test_a_view_only_key_reads_but_cannot_write_or_exec(site: Site) -> None:
    viewer = await Link.objects.aget(lab=site.lab, role=Link.VIEWER)
    prefix = await sync_to_async(site.new_key)(viewer)
    pods = await (await site.send("GET", "/api/v1/namespaces/default/pods", prefix=prefix)).json()
    pod = f"/api/v1/namespaces/default/pods/{pods['items'][0]['metadata']['name']}"

    for method, url in (("POST", CONFIG_MAPS), ("DELETE", pod), ("POST", f"{pod}/exec?command=ls")):
        refused = await site.send(
            method,
            url,
            CONFIG_MAP,
            prefix=prefix,
            impersonate_user="admin",
            impersonate_group="system:masters",
        )
        assert refused.code == 403
        assert "view-only" in (await refused.json())["message"]


async def test_a_wrong_key_gets_a_status_and_a_warning_that_kubectl_prints(site: Site) -> None:
    refused = await site.send("GET", "/api", prefix=site.prefix[:-1])

    assert (await refused.json())["reason"] == "Unauthorized"
    assert "Connect kubectl" in refused.headers["warning"]


async def test_a_stopped_lab_says_so_immediately(site: Site) -> None:
    await Lab.objects.filter(id=site.lab).aupdate(trouble="quarantined")

    assert "restart" in (await (await site.send("GET", CONFIG_MAPS)).json())["message"]


async def test_browsers_never_run_a_response(site: Site) -> None:
    response = await site.send("GET", CONFIG_MAPS)

    assert response.headers["x-content-type-options"] == "nosniff"
    assert response.headers["content-security-policy"].startswith("sandbox")


@pytest.mark.parametrize(
    ("method", "url", "size", "code"),
    [
        ("POST", CONFIG_MAPS, OBJECT_BYTES_MAX + 1, 413),
        ("GET", f"{CONFIG_MAPS}?labelSelector={'a' * limits.URL_BYTES_MAX}", 0, 414),
        ("DELETE", f"{CONFIG_MAPS}/a\0b", 0, 400),
        ("GET", f"{WATCH}&timeoutSeconds=soon", 0, 400),
        ("TRACE", CONFIG_MAPS, 0, 405),
        ("GET", "/nothing", 0, 404),
    ],
    ids=["body", "url", "nul", "timeout", "method", "path"],
)
async def test_bad_requests_get_a_status(site: Site, method, url, size, code) -> None:
    response = await site.send(method, url, b" " * size)

    assert response.code == (await response.json())["code"] == code


async def test_a_warning_cannot_add_a_header(site: Site) -> None:
    body = {**CONFIG_MAP, 'x"\r\nSet-Cookie: a': 1}

    response = await site.send("POST", f"{CONFIG_MAPS}?fieldValidation=Warn", body)

    assert "Set-Cookie" in response.headers["warning"]
    assert response.headers["warning"].isprintable()


async def test_many_warnings_do_not_overflow_a_proxys_header_buffer(site: Site) -> None:
    body = {**CONFIG_MAP, **{f"{'x' * 200}{number}": 1 for number in range(200)}}

    response = await site.send("POST", f"{CONFIG_MAPS}?fieldValidation=Warn", body)

    assert (response.code, "warning" in response.headers) == (201, True)
    assert response.header_bytes < 4_096


async def test_a_key_that_sends_too_many_requests_is_told_to_retry(
    site: Site, clock: FakeClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "REQUESTS_BURST", 2)
    other = await sync_to_async(site.new_key)(site.link)

    responses = [await site.send("GET", "/version") for _ in range(3)]

    assert [each.code for each in responses] == [200, 200, 429]
    assert responses[-1].headers["retry-after"] == "1"
    assert (await site.send("GET", "/version", prefix=other)).code == 200
    clock.advance(1)
    assert (await site.send("GET", "/version")).code == 200


async def test_a_closed_stream_makes_room_for_another(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "KEY_STREAMS_MAX", 2)
    watches = [await site.send("GET", WATCH) for _ in range(3)]
    assert [each.code for each in watches] == [200, 200, 429]

    await watches[0].close()

    assert (await site.send("GET", WATCH)).code == 200


async def test_equal_watches_share_one_request_and_all_get_the_event(site: Site) -> None:
    await sync_to_async(mailbox.post)(site.lab, mailbox.Message("pace", "p", body={"paused": True}))
    watches = [await site.send("GET", f"{WATCH}&timeoutSeconds={900 + n}") for n in range(3)]
    await site.send("GET", "/version")
    assert len(site.app._hosts._shared) == 1

    await watches.pop().close()
    await site.send("POST", CONFIG_MAPS, CONFIG_MAP)

    assert [(await each.json())["type"] for each in watches] == ["ADDED", "ADDED"]


async def test_a_quiet_watch_sends_spaces_except_to_kopf(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "HEARTBEAT_S", 0.01)
    kopf = await site.send("GET", WATCH, user_agent="kopf/1.45.2")
    kubectl = await site.send("GET", WATCH)
    assert await kubectl.chunk() == b" "

    await site.send("POST", CONFIG_MAPS, CONFIG_MAP)

    assert (await kopf.chunk()).startswith(b"{")


async def test_a_stream_is_closed_after_too_many_bytes(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "STREAM_BYTES_MAX", 10)
    watch = await site.send("GET", WATCH)

    await site.send("POST", CONFIG_MAPS, CONFIG_MAP)

    assert (await watch.json())["type"] == "ADDED"
    assert await watch.chunk() == b""


async def test_starting_over_ends_a_watch_with_410(site: Site) -> None:
    watch = await site.send("GET", WATCH)

    await sync_to_async(lifecycle.start_over)(site.lab)

    event = await watch.json()
    assert (event["type"], event["object"]["code"]) == ("ERROR", 410)
    assert await watch.chunk() == b""


async def test_revoking_a_key_ends_its_watch(site: Site) -> None:
    watch = await site.send("GET", WATCH)

    await ApiKey.objects.all().adelete()

    assert (await watch.json())["object"]["code"] == 401
    assert await watch.chunk() == b""


async def test_without_a_host_a_read_is_repeated_and_a_write_is_not(
    site: Site, clock: FakeClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    await site.send("GET", "/version")
    site.is_serving = False
    await sync_to_async(lambda: None)()
    monkeypatch.setattr(limits, "RETRY_S", 0.01)
    monkeypatch.setattr(limits, "RESPONSE_WAIT_S", 0.05)
    inbox = keys.inbox(site.lab)

    write = await site.send("POST", CONFIG_MAPS, CONFIG_MAP)
    assert (write.code, keys.connection().llen(inbox)) == (504, 1)
    assert "may or may not" in (await write.json())["message"]

    read = await site.post("GET", CONFIG_MAPS)
    while keys.connection().llen(inbox) < 3:
        await asyncio.sleep(0.01)
    clock.advance(1)
    assert (await read.start()).code == 504


async def test_a_forgotten_client_lets_the_lab_sleep_until_someone_returns(
    site: Site, clock: FakeClock
) -> None:
    async def poll_until_asleep() -> float:
        started = clock.elapsed_s
        while (response := await site.send("GET", "/version", user_agent="k9s/v0.50")).code == 200:
            clock.advance(limits.CLIENT_FORGOTTEN_S / 2)
        assert (await response.json())["message"] == ASLEEP
        return clock.elapsed_s - started

    await sync_to_async(mailbox.post)(site.lab, mailbox.Message("pace", "p", body={"paused": True}))
    assert await poll_until_asleep() >= limits.UNATTENDED_S

    assert (await site.send("GET", "/version")).code == 200
    assert await poll_until_asleep() >= limits.UNATTENDED_S

    clock.advance(VIEWER_CHECK_S)
    mailbox.mark_watched(site.lab, 60)
    assert await poll_until_asleep() >= limits.UNATTENDED_S
