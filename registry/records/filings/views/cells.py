"""A draft's sheet: the way to it, its buttons, the page of one cell, and the reply to a comment."""

from django.contrib import messages
from django.http import HttpResponse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from nerima_core.common.boxes import typed_in
from nerima_core.common.text import row_number
from nerima_core.common.views import answer_form, go_to
from nerima_core.history import conflicts, overwrites
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.new_sections import NewSections, adds_sections
from nerima_core.web.refusals import refusals_in
from nerima_core.web.side_effects import side_effects_as_message
from registry.filing.sheets.comment_base import CommentState
from registry.filing.sheets.forms import ReplyForm
from registry.filing.sheets.lines import PlacedComment
from registry.filing.views import review as cells
from registry.records.filings import services
from registry.records.filings.comments import place_comments
from registry.records.filings.forms import CellForm
from registry.records.filings.links import sheet_url
from registry.records.filings.topics import CHANGE_DAY, CHOICE, column_of, find_topic
from registry.records.filings.unsaved import discard_text
from registry.records.filings.views.base import cell_url, filing_url, go_to_cell, next_url, question_context
from registry.records.interview.duplicates import warn_of_duplicates
from registry.records.interview.warnings import tell_of_added_sheets, warn_of_sentences, warn_of_spare_sheets
from registry.records.models import Proposal, RecordVersion, ReviewComment
from registry.records.proposals.services import drafting
from registry.records.proposals.views.base import PROPOSALS, DraftFormView, records_of
from registry.records.review.checks.running import Checked, check_file
from registry.records.sheets.kinds import RecordKind
from registry.records.sheets.stale import in_words_of
from registry.records.sheets.views.closing import answer_closed


@require_safe
def open_sheet(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "open_sheet", pk=pk)
    number = record.proposal.records().index(record) + 1
    return go_to(request, f"{filing_url(request.user, record.proposal)}?sheet={number}")


@require_POST
def discard_buffer(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "discard_buffer", pk=pk)
    discard_text(request.user, record)
    messages.success(request, "一時保存を破棄しました。")
    return go_to(request, sheet_url(record))


@require_POST
def remove_record(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "remove_record", pk=pk)
    drafting.remove_record(record, actor=request.user)
    messages.success(request, "記録票を削除しました。元に戻す場合は、「変更履歴」を開いてください。")
    return go_to(request, "view_proposal", pk=record.proposal_id)


@require_http_methods(["GET", "HEAD", "POST"])
@adds_sections
def answer_cell(request: SignedInRequest, kind: RecordKind, pk: int, sections: NewSections) -> HttpResponse:
    """Ask what the query names, and lead back to its cell."""
    data = request.POST if request.method == "POST" else None
    try:
        record = rules.find(records_of(kind), request.user, "answer_cell", pk=pk)
    except rules.NotPermitted as refusal:
        if data is None:
            raise
        return _closed(request, records_of(kind).get(pk=pk), kind, refusal)
    records = record.proposal.records()
    topic = find_topic(record, records, request.GET)
    if topic is None:
        return go_to(request, sheet_url(record))
    asked = CellForm(data, record, topic, records)
    form = sections.form(lambda: asked.form)
    differences = []
    if asked.is_valid():
        with refusals_in(form):
            try:
                saved = _save(request, asked, records)
            except StaleEdit as stale:
                differences = conflicts.conflicts(form, stale.current, asked.page.values, in_words_of(record))
                raise
            return go_to_cell(request, next_url(request.user, asked, record, saved))
    context = question_context(asked) | {
        "proposal": record.proposal,
        "back_url": cell_url(request.user, record.proposal, records.index(record) + 1, topic.cell),
        "differences": differences,
        "comments": _open_comments(asked, records),
        "findings": _findings(record.proposal, records, request.GET.get("check", "")),
    }
    return answer_form(request, "records/filings/question.html", context, invalid=form.is_bound)


def _save(request: SignedInRequest, asked: CellForm, before: list[RecordVersion]) -> list[RecordVersion]:
    """Return the sheets of the filing as they are now."""
    is_changed = asked.changed_values or asked.changed_answers
    columns = {*asked.page.values, "answers"}
    guard = overwrites.guard(request, lambda row, name: row == asked.record and name in columns)
    with side_effects_as_message(request), guard:
        remaining = services.answer_cell(
            asked.record, page=asked.page.arguments(), with_pair=asked.pair.is_wanted, actor=request.user
        )
    messages.success(request, "保存しました。" if is_changed else "変更はありません。")
    warn_of_sentences(request, remaining)
    records = asked.record.proposal.records()
    tell_of_added_sheets(request, before, records)
    warn_of_duplicates(request, before, records)
    warn_of_spare_sheets(request, asked.record, records)
    return records


def _closed(
    request: SignedInRequest, record: RecordVersion, kind: RecordKind, refusal: rules.NotPermitted
) -> HttpResponse:
    topic = find_topic(record, [record], request.GET)
    typed = typed_in(CellForm(request.POST, record, topic).form) if topic else []
    return answer_closed(request, record, kind.label, record.proposal, refusal, typed)


def _open_comments(asked: CellForm, records: list[RecordVersion]) -> list[PlacedComment]:
    record = asked.record
    topic = asked.topic
    waiting = record.proposal.comments.filter(state=CommentState.OPEN).with_subjects()
    names = {topic.cell, *topic.names(record), *(CHOICE + question.key for question in topic.questions)}
    if topic.only:
        names.add(CHANGE_DAY)
    own = [comment for comment in waiting if comment.is_about(record) and column_of(comment.field) in names]
    return [placed for placed in place_comments(record.proposal, records, own) if placed.is_open]


def _findings(proposal: Proposal, records: list[RecordVersion], code: str) -> list[Checked]:
    if not code:
        return []
    return [result for result in check_file(proposal, records).found if result.rule.code == code]


class ReplyView(DraftFormView, cells.ReplyView):
    """To the comment `?comment=`."""

    object: Proposal
    queryset = PROPOSALS
    part_label = "コメントへの回答"

    @property
    def comment_id(self) -> int:
        return row_number(self.request.GET.get("comment", "")) or 0

    def get_proposal(self) -> Proposal:
        return self.object

    def get_comment(self) -> ReviewComment | None:
        return self.object.comments.told().filter(pk=self.comment_id).first()

    def get_back_url(self) -> str:
        return filing_url(self.user, self.object)

    def perform(self, form: ReplyForm) -> ReviewComment:
        reply = form.cleaned_data["reply"]
        return services.reply_to_comment(self.object, comment=self.comment_id, reply=reply, actor=self.user)

    def get_next_url(self, result: ReviewComment) -> str:
        placed = place_comments(self.object, [*self.object.records(), *self.object.papers.in_use()], [result])
        return self.get_back_url() + (placed[0].url if placed else "")
