"""Summarizes the audit trail rows of one user action (an operation): its main record and what it changed."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from django.urls import reverse

from nerima_core.common.text import name_key
from nerima_core.exchange.models import ImportRun
from nerima_core.history import actions
from nerima_core.organization.models import OrganizationChange
from oversight.audits.change_search.field_changes import STATE, FieldChange, net_changes
from oversight.audits.change_search.previous_values import former_texts
from oversight.audits.models import IndexedChange
from oversight.audits.trail import display, registers
from oversight.audits.trail.internal_fields import indexed_fields
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import OutsourcingVersion, Proposal
from registry.records.sheets.kinds import KINDS

_PROPOSAL = Proposal._meta.label_lower
_CONTRACT = OutsourcingVersion._meta.label_lower
_SHEETS = {kind.model._meta.label_lower: kind.label for kind in KINDS.values()}
_VERSIONS = {*_SHEETS, ActivityVersion._meta.label_lower, PersonalFileVersion._meta.label_lower}
# A row of one of these models summarizes a step that writes many other rows. It is often written last.
SUMMARIES = [model._meta.label_lower for model in (OrganizationChange, ImportRun, ActivityTransfer)]
_LEADING_STEPS = ("submit_dispatch", "approve_dispatch", "execute_disclosure", "settle_minutes")
_SHOWN = 2
_MATCHES = 3
_RETURN_REASON = "差戻しの理由"
_STRUCK_OUT = ("取消し", "はい")
Formers = Mapping[int, Mapping[str, str]]  # former texts by label, keyed by the sequence of a version's first row


def _changes_only_position(row: IndexedChange) -> bool:
    """Return whether an audit trail row only changes a list item's position, as when another item is inserted."""
    fields = indexed_fields(row.register)
    names = {fields[label].name if label in fields else "" for label, _, _ in row.changes}
    return names == {"position"} and not row.is_creation


def _url_of(row: IndexedChange) -> str:
    return reverse("recorded_changes", args=[row.register, row.record], query={"change": row.sequence})


@dataclass
class _Record:
    """The audit trail rows that one operation wrote about one record."""

    rows: list[IndexedChange]
    is_found: bool
    former: Mapping[str, str] | None  # by label, the texts of the version that this record was copied from

    @property
    def first(self) -> IndexedChange:
        return self.rows[0]

    @property
    def main(self) -> IndexedChange:
        """The audit trail row that best represents what one user action did to this record.

        A workflow step is preferred to a plain save, because it often saves its form first, and the step that changed
        the status to any other. Incidental writes and mere reorderings come last.
        """
        own = [
            row for row in self.rows if not (actions.is_incidental(row.action) or _changes_only_position(row))
        ] or self.rows
        steps = [row for row in own if not actions.only_saves(row.action)] or own[:1]
        return next((row for row in steps if any(label == STATE for label, _, _ in row.changes)), steps[0])

    @cached_property
    def changes(self) -> list[FieldChange]:
        return net_changes(self.rows, self.former)

    @property
    def has_status_change(self) -> bool:
        return not self.first.is_creation and any(change.label == STATE and change.before for change in self.changes)

    @property
    def name(self) -> str:
        return display.subject(self.first.register, self.first.subject_label)

    @property
    def is_struck_out(self) -> bool:
        return [(change.label, change.after) for change in self.changes] == [_STRUCK_OUT]

    def weight(self) -> tuple[bool, ...]:
        """Return a sort key that ranks the records written by one user action.

        The greatest is the action's main record.
        """
        return (
            not actions.is_incidental(self.main.action),
            *(self.first.register == register for register in SUMMARIES),
            not _changes_only_position(self.main),
            self.has_status_change and self.first.register == _PROPOSAL,
            self.is_found,
            self.has_status_change,
            self.first.register in _VERSIONS,
            bool(self.changes) and not self.first.is_creation,
            bool(self.changes),
        )


