"""案件の歩みのページ: one page a step, which asks what the step needs and calls its service."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from operator import attrgetter
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.db.models import QuerySet
from django.forms import Textarea
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import URLPattern, path, reverse

from common.municipality import localize
from common.views import answer_form, go_to
from history.errors import DomainError
from organization import rules
from organization.models import User
from records.models import CommentState, OutOfPurposeUseVersion, Proposal, RecordVersion, ReviewComment
from records.proposals.forms.steps import (
    AcceptForm,
    ConfirmForm,
    DecideForm,
    FulfilForm,
    HandOnForm,
    ObjectForm,
    ReasonForm,
    RejectForm,
    ReportForm,
    WithoutFieldsForm,
)
from records.proposals.late_filings import late_filing
from records.proposals.presenting import sheet_fragment
from records.proposals.progress import editor_url
from records.proposals.self_approvals import self_approver_of, was_requested_by
from records.proposals.services import conditions, settling, steps, undoing
from records.proposals.services.authorship import is_own_work
from records.proposals.services.errors import ProviderNotAsked, WrittenByAnother
from records.proposals.services.locks import file_version, require_version
from records.review.checks.places import by_place
from records.review.checks.running import Checks, check_file
from records.review.commenting import as_reason, take_typed_reason
from records.review.comparing import Compared, compared, mended
from records.review.services import inquiries
from records.review.services.completeness import missing_fields, require_complete
from records.review.services.contradictions import contradictions
from records.sheets import buffering
from records.sheets.kinds import kind_of
from records.states import Status
from web.obstacles import Obstacle
from web.refusals import refusals_in
from web.steps import Link


@dataclass(frozen=True)
class StepPage:
    """One step: its action, what it asks, who carries it out, and the words of its page."""

    action: str
    service: Callable[..., Any]
    form: type[WithoutFieldsForm]
    button: str
    explanation: str
    done: str
    refuses: bool = False


PROPOSAL_STEPS = [
    StepPage(
        "request_approval", steps.request_approval, HandOnForm, "承認依頼",
        "内容を確認して、課長に承認を依頼します。依頼後は、差し戻されない限り編集できません。",
        "課長に承認を依頼しました。",
    ),
    StepPage(
        "submit_proposal", steps.submit_proposal, HandOnForm, "提出",
        "自ら起案した案件を、課長として直接提出します。その旨が変更履歴に残ります。", "情報公開課へ提出しました。",
    ),
    StepPage(
        "approve_proposal", steps.approve_proposal, HandOnForm, "承認",
        "個人情報保護管理責任者として承認し、情報公開課へ提出します。目的外利用は、提供する課にも表示されます。",
        "承認し、情報公開課へ提出しました。",
    ),
    StepPage(
        "send_back_proposal", steps.send_back_proposal, ReasonForm, "差戻し",
        "理由を添えて、課の担当に戻します。", "担当へ差し戻しました。", refuses=True,
    ),
    StepPage(
        "return_proposal", steps.return_proposal, ReasonForm, "差戻し",
        "理由を添えて、所管課に戻します。修正後は、改めて課長の承認が必要です。",
        "所管課へ差し戻しました。", refuses=True,
    ),
    StepPage(
        "accept_proposal", settling.accept_proposal, AcceptForm, "受理",
        "手続区分を確認して受理します。報告する記録票は、適用日から効力が生じます。", "受理しました。",
    ),
    StepPage(
        "decide_proposal", settling.decide_proposal, DecideForm, "決定を登録",
        "諮問した記録票に、審議会の日付と諮問番号を記載します。", "審議会の決定を登録しました。",
    ),
    StepPage(
        "reject_proposal", settling.reject_proposal, RejectForm, "不承認を登録",
        "諮問した記録票に、審議会の日付と諮問番号を記載し、不承認とします。効力は生じません。",
        "審議会の不承認を登録しました。", refuses=True,
    ),
    StepPage(
        "report_proposal", settling.report_proposal, ReportForm, "報告を登録",
        "事前一括承認基準などにより報告した記録票を、報告済みにします。審議会事項の欄は空欄のままです。",
        "審議会への報告を登録しました。",
    ),
    StepPage(
        "undo_decision", undoing.undo_decision, ReasonForm, "結果の取消し",
        "誤って登録した審議会の結果を、会議の記録とともに取り消します。記録票の日付、諮問番号および条件は削除され、"
        "審議待ちに戻ります。所管課に通知します。確定済みの会議要録は、別に訂正が必要です。",
        "審議会の結果を取り消しました。", refuses=True,
    ),
    StepPage(
        "undo_acceptance", undoing.undo_acceptance, ReasonForm, "受理の取消し",
        "受理を取り消し、提出済に戻します。記録票の効力は当初からなかったものとなり、会議の議題からも外れます。"
        "所管課に通知します。取消し後に、改めて受理または差戻しを行ってください。",
        "受理を取り消しました。", refuses=True,
    ),
    StepPage(
        "reopen_proposal", steps.reopen_proposal, ReasonForm, "修正を開始",
        "案件を下書きに戻します。修正後は、改めて課長の承認と情報公開課の受理が必要です。諮問番号は変わりません。",
        "下書きに戻しました。記録票を修正してください。",
    ),
    StepPage(
        "fulfil_conditions", conditions.fulfil_conditions, FulfilForm, "対応を報告",
        "審議会が付した条件に対応したことを、情報公開課と審議会の事務局に報告します。",
        "条件への対応を報告しました。",
    ),
    StepPage(
        "undo_fulfilment", conditions.undo_fulfilment, ReasonForm, "対応の報告の取消し",
        "条件への対応の報告を取り消し、未対応に戻します。", "条件への対応の報告を取り消しました。", refuses=True,
    ),
    StepPage(
        "undo_withdrawal", undoing.undo_withdrawal, ReasonForm, "取下げの取消し",
        "取下げを取り消し、取下げ前の状態に戻します。", "取下げを取り消しました。", refuses=True,
    ),
    StepPage(
        "withdraw_proposal", steps.withdraw_proposal, ReasonForm, "取下げ",
        "この案件を取り下げます。誤りは「取下げの取消し」で戻せます。", "取り下げました。", refuses=True,
    ),
]  # fmt: skip

# 審査: a reviewer's way on, and the step that gives the file back instead.
_STEPS = {page.action: page for page in PROPOSAL_STEPS}
REVIEWS = {"approve_proposal": _STEPS["send_back_proposal"], "accept_proposal": _STEPS["return_proposal"]}
# Before these the checks are shown once more: the department's two ways on, and the office's review.
CHECKED = {"request_approval", "submit_proposal", "approve_proposal", "accept_proposal", "return_proposal"}
# Before these the comments of the reviews are shown too.
COMMENTED = CHECKED | {"send_back_proposal"}
# Before these a department learns what it typed and did not save: it would not go along.
HANDING_ON = {"request_approval", "submit_proposal"}
# The office is told of questions without an answer before these; they keep nothing back.
SETTLING = {"accept_proposal", "decide_proposal", "reject_proposal", "report_proposal"}

PROVIDER_STEPS = [
    StepPage(
        "confirm_provision", steps.confirm_provision, ConfirmForm, "確認",
        "提供する側の課として、この目的外利用に支障がないことを確認します。", "提供課の確認を登録しました。",
    ),
    StepPage(
        "object_to_provision", steps.object_to_provision, ObjectForm, "異議の申出",
        "提供する側の課として、異議とその理由を情報公開課に伝えます。", "異議を申し出ました。", refuses=True,
    ),
]  # fmt: skip


def _answer_late(request: HttpRequest, page: StepPage, proposal: Proposal) -> HttpResponse:
    """すでに進んだ案件: a colleague was faster, or the page was an old one; what was typed is given back (409)."""
    boxes = page.form(request.POST) if request.method == "POST" else []
    typed = [(box.label, box.value()) for box in boxes if isinstance(box.field.widget, Textarea) and box.value()]
    context = {"page": page, "proposal": proposal, "typed": typed}
    return render(request, "records/late_step.html", context, status=409)


def _take_step(request: HttpRequest, page: StepPage, row: Any, proposal: Proposal) -> HttpResponse:
    """Ask, carry out, go back to the file; a refusal is shown on the step's own page with what was typed.

    The page shows the sheets as they stand, and carries the version of the file that it shows.
    """
    if page.action == "undo_decision" and proposal.status == Status.NOTIFIED:  # a 届出 has no result but its acceptance
        page = replace(_STEPS["undo_acceptance"], action=page.action, service=page.service)
    version = file_version(proposal)
    records = proposal.records()
    extra = {"records": records} if page.form is AcceptForm else {}
    data = request.POST if request.method == "POST" else None
    comments = list(proposal.comments.with_subjects()) if page.action in COMMENTED else []
    is_return = page.refuses and page.action in COMMENTED
    lines = [as_reason(comments), take_typed_reason(request.session, proposal)] if is_return else []
    initial = {"version": version, "reason": "\n".join(filter(None, lines))}
    late = late_filing(proposal, records) if page.action in CHECKED else None
    if page.form is HandOnForm:
        extra = {"late": late}
    form = page.form(data, initial=initial, **extra)
    if form.is_valid():
        with refusals_in(form):
            _carry_out(page, form, row, proposal, request.user)
            messages.success(request, localize(page.done))
            return go_to(request, "view_proposal", pk=proposal.pk)
        form.data = form.data.copy()
        form.data["version"] = version  # the page now shows the file as it stands
    since_return = mended(proposal, records) if page.action in COMMENTED else {}
    sheets = _sheets(records if row == proposal else [row], since_return, comments)
    warning = inquiries.warning(proposal) if page.action in SETTLING else ""
    context = {"warning": warning, "page": page, "form": form, "proposal": proposal, "row": row, "sheets": sheets}
    if page.action in COMMENTED:
        context["comments"] = comments
        waiting = [one for one in comments if one.state == CommentState.OPEN]
        context["heeded"] = [one for one in waiting if one.field in since_return.get(one.record, {})]
        context["fresh"] = [one for one in comments if one.state == CommentState.UNDER_REVIEW]
        context["may_comment"] = rules.may_on(request.user, "comment_on_proposal", proposal)
    if page.action in HANDING_ON:
        context["unsaved"] = buffering.unsaved(request.user, [*records, *proposal.papers.in_use()])
    if page.action in CHECKED:
        context["late"], context["self_approver"] = late, self_approver_of(proposal)
        context["approves_own"] = page.action == "approve_proposal" and was_requested_by(proposal, request.user)
        context["checks"] = checks = check_file(proposal)
        context["places"] = by_place(checks) if page.action in HANDING_ON else []
        if page.refuses and request.GET.get("copy") == "checks":
            form.initial["reason"] = "\n".join(filter(None, [initial["reason"], _open_warnings(checks)]))
        if not page.refuses:
            context["obstacle"] = _obstacle(page, proposal, records, checks, request.user)
    context["otherwise"] = REVIEWS.get(page.action)
    template = "records/review.html" if page.action in REVIEWS else "records/step.html"
    return answer_form(request, template, context, invalid=form.is_bound)


def _obstacle(
    page: StepPage, proposal: Proposal, records: list[RecordVersion], checks: Checks, user: User
) -> Obstacle | None:
    """What the step's service would refuse, said in place of its button."""
    try:
        if page.action == "submit_proposal" and not is_own_work(proposal, user):
            raise WrittenByAnother
        if checks.stops:
            require_complete(records)
        if page.action == "accept_proposal":
            settling.require_confirmed(records)
    except (WrittenByAnother, ProviderNotAsked) as refusal:
        return Obstacle(str(refusal))
    except DomainError as refusal:
        if page.action not in HANDING_ON:
            return Obstacle(str(refusal))
        faulty = (one for one in records if missing_fields(one) or contradictions(one))
        url = editor_url(next(faulty, records[0])) if records else reverse("add_record", args=[proposal.pk])
        return Obstacle(str(refusal), remedy=Link("記録票を修正" if records else "記録票を追加", url))
    return None


