"""苦情."""

from oversight.complaints import services
from oversight.complaints.models import Result
from tests.complaints.factories import complaint
from tests.incidents.factories import IncidentKindFactory
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.tables.incidents import CANCELLED_INCIDENT, cancel_result, report_of
from tests.reverses.ward import DAY

NOTED = {"ComplaintNote gained *": "a reason may name a person, so it is an encrypted note and not in the trail"}


@start(on=DAY)
def nothing(w):
    pass


@start(nothing)
def received(w):
    w.complaint = complaint(received_on=DAY)


@start(nothing)
def leak(w):
    w.kind = IncidentKindFactory(name="誤送付")
    w.complaint = complaint(received_on=DAY, topic="security")


def reopen(w):
    services.reopen_complaint(w.complaint, reason=REASON, on=DAY, actor=w.office)


PAIRS = [
    Pair(
        "receive_complaint",
        nothing,
        lambda w: complaint(received_on=DAY),
        lambda w: services.cancel_complaint(w.result, reason=REASON, on=DAY, actor=w.office),
        stays=NOTED
        | dict.fromkeys(
            ["Complaint gained status=cancelled *", "list complaint_list gained 状態=取消し *"],
            "nothing is deleted: the complaint stays listed as 取消し",
        ),
    ),
    Pair(
        "add_complaint_note",
        received,
        lambda w: services.add_complaint_note(w.complaint, noted_on=DAY, text="電話した。", on=DAY, actor=w.office),
        lambda w: services.remove_complaint_note(w.complaint, note=w.result.pk, reason=REASON, on=DAY, actor=w.office),
        stays=NOTED,
        stays_again={
            "ComplaintNote lost * noted_on=2026-03-02 text=*": "the same words have another ciphertext each time"
        },
    ),
    Pair(
        "answer_complaint",
        received,
        lambda w: services.answer_complaint(
            w.complaint, closed_on=DAY, result=Result.EXPLAINED, answer="説明した。", on=DAY, actor=w.office
        ),
        reopen,
        stays=NOTED | {"Complaint.answer: '' -> *": "the form of the next answer begins with it"},
    ),
    Pair(
        "refer_complaint",
        received,
        lambda w: services.refer_complaint(
            w.complaint, department=w.department, text="案内が届いた。", due_on=DAY, on=DAY, actor=w.office
        ),
        lambda w: services.cancel_complaint_referral(w.result, reason=REASON, on=DAY, actor=w.office),
        stays=NOTED,
        stays_again={"ComplaintReferral * text=*": "the same words have another ciphertext each time"},
    ),
    Pair(
        "dismiss_complaint_leak",
        leak,
        lambda w: services.dismiss_complaint_leak(w.complaint, reason=REASON, on=DAY, actor=w.office),
        lambda w: services.undo_leak_dismissal(w.complaint, reason=REASON, on=DAY, actor=w.office),
        stays=NOTED,
    ),
    Pair(
        "report_complaint_incident",
        leak,
        lambda w: services.report_complaint_incident(w.complaint, **report_of(w) | {"actor": w.office}),
        cancel_result,
        stays=CANCELLED_INCIDENT
        | {
            "Complaint.incident_id: None -> *": "the incident can be restored; while it is cancelled, it does not count"
        },
    ),
    Pair(
        "cancel_complaint",
        received,
        lambda w: services.cancel_complaint(w.complaint, reason=REASON, on=DAY, actor=w.office),
        reopen,
        stays=NOTED,
    ),
]
