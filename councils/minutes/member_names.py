"""Finds members' names in minutes and opinions (答申書), which would identify the anonymous "member" (委員)."""

from collections.abc import Iterable

from councils.models import Member, Minutes
from councils.models.minutes import LineKind
from nerima_core.common.text import name_key

# A surname by itself may be a place or an ordinary word.
_ADDRESSES = ("委員", "副会長", "会長", "さん", "先生", "氏", "様")


def open_speech(minutes: Minutes) -> list[str]:
    """Return the texts of the minutes' utterances outside closed-session items, to be checked for names.

    Returns `[]` for minutes that were imported or are still in an earlier release's format.
    """
    if not minutes.follows_record:
        return []
    rows = minutes.utterances.filter(is_removed=False).exclude(kind=LineKind.HEADING).exclude(item__is_public=False)
    return list(rows.values_list("text", flat=True))


def names_in(texts: Iterable[str], meetings: Iterable[int]) -> list[str]:
    """Return the mentions in `texts` of any member of `meetings`, such as 「山田委員」.

    A surname counts only if a title, an honorific, the given name or the bracketed distinction follows it.
    """
    text = name_key("。".join(texts))
    found = []
    for member in Member.objects.filter(appointments__attendances__meeting__in=meetings):
        endings = [*_ADDRESSES, *filter(None, [member.given_name, member.bracketed])]
        for surname in (member.surname, *(former["surname"] for former in member.former_names)):
            found += [surname + ending for ending in endings if name_key(surname + ending) in text]
    return list(dict.fromkeys(found))
