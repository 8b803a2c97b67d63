"""Making a task from a lab."""

import pytest

from clusterlab.authoring import jobs, limits, registry, shortcuts
from clusterlab.content import limits as content_limits
from clusterlab.content.tasks import proof
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.texts import to_plain_text
from tests.support.server.author import FILES, Author

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

WEB = [
    "kubectl create deployment web --image=nginx:1.27",
    "kubectl expose deployment web --port=80",
]
SCALE = "kubectl scale deployment web --replicas=2"
READY = {"kind": "ready", "app": "web", "count": 2}
VALUE = {"kind": "has-value", "object": "cm/a", "field": 'data["a.conf"]', "value": '<b> "é" \\'}
DENY = """apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {matchLabels: {app: web}}}
"""
CLAIM = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


def variant(author):
    return registry.find_task(author.task.name, 1)


def points(author, *lines):
    task = variant(author)
    return proof.try_commands(task, proof.open_task(task), list(lines))[0].points


def findings(author, *lines):
    task = variant(author)
    grade, _ = proof.try_commands(task, proof.open_task(task), list(lines))
    return [to_plain_text(each["found"]) for each in describe_checks(task, grade, "en")]


def mount(volume):
    pod = f'{{"volumes":[{{"name":"d",{volume}}}],"containers":[{{"name":"nginx","volumeMounts":[{{"name":"d","mountPath":"/data"}}]}}]}}'
    return f"""kubectl patch deployment web -p '{{"spec":{{"template":{{"spec":{pod}}}}}}}'"""


def test_the_suggested_checks_cover_what_the_solution_fixed():
    setup = [
        "kubectl set image deployment/cart *=nginx:nope",
        "kubectl set selector service pay app=x",
    ]
    fixes = ["kubectl rollout undo deployment/cart", "kubectl set selector service pay app=pay"]
    author = Author().record(setup, fixes, "default")
    picks = author.options()["suggested"]
    assert [each["app"] or each["url"] for each in picks] == ["cart", "http://shop.local/pay"]
    assert author.finish(*picks)["problems"] == []
    assert points(author, fixes[1]) == 2
    assert points(author, "kubectl set selector service pay app=web") == 0
    assert "app: false." in findings(author, "kubectl set selector service pay app=web")[1]
    options = author.options()
    assert [each["name"] for each in options["apps"] if not each["is_ready"]] == ["cart"]
    assert set(options["routes"]) - set(options["working_routes"]) == {"http://shop.local/pay"}


def test_breaking_what_worked_at_the_start_earns_nothing():
    fix = "kubectl set selector service cart app=cart"
    author = Author().record([fix.replace("=cart", "=basket")], [fix], "default")
    assert author.finish(*author.options()["suggested"])["problems"] == []
    assert points(author, fix, "kubectl rollout restart deployment web") == variant(author).points
    for damage in ("delete deployment web", "scale deployment web --replicas=1", "delete svc pay"):
        assert points(author, fix, f"kubectl {damage}") == 0


def test_another_apps_image_does_not_repair_an_app():
    fix, swap = (
        "kubectl rollout undo deployment/web",
        "kubectl set image deployment/web *=httpd:2.4",
    )
    author = Author().record([*WEB, "kubectl set image deployment/web *=nginx:nope"], [fix])
    (pick,) = author.options()["suggested"]
    assert pick["image"] == "nginx:1.27"
    assert author.finish(pick | {"image": ""})["problems"] == []
    assert points(author, swap) == 0
    assert points(author, "kubectl set image deployment/web *=nginx:1.26") == 2


def test_what_the_solution_removes_does_not_have_to_keep_working():
    setup = [*WEB, "kubectl run old --image=nginx:1.27"]
    author = Author().record(setup, [SCALE, "kubectl delete pod old"])
    (warning,) = author.finish(READY)["problems"]
    assert "can skip “kubectl delete pod old”" in warning["text"]
    assert points(author, SCALE) == points(author, SCALE, "kubectl delete pod old") == 2


def test_five_picked_checks_leave_room_for_the_added_one():
    author = Author().record(WEB, ["kubectl scale deployment web --replicas=6"])
    picks = [READY | {"count": count} for count in range(2, 8)]
    assert "1 to 5 checks" in author.finish(*picks)["error"]
    assert len(author.finish(*picks[:5])["preview"]["checks"]) == 6


def test_check_warns_if_deleting_an_app_is_free():
    author = Author()
    author.upload(FILES | {"task.yaml": f"{FILES['task.yaml']}setup:\n  - {WEB[0]}\n"})
    (warning,) = author.result()["problems"]
    assert warning["severity"] == "warning" and "can delete “web”" in warning["text"]
    assert author.task.published


