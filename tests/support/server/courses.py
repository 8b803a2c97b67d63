"""Builds the courses, people and assignments that tests start from."""

from datetime import timedelta

from django.contrib.auth.models import User
from django.test import Client

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.courses import dates
from clusterlab.courses.models import INSTRUCTOR, TASKS, Assignment, Course, SignIn, Staff, Student


def new_course(title="Cloud Computing", time_zone="Asia/Seoul"):
    return Course.objects.create(title=title, time_zone=time_zone)


def staff_client(course, role=INSTRUCTOR):
    """Return a browser that is signed in as a new member of a course's staff."""
    user = User.objects.create_user(f"{role}-{User.objects.count() + 1}")
    Staff.objects.create(course=course, user=user, role=role)
    client = Client()
    client.force_login(user)
    return client


def enroll(course, name="Student 01", school_id=""):
    """Add a student, and return them with a browser that is signed in as them."""
    person, token = Person.new()
    student = Student.objects.create(
        course=course, person=person, name=name, school_id=school_id, signed_in_at=dates.now()
    )
    SignIn.objects.create(student=student, token=person.token)
    client = Client()
    client.cookies[visitors.COOKIE] = token
    return student, client


def assign(course, kind=TASKS, items=("fix-a-service",), due_in_days=7, **more):
    fields = {"title": "Homework", "points": 10, "due_at": dates.now() + timedelta(due_in_days)}
    return Assignment.objects.create(course=course, kind=kind, items=list(items), **fields | more)


REMOVALS = {
    "student": ("people/{student}/drop", "people/{student}/reinstate"),
    "assignment": ("assignments/{work}/delete", "assignments/{work}/restore"),
    "course": ("delete", "restore"),
}
