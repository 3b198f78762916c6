"""期限を動かすことのページ: 補正, extension and the notice of 84条; and the panels that lead there."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from disclosures.cases import prefetches
from disclosures.cases.forms.parts import RemoveActForm
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.rows import RowFormView
from disclosures.deadlines.forms.terms import (
    AskCorrectionForm,
    ExtendAgainForm,
    ExtendForm,
    MassForm,
    RenewCorrectionForm,
    RescheduleForm,
    SettleCorrectionForm,
)
from disclosures.deadlines.notice_dates import is_running, open_part_by
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.renewals import is_renewable
from disclosures.deadlines.services import corrections, extending, notice_dates
from disclosures.deadlines.services.deadlines import deadline_of, policy_of
from disclosures.deadlines.terms import Deadline, WrongExtensionDays
from disclosures.models import DisclosureRequest, OutcomeKind, RequestStatus
from disclosures.requesters.views.reading import opened
from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules


def deadline_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """決定の期限 with why it is that day, and the days left of each end until the decision has left."""
    policy = policy_of(case)
    deadline = deadline_of(case, policy)
    today = timezone.localdate()
    runs = is_running(case)

    def left(day: date | None) -> Countdown | None:
        return OfficeDays(policy.closed_days).countdown(day, today) if runs and day else None

    if not runs:  # the policy can no longer be mended for this request
        deadline = replace(deadline, notes=[])
    if case.erased_on is None and rules.may(request.user, "view_request_outcome"):
        deadline = replace(deadline, notes=[*_sending_notes(case, deadline, runs=runs), *deadline.notes])
    if deadline.day is None and case.status != RequestStatus.OPEN:
        ended = replace(deadline.steps[-1], words="求めた補正がされないまま終了")
        deadline = replace(deadline, steps=[*deadline.steps[:-1], ended])
    part_left = left(open_part_by(case, deadline))
    return {"deadline": deadline, "days_left": left(deadline.day), "part_left": part_left}


def _sending_notes(case: DisclosureRequest, deadline: Deadline, *, runs: bool) -> Iterator[str]:
    if case.is_notice_unsent:
        act = "再延長" if case.earlier_extensions else "延長" if case.extended_on else "期限の特例"
        yield f"{act}の通知が未送付のため、期限は延びていません。"
    if any(row.is_notice_unsent for row in prefetches.active_rows(case, "corrections")):
        yield "通知が未送付の補正では、期間は止まりません。"
    outcomes = prefetches.active_rows(case, "outcomes")
    first_told = min((row.notified_on for row in outcomes if row.notified_on), default=None)
    for row in outcomes:
        last = deadline.part_by if deadline.part_by and row.notified_on == first_told else deadline.day
        if last and row.decided_on <= last < (row.notified_on or last):
            yield f"期限後の通知です（{format_date(row.notified_on)}）。"
        elif runs and row.notified_on is None and row.kind != OutcomeKind.WITHDRAWN:
            yield "決定の通知が未送付です。"


def corrections_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """補正, with its text for whoever works on the request."""
    rows = prefetches.active_rows(case, "corrections")
    reads = bool(rows) and rules.may_on(request.user, "read_request_subject", case)
    return {
        "corrections": [(row, *(row.opened(name) if reads else "" for name in ("text", "wording"))) for row in rows],
        "has_open_correction": any(row.corrected_on is None for row in rows),
    }


class AskRequestCorrectionView(RequestFormView):
    form_class = AskCorrectionForm
    service = corrections.ask_request_correction
    heading = "補正を求める"
    submit_label = "補正の求めを登録"

    def get_initial(self) -> dict[str, Any]:
        return {"asked_on": self.today}


class RescheduleView(RowFormView):
    """Of the `rows` that its route names."""

    form_class = RescheduleForm
    service = notice_dates.reschedule_notice
    heading = "期限・送付日の登録"
    submit_label = "期限・送付日を登録"
    explanation = "{object}　期限を定め直すか、別に作成した通知書を送付した日を登録します。"
    rows = "corrections"
    is_confidential = False

    def prepare(self) -> None:
        if is_renewable(self.object):
            self.form_class = RenewCorrectionForm
            self.heading = "再度の補正の求め"
            self.explanation = (
                "{object}　新しい期限を定めます。決定の期間は、最初に補正を求めた日から止まったままです。"
            )
        super().prepare()

    def get_initial(self) -> dict[str, Any]:
        return {"asked_on": self.today, "due_on": self.object.due_on}

    def perform(self, form: RescheduleForm) -> notice_dates.Question:
        return self.call_service(action=self.url_name, **form.arguments())


class SettleRequestCorrectionView(RowFormView):
    form_class = SettleCorrectionForm
    service = corrections.settle_request_correction
    heading = "補正の完了"
    submit_label = "補正を受け付けた"
    rows = "corrections"

    def get_initial(self) -> dict[str, Any]:
        return {
            "corrected_on": self.object.corrected_on or self.today,
            "wording": opened(self.object, "wording", reads=True),
        }


class TakeBackRequestCorrectionView(RowFormView):
    form_class, form_takes = RemoveActForm, {"is_unsent": "object.is_notice_unsent"}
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


class ExtendAgainView(RequestFormView):
    form_class = ExtendAgainForm
    service = extending.extend_again
    heading = "決定の期限の再延長"
    explanation = "先の延長と通知書は残ります。合計で期限の方針の日数まで延長でき、その後は期限までに決定します。"
    submit_label = "再延長"
    error_fields = {WrongExtensionDays: "days"}
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        most = policy_of(self.object).extension_days or 0
        days = most - (self.object.extension_days or most) or None
        return {"lock": self.object.lock, "extended_on": self.today, "days": days}


class NotifyMassView(RequestFormView):
    form_class = MassForm
    service = extending.notify_mass
    heading = "期限の特例の通知"
    submit_label = "期限の特例を登録"
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"mass_notified_on": self.object.mass_notified_on or self.today}


class TakeBackExtensionView(RequestFormView):
    form_class, form_takes = RemoveActForm, {"is_unsent": "object.is_notice_unsent"}
    service = extending.take_back_extension
    heading = "延長・期限の特例の取消し"
    submit_label = "取消しを確定"
    is_confidential = False
