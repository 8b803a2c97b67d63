"""Prometheus metrics. They describe the whole site, whichever web process serves them."""

import logging
import secrets
from collections.abc import Callable, Iterator

import redis
from django.conf import settings
from django.db import Error
from django.http import HttpRequest, HttpResponse
from prometheus_client.core import GaugeMetricFamily, HistogramMetricFamily, Metric
from prometheus_client.exposition import CONTENT_TYPE_PLAIN_0_0_4, generate_latest
from prometheus_client.utils import floatToGoString

from clusterlab.jobs.status import read_queues
from clusterlab.labs import traffic
from clusterlab.labs.caching import disable_caching
from clusterlab.monitoring import figures
from clusterlab.runtime.site import automatic_backups

log = logging.getLogger(__name__)


class SiteCollector:
    """Reads the figures at each scrape."""

    def collect(self) -> Iterator[Metric]:
        queues = read_queues()
        for name, description, field in (
            ("waiting_jobs", "Jobs that are waiting for a worker.", "waiting"),
            ("running_jobs", "Jobs that a worker is running.", "running"),
            ("longest_wait_seconds", "How long the oldest job has waited.", "longest_wait_s"),
            ("stalled", "1 if the queue's work has stopped.", "is_stalled"),
        ):
            values = {queue.name: getattr(queue, field) for queue in queues}
            yield _labeled_gauge(f"clusterlab_queue_{name}", description, "queue", values)
        yield GaugeMetricFamily(
            "clusterlab_oldest_ungraded_submission_seconds",
            "How long the oldest submitted task has waited for its grade.",
            figures.oldest_ungraded_s(),
        )
        yield _labeled_gauge(
            "clusterlab_host_labs", "Active labs on a host.", "host", figures.labs_per_host()
        )
        yield GaugeMetricFamily(
            "clusterlab_open_sockets", "WebSockets of labs and classes.", traffic.count_sockets()
        )
        yield GaugeMetricFamily(
            "clusterlab_backup_failed",
            "1 if the latest try at a nightly backup failed.",
            bool(automatic_backups.read_failure()),
        )
        clicks = traffic.all_clicks()
        yield HistogramMetricFamily(
            "clusterlab_click_latency_seconds",
            "The time from receiving a command to sending the lab's reply.",
            [(floatToGoString(s), count) for s, count in clicks.within.items()],
            clicks.sum_s,
        )


def _labeled_gauge(name: str, description: str, label: str, values: dict[str, int]) -> Metric:
    gauge = GaugeMetricFamily(name, description, labels=[label])
    for key, value in values.items():
        gauge.add_metric([key], value)
    return gauge


class MetricsMiddleware:
    """Serves /metrics before the host name is checked, because Prometheus often calls an IP address."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if request.path == "/metrics" and settings.METRICS_TOKEN:
            return disable_caching(_serve(request))
        return self.get_response(request)


def _serve(request: HttpRequest) -> HttpResponse:
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    is_right = secrets.compare_digest(token.encode(), settings.METRICS_TOKEN.encode())
    if scheme.lower() != "bearer" or not is_right:
        message = "Send METRICS_TOKEN as a bearer token.\n"
        return HttpResponse(message, "text/plain", 401, headers={"WWW-Authenticate": "Bearer"})
    try:
        return HttpResponse(generate_latest(SiteCollector()), CONTENT_TYPE_PLAIN_0_0_4)
    except (Error, redis.RedisError) as problem:
        log.warning("Could not read the metrics: %s", problem)
        return HttpResponse("The database or Redis isn't responding.\n", "text/plain", 503)
