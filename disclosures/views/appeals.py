"""Pages of an appeal (審査請求), and its panel on the page of the request."""

from dataclasses import dataclass
from datetime import date

from disclosures.appeal_rules import NOTICES, holds_back, owed, parties_of
from disclosures.forms import appeals as forms
from disclosures.forms.parts import RemovalForm
from disclosures.models import Appeal, AppealParty, DisclosureRequest
from disclosures.services import appeal_parties, appeals
from disclosures.services.deadlines import policy_of
from disclosures.terms import execution_earliest
from disclosures.views.answering import RequestFormView
from disclosures.views.reading import opened
from disclosures.views.rows import DayFormView, RemovalView, RowFormView


@dataclass(frozen=True)
class ShownParty:
    """A party as the page shows it; `notices`: each that is owed, with the day on which it went out."""

    row: AppealParty
    name: str
    notices: list[tuple[str, date | None]]


@dataclass(frozen=True)
class ShownAppeal:
    """An appeal as the page shows it; `earliest`: the first day of an execution after its ruling (法第107条)."""

    row: Appeal
    claim: str
    parties: list[ShownParty]
    earliest: date | None


def appeals_shown(case: DisclosureRequest, *, reads: bool) -> list[ShownAppeal]:
    """The standing appeals; texts and names for whoever `reads`."""
    found = []
    for row in case.appeals.standing().select_related("outcome", "organ"):
        parties = parties_of(row)
        earliest = None
        if row.ruled_on and any(map(holds_back, parties)):
            earliest = execution_earliest(policy_of(case), row.ruled_on)
        shown = [_party(party, reads=reads) for party in parties]
        found.append(ShownAppeal(row, opened(row, "claim", reads=reads), shown, earliest))
    return found


def _party(party: AppealParty, *, reads: bool) -> ShownParty:
    name = "請求者" if party.is_requester else opened(party.third_party or party, "name", reads=reads) or "第三者"
    return ShownParty(party, name, [(NOTICES[field], getattr(party, field)) for field in owed(party)])


class FileAppealView(RowFormView):
    form_class = forms.FileAppealForm
    form_takes = {"about": "object"}
    service = appeals.file_appeal
    heading = "審査請求の受付"
    rows = "outcomes"


class FileInactionAppealView(RequestFormView):
    form_class = forms.FileInactionAppealForm
    form_takes = {"about": "object"}
    service = appeals.file_inaction_appeal
    heading = "不作為についての審査請求の受付"
    explanation = "決定をしないことについての審査請求です（行政不服審査法第3条）。決定の期限は止まりません。"


class JoinAppealView(RowFormView):
    form_class = forms.JoinAppealForm
    form_takes = {"case": "object.case", "on": "today"}
    service = appeal_parties.join_appeal
    heading = "参加人の登録"
    rows = "appeals"


class RemoveParticipantView(RowFormView):
    form_class = RemovalForm
    service = appeal_parties.remove_participant
    heading = "参加人の取消し"
    submit_label = "取消しを確定"
    rows = "appeal_parties"


class NotifyPartyView(RowFormView):
    form_class = forms.NotifyPartyForm
    form_takes = {"party": "object"}
    service = appeal_parties.notify_party
    heading = "審査請求の関係人への通知"
    explanation = "「通知書等」から発出したときは、その日が自動で登録されます。"
    rows = "appeal_parties"


class ConsultAppealView(RowFormView):
    form_class = forms.ConsultAppealForm
    service = appeals.consult_appeal
    heading = "審査会への諮問"
    rows = "appeals"


class ReportAppealView(DayFormView):
    service = appeals.report_appeal
    heading = "審査会の答申"
    rows = "appeals"
    day_field = ("reported_on", "答申のあった日")


class RuleAppealView(RowFormView):
    form_class = forms.RuleAppealForm
    form_takes = {"appeal": "object"}
    service = appeals.rule_appeal
    heading = "裁決"
    rows = "appeals"


class RemoveAppealView(RemovalView):
    heading = "審査請求の取消し"
    rows = "appeals"
