"""事故の書類のページ: drafted, read, edited, issued, compared; and their panel on the page of the case."""

from datetime import date
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import prefetch_related_objects
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.decorators import method_decorator
from django.utils.functional import cached_property
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_GET

from incidents.cases.step_helpers import paper_url
from incidents.cases.views.answering import IncidentFormView
from incidents.external_documents import drafts
from incidents.external_documents.services import refresh_bundle
from incidents.external_documents.views import WritePaperView
from incidents.models import LEAK_REPORTS, Incident, IncidentStatus, Statement, StatementKind
from incidents.public_explanation.status import AccountNotReady
from incidents.public_explanation.versions import OUTWARD_KINDS
from incidents.publication.postings import is_postable, possible_names
from incidents.publication.services.publishing import published_with
from incidents.rereading.forms import REREAD, add_reread_checkbox
from incidents.rereading.paper_marks import outdated_sections
from incidents.rereading.services import OutdatedTexts, confirmed_section_keys, reread_statement
from incidents.statements import backdated_drafts, completeness, form_items, services
from incidents.statements.changes import changes_of
from incidents.statements.checks import (
    NotJoinable,
    finished_page,
    has_letterhead,
    missing_parts,
    undecided_heads,
)
from incidents.statements.draft_warnings import cautions_of
from incidents.statements.external_report_form import AlreadySentReportForm
from incidents.statements.forms import CompleteStatementForm, DraftStatementForm
from incidents.statements.issue_form import IssueForm
from incidents.statements.joint_releases import incidents_of
from incidents.statements.missing_facts import complete_statement, unlisted_measures, write_statement
from incidents.statements.paper_kind import CANCELLED, STATEMENTS
from incidents.statements.personal_name_check import LooksLikeName
from incidents.statements.report_previews import preview_with_input
from incidents.statements.sending_marks import was_already_sent
from incidents.statements.sheets import code_of
from incidents.statements.view_helpers import DraftEditor, StatementView, find_statement
from nerima_core.common.explicit_answers import yes_or_no
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches.case_page import CHANGE
from nerima_core.dispatches.forms import ALREADY_SENT, ISSUING, PRINT
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.steps import SUBMIT
from nerima_core.dispatches.views.mixins import IssueMixin, SubmitMixin
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name
from nerima_core.web.blockers import Blocker
from nerima_core.web.error_handling import redirect_if_facts_changed
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ActionView, ServiceFormView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from nerima_core.web.word import sheet_word

_ACTIONS = ["complete_statement", "edit_statement", "redraft_section", "issue_statement", "drop_statement"]
_LEFT_REPORT = (
    "つぎの画面で内容を確認して登録すると、報告済みになります。内容は、事故の記録から作成します。"
    "確報は、記録にない項目があれば、先にその入力を求めます。"
    "報告した後に人数、項目または原因が変わっている場合は、登録の後に「書類を作成」から続報を作成してください。"
)
_SENT_ONLINE = (*LEAK_REPORTS, StatementKind.PRESS_RELEASE)
_HAS_GAPS = "決裁依頼には、全ての項目の入力が必要です。途中で保存するときは、「保存して確認」を押してください。"
_unkept = cache_control(private=True, no_store=True)  # a browser's copy would outlast the 廃棄


def statements_panel(incident: Incident, rows: list[Statement]) -> dict[str, Any]:
    """書類: each with its state and what it lacks."""
    prefetch_related_objects(rows, "sections")
    kept = [row for row in rows if not row.is_destroyed]
    drafts = {row.pk for row in kept if row.status == PaperStatus.DRAFT}
    return {
        "statements": [(row, _lacking(row) if row.pk in drafts else []) for row in rows],
        "statements_mark": CANCELLED if incident.status == IncidentStatus.CANCELLED else "",
    }


def _lacking(draft: Statement) -> list[Blocker]:
    """Without a query for its layout: a draft with a letterhead has a seal."""
    return completeness.missing_parts(draft, list(draft.sections.all()), has_letterhead=bool(draft.seal))


