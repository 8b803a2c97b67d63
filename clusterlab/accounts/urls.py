"""URL configuration for accounts."""

from clusterlab.accounts import account_views, sign_in, views
from clusterlab.exam_rules import OPEN

urlpatterns = [
    OPEN.path("course/leave", views.sign_out, name="course-leave"),
    OPEN.path("course/forget", views.forget, name="course-forget"),
    OPEN.path("teach/account", account_views.AccountView.as_view(), name="account"),
    OPEN.path("teach/accounts", account_views.manage_accounts, name="accounts"),
    OPEN.path("teach/enter", sign_in.SignInView.as_view(), name="teach-enter"),
    OPEN.path("teach/first", sign_in.create_first_account, name="teach-first"),
    OPEN.path("teach/leave", sign_in.SignOutView.as_view(), name="teach-leave"),
    OPEN.path("teach/reset", sign_in.ResetView.as_view(), name="password_reset"),
    OPEN.path("teach/reset/sent", sign_in.ResetSentView.as_view(), name="password_reset_done"),
    OPEN.path(
        "teach/reset/done", sign_in.ResetCompleteView.as_view(), name="password_reset_complete"
    ),
    OPEN.path(
        "teach/reset/<uidb64>/<token>",
        sign_in.ResetConfirmView.as_view(),
        name="password_reset_confirm",
    ),
]
