"""開示等請求, from the referral to the end, with its letters and its appeals."""

from datetime import timedelta

from disclosures.appeals.services import course, hearing, parties, public_notices, reversals
from disclosures.appeals.services.parties import Person
from disclosures.cases.services import closing, receiving
from disclosures.cases.services.entries import remove_row
from disclosures.deadlines.services import corrections, extending
from disclosures.decisions.services import deciding, referring, revisions
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import Recipient
from disclosures.execution.services import applications, payments, recipients, returns, third_parties
from disclosures.kinds import RequestKind
from disclosures.letters.services.drafts import drop_letter
from disclosures.models import EventKind, OutcomeKind, Proves, Ruling
from disclosures.requesters.services import deaths, notes, representation
from disclosures.requesters.services.people import Proof
from nerima_core.dispatches.services.after_issue import record_return, record_sending, revoke_return, revoke_sending
from tests.disclosures import letters, steps
from tests.disclosures.factories import proof_kind, received, requester_kind, terms
from tests.dispatches.desk import dispatch_of
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.remains import returned
from tests.reverses.ward import DAY

RECEIVED_ON, YESTERDAY, DUE = (DAY + timedelta(days=days) for days in (-10, -1, 14))
ENCRYPTED_ANEW = "the same words have another ciphertext each time"
APPELLANT = {"AppealParty gained * role=appellant": "a part of the removed appeal, which is shown only with it"}
NEW_OUTCOME = {"Document.outcome_id: *": "the second outcome is a row of its own"}


def remove(row, action, w):
    remove_row(row, action=action, reason=REASON, actor=w.office)


@start(on=DAY)
def opened(w):
    """By a representative, who can lose the authority."""
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    w.case = received(RECEIVED_ON, values=agent, person={"principal_name": "本人"}, proofs=proofs)


def note(w, kind="call"):
    return notes.add_case_note(w.case, kind=kind, happened_on=DAY, text="本人に電話した。", on=DAY, actor=w.office)


def refer(w):
    return steps.asked(w.case, w.department, due_on=DUE, on=DAY, actor=w.office)[0]


@start(opened)
def referred(w):
    w.referral, w.withheld = refer(w), steps.name_withheld()
    note(w, "confirmed")


def answer(w):
    steps.answered(w.referral, Found(steps.TITLE, 3, [w.withheld]), on=DAY, actor=w.clerk)


@start(referred)
def answered(w):
    answer(w)


def decide(w, kind=OutcomeKind.PARTIAL):
    return steps.decided(w.case, kind, decided_on=YESTERDAY, on=DAY, actor=w.office)


def remove_outcome(w):
    deciding.remove_outcome(w.result, reason=REASON, actor=w.office)


@start(answered)
def decided(w):
    w.outcome = decide(w)


@start(decided)
def letter_issued(w):
    letter = letters.edited(letters.drafted(w.case, paper_day=DAY))
    given = {"harmless": "題名の一部であるため。"}
    w.dispatch = dispatch_of(letters.issue_letter(letter, lock=letter.lock, on=DAY, actor=w.office, **given))


@start(letter_issued)
def letter_sent(w):
    record_sending(w.dispatch, sent_on=DAY, way="letter", on=DAY, actor=w.office)


@start(decided)
def notified(w):
    deciding.notify_outcome(w.outcome, notified_on=YESTERDAY, on=DAY, actor=w.office)


def execute(w, **given):
    return steps.executed(w.outcome, on=DAY, actor=w.office, **given)


@start(notified)
def executed(w):
    execute(w, paid_on=DAY)


def apply(w):
    given = {"method": "sending", "applied_on": DAY, "postage": 110, "copy_cost": 30}
    return applications.record_application(w.outcome, on=DAY, actor=w.office, **given)


def pay(w):
    return steps.paid(w.outcome, 140, DAY, actor=w.office)


@start(notified)
def paid(w):
    apply(w)
    pay(w)


@start(notified)
def unpaid(w):
    steps.executed(w.outcome, on=DAY, fee=140)


@start(paid)
def posted(w):
    w.execution = steps.executed(w.outcome, on=DAY, method="sending", fee=140)
    closing.close_request(w.case, retention_years=5, on=DAY, actor=w.office)


def take_return(w):
    return returns.record_copy_return(w.execution, returned_on=DAY, on=DAY, actor=w.office)


def file_appeal(w):
    return course.file_appeal(w.outcome, filed_on=YESTERDAY, claim="全部の開示を求める。", on=DAY, actor=w.office)


