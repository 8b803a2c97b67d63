"""The job queue's table."""

from django.db import models

INTERACTIVE, GRADING, TRIES, HEAVY = "interactive", "tasks", "tries", "heavy"
"""The queues: someone is waiting, grading and periodic work, tries that take seconds, and work that may take minutes."""
QUEUES = (INTERACTIVE, GRADING, TRIES, HEAVY)
PER_CORE = (TRIES, HEAVY)
"""The queues that have a worker for each core, and give way to grading."""

AHEAD = 100
"""The priority of a job whose result nobody needs yet. It goes last, and stops for any job that has to wait."""

CANCELED, WORKER_LOST, FAILED = "canceled", "worker-lost", "failed"


class Job(models.Model):
    """A call of a registered function. It's deleted when it ends, unless it has a result or an error."""

    id = models.CharField(primary_key=True, max_length=32)
    task = models.CharField(max_length=100)
    """The function's Celery task name."""
    args = models.BinaryField()
    queue = models.CharField(max_length=20)
    owner = models.CharField(max_length=100, default="")
    """Whose job it is. Owners take turns."""
    priority = models.IntegerField(default=0)
    """Lower numbers go first, apart from an occasional job that is overdue."""
    queued_at = models.FloatField()
    turn = models.FloatField()
    """The order within a priority. It starts as `queued_at`, and moves back when the owner has had a turn."""
    due_at = models.FloatField(null=True, db_index=True)
    """The Unix time from which a worker may take the job, or None once it has ended. A lease moves it forward."""
    lease = models.CharField(max_length=16, default="")
    """Identifies the try that is running."""
    tries = models.IntegerField(default=0)
    ended_at = models.FloatField(null=True)
    result = models.BinaryField(null=True)
    """What the function returned, as JSON."""
    error = models.CharField(max_length=20, default="")
    """CANCELED, WORKER_LOST or FAILED."""

    class Meta:
        """Jobs are listed in the order in which they'll run."""

        ordering = ("priority", "turn")

    def __str__(self) -> str:
        """Name the job in logs."""
        return f"{self.task} {self.id[:8]}"
