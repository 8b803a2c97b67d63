"""Stored chaos tests."""

from django.db import models

from clusterlab.runtime.models import Lab


class StoredTest(models.Model):
    """One of a lab's last two tests (storage.py)."""

    id = models.CharField(primary_key=True, max_length=16)
    lab = models.ForeignKey(Lab, models.CASCADE, related_name="+")
    number = models.IntegerField()
    """The order of a lab's tests."""
    step = models.IntegerField(default=0)
    is_canceled = models.BooleanField(default=False)
    content = models.BinaryField()
    """The ChaosTest, as MessagePack."""
    start = models.BinaryField(null=True)
    """The checkpoint that its failures start from."""
    changed_at = models.FloatField(db_index=True)

    def __str__(self) -> str:
        """Name the test in logs."""
        return str(self.id)
