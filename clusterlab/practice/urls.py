"""URLs for tasks and attempts."""

from django.urls import path

from clusterlab.practice import catalog_views, result_views, views, workspace_views

urlpatterns = [
    path("tasks/start", views.start, name="attempt-start"),
    path("tasks/attempts/<str:id>", views.resume, name="attempt"),
    path("tasks/attempts/<str:id>/<int:number>/state", views.state, name="attempt-state"),
    path("tasks/attempts/<str:id>/<int:number>/act", views.act, name="attempt-act"),
    path("tasks/attempts/<str:id>/<int:number>/reopen", views.reopen, name="attempt-reopen"),
    path("tasks", catalog_views.catalog, name="tasks"),
    path("tasks/attempts/<str:attempt_id>/results", result_views.results, name="attempt-results"),
    path("tasks/attempts/<str:id>/<int:number>", workspace_views.show_task, name="attempt-task"),
]
