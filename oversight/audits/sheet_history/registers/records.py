"""Defines the rows and fields of the change history of the four kinds of record (記録票)."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import cast

from django.db.models import Model, QuerySet
from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.sheet_cells import SheetCells, read_sheet
from oversight.audits.sheet_history.approvals import RENEWALS, ApprovedRequest, renewal_requests
from oversight.audits.sheet_history.fields import Snapshot, TracedField, day_text, traced_column
from oversight.audits.sheet_history.registers.base import Comment, PageLink, RegisterEntry
from oversight.audits.sheet_history.registers.filed_entries import custom_fields
from oversight.audits.sheet_history.writes import Write, read_writes
from registry.filing.sheets.comment_base import CommentState
from registry.records.filings.question_groups import column_of, day_field
from registry.records.interview import question_definitions, stored_answers
from registry.records.models import PeriodEnd, Proposal, RecordVersion, RenewalBatch, RenewalLine, ReviewComment
from registry.records.models.parts import WithPeriod
from registry.records.register.services.revisions import START_FIELDS
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, RecordKind

# The cell that prints the council's decision, for the kinds that do not print it under the ground (根拠).
_DECISION_CELLS = {LINKAGE.code: "linked_on", OUTSOURCING.code: "council_date"}
# A change does not copy the previous change date, and a renewal does not copy the contract number or signing date.
_OF_EACH_VERSION = ("changed_on", "contract_number", "clauses_signed_on")


class RecordEntry(RegisterEntry[RecordVersion]):
    """The adapter that gives the change history page the history rows and fields of one record (記録票).

    `versions` must come from `records.register.record_history.visible_versions`.
    """

    def __init__(self, kind: RecordKind, versions: Sequence[RecordVersion], reader: User) -> None:
        super().__init__(versions)
        self._readable = _with_readable_review(reader, {version.proposal_id for version in versions})
        self.kind = kind
        self.register_name = kind.label
        self.list_page = kind.list_page
        self._column = str(kind.model._meta.model_name)
        self._of_own_filings = {f"{self._column}__in": [row.pk for row in versions if self.may_read_filing(row)]}

    def histories(self) -> list[QuerySet]:
        identity = self.versions[0].serializable_value(self.kind.identity)
        return [
            self.kind.model.history.filter(**{self.kind.identity: identity}),
            PeriodEnd.history.filter(**self._of_own_filings, history_user_id__isnull=False),
        ]

    def fields(self, shown: RecordVersion) -> list[TracedField]:
        return [*self._typed_fields(), *self._answers(), *custom_fields(self.kind.code), *self._procedure_fields()]

    def _typed_fields(self) -> Iterator[TracedField]:
        kind = self.kind
        for field in kind.fields:
            if field.question or field.cell:
                starts_blank = field.name in (*kind.not_copied, *_OF_EACH_VERSION)
                label = kind.label_of(field.name)
                traced = traced_column(kind.model, field.name, field.cell, label, starts_blank=starts_blank)
                if field.name in ("period_from", "continues_from"):
                    traced = replace(traced, read=partial(_first_day, field.name))
                yield replace(traced, holds_first_day=partial(_holds_first_day, field.name))
        if kind is not LINKAGE:
            yield TracedField("starts_on", "変更する日", "", _own_day, starts_blank=True)

    def _answers(self) -> Iterator[TracedField]:
        for question in question_definitions.questions_for(self.kind.code):
            if question.choices:
                read = partial(_answer_text, question)
                yield TracedField(f"answer_{question.key}", question.label, question.cell, read, question.per_filing)

    def _procedure_fields(self) -> Iterator[TracedField]:
        cells = dict.fromkeys(["council_date", "consultation_number"], _DECISION_CELLS.get(self.kind.code, "grounds"))
        cells |= dict.fromkeys(self.kind.change_bracket or (), "changed_on")
        cells |= dict.fromkeys(["transferred_to", "ends_on", "end_reason"], "")
        for name, cell in cells.items():
            if name not in self.kind.editable:
                yield traced_column(self.kind.model, name, cell, starts_blank=True)

    def content_url(self, version: RecordVersion) -> str:
        return version.get_absolute_url()

    def title(self, version: RecordVersion) -> str:
        return version.shown_title

    def sheet(self, version: RecordVersion, today: date) -> SheetCells:
        return read_sheet(self.kind.sheet_code, version)

    def requests(self, actions: set[str]) -> list[ApprovedRequest]:
        requests = super().requests(actions)
        if actions.intersection(RENEWALS):
            renewed = "linkage" if self.kind is LINKAGE else "record"
            lines = RenewalLine.history.filter(**{f"{renewed}__in": [version.pk for version in self.versions]})
            requests += renewal_requests(read_writes(lines, RenewalBatch.history.filter(id__in=lines.values("batch"))))
        return requests

    def comments(self) -> list[Comment]:
        first_writes: dict[int, Write] = {}
        sent: dict[int, Comment] = {}
        proposals = {version.pk: version.proposal_id for version in self.versions if self.may_read_filing(version)}
        for write in read_writes(ReviewComment.history.filter(proposal__in=proposals.values())):
            row = write.row
            written = first_writes.setdefault(row.pk, write)
            if isinstance(row, ReviewComment) and row.state == CommentState.OPEN:
                about = row.serializable_value(self._column)
                version = about if about in proposals else None
                sent.setdefault(row.pk, Comment(version, column_of(row.field), row.text, written))
            elif row.pk in sent:
                sent[row.pk].answers.append(write)
        return list(sent.values())

    def proposal(self, version: RecordVersion) -> PageLink | None:
        if _may_open_proposal(version):
            return PageLink(version.proposal.title, reverse("view_proposal", args=[version.proposal_id]))
        return None

    def filing_reason(self, version: RecordVersion) -> str:
        return version.proposal.filing_reason if _may_open_proposal(version) else ""

    def may_read_filing(self, version: RecordVersion) -> bool:
        return _may_open_proposal(version) and version.proposal_id in self._readable


def _with_readable_review(reader: User, proposals: set[int]) -> set[int]:
    """Return the ids in `proposals` whose review comments `reader` may read."""
    if rules.may_on_all(reader, "read_cell_comments"):
        return proposals
    rows = rules.permitted(Proposal.objects.filter(pk__in=proposals), reader, "read_cell_comments")
    return set(rows.values_list("pk", flat=True))


def _may_open_proposal(version: RecordVersion) -> bool:
    return bool(getattr(version, "may_open_proposal", False))


def _holds_first_day(name: str, change: Model) -> bool:
    if name not in START_FIELDS or not isinstance(change, RecordVersion):
        return False
    if name != "applied_on" and getattr(change, "period_began", None):
        return False
    day = getattr(change, name).start
    return bool(day and day == getattr(change, day_field(change)).start)


def _first_day(name: str, snapshot: Snapshot) -> str:
    version = cast(WithPeriod, snapshot.version)
    return day_text(version.first_day) if getattr(version, name) else ""


def _own_day(snapshot: Snapshot) -> str:
    version = cast(WithPeriod, snapshot.version)
    return day_text(version.period_from or version.continues_from) if version.period_began else ""


def _answer_text(question: question_definitions.Question, snapshot: Snapshot) -> str:
    answer = stored_answers.read(snapshot.version.serializable_value("answers")).get(question.key, [])
    chosen = [code for code in question.choices if code in answer]
    return stored_answers.words(question.key, chosen + [code for code in answer if code not in chosen])
