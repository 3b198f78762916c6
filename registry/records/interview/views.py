"""Views for the interview pages. The answer review page (回答の確認) is served by the approval steps instead."""

from collections.abc import Callable, Mapping, Sequence
from copy import copy
from functools import partial

from django.forms import BaseForm
from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from nerima_core.common.field_values import typed_in
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.common.wareki import format_date
from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.history.form_merge import merge_saved_changes
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web import menu_counts
from nerima_core.web.double_submit import create_once
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.inline_section_creation import NewSections, adds_sections
from nerima_core.web.interview import (
    buffer_unsaved_input,
    choose_source,
    copy_source,
    goes_on,
    remember_created_draft,
    route_after_pause,
    unsaved_input_for,
)
from nerima_core.web.side_effects import side_effects_as_message
from registry.records.contracts.yearly_contracts import awaiting_renewal
from registry.records.interview import answer_reuse, services
from registry.records.interview.duplicates import warn_of_duplicates
from registry.records.interview.pages import SheetPage
from registry.records.interview.question_definitions import page_url
from registry.records.interview.question_reasons import cause_of_sheet
from registry.records.interview.start_forms import StartPage
from registry.records.interview.steps import first_unfinished_sheet, resume_url
from registry.records.interview.warnings import warn_of_sentences, warn_of_spare_sheets
from registry.records.models import Partner, RecordVersion
from registry.records.models.renewals import table_url
from registry.records.planning.forms import INTENTIONS, QuestionsForm, intention_choices
from registry.records.planning.views import procedures
from registry.records.proposals.progress import hand_on_url
from registry.records.proposals.views.base import PROPOSALS, records_of
from registry.records.sheets.kinds import KINDS, RecordKind, kind_of
from registry.records.sheets.stale import in_words_of
from registry.records.sheets.views.closing import answer_closed

_QUESTIONNAIRE = {procedures.ANSWERED, *QuestionsForm.base_fields} - {"kind", "activity"}


@require_http_methods(["GET", "HEAD", "POST"])
def find_procedures(request: SignedInRequest) -> HttpResponse:
    """Show the first page of questions for the record type `?kind=`, such as outsourcing.

    Without one, or once the questionnaire has answers, show the questionnaire that finds which records a clerk must
    file.
    """
    kinds = [KINDS[code] for code, _ in intention_choices() if code in request.GET.getlist("kind")]
    if kinds and _QUESTIONNAIRE.isdisjoint(request.GET):
        return _start(request, kinds)
    return procedures.find_procedures(request)


@adds_sections
def _start(request: SignedInRequest, kinds: Sequence[RecordKind], sections: NewSections) -> HttpResponse:
    if "earlier" in request.GET:
        return _choose_source(request, kinds[0])
    data = request.POST if request.method == "POST" else None
    source = copy_source(request, answer_reuse.sources(request.user, kinds[0]))
    if question := _ask_about_renewal(request, source):
        return question
    added_to = parse_pk(request.GET.get("added_to", ""))
    source = source or answer_reuse.source_for_added_partner(request.user, kinds[0], added_to)
    preset = request.GET.get("activity", "")
    asked = _with_sections(sections, lambda: StartPage(data, kinds, request.user, preset=preset, source=source))
    if asked.is_valid(is_strict=goes_on(request)):
        plan = asked.plan()
        title = asked.form.cleaned_data.get("title") or (plan.title if plan.activity_name else services.UNTITLED)
        start = partial(services.start_interview, plan, title=title, page=asked.arguments(), actor=request.user)
        with errors_to_form(asked.form):
            proposal = create_once(request, start, draft_name="title")
            records = proposal.records()
            remember_created_draft(request, page_url(records[0]))
            _keep_unread(request, asked, records[0])
            warn_of_duplicates(request, [], records)
            return htmx_redirect(request, _next_url(request, records[0], records, source))
    return _render(request, asked, {"creates": True})


def _keep_unread(request: SignedInRequest, asked: SheetPage, record: RecordVersion) -> None:
    unread = {name: value for name, value in asked.unread.items() if value and name != "activity"}
    buffer_unsaved_input(request, page_url(record), unread, [str(asked.form[name].label) for name in unread])


def _with_sections[Page: SheetPage](sections: NewSections, make: Callable[[], Page]) -> Page:
    """Return the page that `make` builds, building it again if the request adds a department (課)."""
    made = []

    def form() -> BaseForm:
        made.append(make())
        return made[-1].form

    sections.form(form)
    return made[-1]


def _choose_source(request: SignedInRequest, kind: RecordKind, own: int | None = None) -> HttpResponse:
    sheets = answer_reuse.sources(request.user, kind).exclude(pk=own).select_related("proposal").order_by("-pk")
    rows = []
    for sheet in sheets:
        partner = getattr(sheet, "partner_name", "") or getattr(sheet, "providing_department_name", "")
        since = f"{format_date(sheet.valid_from)}から" if sheet.valid_from else sheet.get_status_display()
        rows.append((sheet.pk, sheet.shown_title, f"{partner}　{since}"))
    return choose_source(request, rows)


