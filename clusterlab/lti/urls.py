"""URL configuration for LTI."""

from django.urls import path

from clusterlab.courses.urls import STAFF
from clusterlab.lti import admin_views, course_views, launch_views, picker, window

urlpatterns = [
    path("lti/login", launch_views.login, name="lti-login"),
    path("lti/launch", launch_views.launch, name="lti-launch"),
    path("lti/jwks", launch_views.jwks, name="lti-jwks"),
    path("lti/open", window.open_window, name="lti-open"),
    path("lti/continue", window.confirm, name="lti-continue"),
    path("lti/pick", picker.pick, name="lti-pick"),
    path("lti/platforms", admin_views.platforms, name="lti-platforms"),
    path("lti/platforms/new", admin_views.edit),
    path("lti/platforms/<int:platform_id>", admin_views.edit),
    path("lti/platforms/<int:platform_id>/delete", admin_views.remove),
    path("lti/keys/rotate", admin_views.rotate_key),
    path(f"{STAFF}/lms", course_views.status),
    path(f"{STAFF}/lms/sync", course_views.sync_now),
    path(f"{STAFF}/lms/resend", course_views.send_again),
    path(f"{STAFF}/lms/resend-all", course_views.send_all_again),
]
