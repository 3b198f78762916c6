"""書類の検査: whether a sheet about an incident is owed, of what day it is, and what keeps it from going out."""

import re
import unicodedata
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from incidents.duties import owed_laws
from incidents.duties.applicable_laws import read_scope
from incidents.duties.standing import duties_of
from incidents.follow_up_notices import follow_up_texts
from incidents.models import (
    LEAK_REPORTS,
    Counted,
    Incident,
    IncidentStatus,
    Publication,
    Statement,
    StatementKind,
    StatementSection,
    Style,
)
from incidents.models.statements import CHANGES, OWN_WORDS
from incidents.statements import completeness, composition, form_items, joint_releases
from incidents.statements.contacts import without_former_staff
from incidents.statements.date_wording import without_receivers
from incidents.statements.facts import Facts, facts_of, quantities_of
from incidents.statements.measure_notes import says_the_same
from incidents.statements.sheets import code_of, values
from incidents.statements.text_merge import carry_over_edits
from nerima_core.common.request_cache import request_cache_scope, request_cached
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.printing import sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL, has_blank
from nerima_core.web.blockers import Blocker

_OPENING = ("to", "lead", "report_type")


class Unfilled(DomainError):
    """記入もれ: words that were to be filled in."""

    def __init__(self, headings: Sequence[str]) -> None:
        super().__init__(f"「{TO_FILL}」が残っています：{'、'.join(headings)}")


class WrongPaperDay(DomainError):
    """書類の日付の誤り: before the case was known, or after the sheet went out."""

    def __init__(self, why: str) -> None:
        super().__init__(f"書類の日付は、{why}の日にしてください。")


class NotJoinable(DomainError):
    """併せて発表できない事故."""


def require_joinable(kind: str, others: Sequence[Incident]) -> None:
    """Raise NotJoinable unless one statement of `kind` may tell of these incidents beside its own."""
    if others and kind != StatementKind.PRESS_RELEASE:
        raise NotJoinable("複数の事故をまとめられる書類は、プレスリリースだけです。")
    if len(others) >= joint_releases.MOST:
        raise NotJoinable(f"1つのプレスリリースにまとめられる事故は、{joint_releases.MOST}件までです。")
    for other in others:
        is_withheld = other.publication == Publication.WITHHELD
        if is_withheld or other.status not in (IncidentStatus.OPEN, IncidentStatus.CLOSED):
            state = other.publication_words if is_withheld else other.get_status_display()
            raise NotJoinable(
                f"「{other}」は「{state}」のため、併せて発表できません。この事故を除いて、書類を作成してください。"
            )


def require_fit(statement: Statement) -> None:
    """Raise what keeps the sheet from going out: Unfilled, DomainError."""
    sections = [row for row in statement.sections.all() if not row.is_removed]
    if left := [str(row) for row in sections if has_blank(row.text)]:
        raise Unfilled(left)
    if parts := [*missing_parts(statement), *completeness.absent_items(statement.kind, sections)]:
        named = "、".join(f"{part.label}（{part.words}）" for part in parts)
        raise DomainError(f"つぎの項目がないため、発出できません：{named}。「編集」で入力してください。")


def require_same_figures(statement: Statement) -> None:
    """Raise DomainError where a figure of the case was typed over in a report."""
    figures = {row.value for row in quantities_of(statement.incident) if row.counted == Counted.AFFECTED}
    for section in statement.sections.filter(key="persons", is_removed=False):
        if lost := sorted((_numbers_in(section.drafted) & figures) - _numbers_in(section.text)):
            raise DomainError(
                f"「{section}」に、事故に登録された数（{lost[0]:,}）がありません。"
                "数は、書類ではなく事故の編集で変更してください。"
            )


def missing_parts(statement: Statement) -> list[Blocker]:
    """What keeps a draft from being issued, each with its field."""
    return completeness.missing_parts(statement, sections_to_edit(statement), has_letterhead=has_letterhead(statement))


def has_letterhead(statement: Statement) -> bool:
    """Whether its layout has 文書番号, issuer and seal."""
    return bool(wording_of(statement).get("letterhead"))


def sections_to_edit(statement: Statement) -> list[StatementSection]:
    """The sections of a draft and, unsaved and each after its predecessor, those that a report's layout has gained."""
    if statement.pk is None:
        return carry_over_edits(statement, [section_of(statement, drafted) for drafted in drafted_now(statement)])
    stored = list(statement.sections.all())
    rows = [row for row in stored if not row.is_removed]
    if not statement.law or {spec["key"] for spec in wording_of(statement)["sections"]} <= {row.key for row in stored}:
        return rows
    place = 0
    for one in drafted_now(statement):
        if all(row.key != one.key for row in stored):
            rows.insert(place, section_of(statement, one))
        place = next((at + 1 for at, row in enumerate(rows) if row.key == one.key), place)
    return rows


def section_of(statement: Statement, one: composition.DraftedSection) -> StatementSection:
    """Unsaved."""
    text = without_former_staff(one.text) if statement.law and one.key == "contact" else one.text
    return StatementSection(
        statement=statement, key=one.key, heading=one.heading, style=one.style, text=text, drafted=one.text
    )


def require_owed(incident: Incident, kind: str, law: str, *, is_voluntary: bool = False) -> bool:
    """Whether it is a voluntary report. Raises DomainError unless it is that, is owed, or follows another."""
    earlier = list(incident.statements.left().filter(kind__in=LEAK_REPORTS, law=law)) if kind in LEAK_REPORTS else []
    if incident.status == IncidentStatus.CANCELLED and not earlier:
        raise DomainError(
            "取り消した事故で作成できる書類は、送付済みの漏えい等報告の取下げのみです。他の書類は、事故を復元してから作成してください。"
        )
    if kind not in LEAK_REPORTS or law in owed_laws(incident):
        return False
    if not earlier and not (is_voluntary and law in read_scope(incident, is_answered=True).laws):
        raise DomainError(
            "この法律の報告対象に該当する号がありません。先に報告義務を判定してください。"
            "義務がなくても報告する場合は、「任意の報告」を選択して作成してください。"
        )
    return all(row.is_voluntary for row in earlier)