def _ask_about_renewal(request: SignedInRequest, source: RecordVersion | None) -> HttpResponse | None:
    """Return a page that suggests the yearly renewal (年度更新) if the contract being copied is due for it, else None.

    A copy is an additional contract. The next term of the same contract is a renewal, even with another company.
    Returns None for a POST, or once the user has chosen to copy anyway (`?beside=`).
    """
    if source is None or request.method == "POST" or request.GET.get("beside") == request.GET["copy"]:
        return None
    contract = awaiting_renewal(source, timezone.localdate())
    if contract is None:
        return None
    context = {"contract": contract, "renewal_url": table_url(contract.record.owner)}
    return render(request, "records/copy_or_renew.html", context)


def _next_url(
    request: SignedInRequest, record: RecordVersion, records: Sequence[RecordVersion], source: RecordVersion | None
) -> str:
    """Return the URL to go to after saving a record's page of questions.

    It is usually the proposal's next record with open questions, or else the page that submits the proposal. If the
    answers were copied from `source`, a next record of another type is prefilled from the same earlier proposal.
    """
    if home := route_after_pause(request):
        return home
    if "paper" in request.GET:
        return reverse("create_paper", args=[record.proposal_id])
    following = first_unfinished_sheet([other for other in records if other.position > record.position], records)
    if following is None:
        return hand_on_url(request.user, record.proposal, records)
    if source and type(following) is not type(source):
        beside = answer_reuse.sources(request.user, kind_of(following)).filter(proposal=source.proposal_id).first()
        if beside:
            return f"{page_url(following)}?copy={beside.pk}"
    return page_url(following)


def _render(request: SignedInRequest, asked: SheetPage, context: Mapping[str, object]) -> HttpResponse:
    kind = kind_of(asked.record)
    shown = {
        "heading": INTENTIONS[kind.code],
        "kind": kind,
        "copy_note": asked.copy_note,
        "asked": asked,
        "form": asked.form,
        "second_form": None,
        "columns": asked.columns,
        "partners": Partner.objects.values_list("name", flat=True) if "partner_name" in asked.names else (),
    }
    return render_form(request, "records/interview_page.html", shown | dict(context), invalid=asked.form.is_bound)


@require_safe
def resume_proposal(request: SignedInRequest, pk: int) -> HttpResponse:
    """Redirect to the page at which the draft resumes, or to the proposal's page if the user cannot edit it."""
    proposal = rules.find(PROPOSALS, request.user, "resume_proposal", pk=pk)
    if not rules.may_on(request.user, "edit_proposal", proposal):
        return htmx_redirect(request, proposal)
    paused_pages = unsaved_input_for(request, *(page_url(record) for record in proposal.records()))
    return htmx_redirect(request, next(iter(paused_pages), "") or resume_url(request.user, proposal))


@require_http_methods(["GET", "HEAD", "POST"])
@adds_sections
def answer_questions(request: SignedInRequest, kind: RecordKind, pk: int, sections: NewSections) -> HttpResponse:
    data = request.POST if request.method == "POST" else None
    try:
        # the full sheet is loaded with `records` below
        rows = kind.model.objects.select_related("proposal").only("proposal")
        record = rules.find(rows, request.user, "answer_questions", pk=pk)
    except rules.NotPermitted as refusal:
        if data is None:
            raise
        record = records_of(kind).get(pk=pk)
        typed = typed_in(SheetPage(data, record, record.proposal.records()).form)
        return answer_closed(request, record, kind.label, record.proposal, refusal, typed)
    if "earlier" in request.GET:
        return _choose_source(request, kind, pk)
    records = record.proposal.records()
    record = next((copy(one) for one in records if one == record), record)  # this instance has its related rows loaded
    source = copy_source(request, answer_reuse.sources(request.user, kind)) if "copy" in request.GET else None
    if not record.is_change and (question := _ask_about_renewal(request, source)):
        return question
    asked = _with_sections(sections, lambda: SheetPage(data, record, records, source))
    if data is None:
        for unread in unsaved_input_for(request, page_url(record)).values():
            asked.form.initial.update(unread)
    merge = merge_saved_changes(
        asked.form,
        record,
        lambda version: SheetPage(None, version, records).form,
        line_fields=[field.name for field in asked.texts],
    )
    if not asked.columns:
        return htmx_redirect(request, resume_url(request.user, record.proposal))
    differences = []
    if asked.is_valid(is_strict=goes_on(request)):
        with errors_to_form(asked.form):
            try:
                with side_effects_as_message(request):
                    remaining = services.answer_page(record, page=asked.arguments(), actor=request.user)
            except StaleEdit as refusal:
                differences = merge.conflicts or conflicts.conflicts(
                    asked.form, refusal.current, asked.values, in_words_of(record)
                )
                raise
            menu_counts.mark_no_task_completed(request)
            _keep_unread(request, asked, record)
            saved = record.proposal.records()
            warn_of_sentences(request, remaining)
            warn_of_duplicates(request, records, saved)
            warn_of_spare_sheets(request, record, saved)
            return htmx_redirect(request, _next_url(request, record, saved, source))
    context = {"proposal": record.proposal, "differences": differences, "cause": cause_of_sheet(record, records)}
    return _render(request, asked, context)
