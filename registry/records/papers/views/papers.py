"""資料のページ: write it, look at it, print it, take it to Word."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.db.models import Exists, Model, OuterRef
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.files.gate.queries import flagged_files
from nerima_core.history import changes, conflicts
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.responses import pdf_response
from nerima_core.web.service_views import ActionView, ServiceFormView
from registry.records.filings.links import question_url
from registry.records.interview.unconfirmed import skipped_paper_questions
from registry.records.models import Paper, PaperAttachment
from registry.records.papers.composing import heading_of
from registry.records.papers.forms.papers import CreatePaperForm, PaperForm
from registry.records.papers.layouts import citing_repealed, offered, with_headings
from registry.records.papers.packet import print_packet
from registry.records.papers.previewing import preview, typed_texts
from registry.records.papers.services import papers as services
from registry.records.papers.services.paper_errata import correct_paper as correct
from registry.records.papers.services.policies import takes_policies
from registry.records.papers.sheets import PAPER, layout_of, paper_values
from registry.records.papers.word import paper_word
from registry.records.proposals.views.base import ProposalFormView, url_after_save
from registry.records.register.errata import Erratum, paper_errata
from registry.records.register.forms.errata import CorrectPaperForm
from registry.records.review.commenting import comments_on
from registry.records.sheets import buffering
from registry.records.sheets.kinds import KINDS
from registry.records.sheets.views.closing import answer_closed
from registry.records.states import SETTLED, UNDER_REVIEW, Status

CLOSED = "この資料は、現在編集できません。入力した内容は保存していませんが、この画面に残っています。"
MAX_NUMBER = 20  # characters of a 資料番号
_PAPERS = Paper.objects.in_use().select_related("proposal__department__parent__parent").prefetch_related("sections")


def view_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """資料: the paper, its attachments and its checklists."""
    paper = rules.find(_PAPERS, request.user, "view_paper", pk=pk)
    layout = layout_of(paper)
    attachments = paper.attachments.in_use().select_related("attachment__file")
    context = {
        "paper": paper,
        "proposal": paper.proposal,
        "layout": layout,
        "fragment": sheets.render_fragment(sheets.get(PAPER), paper_values(paper), layout),
        "attachments": attachments,
        "flagged_files": flagged_files(line.attachment.file for line in attachments),
        "checklists": with_headings(layout.wording, paper.checklists.all()),
        "outdated": _outdated_headings(paper, layout) if paper.proposal.status in (Status.DRAFT, *UNDER_REVIEW) else [],
        "errata": _errata(paper, layout) if paper.proposal.status in SETTLED else [],
    }
    return render(request, "records/paper.html", context)


def _outdated_headings(paper: Paper, layout: SheetLayout) -> list[str]:
    keys = {section.key for section in paper.sections.all() if section.is_outdated}
    parts = [part for part in layout.wording["sections"] if part["key"] in keys]
    return [heading_of(part, paper.heading_choices).replace("\n", "") or "本文" for part in parts]


def _flow_url(paper: Paper, layout: SheetLayout) -> str:
    """Return where the workflow is entered: on the record that has one, or else on the first that can."""
    if paper.proposal.status != Status.DRAFT:
        return ""
    kinds = [KINDS[code] for code in layout.wording.get("records", ()) if "flow_steps" in KINDS[code].editable]
    drafts = (kind.model.objects.filter(proposal=paper.proposal_id, status=Status.DRAFT) for kind in kinds)
    records = [record for rows in drafts for record in rows.order_by("position", "pk") if not record.is_end]
    records.sort(key=lambda record: not record.flow_steps)
    return question_url(records[0], field="flow_steps", paper=str(paper.pk)) if records else ""


def _errata(paper: Paper, layout: SheetLayout) -> list[Erratum]:
    """What was corrected; the trail is asked only where there can be anything."""
    parts = layout.wording["sections"]
    headings = {part["key"]: heading_of(part, paper.heading_choices).replace("\n", "") for part in parts}
    rows = {section: headings.get(section.key) or "本文" for section in paper.sections.all()}
    subjects: dict[Model, str] = {paper: "資料", **rows}
    return paper_errata(changes.entries(subjects, subjects))


class CorrectPaperView(ServiceFormView):
    form_class = CorrectPaperForm
    service = correct
    submit_label = "正誤を登録"
    template_name = "records/correct_paper.html"
    success_message = "正誤を登録しました。"
    context_object_name = "paper"
    queryset = _PAPERS

    def form_options(self) -> dict[str, Any]:
        return {"paper": self.object, "layout": layout_of(self.object)}

    def perform(self, form: Any) -> Any:
        return self.call_service(layout=layout_of(self.object), **form.arguments())

    def succeed(self, result: Any) -> HttpResponse:
        response = super().succeed(result)
        for left in result.left:
            where = f"変更中の資料「{left}」（{left.proposal}）"
            messages.warning(self.request, f"{where}には、反映できない箇所がありました。所管課に連絡してください。")
        return response

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"proposal": self.object.proposal}


class CreatePaperView(ProposalFormView):
    form_class = CreatePaperForm
    service = services.create_paper
    creates = True
    submit_label = "作成"
    template_name = "records/create_paper.html"
    success_message = ""

    def form_options(self) -> dict[str, Any]:
        return {"layouts": offered(self.today), "actor": self.user}

    def get_next_url(self, result: Any) -> Any:
        return reverse("edit_paper", args=[result.pk])

    def page_context(self, form: Any) -> dict[str, Any]:
        skipped = skipped_paper_questions(self.object.records()) if self.object.status == Status.DRAFT else {}
        return super().page_context(form) | {"skipped": list(skipped), "skipped_url": next(iter(skipped.values()), "")}


def edit_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """資料の編集: 保存 writes it and forgets what was buffered; a stale edit shows both versions."""
    try:
        paper = rules.find(_PAPERS, request.user, "edit_paper", pk=pk)
    except rules.NotPermitted as refusal:
        if request.method != "POST":
            raise
        return _closed(request, pk, refusal)
    return _save_paper(request, paper) if request.method == "POST" else _show_editor(request, paper)


def _show_editor(request: HttpRequest, paper: Paper) -> HttpResponse:
    buffer = buffering.find(request.user, paper)
    layout = layout_of(paper)
    form = PaperForm(paper, layout, buffering.as_form_data(buffer) if buffer else None)
    context = _context(paper, layout, form) | {"buffer": buffer, "differences": []}
    return render(request, "records/edit_paper.html", context)


def _save_paper(request: HttpRequest, paper: Paper) -> HttpResponse:
    layout = layout_of(paper)
    form = PaperForm(paper, layout, request.POST)
    stale: list[Difference] = []
    if form.is_valid():
        try:
            services.edit_paper(
                paper, layout=layout, entry=form.entry(), lock=form.cleaned_data["lock"], actor=request.user
            )
        except StaleEdit as refusal:
            stale = _refuse(form, refusal)
        else:
            buffering.forget(request.user, paper)
            messages.success(request, "資料を保存しました。")
            return htmx_redirect(
                request, url_after_save(request, paper.proposal) or reverse("edit_paper", args=[paper.pk])
            )
    context = _context(paper, layout, form) | {"buffer": None, "differences": stale}
    return render_form(request, "records/edit_paper.html", context, invalid=True)


def _lines(paper: Paper) -> list[PaperAttachment]:
    """The attachments of the paper; `is_shared`: another paper has it too, or it is kept with another file."""
    others = PaperAttachment.objects.in_use().filter(attachment=OuterRef("attachment"), is_omitted=False)
    rows = paper.attachments.in_use().select_related("attachment__file")
    rows = list(rows.annotate(others=Exists(others.exclude(pk=OuterRef("pk")))))
    for row in rows:
        foreign = row.attachment.proposal_id != paper.proposal_id
        row.is_shared = (row.others or foreign) and not row.is_omitted and not row.attachment.is_record
    return rows


def _refuse(form: PaperForm, stale: StaleEdit) -> list[Difference]:
    """Somebody saved in between: every box side by side; the next attempt counts from what stands now."""
    current = _PAPERS.get(pk=stale.current.pk)
    return conflicts.report_edit_conflict(form, stale, PaperForm(current, layout_of(current), None))


def _closed(request: HttpRequest, pk: int, refusal: rules.NotPermitted) -> HttpResponse:
    """編集できない状態: what was typed is given back to be copied (409)."""
    paper = _PAPERS.get(pk=pk)
    form = PaperForm(paper, layout_of(paper), request.POST)
    return answer_closed(request, paper, "資料", paper.proposal, refusal, typed_texts(form))


@require_POST
def autosave_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """資料の自動保存: keep what is being typed, and answer with the paper as it would print."""
    try:
        paper = rules.find(_PAPERS, request.user, "autosave_paper", pk=pk)
    except rules.NotPermitted as refusal:
        return HttpResponse(f"{CLOSED}{refusal}", status=409, content_type="text/plain; charset=utf-8")
    layout = layout_of(paper)
    form = PaperForm(paper, layout, request.POST)
    buffering.keep(request.user, paper, request.POST, names=form.fields, at=timezone.now())
    return render(request, "records/_autosaved.html", preview(form, paper, layout))


@require_POST
def discard_paper_buffer(request: HttpRequest, pk: int) -> HttpResponse:
    """一時保存を破棄: back to what was last saved."""
    paper = rules.find(_PAPERS, request.user, "discard_paper_buffer", pk=pk)
    buffering.forget(request.user, paper)
    messages.success(request, "一時保存を破棄し、保存済みの内容に戻しました。")
    return htmx_redirect(request, "edit_paper", pk=pk)


class RemovePaperView(ActionView):
    queryset = Paper.objects.in_use()
    service = services.remove_paper
    success_message = "資料を削除しました。"

    @property
    def subject(self) -> Any:
        return self.object.proposal


def print_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """資料の印刷; `?number=` prints a 資料番号 in its box, `?whole=1` adds what is attached and the 記録票."""
    paper = rules.find(_PAPERS, request.user, "print_paper", pk=pk)
    paper.printed_number = request.GET.get("number", "").strip()[:MAX_NUMBER]
    today, whole = timezone.localdate(), request.GET.get("whole") == "1"
    return pdf_response(
        request,
        partial(print_packet, paper, today) if whole else partial(output.print_one, sheets.get(PAPER), paper, today),
        name=f"paper-{paper.pk}",
        record=paper,
        back=paper.get_absolute_url(),
    )


def export_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """資料の書出し: the same paper as .docx."""
    paper = rules.find(_PAPERS, request.user, "export_paper", pk=pk)
    return paper_word(paper)


def _context(paper: Paper, layout: SheetLayout, form: PaperForm) -> dict[str, Any]:
    rows = form.rows()
    context = preview(form, paper, layout)
    missing = context.pop("missing")
    return {
        "paper": paper,
        "proposal": paper.proposal,
        "layout": layout,
        "form": form,
        "comments": comments_on(paper),
        "rows": [(row, row.key in missing or row.text.errors or row.confirm is not None) for row in rows],
        "attachments": (lines := _lines(paper)),
        "shared": {line.pk for line in lines if line.is_shared},
        "repealed": citing_repealed(layout, {row.key: str(row.text.value() or "") for row in rows}),
        "flow_url": _flow_url(paper, layout),
        "takes_policies": takes_policies(layout),
        **context,
    }
