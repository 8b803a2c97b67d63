"""Root URL configuration. Middleware handles /healthz, /readyz and /metrics."""

from django.urls import include, path
from django.views.i18n import set_language

from clusterlab.chaos import views as chaos
from clusterlab.classroom.views import kubeconfigs
from clusterlab.editor import uploads
from clusterlab.editor import views as editor
from clusterlab.exam_rules import (
    CLOSED_GET,
    CLOSED_POST,
    IN_VIEW,
    LESSON,
    NOTES,
    OPEN,
    REVIEW,
    TRACE,
)
from clusterlab.kubeapi.views import revoke_kubeconfig
from clusterlab.labs import views
from clusterlab.labs.first_frame import first_frame
from clusterlab.lessons.pages import stills
from clusterlab.lessons.views import lessons, preview, project_download, review
from clusterlab.manual.views import manual
from clusterlab.monitoring.status_page import site_status
from clusterlab.practice.exam_guard import (
    CHAOS_TEST,
    KUBECONFIG,
    LESSON_ACTION,
    LESSON_PAGE,
    LESSON_START,
)
from clusterlab.practice.survival import tries
from clusterlab.trace.views import trace
from clusterlab.why import views as why

urlpatterns = [
    CLOSED_POST.path("", lessons.landing, name="landing"),
    LESSON_PAGE.path("lesson/<str:name>", lessons.lesson, name="lesson"),
    LESSON_START.path("lesson/<str:name>/start", lessons.start, name="lesson-start"),
    LESSON_ACTION.path("lesson/<str:name>/act", lessons.act, name="lesson-act"),
    CLOSED_GET.path(
        "lesson/<str:name>/recording/<str:check>", lessons.recording, name="lesson-recording"
    ),
    LESSON.path("lesson/<str:name>/written", preview.poll_changes, name="lesson-written"),
    LESSON.path(
        "lesson/<str:name>/still/<str:step>/<str:phase>", stills.still, name="lesson-still"
    ),
    LESSON.path("learned", lessons.learned, name="learned"),
    CLOSED_GET.path("review", review.review, name="review"),
    REVIEW.path("review/answer", review.answer, name="review-answer"),
    NOTES.path("notes", lessons.your_notes, name="notes"),
    OPEN.path("course/code", lessons.code, name="course-code"),
    OPEN.path("course/enter", lessons.enter, name="course-enter"),
    OPEN.path("gallery", views.gallery, name="gallery"),
    OPEN.path("first-frame", first_frame, name="first-frame"),
    CLOSED_POST.path("lab", lessons.latest_lab, name="latest-lab"),
    CLOSED_GET.path("lab/<str:lab_id>", lessons.lab, name="lab"),
    CLOSED_POST.path("lab/<str:lab_id>/start-over", lessons.start_over, name="start-over"),
    CHAOS_TEST.path("lab/<str:lab_id>/chaos", chaos.chaos_test, name="chaos-test"),
    CHAOS_TEST.path(
        "lab/<str:lab_id>/chaos/<str:id>/<int:number>", chaos.recording, name="chaos-recording"
    ),
    TRACE.path("lab/<str:lab_id>/trace/<int:entry>/<int:at>", trace, name="trace"),
    TRACE.path("lab/<str:lab_id>/why", why.why, name="why"),
    TRACE.path("lab/<str:lab_id>/rematch", why.rematch, name="rematch"),
    IN_VIEW.path("tasks/attempts/<str:id>/<int:number>/play", tries.play, name="attempt-play"),
    CLOSED_POST.path("lab/<str:lab_id>/what-if", chaos.what_if, name="what-if"),
    LESSON.path("lab/<str:lab_id>/shop.zip", project_download.download, name="project-download"),
    KUBECONFIG.path(
        "lab/<str:lab_id>/kubeconfig", kubeconfigs.create_kubeconfig, name="kubeconfig"
    ),
    OPEN.path("lab/<str:lab_id>/kubeconfigs", kubeconfigs.list_kubeconfigs, name="kubeconfigs"),
    OPEN.path("lab/<str:lab_id>/kubeconfigs/<str:name>/revoke", revoke_kubeconfig, name="revoke"),
    OPEN.path("manual/", manual, name="manual"),
    OPEN.path("manual/<path:name>", manual, name="manual"),
    OPEN.path("glossary/<str:language>.json", views.glossary, name="glossary"),
    OPEN.path("words/<str:language>.json", views.words, name="words"),
    OPEN.path("words/<str:language>.js", views.words_script, name="words-script"),
    OPEN.path("terminal/<str:language>.json", views.terminal, name="terminal"),
    OPEN.path("schema/<str:language>/<str:name>.json", editor.schema, name="schema"),
    OPEN.path("editor/decode", uploads.decode, name="editor-decode"),
    OPEN.path("teach/status", site_status, name="site-status"),
    path("", include("clusterlab.accounts.urls")),
    path("", include("clusterlab.replays.urls")),
    path("", include("clusterlab.practice.urls")),
    path("", include("clusterlab.on_call.urls")),
    path("", include("clusterlab.series.urls")),
    path("", include("clusterlab.classroom.urls")),
    path("", include("clusterlab.authoring.urls")),
    path("", include("clusterlab.courses.urls")),
    path("", include("clusterlab.lti.urls")),
    OPEN.path("i18n/setlang/", set_language, name="set_language"),
]
handler404 = "clusterlab.labs.views.gone"
handler500 = "clusterlab.labs.views.server_error"
handler400 = "clusterlab.labs.upload_errors.bad_request"
