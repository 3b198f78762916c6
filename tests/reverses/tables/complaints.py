"""苦情."""

from complaints import services
from complaints.models import Result
from tests.complaints.factories import complaint
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.ward import DAY

NOTED = {"ComplaintNote gained *": "a reason may name a person, so it is an encrypted note and not in the trail"}


@start(on=DAY)
def nothing(w):
    pass


@start(nothing)
def received(w):
    w.complaint = complaint(received_on=DAY)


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
        "cancel_complaint",
        received,
        lambda w: services.cancel_complaint(w.complaint, reason=REASON, on=DAY, actor=w.office),
        reopen,
        stays=NOTED,
    ),
]
