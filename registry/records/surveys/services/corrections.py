"""Handles the effect of a record's correction (正誤) on surveys.

A survey's figures are the department's own answer, so a correction does not rewrite them.
"""

from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.history.write_context import WriteContext
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders, roles_for
from nerima_core.organization.models import Role
from registry.records.models import RecordVersion, SheetStatus, SurveyRow
from registry.records.sheets.kinds import kind_of
from registry.records.surveys.surveys import KINDS_ASKED, was_in_force


def announce_correction(record: RecordVersion) -> None:
    """Notify the office and the department that the record's correction does not change its submitted survey answers.

    There is one notice per in-scope answer that gives a number of persons, and the user who made the correction is not
    left out.
    """
    kind, today = kind_of(record), timezone.localdate()
    if kind not in KINDS_ASKED:
        return
    rows = SurveyRow.objects.filter(sheet__status=SheetStatus.SUBMITTED, in_scope=True, persons__isnull=False)
    for row in rows.filter(**{kind.identity: getattr(record, kind.identity)}).order_by("-survey__fiscal_year"):
        reopen = "調査の締切りを取り消して" if row.survey.closed_on else ""
        words = (
            f"{kind.label}「{row.activity_name[:40]}」の正誤は、{row.survey}の回答（延べ{row.persons:,}人）と運用状況には"
            f"反映されません。回答も誤りであれば、{localize('情報公開課')}が{reopen}調査票を返却し、所管課が再提出します。"
        )
        for user in {*holders([Role.OFFICE], today), *holders(roles_for(row.sheet), today, row.sheet.department)}:
            tell(user, mailable(words), row.sheet.get_absolute_url())


def update_survey_scope(record: RecordVersion, write: WriteContext) -> None:
    """Update a corrected record's rows in the yearly surveys, so that it counts only in the years it was in force.

    Closed surveys are included. The answers are kept.
    """
    kind = kind_of(record)
    if kind not in KINDS_ASKED:
        return
    for row in SurveyRow.objects.filter(**{kind.identity: getattr(record, kind.identity)}).select_related("survey"):
        in_scope = was_in_force(record, row.survey.fiscal_year)
        if in_scope != row.in_scope:
            row.store_as(write.actor, action=write.action, reason=write.reason, in_scope=in_scope)
