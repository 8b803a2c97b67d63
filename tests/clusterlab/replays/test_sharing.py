"""Recording, publishing and trying replays, through the views, a real host and the real queue."""

import base64
import shlex
from datetime import timedelta
from importlib import import_module
from itertools import count

import pytest
from django.apps import apps
from django.test import Client
from django.utils import timezone

from clusterlab.classroom.retention import delete_class
from clusterlab.replays import jobs, limits
from clusterlab.replays.models import ReplayCheckpoint, StoredReplay
from clusterlab.runtime import keys
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.labs.what_if import fork_at
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Lab, Link
from clusterlab.runtime.storage.database import DatabaseUnavailable
from simulation.lab.genesis import ENGINE
from simulation.replay import limits as replay_limits
from simulation.replay.recorder import ReplayRecorder
from tests.support.server.assignments import new_attempt
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.classroom import DEMO, Hall, an_instructor
from tests.support.server.courses import INSTRUCTOR, enroll, new_course
from tests.support.server.replay_pages import commands, endings, output, unpack

pytestmark = pytest.mark.django_db(transaction=True)
IDS = count()


class Demo:
    """A hosted lab and its owner's browser."""

    def __init__(self, link=None):
        self.link, self.client, self.host = link or lifecycle.open_lab(), Client(), Host("host")
        self.host._take(self.link.lab_id)
        self.hosted = self.host.labs[self.link.lab_id]

    def send(self, kind, /, role="owner", **body):
        actor = self.link.lab.links.get(role=role).actor
        mailbox.post(self.hosted.id, mailbox.Message(kind, f"m{next(IDS)}", actor, "", body))
        self.host._serve([self.hosted])

    def do(self, do, seconds=5, **fields):
        self.send("command", do=do, **fields)
        lab = self.hosted.universe
        lab.advance(lab.now + seconds * 1_000)
        keys.connection().set(keys.lab_time(self.hosted.id), lab.now)

    def read(self, line, **more):
        self.send("query", ask="line", line=line, **more)

    def run(self, *lines):
        for line in lines:
            self.do("kubectl", 2, argv=["bash", "-c", line])

    def save(self):
        persistence.write_checkpoint(self.host.storage, self.hosted)

    def record(self):
        self.url = request_replay(self.client, self.link).url.removesuffix("/share")
        run_jobs("tasks")
        page = self.client.get(self.url)
        return unpack(page.text) if page.status_code == 200 else None

    def manage(self, **fields):
        return self.client.post(f"{self.url}/share", fields, follow=True)


def request_replay(client, link):
    return client.post(f"/lab/{link.lab_id}/replay?k={link.secret}")


@pytest.fixture
def demo():
    return Demo()


def test_a_replay_has_the_owners_commands_with_their_output(demo):
    demo.do("scale", 30, kind="Deployment", key="default/pay", replicas=2)
    demo.read("kubectl get deploy pay")
    for typo in ("kubectl get nodse", "kubectl gte nodes", "kubeclt get nodes"):
        demo.read(typo)
    demo.read("echo from a viewer", role="viewer")
    demo.read("kubectl get ns", is_lookup=True)
    demo.do("power-off", 0, node="worker-1")
    demo.do("power-off", node="cp-3")

    _, scale, get, power = demo.record()["chapters"]

    assert output(scale) == "deployment.apps/pay scaled" and "2/2" in output(get)
    assert len(power["commands"]) == 2 and "vote-reply" in str(power["messages"])


def test_output_that_waited_for_a_quorum_appears_when_it_arrived(demo):
    demo.do("power-off", 0, node="cp-1")
    demo.do("power-off", 20, node="cp-3")
    demo.do("kubectl", 2, argv=["kubectl", "get", "nodes"])
    demo.do("power-on", 90, node="cp-1")

    *_, waiting, restored = demo.record()["chapters"]

    assert output(waiting) == "" and "worker-1" in output(restored)
    assert restored["commands"][-1][1] == waiting["commands"][0][1] == "kubectl get nodes"


def test_only_a_limited_number_of_short_lines_is_stored(demo, monkeypatch):
    monkeypatch.setattr(runtime_limits, "READ_LINES_MAX", 2)
    for text in ("x" * runtime_limits.READ_LINE_BYTES_MAX, "one", "two", "three"):
        demo.read(f"echo {text}")

    _, *chapters = demo.record()["chapters"]

    assert [output(each) for each in chapters] == ["one", "two"]


