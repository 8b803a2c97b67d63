"""An instructor who writes tasks over HTTP."""

import secrets

from django.core.files.uploadedfile import SimpleUploadedFile

from clusterlab.authoring.models import AuthoredTask
from clusterlab.runtime import keys
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging import mailbox
from simulation.terminal.pipelines import split_line
from tests.support.server.candidate import run_jobs
from tests.support.server.courses import new_course, staff_client

DEFINITION = """topic: configuration
level: easy
kind: build
minutes: 3
checks:
  made:
    points: 2
    expect: object("ConfigMap", "tea").exists
solution:
  - kubectl create configmap tea
"""
TEXT = """# Secret recipe
A summary.
## task
Create a ConfigMap.
## hints
- Use kubectl.
## checks
### made
It exists.
#### found
The grader looked for it.
## solution
"""
FILES = {"task.yaml": DEFINITION, "en.md": TEXT}


def run_in_lab(host, lab, *commands):
    """Have a host run terminal lines or journal commands, 20 seconds apart."""
    if lab not in host.labs:
        host._take(lab)
    hosted = host.labs[lab]
    for each in commands:
        body = {"do": "kubectl", "argv": split_line(each)} if isinstance(each, str) else each
        mailbox.post(lab, mailbox.Message("command", secrets.token_hex(4), "me", "", body))
        host._serve([hosted])
        hosted.universe.advance(hosted.universe.now + 20_000)
        keys.connection().set(keys.lab_time(lab), hosted.universe.now)


class Author:
    def __init__(self, course=None):
        self.course = course or new_course()
        self.client = staff_client(self.course)

    @property
    def task(self):
        return AuthoredTask.objects.filter(author=self.client.session["_auth_user_id"]).first()

    def post(self, path, body=None):
        return self.client.post(f"{self.task.url}/{path}", body or {}, "application/json").json()

    def result(self):
        run_jobs("tasks")
        return self.client.get(f"{self.task.url}/result").json()

    def upload(self, files=FILES):
        """Import files, let a worker check them, and return the page that follows."""
        encoded = {n: each.encode() if isinstance(each, str) else each for n, each in files.items()}
        uploads = [SimpleUploadedFile(*each) for each in encoded.items()]
        page = self.client.post("/teach/tasks/import", {"files": uploads}, follow=True)
        run_jobs("tasks")
        return page.content.decode()

    def edit(self, files):
        response = self.post(
            "save", {"files": FILES | files, "base": self.task.revisions.first().number}
        )
        return response if "error" in response else self.result()

    def record(self, setup, solution, scenario="empty"):
        self.client.post("/teach/tasks/new", {"scenario": scenario})
        host, lab = Host("host"), self.task.link.lab_id
        run_in_lab(host, lab, *setup)
        self.post("lab/start")
        run_in_lab(host, lab, *solution)
        return self

    def options(self):
        url = self.post("lab/options")["url"]
        run_jobs("tasks")
        return self.client.get(url).json()

    def finish(self, *picks, **more):
        response = self.post(
            "lab/save", {"title": "Mine", "instructions": "Fix it.", "picks": picks} | more
        )
        return response or self.result()
