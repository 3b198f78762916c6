"""Builds what residents read of an announced meeting, and checks it before it is published."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from councils.agenda.sheets import CANCELLED, CANCELLED_MARK, clock
from councils.minutes.closed_item_leaks import closed_titles_in
from councils.models import AgendaItem, Announcement, Meeting, MeetingStatus
from nerima_core.common.wareki import format_date
from nerima_core.files.likely_names import find_names

_CLOSED_ITEM = "非公開の議題"
_UNCHECKED_ITEM = "（件名は未掲載です）"
_UNCHECKED_PLACE = "変更しました。お問い合わせください。"


@dataclass(frozen=True)
class Contents:
    """The texts of a meeting's public page. Each item is a pair of its kind, such as 諮問, and its title."""

    title: str
    when: str
    place: str
    remark: str
    items: list[tuple[str, str]]


def announcement_of(meeting: Meeting) -> Announcement | None:
    """Return the meeting's announcement if it is online, and otherwise None."""
    announcement: Announcement | None = getattr(meeting, "announcement", None)
    return announcement if announcement and announcement.announced_on else None


def items_of(meeting: Meeting) -> list[AgendaItem]:
    return list(meeting.items.filter(is_removed=False).select_related("block"))


def public_texts(meeting: Meeting, items: Iterable[AgendaItem]) -> list[str]:
    """Return the entered texts that an announcement would publish now: the place and the public titles."""
    return list(dict.fromkeys(filter(None, [meeting.place, *map(_public_title, items)])))


def findings_in(texts: Sequence[str], meeting: Meeting) -> list[str]:
    """Describe the likely names and the closed-session titles in `texts`."""
    titles = [f"{title}（非公開の議題名）" for title in closed_titles_in(texts, meeting)]
    return titles + [f"{name}（氏名や学校名と思われる語）" for name in find_names("\n".join(texts))]


def preview_of(meeting: Meeting) -> Contents:
    """Return what residents would read if the meeting were announced now."""
    items = items_of(meeting)
    draft = Announcement(body_name=meeting.body.name, checked_texts=public_texts(meeting, items))
    return contents_of(draft, meeting, items)


def contents_of(announcement: Announcement, meeting: Meeting, items: Iterable[AgendaItem]) -> Contents:
    """Return what residents read of the meeting as it is now, without the texts that nobody has checked."""
    checked = announcement.checked_texts
    mark = CANCELLED_MARK if meeting.status == MeetingStatus.CANCELLED else ""
    place = meeting.place if meeting.place in checked else _UNCHECKED_PLACE
    return Contents(
        title=f"{meeting.numbering}{announcement.body_name}{mark}",
        when=when_of(meeting),
        place=place if meeting.place else "未定",
        remark=_remark(meeting),
        items=[(item.block.get_kind_display(), _shown_title(item, checked)) for item in items],
    )


def when_of(meeting: Meeting) -> str:
    starts = f"{clock(meeting.starts_at)}から" if meeting.starts_at else ""
    return format_date(meeting.held_on, "weekday") + starts


def describe_unannounced(meeting: Meeting, items: Iterable[AgendaItem]) -> str:
    """Return a sentence on what the meeting's announcement lacks, or "" if it is complete or not online."""
    announcement = announcement_of(meeting)
    if announcement is None:
        return ""
    missing = set(public_texts(meeting, items)).difference(announcement.checked_texts)
    kinds = {"場所": meeting.place in missing, "件名": bool(missing - {meeting.place})}
    names = "と".join(name for name, is_missing in kinds.items() if is_missing)
    return f"掲載していない{names}があります。" if names else ""


def _public_title(item: AgendaItem) -> str:
    return item.public_title if item.is_closed else item.asked_title


def _shown_title(item: AgendaItem, checked: Sequence[str]) -> str:
    title = _public_title(item)
    if title not in checked:
        return _CLOSED_ITEM if item.is_closed else _UNCHECKED_ITEM
    return f"{title}（非公開）" if item.is_closed else title


def _remark(meeting: Meeting) -> str:
    if meeting.status == MeetingStatus.CANCELLED:
        return CANCELLED
    if meeting.is_written:
        return "この会議は、書面で開催するため、傍聴できません。"
    return "" if meeting.is_public else "この会議は、非公開で開催するため、傍聴できません。"
