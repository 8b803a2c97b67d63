"""Submits work, and reads the pages that show its grades."""

import html
import re

from clusterlab.courses.models import Submission

LESSON, TASK = "one-name-for-many", "fix-a-service"


def words(markup):
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", markup)).split())


def read(client, url):
    response = client.get(url)
    assert response.status_code == 200
    return words(response.text)


def submit(student, assignment, share, **more):
    fields = {"scores": {TASK: [[share, 0]]}, "is_finished": True} | more
    Submission.objects.create(student=student, assignment=assignment, **fields)
