"""会議のページ: the list of meetings, one meeting at a glance, and its way from the plan to the close."""

import hashlib
from contextlib import suppress
from datetime import date
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from councils.agenda import matters
from councils.agenda.changes import agenda_changes
from councils.agenda.services.matters import bring_matter
from councils.meetings.forms.meetings import (
    CancelMeetingForm,
    CloseMeetingForm,
    ConveneForm,
    CreateMeetingForm,
    EditMeetingForm,
)
from councils.meetings.services import meetings as services
from councils.meetings.services.attendance import record_all_present
from councils.meetings.services.convening import PAPER_KIND, TooLateToReply, convene_meeting, preview_convocation
from councils.meetings.sheets import CODE, excerpt_values
from councils.meetings.views.attendance import all_present_message
from councils.meetings.views.excerpts import excerpt_pdf
from councils.meetings.views.steps import (
    MeetingActionView,
    MeetingFormView,
    find_meeting,
)
from councils.minutes import confidentiality
from councils.minutes.services.minutes import begin_minutes
from councils.models import (
    Body,
    Convocation,
    Meeting,
    MeetingStatus,
    Term,
)
from nerima_core.common.text import parse_pk
from nerima_core.common.word_search import contains_words
from nerima_core.dispatches.forms import ISSUING
from nerima_core.dispatches.steps import AS_OFFERED, SUBMIT
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.history.errors import DomainError
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.municipality import renewed_signature, signature
from nerima_core.printing.letterhead import missing_contact_details
from nerima_core.web.columns import DATE, Column, ColumnKind, extra_column, state_column
from nerima_core.web.error_handling import errors_to_form, errors_to_message, redirect_if_facts_changed
from nerima_core.web.filters import LinkFilter, ParameterFilter, SearchFilter, YearParameter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_pdf


class MeetingListView(ListView):
    template_name = "councils/meeting_list.html"
    title = "審議会の会議"
    caption = "会議の一覧。新しい順。"
    queryset = Meeting.objects.with_notice_status().select_related("body", "minutes")
    ordering = ["-held_on", "-pk"]
    only = [
        "series", "number", "held_on", "place", "status", "lacked_quorum", "body__name", "body__short_name",
        "minutes__status", "minutes__published_on",
    ]  # fmt: skip
    columns = [
        Column("会議", str, link=link_to("view_meeting")),
        Column("審議体", "body.name"),
        Column("開催日", "held_on", DATE),
        Column("場所", "place"),
        state_column(),
        Column(
            "会議要録",
            lambda row: row.minutes.status_words if hasattr(row, "minutes") else "なし",
            export_label="要録",
        ),
        extra_column("年度", "held_on", ColumnKind.YEAR),
        extra_column("期", "term__number", ColumnKind.NUMBER),
    ]
    filters = [
        SearchFilter(label="場所・議題で検索"),
        LinkFilter("body", queryset=Body.objects.all(), key="key", describe=lambda body: f"審議体：{body.short_name}"),
        YearParameter(field="held_on"),
        ParameterFilter("status", "状態", MeetingStatus.choices),
        LinkFilter("term", queryset=Term.objects.all()),
    ]
    create = ("create_meeting", "会議を登録")

    def filter_q(self, rows: Any, text: str) -> Any:
        items = confidentiality.readable_items(self.user).filter(meeting=OuterRef("pk"), is_removed=False).order_by()
        return rows.filter(contains_words(text, "place", lambda pattern: Q(Exists(items.filter(title__regex=pattern)))))


class CreateMeetingView(ServiceFormView):
    form_class = CreateMeetingForm
    service = services.create_meeting
    creates = True
    heading = "会議の登録"
    template_name = "councils/create_meeting.html"
    list_page = ("審議会の会議", "meeting_list")
    success_message = "{result}を登録しました。"

    @cached_property
    def matter(self) -> matters.Matter | None:
        """What the meeting is created for, from `?matter=`. A form that is sent twice still finds it."""
        key = self.request.GET.get("matter")
        offered = matters.pending_matters(self.today, also_listed=self.request.method == "POST") if key else []
        return next((one for one in offered if one.key == key), None)

    def get_explanation(self) -> str:
        return f"「{self.matter}」を扱う会議を、新たに登録します。{self.matter.date_rule}" if self.matter else ""

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        meeting = super().perform(form)
        if self.matter and self.request.POST.get("then") == "matter":
            bring_matter(meeting, matter=self.matter, actor=self.user)
        return meeting

    def get_next_url(self, result: Any) -> Any:
        if self.matter and self.request.POST.get("then") == "matter":
            return result
        if matter := self.request.GET.get("matter"):
            return reverse("bring_matter", query={"matter": matter})
        if proposal := parse_pk(self.request.GET.get("proposal", "")):
            return reverse("choose_meeting", args=[proposal])
        return result


class EditMeetingView(MeetingFormView):
    form_class = EditMeetingForm
    service = services.edit_meeting
    heading = "会議の編集"
    explanation = (
        "開会前に開催日、開会の時刻または開催方法を変更すると、出欠の回答を未回答に戻し、議題の所管課に通知します。"
        "別の年度や期に延期しても、議題と資料は残ります。年度や期ごとに数える回と諮問番号は、付け直します。"
    )


