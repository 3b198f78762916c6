"""照会: the department, the office, a providing department and 情報政策課 ask each other about a file.

Nothing of the file moves: neither its state nor a word of it. Whoever is asked is told, and sees it on the first page.
"""

from dataclasses import dataclass
from uuid import uuid4

from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable, named
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department, Role, User
from registry.records.models import (
    EntryKind,
    Inquiry,
    InquiryEntry,
    InquiryState,
    Paper,
    Party,
    Proposal,
    RecordVersion,
)
from registry.records.models.about import column_of
from registry.records.models.inquiries import providers_of
from registry.records.proposals.services.locks import lock_proposal
from registry.records.states import FINAL, LEFT_THE_DEPARTMENT, Status

DEPARTMENT_ROLES = (Role.CLERK, Role.HEAD)
_ROLES = {Party.OFFICE: [Role.OFFICE], Party.IT: [Role.IT]}


@dataclass(frozen=True)
class Participant:
    """当事者: one side of a question; of a providing department, which one."""

    party: Party
    provider: Department | None = None

    @property
    def code(self) -> str:
        """For a form: "office", "provider-12"."""
        return f"{self.party}-{self.provider.pk}" if self.provider else str(self.party)

    def label(self, proposal: Proposal) -> str:
        """「所管課（区民部 収納課）」."""
        name = self.provider.full_name if self.provider else ""
        if self.party == Party.DEPARTMENT:
            name = proposal.owner.full_name
        return f"{self.party.label}（{name}）" if name else str(self.party.label)


def participants(proposal: Proposal) -> list[Participant]:
    """Everybody who may be asked about the file as it stands: those who can see it and have a hand in it."""
    found = [Participant(Party.DEPARTMENT), Participant(Party.OFFICE)]
    if proposal.status in FINAL:
        found += [Participant(Party.PROVIDER, provider) for provider in providers_of(proposal)]
    if proposal.form_date is not None and proposal.status in LEFT_THE_DEPARTMENT:
        found.append(Participant(Party.IT))
    return found


def sides_of(actor: User, proposal: Proposal) -> list[Participant]:
    """For which sides `actor` may speak today, the department's own first."""
    own = actor.departments_of(charge for charge in actor.assignments_today if charge.role in DEPARTMENT_ROLES)
    return [one for one in participants(proposal) if _speaks_for(actor, own, proposal, one)]


def _speaks_for(actor: User, own: set[int], proposal: Proposal, one: Participant) -> bool:
    if one.party in _ROLES:
        return bool(actor.roles_today & set(_ROLES[one.party]))
    department = one.provider.pk if one.provider else proposal.owner.pk
    return department in own


@transaction.atomic
def ask_inquiry(
    proposal: Proposal,
    *,
    asked: Participant,
    text: str,
    actor: User,
    asking: Participant | None = None,
    record: RecordVersion | None = None,
    paper: Paper | None = None,
    place: str = "",
) -> Inquiry:
    """照会: a question to another side, maybe on one sheet or paper and one box of it. The state stays as it is.

    Raises DomainError.
    """
    proposal = lock_and_authorize(proposal, actor, "ask_inquiry")
    sides = sides_of(actor, proposal)
    asking = asking or next((side for side in sides if side.party != asked.party), None)
    if asking not in sides or asked not in participants(proposal) or asked.party == asking.party:
        raise DomainError("この案件では、その照会先には照会できません。照会先を選択し直してください。")
    if any(one is not None and one.proposal_id != proposal.pk for one in (record, paper)):
        raise DomainError("照会の対象は、この案件の記録票または資料の中から選択してください。")
    inquiry = Inquiry(
        proposal=proposal,
        asking=asking.party,
        asked=asked.party,
        provider=asking.provider or asked.provider,
        asked_by=actor,
        paper=paper,
        place=place,
        waits_for=asked.party,
        token=uuid4(),
        **(column_of(record) if record else {}),
    )
    inquiry.store_as(actor, action="ask_inquiry")
    _write(inquiry, EntryKind.QUESTION, text, actor, "ask_inquiry")
    _tell(inquiry, inquiry.asked, "照会があります", actor)
    return inquiry


@transaction.atomic
def answer_inquiry(inquiry: Inquiry, *, text: str, actor: User) -> Inquiry:
    """照会への回答: by the side that was asked."""
    inquiry = _locked(inquiry, actor, "answer_inquiry")
    inquiry.store_as(actor, action="answer_inquiry", state=InquiryState.ANSWERED, waits_for="")
    _write(inquiry, EntryKind.ANSWER, text, actor, "answer_inquiry")
    _tell(inquiry, inquiry.asking, "照会に回答がありました", actor)
    return inquiry


