"""The kubeconfig views, with what only a class knows: who its students are, and whom the instructor is visiting."""

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext

from clusterlab.accounts import visitors
from clusterlab.classroom.members.real_names import names_for_staff
from clusterlab.classroom.models import Classroom, Member
from clusterlab.kubeapi import views as kubeconfigs
from clusterlab.runtime.models import Link


def create_kubeconfig(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Return a new kubeconfig, unless a class has taken the visitor's access away."""
    link = kubeconfigs.find_link(request, lab_id)
    member = _find_student(request, link)
    if link is not None and _is_from_ended_visit(link):
        text = gettext("Your visit to this lab has ended. Open it again from the class console.")
        return kubeconfigs.error(text, 403)
    if link is not None and member is not None and member.removed and link.role != Link.OWNER:
        return kubeconfigs.error(gettext("You're no longer in this class."), 403)
    return kubeconfigs.create_kubeconfig(request, lab_id, member is not None)


def list_kubeconfigs(request: HttpRequest, lab_id: str) -> HttpResponse:
    """List a lab's kubeconfigs. An instructor also sees which student holds each one."""
    link = kubeconfigs.find_link(request, lab_id)
    holders: dict[int, str] = {}
    for room in Classroom.objects.filter(link=link) if link else ():
        members = list(room.members.all())
        names = names_for_staff(room, members)
        holders |= {each.person_id: names[each.pk] for each in members}
    in_class = _find_student(request, link) is not None
    return kubeconfigs.list_kubeconfigs(request, lab_id, in_class, holders)


def _find_student(request: HttpRequest, link: Link | None) -> Member | None:
    """Return the visitor as a student, if the link is one that their class gives to students."""
    if link is None:
        return None
    in_shared_lab = Q(room__link__lab=link.lab_id) & ~Q(room__link=link)
    members = Member.objects.filter(person=visitors.get_person(request))
    found: Member | None = members.filter(in_shared_lab | Q(link=link)).first()
    return found


def _is_from_ended_visit(link: Link) -> bool:
    """Private links are for visits, and for students who were given control of a shared lab."""
    if not link.is_private or Classroom.objects.filter(link__lab=link.lab_id).exists():
        return False
    students = Member.objects.filter(person__labs__link__lab=link.lab_id, room__ended_at=None)
    return not students.exclude(help="").exists()
