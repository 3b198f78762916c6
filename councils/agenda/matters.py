"""Agenda matters other than proposals, such as an assessment to review or an issued paper to report.

Another app declares a `Matter` in its `agenda_matters.py`.
"""

from datetime import date, timedelta
from functools import cache
from typing import Any, ClassVar

from django.db.models import Exists, Model, OuterRef, Q, QuerySet, Subquery
from django.utils.module_loading import autodiscover_modules
from django.utils.text import Truncator

from councils.agenda.presenter_matching import PresenterMatcher
from councils.agenda.presenters import MAX_LENGTH, SEPARATOR, build_presenters
from councils.follow_ups.services import ToldTooEarly, reopen_followup, report_followup
from councils.models import (
    AgendaItem,
    BlockKind,
    FollowUp,
    FollowUpStatus,
    Meeting,
    MeetingPaper,
    MeetingStatus,
    Outcome,
    Presenter,
    Subject,
)
from councils.models.votes import APPROVALS, Result
from incidents.models import IncidentStatus, Statement, StatementKind
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.files.kinds import FileType
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import features
from oversight.assessments import procedure
from oversight.assessments.services.assessing import take_back_review, take_review
from oversight.audits.models import AuditPaper

# How long after its issue a paper is suggested for an agenda. A council may meet only once a year.
SUGGESTED_FOR = timedelta(days=550)
AHEAD = [MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN]
_ON_AGENDA = AgendaItem.objects.filter(is_removed=False).exclude(meeting__status=MeetingStatus.CANCELLED).order_by()


class Matter:
    """Base class for something other than a proposal that can go on a meeting's agenda. It wraps one model row.

    By default the row is an issued paper, which is reported once.
    """

    code: ClassVar[str]
    page: ClassVar[str]  # a URL name, by which to check that its feature is switched on
    subject, block = Subject.FREE, BlockKind.REPORT
    is_paper = True  # if False, the row's own state says whether it is still pending
    is_paper_ready = True
    text = ""  # the text of its meeting paper (資料), if it has no PDF

    row: Any

    def __init__(self, row: Model) -> None:
        self.row, self.key = row, f"{self.code}-{row.pk}"

    def __str__(self) -> str:
        return str(self.row)

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        """Return the rows of this kind that a meeting can take, whether or not they are on an agenda already."""
        raise NotImplementedError

    @classmethod
    def offered(cls, day: date, *, also_listed: bool) -> list[Matter]:
        """Return the matters of this kind that are waiting to be put on a meeting's agenda.

        One that is on an agenda is left out until it has a result, and an issued paper returns only if it was deferred.
        With `also_listed`, all are returned.
        """
        items = _ON_AGENDA.filter(matter_kind=cls.code, matter_row=OuterRef("pk"))
        is_over = Q(outcome__is_undone=False)
        if cls.is_paper:
            is_over &= Q(outcome__result=Result.CONTINUED)
        rows = cls.rows(day)
        if not also_listed:
            rows = rows.filter(~Exists(items.exclude(is_over)))
        if cls.is_paper and not also_listed:
            # A manually entered item that is deferred carries its papers over with it.
            holders = _ON_AGENDA.filter(Q(matter_kind="") | ~is_over)
            papers = MeetingPaper.objects.filter(is_removed=False, item__in=holders).order_by()
            rows = rows.filter(~cls.is_among(papers, day))
        return [cls(row) for row in rows.annotate(was_listed=Exists(items)).order_by("pk")]

    @classmethod
    def is_among(cls, papers: QuerySet[MeetingPaper], day: date) -> Q:
        """Return a filter for the rows whose PDF is one of the meeting `papers`, under any agenda item."""
        return Q(Exists(papers.filter(file__digest=OuterRef("file__digest"))))

    @property
    def file_name(self) -> str:
        return f"{str(self)[:80]}.pdf"

    @property
    def since(self) -> date:
        """The date from which the matter can be reported: by default its paper's issue date."""
        issued_on: date = self.row.issued_on
        return issued_on

    @property
    def keys(self) -> list[str]:
        """The keys of the things that this report to the council lists, which its agenda item stores.

        Empty by default.
        """
        return []

    def is_for(self, meeting: Meeting) -> bool:
        """Return whether the meeting's body is the one that should hear this matter."""
        return True

    def is_task(self, last_met_on: date) -> bool:
        """Return whether the secretariat gets a task to put this matter on an agenda."""
        return self.is_paper and (self.row.was_listed or self.since >= last_met_on)

    def item(self) -> dict[str, Any]:
        """Return the field values for the matter's agenda item (議題)."""
        return {"title": f"{self}について"}

    def presenters(self, day: date) -> list[Presenter]:
        """Return who presents this agenda matter on `day`: by default the privacy office, as this municipality names
        it.
        """
        return PresenterMatcher().match(localize("情報公開課"), day, is_closed=False)

    def pdf(self, day: date) -> bytes | None:
        """Return the PDF of the matter's meeting paper (資料), or None if it has none."""
        return content_of(self.row.file)

    @property
    def date_rule(self) -> str:
        """A sentence that says which meeting dates can take the matter, or "" if any can."""
        return ""

    def require_fitting(self, meeting: Meeting) -> None:
        """Raise DomainError if the meeting cannot take this matter, for example because it is too early."""

    def settle(self, outcome: Outcome, actor: Actor) -> None:
        """Update the matter's row after a meeting has approved or heard it. Does nothing by default."""

    def unsettle(self, outcome: Outcome, actor: Actor) -> None:
        """Reverse `settle` after the meeting's outcome was undone. Does nothing by default."""