@pytest.mark.parametrize("is_written_late", [False, True])
@pytest.mark.parametrize("then", ["_store", "_let_go", "_drain"])
def test_a_line_is_stored_once_after_a_database_delay(
    demo, monkeypatch, clock, is_written_late, then
):
    def time_out(act, *_):
        if is_written_late:
            act()
        raise DatabaseUnavailable

    demo.read("echo hello")
    with monkeypatch.context() as patch:
        patch.setattr(demo.host.storage, "do", time_out)
        demo.read("echo hello")
    clock.advance(60)
    arguments = {"_store": [[demo.hosted]], "_let_go": [demo.hosted], "_drain": []}
    getattr(demo.host, then)(*arguments[then])

    assert commands(demo.record()) == ["echo hello"] * 2


def test_only_the_owner_publishes_and_withdraws(demo, client):
    demo.record()

    def statuses():
        return {client.get(demo.url + each).status_code for each in ("", "/file", "/try", "/share")}

    assert "<title>Week 3" in demo.manage(title="Week 3", download="").text
    assert statuses() == {404}
    assert demo.manage(title="\0").status_code == 400
    assert "<u>" not in demo.manage(title='"></title><u>', allows_copies="on").text
    assert client.post(f"{demo.url}/share", {"delete": ""}).status_code == 404
    assert statuses() == {200}
    page = client.get(demo.url)
    again = client.get(demo.url, headers={"If-None-Match": page["ETag"]})
    assert again.status_code == 304 and "</title><u>" not in page.text
    for each in (page, again):
        assert not each.cookies and "X-Frame-Options" not in each
        assert "frame-ancestors" not in each["Content-Security-Policy"]
    assert client.get(f"{demo.url}/share")["X-Frame-Options"] == "DENY"
    assert (
        demo.url in demo.client.get("/replays").text and demo.url not in client.get("/replays").text
    )
    demo.manage(withdraw="")
    assert statuses() == {404}
    demo.manage(delete="")
    assert not ReplayCheckpoint.objects.exists()


def test_a_viewer_gets_the_same_lab_after_the_original_is_gone(demo, client):
    demo.do("power-off", 70, node="worker-3")
    original = demo.hosted.universe
    demo.record()
    demo.manage(title="Outage", allows_copies="on")
    demo.link.lab.delete()

    assert client.post(f"{demo.url}/try?chapter=x").status_code == 400
    opened = client.post(f"{demo.url}/try?chapter=1&at={10**15}")

    copy = Demo(Link.objects.get(secret=opened.url.partition("k=")[2]))
    copy.read("pwd")
    assert copy.hosted.universe.digest() == original.digest()


def test_try_it_from_here_is_closed_during_an_exam(demo):
    demo.do("power-off", 1, node="worker-3")
    demo.record()
    demo.manage(title="Outage", allows_copies="on")
    examinee, labs = Candidate("exam"), Lab.objects.count()

    assert examinee.client.post(f"{demo.url}/try?chapter=1").status_code == 409
    assert Lab.objects.count() == labs

    examinee.act("submit")
    assert examinee.client.post(f"{demo.url}/try?chapter=1").status_code == 302


def test_secrets_are_masked_and_turn_copies_off(demo):
    value = "hunter2-swordfish"
    demo.read(f"echo {value} | base64")
    demo.do("kubectl", argv=f"kubectl create secret generic db --from-literal=p={value}".split())
    demo.read("kubectl get secret db -o jsonpath={.data.p}")
    demo.read("kubectl get secret db -o jsonpath={.data.p} | base64 -d")
    demo.do("kubectl", argv=["kubectl", "run", "x", f"--image={value}"])
    demo.do("delete", kind="Secret", key="default/db")

    replay = demo.record()

    assert len(commands(replay)) == 6 and output(replay["chapters"][4]) == "••••••"
    assert "hunter" not in str(replay) and base64.b64encode(b"hunter").decode() not in str(replay)
    assert demo.client.get(f"{demo.url}/try").status_code == 404
    demo.manage(title="Secrets", allows_copies="on")
    assert demo.client.get(f"{demo.url}/try").status_code == 200


SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"
CREATE = "kubectl create secret generic db"
LEAKS = {
    "unapplied": (SECRET + "stringData:\n  PASS: VALUE", "grep PASS s", "tail -n 1 s"),
    "quoted": (SECRET + "stringData:\n  p: 'VALUE' # note", "cut -d \"'\" -f 2 s | tail -n 1"),
    "invalid": (SECRET + "stringData:\np: VALUE\n\t[", "grep p: s"),
    "block": (SECRET + "stringData:\n  f: |\n    password=VALUE", "grep = s | cut -d= -f2"),
    "json": ('{"kind":"Secret","data":{"p":"BASE64"}}', "jq -r .data.p s | base64 -d"),
    "generator": ("secretGenerator:\n- name: s\n  literals:\n  - p=VALUE", "cat s"),
    "script": (f"{CREATE} \\\n  --from-literal=p=VALUE", "tail -n 1 s"),
    "here-document": ("", f"grep p: <<EOF\n{SECRET}stringData:\n  p: VALUE\nEOF"),
    "registry": ("", "PW=VALUE", "kubectl create secret docker-registry s --docker-username=u --docker-password=$PW"),
    "registry file": ('{"auths":{"r":{"password":"VALUE"}}}', f"{CREATE} --from-file=s", "jq .auths.r s"),
    "failed": ("", "echo -n VALUE > pw.txt", f"{CREATE} -n nope --from-file=pw.txt"),
    "mistyped": ("", f"mkdir d; cd d; echo VALUE > p; {CREATE} --oops --from-file k=./p; rm p"),
    "dry run": ("", "pw=VALUE", f'{CREATE} --from-literal "p=$pw" --dry-run=client -o jsonpath={{.data.p}}'),
    "env file": ("A=VALUE", f"{CREATE} -n nope --from-env-file=s", "cut -d= -f2 s"),
    "piped": ("", f"echo -n VALUE | {CREATE} -n nope --from-file=p=/dev/stdin"),
    "patch": ("", "P=VALUE", 'kubectl patch secret no -p "{stringData: {p: $P}}"'),
    "URL": ("VALUE", f"{CREATE} --from-file=s", "kubectl create cm c --from-literal=url=redis://u:VALUE@db -o yaml"),
    "escaped": ("", r"echo VALUE\$\' > p", f"{CREATE} --from-file=p"),
    "part": ("", "T=VALUE", f"{CREATE} --from-literal=header=Bearer-$T"),
    "short-lived": ("VALUE", f"{CREATE} --from-file=s; kubectl get secret db -o jsonpath={{.data.s}}; kubectl delete secret db", "cat s"),
}  # fmt: skip
"""The text of the file `s`, and the lines that follow."""


@pytest.mark.parametrize("prefix", ["Never-app-1", "swordfish"])
def test_a_value_is_masked_however_it_was_meant_to_reach_a_secret(prefix):
    demo, forms = Demo(lifecycle.open_lab("empty")), {}
    for number, (name, texts) in enumerate(LEAKS.items()):
        value = chr(ord("a") + number) + prefix
        forms[name] = value, (encoded := base64.b64encode(value.encode()).decode())
        text, *lines = (each.replace("VALUE", value).replace("BASE64", encoded) for each in texts)
        demo.do("save-file", name="s", text=text)
        demo.run(*lines, "cd; rm s; kubectl delete secret --all")

    replay = str(demo.record()["chapters"])

    assert [name for name, each in forms.items() if any(form in replay for form in each)] == []


def test_a_secret_that_was_never_created_turns_copies_off(demo):
    demo.run("echo -n Fail-ed-555 > pw.txt")
    demo.do("kubectl", argv=f"{CREATE} -n nope --from-file=pw.txt".split())
    assert "Fail-ed" not in str(demo.record())
    assert not StoredReplay.objects.get().allows_copies


def test_config_maps_and_a_scenarios_own_secret_leave_copies_on():
    demo, patch = Demo(lifecycle.open_lab("shop-v2")), '{"data":{"color":"red"}}'
    for line in ("create configmap m --from-literal=color=blue", f"patch cm m -p '{patch}'"):
        demo.do("kubectl", argv=["kubectl", *shlex.split(line)])
    path = "/api/v1/namespaces/default/configmaps/m"
    demo.do("api", request={"method": "PATCH", "path": path, "body": patch, "patch_type": "merge"})
    demo.do("save-file", name="settings", text="color: green")
    demo.run("kubectl create cm names --from-literal=secret=db")
    demo.run("kubectl get cm,secret -o yaml | grep color")

    assert "color=blue" in commands(demo.record())[0]
    assert StoredReplay.objects.get().allows_copies


