"""次第を作る: blocks, items and 諮問番号."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Max, QuerySet
from django.utils import timezone

from councils.agenda.activities import newer_report
from councils.agenda.agenda import fullwidth, has_outcome
from councils.agenda.candidates import REPORTS_ONLY, ROUTES, asked_too_late, standing, subject_of, waiting
from councils.agenda.changes import current_presenters, outdated_fields
from councils.agenda.consultation_points import open_point
from councils.agenda.lawful import ground_of, require_lawful
from councils.agenda.numbering import next_consultation_number, rule_of, series_of
from councils.agenda.ordering import Order
from councils.agenda.presenters import (
    MAX_LENGTH,
    build_presenters,
    departments_among,
    outside_body_among,
    presenters_of,
    printed_names,
)
from councils.agenda.services.presenters import store_presenters
from councils.agenda.titles import agenda_title
from councils.announcements.services import withhold_closed_title
from councils.letters.services.meeting_papers import sync_letter_paper
from councils.meetings.locks import locked_meeting
from councils.meetings.notifications import notify_agenda_change
from councils.models import (
    AgendaBlock,
    AgendaItem,
    BlockKind,
    Consultation,
    Meeting,
    MeetingStatus,
    Presenter,
    Subject,
)
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from registry.records.models import Proposal
from registry.records.proposals.services.scheduling import schedule_proposal, unschedule_proposal
from registry.records.proposals.services.settling import report_instead
from registry.records.states import Status


class StaleAgenda(StaleEdit):
    """並べ替えの競合: somebody arranged the agenda, added to it or took from it since the page was opened."""

    def __init__(self, meeting: Meeting) -> None:
        super().__init__(meeting)
        self.args = ("別の画面で先に次第が変更されました。現在の順序と、選択した順序を確認してください。",)


class ItemSettled(DomainError):
    """結果のある議題: what came of it stands in the record of the meeting."""

    def __init__(self, item: AgendaItem) -> None:
        super().__init__(f"「{item}」は、結果が記録済みです。先に結果を訂正してください。")


class NoNumberYet(DomainError):
    """番号なし: there is no number to correct."""

    def __init__(self, item: AgendaItem) -> None:
        super().__init__(f"「{item}」には、諮問番号が付番されていません。次第の「諮問番号を付番」を押してください。")


@transaction.atomic
def add_block(meeting: Meeting, *, kind: str, actor: Actor, heading: str = "") -> AgendaBlock:
    """区分の追加, behind the last one; the heading is the kind's word unless another is given."""
    rules.require(actor, "add_agenda_block", meeting)
    block = AgendaBlock(
        meeting=meeting,
        kind=kind,
        heading=heading or BlockKind(kind).label,
        position=_behind(meeting.blocks.all()),
    )
    return block.store_as(actor, action="add_agenda_block")


@transaction.atomic
def edit_block(block: AgendaBlock, *, heading: str, actor: Actor) -> AgendaBlock:
    """区分の見出し; raises ValidationError for none."""
    rules.require(actor, "edit_agenda_block", block.meeting)
    return block.store_as(actor, action="edit_agenda_block", heading=heading)


@transaction.atomic
def remove_block(block: AgendaBlock, *, actor: Actor) -> AgendaBlock:
    """区分の取りやめ; raises DomainError while it holds items."""
    locked_meeting(block.meeting, actor, "edit_agenda_block")
    if block.items.filter(is_removed=False).exists():
        raise DomainError(f"区分「{block}」には議題があります。先に、議題を他の区分へ移動してください。")
    block.is_removed = True
    return block.save_as(actor, action="edit_agenda_block")


@transaction.atomic
def add_item(
    block: AgendaBlock,
    *,
    actor: Actor,
    subject: str = Subject.FREE,
    departments: Sequence[Department] = (),
    outside_body: str = "",
    presenters: Sequence[Presenter] = (),
    **values: object,
) -> AgendaItem:
    """議題の追加 with these `values` of its fields, at the end of its block. Raises DomainError, ValidationError.

    A copy or an import gives its `presenters` as they are, in place of `departments` and `outside_body`.
    """
    meeting = locked_meeting(block.meeting, actor, "add_agenda_item")
    presenters = presenters or build_presenters(departments, outside_body, meeting.held_on)
    item = _add_item(block, actor, "add_agenda_item", presenters, subject=subject, **values)
    notify_agenda_change(item, actor)
    return item


