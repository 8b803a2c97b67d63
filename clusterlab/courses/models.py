"""Database models for courses.

Grades aren't stored. grades.py computes them from students' work and instructors' adjustments, so a new due
date or penalty applies immediately. Work is copied here from lessons, attempts and classes, which are deleted
sooner than a course is.
"""

from typing import Any
from zoneinfo import ZoneInfo

from django.conf import settings
from django.db import models

from clusterlab.accounts.models import Person
from clusterlab.classroom.models import Classroom, new_id
from clusterlab.content.tasks.schema import ALERT_PREFIX
from clusterlab.courses import dates, limits
from clusterlab.courses.managers import build_manager
from clusterlab.practice.models import Attempt, AttemptTask
from clusterlab.runtime.models import Link, new_secret

INSTRUCTOR, ASSISTANT = "instructor", "assistant"
LESSONS, TASKS, EXAM = "lessons", "tasks", "exam"
FOR_PRACTICE, FOR_GRADE = "practice", "graded"
ENROLLMENT_FIELDS = ("person", "person_id", "dropped_at")
"""The fields of a student that protection depends on."""


class Course(models.Model):
    """One group of students for one term."""

    id = models.CharField(primary_key=True, max_length=20, default=new_id)
    title = models.CharField(max_length=limits.TITLE_CHARACTERS_MAX)
    time_zone = models.CharField(max_length=64, default="UTC")
    join_secret = models.CharField(max_length=32, unique=True, default=new_secret)
    is_open = models.BooleanField(default=True)
    """Whether the shared link accepts new students."""
    needs_class_code = models.BooleanField(default=False, db_default=False)
    """Students have to enter a live class's code to be marked present, so their pages don't link to it."""
    created_at = models.DateTimeField(default=dates.now)
    active_at = models.DateTimeField(default=dates.now)
    """When its staff last opened it, to the nearest day. The retention period counts from here."""
    starts_on = models.DateField(null=True)
    """The first day of week 1, if it uses the sample plan."""
    category_weights: Any = models.JSONField(default=dict, db_default={})
    """Each category's percentage of the total. Without any, the total goes by points."""
    deleted_at = models.DateTimeField(null=True)
    """When it was moved to the trash."""

    objects = build_manager(["deleted_at"])
    active = build_manager(["deleted_at"], deleted_at=None)

    class Meta:
        """The newest comes first."""

        ordering = ("-created_at",)

    def __str__(self) -> str:
        return self.title

    @property
    def students(self) -> models.Manager:
        """Its students, except those who have dropped. `all_students` has everyone."""
        return self.all_students(manager="enrolled")

    @property
    def held_meetings(self) -> models.QuerySet:
        """The live classes that count toward attendance. A class without students was only preparation."""
        is_attended = models.Exists(Attendance.objects.filter(meeting=models.OuterRef("pk")))
        return self.meetings.filter(models.Q(was_joined=True) | is_attended)

    @property
    def assignments(self) -> models.Manager:
        """Its assignments, except those in the trash. `all_assignments` has every one."""
        return self.all_assignments(manager="active")

    @property
    def zone(self) -> ZoneInfo:
        """The time zone in which its dates are entered and shown."""
        return ZoneInfo(self.time_zone)

    @property
    def zone_name(self) -> str:
        """Its time zone's everyday name, in the active language."""
        return dates.zone_name(self.zone)

    @property
    def url(self) -> str:
        """The path of its gradebook. The other staff pages are below it."""
        return f"/teach/courses/{self.id}"

    @property
    def week_url(self) -> str:
        """The path of the page that it opens on for its staff."""
        return f"{self.url}/week"


class Staff(models.Model):
    """An instructor or a teaching assistant in a course."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="staff")
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="course_roles"
    )
    role = models.CharField(max_length=10, default=INSTRUCTOR)

    class Meta:
        """An account has one role in a course."""

        constraints = (models.UniqueConstraint(fields=("course", "user"), name="staff_once"),)

    @property
    def is_instructor(self) -> bool:
        """Whether they may change the course and its grades."""
        return self.role == INSTRUCTOR

    @property
    def name(self) -> str:
        """The name that colleagues see."""
        return str(self.user.get_full_name() or self.user.get_username())


class Invitation(models.Model):
    """A single-use link that adds someone to a course's staff."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="invitations")
    secret = models.CharField(max_length=32, unique=True, default=new_secret)
    role = models.CharField(max_length=10)
    expires_at = models.DateTimeField()


