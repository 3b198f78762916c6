"""採決と結果: what the council made of an item, and what follows for the 案件, in one transaction."""

from collections.abc import Sequence
from datetime import date, time

from django.db import transaction
from django.utils import timezone

from councils.agenda.agenda import has_outcome
from councils.agenda.services import point_results
from councils.agenda.services.agenda import remove_agenda_item
from councils.letters.queries import DECISIONS, RECENT, has_letters
from councils.meetings.notifications import SEE_MEETING_PAGE, notify_result, notify_result_undone, notify_secretariat
from councils.meetings.quorum import clock_of, counts_since, has_quorum, members_present, quorum_needed
from councils.meetings.services.proposal_sync import (
    revoke,
    route_of,
    sync_proposal_with_agenda,
    write_outcome,
    written_by,
)
from councils.models import AgendaItem, BlockKind, Extent, Meeting, MeetingStatus, Method, Outcome, Result, Vote
from councils.models.votes import APPROVALS, FITTING, NO_DECISION, result_label
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from registry.records.models import Proposal
from registry.records.proposals.services.conditions import conditions_of
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.settling import bracket_of, decide_proposal, reject_proposal, report_proposal
from registry.records.proposals.services.telling import tell_department
from registry.records.proposals.services.undoing import undo_decision
from registry.records.states import RESULTS, WAITING, Route, Status

_RECOUNT = "人数か賛成の程度を修正してください。"
CARRIED = "次回へ持越し"


class TimeNeeded(DomainError):
    """Members came or left, so the quorum is not known without the time."""

    default_message = "会議中に出席者の数が変わっています。採決（報告）の時刻を入力してください。"


class MovedOn(DomainError):
    """継続審議 or 取下げ is not undone once the matter has gone on."""

    def __init__(self, item: AgendaItem) -> None:
        super().__init__(
            f"「{item}」は、この結果の後に案件の状態が変わったか、後の会議に追加されています。先にそれらを元に戻してください。"
        )


@transaction.atomic
def begin_items(meeting: Meeting, items: Sequence[AgendaItem], *, at: time, actor: Actor) -> None:
    """審議中の議題: these are being dealt with since `at`, together when several; what was begun before has no outcome
    yet and waits again. Raises DomainError.
    """
    rules.require(actor, "begin_items", meeting)
    if not items:
        raise DomainError("議題を選択してください。")
    chosen = {item.pk for item in items}
    for item in meeting.items.select_for_update().filter(is_removed=False):
        begun = item.begun_at
        if item.pk in chosen:
            begun = begun or at
        elif not has_outcome(item):
            begun = None
        if begun != item.begun_at:
            item.begun_at = begun
            item.save_as(actor, action="begin_items")


@transaction.atomic
def take_vote(
    meeting: Meeting,
    *,
    method: str,
    actor: Actor,
    extent: str = "",
    in_favour: int | None = None,
    against: int | None = None,
    taken_at: time | None = None,
) -> Vote:
    """採決: counts as far as somebody counted; present are those who were in the room at `taken_at`.

    Raises DomainError, TimeNeeded, ValidationError (more votes than members present,
    反対 beside 全員一致).
    """
    rules.require(actor, "record_outcome", meeting)
    taken_at = _moment(meeting, taken_at)
    _require_quorum(meeting, taken_at)
    if method == Method.WRITTEN and not meeting.is_written:
        raise DomainError("書面による採決は、書面開催の会議に限り記録できます。採決の方法を選択し直してください。")
    vote = Vote(
        meeting=meeting,
        method=Method.WRITTEN if meeting.is_written else method,
        extent=extent,
        in_favour=in_favour,
        against=against,
        present=members_present(meeting, taken_at),
        taken_at=taken_at,
    )
    vote.full_clean()
    _require_sense(vote)
    return vote.save_as(actor, action="record_outcome")


