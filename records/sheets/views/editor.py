"""記録票の編集: the fields on one side, the official sheet on the other."""

from copy import copy
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_POST

from common.views import answer_form, go_to
from history.conflicts import Difference
from history.errors import StaleEdit
from organization import rules
from records.models import RecordVersion
from records.proposals.presenting import sheet_fragment
from records.proposals.progress import after_saving, editor_url
from records.proposals.services import drafting
from records.proposals.views.base import chosen_url, records_of
from records.register.forms.revisions import point_at
from records.register.services.revisions import UNTOUCHED, is_untouched
from records.review.aids import Aids, first_aids, record_aids, takes_clauses, with_aid_facts
from records.review.commenting import offer_comments
from records.review.forms.comments import take_answers
from records.review.services.comments import answering_comments
from records.review.services.completeness import missing_fields, missing_labels
from records.review.services.contradictions import contradictions
from records.review.services.remarks import remarks, successor_grounds
from records.review.views.aids import ALONE, WHOLE, answer_aid_button, asked, is_aid_button, render_aids
from records.sheets import activity_values, buffering, carrying
from records.sheets.forms import folding
from records.sheets.forms.by_kind import FORMS
from records.sheets.forms.data_categories import show_suggestions
from records.sheets.forms.records import RecordForm
from records.sheets.kinds import RecordKind, kind_of
from records.sheets.previewing import Preview, preview, typed_texts
from records.sheets.stale import refuse
from records.sheets.views.closing import answer_closed
from registry.kind_proposals import with_proposed_kinds
from web.new_sections import NewSections, adds_sections
from web.side_effects import side_effects_as_message

CLOSED = "この記録票は、現在編集できません。入力した内容は保存していませんが、この画面に残っています。"


def edit_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票の編集: 保存 writes the record and forgets what was buffered; a stale edit shows both versions."""
    try:
        rows = records_of(kind) if request.method == "POST" else with_aid_facts(records_of(kind))
        record = rules.find(rows, request.user, "edit_record", pk=pk)
        if record.is_end:
            return go_to(request, "edit_end", kind=kind, pk=pk)
        return _save_record(request, kind, record) if request.method == "POST" else _show_editor(request, kind, record)
    except rules.NotPermitted as refusal:
        if request.method != "POST":
            if asked(request) == ALONE:  # handed on since the editor was opened; the next autosave says so
                return HttpResponse(status=204)
            raise
        return _closed(request, kind, pk, refusal)


@adds_sections
def _show_editor(request: HttpRequest, kind: RecordKind, record: RecordVersion, sections: NewSections) -> HttpResponse:
    siblings = record.proposal.records()
    buffer = buffering.find(request.user, record)
    data = buffering.as_form_data(buffer) if buffer else None
    source = None if buffer else carrying.source_of(record, siblings)
    carried = carrying.carried_values(record, source) if source else {}
    if not (source or buffer or record.lock):
        carried = activity_values.values_from(activity_values.activity_of(record), record)
    form = FORMS[kind.code](data, instance=copy(record), initial=carried, siblings=_beside(record, siblings))
    for name, value in carried.items():
        setattr(record, name, value)  # previewed, like a buffer, until the user saves it
    offer_comments(sections.form(lambda: form), record)
    point_at(form, request.GET.getlist("field"))
    if asked(request) == ALONE:
        return render_aids(request, record_aids(request.user, form, record), record.proposal)
    aids = record_aids(request.user, form, record) if asked(request) == WHOLE else first_aids(form, record, siblings)
    context = _context(kind, record, form, siblings, buffer, [], aids)
    if source or carried:
        source_name = kind_of(source).label if source else activity_values.SOURCE
        context |= {"source": source_name, "carried": [kind.label_of(name) for name in carried]}
    return render(request, "records/edit_record.html", context)


@adds_sections
def _save_record(request: HttpRequest, kind: RecordKind, record: RecordVersion, sections: NewSections) -> HttpResponse:
    siblings = record.proposal.records()
    form = FORMS[kind.code](request.POST, instance=record, siblings=_beside(record, siblings))
    offer_comments(sections.form(lambda: form), record)
    if is_aid_button(request):
        return answer_aid_button(request, record, form, form.input_names)
    stale: list[Difference] = []
    if form.is_valid():
        answers, given = take_answers(form), form.cleaned_data
        try:
            with (
                side_effects_as_message(request),
                answering_comments(record.proposal, answers=answers, actor=request.user),
            ):
                saved = drafting.edit_record(
                    record,
                    values=with_proposed_kinds(form.initial, form.values(), "kinds"),
                    lock=given["lock"],
                    actor=request.user,
                    same_for_all=given.get("same_for_all", False),
                    sibling_locks=given.get("sibling_locks", {}),
                    answers=form.answers(),
                )
        except StaleEdit as refusal:
            stale = refuse(form, refusal, drafting.siblings_of(record))
        except ValidationError as refusal:
            form.add_error(None, refusal.messages)
        else:
            buffering.forget(request.user, record)
            return _go_on(request, saved)
    record = with_aid_facts(records_of(kind)).get(pk=record.pk)
    context = _context(kind, record, form, siblings, None, stale, record_aids(request.user, form, record))
    return answer_form(request, "records/edit_record.html", context, invalid=True)


def _go_on(request: HttpRequest, record: RecordVersion) -> HttpResponse:
    """After saving: `then` is "next", "proposal", or the link that was followed; an unfinished sheet has no next."""
    then, saved = request.POST.get("then", ""), f"{kind_of(record).label}を保存しました。"
    if then == "next" and (problems := _problems(record)):
        messages.warning(request, f"{saved}{problems}")
        return go_to(request, editor_url(record))
    messages.success(request, saved)
    if then == "next":
        return go_to(request, after_saving(request.user, record))
    return go_to(request, chosen_url(request, record.proposal) or editor_url(record))


def _problems(record: RecordVersion) -> str:
    if missing := missing_labels(record):
        return f"次へ進むには、つぎの項目を入力してください：{'、'.join(missing)}"
    return UNTOUCHED if is_untouched(record) else "".join(contradictions(record))


def _beside(record: RecordVersion, records: list[RecordVersion]) -> dict[int, RecordVersion]:
    """The sheets of the same kind beside `record`, by their number in the file."""
    numbered = enumerate(records, start=1)
    return {number: one for number, one in numbered if type(one) is type(record) and one != record and not one.is_end}


def _closed(request: HttpRequest, kind: RecordKind, pk: int, refusal: rules.NotPermitted) -> HttpResponse:
    """編集できない状態: somebody handed the file on meanwhile; what was typed is given back to be copied (409)."""
    record = records_of(kind).get(pk=pk)
    form = FORMS[kind.code](request.POST, instance=records_of(kind).get(pk=pk))
    return answer_closed(request, record, kind.label, record.proposal, refusal, typed_texts(form))


def _context(
    kind: RecordKind,
    record: RecordVersion,
    form: RecordForm,
    siblings: list[RecordVersion],
    buffer: Any,
    stale: list[Difference],
    aids: Aids,
) -> dict[str, Any]:
    """What the editor shows; `record` as it stands saved, which the form's checks have not touched."""
    sheet = preview(form, record)
    show_suggestions(form, record)
    return {
        "kind": kind,
        "record": record,
        "proposal": record.proposal,
        "number": siblings.index(record) + 1,
        "form": form,
        "sections": folding.sections(
            form, form.folds, later=form.later_fields, urgent=[form.field_of(name) for name in sheet.missing]
        ),
        "siblings": [
            (one, kind_of(one), missing or is_untouched(one), one == record)
            for one in siblings
            for missing in [sheet.missing or form.errors if one == record else missing_fields(one)]
        ],
        "buffer": buffer,
        "differences": stale,
        "aids": aids,
        "takes_clauses": takes_clauses(record),
        **_sheet_context(form, record, sheet),
    }


