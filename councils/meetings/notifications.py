"""Notices of the council's work. Nobody is notified of their own step, nor of what the system takes over."""

from collections.abc import Iterable, Sequence

from django.urls import reverse
from django.utils import timezone

from councils.models import AgendaItem, FollowUp, Meeting, Minutes, Outcome
from nerima_core.common.wareki import format_date
from nerima_core.history.writing import Actor, SystemActor
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import SECTION_STAFF, holders
from nerima_core.organization.models import Department, Role, User
from nerima_core.organization.models.users import in_service

_TASK_LENGTH = 60
# In place of a closed item's words: a notice leaves by mail.
ON_THE_PAGE = "閉会後に会議のページで確認してください。"


def reviewers(actor: Actor) -> list[User]:
    """Who answers a 確認依頼 of `actor`: the rest of the secretariat, else the office, which may settle minutes too."""
    today = timezone.localdate()
    return _others(holders([Role.SECRETARIAT], today), actor) or _others(holders([Role.OFFICE], today), actor)


def request_review(minutes: Minutes, actor: Actor) -> None:
    """Notify the reviewers of a 確認依頼."""
    asked = [("minutes_to_review", minutes.meeting)]
    for user in reviewers(actor):
        tell(user, f"{minutes.meeting}の会議要録の確認依頼があります。", minutes.get_absolute_url(), asked)


def answer_review(minutes: Minutes, words: str, actor: Actor) -> None:
    """Notify whoever made the last 確認依頼, while they still keep minutes."""
    requests = minutes.history.filter(action="send_minutes").order_by("-history_id")
    sender = User.objects.filter(in_service(), pk=requests.values_list("history_user_id", flat=True).first())
    for user in _others(sender, actor):
        if rules.may(user, "send_minutes"):
            tell(user, f"{minutes.meeting}の会議要録が{words}", minutes.get_absolute_url())


def cancel_review(minutes: Minutes, actor: Actor) -> None:
    """Notify both sides of the 確認依頼 that were made for the correction that is abandoned."""
    begun = minutes.history.filter(action="correct_minutes").latest("history_id")
    requests = minutes.history.filter(action="send_minutes", history_id__gt=begun.history_id)
    senders = User.objects.filter(pk__in=requests.values("history_user_id"))
    for user in _others({one for sender in senders for one in [sender, *reviewers(sender)]}, actor):
        if user.is_in_service and rules.may(user, "send_minutes"):
            tell(user, f"{minutes.meeting}の会議要録の訂正は、取りやめになりました。", minutes.get_absolute_url())


def request_answer(row: FollowUp, actor: Actor) -> None:
    """Notify the department that has to answer a 要対応事項."""
    if row.department is None:
        return
    task = " ".join(row.task.split())
    task = task if len(task) <= _TASK_LENGTH else f"{task[:_TASK_LENGTH]}…"
    until = f"{format_date(row.due_on)}までに" if row.due_on else ""
    for user in _others(holders(SECTION_STAFF, timezone.localdate(), row.department), actor):
        text = Notice.quoting(f"審議会の要対応事項に、{until}回答してください。", task)
        tell(user, text, row.get_absolute_url(), [("follow_ups", row)])


def tell_departments(
    meeting: Meeting, words: str, actor: Actor, also: Iterable[AgendaItem] = (), page: str = "view_meeting"
) -> None:
    """Notify the departments that have a proposal on the agenda or present an item, and those of `also`; each once."""
    items = [*meeting.items.filter(is_removed=False).select_related("proposal__department"), *also]
    names = [name for item in items if item.proposal is None for name in item.presenter_names]
    departments = {item.proposal.owner for item in items if item.proposal is not None}
    departments |= set(Department.objects.filter(name__in=names))
    for user in _others(_staff_of(departments), actor):
        tell(user, f"{meeting}{words}", reverse(page, args=[meeting.pk]))


def tell_result(outcome: Outcome, actor: Actor) -> None:
    """Notify whoever presented an item that is no proposal."""
    if outcome.item.is_closed:
        _tell_presenters(outcome.item, f"の結果が記録されました。結果と付帯意見は、{ON_THE_PAGE}", actor)
        return
    words = f"の結果は、「{outcome.phrase}」です。"
    if outcome.conditions:
        words += f"付された条件：{outcome.conditions}　"
    if outcome.opinion:
        words += f"付帯意見：{outcome.opinion}"
    _tell_presenters(outcome.item, words.strip(), actor)


def tell_undo(item: AgendaItem, reason: str, actor: Actor) -> None:
    why = "" if item.is_closed else f"理由：{reason}"
    _tell_presenters(item, f"の結果が取り消されました。{why}", actor)


def _tell_presenters(item: AgendaItem, words: str, actor: Actor) -> None:
    """Notify the 説明担当課. Two may bear one name, so a closed item is told only to one that may read it."""
    departments = list(Department.objects.filter(name__in=item.presenter_names))
    if item.is_closed:
        itself = AgendaItem.objects.filter(pk=item.pk)
        departments = [named for named in departments if itself.filter(AgendaItem.owned_by([named.pk])).exists()]
    for user in _others(_staff_of(departments, [*SECTION_STAFF, Role.OFFICE]), actor):
        tell(user, f"{_name_of(item)}{words}", item.meeting.get_absolute_url())


def _staff_of(departments: Iterable[Department], roles: Sequence[Role] = SECTION_STAFF) -> set[User]:
    return {user for section in departments for user in holders(roles, timezone.localdate(), section)}


def tell_secretariat(item: AgendaItem, words: str, actor: Actor) -> None:
    """Notify it of what a step on a proposal has done to an item."""
    text = f"{_name_of(item)}{words}"
    for user in _others(holders([Role.SECRETARIAT], timezone.localdate()), actor):
        tell(user, Notice.quoting(text, item.title) if item.is_closed else text, item.meeting.get_absolute_url())


def _name_of(item: AgendaItem) -> str:
    return f"{item.meeting}の議題（非公開）" if item.is_closed else f"{item.meeting}の議題「{item}」"


def _others(people: Iterable[User], actor: Actor) -> list[User]:
    return [] if isinstance(actor, SystemActor) else [user for user in people if user.pk != actor.pk]