@transaction.atomic
def record_outcome(
    item: AgendaItem,
    *,
    result: str,
    actor: Actor,
    phrase: str = "",
    vote: Vote | None = None,
    conditions: str = "",
    dissent: str = "",
    decided_on: date | None = None,
    at: time | None = None,
    settled_before: bool = False,
    opinion: str = "",
) -> Outcome:
    """結果: written down, and the 案件 decided, reported, refused or put off, with the date and number in its 記録票.

    `phrase`: the words for the 要録, else those of the result; `decided_on`: the day of the meeting, else that day;
    `at`: when, of an outcome without a vote; `settled_before`: taken over from a 要録, whose file may say what it says.
    Raises DomainError, ValidationError, and what the file's own step refuses.
    """
    item = AgendaItem.objects.select_for_update(of=("self",)).select_related("meeting", "block").get(pk=item.pk)
    meeting = item.meeting
    rules.require(actor, "record_outcome", meeting)
    day = decided_on or meeting.held_on
    if timezone.localdate() < meeting.held_on or day < meeting.held_on:
        raise DomainError(
            f"会議の日（{format_date(meeting.held_on)}）より前には、結果を記録できません。開催日を確認してください。"
        )
    kind = BlockKind(item.block.kind)
    if item.proposal_id and item.reports_filing and not item.point:
        kind = BlockKind.REPORT
    if result not in FITTING[kind]:
        raise DomainError(
            f"「{item}」は{item.block.get_kind_display()}の議題のため、結果を「{Result(result).label}」にはできません。"
            "別の結果を選択するか、この議題の選択を外してください。"
        )
    if has_outcome(item):
        raise DomainError(f"「{item}」の結果は、既に記録されています。誤りがある場合は、結果を訂正してください。")
    if conditions.strip() and result not in (Result.CONDITIONAL, Result.REPORTED):
        raise DomainError(
            "付された条件は、結果が「条件付承認」または「報告（了承）」の場合に限り入力できます。結果を選択し直してください。"
        )
    if opinion.strip() and result in NO_DECISION:
        raise DomainError("付帯意見は、継続審議または取下げには入力できません。結果を選択し直してください。")
    if vote is not None:
        _require_fitting(vote, result)
        moment = vote.taken_at
    elif result in NO_DECISION:
        _require_within(meeting, moment := at)
    else:
        _require_quorum(meeting, moment := _moment(meeting, at, [item]))
    is_carried = result == Result.CONTINUED and kind == BlockKind.REPORT
    outcome = Outcome(
        item=item,
        result=result,
        phrase=phrase or (CARRIED if is_carried else result_label(item, result)),
        conditions=conditions,
        opinion=opinion.strip(),
        vote=vote,
        decided_on=day,
    )
    by_clock = at is None and moment is not None and clock_of(meeting) is not None
    more = {"vote": vote, "dissent": dissent, "taken_at": moment, "by_clock": by_clock}
    is_past = settled_before or meeting.held_on < timezone.localdate() - RECENT
    if result in DECISIONS and not is_past and has_letters(item):
        more["expects_opinion"] = True
    return _settle(outcome, actor, "record_outcome", settled_before=settled_before, **more)


def carry_over(meeting: Meeting, *, phrase: str, actor: Actor, action: str) -> None:
    """Put off every item without an outcome; part of the step that ends the meeting. Raises DomainError."""
    items = meeting.items.filter(is_removed=False).exclude(outcome__is_undone=False)
    for item in items.select_related("block", "proposal"):
        is_gone = item.proposal is not None and item.proposal.status == Status.WITHDRAWN
        result, words = (Result.WITHDRAWN, Result.WITHDRAWN.label) if is_gone else (Result.CONTINUED, phrase)
        _settle(Outcome(item=item, result=result, phrase=words, decided_on=meeting.held_on), actor, action)


