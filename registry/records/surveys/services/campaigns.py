"""照会の実施: what every question to many departments does alike, a yearly survey as well as a 横展開.

Who is asked is told, reminded once a day, and may be given another day. What is asked and answered is the caller's.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from django.db.models import QuerySet

from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders, roles_for


class Reminded(NamedTuple):
    """督促の結果: how many departments were told, and the names of those `without` a clerk or a head."""

    departments: int
    without: Sequence[str]

    def __str__(self) -> str:
        return f"{self.departments}課に督促しました。{_without(self.without)}"


def _without(names: Sequence[str]) -> str:
    return f"担当も課長もいないため、お知らせの届かない課があります（{'、'.join(names)}）。" if names else ""


class DuePassed(DomainError):
    """過ぎた回答期限: nobody can keep a day that is over."""

    default_message = "回答期限は、本日以降の日にしてください。"


def require_due(due_on: date, on: date) -> None:
    """Raise DuePassed for a day before `on`."""
    if due_on < on:
        raise DuePassed


def move_due(campaign: Any, due_on: date, *, action: str, reason: str, actor: Actor, on: date) -> None:
    """回答期限: write `campaign` with its new day and the reason. Raises DuePassed, ReasonRequired."""
    require_due(due_on, on)
    campaign.store_as(actor, action=action, reason=reason, due_on=due_on)


def due_words(due_on: date, on: date) -> str:
    """「回答期限（令和5年5月8日）は、あと3日です。」"""
    left = f"{Countdown.to(due_on, on)}です" if due_on >= on else "過ぎています"
    return f"回答期限（{format_date(due_on)}）は、{left}。"


def remind(waiting: QuerySet, words: str, *, action: str, actor: Actor, on: date, task: str = "") -> Reminded:
    """督促: tell `words` to the departments of `waiting` that were not reminded on the day.

    Where nobody could be told, nobody was reminded. Raises DomainError.
    """
    rows = waiting.exclude(reminded_on=on).select_related("department__parent")
    told, without = 0, []
    for row in rows:
        if not tell_department(row, words, on, actor, task=task):
            without.append(row.department.full_name)
            continue
        row.store_as(actor, action=action, reminded_on=on)
        told += 1
    if not told:
        why = _without(without) or "回答していない課には、本日既に督促しています。"
        raise DomainError(f"督促する課がありません。{why}")
    return Reminded(told, without)


def tell_department(row: Any, words: str, on: date, actor: Actor | None = None, url: str = "", task: str = "") -> int:
    """A notice that leads to `url`, else to `row`, to the clerks and heads of its department or its successors.

    Not to `actor`. `task`: the code of the row's task, if it asks for that. Answers how many people the department has.
    """
    people = holders(roles_for(row), on, row.department)
    for user in (one for one in people if one != actor):
        tell(user, words, url or row.get_absolute_url(), [(task, row)])
    return len(people)
