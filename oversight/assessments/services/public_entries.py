"""Post an assessment on the public pages: its call for comments (意見募集), and later its published report (評価書)."""

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.files.gate.services import require_cleared
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from oversight.assessments.models import Assessment, AssessmentStatus
from oversight.assessments.procedure import sheet_levels
from oversight.assessments.services.assessing import printed_names
from oversight.assessments.services.rows import locked_assessment


@transaction.atomic
def show_assessment(row: Assessment, *, is_shown: bool, actor: Actor, opinions_to: str = "") -> Assessment:
    """Post a My Number privacy assessment and its latest reports (評価書) publicly, or take it down if not `is_shown`.

    What the public sees is stored as a snapshot. An unfinished assessment is posted as a call for comments, and
    `opinions_to` says where to send them. Raises DomainError if there is no report, or if an unfinished one has no
    comment period; and ValidationError if an unfinished one has no `opinions_to`.
    """
    row = locked_assessment(row, actor, "show_assessment", runs=False)
    if not is_shown:
        return row.store_as(actor, action="show_assessment", shown=None)
    if row.status == AssessmentStatus.DONE:
        levels, facts = sheet_levels(row), {"published_on": format_date(row.published_on) if row.published_on else ""}
    elif not row.hearing_words:
        raise DomainError("掲載できるのは、意見募集と公表した評価書です。先に意見聴取の期間を登録してください。")
    elif not opinions_to:
        raise ValidationError({"opinions_to": "意見の提出先と方法を入力してください。"})
    else:
        levels, facts = [row.level], {"hearing": row.hearing_words, "opinions_to": opinions_to}
    last = {one.level: one.pk for one in row.sheets.standing().filter(level__in=levels)}
    if row.level not in last:
        raise DomainError("掲載する評価書がありません。先に評価書を添付してください。")
    for sheet in row.sheets.filter(pk__in=last.values()).select_related("file"):
        require_cleared(sheet.file)
    name, departments = printed_names(row.work).values()
    facts |= {"name": name, "kind": row.kind_words, "department": departments}
    return row.store_as(actor, action="show_assessment", shown=facts | {"sheets": list(last.values())})
