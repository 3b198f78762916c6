"""The line that a paper prints for a telling (報告・通知先). It says no more than the row's fields do."""

from collections.abc import Sequence

from incidents.models import Audience, Means, Quantity, Reach, Telling
from incidents.models.quantities import Certainty, total_persons

# What was done there (遺失届, 相談, 削除の依頼) is in no field, so the office may write these lines itself.
WORDED_BY_OFFICE = (Audience.POLICE, Audience.OTHER)
SEQUEL_READERS = "続報を送った本人"  # the name on the row of a letter that follows an earlier one
_NEUTRAL_NAMES: dict[str, str] = {
    Audience.PERSONS: "本人またはその関係者",
    Audience.POLICE: "警察",
    Audience.OTHER: "関係者",
}
_ACTS: dict[str, str] = {
    Means.LETTER: "に{again}文書で通知",
    Means.VISIT: "を{again}訪問して説明",
    Means.PHONE: "に{again}電話で連絡",
    Means.MAIL: "に{again}電子メールで連絡",
    Means.WEB: "に{again}ホームページで周知",
}


def official_line(telling: Telling, *, hides_name: bool = False) -> str:
    """Return it for the Commission or the council: 「本人（36名）に通知」, 「個人情報保護委員会に報告（速報）」."""
    addressee = _addressee(telling, hides_name)
    if telling.public_text and telling.audience in WORDED_BY_OFFICE:
        return telling.public_text
    if telling.reach == Reach.UNDELIVERED:
        return f"{addressee}{_number(telling)}への通知が不達"
    if telling.means == Means.MEETING:
        return f"{addressee}で当該事案を報告"
    if telling.report_kind:
        return f"{addressee}に報告（{telling.get_report_kind_display()}）"
    if telling.name == SEQUEL_READERS:
        return f"本人{_number(telling)}に続報を通知"
    if telling.audience == Audience.PERSONS:
        return f"{addressee}{_number(telling)}に通知"
    act = "連絡" if telling.audience in WORDED_BY_OFFICE else "報告"
    return f"{addressee}{_number(telling)}に{act}"


def public_line(telling: Telling, *, hides_name: bool, is_polite: bool) -> str:
    """Return it for a press release, without the office's names for the groups of persons."""
    if telling.public_text and telling.audience in WORDED_BY_OFFICE:
        return telling.public_text
    if telling.reach == Reach.UNDELIVERED:
        ending = "届きませんでした。" if is_polite else "未着"
        return f"対象の方{_number(telling)}への通知が{ending}"
    ending = "しました。" if is_polite else ""
    if telling.report_kind:
        return f"{_addressee(telling, hides_name)}に{telling.get_report_kind_display()}を提出{ending}"
    if telling.audience != Audience.PERSONS:
        return official_line(telling, hides_name=hides_name) + ending
    again = "改めて" if telling.reach in (Reach.TOLD, Reach.RETURNED) else ""
    if telling.name == SEQUEL_READERS:
        again = "続報を"
    act = _ACTS.get(telling.means, "に{again}連絡").format(again=again)
    return f"{_persons(telling, hides_name)}{_number(telling)}{act}{ending}"


def former_count_note(telling: Telling, counts: Sequence[Quantity]) -> str:
    """Return why a line names more persons than the paper's own count, which has fallen since."""
    total = total_persons(counts)
    if telling.audience != Audience.PERSONS or total is None or total.value is None:
        return ""
    if total.certainty != Certainty.EXACT:
        return ""
    return "（人数は、その時点で把握していた数）" if (telling.persons or 0) > total.value else ""


def _persons(telling: Telling, hides_name: bool) -> str:
    if _has_own_name(telling):
        return "対象の方またはその関係者" if hides_name else telling.name
    return "通知が届かなかった方" if telling.reach == Reach.RETURNED else "対象の方"


def _addressee(telling: Telling, hides_name: bool) -> str:
    """The department's own words for who was told, such as 本人の長女, may identify somebody."""
    if hides_name and (_has_own_name(telling) or telling.audience == Audience.OTHER):
        return _NEUTRAL_NAMES.get(telling.audience, telling.name)
    if telling.name:
        return telling.name
    if telling.is_commission:
        return "個人情報保護委員会"
    if telling.reach in (Reach.RETURNED, Reach.TOLD):
        return telling.get_reach_display()
    return telling.get_audience_display()


def _has_own_name(telling: Telling) -> bool:
    return telling.name not in ("", SEQUEL_READERS, *Reach.labels, telling.get_audience_display())


def _number(telling: Telling) -> str:
    return f"（{telling.persons:,}名）" if telling.persons else ""
