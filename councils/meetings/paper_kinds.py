"""The PaperKind classes for approving and issuing a convocation (開催通知) and publishing minutes."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from django.db.models import F, Model, Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from councils.agenda import sheets as agenda_sheet
from councils.agenda.changes import agenda_changes
from councils.agenda.services.agenda import refresh_agenda
from councils.meetings.services import convening
from councils.meetings.sheets import CODE as NOTICE_SHEET
from councils.meetings.sheets import notice_values, undated
from councils.minutes import editions
from councils.minutes import sheets as minutes_sheet
from councils.minutes.changes import minutes_changes
from councils.minutes.closed_item_leaks import require_no_closed_title
from councils.minutes.publication_warnings import cautions_of
from councils.minutes.services import minutes as minutes_services
from councils.models import Appointment, Convocation, Meeting, MeetingStatus, Minutes, Utterance
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind
from nerima_core.dispatches.layout_omissions import sheet_use
from nerima_core.dispatches.models import COUNCIL, HAS_LAPSED, Approval, Dispatch, Status, Way
from nerima_core.dispatches.services.locks import dispatch_for_draft, save
from nerima_core.history.fact_snapshots import ChangedFact, Fact
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing import sheets

_AHEAD = (MeetingStatus.PREPARING, MeetingStatus.CONVENED)
_ANNOUNCED_FIELDS = {
    "told_day": "held_on",
    "told_time": "starts_at",
    "told_place": "place",
    "told_replies_due_on": "replies_due_on",
}


def _fields(options: Options) -> dict[str, Any]:
    reply_by = options.get("reply_by")
    return {**options, "reply_by": date.fromisoformat(reply_by) if reply_by else None}


class Convocations(PaperKind):
    """The convocation (開催通知) as an outgoing document.

    It has no draft row: the Meeting serves as the draft, together with the options entered on the issue page.
    """

    code, label, model, desk = convening.PAPER_KIND, "開催通知", Meeting, COUNCIL
    has_harmless_title = True
    action, route, read_action = "convene_meeting", "view_meeting", "view_meeting"
    print_route = "print_convocation"
    ways = (Way.MAIL, Way.LETTER, Way.VISIT, Way.OTHER)
    subject_models = (Meeting,)
    blank_number_note = "空欄のときは、通知の年度内の連番を付けます。"

    def describe(self, row: Any, options: Options) -> Description:
        """Return the title, issuer, date and document number of the notice that convenes the meeting `row`.

        They are those of the issued notice if `row` is annotated with `issued_on`, and otherwise those of one issued
        today.
        """
        day = getattr(row, "issued_on", None)
        number = Convocation.objects.get(meeting=row).document_number if day else options.get("document_number", "")
        return Description(f"{row}の開催通知", organ_name(), day or timezone.localdate(), number)

    def with_typed_number(self) -> Q:
        return Q(kind=self.code, options__document_number__regex=".")

    def page(self, row: Any, options: Options) -> str:
        """Render a preview of the convocation, without the date and automatic number that are assigned on issue."""
        today, notice = timezone.localdate(), Convocation(**_fields(options))
        notice.document_number = notice.document_number or "（発出時に付番）"
        values = notice_values(notice, row, today, convening.replacement(row))
        return convening.render_notice(undated(values), today)

    def layout_use(self, row: Meeting, options: Options) -> LayoutUse | None:
        today = timezone.localdate()
        layout = sheets.layout_on(NOTICE_SHEET, today)
        if layout is None:
            return None
        return sheet_use(layout.as_mapping(), today, lambda: notice_values(Convocation(**_fields(options)), row, today))

    def facts(self, row: Meeting) -> list[Fact]:
        seats = Appointment.objects.as_of(row.held_on).filter(member__body=row.body_id).select_related("member")
        seats = seats.filter(Q(term=row.term_id) | Q(term=None)) if row.term_id else seats
        told = agenda_sheet.values(row)
        return [
            Fact("members", "宛先の委員", "、".join(sorted({str(one.member.named_on(row.held_on)) for one in seats}))),
            Fact("issuer", "発信者", signature(None, timezone.localdate())),
            Fact("when", "日時", f"{told['day']}{told['starts']}"),
            Fact("place", "場所", row.place),
            Fact("items", "議題", "\n".join(item["title"] for part in told["parts"] for item in part["items"])),
        ]

    def changes(self, row: Meeting, dispatch: Dispatch) -> list[ChangedFact]:
        return super().changes(row, dispatch) + agenda_changes(row) if row.status in _AHEAD else []

    def take_facts(self, row: Meeting, on: date, actor: Actor) -> None:
        refresh_agenda(row, actor=actor)
        dispatch = dispatch_for_draft(self, row)
        if dispatch.made_from and dispatch.options.get("issuer") == dispatch.made_from["issuer"][1]:
            dispatch.options["issuer"] = signature(None, on)
            save(dispatch, actor, "refresh_dispatch")

    def refresh_url(self, row: Model, dispatch: Dispatch) -> str:
        return super().refresh_url(row, dispatch) if dispatch.pk else reverse("refresh_agenda", args=[row.pk])

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        rules.require(actor, self.action, row)
        convening.preview_convocation(row, **_fields(options))

    def drafters(self, row: Any) -> set[int]:
        # A convocation has no separate drafter: whoever submits it has entered it.
        return set()

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        cancelled = Meeting.objects.filter(pk__in=keys, status=MeetingStatus.CANCELLED)
        return dict.fromkeys(cancelled.values_list("pk", flat=True), "会議中止")

    def held_back(self) -> QuerySet[Meeting]:
        """Return the meetings whose convocation must not be sent, because the date, time or place has changed.

        The meeting's to-do prompts for a new convocation. Meetings whose convocation has another to-do, for example
        because its approval was returned, are left out.
        """
        is_moved = Q()
        for told, now in _ANNOUNCED_FIELDS.items():
            # A negated equality would also match rows where both values are null.
            is_moved |= Q(**{f"convocation__{told}__lt": F(now)}) | Q(**{f"convocation__{told}__gt": F(now)})
        is_approved = Q(status=Status.DRAFT, approval=Approval.APPROVED)
        has_other_task = is_approved | Q(approval__in=(Approval.RETURNED, Approval.OWED)) | HAS_LAPSED
        moved = Meeting.objects.filter(is_moved, status=MeetingStatus.CONVENED, convocation__told_day__isnull=False)
        return moved.exclude(pk__in=Dispatch.objects.filter(has_other_task, kind=self.code).values("row"))

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        """Return the ids of meetings that still have a draft convocation although they were cancelled or have begun."""
        over = Meeting.objects.exclude(status__in=_AHEAD).values_list("pk", flat=True)
        keys = over if written is None else [one.pk for one in written if one.status not in _AHEAD]
        drafts = Dispatch.objects.filter(kind=self.code, status=Status.DRAFT, row__in=keys)
        return list(drafts.values_list("row", flat=True))

    def issued_rows(self) -> QuerySet:
        convened = Meeting.objects.filter(convened_on__isnull=False, convocation__isnull=False)
        return convened.annotate(issued_on=F("convened_on")).select_related("body", "term")


class PublishedMinutes(PaperKind):
    code, label, model, desk = minutes_services.PAPER_KIND, "会議要録の公開", Minutes, COUNCIL
    has_harmless_title = True
    issue_label = "公開"
    action, route, read_action = "publish_minutes", "view_minutes", "view_minutes"

    def issue_url(self, dispatch: Dispatch) -> str:
        return self.url(dispatch, "republish_minutes" if dispatch.options.get("note") else "confirm_publication")

    def describe(self, row: Any, options: Options) -> Description:
        return Description(f"{row}の公開", organ_name(), timezone.localdate())

    def page(self, row: Any, options: Options) -> str:
        """Render the minutes as the public will see them, without what was said in closed session."""
        sheet = sheets.get(minutes_sheet.CODE)
        earlier = editions.published_corrections(row)
        notes = [{"day": format_date(one.corrected_on), "note": one.note} for one in earlier if one.corrected_on]
        if note := "\n".join(options.get("note", "").strip().splitlines()):
            notes.append({"day": "（公開日）", "note": note})
        values = {**minutes_sheet.next_public_values(row), "corrections": notes}
        return sheets.render_fragment(sheet, values, sheets.layout_for(sheet, row, today=timezone.localdate()))

    def layout_use(self, row: Minutes, options: Options) -> LayoutUse:
        sheet = sheets.get(minutes_sheet.CODE)
        layout = sheets.layout_for(sheet, row, today=row.meeting.held_on)
        return sheet_use(layout.as_mapping(), row.meeting.held_on, lambda: sheet.values(row))

    def cautions(self, row: Minutes) -> list[str]:
        return cautions_of(row)

    def changes(self, row: Minutes, dispatch: Dispatch) -> list[ChangedFact]:
        return minutes_changes(row)

    def take_facts(self, row: Minutes, on: date, actor: Actor) -> None:
        minutes_services.refresh_minutes(row, actor=actor)

    def refresh_url(self, row: Model, dispatch: Dispatch) -> str:
        return reverse("refresh_minutes", args=[row.pk])

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        rules.require(actor, self.action, row)
        if refusal := minutes_services.publication_refusal(row.meeting):
            raise refusal
        require_no_closed_title(row, options.get("note", ""))

    def case_began_on(self, row: Minutes) -> date:
        return row.meeting.held_on

    def drafters(self, row: Any) -> set[int]:
        said = Utterance.history.filter(minutes=row.pk).values_list("history_user_id", flat=True)
        return super().drafters(row) | set(said.order_by().distinct())