KINDS: dict[str, type[Matter]] = {}


def register(kind: type[Matter]) -> type[Matter]:
    """Register a Matter subclass under its `code`. Use as a class decorator."""
    KINDS[kind.code] = kind
    return kind


@register
class AssessmentReview(Matter):
    code, page, is_paper = "assessment", "assessed_work_list", False
    subject, block = Subject.ASSESSMENT, BlockKind.CONSULTATION

    def __str__(self) -> str:
        return f"{self.row.work}の{self.row.get_level_display()}評価書"

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        return procedure.to_review(day).select_related("work")

    def item(self) -> dict[str, Any]:
        return {"title": f"{self}の第三者点検について"}

    def presenters(self, day: date) -> list[Presenter]:
        shares = list(self.row.work.departments.standing().select_related("department"))
        unlisted = SEPARATOR.join(share.name for share in shares if share.department is None)
        return build_presenters([share.department for share in shares if share.department], unlisted[:MAX_LENGTH], day)

    def pdf(self, day: date) -> bytes | None:
        sheet = self.row.sheets.standing().filter(level=self.row.level, file__type=FileType.PDF).last()
        return content_of(sheet.file) if sheet else None

    @property
    def date_rule(self) -> str:
        last = self.row.heard_until
        return f"第三者点検は、意見聴取の末日（{format_date(last)}）より後の会議に諮ってください。" if last else ""

    def require_fitting(self, meeting: Meeting) -> None:
        if (last := self.row.heard_until) and meeting.held_on <= last:
            raise DomainError(self.date_rule)

    def settle(self, outcome: Outcome, actor: Actor) -> None:
        opinions = "\n".join(filter(None, [outcome.phrase, outcome.conditions, outcome.opinion]))
        take_review(self.row, on=outcome.decided_on, body=outcome.item.meeting.body.name, said=opinions, actor=actor)

    def unsettle(self, outcome: Outcome, actor: Actor) -> None:
        if (self.row.reviewed_on, self.row.review_body) == (outcome.decided_on, outcome.item.meeting.body.name):
            take_back_review(self.row, reason=outcome.undone_reason, actor=actor)


def unreplaced(issued: QuerySet) -> QuerySet:
    """Filter issued papers to those that have a PDF and have not been replaced by a correction (訂正)."""
    replaced = Dispatch.objects.filter(kind=issued.model.PAPER_KIND, status=Status.REPLACED).values("row")
    return issued.filter(file__isnull=False).exclude(pk__in=replaced)


def _in_force(issued: QuerySet, day: date) -> QuerySet:
    return unreplaced(issued).filter(issued_on__gte=day - SUGGESTED_FOR)


@register
class AuditReport(Matter):
    code, page, subject = "audit", "audit_list", Subject.AUDIT

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        return _in_force(AuditPaper.objects.issued(), day)

    def item(self) -> dict[str, Any]:
        return super().item() | {"title": str(self)}


@register
class IncidentReport(Matter):
    code, page, subject = "incident", "incident_list", Subject.INCIDENT

    def __str__(self) -> str:
        return f"事故{self.row.incident.receipt_number}の報告書"

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        """Return the recently issued incident reports for the council.

        Reports whose incident was cancelled, or is itself on an agenda, are left out.
        """
        rows = _in_force(Statement.objects.issued(), day).exclude(incident__status=IncidentStatus.CANCELLED)
        listed = _ON_AGENDA.filter(incident=OuterRef("incident"), matter_kind="")
        return rows.filter(~Exists(listed), kind=StatementKind.COUNCIL_REPORT).select_related("incident")

    def item(self) -> dict[str, Any]:
        case = self.row.incident
        return {"title": f"個人情報に係る事故（{case.kind}）について", "incident": case}

    def presenters(self, day: date) -> list[Presenter]:
        department = self.row.incident.department
        return build_presenters([department], "", day) if department else []


