"""廃棄予定一覧の作成: once a year by the office, told to the departments whose documents it names."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.db import IntegrityError, transaction

from nerima_core.common import fiscal_year
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from registry.disposal.kinds import Finished
from registry.disposal.models import Disposal, DisposalItem, ItemStatus
from registry.disposal.running_out import run_out
from registry.records.surveys.services.campaigns import move_due, require_due, tell_department

TIME_TO_CONFIRM = timedelta(days=14)


@transaction.atomic
def draw_up_disposal(*, due_on: date, on: date, actor: User) -> Disposal:
    """廃棄予定一覧の作成 for the 年度 of `on`; a second click finds the list of the first.

    The decision waits for the departments until `due_on`. Raises DuePassed.
    """
    rules.require_action(actor, "draw_up_disposal")
    year = fiscal_year.of(on)
    if (there := Disposal.objects.filter(fiscal_year=year).first()) is not None:
        return there
    require_due(due_on, on)
    office = rules.charges(actor, "draw_up_disposal")[0].department
    disposal = Disposal(fiscal_year=year, department=office, drawn_up_on=on, due_on=due_on)
    try:
        with transaction.atomic():
            disposal.save_as(actor, action="draw_up_disposal")
    except IntegrityError:  # two people in the same moment
        return Disposal.objects.get(fiscal_year=year)
    _read(disposal, actor, "draw_up_disposal", on)
    return disposal


@transaction.atomic
def refresh_disposal(disposal: Disposal, *, on: date, actor: Actor) -> Disposal:
    """廃棄予定一覧の読み直し: what was filled in, ended or came into use since; what is kept longer stays so."""
    disposal = lock_and_authorize(disposal, actor, "refresh_disposal")
    await_departments(disposal, _read(disposal, actor, "refresh_disposal", on), actor, on)
    return disposal


@transaction.atomic
def move_disposal_due(disposal: Disposal, *, due_on: date, reason: str, on: date, actor: Actor) -> Disposal:
    """確認期限の変更. Raises DuePassed, ReasonRequired."""
    disposal = lock_and_authorize(disposal, actor, "move_disposal_due")
    move_due(disposal, due_on, action="move_disposal_due", reason=reason, actor=actor, on=on)
    return disposal


def await_departments(disposal: Disposal, items: Iterable[DisposalItem], actor: Actor, on: date) -> None:
    """Give the list a new 確認期限 if it has run out before the departments could see that `items` are due."""
    if disposal.due_on and disposal.due_on <= on and disposal.items.unconfirmed().filter(pk__in=[i.pk for i in items]):
        reason = "廃棄予定の文書が追加または変更されたため"
        move_due(disposal, on + TIME_TO_CONFIRM, action="move_disposal_due", reason=reason, actor=actor, on=on)


def _read(disposal: Disposal, actor: Actor, action: str, on: date) -> list[DisposalItem]:
    found = run_out(disposal)
    standing = {(item.kind, item.document): item for item in disposal.items.all()}
    changed = [item for key, item in standing.items() if _renewed(item, found.get(key))]
    new = [DisposalItem(disposal=disposal, kind=kind, document=pk) for kind, pk in found.keys() - standing.keys()]
    for item in new:
        _renewed(item, found[item.kind, item.document])
        item.clean_fields(exclude=["disposal", "department"])
    save_all_as(changed, actor, action=action)
    create_all_as(sorted(new, key=lambda item: (item.kind, item.document)), actor, action=action)
    words = f"{disposal}に、課の文書があります。保存の延長が必要な文書がないか、確認してください。"
    for item in {one.department_id: one for one in new if one.department_id != disposal.department_id}.values():
        tell_department(item, mailable(words), on, actor, task="disposal_parts")
    return [*changed, *new]


def _renewed(item: DisposalItem, found: Finished | None) -> bool:
    """Write into `item` what its document says now; whether anything changed."""
    if found is None:
        values: dict[str, object] = {"status": ItemStatus.OUT}
    else:
        state = ItemStatus.UNFILLED if found.years is None else ItemStatus.DUE
        values = {
            "number": found.number,
            "title": found.title,
            "department_id": found.department or item.disposal.department_id,
            "finished_on": found.finished_on,
            "years": found.years,
            "status": state if item.again_in is None else ItemStatus.EXTENDED,
        }
    changed = any(getattr(item, name) != value for name, value in values.items())
    for name, value in values.items():
        setattr(item, name, value)
    if changed:
        item.confirmed_on = None  # its department saw something else
    return changed
