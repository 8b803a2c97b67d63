"""URL configuration for live classes."""

from django.urls import path

from clusterlab.classroom import (
    accounts,
    instructor_views,
    learner_views,
    library_views,
    presenter_views,
    saved_demo_views,
    teach_views,
)

urlpatterns = [
    path("teach", teach_views.teach, name="teach"),
    path("teach/rehearse", teach_views.rehearse, name="teach-rehearse"),
    path("teach/notes/<str:name>", instructor_views.show_bundled_notes, name="teach-notes"),
    path(
        "teach/notes/lesson/<str:name>",
        instructor_views.show_lesson_notes,
        name="teach-lesson-notes",
    ),
    path("teach/library/new", library_views.create_file, name="library-new"),
    path("teach/library/copy", library_views.copy_sheet, name="library-copy"),
    path("teach/library/upload", library_views.upload_files, name="library-upload"),
    path("teach/library/manifests", library_views.list_manifests, name="library-manifests"),
    path("teach/checks/<slug:job>", library_views.read_check, name="library-check-result"),
    path("teach/library/<slug:id>", library_views.edit_file, name="library-file"),
    path("teach/library/<slug:id>/text", library_views.read_file, name="library-text"),
    path("teach/library/<slug:id>/check", library_views.check_file, name="library-check"),
    path("teach/library/<slug:id>/notes", library_views.show_notes, name="library-notes"),
    path("teach/library/<slug:id>/download", library_views.download_file, name="library-download"),
    path("teach/library/<slug:id>/rename", library_views.rename_file, name="library-rename"),
    path(
        "teach/library/<slug:id>/duplicate", library_views.duplicate_file, name="library-duplicate"
    ),
    path("teach/library/<slug:id>/delete", library_views.delete_file, name="library-delete"),
    path("teach/enter", accounts.SignInView.as_view(), name="teach-enter"),
    path("teach/first", accounts.create_first_account, name="teach-first"),
    path("teach/leave", accounts.SignOutView.as_view(), name="teach-leave"),
    path("teach/reset", accounts.ResetView.as_view(), name="password_reset"),
    path("teach/reset/sent", accounts.ResetSentView.as_view(), name="password_reset_done"),
    path("teach/reset/done", accounts.ResetCompleteView.as_view(), name="password_reset_complete"),
    path(
        "teach/reset/<uidb64>/<token>",
        accounts.ResetConfirmView.as_view(),
        name="password_reset_confirm",
    ),
    path("join", learner_views.enter_code, name="join"),
    path("join/<str:code>", learner_views.enter_name, name="join-class"),
    path("class/<str:id>", learner_views.show_class, name="class"),
    path("class/<str:id>/own", learner_views.open_own_lab, name="class-own"),
    path("class/<str:id>/console", instructor_views.show_console, name="class-console"),
    path("class/<str:id>/lab", presenter_views.show_lab, name="class-lab"),
    path("class/<str:id>/projector", instructor_views.show_projector, name="class-projector"),
    path("class/<str:id>/notes", instructor_views.show_class_notes, name="class-notes"),
    path("class/<str:id>/look/<int:member>", instructor_views.open_learner_lab, name="class-look"),
    path("class/<str:id>/results", instructor_views.show_results, name="class-results"),
    path("class/<str:id>/results.csv", instructor_views.download_results, name="class-csv"),
    path("class/<str:id>/save", saved_demo_views.save_demo, name="class-save"),
    path("class/<str:id>/rename", instructor_views.rename_class, name="class-rename"),
    path("class/<str:id>/delete", instructor_views.delete_class, name="class-delete"),
]
