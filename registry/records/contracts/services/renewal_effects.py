"""What the approval of a 年度更新 writes into the register, and how that is taken back."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Department, User
from registry.records.models import EndingAnswer, OutsourcingVersion, PeriodEnd, Proposal, RenewalBatch, RenewalLine
from registry.records.models.parts import ChangeKind
from registry.records.models.renewals import RenewalChoice
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.routes import suggested_route
from registry.records.proposals.services.steps import move
from registry.records.proposals.services.undoing import CannotUndo, end_force
from registry.records.register import facts
from registry.records.register.services.amending import copy_for_change
from registry.records.register.services.endings import answer_of
from registry.records.register.services.record_ends import add_end
from registry.records.register.services.revisions import set_start
from registry.records.register.services.validity import put_into_force
from registry.records.review.services.contradictions import contradictions
from registry.records.states import Route, Status

RAN_OUT = "契約期間の満了"
_NOT_ACCEPTED = (Status.DRAFT, Status.AWAITING_HEAD, Status.SUBMITTED)
_UNDO = "undo_renewal"


def next_version(line: Any, proposal: Proposal, position: int = 1) -> OutsourcingVersion:
    """The unsaved sheet of the new contract, with the facts of its first day."""
    return next_versions([line], proposal, position)[0]


def next_versions(lines: Sequence[RenewalLine], proposal: Proposal, position: int = 1) -> list[OutsourcingVersion]:
    """The same for several lines, from `position` on."""
    drafts = [_copy(line, proposal, number) for number, line in enumerate(lines, start=position)]
    for draft, values in zip(drafts, facts.outdated(drafts, timezone.localdate()), strict=True):
        facts.take(draft, values)
    return drafts


def _copy(line: Any, proposal: Proposal, position: int) -> OutsourcingVersion:
    """A record without an end, or with a later one, keeps it."""
    draft: Any = copy_for_change(line.record, proposal, position=position)
    draft.partner_id = line.record.partner_id
    set_start(draft, line.starts_on)
    last = PartialDate.of(line.ends_on)
    if draft.period_from and not (draft.period_to and draft.period_to.end >= line.ends_on):
        draft.period_to = last
    draft.contract_from, draft.contract_to = PartialDate.of(line.starts_on), last
    draft.contract_number, draft.clauses_signed_on = line.contract_number, BLANK
    return draft  # type: ignore[no-any-return]


@dataclass(frozen=True)
class Effects:
    """Of one approval, whose service has locked the records and saves the lines."""

    batch: RenewalBatch
    department: Department
    actor: User
    action: str

    def apply(self, lines: Sequence[RenewalLine]) -> None:
        """Set each line's proposal. Raises DomainError, which names the contract."""
        if renewed := [line for line in lines if line.choice == RenewalChoice.RENEW]:
            self._renew(renewed)
        ended = [line for line in lines if line.choice == RenewalChoice.END]
        if open_ended := [line for line in ended if line.record.last_day != line.last_day]:
            self._file_ends(open_ended)
        for line in lines:
            if line.choice == RenewalChoice.CHANGE:
                self._draft_change(line)
            elif line.proposal is None:
                self._let_run_out(line)

    def _renew(self, lines: Sequence[RenewalLine]) -> None:
        note = "年度更新のため、課長の承認により届出済となりました。"
        title = f"外部委託の{self.batch}（{self.department.name}）"
        proposal = self._proposal(title, Status.NOTIFIED, note, reason="内容を変更せずに契約を更新するため")
        for line, record in zip(lines, next_versions(lines, proposal), strict=True):
            line.proposal = proposal
            record.status, record.route = Status.NOTIFIED, Route.NOTIFICATION
            record.change_kind = ChangeKind.RENEWAL
            try:
                if problems := contradictions(record):
                    raise RecordContradictory(problems)
                put_into_force(record, actor=self.actor, action=self.action)
            except DomainError as refusal:
                raise DomainError(f"「{line}」は更新できないため、差し戻してください。{refusal}") from refusal

    def _file_ends(self, lines: Sequence[RenewalLine]) -> None:
        """They are complete and approved, so they go to the office."""
        proposal = self._proposal(f"{self.batch}に伴う外部委託の終了（{self.department.name}）", Status.DRAFT)
        ends, today = [], timezone.localdate()
        for position, line in enumerate(lines, start=1):
            line.proposal = proposal
            end = add_end(line.record, proposal, position, line.last_day, line.note or RAN_OUT, self.actor, self.action)
            end.route = suggested_route(end, today)
            ends.append(end)
        move(proposal, Status.SUBMITTED, actor=self.actor, action=self.action, form_date=today, records=ends)

    def _draft_change(self, line: RenewalLine) -> None:
        line.proposal = self._proposal(f"{str(line)[:190]}（変更）", Status.DRAFT, reason=line.note)
        draft = next_version(line, line.proposal)
        draft.store_as(self.actor, action=self.action, reason=line.note)

    def _let_run_out(self, line: RenewalLine) -> None:
        """The record ends with the contract by itself: nothing is filed, and nobody is asked again."""
        about = {"outsourcingversion": line.record, "until": line.record.valid_to}
        end = PeriodEnd.objects.filter(**about).first() or PeriodEnd(**about)
        end.store_as(self.actor, action=self.action, answer=EndingAnswer.ENDS, note=line.note)

    def _proposal(self, title: str, status: Status, note: str = "", reason: str = "") -> Proposal:
        proposal = Proposal(title=title[:200], department=self.department, status=status, token=uuid4())
        proposal.written_by, proposal.filing_reason = self.batch.written_by, reason
        proposal.source_note = note or f"{self.batch}から作成"
        if status == Status.NOTIFIED:
            proposal.form_date, proposal.late_reason = self.batch.approved_on, self.batch.late_reason
        return proposal.store_as(self.actor, action=self.action)


