"""Shows the council's announced meetings (開催案内) to everybody."""

from collections.abc import Iterator
from dataclasses import replace
from uuid import UUID

from django.db.models import Prefetch
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse

from councils.announcements.contents import Contents, contents_of
from councils.announcements.remarks import current_remark
from councils.minutes import editions
from councils.models import AgendaItem, Announcement, Meeting
from nerima_privacy.public.framing import for_everybody, show, today
from nerima_privacy.public.setting import Setting

LABEL = "審議会の開催案内"


def announced(**lookup: object) -> Iterator[tuple[str, Contents]]:
    """Yield the URL and the contents of each announcement that is online and matches `lookup`, earliest first."""
    items = Prefetch("meeting__items", AgendaItem.objects.filter(is_removed=False).select_related("block"))
    rows = Announcement.objects.online().filter(**lookup).select_related("meeting").prefetch_related(items)
    for announcement in rows.order_by("meeting__held_on", "pk"):
        meeting = announcement.meeting
        yield reverse("public_meeting", args=[meeting.token]), contents_of(announcement, meeting, meeting.items.all())


def upcoming(setting: Setting) -> list[tuple[str, Contents]]:
    """Return the URL and the contents of each announced meeting from today on, including cancelled ones."""
    return list(announced(meeting__held_on__gte=setting.today)) if setting.has_announcements else []


@for_everybody
def page(request: HttpRequest, key: UUID) -> HttpResponse:
    found = [contents for _, contents in announced(meeting__token=key)]
    if not found:
        raise Http404
    has_minutes = editions.online().filter(meeting__token=key).exists()
    setting = today()
    remark = current_remark(Meeting.objects.get(token=key), found[0].remark, setting.today)
    context = {
        "current": "minutes",
        "contents": replace(found[0], remark=remark),
        "key": key,
        "has_minutes": has_minutes,
    }
    return show(request, "meeting", setting, context)