@transaction.atomic
def settle_items(
    meeting: Meeting,
    items: Sequence[AgendaItem],
    *,
    result: str,
    method: str,
    actor: Actor,
    extent: str = "",
    in_favour: int | None = None,
    against: int | None = None,
    taken_at: time | None = None,
    phrase: str = "",
    conditions: str = "",
    dissent: str = "",
    opinion: str = "",
) -> list[Outcome]:
    """一括の採決: one vote and the same outcome for several items (諮問第9号および第10号); all of them or none.

    Without `taken_at` see `_moment`. 継続審議 needs neither quorum nor time, unless votes were counted.
    Raises DomainError and what `take_vote` and `record_outcome` raise.
    """
    if not items:
        raise DomainError("議題を選択してください。")
    vote = None
    is_counted = method == Method.HANDS or bool(extent) or in_favour is not None or against is not None
    if result in (Result.REPORTED, Result.WITHDRAWN):
        if is_counted:
            raise DomainError(
                f"「{Result(result).label}」には採決がありません。採決の方法、程度、賛成・反対の数を削除してください。"
            )
    elif result != Result.CONTINUED or is_counted or _could_be_put(meeting, taken_at, items):
        vote = take_vote(
            meeting,
            method=method,
            extent=extent,
            in_favour=in_favour,
            against=against,
            taken_at=_moment(meeting, taken_at, items),
            actor=actor,
        )
    return [
        record_outcome(
            item,
            result=result,
            phrase=phrase,
            vote=vote,
            conditions=conditions,
            dissent=dissent,
            opinion=opinion,
            at=taken_at,
            actor=actor,
        )
        for item in items
    ]


@transaction.atomic
def undo_outcome(outcome: Outcome, *, reason: str, actor: Actor) -> Outcome:
    """結果の訂正: takes a wrong outcome back, with the decision of its 案件; the right one is entered afterwards.

    The trail keeps both. Raises MovedOn, and what undoing the file's decision refuses.
    """
    if outcome.item.proposal is not None:  # first, as when the undo starts from the proposal
        lock_proposal(outcome.item.proposal)
    outcome = lock_and_authorize(outcome, actor, "undo_outcome", ["item__meeting"])
    if not outcome.is_undone:
        take_back(outcome, actor=actor, action="undo_outcome", reason=reason)
    return outcome


def take_back(outcome: Outcome, *, actor: Actor, action: str, reason: str) -> None:
    """Undo an outcome and what it means for its proposal; part of a step that has asked the table."""
    proposal, route = outcome.item.proposal, route_of(outcome.item)
    has_settled = outcome.moved_file if outcome.item.point else outcome.result not in NO_DECISION
    if outcome.result in NO_DECISION:
        _call_back(outcome, actor, reason)
    revoke(outcome, actor=actor, action=action, reason=reason)
    notify_result_undone(outcome.item, reason, actor)
    if proposal is None:
        return
    if has_settled and _has(proposal, route, RESULTS):
        undo_decision(proposal, route=route, reason=reason, actor=actor)
        return
    sync_proposal_with_agenda(proposal, actor=actor, action=action, reason=reason)
    if outcome.result == Result.CONTINUED:
        words = Notice.quoting("の継続審議（持越し）が取り消されました。", f"理由：{reason}")
        tell_department(proposal, words, actor=actor)


def _call_back(outcome: Outcome, actor: Actor, reason: str) -> None:
    """A proposal that was put off leaves the agenda that has taken it since. Raises MovedOn if it went further."""
    item, route = outcome.item, route_of(outcome.item)
    was_waiting = (outcome.moved_file and not item.point) or written_by(outcome) == "undo_acceptance"
    if item.carried_to.filter(is_removed=False).exists() or (was_waiting and not _has(item.proposal, route, WAITING)):
        raise MovedOn(item)
    others = item.proposal.agenda_items.filter(is_removed=False).exclude(pk=item.pk) if item.proposal else ()
    for other in others:
        is_open = not has_outcome(other)
        if route_of(other) != route or not (is_open or _written(other.outcome) > _written(outcome)):
            continue
        if not is_open or other.meeting.status == MeetingStatus.CLOSED:
            raise MovedOn(item)
        remove_agenda_item(other, actor=actor, reason=reason)
        notify_secretariat(other, f"は、{item.meeting}の結果が取り消されたため、次第から削除されました。", actor)


