"""Decides staff roles when a launch and the roster disagree.

Moodle launches a non-editing teacher as an Instructor, but lists them as a Learner. They become an assistant.
An instructor who was made a student looks similar, except that the roster used to agree with their launches.

A launch never lowers a role, because Moodle's "Switch role to…" launches a teacher as an ordinary Learner.
Only the roster or a colleague does that.
"""

from clusterlab import clock
from clusterlab.courses.models import ASSISTANT, INSTRUCTOR, Staff
from clusterlab.lti import limits
from clusterlab.lti.claims import LEARNER
from clusterlab.lti.models import Account, Context, InstructorLaunch


def find(context: Context, sub: str) -> Staff | None:
    """Return a person's place on a course's staff, if they have one."""
    account = {"user__lti_account__platform": context.platform_id, "user__lti_account__sub": sub}
    staff: Staff | None = Staff.objects.filter(course=context.course_id, **account).first()
    return staff


def question_role(context: Context, sub: str, role: str) -> None:
    """Ask the roster about a member of the staff whose launch has a lower role."""
    staff = find(context, sub)
    if staff and role not in (INSTRUCTOR, staff.role):
        # If their first roster says Learner too, they're a student and not a non-editing teacher.
        InstructorLaunch.objects.filter(staff=staff, listed_as="").delete()
        context.request_sync()


def apply_launch(context: Context, account: Account, role: str) -> None:
    """Add someone to the staff, or promote them, as far as a launch allows."""
    who = {"course": context.course, "user": account.user}
    if role != INSTRUCTOR:
        Staff.objects.get_or_create(**who, defaults={"role": role})
        return
    known = InstructorLaunch.objects.filter(staff__in=Staff.objects.filter(**who)).first()
    is_student = context.members.filter(sub=account.sub, is_active=True, was_listed=True)
    listed_as = known.listed_as if known else LEARNER if is_student else ""
    if listed_as == LEARNER:
        staff, _ = Staff.objects.get_or_create(**who, defaults={"role": ASSISTANT})
    else:
        staff, _ = Staff.objects.update_or_create(**who, defaults={"role": INSTRUCTOR})
    if known is None:
        InstructorLaunch.objects.create(staff=staff, listed_as=listed_as)
        context.request_sync()


def apply_roster(staff: Staff, listed_as: str | None) -> bool:
    """Update a staff member from their role in the roster, if they're in it. Return whether they're still staff."""
    launches = InstructorLaunch.objects.filter(staff=staff)
    role = _role(staff, listed_as, launches.values_list("listed_as", flat=True).first())
    if role is None:
        staff.delete()
        return False
    if listed_as is not None:
        launches.update(listed_as=listed_as)
    if role != staff.role:
        staff.role = role
        staff.save(update_fields=["role"])
    return True


def _role(staff: Staff, listed_as: str | None, listed_before: str | None) -> str | None:
    has_just_launched = staff.user.lti_account.launched_at > clock.time() - limits.PICKER_S
    if listed_as is None:
        # An LMS can let a manager launch as an instructor without enrolling them.
        return str(staff.role) if has_just_launched else None
    if listed_as == LEARNER:
        is_teacher = listed_before == LEARNER or (listed_before == "" and has_just_launched)
        return ASSISTANT if is_teacher else None
    if listed_as == INSTRUCTOR:
        return INSTRUCTOR if listed_before == LEARNER else str(staff.role)
    return ASSISTANT if listed_as == ASSISTANT else None
