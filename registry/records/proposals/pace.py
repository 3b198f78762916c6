"""決定までの日数: how long the files of a year took from 提出 to the council's decision."""

from nerima_core.common import fiscal_year
from registry.records.contracts.services.supervision import decided_on
from registry.records.sheets.kinds import KINDS
from registry.records.states import WAITING, Route, Status

_ASKED = [Status.SUBMITTED, *WAITING, Status.DECIDED]


def days_to_decision(year: int) -> list[int | None]:
    """The days of each file submitted in the year that goes by 諮問; None while it is under way. One statement a kind.

    A file is decided when the last of its records is.
    """
    submitted = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    found: dict[int, list[int | None]] = {}
    for kind in KINDS.values():
        rows = kind.model.objects.filter(
            proposal__form_date__range=submitted, status__in=_ASKED, route=Route.CONSULTATION
        )
        for row in rows.select_related("proposal").defer(*kind.long_texts):
            day = decided_on(row) if row.status == Status.DECIDED else None
            found.setdefault(row.proposal_id, []).append(day and (day - row.proposal.form_date).days)
    return [None if None in days else max(days) for days in found.values()]
