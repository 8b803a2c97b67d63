"""Copying, importing, editing and checking a task's files."""

import io
import stat
import zipfile
from contextlib import suppress
from datetime import date

import pytest
from django.core.management import call_command

from clusterlab.authoring import checker, jobs, limits, registry
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import open_task
from clusterlab.content.tasks.schema import SCHOOL
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.disclosure import withheld_from
from clusterlab.jobs import queues, worker
from clusterlab.jobs.models import HEAVY
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.retention import labs_expiring
from simulation.kernel.meter import Meter, TooMuchWork
from simulation.scenarios.runner import Runner
from tests.support.server.assignments import Learner
from tests.support.server.author import DEFINITION, FILES, TEXT, Author
from tests.support.server.candidate import run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

LINK = zipfile.ZipInfo("link.yaml")
LINK.external_attr = stat.S_IFLNK << 16
ALIASES = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(24))


def zipped(files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return {"task.zip": buffer.getvalue()}


def test_a_copy_exports_as_a_private_task_folder_and_imports_again(tmp_path):
    author, colleague = Author(), Author()
    author.client.post("/teach/tasks/copy", {"task": "move-settings-to-a-configmap"})
    assert author.client.get(f"{author.task.url}/result").status_code == 202
    assert author.result()["problems"] == []
    archive = author.client.get(f"{author.task.url}/export").content
    zipfile.ZipFile(io.BytesIO(archive)).extractall(tmp_path)
    assert not load_task(next(tmp_path.iterdir()), 1, SCHOOL).definition.listed
    colleague.upload({"task.zip": archive})
    assert colleague.task.published.files == author.task.published.files


def test_an_import_tolerates_what_operating_systems_add():
    author = Author()
    files = {f"문제/{n}": text.replace("\n", "\r\n").encode("utf-16") for n, text in FILES.items()}
    author.upload(zipped(files | {"문제/.DS_Store": b"\0", "__MACOSX/문제/task.yaml": b"\0"}))
    assert author.task.published.files == FILES


def test_a_bad_import_says_why_and_adds_nothing(monkeypatch):
    author = Author()
    for extra, reason in (
        ({"../up.yaml": ""}, "valid file name"),
        ({LINK: "elsewhere"}, "text file"),
        ({"a.png": b"\x89PNG\0"}, "text file"),
        ({"big.txt": " " * limits.AUTHORED_BYTES_MAX}, "300 KB"),
        ({str(n): "" for n in range(limits.ARCHIVE_ENTRIES_MAX)}, "too many files"),
        ({str(n): "" for n in range(51)}, "50 extra files"),
        ({"other/task.yaml": ""}, "exactly one"),
    ):
        assert reason in author.upload(zipped(FILES | extra))
    assert "standard ZIP" in author.upload({"task.zip": b"PK"})
    monkeypatch.setattr(limits, "AUTHORED_TASKS_MAX", 0)
    assert "up to 0 tasks" in author.upload()
    assert author.task is None


def test_check_says_what_is_wrong_and_where_and_keeps_the_working_revision(monkeypatch):
    monkeypatch.setattr(limits, "REVISIONS_KEPT", 2)
    monkeypatch.setattr(limits, "PROBLEMS_SHOWN_MAX", 1)
    author = Author()
    author.upload()
    long = "x" * (limits.EXPANDED_CHARACTERS_MAX // 1000)
    for name, text, line, reason in (
        ("task.yaml", DEFINITION.replace("easy", "esay"), 2, 'Did you mean "easy"'),
        ("task.yaml", DEFINITION.replace("configmap tea", "configmap t"), 6, "Your solution"),
        (
            "task.yaml",
            DEFINITION + f"lab: {{workers: {limits.AUTHORED_WORKERS_MAX + 1}}}",
            11,
            "30 workers",
        ),
        (
            "task.yaml",
            DEFINITION + f"choices: {{a: [{long}], b: ['{'{a}' * 1000}']}}",
            11,
            "too large",
        ),
        ("en.md", TEXT + "<script>alert(1)</script>\n\n<b>", 13, "HTML is not supported"),
    ):
        (problem,) = author.edit({name: text})["problems"]
        assert (problem["file"], problem["line"]) == (name, line) and reason in problem["text"]
    assert author.task.published.files == FILES
    assert [each.number for each in author.task.revisions.all()] == [6, 5, 1]
    assert "another tab" in author.post("save", {"files": FILES, "base": 1})["error"]


@pytest.mark.parametrize("values", ["Bad_Name, a, b, c", "a, b, c, Bad_Name"])
def test_check_tries_every_value_of_a_choice(values):
    author = Author()
    variable = f"choices: {{ns: [{values}]}}\nsetup: ['kubectl create namespace {{ns}}']"
    author.upload(FILES | {"task.yaml": DEFINITION + variable})
    assert "ns=Bad_Name" in author.result()["problems"][0]["text"]


def test_students_only_get_combinations_that_check_has_tried():
    author = Author()
    choices = "choices: {a: [p, q], b: [p, q]}\nsetup: ['test {a} = {b}']"
    author.upload(FILES | {"task.yaml": DEFINITION + choices})
    given = [registry.find_task(author.task.name, seed).variables for seed in range(20)]
    assert {each["a"] + each["b"] for each in given} == {"pp", "qq"}


@pytest.mark.parametrize("name", ["task.yaml", "more.yaml"])
def test_aliases_are_limited_before_a_file_is_loaded(name):
    author = Author()
    files = {"task.yaml": DEFINITION + "lab: {adds: ./more.yaml}\n", "more.yaml": "settings: {}\n"}
    author.upload(FILES | files)
    assert author.task.published
    (problem,) = author.edit(files | {name: files[name] + ALIASES})["problems"]
    assert problem["file"] == name and "excessive aliasing" in problem["text"]


def test_an_authors_checks_take_turns(monkeypatch):
    author, events = Author(), []
    author.upload()
    first = author.task
    author.upload()
    second = author.task

    def find_problems(*_):
        events.append("start")
        if len(events) == 1:
            # Another worker looks for a job.
            worker.pulse({HEAVY})
            worker.run_next(HEAVY)
        events.append("end")
        return [], None

    monkeypatch.setattr(checker, "find_problems", find_problems)
    jobs.start_check(first)
    jobs.start_check(second)
    worker.run_next(HEAVY)
    worker.run_next(HEAVY)
    assert events == ["start", "end"] * 2


def test_a_canceled_check_says_so():
    author = Author()
    author.upload()
    author.post("save", {"files": FILES | {"note.txt": "second"}, "base": 1})

    queues.cancel(author.task.job)

    assert "administrator canceled" in author.result()["error"]


def test_attempts_can_be_regraded_with_corrected_checks():
    author = Author()
    author.upload()
    learner = Learner(items=[author.task.name]).start(author.task.name)
    learner.open().run("kubectl create configmap coffee")
    learner.act("check")
    run_jobs("tasks")
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    assert not learner.grade.points
    call_command("regrade", author.task.name, stdout=io.StringIO())
    assert learner.grade.points == 10


def test_a_copy_counts_as_public_until_its_solution_changes():
    # This task has no variables, so checking it takes a single variant.
    author, original = Author(), "survive-a-release"
    author.client.post("/teach/tasks/copy", {"task": original})
    author.result()
    learner = Learner(items=[author.task.name], hides_solutions=True)

    def is_public():
        return author.task.name in [
            each.name for each in AssignmentForm(course=author.course).public_tasks()
        ]

    assert is_public()
    assert (
        "hidden until"
        in withheld_from(learner.student.person_id, registry.find_task(original, 1)).solution
    )
    author.edit({})
    assert not is_public()


def test_editing_continues_after_a_check_was_refused(monkeypatch):
    author = Author()
    author.upload()
    with monkeypatch.context() as patch:
        patch.setattr(jobs.check_jobs.limits, "CHECKS_PER_HOUR", 0)
        assert "error" in author.edit({"note.txt": "first"})
    assert author.post("save", {"files": FILES | {"note.txt": "second"}, "base": 1}) == {"base": 2}


def test_a_tasks_lab_does_not_expire():
    author, later = Author().record([], []), date(2099, 1, 1)
    labs_expiring.send(Lab, labs=Lab.objects.filter(visited_on__lt=later), today=later)
    assert author.task.link.lab.visited_on == later


def test_a_task_cannot_read_files_or_link_to_scripts(tmp_path):
    secret, author = tmp_path / "secret.yaml", Author()
    secret.write_text("password: hunter2")
    author.upload(FILES | {"en.md": TEXT + "[a](javascript:alert(1)) [b](https://example.com)"})
    (text,) = registry.find_task(author.task.name, 1).texts["en"].solution.text
    assert [each[2] for each in text if each[0] == "link"] == ["https://example.com"]
    for line in (
        "files: [PATH]",
        "lab: {adds: ./PATH}",
        "lab: {scenario: PATH}",
        "setup: [cat PATH]",
    ):
        result = author.edit({"task.yaml": DEFINITION + line.replace("PATH", str(secret))})
        assert result["problems"][0]["line"] == 11 and "hunter2" not in str(result)


@pytest.mark.parametrize(("limit", "value"), [("PROOF_WORK_MAX", 10_000), ("PROOF_CPU_S", -1)])
def test_check_stops_at_its_budget(monkeypatch, limit, value):
    monkeypatch.setattr(limits, limit, value)
    author = Author()
    author.upload(
        FILES | {"task.yaml": DEFINITION + "setup: ['for n in $(seq 999); do echo; done']"}
    )
    assert "too much work" in author.result()["problems"][0]["text"]
    assert author.task.published is None


def test_a_lab_with_its_own_work_limit_also_charges_the_check():
    author = Author()
    author.upload()
    start = open_task(registry.find_task(author.task.name, 1))
    sandbox = Runner(start.thaw(10**6, 10**9))
    script = "for n in $(seq 200); do echo $n; done"
    sandbox.run([f"kubectl create deployment a --image=busybox -- sh -c '{script}'"])
    # The sandbox's own limit mustn't be mistaken for the check's, which a trial can't catch.
    with pytest.raises(TooMuchWork), Meter(10_000).running(), suppress(TooMuchWork):
        sandbox.lab.advance(sandbox.lab.now + 120_000)


def test_the_picker_tells_a_private_copy_from_its_original():
    author = Author()
    author.upload()
    author.upload(FILES | {"en.md": FILES["en.md"].replace("Secret recipe", "Fix a Service")})
    form = author.client.get(f"{author.course.url}/assignments/new").text
    assert form.count("(private copy)") == form.count("Fix a Service (private copy)") == 1
