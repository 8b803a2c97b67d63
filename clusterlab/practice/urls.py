"""URLs for tasks and attempts."""

from clusterlab.exam_rules import IN_VIEW, OPEN
from clusterlab.practice import catalog_views, result_views, views, workspace_views
from clusterlab.practice.exam_guard import RESULTS, TASK

urlpatterns = [
    IN_VIEW.path("tasks/start", views.start, name="attempt-start"),
    OPEN.path("tasks/attempts/<str:id>", views.resume, name="attempt"),
    IN_VIEW.path("tasks/attempts/<str:id>/<int:number>/state", views.state, name="attempt-state"),
    IN_VIEW.path("tasks/attempts/<str:id>/<int:number>/act", views.act, name="attempt-act"),
    IN_VIEW.path(
        "tasks/attempts/<str:id>/<int:number>/reopen", views.reopen, name="attempt-reopen"
    ),
    IN_VIEW.path("tasks", catalog_views.catalog, name="tasks"),
    RESULTS.path(
        "tasks/attempts/<str:attempt_id>/results", result_views.results, name="attempt-results"
    ),
    TASK.path(
        "tasks/attempts/<str:id>/<int:number>", workspace_views.show_task, name="attempt-task"
    ),
]
