"""The demo accounts and first steps that the sign-in page suggests to a visitor."""

from typing import NamedTuple

from django.conf import settings
from django.db import DatabaseError

from nerima_core.common import municipality
from nerima_core.organization.demo import DEMO_PASSWORD
from nerima_core.organization.models import User

_WARD = "練馬区"


class Suggestion(NamedTuple):
    username: str
    name: str
    first_step: str


class Tour(NamedTuple):
    password: str
    suggestions: tuple[Suggestion, ...]


_SUGGESTIONS = (
    Suggestion("kokai-tanto", "情報公開課 担当", "「健康診査の受診勧奨」を審査し、不要な「電話番号」にコメントする"),
    Suggestion("shuno-tanto", "収納課 担当", "差し戻された「スマートフォン決済」の案件を、コメントに沿って修正する"),
    Suggestion("shingikai", "審議会事務局", "「第2回審議会」を開会し、「第3回審議会」の次第に案件を追加する"),
    Suggestion("kansa", "監査事務局 担当", "「健診予約」で変更履歴を検索する"),
)


def demo_tour() -> Tour | None:
    """Return the demo password and suggested accounts for the sign-in page.

    Return None in production, or if the database is not the demo's with its four users.
    """
    if getattr(settings, "REFUSE_UNSAFE_START", False) or municipality.last_read().name != _WARD:
        return None
    names = {suggestion.username: suggestion.name for suggestion in _SUGGESTIONS}
    try:
        stored = dict(User.objects.filter(username__in=names, is_active=True).values_list("username", "name"))
    except DatabaseError:  # the sign-in page must open even if the database is down
        return None
    if stored != names:
        return None
    return Tour(DEMO_PASSWORD, _SUGGESTIONS)
