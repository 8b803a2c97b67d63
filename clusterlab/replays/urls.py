"""URLs for replays."""

from clusterlab.exam_rules import CLOSED, IN_VIEW
from clusterlab.replays import owner_views, viewer_views

# Titles and captions can hold notes. The player is public, so its own view closes drafts.
urlpatterns = [
    CLOSED.path("replays", viewer_views.list_replays, name="replays"),
    IN_VIEW.path("replay/<slug:id>", viewer_views.play, name="replay"),
    IN_VIEW.path("replay/<slug:id>/file", viewer_views.play, {"is_file": True}, name="replay-file"),
    CLOSED.path("replay/<slug:id>/try", viewer_views.try_from, name="replay-try"),
    CLOSED.path("replay/<slug:id>/share", owner_views.share, name="replay-share"),
    CLOSED.path("lab/<str:lab_id>/replay", owner_views.record_lab, name="lab-replay"),
    CLOSED.path("class/<slug:id>/replay", owner_views.record_class, name="class-replay"),
]
