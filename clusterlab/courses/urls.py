"""URL configuration for courses."""

from django.urls import path

from clusterlab.courses import (
    assignment_views,
    course_views,
    exports,
    grade_views,
    gradebook_views,
    import_views,
    invitation_views,
    lesson_notices,
    meeting_views,
    people_views,
    sign_in_views,
    staff_views,
    student_data,
    student_views,
)

STAFF, STUDENT = "teach/courses/<slug:course_id>", "courses/<slug:course_id>"
GRADE = f"{STAFF}/grades/<int:student_id>/<int:assignment_id>"

urlpatterns = [
    # Courses and their settings.
    path("teach/courses", course_views.course_list, name="courses"),
    path(f"{STAFF}/settings", course_views.course_settings, name="course-settings"),
    path(
        f"{STAFF}/settings/join-link",
        course_views.replace_join_link,
        name="course-replace-join-link",
    ),
    path(f"{STAFF}/copy", course_views.copy_course, name="course-copy"),
    path(f"{STAFF}/delete", course_views.delete_course, name="course-delete"),
    path(f"{STAFF}/staff/invite", staff_views.invite, name="course-invite"),
    path(
        f"{STAFF}/staff/invitations/<int:invitation_id>/revoke",
        staff_views.revoke_invitation,
        name="course-revoke-invitation",
    ),
    path(f"{STAFF}/staff/<int:staff_id>/role", staff_views.change_role, name="course-staff-role"),
    path(
        f"{STAFF}/staff/<int:staff_id>/remove", staff_views.remove_staff, name="course-staff-remove"
    ),
    path(f"{STAFF}/staff/leave", staff_views.leave, name="course-staff-leave"),
    path("teach/invite/<slug:secret>", invitation_views.invitation_page, name="course-invitation"),
    # Assignments.
    path(f"{STAFF}/assignments", assignment_views.assignment_list, name="course-assignments"),
    path(f"{STAFF}/assignments/new", assignment_views.new_assignment, name="course-assignment-new"),
    path(
        f"{STAFF}/assignments/<int:assignment_id>",
        assignment_views.edit_assignment,
        name="course-assignment",
    ),
    path(
        f"{STAFF}/assignments/<int:assignment_id>/delete",
        assignment_views.delete_assignment,
        name="course-assignment-delete",
    ),
    path(f"{STAFF}/assignments/<int:exam_id>/release", assignment_views.release_results),
    # Grades.
    path(STAFF, gradebook_views.gradebook, name="course-grades"),
    path(f"{STAFF}/insights", gradebook_views.insights),
    path(f"{STAFF}/log", gradebook_views.log),
    path(GRADE, grade_views.grade),
    path(f"{GRADE}/override", grade_views.override),
    path(f"{GRADE}/excuse", grade_views.excuse),
    path(f"{GRADE}/extension", grade_views.extend),
    path(f"{GRADE}/retake", grade_views.retake),
    path(f"{GRADE}/cluster", grade_views.open_cluster),
    path(f"{GRADE}/cluster/<slug:lab_id>", grade_views.show_cluster),
    # Students and staff.
    path(f"{STAFF}/people", people_views.people),
    path(f"{STAFF}/people/add", people_views.add_student),
    path(f"{STAFF}/people/import", import_views.import_roster),
    path(f"{STAFF}/people/links.csv", people_views.download_links),
    path(f"{STAFF}/people/reissue", people_views.reissue_all_links),
    path(f"{STAFF}/people/keep-links", people_views.keep_links),
    path(f"{STAFF}/people/<int:student_id>", people_views.student_page),
    path(f"{STAFF}/people/<int:student_id>/edit", people_views.edit_student),
    path(f"{STAFF}/people/<int:student_id>/reissue", people_views.reissue_link),
    path(f"{STAFF}/people/<int:student_id>/remove", people_views.remove_student),
    path(f"{STAFF}/grades.csv", exports.download_grades),
    # Live classes.
    path(f"{STAFF}/classes", meeting_views.list_meetings, name="course-classes"),
    path(f"{STAFF}/classes/<int:meeting_id>", meeting_views.show_meeting, name="course-class"),
    path(
        f"{STAFF}/classes/<int:meeting_id>/present/<int:student_id>",
        meeting_views.mark_attendance,
        {"is_present": True},
    ),
    path(
        f"{STAFF}/classes/<int:meeting_id>/absent/<int:student_id>",
        meeting_views.mark_attendance,
        {"is_present": False},
    ),
    path(f"{STAFF}/classes/<int:meeting_id>/delete", meeting_views.delete_meeting),
    path("lesson/<str:name>/credit", lesson_notices.show_credit, name="lesson-credit"),
    # Joining and signing in.
    path("enroll/<str:join_secret>", sign_in_views.join, name="course-join"),
    path("signin/<str:secret>", sign_in_views.sign_in_page, name="course-sign-in"),
    path(f"{STUDENT}/sign-out", sign_in_views.sign_out, name="course-sign-out"),
    path(f"{STUDENT}/data", student_data.download, name="student-data"),
    # A student's pages.
    path(STUDENT, student_views.show_course, name="student-course"),
    path(
        f"{STUDENT}/assignments/<int:assignment_id>",
        student_views.show_assignment,
        name="student-assignment",
    ),
    path(f"{STUDENT}/assignments/<int:assignment_id>/start", student_views.start),
]
