"""審議会: meetings, their agenda and results, minutes and follow-ups."""

from datetime import date, time, timedelta

from councils.agenda import matters
from councils.agenda.services import agenda, carry_overs, consultation_points
from councils.agenda.services.matters import bring_matter
from councils.agenda.services.register_changes import report_register_changes
from councils.announcements.services import announce_meeting, withdraw_announcement
from councils.follow_ups import services as follow_ups
from councils.meetings.services import attendance, meeting_undos, meetings, outcomes
from councils.minutes.services import minutes, minutes_corrections, utterances
from councils.models import BlockKind, FollowUpKind, Meeting, Method, Result
from registry.records.register_changes.events import changes_for
from registry.records.register_changes.periods import Period
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.minutes import reworded
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.tables.proposals import accepted, to_be_reported
from tests.reverses.ward import DAY

NEXT_DAY = DAY + timedelta(days=30)
OPENS, ENDS = time(8), time(8, 30)

PRESENTER = {"Presenter gained * name=収納課": "it is a part of the removed item, and is read only through that"}


@start(accepted)
def term(w):
    w.term = TermFactory(body=w.body)
    for _ in range(3):
        AppointmentFactory(term=w.term)


def create_meeting(w, day=DAY):
    return meetings.create_meeting(body=w.body, term=w.term, held_on=day, starts_at=OPENS, actor=w.secretary)


@start(term)
def meeting(w):
    w.meeting = create_meeting(w)
    w.block = agenda.add_block(w.meeting, kind=BlockKind.REPORT, actor=w.secretary)


def put_on_agenda(w):
    return agenda.put_on_agenda(w.meeting, w.proposal, kind=BlockKind.CONSULTATION, actor=w.secretary)


def add_item(w):
    return agenda.add_item(w.block, title="制度について", actor=w.secretary)


def report_changes(w):
    changes = changes_for(w.secretary, Period(date(2000, 4, 1), DAY))
    values = {"title": "台帳の異動について", "changes": changes, "conditions": []}
    return report_register_changes(meeting=w.meeting, **values, actor=w.secretary)


def remove_item(w):
    agenda.remove_agenda_item(w.result, actor=w.secretary)


@start(meeting)
def with_agenda(w):
    w.item = put_on_agenda(w)
    agenda.give_number(w.item, actor=w.secretary)
    add_item(w)
    attendance.call_members(w.meeting, actor=w.secretary)


def open_meeting(w):
    meetings.open_meeting(w.meeting, actor=w.secretary)


opened = start(with_agenda)(open_meeting)


@start(opened)
def all_present(w):
    attendance.record_all_present(w.meeting, actor=w.secretary)


def close(w):
    meetings.close_meeting(w.meeting, starts_at=OPENS, ends_at=ENDS, observers=2, carry_over=True, actor=w.secretary)


def reopen(w):
    meeting_undos.reopen_meeting(w.meeting, reason=REASON, actor=w.secretary)


def undo_outcome(w):
    outcomes.undo_outcome(w.item.outcome, reason=REASON, actor=w.secretary)


closed = start(all_present)(close)


@start(closed)
def next_meeting(w):
    w.next_meeting = create_meeting(w, NEXT_DAY)
    agenda.add_block(w.next_meeting, kind=BlockKind.REPORT, actor=w.secretary)


@start(to_be_reported)
def filing_before_a_council(w):
    w.meeting = meeting_of(TermFactory(), held_on=DAY)
    w.item = agenda.put_on_agenda(w.meeting, w.proposal, kind=BlockKind.REPORT, actor=w.secretary)
    agenda.add_item(w.item.block, title="制度について", actor=w.secretary)


MEETINGS = [
    Pair(
        "consult_on_point",
        filing_before_a_council,
        lambda w: consultation_points.consult_on_point(w.item, point="保存期間", actor=w.secretary),
        lambda w: consultation_points.withdraw_point(w.item, reason=REASON, actor=w.secretary),
        stays={"AgendaItem.position: *": "it goes behind the other reports"},
        stays_again=dict.fromkeys(
            [
                "AgendaBlock * heading=諮問 *",
                "AgendaItem.block_id: *",
                "AgendaItem.consultation_id: *",
                "CouncilLetter * consultation_number=1 *",
                "Dispatch * kind=council-letter *",
            ],
            "the block, the 諮問 and its draft are made anew, under the same number",
        ),
    ),
    Pair(
        "create_meeting",
        term,
        create_meeting,
        lambda w: meetings.cancel_meeting(w.result, reason=REASON, actor=w.secretary),
        stays=dict.fromkeys(
            ["Meeting gained status=cancelled *", "list meeting_list gained 状態=中止 *"], "it stays listed as 中止"
        ),
    ),
    Pair(
        "report_register_changes",
        meeting,
        report_changes,
        remove_item,
        stays={"Presenter gained * name=情報公開課": "it is a part of the removed item, and is read only through that"},
        logged_as={"report_register_changes": "add_agenda_item"},
    ),
    Pair(
        "add_agenda_item",
        meeting,
        add_item,
        remove_item,
        stays_again={"AgendaItem * title=制度について *": "it comes behind the removed one"},
    ),
    Pair(
        "put_on_agenda",
        meeting,
        put_on_agenda,
        remove_item,
        stays={
            "AgendaBlock gained * heading=諮問 *": "the block made for the first 諮問 stays for the next",
            **PRESENTER,
        },
    ),
    Pair(
        "add_carried_items",
        next_meeting,
        lambda w: carry_overs.add_carried_items(w.next_meeting, actor=w.secretary)[0],
        remove_item,
    ),
    Pair(
        "announce_meeting",
        with_agenda,
        lambda w: announce_meeting(w.meeting, on=DAY, actor=w.secretary),
        lambda w: withdraw_announcement(w.meeting, reason=REASON, actor=w.secretary),
        stays={"Announcement gained *": "a withdrawn announcement stays on record"},
    ),
    Pair(
        "cancel_meeting",
        with_agenda,
        lambda w: meetings.cancel_meeting(w.meeting, reason=REASON, actor=w.secretary),
        lambda w: meeting_undos.undo_cancellation(w.meeting, reason=REASON, actor=w.secretary),
    ),
    Pair(
        "open_meeting",
        with_agenda,
        open_meeting,
        lambda w: meeting_undos.undo_opening(w.meeting, reason=REASON, actor=w.secretary),
    ),
    Pair("abandon_meeting", opened, lambda w: meetings.abandon_meeting(w.meeting, actor=w.secretary), reopen),
    Pair(
        "close_meeting",
        all_present,
        close,
        reopen,
        stays={"Meeting.observers: None -> 2": "those who listened were there; the meeting's form edits it"},
    ),
    Pair(
        "record_outcome",
        all_present,
        lambda w: outcomes.record_outcome(w.item, result=Result.CONTINUED, actor=w.secretary),
        undo_outcome,
    ),
    Pair(
        "run_meeting",
        all_present,
        lambda w: outcomes.settle_items(
            w.meeting,
            [w.item],
            result=Result.CONDITIONAL,
            conditions="見本の条件",
            method=Method.NONE,
            actor=w.secretary,
        ),
        undo_outcome,
        logged_as={"run_meeting": "record_outcome"},
    ),
]


