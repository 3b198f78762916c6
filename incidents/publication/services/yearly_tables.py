"""年度別一覧の編集: which causes it writes out and when it was issued; what was issued stays as it was."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse

from incidents.models import IncidentStatus, YearlyTable
from incidents.public_explanation.status import with_unready_explanation
from incidents.publication import yearly
from incidents.publication.sheets import CODE, as_it_stands
from incidents.publication.signals import table_corrected
from incidents.statements.staff_names import require_no_staff_names
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.web.blockers import Blocker

_TOO_EARLY = "年度が終わる前に、その年度の一覧は公表できません。"
_MOST_NAMED = 5
UNKNOWN_YEAR = "利用開始前の年度で、事故の登録がないため、件数は不明です。"


class NotReady(DomainError):
    """公表できない行: cases that the office has not taken over, or whose account it has yet to confirm."""

    def __init__(self, faults: Sequence[str]) -> None:
        super().__init__(f"この表は公表できません：{'、'.join(faults)}")


@transaction.atomic
def edit_yearly_table(
    year: int,
    *,
    breaks: str,
    note: str,
    issued_on: date | None,
    reason: str,
    lock: int,
    on: date,
    actor: Actor,
    public_reason: str = "",
    action: str = "edit_yearly_table",
) -> YearlyTable:
    """年度別一覧の編集 on the day `on`; with `issued_on` the table is frozen as the facts are now.

    What was issued is corrected with a reason, and then says what the facts are now, and that it was corrected
    (`public_reason`: why, for everybody). Raises ReasonRequired, NotReady, NamesStaff, StaleEdit, ValidationError.
    """
    rules.require_action(actor, "edit_yearly_table")
    table = YearlyTable.objects.select_for_update().filter(fiscal_year=year).first() or YearlyTable(fiscal_year=year)
    table.check_lock(lock)
    if table.issued_on is not None and not reason.strip():
        raise ReasonRequired("公表した表の訂正")
    table.breaks, table.note, table.issued_on = breaks, note, issued_on
    table.full_clean()
    told = as_it_stands(table)
    _check(table, len(told["rows"]), on)
    if issued_on:
        if faults := _unready(year, yearly.lines(year)):
            raise NotReady([fault.words for fault in faults])
        require_no_staff_names([("「注記」", note), ("「公表する訂正の理由」", public_reason)])
        told["corrections"] = _corrections(table, told, public_reason, on)
    before = table.printed
    table.printed = told if issued_on else None
    table.save_as(actor, action=action, reason=reason)
    if issued_on:
        issued_pdfs.keep(CODE, table, actor=actor)
        if before and yearly.differs(before, told):
            reasons = {"reason": reason, "public_reason": public_reason}
            table_corrected.send(YearlyTable, table=table, before=before, on=on, actor=actor, **reasons)
    return table


@transaction.atomic
def publish_yearly_table(year: int, *, on: date, actor: Actor) -> YearlyTable:
    """Publish the table on the day `on`; one that is published stays as it is. Raises NotReady, NamesStaff."""
    rules.require_action(actor, "publish_yearly_table")
    table = YearlyTable.objects.select_for_update().of_year(year)
    if table.issued_on is not None:
        return table
    if on <= fiscal_year.last_day(year):
        raise NotReady([_TOO_EARLY])
    if yearly.is_unknown(year):
        raise NotReady([UNKNOWN_YEAR])
    kept = {"breaks": table.breaks, "note": table.note, "lock": table.lock}
    return edit_yearly_table(year, issued_on=on, reason="", on=on, actor=actor, action="publish_yearly_table", **kept)


def require_publishable(table: YearlyTable, on: date) -> None:
    """Raise NotReady or NamesStaff if publishing the table on the day `on` would."""
    if faults := obstacles(table.fiscal_year, on):
        raise NotReady([fault.words for fault in faults])
    require_no_staff_names([("「注記」", table.note)])


def obstacles(year: int, on: date, lines: Sequence[yearly.Line] | None = None) -> list[Blocker]:
    """What `publish_yearly_table` would refuse first on the day `on`; `lines`: the year's, if read already."""
    if on <= fiscal_year.last_day(year):
        return [Blocker(_TOO_EARLY)]
    return _unready(year, yearly.lines(year) if lines is None else lines)


def _corrections(table: YearlyTable, told: Mapping[str, Any], reason: str, on: date) -> list[dict[str, str]]:
    """訂正 of the table so far, and this one where it now says something else than what had gone out."""
    if table.printed is None:
        return []
    before = table.printed.get("corrections", [])
    return [*before, {"on": on.isoformat(), "reason": reason}] if yearly.differs(table.printed, told) else before


def _unready(year: int, lines: Sequence[yearly.Line]) -> list[Blocker]:
    faults = [
        Blocker(f"{line.number}番は、受付前です", line.incident.get_absolute_url())
        for line in lines
        if line.incident.status == IncidentStatus.REPORTED
    ]
    accepted = yearly.worded(year).exclude(status=IncidentStatus.REPORTED)
    unconfirmed = with_unready_explanation(list(accepted.select_related("kind")))
    if numbers := [f"{line.number}番" for line in lines if line.incident in unconfirmed]:
        named = "、".join(numbers[:_MOST_NAMED]) + (f"など{len(numbers)}件" if numbers[_MOST_NAMED:] else "")
        faults.append(
            Blocker(f"{named}の対外説明が、未確定か要見直しです", reverse("confirm_accounts", query={"year": year}))
        )
    return faults


def _check(table: YearlyTable, rows: int, on: date) -> None:
    """A table begins at a row that there is, and is issued after its year and not in the future (ValidationError)."""
    wrong = {}
    if table.break_numbers and not 1 < table.break_numbers[0] <= table.break_numbers[-1] <= rows:
        wrong["breaks"] = f"この年度の一覧は{rows}行です。2から{rows}までの番号を入力してください。"
    if table.issued_on and table.issued_on <= fiscal_year.last_day(table.fiscal_year):
        wrong["issued_on"] = _TOO_EARLY
    elif table.issued_on and table.issued_on > on:
        wrong["issued_on"] = f"公表日は、本日（{format_date(on)}）までの日にしてください。"
    if wrong:
        raise ValidationError(wrong)
