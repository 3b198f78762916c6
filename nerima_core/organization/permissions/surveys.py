"""Rules for the yearly survey (状況調査)."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, Rule, own, page, ward
from nerima_core.organization.permissions.irreversible_actions import Cause
from nerima_core.organization.permissions.states import (
    DRAFT,
    SUBMITTED,
)
from nerima_core.organization.roles import Role

_READ_SURVEYS = {Role.OFFICE: ward(), Role.AUDITOR: ward(), Role.SYSTEM: ward()}
_SEE_SURVEY_SHEET = {**_READ_SURVEYS, Role.CLERK: own(), Role.HEAD: own()}
_RUN_SURVEY = {Role.OFFICE: ward("open"), Role.SYSTEM: ward("open")}
_ANSWER_SURVEY = {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.SYSTEM: ward(DRAFT)}
# The office runs the survey (状況調査), and each department answers its own sheet.
SURVEYS = {
    "survey_list": page("状況調査の一覧", Role.OFFICE, Role.AUDITOR),
    "view_survey": Rule("状況調査の閲覧", _READ_SURVEYS),
    "survey_row_list": Rule("状況調査の行の一覧", _READ_SURVEYS),
    "open_survey": Rule(
        "状況調査の開始",
        {Role.OFFICE: ward(), Role.SYSTEM: ward()},
        final=Cause.SENT.because("対象の課に通知されます。調査は、年度に1回に限られます。"),
    ),
    "refresh_survey": Rule("状況調査の対象の更新", _RUN_SURVEY, only=EDITS),
    "remind_survey": Rule("状況調査の督促", _RUN_SURVEY, final=irreversible_actions.SENT),
    "close_survey": Rule("状況調査の締切り", _RUN_SURVEY, reverse="reopen_survey"),
    "move_survey_due": Rule("状況調査の回答期限の変更", _RUN_SURVEY, needs_reason=True, only=EDITS),
    "reopen_survey": Rule(
        "状況調査の締切りの取消し", {Role.OFFICE: ward("closed")}, needs_reason=True, reverse="close_survey"
    ),
    "survey_sheet_list": page("自課の状況調査票の一覧", Role.CLERK, Role.HEAD),
    "view_surveysheet": Rule("状況調査票の閲覧", _SEE_SURVEY_SHEET, only=READS),
    "print_survey_sheet": Rule("状況調査票の印刷", _SEE_SURVEY_SHEET, only=READS),
    "answer_survey": Rule("状況調査の回答", _ANSWER_SURVEY, only=EDITS),
    "submit_survey": Rule("状況調査票の提出", _ANSWER_SURVEY, reverse="return_survey"),
    "return_survey": Rule(
        "状況調査票の返却", {Role.OFFICE: ward(SUBMITTED)}, needs_reason=True, reverse="submit_survey"
    ),
}
