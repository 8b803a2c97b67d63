"""URL configuration for On call."""

from dataclasses import replace

from clusterlab.exam_rules import CLOSED, ON_CALL
from clusterlab.on_call import views

UNLESS_ON_EXAM = replace(ON_CALL, closes=views.is_outside_exam)

urlpatterns = [
    CLOSED.path("on-call", views.alerts, name="on-call"),
    CLOSED.path("on-call/runs/<str:id>", views.investigation, name="investigation"),
    UNLESS_ON_EXAM.path("on-call/runs/<str:id>/act", views.act, name="investigation-act"),
    ON_CALL.path("on-call/runs/<str:id>/replay", views.replay, name="investigation-replay"),
    UNLESS_ON_EXAM.path(
        "on-call/runs/<str:id>/graph", views.route_graph, name="investigation-graph"
    ),
    CLOSED.path("on-call/<slug:alert>/<int:seed>", views.shared, name="shared-alert"),
]