class Student(models.Model):
    """A row of a course's roster."""

    course = models.ForeignKey(
        Course, on_delete=models.CASCADE, related_name="all_students", related_query_name="students"
    )
    person = models.ForeignKey(
        Person, on_delete=models.SET_NULL, null=True, related_name="enrollments"
    )
    """Holds their lessons and labs. There is none until they sign in."""
    name = models.CharField(max_length=200)
    school_id = models.CharField(max_length=100, default="", blank=True)
    """The student ID that their school gave them. It's text, because it can start with zeros."""
    email = models.CharField(max_length=254, default="", blank=True)
    lms_columns: Any = models.JSONField(default=dict)
    """The imported values that Canvas needs back in a grade file: "ID", "SIS User ID", "SIS Login ID", "Section"."""
    secret = models.CharField(max_length=32, unique=True, default=new_secret)
    """The secret in their personal sign-in link."""
    link_seen_by = models.ManyToManyField(Staff, related_name="seen_students")
    """The instructors who were shown the current link. It's replaced when one of them leaves."""
    has_new_link = models.BooleanField(default=False, db_default=False)
    """An instructor's departure replaced their link, and they haven't used the new one yet."""
    extra_time_percent = models.IntegerField(default=0)
    """How much longer their exams last."""
    is_self_enrolled = models.BooleanField(default=False)
    """They used the shared link, so they typed their own name and ID."""
    signed_in_at = models.DateTimeField(null=True)
    """When they first signed in."""
    dropped_at = models.DateTimeField(null=True)
    """When an instructor marked them as dropped. Their records stay."""

    objects = build_manager(ENROLLMENT_FIELDS)
    enrolled = build_manager(ENROLLMENT_FIELDS, dropped_at=None)
    active = build_manager(ENROLLMENT_FIELDS, dropped_at=None, course__deleted_at=None)
    """The students who can sign in."""

    class Meta:
        """An ID or a person appears once in a course."""

        ordering = ("name", "school_id", "id")
        constraints = (
            models.UniqueConstraint(fields=("course", "person"), name="student_person_once"),
            models.UniqueConstraint(
                fields=("course", "school_id"),
                condition=~models.Q(school_id=""),
                name="student_id_once",
            ),
        )

    def __str__(self) -> str:
        return self.name


class SignIn(models.Model):
    """A browser that is signed in as a student.

    Being the student's Person isn't enough. Two courses can share a Person, and an instructor knows their own
    students' links, so one course's link must not open another course.
    """

    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="sign_ins")
    token = models.CharField(max_length=64, db_index=True)
    """The digest of the browser's identity cookie."""

    class Meta:
        """A browser signs in once."""

        constraints = (models.UniqueConstraint(fields=("student", "token"), name="sign_in_once"),)


class EndedSignIn(models.Model):
    """A browser that someone else signed out of a course. It only serves to tell the student why."""

    REISSUED, DROPPED = "reissued", "dropped"

    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="ended_sign_ins")
    token = models.CharField(max_length=64, db_index=True)
    reason = models.CharField(max_length=10)
    at = models.DateTimeField(default=dates.now)


