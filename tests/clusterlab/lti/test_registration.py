"""The administrator's pages."""

import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.accounts import first_account
from clusterlab.courses.models import Adjustment, Course, Student
from clusterlab.lti import jobs, limits, tool_keys
from clusterlab.lti.claims import LTI
from clusterlab.lti.models import Member, Platform
from tests.support.server.courses import assign, new_course, staff_client
from tests.support.server.fake_lms import KEY, LEARNER, hidden

pytestmark = pytest.mark.django_db
FIELDS = {
    "name": "Canvas",
    "issuer": "https://issuer.test",
    "client_id": "17",
    "deployment_ids": " 1:a \r\n\r\n2:b, 3:c,",
    "auth_url": "https://sso.test/auth",
    "token_url": "https://sso.test/token",
    "jwks_url": "https://sso.test/jwks",
    "sites": "https://School.test/courses/1",
}


@pytest.fixture
def admin():
    client = Client()
    client.force_login(User.objects.create_superuser("admin"))
    return client


def test_a_platform_is_registered_once_for_each_issuer_and_client_id(admin):
    admin.post("/lti/platforms/new", FIELDS)

    platform = Platform.objects.get()
    assert platform.deployment_ids == "1:a\n2:b\n3:c"
    assert platform.origins == {"https://issuer.test", "https://sso.test", "https://school.test"}
    assert "already registered" in admin.post("/lti/platforms/new", FIELDS).text
    assert admin.post("/lti/platforms/new", FIELDS | {"client_id": "18"}).status_code == 302
    admin.post(f"/lti/platforms/{platform.pk}", FIELDS | {"name": "Renamed"})
    assert [each.name for each in Platform.objects.all()] == ["Canvas", "Renamed"]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("jwks_url", "http://sso.test/jwks"),
        ("token_url", "https://user@sso.test/token"),
        ("auth_url", "https://sso.test:99999/auth"),
        ("sites", "https://school.test;script-src"),
        ("sites", "https://*"),
        ("client_id", "1\x007"),
        ("deployment_ids", "x" * 256),
        ("deployment_ids", ","),
        ("name", ""),
    ],
)
def test_a_bad_value_is_refused_next_to_its_field(admin, name, value):
    page = admin.post("/lti/platforms/new", FIELDS | {name: value})

    assert page.text.count('class="error"') == 1
    assert f'id="id_{name}_error"' in page.text
    assert not Platform.objects.exists()


def test_only_administrators_manage_platforms(admin, lms):
    instructor, edit = staff_client(new_course()), f"/lti/platforms/{lms.platform.pk}"

    for path in (
        "/lti/platforms",
        "/lti/platforms/new",
        edit,
        f"{edit}/delete",
        "/lti/keys/rotate",
    ):
        assert instructor.post(path, FIELDS).status_code == 403
        assert Client().post(path, FIELDS).url.startswith("/teach/")
    assert "/lti/platforms" not in instructor.get("/teach/courses").text
    assert "/lti/platforms" in admin.get("/teach/courses").text


def test_the_first_account_is_an_administrator(client):
    account = {"username": "first", "password1": "a long password", "password2": "a long password"}

    client.post(first_account.link_path(), account)

    assert client.get("/lti/platforms").status_code == 200


def test_rotation_publishes_two_keys_and_survives_a_double_click(admin):
    def published():
        return [key["kid"] for key in Client().get("/lti/jwks").json()["keys"]]

    def form():
        return {"current": hidden(admin.get("/lti/platforms"), "current")}

    (first,), clicked = published(), form()
    for _ in range(2):
        admin.post("/lti/keys/rotate", clicked)
    second, previous = published()
    admin.post("/lti/keys/rotate", form())

    assert previous == first
    assert published()[1:] == [second]


def test_two_overlapping_rotations_replace_the_key_once(monkeypatch):
    (first,) = tool_keys.published()

    def generate_while_another_request_rotates(*_):
        monkeypatch.undo()
        tool_keys.rotate(str(first.pk))
        return KEY

    monkeypatch.setattr(rsa, "generate_private_key", generate_while_another_request_rotates)
    tool_keys.rotate(str(first.pk))

    assert tool_keys.published()[1] == first


def test_a_wrong_token_url_is_explained_until_it_works(admin, lms, clock):
    assert "Last successful launch" not in admin.get("/lti/platforms").text
    lms.roster = [{"user_id": "Student 01", "roles": ["Learner"]}]
    lms.launch("Student 01", LEARNER)
    course = Course.objects.get()
    assignment = assign(course)
    course.staff.create(user=User.objects.get(), role="instructor")
    key = lms.pick(assignment)
    tab = admin.get(f"{course.url}/lms").text
    assert "Not opened from the LMS yet" in tab and "Syncing now." in tab
    lms.launch("Student 01", LEARNER, key=key)
    Adjustment.objects.create(student=Student.objects.get(), assignment=assignment, points=5)
    lms.statuses = {"/token": 404}

    jobs.work()

    page, tab = admin.get("/lti/platforms").text, admin.get(f"{course.url}/lms").text
    assert page.count(f"wasn’t found (HTTP 404): {lms.url}/token") == 1
    assert "Deployment IDs: 1<" in page and "Last successful launch" in page
    assert tab.index("The roster couldn’t sync.") < tab.index("Retrying: 1 · Failed: 0")
    lms.statuses = {}
    clock.advance(limits.RETRY_FIRST_S + 1)
    jobs.work()
    assert "Current problems" not in admin.get("/lti/platforms").text


@pytest.mark.parametrize(("registered", "sent"), [("/", ""), ("", "/")])
def test_an_issuer_that_differs_by_a_slash_is_pointed_out(lms, client, registered, sent):
    Platform.objects.update(issuer=f"https://lms.test{registered}")

    page = client.get("/lti/login", {"iss": f"https://lms.test{sent}", "login_hint": "1"}).text

    assert "only by a trailing slash" in page and "Error code: <code>issuer-slash" in page


def test_the_latest_failed_launches_are_listed_as_text(admin, lms, monkeypatch):
    monkeypatch.setattr(limits, "LAUNCH_ERRORS_MAX", 2)
    for number in range(3):
        lms.launch("Student 01", LEARNER, **{f"{LTI}/claim/deployment_id": f"<b>{number}"})
    Client().get("/lti/login", {"iss": "https://unknown.test", "login_hint": "1"}, secure=True)

    page = admin.get("/lti/platforms").text

    assert [f"“&lt;b&gt;{number}”" in page for number in range(3)] == [False, True, True]
    assert "https://unknown.test" in page


def test_removing_a_platform_keeps_its_students(admin, lms):
    lms.launch("Student 01", LEARNER)

    admin.post(f"/lti/platforms/{lms.platform.pk}/delete")

    assert (Member.objects.count(), Student.objects.count()) == (0, 1)


def test_the_public_key_is_offered_for_an_lms_that_cannot_fetch_it(admin_client):
    page = admin_client.get("/lti/platforms").text

    assert "BEGIN PUBLIC KEY" in page
    assert "PRIVATE KEY" not in page
