"""案件のページ: detail, history, and the first steps of a draft."""

from collections.abc import Collection
from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import Exists, OuterRef
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import changes
from nerima_core.organization import rules
from nerima_core.organization.row_history import COUNCIL_STEPS
from nerima_core.web.service_views import ServiceFormView
from registry.activities.consistency.queries import marks
from registry.filing.sheets.comment_base import CommentState
from registry.records.contracts.supervising import earlier_parts
from registry.records.filings.comments import place_comments
from registry.records.filings.links import sheet_url
from registry.records.interview.question_definitions import page_url
from registry.records.interview.services import add_missing_sheet
from registry.records.interview.steps import first_unfinished_sheet
from registry.records.models import PaperSection, Proposal, ReviewComment
from registry.records.papers import clauses
from registry.records.planning import procedures
from registry.records.planning.registration_steps import registration_steps
from registry.records.planning.registrations import unlinked_groups
from registry.records.proposals import mentions
from registry.records.proposals.forms.proposals import (
    AddRecordsForm,
    CreateProposalForm,
    EditProposalForm,
)
from registry.records.proposals.late_filings import late_filing
from registry.records.proposals.presenting import cards, trail_subjects
from registry.records.proposals.progress import ProposalProgress, open_actions
from registry.records.proposals.self_approvals import author_name, self_approver, self_approver_of, submission
from registry.records.proposals.services import drafting
from registry.records.proposals.views.base import PROPOSALS, CommentedFormView, DraftFormView, ProposalFormView
from registry.records.review.inquiring import of_file
from registry.records.review.services.completeness import missing_fields
from registry.records.review.services.inquiries import sides_of
from registry.records.sheets import buffering
from registry.records.sheets.kinds import kind_of
from registry.records.states import UNDER_REVIEW, Status

_RETURNS = ["return_proposal", "send_back_proposal"]
_COUNCIL_FIELDS = ["conditions", "report_conditions", "conditions_report", "rejection_reason"]


def view_proposal(request: HttpRequest, pk: int) -> HttpResponse:
    """案件: its state, its sheets, and what may be done next."""
    today = timezone.localdate()
    rows = PROPOSALS.with_kinds().annotate(self_approver=self_approver(), submission=submission())
    kept = ReviewComment.objects.filter(state=CommentState.KEPT)
    rows = rows.annotate(clauses_id=clauses.attached("pk"), has_comments=Exists(kept.filter(proposal=OuterRef("pk"))))
    proposal = rules.find(rows, request.user, "view_proposal", pk=pk)
    has_review = proposal.has_comments or proposal.return_reason
    shows_review = has_review and rules.may_on(request.user, "read_cell_comments", proposal)
    has_result = proposal.all_conditions or proposal.rejection_reason
    records = proposal.records()
    rights = open_actions(request.user, proposal, records)
    papers = list(proposal.papers.in_use().annotate(is_outdated=PaperSection.any_outdated()))
    may_edit = "edit_proposal" in rights
    sheets = cards(request.user, records)
    unsaved = buffering.unsaved(request.user, [*records, *papers]) if may_edit else []
    waiting, is_own = unlinked_groups(proposal, records, request.user), _is_own(request.user, proposal)
    registrations = registration_steps(proposal, records, waiting, request.user, rights)
    told = proposal.comments.filter(state=CommentState.OPEN).with_subjects() if proposal.return_reason else []
    placed = place_comments(proposal, [*records, *papers], told)
    context = {
        "proposal": proposal,
        "misfits": marks(request.user, proposal, today, records),
        "cards": sheets,
        "comments": kept.filter(proposal=proposal).with_subjects() if shows_review and proposal.has_comments else [],
        "shows_review": shows_review,
        "papers": papers,
        "shows_outdated": proposal.status in (Status.DRAFT, *UNDER_REVIEW),
        "late": late_filing(proposal, records),
        "may_explain": "explain_late_filing" in rights,
        "writer": author_name(proposal),
        "self_approver": self_approver_of(proposal),
        "steps": ProposalProgress(proposal, sheets, papers, unsaved, rights, registrations, placed).steps(),
        "further": procedures.procedure_reminders(proposal, records, waiting, request.user) if is_own else [],
        "may_edit": may_edit,
        "earlier_parts": earlier_parts(request.user, records),
        "inquiries": of_file(request.user, proposal, records),
        "shows_result": has_result and not mentions.is_closed_to(request.user, proposal),
        "mention_notes": mentions.notes(request.user, proposal),
        "mentions": mentions.shown(request.user, proposal),
        "rights": rights,
        "may_ask": "ask_inquiry" in rights and (not proposal.transferred_to_id or sides_of(request.user, proposal)),
    }
    return render(request, "records/proposal.html", context)