class Operation:
    """One user action in the audit trail search, with its title, link and changed fields.

    `rows` are the rows that the search found, oldest first. For a very large operation they are only the first few of
    `size` rows. `rest` are rows that the search did not find, which complete the description of a small operation.
    """

    def __init__(
        self, rows: Sequence[IndexedChange], size: int, rest: Sequence[IndexedChange], formers: Formers
    ) -> None:
        self.rows = rows
        self._is_whole = size == len(rows)
        self.size = size + len(rest) if self._is_whole else size
        by_record = defaultdict(list)
        for row in sorted([*rows, *rest], key=lambda row: row.sequence):
            by_record[row.register, row.record].append(row)
        found = {(row.register, row.record) for row in rows}
        if any(row.register == _PROPOSAL for row in rows):
            found |= {key for key in by_record if key[0] in _SHEETS}
        records = (
            _Record(its_rows, key in found, formers.get(its_rows[0].sequence)) for key, its_rows in by_record.items()
        )
        self._records = sorted(records, key=_Record.weight, reverse=True)
        self.lead = self._records[0].main
        self._whole = self._owning_record(self._records[0])
        self.title = self._whole.name
        self._sought: Sequence[str] = ()

    def _owning_record(self, part: _Record) -> _Record:
        """Return the parent record of the child row `part`, or `part` itself unless the user action wrote exactly one.

        A child row such as 「2名分」 means little alone, so the parent gives the action its title.
        """
        if part.first.register in _VERSIONS:
            return part
        owners = registers.owners_of(part.first.register)
        wholes = [record for record in self._records if record.first.register in owners]
        return wholes[0] if len(wholes) == 1 else part

    @property
    def act(self) -> IndexedChange:
        """The audit trail row whose action names this user action in the search results.

        Some actions take precedence over the main record's row: an approval (決裁) also writes the record being
        approved, and carrying out a disclosure (実施) may also close its request.
        """
        rows = (row for record in self._records for row in record.rows)
        return next((row for row in rows if row.action in _LEADING_STEPS), self.lead)

    def prefer(self, words: Sequence[str]) -> None:
        """List first the changes that mention one of the search words, ignoring words that occur in the title or
        subject.
        """
        titles = name_key(self.title + self.lead.subject)
        self._sought = [word for word in words if name_key(word) not in titles]

    @property
    def url(self) -> str:
        """The URL of this user action on its record's history page.

        An action on a proposal links to one of the proposal's record sheets (記録票), if it wrote any.
        """
        row = self._whole.main
        if row.register == _PROPOSAL and self._sheets:
            row = self._sheets[0].main
        return _url_of(row)

    @property
    def matches(self) -> list[tuple[str, str]]:
        """The name and URL of the records that the search found in an import or the like, whose title names none."""
        summary = self._records[0]
        if summary.is_found or summary.first.register not in SUMMARIES:
            return []
        found = [record for record in self._records if record.is_found]
        entries = [record for record in found if record.first.register in _VERSIONS] or found
        return [(record.name, _url_of(record.main)) for record in entries[:_MATCHES]]

    @property
    def section(self) -> str:
        """The name of the actor's section (課), without the division (部)."""
        return self.lead.actor_department.rpartition(" ")[2]

    @property
    def about(self) -> str:
        if self.lead.register == _PROPOSAL and self._sheets and self._is_whole:
            return f"案件と記録票{len(self._sheets)}枚"
        return _SHEETS.get(self.lead.register) or registers.label_of(self.lead.register)

    @property
    def has_other_subjects(self) -> bool:
        """Whether the user action also changed records other than those that its title and `about` text describe.

        It is assumed to have done so if only some of its rows were loaded.
        """
        others = [record for record in self._records[1:] if record.changes]
        if self.lead.register == _PROPOSAL:
            others = [record for record in others if record.first.register not in _SHEETS]
        return bool(others) or not self._is_whole

    @property
    def _sheets(self) -> list[_Record]:
        """The record sheets (記録票) that the operation wrote, or only those whose status changed if there are any.

        This omits the previous version, which an acceptance merely ends.
        """
        sheets = [record for record in self._records if record.first.register in _SHEETS]
        return [record for record in sheets if record.has_status_change] or sheets

    @cached_property
    def _changes(self) -> list[FieldChange]:
        struck = {record.first.register: record for record in self._records if record.is_struck_out}
        changes = dict.fromkeys(map(self._replaced_lines, struck.values()))
        lead = self._records[0]
        changes |= dict.fromkeys(() if lead.first.register in struck else lead.changes)
        for record in (record for record in self._records[1:] if record.first.register not in struck):
            owner = self._owner(record)
            is_told = (
                not lead.changes
                or record is self._whole
                or (record.first.register in _VERSIONS and not record.first.is_creation)
            )
            told = [line for line in record.changes if is_told or (line.before and line.mentions(self._sought))]
            changes |= dict.fromkeys(replace(change, owner=owner) for change in told)
        moved = [change for change in changes if change.label == STATE]
        kept = [change for change in changes if change not in moved[1:] and not self._repeats_reason(change)]
        return sorted(kept, key=lambda change: (not change.mentions(self._sought), change.is_code))

    def _repeats_reason(self, change: FieldChange) -> bool:
        """Return whether the change only repeats or clears the reason for a return (差戻し).

        A return also stores its reason in the filing, and the next submission clears it there.
        """
        return change.label == _RETURN_REASON and change.after in ("", self.reason)

    def _replaced_lines(self, struck: _Record) -> FieldChange:
        """Return one change that lists the struck-out and the added lines of the same model as `struck`.

        A line of a list is edited by striking it out and adding another.
        """
        lines = [record for record in self._records if record.first.register == struck.first.register]
        before = "、".join(line.name for line in lines if line.is_struck_out)
        after = "、".join(line.name for line in lines if line.first.is_creation)
        return FieldChange(struck.first.register_name, before, after or "取消し", is_whole=True)

    def _owner(self, record: _Record) -> str:
        """Return the name shown with a record's changes in the audit trail search, or "" if its status changed.

        The previous version, which is ended when a new one is accepted, is named "another version" (別の版).
        """
        if record.has_status_change:
            return ""
        taken = [(other.first.register, other.first.subject) for other in self._records if other.has_status_change]
        if (record.first.register, record.first.subject) in taken:
            return "別の版"
        return record.name

    @cached_property
    def changes(self) -> list[FieldChange]:
        return [change for change in self._changes[:_SHOWN] if not change.is_code]

    @property
    def other_labels(self) -> list[str]:
        return [change.heading for change in self._changes if change not in self.changes]

    @property
    def reason(self) -> str:
        rows = (row for record in self._records for row in record.rows)
        return next(
            filter(None, (actions.entered_reason(row.action, row.action_label, row.reason) for row in rows)), ""
        )


def with_contract_titles(operations: list[Operation]) -> list[Operation]:
    """Replace the title of each operation on an outsourcing contract with the contract's subject, and return the list.

    The index names a contract after its activity, which may have several contracts.
    """
    contracts = [operation for operation in operations if operation.lead.register == _CONTRACT]
    versions = OutsourcingVersion._base_manager.filter(pk__in={operation.lead.record for operation in contracts})
    titles = dict(versions.values_list("pk", "subject"))
    for operation in contracts:
        operation.title = titles.get(operation.lead.record) or operation.title
    return operations


def former_texts_by_sequence(rows: Iterable[IndexedChange]) -> Formers:
    """Return {sequence number: the replaced version's texts} for the audit trail rows that create a version.

    A version that replaces none is omitted. Runs up to two queries for each register in which a row creates a version.
    """
    firsts: dict[str, dict[int, int]] = defaultdict(dict)
    for row in rows:
        if row.is_creation and row.register in _VERSIONS:
            firsts[row.register][row.record] = row.sequence
    return {
        sequences[key]: texts
        for register, sequences in firsts.items()
        for key, texts in former_texts(register, sequences).items()
    }
