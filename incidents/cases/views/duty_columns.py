"""The incident list's columns on the report to the Commission and the notice to the persons concerned.

They read the recorded answers and what was sent. An incident whose duty nobody has judged is unconfirmed (未確認).
"""

from datetime import date

from django.db.models import Case, CharField, Exists, F, OuterRef, Q, Subquery, Value, When

from incidents.duties.standing import duties_of_all
from incidents.models import DutyAnswer, DutyReply, Incident, IncidentStatus, Reach, Statement, StatementKind, Telling
from incidents.models.statements import LEAK_REPORTS
from incidents.models.tellings import Audience
from nerima_core.common.breach_rules import REPORT_CRITERIA, Law
from nerima_core.common.request_cache import request_cached
from nerima_core.web.columns import UNKNOWN_LABEL, Column, ColumnKind, extra_column

_GROUP = "対応"
_WITHOUT_DUTY = {"before": "施行前", "cancelled": "対象外（取消し）", "unknown": UNKNOWN_LABEL}
_REPORT_LABELS = {
    "sent": "報告済",
    "voluntary": "任意で報告済",
    "noted": "報告・通知先に記録あり",
    "owed": "報告が必要（未報告）",
    "free": "報告不要",
} | _WITHOUT_DUTY
_NOTICE_LABELS = {
    "sent": "通知あり",
    "exempt": "通知の例外に該当",
    "owed": "通知が必要（未通知）",
    "free": "通知義務なし",
} | _WITHOUT_DUTY
_CANCELLED = Q(status=IncidentStatus.CANCELLED)
_FIRST_DAY = min(head.first for head in REPORT_CRITERIA).isoformat()
_KNOWN_BEFORE_THE_LAW = Q(noticed_on__end__gt="", noticed_on__end__lt=_FIRST_DAY) | Q(
    department_knew_on__end__gt="", department_knew_on__end__lt=_FIRST_DAY
)
_LAW_OF_HEAD = Case(
    *(When(head__in=[head.code for head in REPORT_CRITERIA if head.law == law], then=Value(law.value)) for law in Law)
)


def duty_columns(day: date) -> list[Column]:
    """Return the columns as of `day`. Their expressions are built only when a request uses them."""
    return [
        extra_column(
            "委員会への報告", lambda: _report_status(day), ColumnKind.CHOICE, choices=_REPORT_LABELS, group=_GROUP
        ),
        extra_column("委員会に報告した日", lambda: _first_report_day(day), ColumnKind.DATE, group=_GROUP),
        extra_column(
            "本人への通知", lambda: _notice_status(day), ColumnKind.CHOICE, choices=_NOTICE_LABELS, group=_GROUP
        ),
    ]


def _first_report_day(day: date) -> Subquery:
    reports = Statement.objects.as_of(day).filter(incident=OuterRef("pk"), kind__in=LEAK_REPORTS)
    return Subquery(reports.values_list(F("sending_day"))[:1])


def _report_status(day: date) -> Case:
    reports = Statement.objects.as_of(day).filter(kind__in=LEAK_REPORTS)
    own_reports = reports.filter(incident=OuterRef("pk"))
    answers = DutyAnswer.objects.filter(incident=OuterRef("pk"), answered_on__lte=day).annotate(law=_LAW_OF_HEAD)
    is_reported = Exists(reports.filter(incident=OuterRef("incident"), law=OuterRef("law")))
    # A leak of My Number data is reported even if no criterion applies.
    has_my_number = Q(incident__has_my_number=True, law=Law.MY_NUMBER) & ~Q(incident__is_encrypted=True)
    return _first_match(
        cancelled=_CANCELLED,
        owed=Exists(answers.filter(Q(reply=DutyReply.YES) | has_my_number, ~is_reported)),
        sent=Exists(own_reports.filter(is_voluntary=False)),
        voluntary=Exists(own_reports),
        noted=Exists(Telling.objects.as_of(day).filter(incident=OuterRef("pk"), is_commission=True)),
        free=_meets_no_criterion(day),
        before=_KNOWN_BEFORE_THE_LAW,
    )


def _notice_status(day: date) -> Case:
    notices = Statement.objects.as_of(day).filter(incident=OuterRef("pk"), kind=StatementKind.NOTICE)
    tellings = Telling.objects.in_use().filter(
        incident=OuterRef("pk"), audience=Audience.PERSONS, told_on__start__lte=day.isoformat()
    )
    return _first_match(
        cancelled=_CANCELLED,
        sent=Exists(notices) | Exists(tellings.exclude(reach=Reach.UNDELIVERED)),
        exempt=~Q(notice_exemption="") & ~Q(exemption_decided_on__gt=day),
        owed=Exists(DutyAnswer.objects.filter(incident=OuterRef("pk"), answered_on__lte=day, reply=DutyReply.YES)),
        free=_meets_no_criterion(day),
        before=_KNOWN_BEFORE_THE_LAW,
    )


def _meets_no_criterion(day: date) -> Q:
    """Return the condition that every criterion was denied. An incident cannot be closed with one unanswered."""
    return (_was_closed(day) & _has_only_denials(day)) | Q(pk__in=_judged_in_full(day))


def _was_closed(day: date) -> Q:
    return Q(status=IncidentStatus.CLOSED) & ~Q(ended_on__gt=day)


def _has_only_denials(day: date) -> Q:
    answers = DutyAnswer.objects.filter(incident=OuterRef("pk"), answered_on__lte=day)
    return Q(Exists(answers), ~Exists(answers.exclude(reply=DutyReply.NO)))


@request_cached
def _judged_in_full(day: date) -> list[int]:
    """Return the keys of the incidents under way on `day` for which every criterion that they are asked was denied."""
    incidents = list(Incident.objects.filter(~_was_closed(day), ~_CANCELLED, _has_only_denials(day)))
    judged = zip(incidents, duties_of_all(incidents, day), strict=True) if incidents else ()
    return [incident.pk for incident, duties in judged if duties.questions and not duties.undecided]


def _first_match(**conditions: object) -> Case:
    """Return an expression for the name of the first condition that holds."""
    cases = [When(condition, then=Value(name)) for name, condition in conditions.items()]
    return Case(*cases, default=Value("unknown"), output_field=CharField())
