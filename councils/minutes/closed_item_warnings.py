"""Finds closed-session items whose discussion may have been placed under a public item, and so be published."""

from councils.models import Minutes, Result

_CHECK = "その発言が他の議題や議題の間に入っていないか、確認してください。"


def misplaced_speech_warning(minutes: Minutes) -> str:
    """Return a warning naming the closed-session items whose discussion may be misplaced in the minutes, or "".

    Items withdrawn before they began were not discussed, and are ignored.
    """
    items = minutes.meeting.items.filter(is_public=False, is_removed=False)
    items = items.exclude(begun_at=None, outcome__result=Result.WITHDRAWN, outcome__is_undone=False)
    if minutes.imported_from_id and items:
        titles = "".join(f"「{item}」" for item in items)
        return f"非公開の議題{titles}の範囲は、取込みの際に自動で判定したものです。{_CHECK}"
    spoken_on = minutes.utterances.filter(is_removed=False, kind="", item__isnull=False).values("item")
    titles = "".join(f"「{item}」" for item in items.exclude(pk__in=spoken_on))
    if not titles or not minutes.has_speech:
        return ""
    return f"非公開の議題{titles}には、発言がありません。{_CHECK}"