@start(closed)
def minutes_drafted(w):
    w.minutes = minutes.begin_minutes(w.meeting, actor=w.secretary)
    utterances.add_utterance(w.minutes, speaker="委員", text="住所の話です。", actor=w.secretary)


def send(w):
    minutes.send_minutes(w.minutes, actor=w.secretary)


def settle(w):
    minutes.settle_minutes(w.minutes, reason="確認済みのため", actor=w.secretary)


def publish(w):
    minutes.publish_minutes(w.minutes, actor=w.secretary)


def give_back(w):
    minutes.return_minutes(w.minutes, reason=REASON, actor=w.secretary)


def unpublish(w):
    minutes_corrections.unpublish_minutes(w.minutes, reason=REASON, actor=w.secretary)


sent = start(minutes_drafted)(send)
settled = start(sent)(settle)
published = start(settled)(publish)

RETURNED = {"Minutes.return_reason: '' -> *": "a draft shows why it came back"}
KEPT_PAPER = {"KeptPaper gained sheet=minutes *": "each settling keeps its PDF"}
TAKEN_DOWN = RETURNED | KEPT_PAPER | {"MinutesCorrection gained status=offline *": "it holds what was public"}
MINUTES = [
    Pair("send_minutes", minutes_drafted, send, give_back, stays=RETURNED),
    Pair("settle_minutes", sent, settle, in_turn(give_back, send), stays=RETURNED | KEPT_PAPER),
    Pair(
        "publish_minutes",
        settled,
        publish,
        in_turn(unpublish, send, settle),
        stays=TAKEN_DOWN,
        stays_again={"MinutesCorrection gained status=abandoned *": "nothing was changed while they were offline"},
    ),
    Pair(
        "confirm_publication",
        settled,
        publish,
        in_turn(unpublish, send, settle),
        logged_as={"confirm_publication": "publish_minutes"},
        stays=TAKEN_DOWN,
    ),
    Pair(
        "correct_minutes",
        published,
        lambda w: reworded(minutes_corrections.correct_minutes(w.minutes, reason=REASON, actor=w.secretary)),
        lambda w: minutes_corrections.abandon_minutes_correction(w.minutes, reason=REASON, actor=w.secretary),
        stays={"MinutesCorrection gained status=abandoned *": "nothing is deleted; no page lists it"},
    ),
]


def create_followup(w):
    values = {"kind": FollowUpKind.REQUEST, "task": "件数を示す。", "department": w.department, "due_on": NEXT_DAY}
    w.followup = follow_ups.create_followup(w.meeting, **values, actor=w.secretary)


def drop_followup(w):
    follow_ups.drop_followup(w.followup, reason=REASON, actor=w.secretary)


def reopen_followup(w):
    follow_ups.reopen_followup(w.followup, reason=REASON, actor=w.secretary)


followup = start(next_meeting)(create_followup)


@start(followup)
def followup_answered(w):
    follow_ups.answer_followup(w.followup, answer="12件です。", lock=w.followup.lock, actor=w.clerk)


def bring_answer(w):
    (matter,) = matters.pending_matters(DAY)
    return bring_matter(Meeting.objects.get(held_on=NEXT_DAY), matter=matter, actor=w.secretary)


FOLLOW_UPS = [
    Pair(
        "bring_matter",
        followup_answered,
        bring_answer,
        remove_item,
        stays=PRESENTER,
        logged_as={"bring_matter": "add_agenda_item"},
    ),
    Pair(
        "create_followup",
        next_meeting,
        create_followup,
        drop_followup,
        stays=dict.fromkeys(
            ["FollowUp gained status=dropped *", "list followup_list gained 状態=対応不要 *"],
            "it stays listed as 対応不要",
        ),
    ),
    Pair("drop_followup", followup, drop_followup, reopen_followup),
    Pair(
        "report_followup",
        followup_answered,
        lambda w: follow_ups.report_followup(w.followup, meeting=w.next_meeting, actor=w.secretary),
        reopen_followup,
    ),
]
PAIRS = [*MEETINGS, *MINUTES, *FOLLOW_UPS]
