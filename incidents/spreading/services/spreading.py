"""横展開の照会: the office asks others whether the same happened with them, reminds, closes, and gives more time."""

from datetime import date
from uuid import uuid4

from django.db import transaction

from incidents.models import Incident, Spread, SpreadAnswer, SpreadStatus
from incidents.spreading.addressees import Whom, addressees
from incidents.statements.staff_names import require_no_staff_names
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.web.tasks import open_rows
from registry.records.surveys.services.campaigns import (
    Reminded,
    due_words,
    move_due,
    remind,
    require_due,
    tell_department,
)


@transaction.atomic
def open_spread(
    incident: Incident, *, title: str, text: str, due_on: date, whom: Whom, actor: Actor, on: date
) -> Spread:
    """横展開の照会: a row for each that is asked; the people of departments are told that something waits, not what.

    Raises DuePassed, DomainError, NamesStaff, ValidationError.
    """
    incident = lock_and_authorize(incident, actor, "open_spread")
    asked = addressees(whom, incident, on)
    require_due(due_on, on)
    if not asked:
        raise DomainError("照会先がありません。課、相手方を選択するか、照会先の名称を入力してください。")
    require_no_staff_names([("「件名」", title), ("「本文」", text)])
    spread = Spread(incident=incident, title=title, text=text, opened_on=on, due_on=due_on, token=uuid4())
    spread.store_as(actor, action="open_spread")
    for place, one in enumerate(asked):
        row = SpreadAnswer(spread=spread, name=one.name, department=one.department, partner=one.partner, position=place)
        row.store_as(actor, action="open_spread")
        if row.department is not None:
            words = f"横展開の照会があります。回答期限は{format_date(due_on)}です。"
            tell_department(row, mailable(words), on, actor, task="spreads")
    return spread


@transaction.atomic
def remind_spread(spread: Spread, *, actor: Actor, on: date) -> Reminded:
    """督促: to the departments that have not answered, once a day. Raises DomainError."""
    spread = lock_and_authorize(spread, actor, "remind_spread")
    words = f"横展開の照会が未回答です。{due_words(spread.due_on, on)}"
    (unanswered,) = open_rows("spreads", on)
    waiting = unanswered.filter(spread=spread, department__isnull=False)
    return remind(waiting, words, action="remind_spread", actor=actor, on=on, task="spreads")


@transaction.atomic
def close_spread(spread: Spread, *, actor: Actor, on: date) -> Spread:
    """横展開の締切り: no further answer; who has not answered stays so and is listed."""
    spread = lock_and_authorize(spread, actor, "close_spread")
    return spread.store_as(actor, action="close_spread", status=SpreadStatus.CLOSED, closed_on=on)


@transaction.atomic
def move_spread_due(spread: Spread, *, due_on: date, reason: str, actor: Actor, on: date) -> Spread:
    """回答期限の変更, told to the departments that have not answered. Raises DuePassed, ReasonRequired."""
    spread = lock_and_authorize(spread, actor, "move_spread_due")
    return _set_due(spread, due_on, "move_spread_due", reason, actor, on)


@transaction.atomic
def reopen_spread(spread: Spread, *, due_on: date, reason: str, actor: Actor, on: date) -> Spread:
    """締切りの取消し: answers can come and be put right again, until a new day. Raises DuePassed, ReasonRequired."""
    spread = lock_and_authorize(spread, actor, "reopen_spread")
    spread.status, spread.closed_on = SpreadStatus.OPEN, None
    return _set_due(spread, due_on, "reopen_spread", reason, actor, on)


def _set_due(spread: Spread, due_on: date, action: str, reason: str, actor: Actor, on: date) -> Spread:
    move_due(spread, due_on, action=action, reason=reason, actor=actor, on=on)
    for row in spread.answers.waiting().filter(department__isnull=False).select_related("department__parent"):
        # The reason may speak of the case; it stands on the pages, not in a mail.
        words = f"横展開の照会の回答期限は、{format_date(due_on)}になりました。"
        tell_department(row, mailable(words), on, actor, task="spreads")
    return spread
