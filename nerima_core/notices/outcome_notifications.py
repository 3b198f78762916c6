"""Creates the notices for the actions in `organization.permissions.notified_actions`, in the same transaction."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from operator import attrgetter

from django.db.models import Manager, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.publication import is_carried_out
from nerima_core.common.wareki import format_date
from nerima_core.history.models import TrackedModel
from nerima_core.history.write_context import current_request_id, current_write
from nerima_core.notices.harmless_names import HarmlessNames
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders, roles_for
from nerima_core.organization.models import Department, User
from nerima_core.organization.permissions.notified_actions import OUTCOMES, Outcome, Subject


def notify(sender: type[TrackedModel], rows: Sequence[TrackedModel], **kwargs: object) -> None:
    """Notify the people concerned of an action's outcome, with one notice per person for all `rows`.

    It is a receiver of `rows_written`. The actor is not notified. Writes by the system notify nobody, since they only
    carry over old documents.
    """
    write = current_write()
    outcome = OUTCOMES.get(write.action) if write else None
    if not write or not outcome or write.actor.pk is None or sender._meta.label != outcome.subject.model:
        return
    staff, today = cache(holders), timezone.localdate()
    news: dict[User, list[TrackedModel]] = defaultdict(list)

    def members(subject: Subject, row: TrackedModel) -> list[User]:
        return [user for one in _departments(subject, row) for user in staff(roles_for(row), today, one)]

    def concerned(subject: Subject, row: TrackedModel) -> list[User]:
        return list(dict.fromkeys([*members(subject, row), *_requester(subject, row), *_handlers(outcome, row)]))

    for row in (one for one in rows if _has_happened(outcome, one)):
        notified = concerned(*lead) if (lead := _joint_lead(outcome.subject, row)) else []
        for user in (one for one in concerned(outcome.subject, row) if one not in notified):
            news[user].append(row)
    for user, its in news.items():
        if user.pk != write.actor.pk:
            more = f"（ほか{len(its) - 1:,}件）" if len(its) > 1 else ""
            # A requester from another department is informed, but gets no task.
            is_asked = outcome.task and all(user in members(outcome.subject, row) for row in its)
            tasks = [(outcome.task, row) for row in its if is_asked]
            tell(user, _text(outcome, its[0], more), _url(outcome.subject, its[0]), tasks)


def _has_happened(outcome: Outcome, row: TrackedModel) -> bool:
    if not outcome.changes:
        return True
    if outcome.to and getattr(row, outcome.changes) != outcome.to:
        return False
    last_two = list(row.history.order_by("-history_id").values_list(outcome.changes, flat=True)[:2])
    return bool(last_two[0] != last_two[-1])


def _joint_lead(subject: Subject, row: TrackedModel) -> tuple[Subject, TrackedModel] | None:
    """Return (Subject, row) for the related row named by `subject.lead`, if one notification can cover both rows.

    That is so if the current request or job also wrote the related row, with the status that `row` has. Otherwise
    return None.
    """
    if not (subject.lead and (request := current_request_id()) and (lead := getattr(row, subject.lead[0]))):
        return None
    is_joint = lead.history.filter(request_id=request, status=row.serializable_value("status")).exists()
    return (subject.lead[1], lead) if is_joint else None


def _departments(subject: Subject, row: TrackedModel) -> Iterator[Department]:
    for path in subject.departments:
        found = attrgetter(path)(row)
        several = isinstance(found, Manager | QuerySet)
        yield from filter(None, [one.department for one in found.filter(is_removed=False)] if several else [found])


def _requester(subject: Subject, row: TrackedModel) -> list[User]:
    """Return, in a list, the user who last performed the action `subject.request` on this row.

    The list is empty if there is no such user or they may not view the row.
    """
    if not subject.request:
        return []
    asked = row.history.filter(action=subject.request).order_by("-history_id").values("history_user_id")[:1]
    return [user for user in User.objects.filter(pk=asked) if rules.may_on(user, f"view_{row._meta.model_name}", row)]


def _handlers(outcome: Outcome, row: TrackedModel) -> list[User]:
    if not outcome.handlers:
        return []
    status = row.serializable_value("status")
    former = row.history.exclude(status=status).order_by("-history_id").values_list("status", flat=True).first()
    return holders(outcome.handlers.get(former) or outcome.handlers.get(status, ()), timezone.localdate())


def _text(outcome: Outcome, row: TrackedModel, more: str) -> str:
    subject = outcome.subject
    words = outcome.before_upload if outcome.before_upload and is_carried_out() else outcome.words
    ending = f"{localize(words)}{_facts(outcome.facts, row)}"
    harmless = HarmlessNames().of(attrgetter(subject.named_by)(row) if subject.named_by else row)
    return mailable(
        f"{subject.name.format(row=row)}{ending}{_facts(outcome.typed_facts, row)}{more}",
        in_mail=f"{subject.mail_name.format(row=row, name=harmless)}{ending}{more}",
    )


def _facts(paths: Mapping[str, str], row: TrackedModel) -> str:
    facts = []
    for label, path in paths.items():
        value = attrgetter(path)(row)
        if value := value() if callable(value) else value:
            facts.append(f"{label}：{format_date(value) if isinstance(value, date) else value}")
    return "　".join(facts)


def _url(subject: Subject, row: TrackedModel) -> str:
    if subject.page is None:
        return str(row.get_absolute_url())  # type: ignore[attr-defined]
    route, argument = subject.page
    return reverse(route, args=[getattr(row, argument)])
