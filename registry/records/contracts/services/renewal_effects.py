"""Writes an approved yearly renewal (年度更新) into the register, and undoes it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import cast
from uuid import uuid4

from django.db.models import Q
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Department, User
from registry.filing.timeline import timeline_of
from registry.records.contracts.services.renewal_drafts import discard_draft, draft_change, next_versions
from registry.records.models import EndingAnswer, OutsourcingVersion, Proposal, RecordVersion, RenewalBatch, RenewalLine
from registry.records.models.parts import ChangeKind
from registry.records.models.renewals import RenewalChoice
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.steps import hand_in, move
from registry.records.proposals.services.undoing import end_force
from registry.records.register.services.endings import RAN_OUT, answer_of, let_run_out
from registry.records.register.services.record_ends import add_end
from registry.records.register.services.validity import put_into_force
from registry.records.review.services.completeness import require_complete
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import kind_of
from registry.records.states import Route, Status

_NOT_ACCEPTED = (Status.DRAFT, Status.AWAITING_HEAD, Status.SUBMITTED)
_UNDO = "undo_renewal"


@dataclass(frozen=True)
class RenewalEffects:
    """Writes one approved renewal batch into the register.

    The calling service locks the records and saves the lines.
    """

    batch: RenewalBatch
    department: Department
    actor: User
    action: str

    def apply(self, lines: Sequence[RenewalLine]) -> None:
        """Renew, end or submit a change for each line's contract, and set the line's proposal if one is filed.

        Raises DomainError, whose message names the contract.
        """
        if renewed := [line for line in lines if line.choice == RenewalChoice.RENEW]:
            self._renew(renewed)
        self._end([line for line in lines if line.choice == RenewalChoice.END])
        for line in lines:
            if line.choice == RenewalChoice.CHANGE:
                self._submit_change(line)

    def _renew(self, lines: Sequence[RenewalLine]) -> None:
        note = "年度更新のため、課長の承認により届出済となりました。"
        title = f"外部委託の{self.batch}（{self.department.name}）"
        proposal = self._proposal(title, Status.NOTIFIED, note, reason="内容を変更せずに契約を更新するため")
        for line, record in next_versions(lines, proposal):
            line.proposal = proposal
            record.status, record.route = Status.NOTIFIED, Route.NOTIFICATION
            if isinstance(record, OutsourcingVersion):
                record.change_kind = ChangeKind.RENEWAL
            try:
                if problems := contradictions(record):
                    raise RecordContradictory(problems)
                put_into_force(record, actor=self.actor, action=self.action)
            except DomainError as refusal:
                raise DomainError(f"「{line}」は更新できないため、差し戻してください。{refusal}") from refusal

    def _end(self, lines: Sequence[RenewalLine]) -> None:
        """End the contracts on the renewal's `lines`, and the system linkages (電算結合) that go with them.

        A record whose last day is already the line's simply expires. For the others, a proposal to end them goes
        straight to the privacy office, because it is already complete and approved.
        """
        outlasting = []
        for line in lines:
            for record in filter(None, (line.record, line.linkage)):
                if record.last_day == line.last_day:
                    let_run_out(record, line.note, self.actor, self.action)
                else:
                    outlasting.append((line, record))
        if not outlasting:
            return
        proposal = self._proposal(f"{self.batch}に伴う外部委託の終了（{self.department.name}）", Status.DRAFT)
        for position, (line, record) in enumerate(outlasting, start=1):
            line.proposal = proposal
            add_end(record, proposal, position, line.last_day, line.note or RAN_OUT, self.actor, self.action)
        self._submit(proposal, proposal.records())

    def _submit_change(self, line: RenewalLine) -> None:
        if line.draft is None:  # no changes entered yet: in 1.0.0 they were entered after the approval
            discard_draft(line, self.actor, self.action)
            draft_change(line, self.actor, self.action)
            return
        proposal = lock_proposal(line.draft.proposal)
        records = proposal.records()
        try:
            require_complete(records)
        except DomainError as refusal:
            raise DomainError(f"「{line}」は提出できないため、差し戻してください。{refusal}") from refusal
        proposal.return_reason = ""
        proposal.late_reason = proposal.late_reason or self.batch.late_reason
        self._submit(proposal, records)

    def _submit(self, proposal: Proposal, records: Sequence[RecordVersion]) -> None:
        day = proposal.form_date or timezone.localdate()
        hand_in(proposal, records, day, actor=self.actor, action=self.action)

    def _proposal(self, title: str, status: Status, note: str = "", reason: str = "") -> Proposal:
        proposal = Proposal(title=title[:200], department=self.department, status=status, token=uuid4())
        proposal.written_by, proposal.filing_reason = self.batch.written_by, reason
        proposal.source_note = note or f"{self.batch}から作成"
        if status == Status.NOTIFIED:
            proposal.form_date, proposal.late_reason = self.batch.approved_on, self.batch.late_reason
        return proposal.store_as(self.actor, action=self.action)


def undo(lines: Sequence[RenewalLine], *, reason: str, actor: User) -> None:
    """Undo the approval of the renewal lines, so that the renewed versions were never in force.

    A change becomes a draft again, and an end is withdrawn. Raises DomainError, also if the office has accepted one.
    """
    drafts = set()
    for filed, choice in {line.proposal: line.choice for line in lines if line.proposal}.items():
        proposal = lock_proposal(filed)
        if choice == RenewalChoice.CHANGE and proposal.status in _NOT_ACCEPTED:
            drafts.add(move(proposal, Status.DRAFT, actor=actor, action=_UNDO, reason=reason))
        else:
            withdraw(proposal, reason, actor, is_renewal=choice == RenewalChoice.RENEW)
    for line in lines:
        if line.choice == RenewalChoice.END and not line.exclusion:
            for end in filter(None, map(answer_of, filter(None, (line.record, line.linkage)))):
                end.store_as(actor, action=_UNDO, reason=reason, answer=EndingAnswer.NONE, note="")
        if line.proposal not in drafts:
            line.proposal = None
        line.exclusion = ""


def undo_line(line: RenewalLine, *, reason: str, actor: User) -> None:
    """Undo one line's renewal, so that its new version was never in force. The other lines stay renewed.

    Raises DomainError.
    """
    proposal = lock_proposal(cast(Proposal, line.proposal))
    if proposal.status != Status.NOTIFIED:
        raise DomainError(f"案件「{proposal}」は、届出済ではありません。案件のページで操作してください。")
    records = proposal.records()
    own = renewed_by(line, records)
    if own == records:
        withdraw(proposal, reason, actor, is_renewal=True)
    else:
        for record in own:
            _take_back(record, reason, actor)
    line.proposal, line.exclusion = None, "承認の後に、この契約の更新を取り消しました。"


def renewed_by(line: RenewalLine, records: Sequence[RecordVersion]) -> list[RecordVersion]:
    """Return those of a renewal's `records` that continue the line's contract or its linkage.

    They need not replace the line's own versions, because a change within the old term may have come between.
    """
    keys = {timeline_of(sheet).key(sheet) for sheet in (line.record, line.linkage) if sheet}
    return [record for record in records if timeline_of(record).key(record) in keys]


def withdraw(proposal: Proposal, reason: str, actor: User, *, is_renewal: bool = False) -> None:
    """Withdraw a proposal that an approved batch has filed. Raises DomainError if the office has accepted it since."""
    if proposal.status in _NOT_ACCEPTED or (is_renewal and proposal.status == Status.NOTIFIED):
        records = proposal.records()
        move(proposal, Status.WITHDRAWN, actor=actor, action=_UNDO, reason=reason, records=[])
        for record in records:
            _take_back(record, reason, actor)
    elif proposal.status not in (Status.WITHDRAWN, Status.REJECTED):
        raise DomainError(
            f"案件「{proposal}」は、承認の後に受理されています。先に、その結果や受理の取消しが必要です。"
            "「そのまま更新」の契約は、「この契約のみ取消し」で1件ずつ取り消せます。"
        )


def _take_back(record: RecordVersion, reason: str, actor: User) -> None:
    """Withdraw a version together with the copies of it into which earlier changes were merged."""
    is_copy = Q(replaces=record, proposal=record.proposal_id) & ~Q(status=Status.WITHDRAWN)
    for copy in kind_of(record).model.objects.filter(is_copy):
        _take_back(copy, reason, actor)
        record.refresh_from_db()
    record.status = Status.WITHDRAWN
    end_force(record, actor, _UNDO, reason)
