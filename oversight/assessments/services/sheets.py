"""評価書の版: attached as a file, each version kept; a wrong one is taken back with a reason."""

from datetime import date

from django.db import transaction

from nerima_core.files.forms import Upload
from nerima_core.files.services import store
from nerima_core.files.storage import digest_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from oversight.assessments.keeping import SHEET
from oversight.assessments.models import Assessment, AssessmentSheet, AssessmentStatus
from oversight.assessments.services.notifications import notifying_office
from oversight.assessments.services.rows import locked, remove_part, require_past


@transaction.atomic
def attach_assessment_sheet(
    assessment: Assessment, *, level: int, dated_on: date, note: str, file: Upload, on: date, actor: Actor
) -> AssessmentSheet:
    """評価書の添付; the same file again (two clicks) gives the first back. Raises FileRefused, ValidationError."""
    work = locked(assessment.work, actor, "attach_assessment_sheet")
    assessment = work.assessments.get(pk=assessment.pk)
    if assessment.status == AssessmentStatus.DROPPED:
        raise DomainError("この評価は取りやめられているため、評価書を添付できません。")
    same = {"level": level, "dated_on": dated_on, "note": note, "file__digest": digest_of(file.content)}
    if (there := assessment.sheets.standing().filter(**same).first()) is not None:
        return there
    stored = store(file.name, file.content, actor=actor, purpose=SHEET)
    row = AssessmentSheet(assessment=assessment, level=level, dated_on=dated_on, note=note, file=stored)
    require_past(row, {"dated_on": dated_on}, on)
    with notifying_office(assessment, on, actor):
        return row.store_as(actor, action="attach_assessment_sheet")


@transaction.atomic
def remove_assessment_sheet(row: AssessmentSheet, *, reason: str, actor: Actor) -> AssessmentSheet:
    """評価書の取りはずし; the file stays in the trail. Raises ReasonRequired, RowGone."""
    return remove_part(row, row.assessment.work, actor, "remove_assessment_sheet", reason)
