"""Shows a draft as it would be issued today."""

from copy import copy
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError

from nerima_core.common.wareki import format_date
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.errors import DomainError


@dataclass(frozen=True)
class DatedPreview:
    """A preview of a draft with today's date.

    `page` is the HTML, or empty if the draft is to be shown as it is. `obstacle` says why it cannot be dated today.
    """

    page: str = ""
    obstacle: str = ""


def dated_preview(standing: ApprovalState, today: date) -> DatedPreview:
    kind = standing.kind
    if not kind.is_dated_at_issue or standing.row.paper_day == today:
        return DatedPreview()
    if standing.row.paper_day > today:
        day = format_date(standing.row.paper_day)
        return DatedPreview(
            obstacle=f"書類の日付（{day}）より前には、発出できません。本日発出するときは、日付を編集します。"
        )
    dated = copy(standing.row)
    try:
        kind.set_day(dated, today)
    except DomainError as refusal:
        return DatedPreview(obstacle=str(refusal))
    except ValidationError as refusal:
        return DatedPreview(obstacle="".join(refusal.messages))
    return DatedPreview(page=kind.dated_page(dated, standing.options))
