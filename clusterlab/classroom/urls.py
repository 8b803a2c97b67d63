"""URL configuration for live classes."""

from clusterlab.classroom.views import (
    check_options,
    instructor,
    last_tests,
    learner,
    library,
    present,
    saved_demos,
    teach,
)
from clusterlab.exam_rules import LESSON, OPEN

urlpatterns = [
    OPEN.path("teach", teach.teach, name="teach"),
    OPEN.path("teach/rehearse", teach.rehearse, name="teach-rehearse"),
    LESSON.path("teach/notes/<str:name>", instructor.show_bundled_notes, name="teach-notes"),
    LESSON.path(
        "teach/notes/lesson/<str:name>",
        instructor.show_lesson_notes,
        name="teach-lesson-notes",
    ),
    OPEN.path("teach/library/new", library.create_file, name="library-new"),
    OPEN.path("teach/library/copy", library.copy_sheet, name="library-copy"),
    OPEN.path("teach/library/upload", library.upload_files, name="library-upload"),
    OPEN.path("teach/library/manifests", library.list_manifests, name="library-manifests"),
    OPEN.path("teach/checks/<slug:job>", library.read_check, name="library-check-result"),
    OPEN.path("teach/options/<slug:job>", check_options.read_options, name="check-options"),
    OPEN.path("teach/library/<slug:id>", library.edit_file, name="library-file"),
    OPEN.path("teach/library/<slug:id>/text", library.read_file, name="library-text"),
    OPEN.path("teach/library/<slug:id>/check", library.check_file, name="library-check"),
    OPEN.path("teach/library/<slug:id>/notes", library.show_notes, name="library-notes"),
    OPEN.path("teach/library/<slug:id>/download", library.download_file, name="library-download"),
    OPEN.path("teach/library/<slug:id>/rename", library.rename_file, name="library-rename"),
    OPEN.path(
        "teach/library/<slug:id>/duplicate", library.duplicate_file, name="library-duplicate"
    ),
    OPEN.path("teach/library/<slug:id>/delete", library.delete_file, name="library-delete"),
    OPEN.path("lab/<str:lab_id>/undo", present.undo, name="lab-undo"),
    OPEN.path("lab/<str:lab_id>/invite", present.invite, name="lab-invite"),
    OPEN.path("join", learner.enter_code, name="join"),
    OPEN.path("join/<str:code>", learner.enter_name, name="join-class"),
    OPEN.path("class/<str:id>", learner.show_class, name="class"),
    LESSON.path("class/<str:id>/own", learner.open_own_lab, name="class-own"),
    OPEN.path("class/<str:id>/console", instructor.show_console, name="class-console"),
    OPEN.path("class/<str:id>/lab", instructor.show_lab, name="class-lab"),
    OPEN.path("class/<str:id>/test", last_tests.read_test, name="class-test"),
    OPEN.path("class/<str:id>/goals", check_options.request_goals, name="class-goals"),
    OPEN.path("class/<str:id>/goal-text", check_options.describe_goal, name="class-goal-text"),
    OPEN.path("class/<str:id>/projector", instructor.show_projector, name="class-projector"),
    OPEN.path("class/<str:id>/notes", instructor.show_class_notes, name="class-notes"),
    OPEN.path("class/<str:id>/look/<int:member>", instructor.open_learner_lab, name="class-look"),
    OPEN.path("class/<str:id>/results", instructor.show_results, name="class-results"),
    OPEN.path("class/<str:id>/results.csv", instructor.download_results, name="class-csv"),
    OPEN.path("class/<str:id>/save", saved_demos.save_demo, name="class-save"),
    OPEN.path("class/<str:id>/rename", instructor.rename_class, name="class-rename"),
    OPEN.path("class/<str:id>/delete", instructor.delete_class, name="class-delete"),
]