def _to_the_account(request: HttpRequest, incidents: list[Incident], kind: str) -> HttpResponse | None:
    """Lead to the first account from which no paper of this kind can be made yet."""
    if kind not in OUTWARD_KINDS:
        return None
    try:
        for incident in incidents:
            drafts.version_for(incident, kind)
    except AccountNotReady as refusal:
        messages.warning(request, f"{refusal}書類は、その後に作成します。")
        return htmx_redirect(request, refusal.url)
    return None


class DraftStatementView(IncidentFormView):
    form_class = DraftStatementForm
    form_takes = {"incident": "object"}
    service = services.draft_statement
    creates = True
    heading = "書類の作成"
    submit_label = "下書き作成"
    success_message = "下書きを作成しました。"
    error_fields = {NotJoinable: "others"}
    is_left = False

    def get_initial(self) -> dict[str, Any]:
        return {name: self.request.GET.get(name, "") for name in ("kind", "law", "is_voluntary")}

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        """With `?issuing=left` it begins a 速報 or 確報 that was made elsewhere, by its day, way and law."""
        super().setup(request, *args, **kwargs)
        if request.GET.get(ISSUING) == ALREADY_SENT:
            self.is_left = True
            is_final = request.GET.get("kind") == StatementKind.FINAL
            self.left_kind = StatementKind.FINAL if is_final else StatementKind.PROMPT
            name = "確報" if is_final else "速報"
            self.heading = f"報告済みの{name}の登録"
            self.explanation = _LEFT_REPORT
            self.submit_label = "報告した内容の確認へ"
            self.success_message = f"報告した日の時点の内容で、{name}を作成しました。"

    def get_form(self, form_class: Any = None) -> Any:
        if not self.is_left:
            return super().get_form(form_class)
        data = self.request.POST if self.request.method == "POST" else None
        return AlreadySentReportForm(
            data, incident=self.object, kind=self.left_kind, query=self.request.GET, on=self.today
        )

    def perform(self, form: Any) -> Any:
        if not self.is_left:
            return super().perform(form)
        return backdated_drafts.draft_already_sent_report(
            self.object, on=self.today, actor=self.user, **form.arguments()
        )

    def form_valid(self, form: Any) -> HttpResponse:
        kind = form.cleaned_data.get("kind", "")
        return _to_the_account(self.request, [self.object], kind) or super().form_valid(form)

    def get_next_url(self, result: Any) -> Any:
        """The desk has the further steps."""
        return paper_url(result.incident, result) if self.is_left or "lead_on" in self.request.POST else result


@require_GET
@_unkept
@with_request_cache
def view_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類: the sheet as it prints, what it lacks, and which sections no longer agree with the facts."""
    try:
        statement = find_statement(request, "view_statement", pk, number)
    except Http404:  # the notice of a joint release has the URL under its first incident, for every department
        joint = Statement.objects.issued().filter(pk=number, incident=pk).values("joint__incident")
        if own := rules.permitted(Incident.objects.filter(pk__in=joint), request.user, "view_statement").first():
            return redirect("view_statement", own.pk, number)
        raise
    is_draft = statement.status == PaperStatus.DRAFT
    incidents = incidents_of(statement)
    # An issued joint release is public; the other incidents, and what has changed in them since, are not.
    visible = [one for one in incidents if len(incidents) == 1 or rules.may_on(request.user, "view_incident", one)]
    context = {
        "incident": statement.incident if statement.incident in visible else visible[0],
        "incident_count": len(incidents),
        "visible_incidents": visible,
        "statement": statement,
        "fragment": sheet_html(code_of(statement), statement),
        "may": rules.allowed(request.user, _ACTIONS, statement.incident) if is_draft else set(),
        "missing": missing_parts(statement) if is_draft else [],
        "is_leak_report": statement.kind in LEAK_REPORTS,
        "mark": CANCELLED if statement.incident.status == IncidentStatus.CANCELLED else "",
        "cautions": cautions_of(statement),
        "versions": drafts.versions_of(statement) if visible == incidents else [],
        "former_words": drafts.former_words(statement) if is_draft else [],
        "unlisted": unlisted_measures(statement.sections.all()) if visible == incidents else [],
        "behind": STATEMENTS.changes_since_issue(statement) if visible == incidents and not is_draft else [],
    }
    return render(request, "incidents/statement.html", context)


@require_GET
@_unkept
def print_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類の印刷: of an issued one the PDF that went out."""
    statement = find_statement(request, "print_statement", pk, number)
    if statement.file_id:
        return htmx_redirect(request, "download_file", pk=statement.file_id)
    return _refusal(request, statement) or sheet_pdf(request, code_of(statement), statement, f"statement-{number}")