def test_a_configmap_task_gets_checks_of_its_fields():
    create = "kubectl create configmap settings --from-literal=MODE=live"
    use = "kubectl set env deployment/web --from=configmap/settings"
    author = Author().record(WEB, [create, use])
    picks = author.options()["suggested"]
    assert [(each["object"], each["value"]) for each in picks] == [
        ("ConfigMap/settings", "live"),
        ("Deployment/web", "settings"),
    ]
    assert author.finish(*picks)["problems"] == []
    assert points(author, create) == points(author, create.replace("live", "test"), use) == 2
    assert points(author, "kubectl set env deployment/web FIRST=1", create, use) == 4


def test_a_field_can_have_a_dotted_key_and_any_text():
    create = f"kubectl create configmap a --from-literal='a.conf={VALUE['value']}'"
    author = Author().record(WEB, [create, SCALE])
    number = VALUE | {"object": "deploy/web", "field": "spec.replicas", "value": "2"}
    result = author.finish(VALUE, number)
    assert result["problems"] == []
    assert VALUE["value"] in to_plain_text(result["preview"]["checks"][0]["expected"])


def test_suggesting_checks_has_a_work_budget(monkeypatch):
    author = Author().record(WEB, [SCALE])
    monkeypatch.setattr("clusterlab.content.sheets.limits.CHECK_WORK_MAX", 0)
    assert "too much work" in author.options()["error"]


def test_deleting_either_side_does_not_count_as_blocking():
    save = {"do": "save-file", "name": "rules/deny.yaml", "text": DENY}
    setup = [*WEB, "kubectl run guest --image=nginx:1.27"]
    author = Author().record(setup, [save, "kubectl apply -f rules/deny.yaml"])
    (pick,) = author.options()["suggested"]
    assert (pick["kind"], pick["app"], pick["service"]) == ("blocked", "guest", "web:80")
    assert author.finish(pick)["problems"] == []
    assert (
        points(author, "kubectl delete pod guest") == points(author, "kubectl delete svc web") == 0
    )
    assert proof.open_task(variant(author)).thaw().world.outside.files == {}


def test_a_database_is_only_blocked_when_connections_are_dropped():
    rule = DENY.replace(
        "web}}", "db}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]"
    )
    author = Author().record([], [{"do": "apply", "files": {"rule.yaml": rule}}], "shop-v2")
    blocked = {"kind": "blocked", "app": "report", "service": "db:5432"}
    allowed = {"kind": "answers", "app": "web", "url": "tcp://db.default:5432", "points": 0}
    assert author.finish(blocked, allowed, hints="Try {name} or `{.spec}`.")["problems"] == []
    assert points(author, f"kubectl apply -f - <<END\n{DENY.replace('web', 'db')}END") == 0


def test_keeping_data_takes_a_persistent_volume():
    claim = {"do": "apply", "files": {"claim.yaml": CLAIM}}
    author = Author().record(WEB, [claim, mount('"persistentVolumeClaim":{"claimName":"data"}')])
    assert author.options()["apps"][0]["paths"] == ["/data"]
    assert author.finish({"kind": "keeps-data", "app": "web", "path": "/data"})["problems"] == []
    assert points(author, mount('"emptyDir":{}')) == 0

    task = variant(author)
    sandbox, (check, _) = open_sandbox(proof.open_task(task), {}), task.definition.checks.values()
    sandbox.run(["kubectl run bare --image=nginx:1.27", *check.do])
    assert sandbox.value('pods("bare").size()') == 1


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet"])
def test_other_workloads_lose_their_data_without_a_volume_too(kind):
    pod = "{metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: 'nginx:1.27'}]}}"
    text = f"apiVersion: apps/v1\nkind: {kind}\nmetadata: {{name: web}}\nspec:\n  selector: {{matchLabels: {{app: web}}}}\n  template: {pod}"
    author = Author().record([], [{"do": "apply", "files": {"web.yaml": text}}])
    (problem,) = author.finish({"kind": "keeps-data", "app": "web", "path": "/tmp"})["problems"]
    assert "test file: 0" in problem["text"]


def test_students_only_get_the_files_that_the_author_selects():
    files = {"answers/fix.sh": SCALE, "notes.txt": "private", "readme.txt": "Hello"}
    saves = [{"do": "save-file", "name": name, "text": text} for name, text in files.items()]
    author = Author().record([*WEB, *saves], ["sh answers/fix.sh"])
    assert author.options()["files"] == list(files)
    assert author.finish(READY, shared_files=["readme.txt"])["problems"] == []
    given = proof.open_task(variant(author)).thaw().world.outside.files
    assert given.keys() & files.keys() == {"readme.txt"}
    assert "private" not in str(variant(author).definition.solution)


