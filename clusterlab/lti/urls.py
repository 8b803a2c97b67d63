"""URL configuration for LTI."""

from clusterlab.courses.urls import STAFF
from clusterlab.exam_rules import OPEN
from clusterlab.lti import admin_views, course_views, launch_views, picker, window

urlpatterns = [
    OPEN.path("lti/login", launch_views.login, name="lti-login"),
    OPEN.path("lti/launch", launch_views.launch, name="lti-launch"),
    OPEN.path("lti/jwks", launch_views.jwks, name="lti-jwks"),
    OPEN.path("lti/open", window.open_window, name="lti-open"),
    OPEN.path("lti/continue", window.confirm, name="lti-continue"),
    OPEN.path("lti/pick", picker.pick, name="lti-pick"),
    OPEN.path("lti/platforms", admin_views.platforms, name="lti-platforms"),
    OPEN.path("lti/platforms/new", admin_views.edit),
    OPEN.path("lti/platforms/<int:platform_id>", admin_views.edit),
    OPEN.path("lti/platforms/<int:platform_id>/delete", admin_views.remove),
    OPEN.path("lti/keys/rotate", admin_views.rotate_key),
    OPEN.path(f"{STAFF}/lms", course_views.status),
    OPEN.path(f"{STAFF}/lms/sync", course_views.sync_now),
    OPEN.path(f"{STAFF}/lms/resend", course_views.send_again),
    OPEN.path(f"{STAFF}/lms/resend-all", course_views.send_all_again),
]