def undo(lines: Sequence[RenewalLine], *, reason: str, actor: User) -> None:
    """The renewed versions were never in force, and the other proposals are withdrawn unless the office has them.

    Raises HasSuccessor, CannotUndo.
    """
    for proposal, choice in {line.proposal: line.choice for line in lines if line.proposal}.items():
        _withdraw(lock_proposal(proposal), choice == RenewalChoice.RENEW, reason, actor)
    for line in lines:
        if not (line.proposal or line.exclusion) and (end := answer_of(line.record)):
            end.answer, end.note = EndingAnswer.NONE, ""
            end.save_as(actor, action=_UNDO, reason=reason)
        line.proposal, line.exclusion = None, ""


def undo_line(line: Any, *, reason: str, actor: User) -> None:
    """One renewed version was never in force; the others stay. Raises as `undo`."""
    proposal = lock_proposal(line.proposal)
    records: list[Any] = proposal.records()
    if proposal.status != Status.NOTIFIED:
        raise CannotUndo(f"案件「{proposal}」は、届出済ではありません。案件のページで操作してください。")
    if len(records) == 1:
        _withdraw(proposal, True, reason, actor)
    else:
        for record in (one for one in records if one.replaces_id == line.record_id):
            record.status = Status.WITHDRAWN
            end_force(record, actor, _UNDO, reason)
    line.proposal, line.exclusion = None, "承認の後に、この契約の更新を取り消しました。"


def _withdraw(proposal: Proposal, is_renewal: bool, reason: str, actor: User) -> None:
    if proposal.status in _NOT_ACCEPTED or (is_renewal and proposal.status == Status.NOTIFIED):
        records = proposal.records()
        move(proposal, Status.WITHDRAWN, actor=actor, action=_UNDO, reason=reason, records=[])
        for record in records:
            record.status = Status.WITHDRAWN
            end_force(record, actor, _UNDO, reason)
    elif is_renewal and proposal.status not in (Status.WITHDRAWN, Status.REJECTED):
        raise CannotUndo(f"案件「{proposal}」は、改めて受理されています。先に、その結果や受理の取消しが必要です。")
