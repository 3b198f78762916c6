"""期限を動かすことのページ: 補正, extension and the notice of 84条; and the panels that lead there."""

from datetime import date
from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from common.countdown import Countdown
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.rows import RowFormView
from disclosures.deadlines.forms.terms import AskCorrectionForm, ExtendForm, MassForm, SettleCorrectionForm
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.services import corrections, extending
from disclosures.deadlines.services.deadlines import deadline_of, policy_of
from disclosures.deadlines.terms import WrongExtensionDays
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.models import DisclosureRequest, RequestStatus
from organization import rules
from web.forms import ReasonForm


def deadline_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """決定の期限 with why it is that day, and the days left of each end while nothing is decided."""
    policy = policy_of(case)
    deadline = deadline_of(case, policy)
    today = timezone.localdate()
    runs = case.status == RequestStatus.OPEN and not is_decided_in_full(case)

    def left(day: date | None) -> Countdown | None:
        return OfficeDays(policy.closed_days).countdown(day, today) if runs and day else None

    return {"deadline": deadline, "days_left": left(deadline.day), "part_left": left(deadline.part_by)}


def corrections_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """補正, with its text for whoever works on the request."""
    rows = list(case.corrections.standing())
    for row in rows:
        row.case = case
    reads = bool(rows) and rules.may_on(request.user, "read_request_subject", case)
    return {"corrections": [(row, row.opened("text") if reads else "") for row in rows]}


class AskRequestCorrectionView(RequestFormView):
    form_class = AskCorrectionForm
    service = corrections.ask_request_correction
    heading = "補正を求める"

    def get_initial(self) -> dict[str, Any]:
        return {"asked_on": self.today}


class SettleRequestCorrectionView(RowFormView):
    form_class = SettleCorrectionForm
    service = corrections.settle_request_correction
    heading = "補正の完了"
    rows = "corrections"
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        return {"corrected_on": self.object.corrected_on or self.today}


class TakeBackRequestCorrectionView(RowFormView):
    form_class = ReasonForm
    service = corrections.take_back_request_correction
    heading = "補正の取消し"
    submit_label = "取消しを確定"
    rows = "corrections"
    is_confidential = False


class ExtendRequestView(RequestFormView):
    form_class = ExtendForm
    service = extending.extend_request
    heading = "決定の期限の延長"
    submit_label = "延長"
    error_fields = {WrongExtensionDays: "extension_days"}
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        days = self.object.extension_days or policy_of(self.object).extension_days
        return super().get_initial() | {"extended_on": self.object.extended_on or self.today, "extension_days": days}


class NotifyMassView(RequestFormView):
    form_class = MassForm
    service = extending.notify_mass
    heading = "期限の特例の通知"
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"mass_notified_on": self.object.mass_notified_on or self.today}


class TakeBackExtensionView(RequestFormView):
    form_class = ReasonForm
    service = extending.take_back_extension
    heading = "延長・期限の特例の取消し"
    submit_label = "取消しを確定"
    is_confidential = False
