"""年度別一覧の編集: which causes it writes out and when it was issued; what was issued stays as it was."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse

from incidents.models import IncidentStatus, Publication, YearlyTable
from incidents.publication import yearly
from incidents.publication.corrections import former_figure
from incidents.publication.publishing import names_told, public_texts, public_words
from incidents.publication.sheets import CODE, as_it_stands, row_of
from incidents.statements.staff_names import NamesStaff, persons, require_no_staff_names, staff_names
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.files import issued
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.web.obstacles import Obstacle

_TOO_EARLY = "年度が終わる前に、その年度の一覧は公表できません。"
UNKNOWN_YEAR = "利用開始前の年度で、事故の登録がないため、件数は不明です。"


class NotReady(DomainError):
    """公表できない行: cases that the office has not taken over, without a cause, or with what may be a name."""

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
        _require_ready(year)
        typed = [("「注記」", note), ("「公表する訂正の理由」", public_reason)]
        require_no_staff_names([*typed, *_texts(told["rows"])])
        told["corrections"] = _corrections(table, told, public_reason, on)
    table.printed = told if issued_on else None
    table.save_as(actor, action="edit_yearly_table", reason=reason)
    if issued_on:
        issued.keep(CODE, table, actor=actor)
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
    return edit_yearly_table(year, issued_on=on, reason="", on=on, actor=actor, **kept)


def obstacles(year: int, on: date, lines: Sequence[yearly.Line] | None = None) -> list[Obstacle]:
    """What `publish_yearly_table` would refuse first on the day `on`; `lines`: the year's, if read already."""
    if on <= fiscal_year.last_day(year):
        return [Obstacle(_TOO_EARLY)]
    lines = yearly.lines(year) if lines is None else lines
    if found := _unready(lines):
        return found
    known = persons()
    for line in lines:
        if names := staff_names(_texts([row_of(line)]), known):
            found.append(Obstacle(str(NamesStaff(names)), line.incident.get_absolute_url()))
    return found


def _corrections(table: YearlyTable, told: Mapping[str, Any], reason: str, on: date) -> list[dict[str, str]]:
    """訂正 of the table so far, and this one where it now says something else than what had gone out."""
    if table.printed is None:
        return []
    before = table.printed.get("corrections", [])
    return before if table.printed["rows"] == told["rows"] else [*before, {"on": on.isoformat(), "reason": reason}]


def _require_ready(year: int) -> None:
    """Raise NotReady: what goes out in a table is looked at as what goes out by itself is."""
    if faults := _unready(yearly.lines(year)):
        raise NotReady([fault.words for fault in faults])


def _unready(lines: Iterable[yearly.Line]) -> list[Obstacle]:
    faults = []
    for line in lines:
        case, url = line.incident, line.incident.get_absolute_url()
        if case.status == IncidentStatus.REPORTED:
            faults.append(Obstacle(f"{line.number}番は、受付前です", url))
        elif not case.cause and case.publication != Publication.WITHHELD:
            faults.append(Obstacle(f"{line.number}番に原因がありません", url))
        elif case.publication != Publication.WITHHELD and (former := former_figure(case, public_words(case))):
            words = f"{line.number}番の内容に、変更前の数（{former:,}）が残っています"
            faults.append(Obstacle(words, reverse("decide_publication", args=[case.pk])))
        elif not case.publication and (
            names := names_told(public_texts(case, map(str, line.quantities), line.departments))
        ):
            words = f"{line.number}番に名前と思われる語（{'、'.join(names)}）があります（公表方法の決定で確認します）"
            faults.append(Obstacle(words, reverse("decide_publication", args=[case.pk])))
    return faults


def _texts(rows: Iterable[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """(Where, text) of all that was typed for the table."""
    places = (("内容", "summary"), ("原因", "cause"), ("発生元", "actor"))
    lists = (("件数・人数", "figures"), ("所管", "departments"))
    found = [(f"{row['number']}番の{label}", row[key]) for row in rows for label, key in places]
    return found + [(f"{row['number']}番の{label}", "\n".join(row[key])) for row in rows for label, key in lists]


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