@require_GET
@_unkept
def export_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """The paper as a Word file."""
    statement = find_statement(request, "export_statement", pk, number)
    author = organ_name(form_items.sender(statement))
    name = statement.kind_name
    return _refusal(request, statement) or sheet_word(code_of(statement), statement, name, author=author)


def _refusal(request: HttpRequest, statement: Statement) -> HttpResponse | None:
    return redirect_if_facts_changed(
        request, ApprovalState.of(STATEMENTS, statement).changes, statement.get_absolute_url()
    )


@require_GET
@with_request_cache
def copy_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """Each item of a 速報 or 確報 as plain text, to be copied into the Commission's web form."""
    statement = find_statement(request, "copy_statement", pk, number)
    if statement.kind not in LEAK_REPORTS:
        raise Http404
    is_draft = statement.status == PaperStatus.DRAFT
    standing = ApprovalState.of(STATEMENTS, statement)
    changes = standing.changes if is_draft else STATEMENTS.changes_since_issue(statement)
    items = [row for row in statement.sections.all() if row.heading and not (row.is_removed or row.is_left_out)]
    must_reread = (
        is_draft and not (changes or was_already_sent(statement, standing.dispatch)) and outdated_sections(statement)
    )
    context = {
        "incident": statement.incident,
        "statement": statement,
        "items": [] if must_reread or (changes and not statement.sent_on) else items,
        "must_reread": must_reread,
        "standing": standing,
        "cautions": cautions_of(statement),
        "changes": changes,
        "missing": missing_parts(statement) if is_draft else [],
        "may": rules.allowed(request.user, _ACTIONS, statement.incident) if is_draft else set(),
    }
    return render(request, "incidents/copy_statement.html", context)


@method_decorator(with_request_cache, name="get")
class CompleteStatementView(SubmitMixin, DraftEditor):
    """Edits the draft of a report, or at the desk one that is not saved yet."""

    paper_kind = Statement.PAPER_KIND
    form_class = CompleteStatementForm
    service = complete_statement
    heading = "書類の編集"
    submit_label = "保存して確認"
    success_message = ""
    template_name = "incidents/complete_statement.html"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        if Statement.objects.filter(pk=kwargs["number"], law="").exists():
            return WritePaperView.as_view()(request, *args, **kwargs)
        return super().dispatch(request, *args, **kwargs)

    def form_options(self) -> dict[str, Any]:
        return {"statement": self.object, "actor": self.user, "is_whole": not self.route}

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        add_reread_checkbox(form, [] if self.has_left else outdated_sections(self.object))
        return form

    def validate(self, form: CompleteStatementForm) -> bool:
        """A paper that is submitted with gaps is refused whole, so that each is named beside its field."""
        self.reject_past_date(form)
        if form.is_valid() and SUBMIT in self.request.POST:
            row, sections = preview_with_input(self.object, form.arguments())
            row.pk = None  # as for a new paper, saving adds the sections that its layout has gained
            for part in completeness.missing_parts(row, sections, has_letterhead=has_letterhead(row)):
                names = [name for name in (part.field.removeprefix("text_"), part.field) if name in form.fields]
                form.add_error(names[0] if names else None, f"{part.label}：{part.words}。")
            if form.errors:
                form.add_error(None, _HAS_GAPS)
        return form.is_valid()

    def perform(self, form: CompleteStatementForm) -> Any:
        if self.object.pk:
            return super().perform(form)
        return write_statement(self.object, on=self.today, actor=self.user, **form.arguments())

    def preview(self, form: Any) -> str:
        return finished_page(
            *preview_with_input(self.object, form.arguments() if form.is_bound else {"texts": form.proposed})
        )

    def get_back_url(self) -> str:
        return self.object.incident.get_absolute_url()

    def get_next_url(self, result: Statement) -> str:
        if missing := missing_parts(result):
            parts = "、".join(f"{part.label}（{part.words}）" for part in missing)
            messages.warning(self.request, f"保存しました。発出するには、つぎの項目の入力が必要です：{parts}")
        if result.is_interim_report and SUBMIT not in self.request.POST:  # the page does not lead to a voluntary draft
            self.desk_url = paper_url(result.incident, result)
        return self.url_after_writing(result)


