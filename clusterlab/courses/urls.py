"""URL configuration for courses."""

from clusterlab.accounts.views import sign_out
from clusterlab.courses.assignments import lesson_notices
from clusterlab.courses.views import (
    assignments,
    courses,
    exports,
    gradebook,
    grades,
    invitations,
    live_exam,
    lost_link,
    meetings,
    merge,
    people,
    plan,
    results,
    roster_import,
    sign_in,
    staff,
    student_data,
    students,
    trash,
    week,
)
from clusterlab.exam_rules import CLOSED, IN_VIEW, LESSON, OPEN

STAFF, STUDENT = "teach/courses/<slug:course_id>", "courses/<slug:course_id>"
GRADE = f"{STAFF}/grades/<int:student_id>/<int:assignment_id>"
RESULTS = f"{STAFF}/assignments/<int:assignment_id>/results"

urlpatterns = [
    # Courses and their settings.
    OPEN.path("teach/courses", courses.course_list, name="courses"),
    OPEN.path(f"{STAFF}/settings", courses.course_settings, name="course-settings"),
    OPEN.path(
        f"{STAFF}/settings/join-link",
        courses.replace_join_link,
        name="course-replace-join-link",
    ),
    OPEN.path(f"{STAFF}/copy", courses.copy_course, name="course-copy"),
    OPEN.path(f"{STAFF}/delete", courses.delete_course, name="course-delete"),
    OPEN.path(f"{STAFF}/restore", trash.restore_course),
    OPEN.path(f"{STAFF}/erase", trash.erase_course),
    OPEN.path(f"{STAFF}/staff/invite", staff.invite, name="course-invite"),
    OPEN.path(
        f"{STAFF}/staff/invitations/<int:invitation_id>/revoke",
        staff.revoke_invitation,
        name="course-revoke-invitation",
    ),
    OPEN.path(f"{STAFF}/staff/<int:staff_id>/role", staff.change_role, name="course-staff-role"),
    OPEN.path(
        f"{STAFF}/staff/<int:staff_id>/remove", staff.remove_staff, name="course-staff-remove"
    ),
    OPEN.path(f"{STAFF}/staff/leave", staff.leave, name="course-staff-leave"),
    OPEN.path("teach/invite/<slug:secret>", invitations.invitation_page, name="course-invitation"),
    OPEN.path(f"{STAFF}/week", week.show_week),
    # Assignments.
    OPEN.path(f"{STAFF}/plan", plan.edit_plan),
    OPEN.path(f"{STAFF}/plan/sample", plan.add_sample_plan),
    OPEN.path(f"{STAFF}/assignments/<int:assignment_id>/restore", trash.restore_assignment),
    OPEN.path(f"{STAFF}/assignments/<int:assignment_id>/erase", trash.erase_assignment),
    OPEN.path(f"{STAFF}/assignments", plan.show_plan, name="course-assignments"),
    CLOSED.path(f"{STAFF}/assignments/preview/<str:name>", assignments.preview_task),
    OPEN.path(f"{STAFF}/assignments/new", assignments.new_assignment, name="course-assignment-new"),
    OPEN.path(
        f"{STAFF}/assignments/<int:assignment_id>",
        assignments.edit_assignment,
        name="course-assignment",
    ),
    OPEN.path(
        f"{STAFF}/assignments/<int:assignment_id>/delete",
        assignments.delete_assignment,
        name="course-assignment-delete",
    ),
    OPEN.path(f"{STAFF}/assignments/<int:assignment_id>/regrade", assignments.regrade_assignment),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/release", assignments.release_results),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/live", live_exam.show_exam),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/time", live_exam.add_time),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/admit", live_exam.admit),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/room-code", live_exam.change_room_code),
    OPEN.path(f"{STAFF}/assignments/<int:exam_id>/reopen", live_exam.reopen),
    # Grades.
    OPEN.path(STAFF, gradebook.gradebook, name="course-grades"),
    OPEN.path(f"{STAFF}/insights", gradebook.insights),
    OPEN.path(f"{STAFF}/log", gradebook.log),
    OPEN.path(RESULTS, results.show_results),
    OPEN.path(f"{RESULTS}/example", results.open_example),
    OPEN.path(f"{RESULTS}/example/<slug:lab_id>", results.show_example),
    OPEN.path(GRADE, grades.grade),
    OPEN.path(f"{GRADE}/override", grades.override),
    OPEN.path(f"{GRADE}/excuse", grades.excuse),
    OPEN.path(f"{GRADE}/extension", grades.extend),
    OPEN.path(f"{GRADE}/retake", grades.retake),
    OPEN.path(f"{GRADE}/end", grades.end_exam),
    OPEN.path(f"{GRADE}/attempt", grades.allow_attempt),
    OPEN.path(f"{GRADE}/cluster", grades.open_cluster),
    OPEN.path(f"{GRADE}/cluster/<slug:lab_id>", grades.show_cluster),
    # Students and staff.
    OPEN.path(f"{STAFF}/people", people.people),
    OPEN.path(f"{STAFF}/people/add", people.add_student),
    OPEN.path(f"{STAFF}/people/import", roster_import.import_roster),
    OPEN.path(f"{STAFF}/people/import/undo", roster_import.undo_import),
    OPEN.path(f"{STAFF}/people/links.csv", people.download_links),
    OPEN.path(f"{STAFF}/people/reissue", people.reissue_all_links),
    OPEN.path(f"{STAFF}/people/<int:student_id>", people.student_page),
    OPEN.path(f"{STAFF}/people/<int:student_id>/edit", people.edit_student),
    OPEN.path(f"{STAFF}/people/<int:student_id>/reissue", people.reissue_link),
    OPEN.path(f"{STAFF}/people/<int:student_id>/remove", people.remove_student),
    OPEN.path(f"{STAFF}/people/<int:student_id>/drop", people.drop_student),
    OPEN.path(f"{STAFF}/people/<int:student_id>/reinstate", people.reinstate_student),
    OPEN.path(f"{STAFF}/people/<int:student_id>/merge", merge.merge_students),
    OPEN.path(f"{STAFF}/grades.csv", exports.download_grades),
    # Live classes.
    OPEN.path(f"{STAFF}/classes", meetings.list_meetings, name="course-classes"),
    OPEN.path(f"{STAFF}/classes/code", meetings.set_code_rule),
    OPEN.path(f"{STAFF}/classes/<int:meeting_id>", meetings.show_meeting, name="course-class"),
    OPEN.path(
        f"{STAFF}/classes/<int:meeting_id>/present/<int:student_id>",
        meetings.mark_attendance,
        {"is_present": True},
    ),
    OPEN.path(
        f"{STAFF}/classes/<int:meeting_id>/absent/<int:student_id>",
        meetings.mark_attendance,
        {"is_present": False},
    ),
    OPEN.path(f"{STAFF}/classes/<int:meeting_id>/delete", meetings.delete_meeting),
    LESSON.path("lesson/<str:name>/credit", lesson_notices.show_credit, name="lesson-credit"),
    # Joining and signing in.
    OPEN.path("enroll/<str:join_secret>", sign_in.join, name="course-join"),
    OPEN.path("signin", lost_link.request_link, name="course-lost-link"),
    OPEN.path("signin/<str:secret>", sign_in.sign_in_page, name="course-sign-in"),
    OPEN.path(f"{STUDENT}/sign-out", sign_out, name="course-sign-out"),
    IN_VIEW.path(f"{STUDENT}/data", student_data.download, name="student-data"),
    # A student's pages.
    OPEN.path(STUDENT, students.show_course, name="student-course"),
    OPEN.path(
        f"{STUDENT}/assignments/<int:assignment_id>",
        students.show_assignment,
        name="student-assignment",
    ),
    OPEN.path(f"{STUDENT}/assignments/<int:assignment_id>/start", students.start),
]