@transaction.atomic
def put_on_agenda(meeting: Meeting, proposal: Proposal, *, kind: str, actor: Actor) -> AgendaItem:
    """案件の付議: as 諮問 or 報告 (`kind`), into the last block of the kind; a first one is made.

    A file with records of both routes may stand in a block of each; what can no longer be asked is reported.
    One whose point is still open comes back as that 諮問.
    Raises OnlyReported, DomainError.
    """
    rules.require(actor, "put_on_agenda", meeting)
    proposal = Proposal.objects.select_for_update().get(pk=proposal.pk)
    if kind == BlockKind.CONSULTATION:
        require_lawful(meeting, proposal.title, Subject.PROPOSAL)
    if kind == BlockKind.REPORT and asked_too_late(meeting).filter(pk=proposal.pk).exists():
        report_instead(proposal, actor=actor)
    if kind not in ROUTES or not waiting(kind).filter(pk=proposal.pk).exists():
        raise DomainError(
            f"案件「{proposal}」（{proposal.get_status_display()}）には、{BlockKind(kind).label}を待つ記録票がありません。"
            "案件のページで、状態と手続区分を確認してください。"
        )
    if (there := standing(kind).filter(proposal=proposal).select_related("meeting__body").first()) is not None:
        raise DomainError(
            f"案件「{there.proposal}」は、{there.meeting}の次第に既にあります。"
            "別の会議で扱うときは、その会議で持ち越してください。"
        )
    asked = open_point(meeting, proposal) if kind == BlockKind.REPORT else None
    block = last_block(meeting, BlockKind.CONSULTATION if asked else kind, actor)
    item = _add_item(
        block,
        actor,
        "put_on_agenda",
        title=agenda_title(proposal),
        subject=subject_of(proposal, kind),
        presenters=build_presenters([proposal.department], "", meeting.held_on),
        proposal=proposal,
        point=asked.point if asked else "",
        consultation=asked.consultation if asked else None,
    )
    sync_letter_paper(item, actor=actor)
    if proposal.status == Status.ACCEPTED:
        schedule_proposal(proposal, actor=actor)
    return item


@transaction.atomic
def edit_agenda_item(
    item: AgendaItem,
    *,
    title: str,
    departments: Sequence[Department],
    outside_body: str,
    lock: int,
    actor: Actor,
    is_public: bool,
    closed_ground: str = "",
    public_title: str = "",
    is_oral: bool = False,
) -> AgendaItem:
    """議題の編集: its words, who presents, whether the public may stay.

    Raises StaleEdit, ValidationError (非公開 without ground).
    """
    rows = AgendaItem.objects.select_for_update(of=("self",)).select_related("meeting__body", "block", "consultation")
    item = rows.get(pk=item.pk)
    rules.require(actor, "edit_agenda_item", item.meeting)
    item.check_lock(lock)
    _retitle_paper(item, title, actor, "edit_agenda_item")
    item.title = title
    stored = presenters_of(item)
    # An unchanged choice keeps its printed line, so that issued letters and the packet stay up to date.
    if (list(departments), outside_body) != (departments_among(stored), outside_body_among(stored)):
        presenters = build_presenters(departments, outside_body, item.meeting.held_on)
        store_presenters(item, presenters, actor=actor, action="edit_agenda_item")
        item.presenter = printed_names(presenters)
    item.is_oral = is_oral
    was_public = item.is_public
    item.is_public = is_public
    item.closed_ground = "" if is_public else closed_ground
    item.public_title = public_title
    item.store_as(actor, action="edit_agenda_item")
    if was_public and not is_public:
        withhold_closed_title(item, actor=actor)
    return item


@transaction.atomic
def refresh_agenda(meeting: Meeting, *, actor: Actor) -> Meeting:
    """The items take the present titles and departments, and go with a withdrawn proposal; typed words stay."""
    meeting = locked_meeting(meeting, actor, "refresh_agenda")
    for item, name, value in outdated_fields(meeting):
        if name == "proposal":
            reason = "案件が取り下げられたため" if item.proposal_id else "案件の取りやめが取り消されたため"
            remove_agenda_item(item, reason=reason, actor=actor)
            continue
        if name == "matter_keys":
            _renew_activity_report(item, meeting, actor)
            continue
        item.check_lock(item.lock)  # whoever has it open sees that it changed
        if name == "title":
            _retitle_paper(item, value, actor, "refresh_agenda")
        if name == "presenter":
            store_presenters(item, current_presenters(item, meeting.held_on), actor=actor, action="refresh_agenda")
        setattr(item, name, value)
        item.store_as(actor, action="refresh_agenda")
    return meeting