@transaction.atomic
def ask_again(inquiry: Inquiry, *, text: str, actor: User) -> Inquiry:
    """再度の照会: a further question in the same thread. Raises DomainError."""
    inquiry = _locked(inquiry, actor, "ask_again")
    _require_asker(inquiry, actor)
    if inquiry.state == InquiryState.CLOSED:
        raise DomainError("この照会は終了しています。新たに照会してください。")
    inquiry.store_as(actor, action="ask_again", state=InquiryState.OPEN, waits_for=inquiry.asked)
    _write(inquiry, EntryKind.QUESTION, text, actor, "ask_again")
    _tell(inquiry, inquiry.asked, "再照会があります", actor)
    return inquiry


@transaction.atomic
def close_inquiry(inquiry: Inquiry, *, actor: User) -> Inquiry:
    """照会の終了: by the side that asked, answered or not; a second time changes nothing. Raises DomainError."""
    inquiry = _locked(inquiry, actor, "close_inquiry")
    _require_asker(inquiry, actor)
    if inquiry.state == InquiryState.CLOSED:
        return inquiry
    return inquiry.store_as(actor, action="close_inquiry", state=InquiryState.CLOSED, waits_for="")


@transaction.atomic
def reopen_inquiry(inquiry: Inquiry, *, reason: str, actor: User) -> Inquiry:
    """It is as before its closing; a second time changes nothing. Raises DomainError, ReasonRequired."""
    inquiry = _locked(inquiry, actor, "reopen_inquiry")
    _require_asker(inquiry, actor)
    if inquiry.state != InquiryState.CLOSED:
        return inquiry
    before = inquiry.history.exclude(state=InquiryState.CLOSED).latest("history_id")
    inquiry.state, inquiry.waits_for = before.state, before.waits_for
    return inquiry.store_as(actor, action="reopen_inquiry", reason=reason)


def is_asker(inquiry: Inquiry, actor: User) -> bool:
    """Whether `actor` speaks today for the side that asked; also who came after the person that wrote it."""
    own = actor.departments_of(charge for charge in actor.assignments_today if charge.role in DEPARTMENT_ROLES)
    provider = inquiry.provider if inquiry.asking == Party.PROVIDER else None
    return _speaks_for(actor, own, inquiry.proposal, Participant(Party(inquiry.asking), provider))


def open_inquiries(proposal: Proposal) -> int:
    """How many questions on the file have no answer yet."""
    return Inquiry.objects.filter(proposal=proposal, state=InquiryState.OPEN).count()


def _require_asker(inquiry: Inquiry, actor: User) -> None:
    if not is_asker(inquiry, actor):
        raise DomainError("照会の終了と再照会は、照会元のみ行えます。照会元に依頼してください。")


def _locked(inquiry: Inquiry, actor: User, action: str) -> Inquiry:
    lock_proposal(inquiry.proposal)
    return lock_and_authorize(inquiry, actor, action, ["proposal__department__parent"])


def _write(inquiry: Inquiry, kind: EntryKind, text: str, actor: User, action: str) -> InquiryEntry:
    writing = actor.acting_as(action)
    entry = InquiryEntry(
        inquiry=inquiry,
        kind=kind,
        text=text,
        written_by=actor,
        writer=f"{writing.department}　{writing.name}".strip(),
        written_at=timezone.now(),
        token=uuid4(),
    )
    return entry.store_as(actor, action=action)


def _tell(inquiry: Inquiry, party: str, words: str, actor: Actor) -> None:
    """Everybody of that side but the one who writes."""
    proposal = named("案件", inquiry.proposal)
    text = mailable(f"{words}：{proposal}（{inquiry.subject}）", in_mail=f"{words}：{proposal.in_mail}")
    if party in _ROLES:
        people = holders(_ROLES[Party(party)], timezone.localdate())
    else:
        department = inquiry.provider if party == Party.PROVIDER else inquiry.proposal.owner
        people = holders(DEPARTMENT_ROLES, timezone.localdate(), department)
    for user in people:
        if user.pk != actor.pk:
            tell(user, text, inquiry.get_absolute_url(), [("inquiries", inquiry)] if inquiry.waits_for else [])


def warning(proposal: Proposal) -> str:
    """What the office is told before it accepts or decides; empty when every question has its answer."""
    number = open_inquiries(proposal) if proposal.status != Status.WITHDRAWN else 0
    return f"回答のない照会が{number}件あります。このまま進めても、照会は残ります。" if number else ""
