"""URLs for the week and the jobs."""

from clusterlab.exam_rules import CLOSED, IN_VIEW
from clusterlab.series import nights, pages, start

urlpatterns = [
    CLOSED.path("week", pages.week, name="week"),
    IN_VIEW.path("week/start", start.start_day, name="week-start"),
    CLOSED.path("week/shop", pages.shop, name="week-shop"),
    CLOSED.path("week/shop.yaml", pages.download, name="week-download"),
    CLOSED.path("week/vote", pages.vote, name="week-vote"),
    CLOSED.path("week/lab", pages.lab, name="week-lab"),
    CLOSED.path("week/frame", pages.frame, name="week-frame"),
    CLOSED.path("tasks/jobs/<str:name>/shop.yaml", pages.download, name="job-download"),
    CLOSED.path("night", nights.start, name="night"),
]
