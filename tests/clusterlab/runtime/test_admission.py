"""Labs are admitted by their size: overall, per visitor, and again when they grow."""

import re

import pytest
from django.test import Client

from clusterlab.runtime import admission, keys, limits, memory
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Lab
from simulation.lab import commands
from simulation.scenarios import catalogue
from tests.support.server.running import ROOT

pytestmark = pytest.mark.django_db(transaction=True)
MIB = 1024**2
LARGEST = {"scenario": catalogue.LARGE, "workers": "1000"}


def start_host(budget_mib, name="host"):
    host = Host(name)
    host.gate.pool = memory.Pool("machine", budget_mib * MIB)
    scan(host)
    return host


def scan(host):
    for _ in range(Lab.objects.count() + 1):
        host._scan()
        while host.suspended:
            host._resume()


def open_largest(host, client):
    """Reserve the lab's memory without building a thousand workers."""
    response = client.post("/", LARGEST)
    if response.status_code == 302:
        assert host._admit(Lab.objects.latest("created_at").id)
    return response


def grow(hosted):
    for number in range(8):
        argv = ["kubectl", "create", "configmap", f"c{number}", f"--from-literal=a={'x' * 7_000}"]
        command = commands.parse({"do": "kubectl", "argv": argv, "files": {}})
        hosted.universe.submit(command, str(number), "me")
        hosted.universe.advance(hosted.universe.now + 1_000)


@pytest.mark.parametrize(
    ("language", "text"), [("en", "Close one of your other labs"), ("ko", "다른 실험실을 닫고")]
)
def test_a_visitor_who_keeps_opening_the_largest_lab_is_refused(language, text):
    host, client = start_host(768), Client(headers={"accept-language": language})

    responses = [open_largest(host, client) for _ in range(3)]

    assert [each.status_code for each in responses] == [302, 302, 409]
    assert text in responses[-1].text
    assert client.post("/").status_code == 302


def test_a_visitors_limit_is_a_share_of_a_small_server_and_fixed_on_a_large_one():
    mine = admission.Demand(limits.LAB_BASE_BYTES, owner=1)

    def why_refused(budget, used):
        pool = memory.Pool("machine", budget)
        usage = admission.Usage(pool, {mine.account: int(used)})
        return admission.find_refusal(mine, pool, [usage])

    for budget, most in (
        (400 * MIB, 400 * MIB * limits.OWNER_SHARE),
        (2**40, limits.OWNER_BYTES_MAX),
    ):
        assert not why_refused(budget, most - 1)
        assert why_refused(budget, most) == admission.OWNER_AT_LIMIT


def test_a_scenario_and_its_checkpoint_give_about_the_same_size():
    lab = lifecycle.open_lab().lab
    state_bytes = start_host(100).labs[lab.id].universe.state_bytes

    planned, measured = memory.size_of_scenario(lab.content), memory.size_of_state(state_bytes)

    assert planned == limits.LAB_BASE_BYTES + 4 * limits.LAB_BYTES_PER_WORKER
    assert measured > state_bytes * limits.LAB_BYTES_PER_STATE_BYTE
    assert measured == pytest.approx(planned, rel=0.3)


def test_large_labs_leave_room_for_saturday_however_many_visitors_open_them():
    host = start_host(768)

    statuses = [open_largest(host, Client()).status_code for _ in range(6)]

    assert statuses == [302] * 4 + [503] * 2
    assert Client().post("/week/start", {"day": "saturday"}).status_code == 302


def test_a_copy_waits_until_a_lab_on_any_host_of_its_machine_has_closed(monkeypatch):
    monkeypatch.setattr(limits, "WAITING_NOTICE_S", 0)
    lab = lifecycle.open_lab().lab
    first = start_host(3, "first")
    persistence.write_checkpoint(first.storage, first.labs[lab.id])
    copy = forks.copy_lab(lab).lab_id
    frames = keys.connection().pubsub()
    frames.subscribe(keys.group_channel(copy))
    frames.get_message(timeout=10)

    second = start_host(3, "second")

    assert not second.labs
    for _ in range(2):
        assert admission.NO_MEMORY.encode() in frames.get_message(timeout=10)["data"]
    first._retire(first.labs[lab.id])
    first.gate.keep((), ())
    scan(second)
    assert list(second.labs) == [copy]
    frames.close()


def test_a_lab_that_outgrows_its_room_is_saved_and_opens_when_there_is_more(monkeypatch):
    lab = lifecycle.open_lab().lab_id
    host = start_host(3)
    hosted = host.labs[lab]
    monkeypatch.setattr(limits, "SMALL_LAB_BYTES_MAX", host.gate.admitted[lab].size)
    monkeypatch.setattr(limits, "LAB_GROWTH", 1.01)
    grow(hosted)
    persistence.write_checkpoint(host.storage, hosted)

    scan(host)
    assert not host.labs
    host.gate.pool = memory.Pool("machine", 100 * MIB)
    mailbox.mark_watched(lab, 30)
    scan(host)

    assert host.labs[lab].universe.digest() == hosted.universe.digest()


def test_a_checkpoint_takes_no_room_in_redis():
    lab = lifecycle.open_lab().lab_id
    host = start_host(100)
    before = set(keys.connection().keys(f"*{lab}"))

    persistence.write_checkpoint(host.storage, host.labs[lab])

    assert set(keys.connection().keys(f"*{lab}")) <= before


def test_large_labs_are_refused_first_when_redis_fills_up():
    client = keys.connection()
    before = client.config_get("maxmemory")["maxmemory"]
    client.setrange("filler", 20 * MIB, b"x")
    share = limits.REDIS_SHARE * (1 + limits.LARGE_LABS_SHARE) / 2
    client.config_set("maxmemory", int(client.info("memory")["used_memory"] / share))
    try:
        statuses = [Client().post("/", form).status_code for form in (LARGEST, {})]
    finally:
        client.config_set("maxmemory", before)
        client.delete("filler")

    assert statuses == [503, 302]


@pytest.mark.parametrize(
    ("line", "files"),
    [
        ("0::/", {"memory.max": 2048 * MIB}),
        ("0::/a/b", {"a/b/memory.max": "max", "a/memory.max": 2048 * MIB}),
        ("4:memory:/docker/a", {"memory/memory.limit_in_bytes": 2048 * MIB}),
    ],
)
def test_a_containers_limit_sets_the_budget(tmp_path, line, files):
    limit_files = {f"sys/fs/cgroup/{name}": text for name, text in files.items()}
    for name, text in (limit_files | {"proc/self/cgroup": line}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{text}\n")

    spare = 2048 * MIB - limits.PROCESSES_BYTES
    assert memory.find_pool(tmp_path).budget == spare * limits.LABS_SHARE


def test_a_container_too_small_for_a_whole_site_still_hosts_labs(tmp_path):
    for name, text in (("proc/self/cgroup", "0::/"), ("sys/fs/cgroup/memory.max", 512 * MIB)):
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(str(text))

    assert memory.find_pool(tmp_path).budget == 512 * MIB * limits.LABS_SHARE_MIN


@pytest.mark.parametrize("name", ["compose.yaml", "deploy/kubernetes/valkey.yaml"])
def test_every_deployment_gives_valkey_the_same_memory(name):
    stated = re.findall(r"--maxmemory,? (\d+)mb", (ROOT / name).read_text())

    assert stated == [str(limits.VALKEY_MB)]
