"""The released routes of a draft's editor. A draft is edited on its sheet, so only unsaved input has a page here."""

from copy import copy
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_POST

from common.boxes import typed_in
from common.views import answer_form, go_to
from history.conflicts import Difference
from history.errors import StaleEdit
from organization import rules
from records.filings.links import sheet_url
from records.models import RecordVersion
from records.proposals.progress import after_saving, editor_url
from records.proposals.services import drafting
from records.proposals.views.base import chosen_url, records_of
from records.register.services.revisions import UNTOUCHED, is_untouched
from records.review.commenting import offer_comments
from records.review.forms.comments import take_answers
from records.review.services.comments import answering_comments
from records.review.services.completeness import missing_labels
from records.review.services.contradictions import contradictions
from records.review.views.aids import answer_aid_button, is_aid_button
from records.sheets import buffering
from records.sheets.forms.by_kind import FORMS
from records.sheets.forms.records import RecordForm
from records.sheets.kinds import RecordKind, kind_of
from records.sheets.stale import refuse
from records.sheets.views.closing import answer_closed
from registry.kind_proposals import with_proposed_kinds
from web.new_sections import NewSections, adds_sections
from web.side_effects import side_effects_as_message

CLOSED = "この記録票は、現在編集できません。入力した内容は保存していませんが、この画面に残っています。"


def edit_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票の編集: 保存 writes the record and forgets what was buffered; a stale edit shows both versions."""
    try:
        record = rules.find(records_of(kind), request.user, "edit_record", pk=pk)
        if record.is_end:
            return go_to(request, "edit_end", kind=kind, pk=pk)
        return _save_record(request, kind, record) if request.method == "POST" else _show_buffer(request, kind, record)
    except rules.NotPermitted as refusal:
        if request.method != "POST":
            raise
        return _closed(request, kind, pk, refusal)


@adds_sections
def _show_buffer(request: HttpRequest, kind: RecordKind, record: RecordVersion, sections: NewSections) -> HttpResponse:
    buffer = buffering.find(request.user, record)
    if buffer is None:
        return go_to(request, sheet_url(record))
    siblings = _beside(record, record.proposal.records())
    form = FORMS[kind.code](buffering.as_form_data(buffer), instance=copy(record), siblings=siblings)
    offer_comments(sections.form(lambda: form), record)
    return render(request, "records/edit_record.html", _context(record, form) | {"buffer": buffer})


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
    context = _context(records_of(kind).get(pk=record.pk), form) | {"differences": stale}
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
    return answer_closed(request, record, kind.label, record.proposal, refusal, typed_in(form))


def _context(record: RecordVersion, form: RecordForm) -> dict[str, Any]:
    return {
        "heading": f"{kind_of(record).label}「{record}」の入力",
        "kind": kind_of(record),
        "record": record,
        "proposal": record.proposal,
        "form": form,
        "sheet_url": sheet_url(record),
    }


@require_POST
def autosave_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """下書きの自動保存: keep what is being typed."""
    try:
        record = rules.find(records_of(kind), request.user, "autosave_record", pk=pk)
    except rules.NotPermitted as refusal:
        return HttpResponse(f"{CLOSED}{refusal}", status=409, content_type="text/plain; charset=utf-8")
    form = FORMS[kind.code](request.POST, instance=copy(record))
    offer_comments(form, record)
    buffering.keep(request.user, record, request.POST, names=form.input_names, at=timezone.now())
    return HttpResponse("一時保存しました。")


@require_POST
def discard_buffer(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """一時保存を破棄: back to what was last saved."""
    record = rules.find(records_of(kind), request.user, "discard_buffer", pk=pk)
    buffering.forget(request.user, record)
    messages.success(request, "一時保存を破棄しました。")
    return go_to(request, sheet_url(record))


@require_POST
def remove_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票の取りやめ."""
    record = rules.find(records_of(kind), request.user, "remove_record", pk=pk)
    drafting.remove_record(record, actor=request.user)
    messages.success(request, "記録票を削除しました。元に戻す場合は、「変更履歴」を開いてください。")
    return go_to(request, "view_proposal", pk=record.proposal_id)