@start(notified)
def appealed(w):
    w.appeal = file_appeal(w)


def order(w, day=DAY):
    given = {"kind": EventKind.ORDER, "happened_on": day, "due_on": DUE, "note": "理由を記載してください。"}
    return hearing.record_appeal_event(w.appeal, on=DAY, actor=w.office, **given)


@start(appealed)
def order_told(w):
    order(w, YESTERDAY)
    parties.notify_party(w.case.appeal_parties.get(), days={"order_told_on": YESTERDAY}, on=DAY, actor=w.office)


@start(notified)
def contested(w):
    given = {"filed_on": YESTERDAY, "claim": "", "appellant": Person(name="架空法人")}
    w.appeal = course.file_appeal(w.outcome, on=DAY, actor=w.office, **given)


def stay(w):
    return hearing.stay_disclosure(w.appeal, happened_on=DAY, on=DAY, actor=w.office)


@start(contested)
def stayed(w):
    stay(w)


@start(contested)
def stay_asked(w):
    hearing.record_appeal_event(w.appeal, kind=EventKind.STAY_ASKED, happened_on=DAY, on=DAY, actor=w.office)


@start(appealed)
def dismissed(w):
    course.rule_appeal(w.appeal, ruled_on=DAY, ruling=Ruling.INADMISSIBLE, on=DAY, actor=w.office)


def remove_event(w):
    hearing.remove_appeal_event(w.result, reason=REASON, actor=w.office)


@start(opened)
def extended(w):
    given = {"extended_on": YESTERDAY, "extension_days": 14, "extension_reason": "確認のため", "sends_later": False}
    w.case = extending.extend_request(w.case, lock=w.case.lock, on=DAY, actor=w.office, **given)


def extend_again(w):
    w.case.refresh_from_db()
    given = {"extended_on": DAY, "days": 16, "reason": "追加の文書のため", "sends_later": False}
    extending.extend_again(w.case, lock=w.case.lock, on=DAY, actor=w.office, **given)


@start(appealed)
def advised(w):
    course.consult_appeal(w.appeal, consulted_on=DAY, number="1", on=DAY, actor=w.office)
    course.report_appeal(w.appeal, reported_on=DAY, on=DAY, actor=w.office)


@start(opened)
def corrected(w):
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    w.case = received(RECEIVED_ON, kind=RequestKind.CORRECTION, values={"disclosed_on": RECEIVED_ON})
    steps.answered(refer(w), on=DAY)
    decide(w, OutcomeKind.ACCEPTED)


def take_back_extension(w):
    extending.take_back_extension(w.case, reason=REASON, actor=w.office)


def strike(w):
    receiving.strike_out_request(vars(w).pop("result"), reason=REASON, on=DAY, actor=w.office)


