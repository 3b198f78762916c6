"""The 開催通知 and the publication of minutes as outgoing papers."""

from collections.abc import Collection
from datetime import date
from typing import Any

from django.db.models import F, QuerySet
from django.utils import timezone

from common.wareki import format_date
from councils.meetings.services import convening
from councils.meetings.sheets import notice_values
from councils.minutes import editions
from councils.minutes import sheets as minutes_sheet
from councils.minutes.services import minutes as minutes_services
from councils.models import Convocation, Meeting, MeetingStatus, Minutes, Utterance
from dispatches.kinds import COUNCIL, Description, Options, PaperKind
from dispatches.models import Dispatch, Way
from history.writing import Actor
from organization import rules
from organization.municipality import organ_name
from printing import sheets

_UNDATED = "（発出日）"


def _fields(options: Options) -> dict[str, Any]:
    reply_by = options.get("reply_by")
    return {**options, "reply_by": date.fromisoformat(reply_by) if reply_by else None}


class Convocations(PaperKind):
    """A notice has no draft of its own: the meeting stands for it, with what is typed on the page of issue."""

    code, label, model, desk = convening.PAPER_KIND, "開催通知", Meeting, COUNCIL
    action, route, read_action = "convene_meeting", "view_meeting", "view_meeting"
    ways = (Way.MAIL, Way.LETTER, Way.VISIT, Way.OTHER)

    def describe(self, row: Any, options: Options) -> Description:
        """Of the next notice, unless the row has `issued_on`: then of the one that is stored."""
        day = getattr(row, "issued_on", None)
        number = Convocation.objects.get(meeting=row).document_number if day else options.get("document_number", "")
        return Description(f"{row}の開催通知", organ_name(), day or timezone.localdate(), number)

    def page(self, row: Any, options: Options) -> str:
        """Its day, and a number that the program gives, are filled in at the issue."""
        today, notice = timezone.localdate(), Convocation(**_fields(options))
        notice.document_number = notice.document_number or "（発出時に付番）"
        values = notice_values(notice, row, today, convening.replacement(row))
        undated = {**values, "convened": _UNDATED, "head": {**values["head"], "day": _UNDATED}}
        return convening.render_notice(undated, today)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        rules.require(actor, self.action, row)
        convening.preview_convocation(row, **_fields(options))

    def drafters(self, row: Any) -> set[int]:
        """Whoever submits it has typed it."""
        return set()

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        cancelled = Meeting.objects.filter(pk__in=keys, status=MeetingStatus.CANCELLED)
        return dict.fromkeys(cancelled.values_list("pk", flat=True), "会議中止")

    def issued_rows(self) -> QuerySet:
        convened = Meeting.objects.filter(convened_on__isnull=False, convocation__isnull=False)
        return convened.annotate(issued_on=F("convened_on")).select_related("body", "term")


class PublishedMinutes(PaperKind):
    code, label, model, desk = minutes_services.PAPER_KIND, "会議要録の公開", Minutes, COUNCIL
    action, route, read_action = "publish_minutes", "view_minutes", "view_minutes"

    def issue_url(self, dispatch: Dispatch) -> str:
        return self.url(dispatch, "republish_minutes" if dispatch.options.get("note") else "confirm_publication")

    def describe(self, row: Any, options: Options) -> Description:
        return Description(f"{row}の公開", organ_name(), timezone.localdate())

    def page(self, row: Any, options: Options) -> str:
        """As everybody will read it: without what was said in closed session."""
        sheet = sheets.get(minutes_sheet.CODE)
        said = minutes_sheet.public_said(row.utterances.filter(is_removed=False).select_related("item"))
        earlier = editions.published_corrections(row)
        notes = [{"day": format_date(one.corrected_on), "note": one.note} for one in earlier if one.corrected_on]
        if note := "\n".join(options.get("note", "").strip().splitlines()):
            notes.append({"day": "（公開日）", "note": note})
        values = {**sheet.values(row), "said": said, "corrections": notes}
        return sheets.render_fragment(sheet, values, sheets.layout_for(sheet, row, today=timezone.localdate()))

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        rules.require(actor, self.action, row)
        if refusal := minutes_services.publication_refusal(row.meeting):
            raise refusal

    def drafters(self, row: Any) -> set[int]:
        said = Utterance.history.filter(minutes=row.pk).values_list("history_user_id", flat=True)
        return super().drafters(row) | set(said.order_by().distinct())