def _is_own(user: Any, proposal: Proposal) -> bool:
    return proposal.owner.pk in user.department_ids_today and rules.may(user, "find_procedures")


def _with_last_words(entries: list[changes.HistoryEntry]) -> list[changes.HistoryEntry]:
    """Keep only the last save of a comment: what a reviewer wrote first and then took back was never told."""
    kept = []
    commented = set()
    for entry in entries:
        if entry.action != "comment_on_proposal":
            kept.append(entry)
        elif entry.subject not in commented:
            commented.add(entry.subject)
            kept.append(replace(entry, changes=[]))
    return kept


def _with_cut_offs_named(entries: list[changes.HistoryEntry]) -> list[changes.HistoryEntry]:
    """A later filing ends this one's sheet, and its step must not read as a step of this one."""
    return [
        replace(entry, action_label=f"後の版の{entry.action_label}")
        if [change.label for change in entry.changes] == ["失効日"]
        else entry
        for entry in entries
    ]


def _without(fields: Collection[str], steps: Collection[str], entry: changes.HistoryEntry) -> changes.HistoryEntry:
    """Return one row's entry without the proposal's `fields`. One of the `steps` stays, without its reason."""
    if isinstance(entry.row, Proposal):
        labels = [changes.label_of(Proposal, field) for field in Proposal._meta.fields if field.name in fields]
        entry = replace(entry, changes=[change for change in entry.changes if change.label not in labels])
    return replace(entry, reason="") if entry.action in steps else entry


def _readable_entries(user: Any, proposal: Proposal) -> list[changes.HistoryEntry]:
    """Words are taken out before the rows of one request are joined, which renames their changes."""
    subjects = trail_subjects(proposal)
    fields: list[str] = []
    steps: list[str] = []
    if not rules.may_on(user, "read_cell_comments", proposal):
        subjects = {row: words for row, words in subjects.items() if not isinstance(row, ReviewComment)}
        fields.append("return_reason")
        steps += _RETURNS
    if mentions.is_closed_to(user, proposal):
        fields += _COUNCIL_FIELDS
        steps += COUNCIL_STEPS
    return changes.entries(subjects, subjects, partial(_without, fields, steps))


def proposal_history(request: HttpRequest, pk: int) -> HttpResponse:
    """案件の履歴: of the file and of every sheet in it."""
    proposal = rules.find(PROPOSALS, request.user, "proposal_history", pk=pk)
    entries = _with_cut_offs_named(_with_last_words(_readable_entries(request.user, proposal)))
    may_restore = rules.may_on(request.user, "edit_proposal", proposal)
    removed = [(kind_of(record), record) for record in proposal.removed_records()] if may_restore else []
    context = {"proposal": proposal, "entries": entries, "removed": removed}
    return render(request, "records/proposal_history.html", context)


class CreateProposalView(ServiceFormView):
    form_class = CreateProposalForm
    form_takes = {"actor": "user"}
    service = drafting.create_proposal
    creates = True
    draft_name = "title"
    submit_label = "作成して次へ"
    template_name = "records/create_proposal.html"
    success_message = ""
    list_page = ("案件", "proposal_list")

    def get_next_url(self, result: Any) -> Any:
        return reverse("add_record", args=[result.pk])


class EditProposalView(CommentedFormView, DraftFormView):
    form_class = EditProposalForm
    service = drafting.edit_proposal
    template_name = "records/edit_proposal.html"
    success_message = "件名と理由を保存しました。"
    queryset = PROPOSALS
    part_label = "案件"

    def get_proposal(self) -> Proposal:
        return self.object

    def get_back_url(self) -> str:
        """`?checking=` comes from 回答の確認."""
        records = self.object.records() if "checking" in self.request.GET else []
        return sheet_url(records[0]) if records else super().get_back_url()


class AddRecordView(ProposalFormView):
    form_class = AddRecordsForm
    form_takes = {"department": "object.department"}
    service = drafting.add_records
    creates = True
    submit_label = "追加"
    template_name = "records/add_record.html"
    success_message = ""

    @property
    def is_offered(self) -> bool:
        """Whether the checks offered the sheet; it then goes on in the interview."""
        return "offered" in self.request.GET

    def perform(self, form: Any) -> Any:
        if self.is_offered:
            return add_missing_sheet(self.object, kind=form.cleaned_data["kind"], actor=self.user)
        return super().perform(form)

    def get_next_url(self, result: Any) -> Any:
        if self.is_offered:
            return reverse("resume_proposal", args=[self.object.pk])
        awaited = first_unfinished_sheet(result, self.object.records())
        if awaited and any(map(missing_fields, result)):
            return page_url(awaited)
        return sheet_url(result[0])
