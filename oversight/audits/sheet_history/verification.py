"""Reports the result of the latest audit trail verification for one entry."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Q
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.links import Link
from oversight.audits.models import TrailCheck
from oversight.audits.sheet_history.writes import Write


@dataclass(frozen=True)
class Verdict:
    words: str
    tone: str = ""
    icon: str = "dash"


def verdict_on(writes: Sequence[Write], today: date) -> Verdict:
    """Return the result of the latest audit trail verification for these history rows.

    It shows success only if that verification included the newest of `writes`.
    """
    return verdict_of(lambda check: _covers(check, writes), today)


def verdict_of(covers: Callable[[TrailCheck], bool], today: date) -> Verdict:
    """Return the result of the latest audit trail verification, for display.

    `covers(check)` must return whether that verification included everything that the page shows.
    """
    check = TrailCheck.objects.last()
    if check is None:
        return Verdict("未検証")
    begun = timezone.localtime(check.begun_at)
    day = "本日" if begun.date() == today else f"{format_date(begun.date(), 'short')} "
    words = f"{day}{begun.hour}時{begun.minute:02}分の検証：{check}"
    if check.fault_count:
        return Verdict(words, "err", "alert")
    if not covers(check):
        return Verdict("最新の変更は次回の検証で確認")
    return Verdict(words, "ok", "shield")


def _covers(check: TrailCheck, writes: Sequence[Write]) -> bool:
    last_rows = {write.table: write.number for write in writes}
    their_links = Q(pk=None)
    for table, row in last_rows.items():
        their_links |= Q(table=table, row=row)
    return bool(writes) and Link.objects.filter(their_links, sequence__lte=check.links).count() == len(last_rows)