class Assignment(models.Model):
    """Lessons, tasks or an exam that a course's students have to do."""

    course = models.ForeignKey(
        Course,
        on_delete=models.CASCADE,
        related_name="all_assignments",
        related_query_name="assignments",
    )
    title = models.CharField(max_length=limits.TITLE_CHARACTERS_MAX)
    kind = models.CharField(max_length=10)
    items: Any = models.JSONField(default=list)
    """The names of its lessons or tasks."""
    challenges: Any = models.JSONField(default=list, db_default=[])
    """The lessons that had a challenge when they were assigned (grades/lesson_rules.py)."""
    weights: Any = models.JSONField(default=dict)
    """Each task's points when it was assigned. A lesson has 1 for each milestone (grades/milestones.py)."""
    points = models.FloatField()
    """What the whole assignment is worth."""
    opens_at = models.DateTimeField(null=True)
    due_at = models.DateTimeField(null=True)
    accepts_late = models.BooleanField(default=True)
    late_penalty_percent = models.IntegerField(default=0)
    """Deducted from the points that were earned after the due date."""
    minutes = models.IntegerField(default=0)
    """An exam's time limit."""
    purpose = models.CharField(max_length=10, default="", db_default="", blank=True)
    """Whether homework is FOR_PRACTICE or FOR_GRADE. If it's blank, only the rules below apply."""
    graded_since = models.DateTimeField(null=True, editable=False)
    """When it became graded homework. Without an opening date, its protection counts from here."""
    attempts_max = models.IntegerField(default=0, db_default=0)
    """How often a student can start each homework task, or 0 for no limit."""
    checks_max = models.IntegerField(default=0, db_default=0)
    """How many checks a student can ask for in each attempt, or 0 for no limit (practice/check_limit.py)."""
    hides_solutions = models.BooleanField(default=False, db_default=False)
    """See assignments/withheld_solutions.py."""
    room_code = models.CharField(max_length=20, default="", db_default="", blank=True)
    """What a student has to enter to start an exam, or to move it to another device."""
    is_roster_only = models.BooleanField(default=False, db_default=False)
    """Students who joined by link can't start the exam until an instructor admits them."""
    is_single_device = models.BooleanField(default=False, db_default=False)
    """A student's exam is only open in one browser at a time."""
    closes_lessons = models.BooleanField(default=False, db_default=False)
    """While a student takes the exam, they can't open lessons or use their other labs."""
    is_released = models.BooleanField(default=False)
    """Whether students can review an exam's tasks, checks and solutions. Until then, they only see their score."""
    category = models.CharField(max_length=10, default="", db_default="", blank=True)
    """Its part of a weighted total. If it's blank, its kind decides."""
    deleted_at = models.DateTimeField(null=True)
    """When it was moved to the trash."""

    objects = build_manager()
    active = build_manager(deleted_at=None)

    class Meta:
        """The earliest due date comes first."""

        ordering = (models.F("due_at").asc(nulls_last=True), "id")

    def __str__(self) -> str:
        return self.title

    @property
    def alerts(self) -> list[str]:
        """Its items that are On call alerts."""
        return [name for name in self.items if name.startswith(ALERT_PREFIX)]

    def restart_protection(self) -> None:
        """Count the protection of new or copied homework from now, unless it has an opening date."""
        self.graded_since = dates.now() if self.purpose == FOR_GRADE else None


class PinnedTask(models.Model):
    """The revision of a private task that an exam's students get. It's a copy, because old revisions are deleted."""

    exam = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="pinned_tasks")
    name = models.CharField(max_length=100)
    files: Any = models.JSONField()

    class Meta:
        """An exam has one revision of each task."""

        constraints = (models.UniqueConstraint(fields=("exam", "name"), name="pinned_task_once"),)


class Adjustment(models.Model):
    """An instructor's exceptions for one student in one assignment."""

    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="adjustments")
    assignment = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="adjustments")
    due_at = models.DateTimeField(null=True)
    """An extension."""
    points = models.FloatField(null=True)
    """An override, which replaces the computed grade."""
    is_excused = models.BooleanField(default=False)
    """The assignment doesn't count toward their total."""
    note = models.TextField(default="", blank=True)

    objects = build_manager()

    class Meta:
        """There is one for each cell of the gradebook."""

        constraints = (
            models.UniqueConstraint(fields=("student", "assignment"), name="adjustment_once"),
        )


class Submission(models.Model):
    """A student's scores in an assignment of tasks, or in an exam. It's created when they start."""

    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="submissions")
    assignment = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="submissions")
    scores: Any = models.JSONField(default=dict)
    """For each task, every improvement as [share of its points from 0 to 1, Unix time of the work]."""
    failed_checks: Any = models.JSONField(default=dict)
    """For each task, the IDs of the checks that failed the first time that it was graded after some work."""
    is_finished = models.BooleanField(default=False)
    """They have handed in the exam or every task, or have earned all the points."""
    is_grading = models.BooleanField(default=False)
    """They are taking the exam, or it's still being graded. It has no score yet."""
    extra_attempts = models.IntegerField(default=0, db_default=0)
    """The attempts at each homework task that an instructor has allowed beyond the limit."""

    class Meta:
        """There is one for each cell of the gradebook."""

        constraints = (
            models.UniqueConstraint(fields=("student", "assignment"), name="submission_once"),
        )


class AssignedAttempt(models.Model):
    """Marks an attempt as work on an assignment."""

    attempt = models.OneToOneField(Attempt, on_delete=models.CASCADE, related_name="assigned")
    submission = models.ForeignKey(Submission, on_delete=models.CASCADE, related_name="attempts")
    device = models.CharField(max_length=64, default="", db_default="")
    """Identifies the browser in which an exam is open (assignments/exam_entry.py)."""
    moves: Any = models.JSONField(default=list, db_default=[])
    """The Unix times at which the exam moved to another browser."""
    added_minutes = models.IntegerField(default=0, db_default=0)
    """The time that an instructor added during the exam."""


