"""What a person owns in courses. See accounts/ownership.py."""

from django.db.models import Q

from clusterlab.accounts.models import OwnedLab
from clusterlab.accounts.ownership import ALL_ROWS, Relation, coursework, declare
from clusterlab.classroom.models import Member
from clusterlab.courses.models import Student
from clusterlab.lessons.models import Run
from clusterlab.practice.models import Attempt

declare(Relation(Student, keeps_person=True))
coursework[Student] = ALL_ROWS
coursework[Attempt] = Q(assigned__isnull=False)
coursework[Member] = Q(room__meeting__isnull=False)
# Any lesson can count toward a grade.
coursework[Run] = ALL_ROWS
coursework[OwnedLab] = ~Q(lesson="")