class ConveneMeetingView(IssueMixin, MeetingFormView):
    paper_kind, printed_fields = PAPER_KIND, ("document_number", "issuer", "has_seal", "reply_by", "text")
    form_class = ConveneForm
    form_takes = {"is_written": "object.is_written"}
    service = convene_meeting
    heading = "開催通知の発出"
    submit_label = "発出"
    template_name = "councils/convene_meeting.html"
    success_message = "開催通知を発出しました。PDFを委員に送付してください。"
    error_fields = {TooLateToReply: "reply_by"}

    def get_success_message(self, result: Meeting) -> str:
        return "開催通知を発出し、送付を登録しました。" if self.has_left else self.success_message

    def get_initial(self) -> dict[str, Any]:
        notice = Convocation.objects.filter(meeting=self.object).first()
        kept = {name: getattr(notice, name) for name in ("text", "reply_by", "has_seal")} if notice else {}
        if notice and notice.reply_by and not self.today <= notice.reply_by <= self.object.held_on:
            kept["reply_by"] = None
        is_typed = notice and notice.issuer != signature(None, self.object.convened_on or self.today)
        earlier = notice.issuer if notice and is_typed else ""
        return kept | {"issuer": renewed_signature(earlier, self.today) if earlier else signature(None, self.today)}

    def form_valid(self, form: Any) -> HttpResponse:
        """What goes out was seen first: a notice that differs from its preview is shown again."""
        sent = self.request.POST
        if sent.get(ISSUING) == AS_OFFERED:  # the button of its step, beside which nothing can be typed
            return super().form_valid(form)
        with errors_to_form(form):
            preview = self._preview(form.cleaned_data)
            if "preview" not in sent:
                if sent.get("previewed") == preview["previewed"] or SUBMIT in sent:  # the approver will read it
                    return super().form_valid(form)
                messages.warning(self.request, "未発出です。変更後の印刷プレビューを確認してから、発出してください。")
            return render(self.request, self.template_name, self.get_context_data(form=form, **preview))
        return self.form_invalid(form)

    def page_context(self, form: Any) -> dict[str, Any]:
        context = super().page_context(form) | {"unset": missing_contact_details()}
        if not form.is_bound:
            with suppress(DomainError, ValidationError):  # named once the form is sent
                context |= self._preview({"document_number": "", **form.initial})
        elif form.errors and form.errors.keys().isdisjoint(self.printed_fields):
            with suppress(DomainError, ValidationError):
                context |= self._preview(form.cleaned_data)
        return context

    def _preview(self, given: dict[str, Any]) -> dict[str, str]:
        fields = {name: given[name] for name in self.printed_fields if name in given}
        if isinstance(fields.get("reply_by"), str):  # as it was submitted for approval
            fields["reply_by"] = date.fromisoformat(fields["reply_by"])
        fragment = preview_convocation(self.object, **fields)
        return {"fragment": fragment, "previewed": hashlib.sha256(fragment.encode()).hexdigest()}


@require_GET
def print_convocation(request: SignedInRequest, pk: int) -> HttpResponse:
    """開催通知の印刷: the one that was sent, else a draft without a number."""
    meeting = find_meeting(request, "print_convocation", pk)
    if hidden := list(confidentiality.hidden_items(request.user).filter(meeting=meeting)):
        return excerpt_pdf(request, CODE, meeting, excerpt_values(meeting, hidden))
    found, back = [] if meeting.convened_on else agenda_changes(meeting), reverse("view_agenda", args=[pk])
    return redirect_if_facts_changed(request, found, back) or sheet_pdf(request, CODE, meeting, f"convocation-{pk}")


class OpenMeetingView(MeetingActionView):
    service = services.open_meeting
    success_message = "開会しました。"

    def succeed(self, result: Any) -> HttpResponse:
        """The meeting is open even where its roster cannot be called."""
        if self.request.POST.get("everyone"):
            with errors_to_message(self.request):
                self.success_message += all_present_message(record_all_present(result, actor=self.user))
        return super().succeed(result)

    def get_success_message(self, result: Any) -> str:
        return self.success_message

    def get_next_url(self, result: Any) -> Any:
        return reverse("run_meeting", args=[self.object.pk])


class CloseMeetingView(MeetingFormView):
    form_class = CloseMeetingForm
    service = services.close_meeting
    heading = "閉会"
    submit_label = "閉会"
    success_message = "閉会しました。"
    form_takes = {"is_written": "object.is_written"}

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"carry_over": "carry_over" in self.request.GET}

    def get_next_url(self, result: Any) -> Any:
        return begin_minutes(result, actor=self.user) if self.request.GET.get("then") == "minutes" else result


class AbandonMeetingView(MeetingFormView):
    service = services.abandon_meeting
    heading = "流会"
    submit_label = "流会として終了"
    is_destructive = True
    explanation = (
        "定足数に満たないため、会議を終了します。結果のない議題は次回へ持ち越し、案件の所管課に通知します。"
        "記録済みの結果と、この回の番号は残ります。"
    )
    success_message = "流会として終了しました。"


class CancelMeetingView(MeetingFormView):
    form_class = CancelMeetingForm
    service = services.cancel_meeting
    heading = "会議の中止"
    submit_label = "会議を中止"
    explanation = (
        "付議した案件は付議待ちに戻り、所管課に通知します。直接入力した議題は、資料とともにつぎの会議へ持ち越します。"
        "この回の番号は、つぎの会議で使えます。"
    )
    success_message = "会議を中止しました。委員には、事務局から連絡してください。"
