"""Declares which council rows can be struck out (取消し) when registered by mistake, and what is deleted with them."""

from django.db.models import Model, Q

from councils import models
from councils.meetings.paper_kinds import Convocations, PublishedMinutes
from councils.minutes.sheets import CODE
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.files.models import KeptPaper
from nerima_core.history.related_objects import Relation
from nerima_core.organization.permissions.states import REJECTED, SETTLED
from nerima_core.organization.strike_outs import StrikeOut

_REMOVED = Q(is_removed=True)
_HAS_OUTCOME = Q(outcome__is_undone=False)
_APPOINTED = (
    "名称や期間の誤りは、管理者がマスタ管理で訂正できます。不要であれば、先に、委員のページで委嘱を取り消してください。"
)

BODY = StrikeOut(
    "strike_out_body",
    models.Body,
    "使用している審議体の名称や定めの誤りは、管理者がマスタ管理で訂正します。",
    ways_out={models.Member: _APPOINTED, models.Appointment: _APPOINTED},
    parts=[Relation(model, "body") for model in (models.BodyRule, models.OutcomePhrase, models.Term)],
)
TERM = StrikeOut(
    "strike_out_term",
    models.Term,
    "会議のある期の番号や期間の誤りは、管理者がマスタ管理で訂正します。",
    ways_out={models.Appointment: _APPOINTED},
)
# Merely being on a meeting's list does not put an appointment in use. An absence does once the meeting is over, because
# it counts toward the quorum.
_IS_OVER = Q(meeting__status=models.MeetingStatus.CLOSED)
_IS_UNRECORDED = Q(came=None, meeting__replies_due_on=None)  # nobody attends a meeting held in writing
_NOT_COUNTED = Q(replied_on=None) & (_IS_UNRECORDED | (Q(came=None) | Q(came=False)) & ~_IS_OVER)
APPOINTMENT = StrikeOut(
    "strike_out_appointment",
    models.Appointment,
    "出欠や議長の記録が誤りであれば、先に会議の「出欠」で未入力に戻してください。退任は、解嘱の日を入力します。",
    parts=[
        Relation(models.OfficeHolding, "appointment"),
        Relation(models.Attendance, "appointment", _NOT_COUNTED),
        Relation(models.Presence, "attendance", _REMOVED),
        Relation(models.Chairing, "attendance", _REMOVED),
    ],
    owners=[Relation(models.Appointment, "member")],
)


def _refusal_of_amendment(pk: int) -> str:
    if models.Amendment.objects.filter(pk=pk, stage=models.AmendmentStage.DRAFT).exists():
        return ""
    return "公布済のため、取り消せません。公布の登録が誤りであれば、先に公布の登録を取り消してください。"


AMENDMENT = StrikeOut(
    "strike_out_amendment",
    models.Amendment,
    "内容の誤りは、取り消さずに条例改正の編集で訂正してください。取り消せるのは、どの次第にもない条例改正です。",
    parts=[Relation(models.ComparedProvision, "amendment")],
    detached=[Relation(models.AgendaItem, "amendment", _REMOVED)],
    refusal=_refusal_of_amendment,
)


def _dispatches_of_dropped_letters(pk: int) -> list[Model]:
    letters = models.CouncilLetter.objects.filter(consultation=pk, status=Status.DROPPED)
    return list(Dispatch.objects.filter(kind=models.CouncilLetter.PAPER_KIND, row__in=letters.values("pk")))


CONSULTATION = StrikeOut(
    "strike_out_consultation",
    models.Consultation,
    "結果が誤りであれば、先に会議の進行の「訂正」で取り消してください。",
    detached=[Relation(models.AgendaItem, "consultation", ~_HAS_OUTCOME)],
    ways_out={
        models.CouncilLetter: "下書きは、先に取りやめてください。発出した後の番号の誤りは、諮問番号の訂正で改めます。"
        "取り下げられた諮問は、番号を残したまま議題を削除し、諮問書を取り消します。"
    },
    parts=[Relation(models.CouncilLetter, "consultation", Q(status=Status.DROPPED))],
    loose=_dispatches_of_dropped_letters,
)


def _refusal_of_meeting(pk: int) -> str:
    if not models.Minutes.objects.filter(meeting=pk, imported_from__isnull=False).exists():
        return "取り消せるのは、会議要録から取り込んだ会議だけです。開催しない会議は、中止してください。"
    if models.Minutes.history.filter(meeting=pk, status=models.MinutesStatus.PUBLISHED).exists():
        return "会議要録を公開したことがあるため、取り消せません。会議要録の訂正または公開の停止を行ってください。"
    return ""


def _imported_appointments(pk: int) -> list[Model]:
    """Return the appointments that the import of this meeting created and that no other meeting's attendance uses.

    They are recognised by having been created between the meeting and its minutes.
    """
    began = models.Meeting.history.filter(id=pk, history_type="+").values("history_date")[:1]
    ended = models.Minutes.history.filter(meeting=pk, history_type="+").values("history_date")[:1]
    added = models.Appointment.history.filter(history_type="+", history_date__gte=began, history_date__lte=ended)
    attended = models.Attendance.objects.values("appointment")
    seats = models.Appointment.objects.filter(pk__in=added.values("id")).filter(pk__in=attended.filter(meeting=pk))
    return list(seats.exclude(pk__in=attended.exclude(meeting=pk)))


def _papers_of_meeting(pk: int) -> list[Model]:
    minutes = models.Minutes.objects.filter(meeting=pk).values("pk")
    asked = Q(kind=PublishedMinutes.code, row__in=minutes) | Q(kind=Convocations.code, row=pk)
    kept = KeptPaper.objects.filter(sheet=CODE, row__in=minutes)
    return [*Dispatch.objects.filter(asked, status=Status.DRAFT), *kept]


# An import only links proposals that were already decided, but the meeting may have been used for others since.
_ONLY_LINKED = Q(proposal__status__in=[*SETTLED, REJECTED]) & ~(_HAS_OUTCOME & Q(outcome__moved_file=True))
IMPORTED_MEETING = StrikeOut(
    "strike_out_meeting",
    models.Meeting,
    "内容の誤りは、会議と会議要録の編集で訂正してください。",
    ways_out={
        models.AgendaItem: "案件の議題や持ち越した議題がある会議は、会議と会議要録の編集で訂正してください。",
        models.FollowUp: "先に、要対応事項の報告を取り消すか、対応不要としてください。",
    },
    parts=[
        *(
            Relation(model, "meeting")
            for model in (models.Attendance, models.Chairing, models.WardAttendee, models.AgendaBlock, models.Vote)
        ),
        Relation(models.Presence, "attendance"),
        Relation(models.OfficeHolding, "appointment"),
        Relation(models.AgendaItem, "meeting", Q(proposal=None) | _REMOVED | _ONLY_LINKED),
        Relation(models.Outcome, "item"),
        Relation(models.Presenter, "item"),
        Relation(models.MeetingPaper, "meeting"),
        Relation(models.MeetingAttachment, "paper"),
        Relation(models.Minutes, "meeting"),
        Relation(models.Utterance, "minutes"),
        Relation(models.FollowUp, "meeting", Q(status=models.FollowUpStatus.DROPPED)),
    ],
    owners=[Relation(models.AgendaItem, "consultation"), Relation(models.Appointment, "member")],
    loose=lambda pk: [*_papers_of_meeting(pk), *_imported_appointments(pk)],
    refusal=_refusal_of_meeting,
)
