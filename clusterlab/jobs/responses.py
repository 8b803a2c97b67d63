"""What a page gets while it waits for a job."""

from django.http import JsonResponse

from clusterlab.jobs import queues
from clusterlab.jobs.models import Job


def report_place(job: Job) -> JsonResponse:
    """Respond with 202 and the job's place in its queue. The page then repeats its request."""
    headers = {"Cache-Control": "no-store"}
    return JsonResponse({"place": queues.place_of(job)}, status=202, headers=headers)
