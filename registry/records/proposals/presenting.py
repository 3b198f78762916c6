"""見せかた: what pages show of a file and its sheets, gathered for the templates."""

from collections.abc import Iterable, Mapping
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.db.models import Model
from django.utils import timezone

from nerima_core.common.row_fields import RowsField
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.printing import output, pdf, sheets
from registry.filing.sheets.entry_sheet import RowTable
from registry.records.importing.services import completion
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, Proposal, RecordVersion
from registry.records.papers.layouts import headings_of
from registry.records.register.superseded import current_version, version_before
from registry.records.review.checks import RULES
from registry.records.review.services.completeness import missing_labels
from registry.records.review.services.remarks import remarks
from registry.records.sheets.kinds import RecordKind, kind_of
from registry.records.sheets.sharing import number_of
from registry.records.sheets.values import partner_start, written
from registry.records.states import Status

# Set while reprinting the packet of a meeting held under an earlier release, which named every baseline by its day.
DATES_EVERY_BASELINE: ContextVar[bool] = ContextVar("dates_every_baseline", default=False)


@dataclass(frozen=True)
class Card:
    """One sheet of a file, as the file's page shows it."""

    record: RecordVersion
    kind: RecordKind
    number: int
    missing: list[str]
    in_force: bool
    facts: list[tuple[str, str]]
    remarks: list[str]
    asks_provider: bool
    may_answer: bool
    may_open: bool

    @cached_property
    def current(self) -> RecordVersion:
        """Return the version that the card's links and steps lead to."""
        return current_version(self.record)

    @property
    def cancellation(self) -> str:
        """Return why the accepted sheet will never be in force, if that is so."""
        if self.record.is_called_off:
            return "取りやめ"
        return "効力発生前に終了" if self.current.is_superseded else ""


def cards(user: User, records: Iterable[RecordVersion]) -> list[Card]:
    """The sheets of a file in its order."""
    today = timezone.localdate()
    answerable, closed = _answerable(user, records), _out_of_sight(user, records)
    return [
        Card(
            record=record,
            kind=kind_of(record),
            number=number,
            missing=completion.missing_labels(record) if record.is_migrated else missing_labels(record),
            in_force=record.in_force(today),
            facts=facts(record),
            remarks=remarks(record),
            asks_provider=_asks_provider(record) and record.status != Status.DRAFT,
            may_answer=isinstance(record, OutOfPurposeUseVersion) and record.pk in answerable,
            may_open=record not in closed,
        )
        for number, record in enumerate(records, start=1)
    ]


def _out_of_sight(user: User, records: Iterable[RecordVersion]) -> set[RecordVersion]:
    """Who sees a file only because they shall provide for it opens no other sheet before it is in force."""
    uses = [record for record in records if isinstance(record, OutOfPurposeUseVersion)]
    if not any(use.providing_department_id in user.department_ids_today for use in uses):
        return set()
    closed = set(records)
    for kind in {type(record): kind_of(record) for record in records}.values():
        rows = kind.model.objects.filter(proposal=uses[0].proposal_id)
        closed -= set(rules.permitted(rows, user, kind.view_page))
    return closed


def _asks_provider(record: RecordVersion) -> bool:
    return isinstance(record, OutOfPurposeUseVersion) and record.asks_provider and not record.is_migrated


def facts(record: RecordVersion) -> list[tuple[str, str]]:
    """What a card says of a sheet: the other side, when, and the council's decision; empty lines are left out."""
    if record.is_end:
        effect = "終了は取りやめになり、記録は続きます" if record.is_called_off else "翌日から効力がなくなります"
        last_day = f"{format_date(record.ends_on, 'weekday')}（{effect}）"
        return [("終了する日", last_day), ("終了の理由", record.end_reason)]
    bracket = _bracket(record.council_date, record.consultation_number)
    if isinstance(record, LinkageVersion):
        change = _bracket(record.change_council_date, record.change_consultation_number)
        lines = [("結合年月日", f"{written(record.linked_on)}{bracket}")]
        if record.is_change or (record.is_migrated and record.changed_on):
            lines.append(("結合変更年月日", f"{written(record.changed_on)}{change}"))
        lines += [("この相手方との結合の初日", day) for day in partner_start(record).values()]
        lines += [("結合の末日", written(record.linked_until)), ("継続の定め", record.continuing_clause)]
    else:
        own_day = written(record.period_from or record.continues_from) if record.period_began else ""
        lines = [("期間", _period(record)), ("変更する日", own_day), ("審議会事項", bracket.strip("（）"))]
    if isinstance(record, OutOfPurposeUseVersion):
        provider = f"{record.providing_department_name}　{record.providing_activity_name}"
        return [("提供する業務", provider.strip()), *((label, text) for label, text in lines if text)]
    return [(label, text) for label, text in [("相手方", record.partner_name), *lines] if text]


