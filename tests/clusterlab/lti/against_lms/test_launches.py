"""Launches and deep linking, signed and checked by Open edX's code."""

import re

import pytest
from django.contrib.auth.models import User

from clusterlab.accounts import visitors
from clusterlab.courses.models import Assignment, Course, SignIn, Staff, Student
from clusterlab.lti import jobs, limits, tool_keys
from clusterlab.lti.models import LaunchError, Platform
from tests.clusterlab.lti.against_lms.visitor import CLAIM, Visitor, hidden_fields, refusal

pytestmark = pytest.mark.slow
VOCABULARY = "http://purl.imsglobal.org/vocab/lis/v2/"


def test_a_student_lands_on_the_assignment_without_any_cookies_in_the_frame(student):
    path = student.open()

    course, assignment = Course.objects.get(), Assignment.objects.get()
    assert course.title == "Cloud Computing"
    assert path == f"/courses/{course.pk}/assignments/{assignment.pk}"
    assert student.get(path).status_code == 200
    assert SignIn.objects.get().student.name == "Student 01"


def test_bad_launches_are_refused_with_a_reason(lms, student):
    cases = [
        ({"clock_ahead_s": -4000}, "had expired"),
        ({"clock_ahead_s": 4000}, "Synchronize the clocks"),
        (
            {"wrong_key": True},
            f"signature doesn’t match the key that is published at {lms.api_url}/jwks",
        ),
        ({"claims": {"aud": "client-2"}}, "issuer or client ID doesn’t match"),
        (
            {"claims": {"aud": ["client-1", "client-2"], "azp": "client-2"}},
            "issuer or client ID doesn’t match",
        ),
        ({"claims": {"iss": "https://elsewhere.test"}}, "issuer or client ID doesn’t match"),
        ({"claims": {f"{CLAIM}deployment_id": "deployment-9"}}, "“deployment-9” isn’t registered"),
        ({"claims": {f"{CLAIM}context": None}}, "doesn’t specify a course"),
        ({"claims": {"nonce": None}}, "nonce"),
        ({"claims": {"exp": None}}, '"exp"'),
    ]
    for switches, reason in cases:
        lms.switch(**{"clock_ahead_s": 0, "wrong_key": False, "claims": {}} | switches)

        assert reason in refusal(student.launch()), switches
        assert reason in str(LaunchError.objects.first())
    assert not Student.objects.exists()


def test_a_launch_works_once(student):
    launch = student.signed_launch()
    assert student.post_in_frame("/lti/launch", launch).status_code == 200

    assert "already used" in refusal(student.post_in_frame("/lti/launch", launch))
    with_new_state = student.signed_launch() | {"id_token": launch["id_token"]}
    assert "may be a replay" in refusal(student.post_in_frame("/lti/launch", with_new_state))


def test_students_never_get_staff_rights(lms, instructor):
    gradebook = Course.objects.get().url
    assert instructor.get(gradebook).status_code == 200
    staff_elsewhere = [
        "membership#Learner",
        "institution/person#Instructor",
        "system/person#Administrator",
    ]
    cases = [
        ("student-01", {}),
        ("moderator-01", {}),
        ("student-02", {f"{CLAIM}roles": [VOCABULARY + role for role in staff_elsewhere]}),
        ("student-03", {"name": "Instructor 01", "email": "instructor-01@school.test"}),
    ]
    for user, claims in cases:
        lms.switch(claims=claims)
        student = Visitor(lms, user)

        assert student.open().startswith("/courses/"), user
        assert student.get(gradebook).url.startswith("/teach/enter")
        assert "Only an instructor" in refusal(student.launch(None))
    assert Staff.objects.count() == User.objects.count() == 1


def test_a_students_launch_takes_over_no_instructors_session_or_picker(instructor, student):
    student.window = instructor.window
    student.open()
    fields = hidden_fields(student.launch()) | {"existing": Assignment.objects.get().pk}

    assert student.get(Course.objects.get().url).url.startswith("/teach/enter")
    assert "expired" in refusal(student.post_in_frame("/lti/pick", fields))


def test_a_launch_from_another_site_signs_nobody_in_until_it_has_redirected(lms, student):
    def launch_in_window(fields):
        headers = {"Origin": lms.url, "Sec-Fetch-Dest": "document"}
        return student.window.post("/lti/launch", fields, secure=True, headers=headers)

    (state_cookie,) = student.login().cookies.values()
    assert "SameSite=None" in state_cookie.output() and state_cookie["secure"]
    assert "another browser" in refusal(launch_in_window(student.signed_launch()))

    response = launch_in_window(student.signed_launch(client=student.window))

    assert (response.status_code, response.url.split("?")[0]) == (303, "/lti/continue")
    assert visitors.COOKIE not in response.cookies
    assert Student.objects.get().person is None


def test_the_pickers_answer_may_be_posted_to_the_lms_and_needs_no_inline_script(lms):
    answer = Visitor(lms, "instructor-01").pick()

    policy = answer["Content-Security-Policy"].split("; ")
    assert {f"form-action 'self' {lms.url}", f"frame-ancestors {lms.url}"} <= set(policy)
    assert "X-Frame-Options" not in answer
    assert not re.search(r"<script(?![^>]* src=)", answer.text)
    assert "Fix a Service" in lms.request("GET", "/courses/main").text


def test_the_lmss_clock_may_be_a_little_ahead(lms, student):
    lms.switch(clock_ahead_s=55)

    assert student.launch().status_code == 200


def test_the_lmss_keys_are_cached_and_fetched_again_when_it_rotates_them(lms, student):
    assert student.launch().status_code == 200
    assert lms.statuses("/jwks") == [200]

    lms.switch(key_id="key-2")

    assert student.launch().status_code == 200
    assert lms.statuses("/jwks") == [200, 200]


def test_a_launch_says_when_the_lmss_keys_cant_be_fetched(lms, monkeypatch):
    instructor = Visitor(lms, "instructor-01")
    with monkeypatch.context() as patch:
        patch.delenv("REQUESTS_CA_BUNDLE")
        assert "HTTPS certificate" in refusal(instructor.launch(None))

    lms.switch(stalled="/jwks")
    monkeypatch.setattr(limits, "TIMEOUT_S", 0.2)
    assert f"no response from {lms.api_url}" in refusal(instructor.launch(None))


def test_the_lms_accepts_both_of_our_keys_after_a_rotation(lms):
    instructor = Visitor(lms, "instructor-01")
    old_answer = hidden_fields(instructor.pick())

    tool_keys.rotate()
    key_set = instructor.get("/lti/jwks").json()
    lms.request("POST", "/tool-keys", json=key_set)

    assert [(key["alg"], key["use"]) for key in key_set["keys"]] == [("RS256", "sig")] * 2
    assert "Added" in lms.request("POST", "/courses/main/picked", data=old_answer).text
    instructor.pick()


def test_schools_that_share_an_issuer_stay_apart_and_deployments_share_accounts(lms, instructor):
    assert f"{lms.url}, client-2" in refusal(
        Visitor(lms, "instructor-01", "other-school").login(None)
    )
    Platform.objects.create(**lms.registration("client-2"))

    gradebooks = {}
    for course in ("evening", "other-school"):
        namesake = Visitor(lms, "instructor-01", course)
        namesake.pick()
        gradebooks[course] = namesake.open()
    jobs.work()

    assert instructor.get(gradebooks["evening"]).status_code == 200
    assert instructor.get(gradebooks["other-school"]).status_code == 404
    assert Student.objects.filter(email="student-01@school.test").count() == 3
    assert set(lms.statuses("/members")) == {200}
