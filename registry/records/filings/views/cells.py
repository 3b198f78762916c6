"""Views for a draft's sheet: open or remove it, discard unsaved text, edit one cell, and reply to a comment."""

from functools import cached_property
from typing import cast

from django.contrib import messages
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_POST, require_safe

from nerima_core.common.field_values import typed_in
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.history import lost_updates
from nerima_core.history.conflicts import Difference
from nerima_core.history.form_merge import merge_saved_changes
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from registry.filing.sheets.comment_base import CommentState
from registry.filing.sheets.lines import PlacedComment
from registry.filing.views.replies import ReplyView
from registry.records.filings import services
from registry.records.filings.comments import place_comments
from registry.records.filings.forms import CellForm
from registry.records.filings.legacy_buffers import discard_text
from registry.records.filings.links import paper_editor_url, sheet_url
from registry.records.filings.question_groups import (
    CHANGE_DAY,
    CHOICE_PREFIX,
    SENTENCE_FIELDS,
    Topic,
    column_of,
    find_topic,
)
from registry.records.filings.views.base import RecordCellView, cell_url, filing_url
from registry.records.interview.duplicates import warn_of_duplicates
from registry.records.interview.warnings import announce_added_sheets, warn_of_sentences, warn_of_spare_sheets
from registry.records.models import Proposal, RecordVersion, ReviewComment
from registry.records.proposals.services import drafting
from registry.records.proposals.views.base import PROPOSALS, DraftFormView, records_of
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import RecordKind
from registry.records.sheets.views.closing import answer_closed


@require_safe
def open_sheet(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "open_sheet", pk=pk)
    number = record.proposal.records().index(record) + 1
    return htmx_redirect(request, f"{filing_url(request.user, record.proposal)}?sheet={number}")


@require_POST
def discard_buffer(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "discard_buffer", pk=pk)
    discard_text(request.user, record)
    messages.success(request, "一時保存を破棄しました。")
    return htmx_redirect(request, sheet_url(record))


@require_POST
def remove_record(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    record = rules.find(records_of(kind), request.user, "remove_record", pk=pk)
    drafting.remove_record(record, actor=request.user)
    messages.success(request, "記録票を削除しました。元に戻す場合は、「変更履歴」を開いてください。")
    return htmx_redirect(request, "view_proposal", pk=record.proposal_id)


class AnswerCellView(RecordCellView):
    """The view that edits the cell or question of a draft record (記録票) that the URL query selects."""

    request: SignedInRequest
    service = services.answer_cell

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponseBase:
        """Handle the request. If a POST is denied, as when the proposal was submitted meanwhile, show
        what was entered.
        """
        try:
            return super().dispatch(request, *args, **kwargs)
        except rules.NotPermitted as refusal:
            if request.method != "POST":
                raise
            record = records_of(self.kwargs["kind"]).get(pk=kwargs["pk"])
            topic = find_topic(record, [record], request.GET)
            typed = typed_in(CellForm(request.POST, record, topic).form) if topic else []
            return answer_closed(request, record, self.kwargs["kind"].label, record.proposal, refusal, typed)

    def get_object(self) -> RecordVersion:
        record: RecordVersion = self.find(records_of(self.kwargs["kind"]))
        self.records = record.proposal.records()
        self.topic = find_topic(record, self.records, self.request.GET)
        return record

    def has_question(self) -> bool:
        return self.topic is not None

    def get_question(self) -> CellForm:
        topic = cast(Topic, self.topic)
        question = CellForm(self.get_form_kwargs().get("data"), self.object, topic, self.records)
        self.merge = merge_saved_changes(
            question.form,
            self.object,
            lambda version: CellForm(None, version, topic, self.records).form,
            line_fields=SENTENCE_FIELDS,
        )
        return question

    def list_conflicts(self, form: BaseForm, saved: object) -> list[Difference]:
        return self.merge.conflicts or super().list_conflicts(form, saved)

    @cached_property
    def editor_url(self) -> str:
        return paper_editor_url(self.object.proposal, self.request.GET.get("paper", ""))

    def get_back_url(self) -> str:
        if self.editor_url:
            return self.editor_url
        if self.topic is None:
            return sheet_url(self.object)
        return cell_url(self.user, self.object.proposal, self.records.index(self.object) + 1, self.topic.cell)

    def get_comments(self) -> list[PlacedComment]:
        record = self.object
        topic = self.question.topic
        waiting = record.proposal.comments.filter(state=CommentState.OPEN).with_subjects()
        names = {topic.cell, *topic.names(record), *(CHOICE_PREFIX + question.key for question in topic.questions)}
        if topic.only:
            names.add(CHANGE_DAY)
        own = [comment for comment in waiting if comment.is_about(record) and column_of(comment.field) in names]
        return place_comments(record.proposal, self.records, own)

    def guarded_columns(self, form: BaseForm) -> lost_updates.IsGuarded:
        columns = {*self.question.values, "answers"} - self.merge.updated
        return lambda row, name: row == self.object and name in columns

    def perform(self, form: BaseForm) -> object:
        question = self.question
        self.is_changed = bool(question.changed_values or question.changed_answers)
        return self.call_service(page=question.page.arguments(), with_pair=question.pair.is_wanted)

    def finish(self, result: list[str]) -> str:
        request = self.request
        messages.success(request, "保存しました。" if self.is_changed else "変更はありません。")
        warn_of_sentences(request, result)
        records = self.object.proposal.records()
        announce_added_sheets(request, self.records, records)
        warn_of_duplicates(request, self.records, records)
        warn_of_spare_sheets(request, self.object, records)
        return self.editor_url or self.url_after_saving(self.object, records)

    def page_context(self, form: BaseForm) -> dict[str, object]:
        code = self.request.GET.get("check")
        found = check_file(self.object.proposal, self.records).found if code else []
        return super().page_context(form) | {"findings": [result for result in found if result.rule.code == code]}


class ReplyOnProposalView(DraftFormView, ReplyView):
    """The form for replying to the proposal's review comment selected by `?comment=`."""

    object: Proposal
    queryset = PROPOSALS
    service = services.reply_to_comment
    part_label = "コメントへの回答"

    def get_comment_id(self) -> int:
        return parse_pk(self.request.GET.get("comment", "")) or 0

    def get_proposal(self) -> Proposal:
        return self.object

    def get_comment(self) -> ReviewComment | None:
        return self.object.comments.told().filter(pk=self.get_comment_id()).first()

    def get_back_url(self) -> str:
        return filing_url(self.user, self.object)

    def get_next_url(self, result: ReviewComment) -> str:
        placed = place_comments(self.object, [*self.object.records(), *self.object.papers.in_use()], [result])
        return self.get_back_url() + (placed[0].url if placed else "")