def test_ordinary_words_are_only_masked_where_they_are_a_secrets_value(demo):
    pairs = ("USER=shop", "N=1", "STAGE=production", "HOST=shop.local", "PW=secret")
    demo.run(
        " --from-literal=".join((CREATE, *pairs)), "kubectl set env deploy/pay --from=secret/db"
    )
    demo.do("add-worker", 60)
    public = ["curl http://shop.local/", "kubectl get deploy -o wide", "kubectl get secret"]
    public += ["kubectl create ns production", "kubectl scale deploy pay --replicas=1"]
    private = {
        "kubectl exec deploy/pay -- env | grep ^USER": "USER=••••••",
        "kubectl exec deploy/pay -- printenv N": "••••••",
        "kubectl exec deploy/pay -- sh -c 'echo $USER and $PW'": "•••••• and ••••••",
        "kubectl get secret db -o jsonpath={.data.HOST} | base64 -d": "••••••",
    }
    demo.run(*public, *private, "echo -n shop > user.txt")

    replay = demo.record()

    shown = {each["commands"][0][1]: output(each) for each in replay["chapters"][1:]}
    assert [line for line in public if "•" in shown.get(line, "•")] == []
    assert {line: shown[line] for line in private} == private
    assert "echo -n •••••• > user.txt" in shown and "•" not in str(endings(replay))


@pytest.mark.parametrize("scenario", ["shop-v2", "servers", "empty"])
def test_a_scenario_as_it_comes_can_be_copied(scenario):
    assert Demo(lifecycle.open_lab(scenario)).record()
    assert StoredReplay.objects.get().allows_copies


def test_a_lab_that_holds_its_own_key_is_never_copied(demo):
    demo.do("kubectl", argv=["bash", "-c", f"echo {demo.link.secret} > key.txt"])
    assert demo.link.secret not in str(demo.record())
    demo.manage(title="Key", allows_copies="on")
    assert demo.client.get(f"{demo.url}/try").status_code == 404


@pytest.mark.parametrize("has_checkpoint", [False, True])
def test_a_fork_keeps_its_past_without_what_was_undone(demo, has_checkpoint):
    demo.do("power-off", node="worker-1")
    demo.read("echo one")
    if has_checkpoint:
        demo.save()
    demo.do("cut", a="worker-4")
    demo.read("echo two")
    demo.do("add-worker")
    moment = demo.hosted.universe.now - 1
    demo.do("power-off", node="worker-2")
    demo.read("echo undone")
    fork = Demo(fork_at(Lab.objects.get(), moment))
    fork.do("power-on", 30, node="worker-1")

    replay = fork.record()

    assert "; ".join(commands(replay)) == (
        "power-off worker-1; echo one; cut worker-4; echo two; add-worker; power-on worker-1"
    )
    assert len(replay["chapters"]) == 7 and not replay["is_partial"]


def test_an_earlier_engines_history_is_left_out_with_a_notice(demo):
    demo.do("power-off", node="worker-1")
    demo.save()
    demo.link.lab.checkpoints.update(engine=ENGINE - 1)
    assert demo.record() is None and "earlier release" in demo.manage().text
    demo.do("power-off", node="worker-2")
    demo.save()
    demo.do("add-worker")

    replay = demo.record()

    assert replay["is_partial"] and commands(replay) == ["add-worker"]
    assert endings(replay)[0]["machine"]["worker-1"]["power"] == "off"


def test_guests_graded_work_and_its_copies_are_refused(client):
    link, person = lifecycle.open_lab(), enroll(new_course())[0].person
    assert request_replay(client, link.lab.links.get(role="operator")).status_code == 403
    new_attempt(person, "ls").tasks.update(lab=link.lab)
    lesson = person.runs.create(lesson="a-node-dies", link=lifecycle.open_lab()).link
    for each in (link, forks.copy_lab(link.lab), lesson):
        assert "may be graded" in request_replay(client, each).text
    user, teacher = an_instructor()
    room = user.classes.create(sheet=DEMO, link=forks.copy_lab(link.lab))
    assert "may be graded" in teacher.post(f"/class/{room.id}/replay").text
    assert not StoredReplay.objects.exists()


@pytest.mark.parametrize("is_from_earlier_release", [False, True])
def test_a_reopened_task_and_its_copies_are_refused(client, is_from_earlier_release):
    learner, free = Candidate().open(), lifecycle.open_lab()
    learner.run("kubectl create ns mine")
    learner.act("submit")
    run_jobs("tasks")
    url = learner.client.post(f"{learner.url}/1/reopen").url
    if is_from_earlier_release:
        Lab.objects.update(is_from_task=False)
        migration = import_module("clusterlab.replays.migrations.0002_mark_task_labs")
        migration.mark_task_labs(apps, None)
    link = Link.objects.get(secret=url.partition("k=")[2].partition("&")[0])
    assert request_replay(client, link).status_code == 403

    copy, (user, teacher) = forks.copy_lab(link.lab), an_instructor()
    room = user.classes.create(sheet=DEMO, link=forks.copy_lab(link.lab))
    link.lab.delete()

    assert request_replay(client, copy).status_code == 403
    assert teacher.post(f"/class/{room.id}/replay").status_code == 403
    assert request_replay(client, free).status_code == 302