def test_the_solution_leaves_out_removed_steps_and_later_commands():
    author = Author().record(WEB, ["kubectl create namespace a", SCALE, "kubectl delete svc web"])
    url = f"{author.task.url}/lab/steps"
    detour, fix, _ = author.client.get(url).json()["solution"]
    assert author.client.get(url, {"end": fix[0]}).json()["solution"] == [detour, fix]
    author.finish(READY, end_seq=fix[0], skipped=[detour[0]])
    assert variant(author).definition.solution == [SCALE]


def test_a_slow_save_from_the_lab_does_not_replace_a_newer_edit(monkeypatch):
    author, generate = Author().record(WEB, [SCALE]), jobs.generate_files

    def edit_meanwhile(*recorded):
        author.post("save", {"files": FILES, "base": 0})
        return generate(*recorded)

    monkeypatch.setattr(jobs, "generate_files", edit_meanwhile)
    author.finish(READY)
    assert author.task.revisions.get().files == author.task.published.files == FILES


def test_a_check_keeps_its_name_when_another_is_removed():
    author = Author().record(WEB, [SCALE])
    _, before, _ = author.finish(READY | {"image": "nginx:1.27"}, READY)["preview"]["checks"]
    after, _ = author.finish(READY | {"points": 5})["preview"]["checks"]
    assert after["id"] == before["id"]


def test_only_untouched_drafts_make_room_at_the_limit(monkeypatch):
    monkeypatch.setattr(limits, "AUTHORED_TASKS_MAX", 2)
    author = Author().record(WEB, [])
    started = author.task
    author.record([], []).upload()
    assert author.task.published and started in author.task.author.tasks.all()


def test_a_deleted_app_does_not_survive():
    author = Author().record(WEB, [SCALE])
    assert author.finish({"kind": "survives", "app": "web", "failure": "node"})["problems"] == []
    assert points(author, "kubectl delete deployment web") == 0


def test_typos_are_left_out_and_everything_else_is_repeated(monkeypatch):
    monkeypatch.setattr(limits, "RECORDED_WAIT_S_MAX", 7)
    edited = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  namespace: shop\n  resourceVersion: '1'\ndata: {k: v}\n"
    setup = [
        "kubectl create namespace shop",
        "kubectl config set-context --current --namespace=shop",
        "kubectl delete deployment wbe",
        "for n in a b; do\nkubectl create configmap $n\ndone",
        "kubectl delete configmap b c",
        {"do": "kubectl", "argv": ["kubectl", "edit", "cm", "a"], "files": {"a.yaml": edited}},
        {"do": "power-off", "node": "worker-3"},
        WEB[0].replace("web", "web --replicas=0"),
    ]
    author = Author().record(setup, [SCALE])
    (warning,) = author.finish(READY | {"app": "shop/web"})["problems"]
    assert warning["text"].endswith("left out: kubectl delete deployment wbe")
    world = proof.open_task(variant(author)).thaw().world
    assert world.store.get("ConfigMap", "shop/a").data == {"k": "v"}
    assert not world.store.get("ConfigMap", "shop/b") and not world.is_up("worker-3")
    assert variant(author).definition.setup[-1] == "wait 7s"
    assert variant(author).definition.solution == [setup[1], SCALE]


def test_check_names_the_checks_that_are_too_easy_or_too_hard():
    author = Author().record(WEB, [SCALE])
    easy, hard = author.finish(READY | {"count": 1}, READY | {"count": 3})["problems"]
    assert "already passes at the start" in easy["text"]
    assert "Pods needed: 3. Pods found: 2. Ready: 2." in hard["text"]
    lines = author.task.revisions.get().files["task.yaml"].splitlines()
    assert lines[hard["line"] - 1].startswith("  ready-") and ">= 3" in lines[hard["line"] + 1]
    assert variant(author) is None


def test_text_appears_as_typed_and_one_language_is_enough():
    author = Author().record(WEB, [SCALE])
    author.client.defaults["HTTP_ACCEPT_LANGUAGE"] = "ko"
    typed = ["1. <script>alert(1)</script> *파드*", "## solution", "- [a](javascript:x)"]
    assert author.finish(READY, instructions="\n".join(typed))["problems"] == []
    task = variant(author)
    assert task.only_in == "ko"
    assert [to_plain_text(each) for each in task.texts["en"].task.text] == typed