@register
class FollowUpAnswer(Matter):
    code, page, subject, is_paper = "follow-up", "followup_list", Subject.FOLLOW_UP, False

    def __str__(self) -> str:
        return f"要対応事項「{Truncator(' '.join(self.row.task.split())).chars(60)}」への回答"

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        return FollowUp.objects.filter(status=FollowUpStatus.ANSWERED)

    @property
    def text(self) -> str:  # type: ignore[override]
        return f"１　要対応事項\n{self.row.task}\n２　回答\n{self.row.answer}"

    def item(self) -> dict[str, Any]:
        """Return the agenda item's values for the answer to a follow-up.

        A question raised in closed session is answered in closed session, under a title that does not quote it.
        """
        values = super().item()
        item = self.row.utterance.item if self.row.utterance else self.row.item
        for source in (item, self.row.meeting):
            if source is not None and not source.is_public:
                title = f"{self.row.meeting}の要対応事項への回答について"
                return values | {"title": title, "is_public": False, "closed_ground": source.closed_ground}
        return values

    def presenters(self, day: date) -> list[Presenter]:
        return build_presenters([self.row.department], "", day) if self.row.department else super().presenters(day)

    def pdf(self, day: date) -> None:
        return None

    def require_fitting(self, meeting: Meeting) -> None:
        if meeting.held_on <= self.row.meeting.held_on:
            raise ToldTooEarly(self.row)

    def settle(self, outcome: Outcome, actor: Actor) -> None:
        if self.row.status == FollowUpStatus.ANSWERED:
            report_followup(self.row, meeting=outcome.item.meeting, actor=actor)

    def unsettle(self, outcome: Outcome, actor: Actor) -> None:
        if self.row.reported_at_id == outcome.item.meeting_id:
            reopen_followup(self.row, reason=outcome.undone_reason, actor=actor)


@cache
def _kinds() -> dict[str, type[Matter]]:
    autodiscover_modules("agenda_matters")
    return KINDS


def open_items(code: str, row: int | OuterRef) -> QuerySet[AgendaItem]:
    """Return the matter's agenda items that have no outcome yet, except those removed or of a cancelled meeting."""
    return _ON_AGENDA.filter(matter_kind=code, matter_row=row).exclude(outcome__is_undone=False)


def pending_matters(day: date, *, also_listed: bool = False) -> list[Matter]:
    """Return the matters of all enabled kinds that are waiting to be put on a meeting's agenda.

    With `also_listed`, those already on an agenda are included.
    """
    found: list[Matter] = []
    for kind in (one for one in _kinds().values() if features.is_on(one.page)):
        found += kind.offered(day, also_listed=also_listed)
    return found


def pending_matters_for(meeting: Meeting, day: date) -> list[Matter]:
    """Return the pending matters that this meeting's body should hear."""
    return [matter for matter in pending_matters(day) if matter.is_for(meeting)]


def apply_outcome_to_matter(outcome: Outcome, actor: Actor) -> None:
    """Call `settle` on the agenda item's Matter once it is approved or reported, or `unsettle` if that is undone.

    Does nothing for other results, or for an item without a Matter.
    """
    item = outcome.item
    if not item.matter_kind or outcome.result not in (*APPROVALS, Result.REPORTED):
        return
    kind = _kinds()[item.matter_kind]
    if row := kind.rows(outcome.decided_on).model._default_manager.filter(pk=item.matter_row).first():
        (kind(row).unsettle if outcome.is_undone else kind(row).settle)(outcome, actor)


def review_meetings() -> dict[str, Any]:
    """Return annotations for privacy impact assessments on the council meeting at which each is to be reviewed.

    `review_meeting` and `review_day` are that meeting and its date. `last_meeting_day` is the date of the last upcoming
    meeting.
    """
    later = Meeting.objects.filter(status__in=AHEAD)
    items = open_items(AssessmentReview.code, OuterRef("pk"))
    return {
        "review_meeting": Subquery(items.values("meeting")[:1]),
        "review_day": Subquery(items.values("meeting__held_on")[:1]),
        "last_meeting_day": Subquery(later.order_by("-held_on").values("held_on")[:1]),
    }
