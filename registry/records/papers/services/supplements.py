"""Services for papers added to an accepted proposal (受理後の資料), which the secretariat requests or adds itself."""

from datetime import date
from uuid import uuid4

from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import about, mailable, named
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from registry.records.models import Paper, Proposal
from registry.records.papers.layouts import has_empty_list, unfinished
from registry.records.papers.services.papers import begin_paper
from registry.records.papers.sheets import layout_of
from registry.records.proposals.services.telling import tell_department


class DueInThePast(DomainError):
    """Raised when the due date given for a paper request is in the past."""

    default_message = "提出期限は、本日以降の日にしてください。"


@transaction.atomic
def request_paper(proposal: Proposal, *, due_on: date, actor: Actor, text: str = "") -> Proposal:
    """Ask the proposal's department to submit a paper by `due_on`.

    Until it submits, the department may add and edit supplementary papers. Raises DueInThePast.
    """
    proposal = lock_and_authorize(proposal, actor, "request_paper")
    if due_on < timezone.localdate():
        raise DueInThePast
    if (proposal.paper_due_on, proposal.paper_request) != (due_on, text):
        proposal.store_as(actor, action="request_paper", paper_due_on=due_on, paper_request=text)
        words = f"の資料の提出依頼があります（{format_date(due_on)}まで）。"
        tell_department(proposal, mailable(words), actor=actor, task="requested_papers")
    return proposal


@transaction.atomic
def cancel_paper_request(proposal: Proposal, *, actor: Actor) -> Proposal:
    """Cancel the request that the proposal's department submit a paper for the council, and notify the department.

    Papers already written are kept.
    """
    proposal = lock_and_authorize(proposal, actor, "cancel_paper_request")
    if proposal.paper_due_on is not None:
        proposal.store_as(actor, action="cancel_paper_request", paper_due_on=None, paper_request="")
        tell_department(proposal, "の資料の提出依頼が取り消されました。", actor=actor)
    return proposal


@transaction.atomic
def supplement_paper(proposal: Proposal, *, layout: SheetLayout, actor: Actor, copy_of: Paper | None = None) -> Paper:
    """Add a paper to an accepted proposal. It is dated today, whenever the proposal was submitted."""
    proposal = lock_and_authorize(proposal, actor, "supplement_paper")
    paper = Paper(proposal=proposal, made_on=timezone.localdate(), token=uuid4(), is_supplement=True)
    return begin_paper(paper, layout=layout, copy_of=copy_of, actor=actor, action="supplement_paper")


@transaction.atomic
def submit_papers(proposal: Proposal, *, actor: Actor) -> Proposal:
    """Submit the proposal's supplementary papers, close the paper request and notify the secretariat.

    If nobody has that role, the privacy office is notified. Raises DomainError if there is no such paper or one is
    unfinished.
    """
    proposal = lock_and_authorize(proposal, actor, "submit_papers")
    today = timezone.localdate()
    papers = list(proposal.papers.in_use().filter(is_supplement=True))
    if not papers:
        raise DomainError("提出する資料がありません。「資料を追加」で作成してから提出してください。")
    for paper in papers:
        _require_finished(paper)
    proposal.store_as(actor, action="submit_papers", paper_due_on=None, paper_request="")
    url = reverse("view_proposal", args=[proposal.pk])
    for user in holders([Role.SECRETARIAT], today) or holders([Role.OFFICE], today):
        if user != actor:
            tell(user, about(named("案件", proposal), mailable("の資料が提出されました。")), url)
    return proposal


def _require_finished(paper: Paper) -> None:
    wording = layout_of(paper).wording
    texts = dict(paper.sections.values_list("key", "text"))
    keys = unfinished(wording, texts)
    if headings := [one["heading"].replace("\n", "") or "本文" for one in wording["sections"] if one["key"] in keys]:
        message = f"資料「{paper}」の「{'」「'.join(headings)}」が未記入です。入力してから提出してください。"
        if any(has_empty_list(texts.get(key, "")) for key in keys):
            message += "番号「(1)」のみの行も、未記入として扱います。"
            message += "該当がない場合は、その見出しから「(1)」までを削除してください。"
        raise DomainError(message)