@pytest.mark.parametrize(
    ("limit", "text"),
    [
        ("CHAPTERS", "0 actions"),
        ("HOURS", "0 hours"),
        ("BYTES", "0 MB"),
        ("WORK", "about 0 minutes"),
    ],
)
def test_a_refusal_names_the_limit(demo, monkeypatch, limit, text):
    monkeypatch.setattr(replay_limits, f"REPLAY_{limit}_MAX", 0)
    if limit in ("CHAPTERS", "HOURS"):
        monkeypatch.delattr(ReplayRecorder, "take_frame")
    demo.do("add-worker")
    assert demo.record() is None
    assert f"the limit of {text}" in demo.manage(title="Long").text


def test_actions_are_counted_before_recording_without_typos_or_repeats(demo, monkeypatch):
    monkeypatch.setattr(replay_limits, "REPLAY_CHAPTERS_MAX", 3)
    demo.do("power-off", 0, node="worker-1")
    demo.do("power-off", node="worker-2")
    demo.do("save-file", name="notes", text="")
    demo.read("kubectl gte nodes")
    demo.read("pwd")
    assert len(demo.record()["chapters"]) == 3

    demo.read("ls")
    monkeypatch.delattr(ReplayRecorder, "take_frame")
    assert demo.record() is None and "3 actions" in demo.manage().text


def test_an_owner_has_a_limited_number_of_replays(client, monkeypatch):
    monkeypatch.setattr(limits, "REPLAYS_MAX", 1)
    link = lifecycle.open_lab()
    assert [request_replay(client, link).status_code for _ in range(2)] == [302, 409]


def test_a_ready_made_replay_is_recorded_once_and_again_when_it_changes(client):
    assert [client.get("/replay/scaling").status_code for _ in range(2)] == [202, 202]
    assert run_jobs("tasks") == 1
    assert "<title>스케일링" in client.get("/replay/scaling?lang=ko").text
    assert run_jobs("tasks") == 0
    StoredReplay.objects.update(source="older")
    assert client.get("/replay/scaling").status_code == 200
    assert run_jobs("tasks") == 1


def test_old_drafts_and_unwatched_replays_are_deleted():
    for status, days in (("draft", 1), ("draft", 8), ("published", 400), ("published", 731)):
        viewed_on = timezone.localdate() - timedelta(days)
        StoredReplay.objects.create(id=days, title={}, status=status, viewed_on=viewed_on)
    jobs.forget_replays()
    assert {each.id for each in StoredReplay.objects.all()} == {"1", "400"}


def test_a_course_shows_a_classs_replay_until_its_owner_is_deleted():
    cues = ("power-off worker-3", "kubectl get nodes", "start-over", "power-off worker-1")
    hall, course = Hall(DEMO + "".join(f"cue\n{each}\n" for each in cues)), new_course()
    owner, student, absent = hall.room.owner, hall.join("Minji"), enroll(course)[1]
    course.staff.create(user=owner, role=INSTRUCTOR)
    course.meetings.create(room=hall.room, title="Week 1")
    for action in (*["next"] * len(cues), "end"):
        assert not hall.do(action)
        hall.serve(1)
    teacher, path = Client(), f"/class/{hall.id}/replay"
    teacher.force_login(owner)
    assert path in teacher.get(f"/class/{hall.id}/results").text
    assert student.post(path).status_code == 404
    share = teacher.post(path).url
    run_jobs("tasks")
    url = share.removesuffix("/share")
    assert teacher.post(path).url == share and url not in absent.get(f"/courses/{course.id}").text

    teacher.post(share, {"title": "Week 1", "is_in_course": "on"})
    delete_class(hall.room)

    assert url in absent.get(f"/courses/{course.id}").text
    replay = unpack(absent.get(url).text)
    assert commands(replay) == [each for each in cues if each != "start-over"]
    assert endings(replay)[-1]["machine"]["worker-3"]["power"] == "on"
    assert "Minji" not in str(replay)
    owner.delete()
    assert absent.get(url).status_code == 404