def _sheets(
    records: Sequence[RecordVersion], since_return: Mapping[RecordVersion, Mapping], comments: Sequence[ReviewComment]
) -> list[tuple]:
    """Each sheet with its kind, as it prints, and what became of it: (heading, words for what was before, boxes).

    A box is the name of its field, both texts, and what this review has said of it.
    """
    fresh = [one for one in comments if one.state == CommentState.UNDER_REVIEW]

    def boxes(record: RecordVersion, changes: Mapping[str, Compared]) -> list[tuple]:
        said = [one for one in fresh if one.is_about(record)]
        return [(name, both, [one for one in said if one.field == name]) for name, both in changes.items()]

    return [
        (
            record,
            kind_of(record),
            sheet_fragment(record, marks_changes=True),
            [
                ("差戻し後の修正", "差戻し時", boxes(record, since_return.get(record, {}))),
                ("前回承認との比較", "前回承認", boxes(record, compared(record))),
            ],
        )
        for record in records
    ]


def _open_warnings(checks: Checks) -> str:
    """点検の注意 as a reason to return the file, a line each."""
    return "\n".join(f"・{one.words}" for one in checks.found if not one.is_answered)


@transaction.atomic
def _carry_out(page: StepPage, form: WithoutFieldsForm, row: Any, proposal: Proposal, actor: User) -> None:
    """The step, on the version of the file that the person has seen."""
    require_version(proposal, form.cleaned_data["version"])
    page.service(row, actor=actor, **form.arguments())