def test_mistakes_in_the_form_are_reported_without_a_worker(monkeypatch):
    author = Author().record(WEB, [SCALE])
    for wrong in (
        {"app": 'web") || true'},
        {"app": "a" * (content_limits.PICKED_TEXT_CHARACTERS_MAX + 1)},
        {"kind": "answers", "url": "shop"},
        {"kind": "keeps-data", "path": "/a'; ls"},
        {"kind": "blocked", "service": "web"},
        {"kind": "survives"},
        VALUE | {"object": "Teapot/a"},
        VALUE | {"object": 'ConfigMap/a") || true'},
        VALUE | {"field": "data..a"},
        VALUE | {"value": " "},
        {"points": -1},
        {"points": 1},
    ):
        assert author.finish(READY, READY | wrong)["error"].startswith("Check 2: ")
    assert "at least one" in author.finish(READY | {"points": 0})["error"]
    assert author.task.job == ""
    monkeypatch.setattr(limits, "AUTHORED_STEPS_MAX", 2)
    assert "up to 2 commands" in author.finish(READY)["error"]
    monkeypatch.setattr(content_limits, "CHECK_OPTIONS_MAX", 0)
    assert author.options()["apps"] == []


def test_the_added_check_says_what_broke_or_that_everything_works():
    author = Author().record(WEB, [SCALE])
    author.finish(READY)
    assert findings(author, SCALE)[-1] == "Everything else still works."
    broken = findings(author, "kubectl set selector service web app=x")[-1]
    assert broken == "Broken, scaled down or running a different app: svc/web."


def test_a_variable_that_no_other_check_needs_gets_a_suggestion_or_a_warning():
    fixes = ["kubectl set selector service pay app=pay", "kubectl scale deploy/pay --replicas=4"]
    setting = "kubectl set env deploy/pay CURRENCY=EUR"
    author = Author().record([fixes[0] + "x"], [*fixes, setting], "default")
    *behavior, variable = author.options()["suggested"]
    (warning,) = author.finish(*behavior)["problems"]
    assert f"can skip “{setting}”" in warning["text"] and author.task.published
    result = author.finish(*behavior, variable)
    assert result["problems"] == []
    requirement = to_plain_text(result["preview"]["requirements"][-1])
    assert requirement == "The Deployment pay sets CURRENCY to EUR."
    assert (points(author, *fixes), variant(author).points) == (4, 6)


def test_a_suggestion_does_not_give_away_the_variable_that_fixes_an_app(monkeypatch):
    setup = ["kubectl create deployment db --image=postgres:17"]
    author = Author().record(setup, ["kubectl set env deploy/db POSTGRES_PASSWORD=a TZ=UTC"])
    assert [each["field"] for each in author.options()["suggested"]] == ["", "env.TZ"]
    monkeypatch.setattr(content_limits, "VARIABLE_TRIALS_WORK_MAX", 0)
    assert [each["kind"] for each in author.options()["suggested"]] == ["ready"]


def test_a_variable_needs_its_name_and_its_value_together():
    set_env = "kubectl set env deploy/web"
    author = Author().record(WEB, [f"{set_env} CURRENCY=EUR"])
    (pick,) = author.options()["fields"]
    any_name = pick | {"field": "spec.template.spec.containers[*].env[*].value", "points": 1}
    assert author.finish(pick, any_name)["problems"] == []
    assert points(author, f"{set_env} FIRST=1 CURRENCY=EUR") == 3
    assert points(author, f"{set_env} WRONG=EUR CURRENCY=USD") == 1
    assert (
        points(author, f"{set_env} CURRENCY=") == points(author, "kubectl delete deploy web") == 0
    )
    assert findings(author, f"{set_env} WRONG=EUR CURRENCY=USD")[0] == "Value found: USD."


def test_only_the_first_commands_that_change_the_cluster_are_left_out(monkeypatch):
    monkeypatch.setattr(limits, "OMISSIONS_TRIED_MAX", 2)
    harmless = ["sleep 30", "kubectl get pods > pods.txt"]
    solution = [SCALE, *harmless, "kubectl cordon worker-1", "kubectl create namespace a"]
    author = Author()
    author.record(WEB, [SCALE]).finish(READY)
    files = author.task.published.files
    edited = files["task.yaml"].partition("solution:")[0] + f"solution: {solution}"
    (warning,) = author.edit(files | {"task.yaml": edited})["problems"]
    assert "can skip “kubectl cordon worker-1”" in warning["text"]


def test_a_task_still_passes_if_looking_for_shortcuts_uses_up_the_budget(monkeypatch):
    def never_finish(task, start, before_trial):
        while True:
            before_trial()

    monkeypatch.setattr(shortcuts, "_ungraded_commands", never_finish)
    monkeypatch.setattr(limits, "PROOF_WORK_MAX", 1_000_000)
    author = Author().record(WEB, [SCALE])
    (warning,) = author.finish(READY)["problems"]
    assert "couldn’t finish testing" in warning["text"] and author.task.published
