"""Services that turn a proposal's report into a consultation (諮問) on one point, undo that, and record its ground."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from councils.agenda import consultation_points, lawful
from councils.agenda.agenda import has_outcome
from councils.agenda.services.agenda import ItemSettled, NoNumberYet, give_number, move_to_kind
from councils.letters import blockers, letter_texts
from councils.letters.services import drafts
from councils.meetings.locks import locked_meeting
from councils.models import AgendaItem, BlockKind, Consultation, CouncilLetter, LetterKind
from councils.strike_outs import CONSULTATION
from nerima_core.dispatches import kinds
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import refresh_dispatch
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.models import Notice
from nerima_core.organization.strike_outs import strike_out
from registry.records.proposals.services.telling import tell_department


@transaction.atomic
def consult_on_point(item: AgendaItem, *, point: str, actor: Actor, ground: str = "") -> AgendaItem:
    """Turn an agenda item into a numbered consultation (諮問) that asks the council's opinion on the question `point`.

    If the item already has such a question, reword it. A consultation letter (諮問書) is drafted where possible. Raises
    DomainError.
    """
    action = "consult_on_point"
    item = _locked_open_item(item, actor, action)
    if obstacle := consultation_points.obstacle_to_point(item):
        raise DomainError(obstacle)
    if not point.strip():
        raise ValidationError({"point": "意見を聴く論点を入力してください。案件の可否は、諮問できません。"})
    if item.point:
        item.store_as(actor, action=action, point=point.strip())
        if ground:
            choose_ground(item, ground=ground, actor=actor)
        _refresh_draft(item, actor)
        return item
    item.point = point.strip()
    move_to_kind(item, BlockKind.CONSULTATION, actor=actor, action=action)
    consultation = give_number(item, ground=ground, actor=actor)
    if not blockers.drafting_blocker(item, LetterKind.CONSULTATION):
        organ = letter_texts.proposed_organ(item)
        drafts.draft_council_letter(
            item, kind=LetterKind.CONSULTATION, organ=organ, on=timezone.localdate(), actor=actor
        )
    if item.proposal is not None:
        words = Notice.quoting(f"の論点を、{item.meeting}に諮問します（{consultation}）。", item.point)
        tell_department(item.proposal, words, actor=actor)
    return item


@transaction.atomic
def withdraw_point(item: AgendaItem, *, reason: str, actor: Actor) -> AgendaItem:
    """Turn an agenda item that consults the council on one question about a proposal back into a mere report.

    Its consultation number is freed unless already used. Raises DomainError.
    """
    action = "withdraw_point"
    item = _locked_open_item(item, actor, action)
    if not item.point or item.proposal is None:
        raise DomainError("この議題は、論点を諮問していません。")
    if not item.proposal.is_waiting:
        raise DomainError("案件は、報告を待っていません。諮問を取り下げるときは、結果を「取下げ」としてください。")
    if letter_texts.issued_consultation_letter(item.consultation_id) is not None:
        raise DomainError("諮問書を発出済みです。先に、諮問書のページで書類を取り消してください。")
    consultation = item.consultation
    item.point = ""
    item.consultation = None
    move_to_kind(item, BlockKind.REPORT, actor=actor, action=action, reason=reason)
    if consultation is not None:
        _discard_consultation(consultation, reason, actor)
    words = Notice.quoting("の論点の諮問は、取りやめになりました。", f"理由：{reason}")
    tell_department(item.proposal, words, actor=actor)
    return item


@transaction.atomic
def choose_ground(item: AgendaItem, *, ground: str, actor: Actor) -> Consultation:
    """Store the legal ground of the item's consultation, and put it into the draft consultation letter (諮問書).

    Raises DomainError.
    """
    action = "choose_ground"
    meeting = locked_meeting(item.meeting, actor, action)
    consultation = Consultation.objects.filter(items=item).first()
    if consultation is None:
        raise NoNumberYet(item)
    if lawful.consults_on_files(meeting.body, meeting.held_on):
        raise DomainError("この会議の諮問には、根拠の選択は不要です。")
    if ground not in lawful.grounds_for(item):
        raise ValidationError({"ground": "諮問の根拠を選択してください。"})
    letters = CouncilLetter.objects.filter(consultation=consultation)
    if ground != consultation.ground:
        if letters.in_force().exists() and not letters.filter(status=PaperStatus.DRAFT).exists():
            raise DomainError("書類を発出済みです。根拠を改めるときは、先に訂正の書類を作成してください。")
        consultation.store_as(actor, action=action, ground=ground)
        _refresh_draft(item, actor)
    return consultation


def _locked_open_item(item: AgendaItem, actor: Actor, action: str) -> AgendaItem:
    locked_meeting(item.meeting, actor, action)
    item = AgendaItem.objects.select_for_update(of=("self",)).get(pk=item.pk)  # recording a result locks only the item
    if item.is_removed:
        raise DomainError("この議題は、次第から削除されています。会議のページから、改めて操作してください。")
    if has_outcome(item):
        raise ItemSettled(item)
    return item


def _refresh_draft(item: AgendaItem, actor: Actor) -> None:
    kind = kinds.get(CouncilLetter.PAPER_KIND)
    letters = CouncilLetter.objects.filter(consultation__items=item, kind=LetterKind.CONSULTATION)
    for letter in letters.filter(status=PaperStatus.DRAFT):
        refresh_dispatch(dispatch_for_draft(kind, letter), on=timezone.localdate(), actor=actor)


def _discard_consultation(consultation: Consultation, reason: str, actor: Actor) -> None:
    for letter in consultation.letters.filter(status=PaperStatus.DRAFT):
        drafts.drop_council_letter(letter, reason=reason, actor=actor)
    was_issued = consultation.letters.filter(status=PaperStatus.ISSUED).exists()
    was_heard = consultation.items.filter(outcome__is_undone=False).exists()
    if not was_issued and not was_heard:
        strike_out(consultation, kind=CONSULTATION, reason=reason, actor=actor)