def _written(outcome: Outcome) -> int:
    return int(outcome.history.latest("history_id").history_id)


def _moment(meeting: Meeting, typed: time | None, items: Sequence[AgendaItem] = ()) -> time | None:
    """The time of a result: as typed, else by the clock while the meeting runs, else when its items were begun.

    Raises TimeNeeded where only that last is known and the attendance varied since, DomainError.
    """
    if meeting.is_written:
        return None
    at = typed or clock_of(meeting)
    if at is None:
        at = max((item.begun_at for item in items if item.begun_at), default=None)
        if len(counts_since(meeting, at)) > 1:
            raise TimeNeeded
    _require_within(meeting, at)
    return at


def _could_be_put(meeting: Meeting, typed: time | None, items: Sequence[AgendaItem]) -> bool:
    """Whether the council itself resolved on 継続審議; else the items were merely carried over."""
    try:
        is_asked = any(item.block.kind != BlockKind.REPORT for item in items)
        return is_asked and has_quorum(meeting, _moment(meeting, typed, items))
    except TimeNeeded:
        return False


def _require_quorum(meeting: Meeting, at: time | None) -> None:
    if not has_quorum(meeting, at):
        who, what = ("期限内に回答した", "回答") if meeting.is_written else ("出席している", "出欠")
        raise DomainError(
            f"{who}委員が{members_present(meeting, at)}名で、定足数{quorum_needed(meeting)}名に足りません。"
            f"{what}を確認してから記録してください。定足数を欠く場合は、採決なしの継続審議とするか、流会とします。"
        )


def _require_within(meeting: Meeting, at: time | None) -> None:
    if at is None:
        return
    if (meeting.starts_at and at < meeting.starts_at) or (meeting.ends_at and at > meeting.ends_at):
        hours = "から".join(f"{one:%H:%M}" for one in (meeting.starts_at, meeting.ends_at) if one)
        raise DomainError(
            f"採決の時刻（{at:%H:%M}）が、会議の時間（{hours}）の外です。採決の時刻または会議の時間を訂正してください。"
        )


def _require_sense(vote: Vote) -> None:
    """What a vote says of itself: counted hands only where hands were raised, more for than against a majority."""
    favour, against = vote.in_favour, vote.against
    if vote.method == Method.NONE and (favour is not None or against is not None):
        raise DomainError("採決なしのときは、賛成・反対の数を入力できません。数えた場合は「挙手」を選択してください。")
    if favour is None:
        return
    if vote.present is not None and vote.misses_unanimity(vote.present):
        raise DomainError(
            f"出席{vote.present}名のうち賛成{favour}名は、全員一致ではありません（議長を除いて数えます）。{_RECOUNT}"
        )
    if vote.extent == Extent.MAJORITY and against is not None and favour <= against:
        raise DomainError(f"賛成{favour}名、反対{against}名は、賛成多数ではありません。{_RECOUNT}")
    if vote.extent == Extent.MINORITY and against is not None and favour >= against:
        raise DomainError(f"賛成{favour}名、反対{against}名は、賛成少数ではありません。{_RECOUNT}")


def _require_fitting(vote: Vote, result: str) -> None:
    """An approval follows from no minority, and 全員一致 from no refusal."""
    lost = vote.extent == Extent.MINORITY or (
        vote.in_favour is not None and vote.against is not None and vote.in_favour <= vote.against
    )
    if result in APPROVALS and lost:
        raise DomainError(
            f"賛成が少数のため、結果を「{Result(result).label}」にはできません。結果か採決を修正してください。"
        )
    if result == Result.REJECTED and vote.extent == Extent.UNANIMOUS:
        raise DomainError("全員一致で賛成した議題を、不承認にはできません。結果か採決を修正してください。")