def _proposal_step(page: StepPage) -> Callable[..., HttpResponse]:
    return _step(page, Proposal.objects.select_related("department__parent"), lambda proposal: proposal)


def _provider_step(page: StepPage) -> Callable[..., HttpResponse]:
    rows = OutOfPurposeUseVersion.objects.select_related("proposal__department__parent")
    return _step(page, rows, attrgetter("proposal"))


def _step(page: StepPage, rows: QuerySet, file_of: Callable[[Any], Proposal]) -> Callable[..., HttpResponse]:
    def view(request: HttpRequest, pk: int) -> HttpResponse:
        try:
            row = rules.find(rows, request.user, page.action, pk=pk)
        except rules.NotPermitted:
            row = rows.get(pk=pk)
            may_see = rules.may_on(request.user, "view_proposal", file_of(row))
            if not may_see or not rules.is_refused_by_state(request.user, page.action, row):
                raise
            return _answer_late(request, page, file_of(row))
        return _take_step(request, page, row, file_of(row))

    view.__doc__ = page.explanation
    return view


STEP_URLS: list[URLPattern] = [
    *(
        path(f"proposals/<int:pk>/{page.action.removesuffix('_proposal')}/", _proposal_step(page), name=page.action)
        for page in PROPOSAL_STEPS
    ),
    *(
        path(f"out-of-purpose/<int:pk>/{page.action}/", _provider_step(page), name=page.action)
        for page in PROVIDER_STEPS
    ),
]
