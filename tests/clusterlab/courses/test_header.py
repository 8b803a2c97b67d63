"""The header: its links, and who is signed in."""

import re

import pytest
from django.test import Client

from clusterlab.runtime.models import Lab
from tests.support.server.courses import enroll, new_course

pytestmark = pytest.mark.django_db


def header(client, path):
    return client.get(path, follow=True).text.partition("</header>")[0]


@pytest.mark.parametrize(
    ("path", "label"),
    [("/", "Learn"), ("/tasks", "Practice"), ("/gallery", "Lab"), ("/teach", "Teach")],
)
def test_the_current_section_is_marked(admin_client, path, label):
    assert set(re.findall(r'aria-current="true">(\w+)', header(admin_client, path))) == {label}


@pytest.mark.parametrize("path", ["/teach", "/teach/courses", "/teach/tasks", "/lti/platforms"])
def test_an_instructors_pages_have_the_same_links(admin_client, path):
    crumb = header(admin_client, path).partition('class="crumb"')[2].partition("</span>")[0]
    assert re.findall(r'href="(.*?)"', crumb) == [
        "/teach/courses",
        "/teach/tasks",
        "/teach#library",
    ]


def test_only_someone_who_is_signed_in_can_sign_out(admin_client):
    assert re.search(r">admin<.*/teach/leave.*csrf", header(admin_client, "/tasks"), re.S)
    assert "Sign out" not in header(Client(), "/tasks")


def test_a_student_sees_their_link_only_when_signing_out():
    student, browser = enroll(new_course())
    text = header(browser, "/tasks")
    assert student.name in text and student.secret not in text

    page = browser.get(re.search(r'href="([^"]+)">Sign out', text)[1]).text

    assert student.secret in page.partition('id="sign-out" open')[2]


def test_lab_opens_a_lab_once_and_then_leads_to_the_latest(client):
    assert client.get("/lab").url == "/gallery"
    first = client.post("/lab").url
    assert (client.post("/lab").url, Lab.objects.count()) == (first, 1)

    second = client.post("/").url

    assert client.post("/lab").url == second != first
    assert Client().post("/lab").url not in (first, second)