def undecided_heads(statement: Statement, on: date) -> str:
    """The refusal of a 確報 that cannot go out yet."""
    if statement.kind != StatementKind.FINAL:
        return ""
    duties = duties_of(statement.incident, on)
    if not duties.undecided:
        return ""
    return (
        f"判定が済んでいない号があるため、確報は発出できません：{'、'.join(duties.names_of(duties.undecided))}。"
        "先に「報告義務を判定」で、該当か非該当かを登録してください。"
    )


def require_known(incident: Incident, paper_day: date) -> None:
    """Raise WrongPaperDay for a day on which nobody knew of the case yet."""
    known = known_day(incident)
    if known.start and paper_day < known.start:
        raise WrongPaperDay(f"発覚日（{known.text}）から")


def require_same_sections(statement: Statement, day: date) -> None:
    """Raise DomainError where a sheet of `day` has other sections."""
    moved = Statement(incident=statement.incident, kind=statement.kind, law=statement.law, paper_day=day)
    keys, others = ([spec["key"] for spec in wording_of(one)["sections"]] for one in (statement, moved))
    if keys != others:
        raise DomainError(
            f"{format_date(day)}の書類は、項目の異なる様式になります。この日付の書類は、新規に作成してください。"
        )


def drafted_now(report: Statement) -> list[composition.DraftedSection]:
    """What the facts give now, in the layout of the report's day."""
    return drafted_from(facts_of(report.incident, report.paper_day), report, wording_of(report))


def drafted_from(facts: Facts, report: Statement, wording: Mapping) -> list[composition.DraftedSection]:
    """The sections that `facts` give a report."""
    details = form_items.details_of(report, facts) if wording.get("letterhead") else {}
    sections = composition.draft(replace(facts, law=report.law, details=details), wording)
    place = next((place for place, section in enumerate(sections) if section.key not in _OPENING), 0)
    return [*sections[:place], *_additions(facts, report), *sections[place:]]


def _additions(facts: Facts, report: Statement) -> list[composition.DraftedSection]:
    """The sections that follow from an earlier report, in whatever layout."""
    if report.status != PaperStatus.DRAFT or report.incident.status == IncidentStatus.CANCELLED:
        return []
    keys = {section.key for section in report.sections.all()} if report.pk else set()
    is_later = CHANGES in keys if keys else follow_up_texts.last_paper(report, facts.incident)
    return later_sections(follow_up_texts.sequel_text(report, facts.incident)) if is_later else []


def later_sections(changes: str) -> list[composition.DraftedSection]:
    """Return the place for the office's own words, and the changed values. Neither is printed while it is empty."""
    return [
        composition.DraftedSection(OWN_WORDS, "今回の報告の説明", Style.PROSE, ""),
        composition.DraftedSection(CHANGES, follow_up_texts.REPORT_HEADING, Style.PROSE, changes),
    ]


def behind_the_facts(statement: Statement) -> list[StatementSection]:
    """A report's sections whose facts have changed since they were drafted, each with `now`."""
    sections = [row for row in statement.sections.all() if not row.is_removed]
    if statement.status == PaperStatus.DROPPED or not any(row.drafted for row in sections):
        return []
    now = {one.key: one.text for one in drafted_now(statement)}
    for row in sections:
        row.now = now.get(row.key, row.drafted)
    return [row for row in sections if not says_the_same(row.drafted, row.now)]


@request_cache_scope()
def no_longer_true(statement: Statement) -> list[StatementSection]:
    """`behind_the_facts`, but for the number of receivers, which an approved report may leave unsaid."""
    behind = [row for row in behind_the_facts(statement) if row.drafted != without_receivers(vars(row)["now"])]
    return [row for row in behind if not row.text or row.text != vars(row)["now"]]  # it was typed or chosen so


def known_day(incident: Incident) -> PartialDate:
    """知った日: the first of the days on which the case was known that is at hand."""
    return incident.first_known_on or incident.occurred_on


def wording_of(statement: Statement) -> Mapping:
    """The wording of the layout of the paper's day. Raises NoLayout."""
    return layout_of(statement).wording


def finished_page(statement: Statement, sections: Sequence[StatementSection] | None = None) -> str:
    """Its sheet without the mark of a draft; with other `sections` for a preview."""
    sheet = sheets.get(code_of(statement))
    return sheets.render_fragment(sheet, {**values(statement, sections), "mark": ""}, layout_of(statement))


def layout_of(statement: Statement) -> SheetLayout:
    """That of the paper's day. Raises NoLayout."""
    if statement.status == PaperStatus.DRAFT:
        return _draft_layout(statement.kind, statement.paper_day)
    return sheets.layout_for(sheets.get(code_of(statement)), statement, today=statement.paper_day)


@request_cached
def _draft_layout(kind: str, day: date) -> SheetLayout:
    draft = Statement(kind=kind, paper_day=day)
    return sheets.layout_for(sheets.get(code_of(draft)), draft, today=day)


def _numbers_in(text: str) -> set[int]:
    """In whatever width and with or without the commas of thousands."""
    return {int(found.replace(",", "")) for found in re.findall(r"[0-9][0-9,]*", unicodedata.normalize("NFKC", text))}
