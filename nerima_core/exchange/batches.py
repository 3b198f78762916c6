"""まとめた印刷: the sheets of many rows as one PDF, at once for a few, in the background for more.

A register says once what it prints (Batch). What is printed is what the person may see when it is printed, in the order
of the list.
"""

import logging
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import batched
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.files import purposes
from nerima_core.files import services as files
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Purpose, Reach
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.printing import glyphs, sheets
from nerima_core.printing.batch import CHUNK, Volume, VolumeEntry
from nerima_core.printing.glyphs import UnprintableCharacter
from nerima_core.printing.render_pool import RenderPool

logger = logging.getLogger("exchange.batches")

KIND = PURPOSE = "batch-print"
AT_ONCE = 50  # sheets; more would keep a person waiting, and a server's process from everybody else
LIMIT = 500 * MEGABYTE
KEEP_DAYS = 30  # it can be printed again at any time
GETA, LEAVE = "geta", "leave"
UNEXPECTED = "予期しないエラーのため、印刷できません"
GETA_NOTE = f"（外字・未対応文字を{glyphs.GETA}で印刷）"


class NothingToPrint(DomainError):
    """印刷する票なし: none of the chosen rows is left."""

    default_message = "印刷できる票がありません。"


@dataclass(frozen=True)
class Batch:
    """まとめて印刷する票.

    code      its name in jobs
    sheet     the code of the sheet
    title     what the volume is called
    headings  what contents call the number (empty: there is none) and the name
    action    the line of the permission table that lets a row's sheet be printed
    number, name, place  what contents and bookmark say of a row
    related   what the rows bring along for that
    """

    code: str
    sheet: str
    title: str
    headings: tuple[str, str]
    action: str
    number: Callable[[Any], str]
    name: Callable[[Any], str]
    place: Callable[[Any], str]
    related: Sequence[str]

    def rows(self, user: User, pks: Iterable[int]) -> QuerySet:
        """Those of the rows that `user` may see and that have a sheet, ready to be printed."""
        printable = sheets.get(self.sheet).queryset().filter(pk__in=pks)
        return rules.permitted(printable, user, self.action).select_related(*self.related)

    def words(self, row: Any) -> str:
        """How a row is named to people."""
        return f"{self.number(row)}　{self.name(row)}".strip()


@dataclass(frozen=True)
class Prepared:
    """One row on its way to the paper: its entry (None: it cannot be printed, for this reason), what has no shape."""

    words: str
    entry: VolumeEntry | None
    missing: Sequence[UnprintableCharacter] = ()
    reason: str = ""

    @property
    def problem(self) -> str:
        """What has to be decided, or said, about the row; empty for none."""
        return self.reason or (
            "外字・未対応文字：" + "、".join(one.name for one in self.missing) if self.missing else ""
        )


_BATCHES: dict[str, Batch] = {}


def register(batch: Batch) -> None:
    """Make a batch known; called while the applications start."""
    _BATCHES[batch.code] = batch
    jobs.register(KIND, work, name="一括印刷", repeatable=True, cancellable=True, interactive=True)
    purposes.register(
        Purpose(
            PURPOSE,
            "一括印刷",
            frozenset({FileType.PDF}),
            LIMIT,
            _is_owner,
            KEEP_DAYS,
            is_uploaded=False,
            reach=Reach.GENERATED,
        )
    )


def prepare(batch: Batch, rows: Iterable[Any], *, today: date, as_of: date | None = None) -> list[Prepared]:
    """Each of `rows` (from Batch.rows) as HTML, or why not; the statements do not grow with the rows.

    A sheet is marked where it is not in force today, or on a past `as_of`.
    """
    sheet, rows = sheets.get(batch.sheet), list(rows)
    if sheet.complete is not None:
        sheet.complete(rows, today)
    layouts = sheets.Layouts(sheet)
    return [_prepared(batch, sheet, layouts, row, today, min(as_of or today, today)) for row in rows]


def volume(batch: Batch, count: int, *, today: date) -> Volume:
    """An empty volume with the batch's title."""
    return Volume(batch.title, headings=batch.headings, remarks=[f"{count:,}件　{format_date(today)}印刷"])


def settled(prepared: Iterable[Prepared], missing: str) -> list[VolumeEntry]:
    """The entries that are printed: those with characters without a shape with 〓 in their place, or left out."""
    return [
        _with_geta(one.entry) if one.missing else one.entry
        for one in prepared
        if one.entry is not None and (missing == GETA or not one.missing)
    ]