def _sheet_context(form: RecordForm, record: RecordVersion, sheet: Preview) -> dict[str, Any]:
    """What the editor and the answer to an autosave both show of what is typed."""
    return {
        "fragment": sheet_fragment(sheet.draft, sheet.values, marks_changes=True),
        "missing_boxes": sheet.missing_boxes,
        "missing_links": [(form[name].focus_id, form[name].label) for name in map(form.field_of, sheet.missing)],
        "is_ahead": not record.lock and not form.errors,
        "remarks": remarks(sheet.draft),
        "successors": successor_grounds(sheet.draft),
        "too_long": sheet.too_long,
    }


@require_POST
def autosave_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """下書きの自動保存: keep what is being typed, and answer with the sheet as it would print."""
    try:
        record = rules.find(records_of(kind), request.user, "autosave_record", pk=pk)
    except rules.NotPermitted as refusal:
        return HttpResponse(f"{CLOSED}{refusal}", status=409, content_type="text/plain; charset=utf-8")
    form = FORMS[kind.code](request.POST, instance=copy(record))
    offer_comments(form, record)
    buffering.keep(request.user, record, request.POST, names=form.input_names, at=timezone.now())
    context = _sheet_context(form, record, preview(form, record))
    return render(request, "records/_autosaved.html", context)


@require_POST
def discard_buffer(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """一時保存を破棄: back to what was last saved."""
    record = rules.find(records_of(kind), request.user, "discard_buffer", pk=pk)
    buffering.forget(request.user, record)
    messages.success(request, "一時保存を破棄し、保存済みの内容に戻しました。")
    return go_to(request, "edit_record", kind=kind, pk=pk)


@require_POST
def remove_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票の取りやめ."""
    record = rules.find(records_of(kind), request.user, "remove_record", pk=pk)
    drafting.remove_record(record, actor=request.user)
    messages.success(request, "記録票を削除しました。元に戻す場合は、「変更履歴」を開いてください。")
    return go_to(request, "view_proposal", pk=record.proposal_id)
