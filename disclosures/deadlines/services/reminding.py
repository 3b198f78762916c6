"""期限の通知: the office is told some days before a request must be decided, and once when the day is over."""

from datetime import date, timedelta

from django.db import transaction
from django.db.models import Max, Q

from common import failures
from common.wareki import format_date
from disclosures.cases.services.rows import locked
from disclosures.deadlines.notices import deadline_runs, is_running, open_part_by
from disclosures.deadlines.services.deadlines import deadline_of, policy_of
from disclosures.deadlines.terms import STATUTORY_MAXIMUM
from disclosures.models import DisclosureRequest, EndReminder, EndStep, TermPolicy
from history.writing import SYSTEM, Actor
from notices.services import tell
from organization import rules
from organization.charge_holders import holders
from organization.models import Role


def remind_request_ends(day: date, *, actor: Actor = SYSTEM) -> int:
    """期限の通知 to everybody of the office, by number alone; answers how many requests. Nobody is told twice."""
    rules.require_action(actor, "remind_request_ends")
    longest = TermPolicy.objects.aggregate(most=Max("reminder_days"))["most"] or 0
    # The part of a mass of documents has an end of its own, which the column does not hold.
    near = Q(due_on__lte=day + timedelta(days=longest)) | Q(mass_notified_on__isnull=False)
    rows = DisclosureRequest.objects.filter(deadline_runs())
    return sum(failures.each(rows.filter(near).order_by("due_on", "pk"), lambda case: _remind(case, day, actor)))


@transaction.atomic
def _remind(case: DisclosureRequest, day: date, actor: Actor) -> bool:
    """One notice for each end and step that is due; none while nobody holds a charge in the office."""
    case = locked(case, actor, "remind_request_ends")
    people = holders([Role.OFFICE], day)
    if not is_running(case) or not people:
        return False
    due = [(ends_on, step) for ends_on in _ends(case) if (step := _step(case, ends_on, day))]
    note = f"（{STATUTORY_MAXIMUM}）" if due and policy_of(case).is_statutory_maximum else ""
    for ends_on, step in due:
        reminder = EndReminder(case=case, ends_on=ends_on, step=step, told_on=day)
        reminder.store_as(actor, action="remind_request_ends")
        for user in people:
            tell(user, _words(case, ends_on, step, note), case.get_absolute_url())
    return bool(due)


def _ends(case: DisclosureRequest) -> list[date]:
    """The deadline, and before it that of the part, until a decision has left."""
    deadline = deadline_of(case)
    return [day for day in (open_part_by(case, deadline), deadline.day) if day is not None]


def _step(case: DisclosureRequest, ends_on: date, day: date) -> EndStep | None:
    """What the office is to be told of this end today, unless it knows."""
    left = (ends_on - day).days
    if left > policy_of(case).reminder_days:
        return None
    step = EndStep.OVER if left < 0 else EndStep.BEFORE
    return None if case.reminders.filter(ends_on=ends_on, step=step).exists() else step


def _words(case: DisclosureRequest, ends_on: date, step: EndStep, note: str) -> str:
    if step == EndStep.OVER:
        return f"開示等請求{case.number}の決定の期限（{format_date(ends_on)}）を経過しました{note}。"
    return f"開示等請求{case.number}の決定の期限は、{format_date(ends_on, 'weekday')}です{note}。"
