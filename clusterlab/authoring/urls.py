"""URL configuration for writing tasks."""

from clusterlab.authoring.views import editor, recorder, task_list
from clusterlab.exam_rules import OPEN

TASK = "teach/tasks/<slug:task_id>"

urlpatterns = [
    OPEN.path("teach/tasks", task_list.list_tasks, name="authored-tasks"),
    OPEN.path("teach/tasks/new", task_list.record_task, name="authored-new"),
    OPEN.path("teach/tasks/copy", task_list.copy_task, name="authored-copy"),
    OPEN.path("teach/tasks/import", task_list.import_task, name="authored-import"),
    OPEN.path(TASK, editor.edit_task),
    OPEN.path(f"{TASK}/save", editor.save_files),
    OPEN.path(f"{TASK}/result", editor.read_result),
    OPEN.path(f"{TASK}/try", editor.try_task),
    OPEN.path(f"{TASK}/export", editor.export_task),
    OPEN.path(f"{TASK}/delete", task_list.delete_task),
    OPEN.path(f"{TASK}/restore", task_list.restore_task),
    OPEN.path(f"{TASK}/lab", recorder.show_lab),
    OPEN.path(f"{TASK}/lab/steps", recorder.list_steps),
    OPEN.path(f"{TASK}/lab/start", recorder.mark_start),
    OPEN.path(f"{TASK}/lab/options", recorder.request_options),
    OPEN.path(f"{TASK}/lab/save", recorder.save_recording),
]