class LessonRecord(models.Model):
    """A student's work in a lesson, whether or not it has been assigned."""

    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="lesson_records")
    lesson = models.CharField(max_length=100)
    completed_at = models.DateTimeField(null=True)
    """When they had passed the challenge, or reached the end and solved every graded step themselves."""
    passed_at = models.DateTimeField(null=True)
    """When they first passed the challenge themselves."""
    hints = models.IntegerField(default=0, db_default=0)
    """The most hints that they opened in one variant of the challenge, before passing it."""
    solution_seen_at = models.DateTimeField(null=True)
    """When they first opened the challenge's solution."""
    is_finished = models.BooleanField(default=False)
    """They have reached the end, possibly with help."""
    tasks: Any = models.JSONField(default=dict)
    """The best outcome of each goal and challenge by step, as in classroom/members/student_work.py."""
    milestones: Any = models.JSONField(default=dict, db_default={})
    """The Unix time at which they first solved each milestone before the challenge, by its number."""
    wrong_answers: Any = models.JSONField(default=dict)
    """Their first answer to each prediction that they got wrong, by step. It never affects a grade."""
    commands: Any = models.JSONField(default=list)

    class Meta:
        """There is one for each student and lesson."""

        constraints = (models.UniqueConstraint(fields=("student", "lesson"), name="record_once"),)


class FirstTry(models.Model):
    """A student's first grade in an assigned task or a lesson's challenge, which later grades would overwrite."""

    task = models.OneToOneField(
        AttemptTask, on_delete=models.CASCADE, null=True, related_name="first_try"
    )
    record = models.OneToOneField(
        LessonRecord, on_delete=models.CASCADE, null=True, related_name="first_try"
    )
    edition = models.PositiveSmallIntegerField(default=0)
    seed = models.BigIntegerField(default=0)
    """With `edition`, it identifies a challenge's variant. A task stores its own."""
    result: Any = models.JSONField()
    cluster = models.BinaryField(null=True)
    """The snapshot that was graded, if it was the class's first example of one of its causes."""


class Meeting(models.Model):
    """A live class of a course. It outlasts the class itself."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="meetings")
    room = models.OneToOneField(
        Classroom, on_delete=models.SET_NULL, null=True, related_name="meeting"
    )
    title = models.CharField(max_length=200)
    held_at = models.DateTimeField(default=dates.now)
    was_joined = models.BooleanField(default=False, db_default=False)
    """Whether an enrolled student joined, even if they were marked absent later."""

    class Meta:
        """The earliest comes first."""

        ordering = ("held_at", "id")

    def __str__(self) -> str:
        return self.title


class Attendance(models.Model):
    """A student who was at a live class."""

    meeting = models.ForeignKey(Meeting, on_delete=models.CASCADE, related_name="attendance")
    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="attendance")
    joined_at = models.DateTimeField(null=True)
    """None if an instructor marked them as present."""

    class Meta:
        """A student attends a class once."""

        constraints = (
            models.UniqueConstraint(fields=("meeting", "student"), name="attendance_once"),
        )


class Change(models.Model):
    """An entry in a course's log of changes that affect grades (change_log.py)."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="changes")
    student = models.ForeignKey(
        Student, on_delete=models.CASCADE, null=True, related_name="changes"
    )
    assignment = models.ForeignKey(
        Assignment, on_delete=models.SET_NULL, null=True, related_name="changes"
    )
    subject = models.CharField(max_length=200, default="", blank=True)
    """The title of the assignment or class at the time."""
    author = models.CharField(max_length=320)
    action = models.CharField(max_length=20)
    before: Any = models.JSONField(null=True)
    after: Any = models.JSONField(null=True)
    note = models.TextField(default="", blank=True)
    at = models.DateTimeField(default=dates.now)

    class Meta:
        """The latest comes first."""

        ordering = ("-id",)


class LabCopy(models.Model):
    """A copy of a student's lab that a staff member opened. It's recorded so that its links can be revoked."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="lab_copies")
    link = models.ForeignKey(Link, on_delete=models.CASCADE, related_name="+")


class RosterImport(models.Model):
    """A confirmed import. It stays after it's undone or expires, so that a course has only one first import."""

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="imports")
    at = models.DateTimeField(default=dates.now)


class ImportedRow(models.Model):
    """What an import did to one student. It's deleted with the student, or once it can't be undone."""

    roster_import = models.ForeignKey(RosterImport, on_delete=models.CASCADE, related_name="rows")
    student = models.ForeignKey(Student, on_delete=models.CASCADE, related_name="imported_rows")
    before: Any = models.JSONField(null=True)
    """The old values of the fields that it changed, or None if it added the student."""
    after: Any = models.JSONField(default=dict)
    """The new values of those fields."""
    was_self_enrolled = models.BooleanField(default=False)
