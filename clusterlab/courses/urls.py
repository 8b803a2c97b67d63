"""URL configuration for courses."""

from django.urls import path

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
)

STAFF, STUDENT = "teach/courses/<slug:course_id>", "courses/<slug:course_id>"
GRADE = f"{STAFF}/grades/<int:student_id>/<int:assignment_id>"
RESULTS = f"{STAFF}/assignments/<int:assignment_id>/results"

urlpatterns = [
    # Courses and their settings.
    path("teach/courses", courses.course_list, name="courses"),
    path(f"{STAFF}/settings", courses.course_settings, name="course-settings"),
    path(
        f"{STAFF}/settings/join-link",
        courses.replace_join_link,
        name="course-replace-join-link",
    ),
    path(f"{STAFF}/copy", courses.copy_course, name="course-copy"),
    path(f"{STAFF}/delete", courses.delete_course, name="course-delete"),
    path(f"{STAFF}/restore", trash.restore_course),
    path(f"{STAFF}/erase", trash.erase_course),
    path(f"{STAFF}/staff/invite", staff.invite, name="course-invite"),
    path(
        f"{STAFF}/staff/invitations/<int:invitation_id>/revoke",
        staff.revoke_invitation,
        name="course-revoke-invitation",
    ),
    path(f"{STAFF}/staff/<int:staff_id>/role", staff.change_role, name="course-staff-role"),
    path(f"{STAFF}/staff/<int:staff_id>/remove", staff.remove_staff, name="course-staff-remove"),
    path(f"{STAFF}/staff/leave", staff.leave, name="course-staff-leave"),
    path("teach/invite/<slug:secret>", invitations.invitation_page, name="course-invitation"),
    # Assignments.
    path(f"{STAFF}/plan", plan.edit_plan),
    path(f"{STAFF}/plan/sample", plan.add_sample_plan),
    path(f"{STAFF}/assignments/<int:assignment_id>/restore", trash.restore_assignment),
    path(f"{STAFF}/assignments/<int:assignment_id>/erase", trash.erase_assignment),
    path(f"{STAFF}/assignments", plan.show_plan, name="course-assignments"),
    path(f"{STAFF}/assignments/new", assignments.new_assignment, name="course-assignment-new"),
    path(
        f"{STAFF}/assignments/<int:assignment_id>",
        assignments.edit_assignment,
        name="course-assignment",
    ),
    path(
        f"{STAFF}/assignments/<int:assignment_id>/delete",
        assignments.delete_assignment,
        name="course-assignment-delete",
    ),
    path(f"{STAFF}/assignments/<int:assignment_id>/regrade", assignments.regrade_assignment),
    path(f"{STAFF}/assignments/<int:exam_id>/release", assignments.release_results),
    path(f"{STAFF}/assignments/<int:exam_id>/live", live_exam.show_exam),
    path(f"{STAFF}/assignments/<int:exam_id>/time", live_exam.add_time),
    path(f"{STAFF}/assignments/<int:exam_id>/admit", live_exam.admit),
    path(f"{STAFF}/assignments/<int:exam_id>/room-code", live_exam.change_room_code),
    path(f"{STAFF}/assignments/<int:exam_id>/reopen", live_exam.reopen),
    # Grades.
    path(STAFF, gradebook.gradebook, name="course-grades"),
    path(f"{STAFF}/insights", gradebook.insights),
    path(f"{STAFF}/log", gradebook.log),
    path(RESULTS, results.show_results),
    path(f"{RESULTS}/example", results.open_example),
    path(f"{RESULTS}/example/<slug:lab_id>", results.show_example),
    path(GRADE, grades.grade),
    path(f"{GRADE}/override", grades.override),
    path(f"{GRADE}/excuse", grades.excuse),
    path(f"{GRADE}/extension", grades.extend),
    path(f"{GRADE}/retake", grades.retake),
    path(f"{GRADE}/end", grades.end_exam),
    path(f"{GRADE}/attempt", grades.allow_attempt),
    path(f"{GRADE}/cluster", grades.open_cluster),
    path(f"{GRADE}/cluster/<slug:lab_id>", grades.show_cluster),
    # Students and staff.
    path(f"{STAFF}/people", people.people),
    path(f"{STAFF}/people/add", people.add_student),
    path(f"{STAFF}/people/import", roster_import.import_roster),
    path(f"{STAFF}/people/import/undo", roster_import.undo_import),
    path(f"{STAFF}/people/links.csv", people.download_links),
    path(f"{STAFF}/people/reissue", people.reissue_all_links),
    path(f"{STAFF}/people/keep-links", people.keep_links),
    path(f"{STAFF}/people/<int:student_id>", people.student_page),
    path(f"{STAFF}/people/<int:student_id>/edit", people.edit_student),
    path(f"{STAFF}/people/<int:student_id>/reissue", people.reissue_link),
    path(f"{STAFF}/people/<int:student_id>/remove", people.remove_student),
    path(f"{STAFF}/people/<int:student_id>/drop", people.drop_student),
    path(f"{STAFF}/people/<int:student_id>/reinstate", people.reinstate_student),
    path(f"{STAFF}/people/<int:student_id>/merge", merge.merge_students),
    path(f"{STAFF}/grades.csv", exports.download_grades),
    # Live classes.
    path(f"{STAFF}/classes", meetings.list_meetings, name="course-classes"),
    path(f"{STAFF}/classes/code", meetings.set_code_rule),
    path(f"{STAFF}/classes/<int:meeting_id>", meetings.show_meeting, name="course-class"),
    path(
        f"{STAFF}/classes/<int:meeting_id>/present/<int:student_id>",
        meetings.mark_attendance,
        {"is_present": True},
    ),
    path(
        f"{STAFF}/classes/<int:meeting_id>/absent/<int:student_id>",
        meetings.mark_attendance,
        {"is_present": False},
    ),
    path(f"{STAFF}/classes/<int:meeting_id>/delete", meetings.delete_meeting),
    path("lesson/<str:name>/credit", lesson_notices.show_credit, name="lesson-credit"),
    # Joining and signing in.
    path("enroll/<str:join_secret>", sign_in.join, name="course-join"),
    path("signin", lost_link.request_link, name="course-lost-link"),
    path("signin/<str:secret>", sign_in.sign_in_page, name="course-sign-in"),
    path(f"{STUDENT}/sign-out", sign_out, name="course-sign-out"),
    path(f"{STUDENT}/data", student_data.download, name="student-data"),
    # A student's pages.
    path(STUDENT, students.show_course, name="student-course"),
    path(
        f"{STUDENT}/assignments/<int:assignment_id>",
        students.show_assignment,
        name="student-assignment",
    ),
    path(f"{STUDENT}/assignments/<int:assignment_id>/start", students.start),
]