def _bracket(day: PartialDate, number: str) -> str:
    if not number:
        return f"（審議会　{written(day)}）" if day else ""
    return f"（審議会　{written(day)}　諮問第{number}号）"


def _period(record: RecordVersion) -> str:
    clause = f"（{record.continuing_clause}）" if getattr(record, "continuing_clause", "") else ""
    if not record.continues_from.is_blank:
        return f"{written(record.first_day).removesuffix('以降継続')}以降継続{clause}"
    if record.period_from.is_blank:
        return ""
    return f"{written(record.first_day)}から{written(record.period_to)}まで{clause}"


def row_tables(record: Model) -> list[RowTable]:
    """再委託, 経由・最終提供先, 事務処理の流れ, 根拠文書: those in which something stands."""
    fields = [field for field in record._meta.concrete_fields if isinstance(field, RowsField)]
    return [
        RowTable(
            label=str(field.verbose_name),
            columns=[column.label for column in field.shown_columns],
            rows=[[column.shown(row) for column in field.shown_columns] for row in getattr(record, field.name)],
        )
        for field in fields
        if getattr(record, field.name)
    ]


def _answerable(user: User, records: Iterable[RecordVersion]) -> set[int]:
    """The uses that `user` may confirm; one query for the whole file."""
    uses = [record.pk for record in records if _asks_provider(record)]
    if not uses:
        return set()
    rows = OutOfPurposeUseVersion.objects.filter(pk__in=uses)
    return set(rules.permitted(rows, user, "confirm_provision").values_list("pk", flat=True))


def baseline_of(before: RecordVersion | None, change: RecordVersion) -> Mapping[str, Any] | None:
    """Return the values of the version that `change` is compared with (変更前), and the line that names it.

    A version that the change replaces from its first day is never in force, so the line calls it accepted.
    """
    if before is None:
        return None
    since = f"{format_date(before.valid_from)}から効力のある" if before.valid_from else "変更前の"
    is_never_in_force = before.valid_from and before.valid_from == kind_of(change).period(change)[0]
    if is_never_in_force and not DATES_EVERY_BASELINE.get():
        since = "受理済みの"
    note = f"※太ゴシック(下線)が、{since}記録票の内容からの変更箇所"
    return {**sheets.get(kind_of(before).sheet_code).values(before), "change_note": note}


def print_changes(record: RecordVersion, allow_missing: bool) -> bytes:
    """変更箇所を示した印刷: the sheet with its changes marked. Raises MissingGlyphs."""
    sheet = sheets.get(kind_of(record).sheet_code)
    today = timezone.localdate()
    layout = sheets.layout_for(sheet, record, today=today)
    baseline = baseline_of(version_before(record), record)
    standing = sheet.standing(record, today)
    marked = sheets.render_fragment(sheet, sheet.values(record), layout, baseline, standing=standing)
    fragments = output.checked([marked], allow_missing=allow_missing)
    return pdf.render(fragments, title=f"{sheet.title} {record}（変更箇所）")


def trail_subjects(proposal: Proposal) -> dict[Model, str]:
    """The file, all its sheets, also those taken out, and the comments once they are told, each with the words that
    its history calls it by.
    """
    records = proposal.records()
    kept = {}
    for record in records:
        number = number_of(record, records)
        place = f"{number}枚目の" if number else ""
        kept[record] = f"{place}{kind_of(record).short}「{record.shown_title}」"
    removed = {one: f"削除した記録票「{one}」" for one in proposal.removed_records()}
    answers = {one: f"点検「{RULES[one.rule].name}」への回答" for one in proposal.check_answers.all()}
    comments = {one: f"「{one.place}」へのコメント（{one.text}）" for one in proposal.comments.told()}
    return {proposal: "案件", **kept, **removed, **_paper_subjects(proposal), **answers, **comments}


def _paper_subjects(proposal: Proposal) -> dict[Model, str]:
    """The papers with their sections, attachments and checklists; two queries for a file without papers."""
    papers = list(proposal.papers.prefetch_related("sections", "checklists__answers"))
    headings = headings_of(paper.layout_code for paper in papers) if papers else {}
    found: dict[Model, str] = {}
    for paper in papers:
        words = f"{'削除した' if paper.is_removed else ''}資料「{paper}」"
        found[paper] = words
        for section in paper.sections.all():
            found[section] = f"{words}の「{headings.get((paper.layout_code, section.key), section.key)}」"
        for checklist in paper.checklists.all():
            found[checklist] = f"{words}のチェックリスト"
            for answer in checklist.answers.all():
                found[answer] = f"{words}のチェックリストの回答（{answer.item}）"
    for attachment in proposal.attachments.select_related("file", "partner"):
        found[attachment] = f"添付資料「{attachment}」"
    return found
