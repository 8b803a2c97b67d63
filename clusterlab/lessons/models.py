"""Database models for a learner's progress and answers in a lesson, and their reviews of its questions."""

from django.db import models

from clusterlab.accounts.models import Person
from clusterlab.runtime.models import Link


class Run(models.Model):
    """One person's progress in one lesson. Starting over replaces the run."""

    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="runs")
    lesson = models.CharField(max_length=100)
    link = models.ForeignKey(Link, on_delete=models.SET_NULL, null=True, related_name="+")
    """Opens the lab that it is played in at present."""
    step = models.CharField(max_length=50)
    """Empty when it is done."""
    phase = models.CharField(max_length=20)
    stop = models.CharField(max_length=50, default="", blank=True)
    """What is being read in phase run: a stop, a way, or late."""
    read = models.JSONField(default=list)
    """Stops of this phase that were read."""
    answers = models.JSONField(default=dict)
    """"plug/predict" to {"choice": "b", "sure": true}."""
    values = models.JSONField(default=dict)
    """Step to what was read at its end, for the braces of its texts."""
    outcomes = models.JSONField(default=dict)
    """Step to the answer that came true; empty if none did."""
    ways = models.JSONField(default=dict)
    """Step to the other way that led to its end."""
    missed = models.JSONField(default=dict)
    """Step to whether the learner was sure: predictions that did not come true. They come first in a
    review."""
    recall = models.JSONField(default=dict)
    """The question of an earlier lesson that this one begins with: {"lesson", "step"}."""
    plays_first = models.BooleanField(default=False, db_default=False)
    """The rule and the reviews wait for the ending (runs/play_first.py)."""
    is_from_week = models.BooleanField(default=False, db_default=False)
    """A day of the week offered the lesson, so its ending leads back there. Starting over keeps it."""
    hints = models.JSONField(default=dict)
    """"plug/do" to the last hint that was given."""
    solved = models.JSONField(default=list, db_default=[])
    """The steps whose task or wait the learner has completed. Going back doesn't change this."""
    task_outcomes = models.JSONField(default=dict, db_default={})
    """The best [outcome, Unix time] of each task whose goal was reached (task_outcomes.py). Starting over keeps it."""
    edition = models.PositiveSmallIntegerField(default=1, db_default=1)
    """The edition of its lesson that the run follows (content/lessons/archive.py)."""
    challenge = models.JSONField(default=dict, db_default={})
    """The attempt at the lesson's challenge (runs/challenge.py)."""
    awaited = models.JSONField(default=dict, db_default={}, db_column="job")
    """What a worker is doing for this run (runs/job_queue.py)."""
    last_action = models.CharField(max_length=64, default="", blank=True, db_default="")
    """The ID of the latest action that had one. A page resends an action whose response was lost."""
    had_instructor = models.BooleanField(default=False, db_default=False)
    """An instructor has taken over one of this run's labs, or injected a fault into it."""
    commands = models.JSONField(default=list, db_default=[])
    """Every command that succeeded in the terminal, including those of controls. Instructors see these."""
    notes = models.JSONField(null=True)
    """What the learner typed and wrote (runs/notes.py). If it's null, the notes come from `commands` and `files`."""
    files = models.JSONField(default=dict, db_default={})
    """The files that the learner saved in the editor, by name."""
    shop_source = models.TextField(default="", blank=True, db_default="")
    """The shop that the learner wrote here (runs/own_shop.py). Starting over keeps it."""
    file_copies = models.JSONField(default=list, db_default=[])
    """The learner's files that a reset or a solution discarded (runs/file_copies.py)."""
    marks = models.JSONField(default=dict)
    """Instants of the lab by name."""
    pins = models.JSONField(default=dict)
    """The lab that holds each pin: the start of a step, or the moment when it was solved."""
    until = models.CharField(max_length=80, default="", blank=True, db_default="")
    """The last place that a class lets this run reach, step/phase; empty: any."""
    waits = models.BooleanField(default=False, db_default=False)
    """All is done up to there."""
    frozen = models.BooleanField(default=False, db_default=False)
    """A class lets nothing be done at present."""
    taken = models.BooleanField(default=False, db_default=False)
    """The instructor has taken over this run's lab, so the learner can't switch to another lab."""
    left_open = models.BooleanField(default=False, db_default=False)
    """It was not done when its class ended, and its learner has not gone on in it since."""
    recap = models.JSONField(null=True)
    """For an exercise that no longer exists: its "texts" by language, and the learner's "commands" and "files"."""
    begun_at = models.DateTimeField(auto_now_add=True)
    changed_at = models.DateTimeField(auto_now=True)
    done_at = models.DateTimeField(null=True, blank=True)
    """When it was first done; who starts over has still done it."""

    undone = ""
    """The command that the current request has undone. It isn't stored."""

    class Meta:
        """One for a person and a lesson."""

        constraints = (models.UniqueConstraint(fields=("person", "lesson"), name="run_once"),)

    @property
    def has_work(self) -> bool:
        """Whether the learner has done more than open the lesson and read."""
        tried = self.answers, self.solved, self.commands, self.files, self.hints, self.task_outcomes
        return any(tried) or bool(self.done_at or self.left_open or not self.step)


class ReviewItem(models.Model):
    """A prediction's place in a learner's spaced review. It has no row until it's answered again."""

    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="review_items")
    lesson = models.CharField(max_length=100)
    step = models.CharField(max_length=50)
    passes = models.PositiveSmallIntegerField(default=0)
    """The right answers since the latest miss."""
    choice = models.CharField(max_length=1, default="", blank=True)
    """The latest answer. It's empty if that was a miss in the lesson itself."""
    answered_at = models.DateTimeField()

    class Meta:
        """One for each person and question."""

        constraints = (
            models.UniqueConstraint(fields=("person", "lesson", "step"), name="review_item_once"),
        )
