"""公開した会議要録のページ: the published minutes for everybody, without what was said behind closed doors."""

from datetime import date
from typing import Any, cast
from uuid import UUID

from django.db.models import OuterRef, QuerySet, Subquery
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from councils.letters.queries import published as published_opinions
from councils.minutes import editions
from councils.minutes import sheets as sheet
from councils.models import CorrectionStatus, Minutes, MinutesCorrection
from nerima_core.printing import document_info, output, pdf, pdf_cache, sheets
from nerima_privacy.public import meetings
from nerima_privacy.public.entries import Event, Ref
from nerima_privacy.public.framing import EXPORTED, for_everybody, inline_pdf, listed, show, today

NEWEST_OPINIONS = 10


def published_minutes() -> QuerySet[Minutes]:
    """公開した会議要録 of open meetings, newest meeting first, with `corrected_on`; see `editions.as_published`."""
    corrections = MinutesCorrection.objects.filter(minutes=OuterRef("pk"), status=CorrectionStatus.PUBLISHED)
    rows = editions.online().annotate(corrected_on=Subquery(corrections.order_by("-pk").values("corrected_on")[:1]))
    return rows.select_related("meeting__body", "meeting__term").order_by("-meeting__held_on", "-pk")


def newest(limit: int) -> list[Event]:
    """Return the latest publications, for 新着情報."""
    rows = published_minutes().exclude(published_on=None).order_by("-published_on", "-pk")[:limit]
    events = []
    for row in editions.as_published(rows):
        ref = Ref("minutes", row.meeting.token, row.title, reverse("public_minutes", args=[row.meeting.token]))
        events.append(Event(cast(date, row.published_on), "公開", ref, "審議会の会議要録"))
    return events


@for_everybody
def minutes_list(request: HttpRequest) -> HttpResponse:
    """会議要録の一覧, newest meeting first, and the newest opinions. `?kind=opinions` pages through all of these."""
    if request.GET.get("kind") == "opinions":
        page = listed(request, published_opinions())
        return show(request, "opinion_list", today(), {"current": "minutes", "page": page})
    opinions = published_opinions()
    if not EXPORTED.get():
        opinions = opinions[:NEWEST_OPINIONS]
    page = listed(request, published_minutes())
    known = today()
    context = {
        "current": "minutes",
        "page": page,
        "rows": editions.as_published(page.rows),
        "opinions": opinions,
        "meetings": meetings.upcoming(known),
    }
    return show(request, "minutes_list", known, context)


@for_everybody
def minutes(request: HttpRequest, key: UUID) -> HttpResponse:
    """会議要録の全文."""
    found = _find(key)
    values, layout = sheet.public_values(found), _layout(found).as_mapping()
    context = {
        "current": "minutes",
        "minutes": found,
        "opinions": published_opinions().filter(
            consultation__in=found.meeting.items.filter(is_removed=False).values("consultation")
        ),
        "attendees": [sheet.unbroken(values[name]) for name in ("members", "ward_side")],
        "said": values["said"],
        "begun": {one["begins"] for one in values["said"]},
        "corrections": values["corrections"],
        "parts": sheet.context(values, layout)["parts"],
        "closed": layout["wording"]["phrases"]["closed"],
        "pdf_url": reverse("public_minutes_pdf", args=[key]),
    }
    return show(request, "minutes", today(), context)


@for_everybody
def minutes_pdf(request: HttpRequest, key: UUID) -> HttpResponse:
    """会議要録の印刷."""
    found = _find(key)
    fragment = sheets.render_fragment(sheets.get(sheet.CODE), sheet.public_values(found), _layout(found))
    (checked,) = output.checked([fragment], allow_missing=True)
    with document_info.using(day=found.corrected_on or found.published_on):
        content = pdf_cache.get_or_render([str(found), checked], lambda: pdf.render([checked], title=str(found)))
    return inline_pdf(content, f"minutes-{key}")


def _find(key: UUID) -> Any:
    return editions.as_published([get_object_or_404(published_minutes(), meeting__token=key)])[0]


def _layout(found: Minutes) -> Any:
    return sheets.layout_for(sheets.get(sheet.CODE), found, today=timezone.localdate())