@transaction.atomic
def remove_agenda_item(item: AgendaItem, *, actor: Actor, reason: str = "", is_dropped: bool = False) -> AgendaItem:
    """議題の取りやめ, with its papers; its file waits for the next agenda, a 諮問 keeps its number.

    Once the members are convened the reason is needed. `is_dropped` says that the meeting is being cancelled.
    Raises ReasonRequired, ItemSettled.
    """
    meeting = locked_meeting(item.meeting, actor, "remove_agenda_item")
    if meeting.status != MeetingStatus.PREPARING and not reason.strip():
        raise ReasonRequired(rules.RULES["remove_agenda_item"].label)
    if has_outcome(item):
        raise ItemSettled(item)
    for paper in item.papers.filter(is_removed=False):
        paper.is_removed = True
        paper.save_as(actor, action="remove_agenda_item", reason=reason)
    item.is_removed = True
    item.is_dropped = is_dropped
    item.save_as(actor, action="remove_agenda_item", reason=reason)
    if not is_dropped:  # a cancellation has its own notification
        notify_agenda_change(item, actor)
    if item.proposal_id and not any(standing(kind).filter(proposal=item.proposal_id).exists() for kind in ROUTES):
        proposal = Proposal.objects.get(pk=item.proposal_id)
        if proposal.status == Status.SCHEDULED:
            unschedule_proposal(proposal, actor=actor, reason=reason)
    return item


@transaction.atomic
def arrange_agenda(meeting: Meeting, *, order: Order, agenda_lock: int, actor: Actor) -> Meeting:
    """次第の編成: the blocks and their items in `order`; no 諮問番号 and no 資料番号 changes.

    Raises StaleAgenda when the agenda is not the one that was arranged (`agenda_lock`, its blocks and items),
    DomainError when an item would come into a block that is not for it.
    """
    meeting = locked_meeting(meeting, actor, "arrange_agenda")
    blocks = {block.pk: block for block in meeting.blocks.filter(is_removed=False)}
    items = {item.pk: item for item in meeting.items.filter(is_removed=False).select_related("block", "consultation")}
    named = [item for _, inside in order for item in inside]
    whole = sorted(block for block, _ in order) == sorted(blocks) and sorted(named) == sorted(items)
    if agenda_lock != meeting.agenda_lock or not whole:
        raise StaleAgenda(meeting)
    for place, (block_key, inside) in enumerate(order):
        block = blocks[block_key]
        if block.position != place:
            block.position = place
            block.save_as(actor, action="arrange_agenda")
        for item_place, key in enumerate(inside):
            _put(items[key], block, item_place, actor)
    meeting.agenda_lock += 1
    return meeting.save_as(actor, action="arrange_agenda")


@transaction.atomic
def give_number(item: AgendaItem, *, actor: Actor, number: int | None = None, ground: str = "") -> Consultation:
    """諮問番号: given once, within what the body's rule counts in; `number`, else the next one.

    A 諮問 that goes on at a later meeting keeps its number. `ground`: why the law lets it be asked, from 2023-04-01 on
    (else `choose_ground` follows). Raises DomainError, ValidationError for a number in use.
    """
    meeting = item.meeting
    rules.require(actor, "number_consultation", meeting)
    if item.consultation is not None:
        return item.consultation
    require_lawful(meeting, item.title, item.subject, item.point)
    earlier = None
    if item.proposal and not item.point:
        earlier = Consultation.objects.filter(proposal=item.proposal).first()
    if earlier is not None and number not in (None, earlier.number):
        raise DomainError(
            f"「{item}」の案件は、既に{earlier}です（{format_date(earlier.given_on)}付番）。番号は空欄のまま付番してください。"
        )
    consultation = earlier or _new_consultation(item, number, ground or ground_of(meeting, item.subject), actor)
    item.store_as(actor, action="number_consultation", consultation=consultation)
    if earlier is not None:
        sync_letter_paper(item, actor=actor)
    return consultation


@transaction.atomic
def correct_consultation_number(item: AgendaItem, *, number: int, reason: str, actor: Actor) -> Consultation:
    """諮問番号の訂正, while the council has not decided: the files that were decided carry their number on paper.

    Raises NoNumberYet, ItemSettled, ReasonRequired, ValidationError (a number in use).
    """
    rules.require(actor, "correct_consultation_number", item.meeting)
    consultation = item.consultation
    if consultation is None:
        raise NoNumberYet(item)
    for one in consultation.items.filter(is_removed=False):
        if has_outcome(one):
            raise ItemSettled(one)
    consultation.number = number
    return _numbered(consultation, actor, "correct_consultation_number", reason)