class RedraftSectionView(StatementView, ActionView):
    service = refresh_bundle
    success_message = "最新の内容を反映しました。本文を確認してください。変更前の文は履歴に残ります。"

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        return _to_the_account(request, incidents_of(self.object), self.object.kind) or super().post(request, **kwargs)

    def get_next_url(self, result: Statement) -> Any:
        """What the office had written is shown beside the form, to be copied."""
        if result.law:
            return result
        return paper_url(result.incident, result) + (f"&{CHANGE}=1" if drafts.former_words(result) else "")


@method_decorator(with_request_cache, name="get")
class IssueStatementView(IssueMixin, StatementView, ServiceFormView):
    paper_kind = Statement.PAPER_KIND
    form_class = IssueForm
    form_takes = {"statement": "object"}
    service = services.issue_statement
    heading = "書類の発出"
    submit_label = "発出"
    template_name = "incidents/issue_statement.html"
    error_fields = {LooksLikeName: "names_checked"}
    is_recomposed = False

    def get_form(self, form_class: Any = None) -> Any:
        """What its sending will publish is settled with the paper."""
        form = super().get_form(form_class)
        if not (self.has_left or self.standing.changes):
            add_reread_checkbox(form, outdated_sections(self.object))
        if not self.standing.may_issue:
            return form
        if self._unready_account:  # only a paper that has left gets this far, and it publishes nothing by itself
            return form
        if published_with(self.object):
            # A page that was opened before 直ちに公表 was decided has not said so, and publishes nothing.
            form.fields["publishes"] = forms.BooleanField(widget=forms.HiddenInput, required=False, initial=True)
            if self.has_left:
                form.fields[
                    "sent_on"
                ].help_text += "この日を公表日として、対外説明の概要を公表ページにも掲載します。掲載は取り消せません。"
        if is_postable(self.object, self.today):
            form.fields["posts"] = self._posting_question()
            form.fields["posts"].required = SUBMIT not in form.data
            form.needed = form.needed | {"posts"}
        return form

    @cached_property
    def _unready_account(self) -> str:
        """Return why nothing new can be issued."""
        try:
            if not self.object.law and self.object.status == PaperStatus.DRAFT:
                drafts.require_current(self.object)
        except AccountNotReady as refusal:
            return str(refusal)
        return ""

    def opens_as_left(self) -> bool:
        is_asked = super().opens_as_left() or was_already_sent(self.object, self.standing.dispatch)
        return is_asked or self.is_sent_on_issue

    @cached_property
    def is_sent_on_issue(self) -> bool:
        """Whether the incident's page issues the document and records its sending in one step.

        An approved report or press release usually goes out online. Its text is final, so it needs no PDF beforehand.
        """
        paper = self.object
        if not self.route or ISSUING in self.request.GET or paper.kind not in _SENT_ONLINE:
            return False
        if not self.standing.is_approved or was_already_sent(paper, self.standing.dispatch):
            return False
        return not (self._unready_account or outdated_sections(paper))

    @property
    def issue_label(self) -> str:
        return "発出して送付を登録" if self.has_left and self.is_sent_on_issue else super().issue_label

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | ({"sent_on": self.today} if self.is_sent_on_issue else {})

    def get_back_url(self) -> str:
        return paper_url(self.object.incident, self.object)

    def take(self, form: Any) -> Any:
        """Store the tick together with the issue or the request for approval."""
        keys = confirmed_section_keys(self.object, form.cleaned_data.pop(REREAD, ()))
        try:
            if not keys:
                return super().take(form)
            with transaction.atomic():
                reread_statement(self.object, keys=keys, actor=self.user)
                return super().take(form)
        except OutdatedTexts as refusal:
            raise ValidationError({REREAD: str(refusal)}) from refusal

    def perform(self, form: Any) -> Any:
        """Where the facts of the typed day were others, a report is composed anew and shown before it is kept."""
        day = self.particulars.sent_on
        if not (self.has_left and day and self._needs_facts_of(day)):
            return super().perform(form)
        self.is_recomposed = bool(self.object.law)
        way = self.particulars.way
        with transaction.atomic():
            draft = backdated_drafts.mark_already_sent(
                self.object, sent_on=day, means=way, on=self.today, actor=self.user
            )
            return draft if self.is_recomposed else super().perform(form)

    def _needs_facts_of(self, day: date) -> bool:
        """An approval that was given here, and that the paper needs, is not voided on the way."""
        if self.standing.mode == Mode.IN_APPLICATION and not STATEMENTS.may_go_first(self.object):
            return False
        is_possible = STATEMENTS.case_began_on(self.object) <= day <= self.today
        return is_possible and bool(changes_of(self.object, self.standing.dispatch, day))

    def finish(self, result: Any) -> Any:
        if not self.is_recomposed:
            return super().finish(result)
        messages.warning(
            self.request, "未登録です。送付した日の時点の内容に改めました。確認して、もう一度押してください。"
        )
        return paper_url(result.incident, result)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        if self.route and self.object.kind == StatementKind.PROMPT:
            context.pop("left_url", None)  # its step at the desk has 既に報告した
        return context

    def _posting_question(self) -> forms.Field:
        field = yes_or_no("公表ページへの掲載", yes="全文を掲載する", no="掲載しない")
        field.help_text = "発表を登録したときに掲載し、公表ページの概要も同じ内容にします。"
        if names := "、".join(possible_names(self.object)):
            field.help_text += f"学校名・個人名と思われる語（{names}）があります。掲載してよいか、確認してください。"
        return field

    def get_success_message(self, result: Any) -> str:
        return f"{result.kind_name}を{'送付済みとして登録' if self.has_left else '発出'}しました。"

    def get_next_url(self, result: Any) -> Any:
        return result.incident

    def page_context(self, form: Any) -> dict[str, Any]:
        """The page as it will go out, without the mark of a draft."""
        statement = self.object
        return {
            "statement": statement,
            "fragment": STATEMENTS.page(statement, {}),
            "missing": missing_parts(statement) if statement.status == PaperStatus.DRAFT else [],
            "may": {"edit_statement"},
            "is_leak_report": statement.kind in LEAK_REPORTS,
            "unready_account": "" if self.has_left else self._unready_account,
            "former_words": drafts.former_words(statement) if statement.status == PaperStatus.DRAFT else [],
            "undecided": undecided_heads(statement, self.today),
            "print_first_url": f"{self.get_back_url()}&{ISSUING}={PRINT}",
        }


class DropStatementView(StatementView, ServiceFormView):
    form_class = ReasonForm
    service = services.drop_statement
    heading = "書類の取りやめ"
    submit_label = "取りやめ"