def print_at_once(batch: Batch, prepared: Sequence[Prepared], *, missing: str, today: date) -> bytes:
    """The volume of up to AT_ONCE rows. Raises NothingToPrint."""
    entries = settled(prepared, missing)
    if not entries:
        raise NothingToPrint
    made = volume(batch, len(entries), today=today)
    for chunk in batched(entries, CHUNK):
        made.add(chunk)
    return made.finish()


def start(
    batch: Batch, pks: Sequence[int], *, missing: str, owner: User, today: date, as_of: date | None = None
) -> Job:
    """まとめた印刷の依頼: the rows in this order, in the background."""
    days = {"today": today.isoformat(), "as_of": (as_of or today).isoformat()}
    return jobs.start(
        KIND,
        title=f"{batch.title}の印刷（{len(pks):,}件）",
        owner=owner,
        arguments={"code": batch.code, "pks": list(pks), "missing": missing, **days},
    )


def work(job: Job, progress: Progress, *, code: str, pks: list[int], missing: str, today: str, as_of: str = "") -> None:
    """まとめた印刷: the job. Each sheet that cannot be printed is named; the rest becomes one stored PDF."""
    batch, day = _BATCHES[code], date.fromisoformat(today)
    made, done = volume(batch, len(pks), today=day), 0
    parts = list(batched(pks, CHUNK))
    with RenderPool() as press:
        entries = (
            _entries(job, progress, batch, part, missing, day, date.fromisoformat(as_of or today)) for part in parts
        )
        for part, lost in zip(parts, made.add_each(entries, press), strict=True):
            for entry in lost:
                progress.fail(f"{entry.number}　{entry.name}".strip(), f"{UNEXPECTED}（印刷していません）")
            done += len(part)
            progress.step(done, len(pks))
            jobs.go_on(job)
    if not made.listed:
        raise NothingToPrint
    made.remarks = volume(batch, len(made.listed), today=day).remarks
    pdf = made.finish()
    with jobs.completing(job, progress):
        stored = files.store(f"{batch.title}.pdf", pdf, actor=job.owner, purpose=PURPOSE)
        job.message = f"{len(made.listed):,}件の票を1つのPDFにしました。{KEEP_DAYS}日間ダウンロードできます。"
        job.result_url = reverse("download_file", args=[stored.pk])


def _entries(
    job: Job, progress: Progress, batch: Batch, pks: Sequence[int], missing: str, day: date, as_of: date
) -> list[VolumeEntry]:
    """The sheets of some rows; what cannot be printed, or not as it is, is noted."""
    found = {row.pk: row for row in batch.rows(job.owner, pks)}
    prepared = prepare(batch, [found[pk] for pk in pks if pk in found], today=day, as_of=as_of)
    for one in prepared:
        if one.problem:
            left = "" if one.entry is not None and missing == GETA else "（印刷していません）"
            progress.fail(one.words, f"{one.problem}{left or f'（{glyphs.GETA}で印刷しました）'}")
    if gone := len(pks) - len(found):
        progress.fail(f"{gone:,}件", "印刷の時点で閲覧できないか、票がないため、印刷していません")
    return settled(prepared, missing)


def _prepared(
    batch: Batch, sheet: sheets.Sheet, layouts: sheets.Layouts, row: Any, today: date, as_of: date
) -> Prepared:
    words = batch.words(row)
    try:
        layout, mark = layouts.of(row, today=today), sheet.standing(row, as_of)
        fragment = sheets.render_fragment(sheet, sheet.values(row), layout, standing=mark)
    except DomainError as refusal:
        return Prepared(words, None, reason=str(refusal))
    except Exception:
        # One sheet that cannot be made must not take the others with it; what is wrong with it stands in the log.
        logger.exception("%s %s cannot be printed", batch.sheet, row.pk)
        return Prepared(words, None, reason=UNEXPECTED)
    entry = VolumeEntry(batch.number(row), batch.name(row), batch.place(row), fragment)
    return Prepared(words, entry, glyphs.blocking(glyphs.missing(fragment)))


def _with_geta(entry: VolumeEntry) -> VolumeEntry:
    return VolumeEntry(entry.number, entry.name, entry.place, glyphs.substitute(entry.fragment), GETA_NOTE)


def _is_owner(user: User, stored: StoredFile) -> bool:
    return stored.owner_id == user.pk
