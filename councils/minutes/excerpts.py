"""Renders minutes for a staff member who may not read everything said in closed session."""

from django.utils import timezone
from django.utils.safestring import SafeString

from councils.minutes import confidentiality
from councils.minutes import sheets as minutes_sheet
from councils.minutes.ordering import ordered_utterances
from councils.models import Minutes
from nerima_core.organization.models import User
from nerima_core.printing import sheets

_CLOSED_MEETING = {"speaker": "非公開", "paragraphs": ["この会議は、非公開で開催しました。"]}


def excerpt_for(minutes: Minutes, user: User) -> SafeString | None:
    """Return the minutes' HTML without the parts that `user` may not read, or None if the user may read everything."""
    if confidentiality.reads_all(user):
        return None
    meeting = minutes.meeting
    items = list(meeting.items.all())
    keys = confidentiality.hidden_among(items, user)
    hidden = {item.pk: item.public_title for item in items if item.pk in keys}
    if meeting.is_public and not hidden:
        return None
    rows = ordered_utterances(minutes)
    if meeting.is_public:
        said = minutes_sheet.said_without(rows, hidden)
    else:
        said = [_CLOSED_MEETING, *minutes_sheet.said_without([row for row in rows if row.item_id], hidden)]
    sheet = sheets.get(minutes_sheet.CODE)
    layout = sheets.layout_for(sheet, minutes, today=timezone.localdate())
    closed = [item for item in items if item.pk in keys]
    head = minutes_sheet.head_without(minutes_sheet.head_values(minutes), minutes, items, closed, rows)
    return sheets.render_fragment(sheet, {**head, "said": said}, layout)