PAIRS = [
    Pair("receive_request", opened, lambda w: received(RECEIVED_ON, actor=w.office), strike),
    Pair(
        "repeat_request",
        opened,
        lambda w: received(RECEIVED_ON, actor=w.office, same_as=w.case),
        strike,
        logged_as={"repeat_request": "receive_request"},
    ),
    Pair(
        "refer_request",
        opened,
        refer,
        lambda w: referring.remove_referral(w.result, reason=REASON, on=DAY, actor=w.office),
    ),
    Pair(
        "ask_request_correction",
        opened,
        lambda w: corrections.ask_request_correction(
            w.case,
            text="年度を記載してください。",
            asked_on=YESTERDAY,
            due_on=DUE,
            sends_later=False,
            on=DAY,
            actor=w.office,
        ),
        lambda w: corrections.take_back_request_correction(w.result, reason=REASON, actor=w.office),
        stays_again={"RequestCorrection * text=* asked_on=2026-03-01 due_on=2026-03-16": ENCRYPTED_ANEW},
    ),
    Pair(
        "extend_request",
        opened,
        lambda w: extending.extend_request(
            w.case,
            extended_on=DAY,
            extension_reason="確認に時間を要する。",
            lock=w.case.lock,
            extension_days=30,
            sends_later=False,
            on=DAY,
            actor=w.office,
        ),
        take_back_extension,
    ),
    Pair(
        "notify_mass",
        opened,
        lambda w: extending.notify_mass(
            w.case,
            mass_notified_on=DAY,
            rest_by=DAY + timedelta(days=120),
            mass_reason="著しく大量である。",
            lock=w.case.lock,
            sends_later=False,
            on=DAY,
            actor=w.office,
        ),
        take_back_extension,
    ),
    Pair(
        "ask_third_party",
        opened,
        lambda w: third_parties.ask_third_party(
            w.case,
            document=None,
            name="架空　次郎",
            address="",
            asked_on=DAY,
            due_on=DUE,
            sends_later=False,
            on=DAY,
            actor=w.office,
        ),
        lambda w: remove(w.result, "remove_third_party", w),
        stays_again={"ThirdParty * name=* asked_on=2026-03-02 due_on=2026-03-16": ENCRYPTED_ANEW},
    ),
    Pair(
        "file_inaction_appeal",
        opened,
        lambda w: course.file_inaction_appeal(w.case, filed_on=DAY, claim="決定を求める。", on=DAY, actor=w.office),
        lambda w: remove(w.result, "remove_appeal", w),
        stays=APPELLANT,
    ),
    Pair(
        "withdraw_request",
        referred,
        lambda w: deciding.withdraw_request(w.case, withdrawn_on=DAY, on=DAY, actor=w.office),
        remove_outcome,
    ),
    Pair(
        "answer_referral",
        referred,
        answer,
        lambda w: referring.return_referral(w.referral, reason=REASON, due_on=DUE, on=DAY, actor=w.office),
        stays=returned("Referral.return_reason: '' -> *", "task referrals of *.state: * -> '差戻し'")
        | dict.fromkeys(
            ["Document gained *", "Withholding gained *", "Referral.answered_documents: *"],
            "the answer stays in the form, to be corrected",
        ),
    ),
    Pair(
        "report_authority_loss",
        answered,
        lambda w: representation.report_authority_loss(w.case, reported_on=DAY, on=DAY, actor=w.office),
        lambda w: representation.revoke_authority_loss(w.case, reason=REASON, actor=w.office),
        stays_again=NEW_OUTCOME | {"Outcome * kind=withdrawn decided_on=2026-03-02 reason=*": ENCRYPTED_ANEW},
    ),
    Pair(
        "record_death",
        answered,
        lambda w: deaths.record_death(w.case, death_known_on=DAY, on=DAY, actor=w.office),
        lambda w: deaths.revoke_death(w.case, reason=REASON, actor=w.office),
        stays_again=NEW_OUTCOME,
    ),
    Pair("decide_request", answered, decide, remove_outcome, stays_again=NEW_OUTCOME),
    Pair(
        "revise_outcome",
        notified,
        lambda w: revisions.revise_outcome(
            w.outcome, revision="change", revision_reason=REASON, on=DAY, actor=w.office
        ),
        lambda w: revisions.abandon_revision(w.outcome, reason=REASON, on=DAY, actor=w.office),
        stays_again={"Outcome.awaits_reason: *": ENCRYPTED_ANEW}
        | dict.fromkeys(
            ["Withholding lost *", "Withholding gained *"], "each revision keeps the parts in rows of its own"
        ),
    ),
    Pair(
        "draft_letter",
        decided,
        lambda w: letters.drafted(w.case, paper_day=DAY, actor=w.office),
        lambda w: drop_letter(w.result, actor=w.office),
        stays={
            "Letter gained status=dropped *": "nothing is deleted: the draft stays, marked as dropped",
            "Look gained *": "the drafter has seen the name, which the log of looks keeps",
        },
        stays_again=dict.fromkeys(
            ["Letter.status: 'draft' -> 'dropped'", "Letter gained status=draft *"],
            "a new draft, beside the dropped one",
        ),
    ),
    Pair(
        "record_sending",
        letter_issued,
        lambda w: record_sending(w.dispatch, sent_on=DAY, way="letter", on=DAY, actor=w.office),
        lambda w: revoke_sending(w.dispatch, reason=REASON, on=DAY, actor=w.office),
        stays=dict.fromkeys(
            ["Dispatch.reason: '' -> *", "Dispatch.sealed: '' -> *"],
            "the reason is encrypted in the row, and shown only once the paper is cancelled",
        ),
    ),
    Pair(
        "record_return",
        letter_sent,
        lambda w: record_return(w.dispatch, returned_on=DAY, on=DAY, actor=w.office),
        lambda w: revoke_return(w.dispatch, reason=REASON, on=DAY, actor=w.office),
        stays=dict.fromkeys(
            ["Dispatch.reason: '' -> *", "Dispatch.sealed: '' -> *"],
            "the reason is encrypted in the row, and shown only once the paper is cancelled",
        ),
    ),
    Pair("record_application", notified, apply, lambda w: remove(w.result, "remove_application", w)),
    Pair("record_payment", unpaid, pay, lambda w: payments.remove_payment(w.result, reason=REASON, actor=w.office)),
    Pair(
        "record_request_return",
        posted,
        take_return,
        lambda w: returns.revoke_copy_return(w.result, reason=REASON, actor=w.office),
    ),
    Pair(
        "execute_disclosure",
        notified,
        execute,
        lambda w: payments.remove_execution(w.result, reason=REASON, keeps_payment=False, actor=w.office),
        stays={"Handover gained * execution_id=*": "it is a line of its execution, and counts only with that"},
    ),
    Pair(
        "close_request",
        executed,
        lambda w: closing.close_request(w.case, retention_years=5, on=DAY, actor=w.office),
        lambda w: closing.reopen_request(w.case, reason=REASON, actor=w.office),
        stays={"DisclosureRequest.retention_years: None -> 5": "the form of the next closing proposes them"},
    ),
    Pair(
        "close_request",
        notified,
        lambda w: closing.close_request(w.case, retention_years=5, undelivered_reason=REASON, on=DAY, actor=w.office),
        lambda w: closing.reopen_request(w.case, reason=REASON, actor=w.office),
        stays={"DisclosureRequest.retention_years: None -> 5": "the form of the next closing proposes them"},
        stays_again={"Handover * reason=*": ENCRYPTED_ANEW},
    ),
    Pair(
        "file_appeal",
        notified,
        file_appeal,
        lambda w: remove(w.result, "remove_appeal", w),
        stays=APPELLANT,
        stays_again={"Appeal * filed_on=2026-03-01 claim=*": ENCRYPTED_ANEW},
    ),
    Pair(
        "join_appeal",
        appealed,
        lambda w: parties.join_appeal(
            w.appeal, person=Person(name="架空法人"), joined_on=DAY, opposes=True, on=DAY, actor=w.office
        ),
        lambda w: parties.remove_participant(w.result, reason=REASON, actor=w.office),
        stays_again={"AppealParty * role=participant name=* joined_on=2026-03-02 opposes=True": ENCRYPTED_ANEW},
    ),
    Pair(
        "record_appeal_event",
        order_told,
        order,
        lambda w: hearing.remove_appeal_event(w.result, reason=REASON, actor=w.office),
        stays_again={"AppealEvent * kind=order happened_on=2026-03-02 due_on=2026-03-16 note=*": ENCRYPTED_ANEW},
    ),
    Pair(
        "decide_stay",
        stay_asked,
        lambda w: hearing.decide_stay(w.appeal, is_granted=False, happened_on=DAY, note=REASON, on=DAY, actor=w.office),
        remove_event,
    ),
    Pair(
        "begin_public_notice",
        dismissed,
        lambda w: public_notices.begin_public_notice(
            w.appeal.parties.get(), happened_on=DAY, note=REASON, on=DAY, actor=w.office
        ),
        remove_event,
    ),
    Pair("stay_disclosure", contested, stay, remove_event),
    Pair(
        "lift_stay",
        stayed,
        lambda w: hearing.lift_stay(w.appeal, happened_on=DAY, on=DAY, actor=w.office),
        remove_event,
    ),
    Pair("extend_again", extended, extend_again, take_back_extension),
    Pair(
        "withdraw_appeal",
        appealed,
        lambda w: course.withdraw_appeal(w.appeal, ruled_on=DAY, on=DAY, actor=w.office),
        lambda w: reversals.undo_appeal_ruling(w.appeal, reason=REASON, actor=w.office),
    ),
    Pair(
        "rule_appeal",
        advised,
        lambda w: course.rule_appeal(w.appeal, ruled_on=DAY, ruling=Ruling.UPHELD, on=DAY, actor=w.office),
        lambda w: reversals.undo_appeal_ruling(w.appeal, reason=REASON, actor=w.office),
    ),
    Pair(
        "add_case_note",
        opened,
        note,
        lambda w: remove(w.result, "remove_case_note", w),
        stays_again={"CaseNote * text=*": ENCRYPTED_ANEW},
    ),
    Pair("record_own_wish", opened, lambda w: note(w, "confirmed"), lambda w: remove(w.result, "remove_case_note", w)),
    Pair(
        "list_recipients",
        corrected,
        lambda w: recipients.list_recipients(w.case, recipients=[Recipient("架空市長")], actor=w.office),
        lambda w: remove(w.case.recipient_notices.standing().get(), "remove_recipient", w),
    ),
]
