"""Notifications about council work. Users are not notified of their own actions or of the system's."""

from collections.abc import Iterable

from django.urls import reverse
from django.utils import timezone

from councils.agenda.presenters import departments_among, presenters_by_item, presenters_of
from councils.models import AgendaItem, FollowUp, Meeting, Minutes, Outcome
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor, SystemActor
from nerima_core.notices.mail_text import about, mailable, with_note
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import SECTION_STAFF, holders
from nerima_core.organization.models import Department, Role, User
from nerima_core.organization.models.users import in_service
from nerima_core.organization.permissions.grants import DEPARTMENT, STAFF

_TASK_LENGTH = 60
# Replaces the details of a closed-session item, because notifications are also sent by email.
SEE_MEETING_PAGE = "閉会後に会議のページで確認してください。"


def reviewers(actor: Actor) -> list[User]:
    """Return the users who review minutes submitted by `actor` (確認依頼).

    These are the other secretariat staff or, if there are none, the privacy office, which may also finalize minutes.
    """
    today = timezone.localdate()
    return _others(holders([Role.SECRETARIAT], today), actor) or _others(holders([Role.OFFICE], today), actor)


def request_review(minutes: Minutes, actor: Actor) -> None:
    """Notify the reviewers that the minutes have been submitted for review (確認依頼)."""
    asked = [("minutes_to_review", minutes.meeting)]
    for user in reviewers(actor):
        tell(user, mailable(f"{minutes.meeting}の会議要録の確認依頼があります。"), minutes.get_absolute_url(), asked)


def answer_review(minutes: Minutes, words: str, actor: Actor) -> None:
    """Notify the user who last submitted the minutes for review (確認依頼) of the answer.

    The user is skipped if no longer permitted to submit minutes.
    """
    requests = minutes.history.filter(action="send_minutes").order_by("-history_id")
    sender = User.objects.filter(in_service(), pk=requests.values_list("history_user_id", flat=True).first())
    for user in _others(sender, actor):
        if rules.may(user, "send_minutes"):
            tell(
                user,
                mailable(
                    f"{minutes.meeting}の会議要録が{words}",
                    in_mail=f"{minutes.meeting}の会議要録の確認依頼に、回答がありました。",
                ),
                minutes.get_absolute_url(),
            )


def cancel_review(minutes: Minutes, actor: Actor) -> None:
    """Notify the submitters and reviewers of a correction to the minutes that it has been abandoned."""
    begun = minutes.history.filter(action="correct_minutes").latest("history_id")
    requests = minutes.history.filter(action="send_minutes", history_id__gt=begun.history_id)
    senders = User.objects.filter(pk__in=requests.values("history_user_id"))
    for user in _others({one for sender in senders for one in [sender, *reviewers(sender)]}, actor):
        if user.is_in_service and rules.may(user, "send_minutes"):
            tell(
                user,
                mailable(f"{minutes.meeting}の会議要録の訂正は、取りやめになりました。"),
                minutes.get_absolute_url(),
            )


def request_answer(row: FollowUp, actor: Actor) -> None:
    """Notify the department that must answer a follow-up (要対応事項)."""
    if row.department is None:
        return
    task = " ".join(row.task.split())
    task = task if len(task) <= _TASK_LENGTH else f"{task[:_TASK_LENGTH]}…"
    until = f"{format_date(row.due_on)}までに" if row.due_on else ""
    for user in _others(holders(SECTION_STAFF, timezone.localdate(), row.department), actor):
        text = Notice.quoting(f"審議会の要対応事項に、{until}回答してください。", task)
        tell(user, text, row.get_absolute_url(), [("follow_ups", row)])


def notify_departments(
    meeting: Meeting, words: str, actor: Actor, also: Iterable[AgendaItem] = (), page: str = "view_meeting"
) -> None:
    """Notify the staff of the departments that own a proposal on the meeting's agenda or present an item.

    `also` adds agenda items whose departments to include. Each user is notified once.
    """
    items = [*meeting.items.filter(is_removed=False).select_related("proposal__department"), *also]
    presenters = presenters_by_item(items)
    departments = {item.proposal.owner for item in items if item.proposal is not None}
    departments.update(*map(departments_among, presenters.values()))
    for user in _others(_staff_of(departments), actor):
        tell(user, about(mailable(str(meeting)), words), reverse(page, args=[meeting.pk]))


def notify_agenda_change(item: AgendaItem, actor: Actor) -> None:
    """Notify the presenting departments that the item was added to or removed from the agenda of a coming meeting."""
    if item.meeting.held_on >= timezone.localdate():
        words = "が、次第から削除されました。" if item.is_removed else "が、次第に追加されました。"
        _notify_presenters(item, mailable(words), actor)


def notify_result(outcome: Outcome, actor: Actor) -> None:
    """Notify the presenting departments of an agenda item's result.

    The department that owns the item's proposal is skipped, because it gets the proposal's own notification. For a
    closed session, the message omits the result.
    """
    if outcome.item.is_closed:
        _notify_presenters(
            outcome.item, mailable(f"の結果が記録されました。結果と付帯意見は、{SEE_MEETING_PAGE}"), actor
        )
        return
    words = f"の結果は、「{outcome.phrase}」です。"
    if outcome.conditions:
        words += f"付された条件：{outcome.conditions}　"
    if outcome.opinion:
        words += f"付帯意見：{outcome.opinion}"
    _notify_presenters(outcome.item, mailable(words.strip(), in_mail="の結果が記録されました。"), actor)


def notify_result_undone(item: AgendaItem, reason: str, actor: Actor) -> None:
    why = "" if item.is_closed else f"理由：{reason}"
    _notify_presenters(item, with_note("の結果が取り消されました。", why), actor)


def _notify_presenters(item: AgendaItem, words: str, actor: Actor) -> None:
    """Notify the staff of the departments presenting the item; for a closed session, only those who may read it."""
    if isinstance(actor, SystemActor):
        return
    staff = _staff_of(departments_among(presenters_of(item)))
    if item.proposal is not None:  # The owning department already gets the proposal's notification.
        staff -= set(holders(DEPARTMENT, timezone.localdate(), item.proposal.owner))
    for user in _others(staff, actor):
        if not item.is_closed or rules.may_on(user, "read_speech", item):
            tell(user, about(_name_of(item), words), item.meeting.get_absolute_url())


def _staff_of(departments: Iterable[Department]) -> set[User]:
    """Return the users who have any role in the departments, or in their successors, today."""
    return {user for department in departments for user in holders(STAFF, timezone.localdate(), department)}


def notify_secretariat(item: AgendaItem, words: str, actor: Actor) -> None:
    """Notify the secretariat of a change to an agenda item. `words` follows the item's name in the message."""
    text = about(_name_of(item), mailable(words))
    for user in _others(holders([Role.SECRETARIAT], timezone.localdate()), actor):
        tell(user, Notice.quoting(text, item.title) if item.is_closed else text, item.meeting.get_absolute_url())


def _name_of(item: AgendaItem) -> str:
    if item.is_closed:
        return mailable(f"{item.meeting}の議題（非公開）")
    return mailable(f"{item.meeting}の議題「{item}」", in_mail=f"{item.meeting}の議題")


def _others(people: Iterable[User], actor: Actor) -> list[User]:
    return [] if isinstance(actor, SystemActor) else [user for user in people if user.pk != actor.pk]