def fits(item: AgendaItem, kind: str) -> bool:
    """Whether the item may stand in a block of `kind`: a file where it was put, a 諮問 among 諮問, reports outside."""
    if item.consultation_id or item.point:
        return kind == BlockKind.CONSULTATION
    if item.subject == Subject.PROPOSAL and item.proposal_id:
        return kind == item.block.kind
    return kind != BlockKind.CONSULTATION or item.subject not in REPORTS_ONLY


def move_to_kind(item: AgendaItem, kind: str, *, actor: Actor, action: str, reason: str = "") -> None:
    """Store the item behind the last one of that kind. A block that it leaves empty goes, or it would be printed."""
    left = item.block
    block = last_block(item.meeting, kind, actor)
    item.store_as(actor, action=action, reason=reason, block=block, position=_behind(block.items.all()))
    if not left.items.filter(is_removed=False).exists():
        left.store_as(actor, action=action, reason=reason, is_removed=True)


def _renew_activity_report(item: AgendaItem, meeting: Meeting, actor: Actor) -> None:
    """The list is the paper that came with the item. Papers that were added to it later stay as they are."""
    report = newer_report(item, meeting)
    if report is None:
        return
    item.store_as(actor, action="refresh_agenda", matter_keys=report.keys)
    paper = item.papers.order_by("pk").first()
    if paper is not None and not paper.is_removed:
        paper.check_lock(paper.lock)  # whoever has it open sees that it changed
        paper.store_as(actor, action="refresh_agenda", text=report.text)


def _retitle_paper(item: AgendaItem, title: str, actor: Actor, action: str) -> None:
    """A paper that was made from the proposal follows its item, unless somebody gave it a title of its own."""
    papers = item.papers.filter(is_removed=False, is_from_filing=True, paper=None, title=item.title)
    for paper in papers.exclude(title=title):
        paper.store_as(actor, action=action, title=title)


def last_block(meeting: Meeting, kind: str, actor: Actor) -> AgendaBlock:
    return meeting.blocks.filter(kind=kind, is_removed=False).last() or add_block(meeting, kind=kind, actor=actor)


def _require_fit(item: AgendaItem, kind: str) -> None:
    if not fits(item, kind):
        raise DomainError(
            f"「{item.title}」は、{BlockKind(kind).label}の区分に置けません。別の区分を選択してください。"
        )


def _put(item: AgendaItem, block: AgendaBlock, place: int, actor: Actor) -> None:
    if (item.block_id, item.position) == (block.pk, place):
        return
    _require_fit(item, block.kind)
    item.store_as(actor, action="arrange_agenda", block=block, position=place)


def _add_item(
    block: AgendaBlock, actor: Actor, action: str, presenters: Sequence[Presenter], **values: object
) -> AgendaItem:
    values.setdefault("presenter", printed_names(presenters)[:MAX_LENGTH])
    item = AgendaItem(meeting=block.meeting, block=block, position=_behind(block.items.all()), **values)
    _require_fit(item, block.kind)
    if block.kind == BlockKind.CONSULTATION:
        require_lawful(block.meeting, item.title, item.subject, item.point)
    item.store_as(actor, action=action)
    store_presenters(item, presenters, actor=actor, action=action)
    return item


def _new_consultation(item: AgendaItem, number: int | None, ground: str, actor: Actor) -> Consultation:
    meeting = item.meeting
    restart = rule_of(meeting.body, meeting.held_on).consultation_restart
    series = series_of(restart, meeting.held_on, meeting.term)
    consultation = Consultation(
        body=meeting.body,
        series=series,
        number=number or next_consultation_number(meeting.body, series),
        proposal=None if item.point else item.proposal,  # a point's items tie it to the proposal
        title=item.asked_title,
        given_on=timezone.localdate(),
        ground=ground,
    )
    return _numbered(consultation, actor, "number_consultation")


def _numbered(consultation: Consultation, actor: Actor, action: str, reason: str = "") -> Consultation:
    """Written under its number; what has the number already is named."""
    same = Consultation.objects.filter(
        body=consultation.body_id, series=consultation.series, number=consultation.number
    )
    if (other := same.exclude(pk=consultation.pk).first()) is not None:
        words = f"この諮問番号は、既に使われています（諮問第{fullwidth(other.number)}号「{other.title}」）。"
        raise ValidationError({"number": f"{words}別の番号にしてください。"})
    try:
        return consultation.store_as(actor, action=action, reason=reason)
    except IntegrityError as refusal:  # two secretaries at the same moment: the first has written
        raise ValidationError({"number": "この諮問番号は、既に使われています。別の番号にしてください。"}) from refusal


def _behind(rows: QuerySet) -> int:
    last = rows.aggregate(last=Max("position"))["last"]
    return 0 if last is None else last + 1