def _settle(draft: Outcome, actor: Actor, action: str, *, settled_before: bool = False, **more: object) -> Outcome:
    """Carry the unsaved outcome out on its proposal, and store it."""
    item = draft.item
    moved_file = _carry_out(draft, actor, settled_before=settled_before)
    values = {name: getattr(draft, name) for name in ("result", "phrase", "conditions", "opinion", "decided_on")}
    outcome = write_outcome(item, moved_file=moved_file, actor=actor, action=action, **values, **more)
    if item.proposal is not None:
        sync_proposal_with_agenda(item.proposal, actor=actor, action=action, reason=outcome.phrase)
        if outcome.opinion:
            said = f"。{SEE_MEETING_PAGE}" if item.is_closed else f"：{outcome.opinion}"
            words = f"に、{item.meeting}で意見が付されました"
            tell_department(item.proposal, mailable(words + said, in_mail=f"{words}。"), actor=actor)
    if not settled_before:
        notify_result(outcome, actor)
    return outcome


def _carry_out(outcome: Outcome, actor: Actor, *, settled_before: bool) -> bool:
    """What the outcome means for the file; False for none, or one settled before the meeting was entered here."""
    item, result, route = outcome.item, outcome.result, route_of(outcome.item)
    if item.lacks_number and result not in NO_DECISION:
        raise DomainError(f"「{item}」に諮問番号がありません。次第で付番してください。")
    if item.proposal is None:
        return False
    proposal = lock_proposal(item.proposal)
    if item.point:
        return point_results.apply_point_result(outcome, proposal, actor)
    if result == Result.WITHDRAWN:
        if _has(proposal, route, [*WAITING, *RESULTS]):
            raise DomainError(f"案件「{proposal}」は、取り下げられていません。先に案件のページで取り下げてください。")
        return False
    if not _has(proposal, route, WAITING):
        if not settled_before and not _says_so(proposal, outcome):
            raise DomainError(
                f"案件「{proposal}」は、審議会の結果を待っていません（{proposal.get_status_display()}）。"
                "案件のページで、記録済みの結果を確認してください。"
            )
        return False
    _move(outcome, proposal, actor)
    return True


def _move(outcome: Outcome, proposal: Proposal, actor: Actor) -> None:
    item, day = outcome.item, outcome.decided_on
    if outcome.result == Result.REPORTED:
        report_proposal(proposal, on=day, conditions=outcome.conditions, actor=actor)
    elif outcome.result == Result.CONTINUED and route_of(item) == Route.REPORT:
        tell_department(proposal, f"の報告は、{item.meeting}から次回の会議に持ち越されました。", actor=actor)
    elif outcome.result == Result.CONTINUED:
        words = f"は、{item.meeting}で継続審議となりました。修正する場合は、案件の「修正を開始」を押してください。"
        tell_department(proposal, words, actor=actor)
    elif outcome.result == Result.REJECTED:
        number = str(item.consultation.number)
        reject_proposal(proposal, council_date=day, consultation_number=number, reason=outcome.phrase, actor=actor)
    else:
        number = str(item.consultation.number)
        decide_proposal(
            proposal, council_date=day, consultation_number=number, conditions=outcome.conditions, actor=actor
        )


def _says_so(proposal: Proposal, outcome: Outcome) -> bool:
    """Whether the file was settled with this very result before the meeting was entered here."""
    conditions = conditions_of(proposal, route_of(outcome.item))
    if outcome.result == Result.CONTINUED or outcome.conditions.split() != conditions.split():
        return False
    if outcome.result == Result.REPORTED:
        return any(record.reported_on == outcome.decided_on for record in proposal.records())
    expected = Status.REJECTED if outcome.result == Result.REJECTED else Status.DECIDED
    number = str(outcome.item.consultation.number)
    brackets = (
        [getattr(record, name) for name in bracket_of(record)]
        for record in proposal.records()
        if record.status == expected
    )
    return any(its == number and day.start <= outcome.decided_on <= day.end for day, its in brackets if day)


def _has(proposal: Proposal, route: str, states: Sequence[str]) -> bool:
    return any(record.status in states and record.route == route for record in proposal.records())
