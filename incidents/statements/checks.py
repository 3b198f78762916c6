"""書類の検査: whether a sheet about an incident is owed, of what day it is, and what keeps it from going out."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from django.db.models import Q
from django.utils import timezone

from incidents.audiences import sequels
from incidents.duties import owed_laws
from incidents.duties.scope import read_scope
from incidents.duties.standing import duties_of
from incidents.models import (
    LEAK_REPORTS,
    Counted,
    Incident,
    IncidentStatus,
    Publication,
    Quantity,
    Statement,
    StatementKind,
    StatementSection,
    StatementStatus,
    Style,
)
from incidents.models.statements import OWN_WORDS
from incidents.publication.corrections import former_figure, require_present_figures
from incidents.publication.polite_style import polite
from incidents.publication.wording import FOR_OUTSIDE, is_bare, is_worded, public_words
from incidents.statements import completeness, composition, form_items, joint_releases, outside
from incidents.statements.comparison import numbers_in
from incidents.statements.contacts import contact_on, without_leavers
from incidents.statements.facts import Facts, facts_of
from incidents.statements.measure_notes import says_the_same
from incidents.statements.particulars import without_receivers
from incidents.statements.sheets import code_of, values
from incidents.statements.staff_names import require_no_staff_names
from nerima_core.common.repeated_reads import read_once, reading_once
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.dispatches import kinds, register
from nerima_core.history.errors import DomainError
from nerima_core.printing import sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.filling import TO_FILL
from nerima_core.web.obstacles import Obstacle

_OPENING = ("to", "when", "where", "lead", "basis", "report_type")


class NotOwed(DomainError):
    """義務のない報告: no head of this law was found."""

    default_message = (
        "この法律の報告対象に該当する号がありません。先に報告義務を判定してください。"
        "義務がなくても報告する場合は、「任意の報告」を選択して作成してください。"
    )


class HeadsUndecided(DomainError):
    """判定前の確報: it states which heads apply."""

    def __init__(self, articles: Sequence[str]) -> None:
        super().__init__(
            f"判定が済んでいない号があるため、確報は発出できません：{'、'.join(articles)}。"
            "先に「報告義務を判定」で、該当か非該当かを登録してください。"
        )


class Incomplete(DomainError):
    """答えのない項目: what the law asks for is not in the sheet."""

    def __init__(self, headings: Sequence[str], kind: str) -> None:
        is_final = kind == StatementKind.FINAL
        words = "「未判明」にチェックを入れ、追完の予定日を" if is_final else "「調査中」と"
        super().__init__(
            f"つぎの項目に回答がないため、発出できません：{'、'.join(headings)}。不明な場合は{words}入力してください。"
        )


class Unfilled(DomainError):
    """記入もれ: words that were to be filled in."""

    def __init__(self, headings: Sequence[str]) -> None:
        super().__init__(f"「{TO_FILL}」が残っています：{'、'.join(headings)}")


class PartsMissing(DomainError):
    """A part of the letterhead, or a section that the layout has gained since the paper was drafted."""

    def __init__(self, labels: Sequence[str]) -> None:
        super().__init__(f"つぎの項目がないため、発出できません：{'、'.join(labels)}。「編集」で入力してください。")


class WrongPaperDay(DomainError):
    """書類の日付の誤り: before the case was known, or after the sheet went out."""

    def __init__(self, why: str) -> None:
        super().__init__(f"書類の日付は、{why}の日にしてください。")


class OtherLayout(DomainError):
    """様式の異なる日付: the layout of that day has other sections."""

    def __init__(self, day: date) -> None:
        super().__init__(
            f"{format_date(day)}の書類は、項目の異なる様式になります。この日付の書類は、新規に作成してください。"
        )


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
    """Raise what keeps the sheet from going out: Incomplete, Unfilled, PartsMissing, NamesStaff."""
    sections = [row for row in statement.sections.all() if not row.is_removed]
    if missing := completeness.gaps(statement.kind, sections):
        raise Incomplete(missing, statement.kind)
    if left := completeness.unfilled(sections):
        raise Unfilled(left)
    if parts := missing_parts(statement):
        raise PartsMissing([part.label for part in parts])
    # The head who signs is named, and the Commission asks for the name of its contact.
    is_signed = has_letterhead(statement) and statement.issuer == form_items.signer(statement)
    places = [("件名", statement.title), ("発出者", "" if is_signed else statement.issuer)]
    told = [row for row in sections if row.key != "contact" or statement.kind not in LEAK_REPORTS]
    require_no_staff_names(places + [(f"「{row}」", f"{row.heading}\n{row.text}") for row in told])


def require_same_figures(statement: Statement) -> None:
    """Raise DomainError where a figure of the case was typed over in the paper, or its summary has a former one."""
    if not joint_releases.incidents_of(statement)[1:]:
        for section in statement.sections.filter(key="overview", is_removed=False):
            require_present_figures(statement.incident, _without_recovery_note(section.text, statement.incident))
    rows = Quantity.objects.filter(incident__in=joint_releases.incidents_of(statement), is_removed=False)
    figures = set(rows.filter(counted=Counted.AFFECTED).values_list("value", flat=True))
    for section in statement.sections.filter(Q(key="lost") | Q(key__startswith="persons"), is_removed=False):
        if lost := sorted((numbers_in(section.drafted) & figures) - numbers_in(section.text)):
            raise DomainError(
                f"「{section}」に、事故に登録された数（{lost[0]:,}）がありません。"
                "数は、書類ではなく事故の編集で変更してください。"
            )


def _without_recovery_note(text: str, incident: Incident) -> str:
    """The note tells what was done on a past day, for as many persons as were known then."""
    return text.replace(polite(incident.recovery_note), "").replace(incident.recovery_note, "")


def needs_wording(statement: Statement) -> bool:
    """Whether the office has still to write what this paper tells outsiders."""
    incident = statement.incident
    if statement.kind == StatementKind.COUNCIL_REPORT:
        return is_bare(public_words(incident))
    if statement.kind not in FOR_OUTSIDE:
        return False
    has_lines = statement.kind == StatementKind.PRESS_RELEASE and incident.has_private_note
    if not is_worded(incident) or former_figure(incident, incident.public_summary):
        return True
    if has_former_contact(incident):
        return True
    return has_lines and facts_of(incident, statement.paper_day).has_unworded_lines


def has_former_contact(incident: Incident) -> bool:
    """Whether its 問合せ先 names a 課 that is gone or renamed. Only a person knows the present 係 and telephone."""
    return contact_on(incident.contact, timezone.localdate()) != incident.contact


def missing_parts(statement: Statement) -> list[Obstacle]:
    """What keeps a draft from being issued, each with its field."""
    return completeness.missing_parts(statement, sections_to_edit(statement), has_letterhead=has_letterhead(statement))


def with_same_number(statement: Statement) -> Statement | None:
    """Of the register's paper with the same 文書番号, the statement if it is one; it does not bar issuing."""
    twin = register.with_same_number(kinds.get(Statement.PAPER_KIND), statement, {})
    is_other = twin is not None and twin.kind == Statement.PAPER_KIND and twin.row != statement.pk
    return Statement.objects.get(pk=twin.row) if is_other else None


def has_letterhead(statement: Statement) -> bool:
    """Whether its layout has 文書番号, issuer and seal."""
    return bool(wording_of(statement).get("letterhead"))


def sections_to_edit(statement: Statement) -> list[StatementSection]:
    """The sections of a draft and, unsaved and each after its predecessor, those that its layout has gained since."""
    if statement.pk is None:
        return [section_of(statement, one) for one in drafted_now(statement)]
    stored = list(statement.sections.all())
    rows = [row for row in stored if not row.is_removed]
    if {spec["key"] for spec in wording_of(statement)["sections"]} <= {row.key for row in stored}:
        return rows
    place = 0
    for one in drafted_now(statement):
        if all(row.key != one.key for row in stored):
            rows.insert(place, section_of(statement, one))
        place = next((at + 1 for at, row in enumerate(rows) if row.key == one.key), place)
    return rows


def section_of(statement: Statement, one: composition.Drafted) -> StatementSection:
    """Unsaved."""
    text = without_leavers(one.text) if statement.law and one.key == "contact" else one.text
    return StatementSection(
        statement=statement, key=one.key, heading=one.heading, style=one.style, text=text, drafted=one.text
    )


def require_owed(incident: Incident, kind: str, law: str, *, is_voluntary: bool = False) -> bool:
    """Whether it is a voluntary report. Raises NotOwed for one that is neither that, nor owed, nor follows another."""
    earlier = list(incident.statements.left().filter(kind__in=LEAK_REPORTS, law=law)) if kind in LEAK_REPORTS else []
    if incident.status == IncidentStatus.CANCELLED and not earlier:
        raise DomainError(
            "取り消した事故で作成できる書類は、送付済みの漏えい等報告の取下げのみです。他の書類は、事故を復元してから作成してください。"
        )
    if kind not in LEAK_REPORTS or law in owed_laws(incident):
        return False
    if not earlier and not (is_voluntary and law in read_scope(incident, is_answered=True).laws):
        raise NotOwed
    return all(row.is_voluntary for row in earlier)


def undecided_heads(statement: Statement, on: date) -> HeadsUndecided | None:
    """The refusal of a 確報 that cannot go out yet."""
    if statement.kind != StatementKind.FINAL:
        return None
    duties = duties_of(statement.incident, on)
    return HeadsUndecided(duties.names_of(duties.undecided)) if duties.undecided else None


def require_known(incident: Incident, paper_day: date) -> None:
    """Raise WrongPaperDay for a day on which nobody knew of the case yet."""
    known = known_day(incident)
    if known.start and paper_day < known.start:
        raise WrongPaperDay(f"発覚日（{known.text}）から")


def require_same_sections(statement: Statement, day: date) -> None:
    """Raise OtherLayout where a sheet of `day` has other sections."""
    moved = Statement(incident=statement.incident, kind=statement.kind, law=statement.law, paper_day=day)
    keys, others = ([spec["key"] for spec in wording_of(one)["sections"]] for one in (statement, moved))
    if keys != others:
        raise OtherLayout(day)


def drafted_now(statement: Statement) -> list[composition.Drafted]:
    """What the facts give now, in the layout of the paper's day."""
    facts = [facts_of(incident, statement.paper_day) for incident in joint_releases.incidents_of(statement)]
    return drafted_from(facts, statement, wording_of(statement))


def drafted_from(facts: Sequence[Facts], statement: Statement, wording: Mapping) -> list[composition.Drafted]:
    """The sections that `facts`, one for each of its incidents, give the statement."""
    worded = [outside.for_outside(case) for case in facts] if statement.kind in FOR_OUTSIDE else facts
    sections = _composed(worded, statement, wording)
    place = next((place for place, section in enumerate(sections) if section.key not in _OPENING), 0)
    return [*sections[:place], *_additions(facts, statement), *sections[place:]]


def _composed(facts: Sequence[Facts], statement: Statement, wording: Mapping) -> list[composition.Drafted]:
    if wording.get("letterhead"):
        facts = [replace(one, details=form_items.details_of(statement, one)) for one in facts]
    stored_keys = {section.key for section in statement.sections.all()} if statement.pk else set()
    facts = [replace(case, kind=statement.kind, stored_keys=stored_keys) for case in facts]
    return composition.draft_jointly(facts, statement.law, wording)


def _additions(facts: Sequence[Facts], statement: Statement) -> Iterator[composition.Drafted]:
    """Yield the sections that follow from the case, in whatever layout."""
    is_release = statement.kind == StatementKind.PRESS_RELEASE
    if is_release and (organ := form_items.other_organ(statement)):
        yield composition.Drafted("sender", "発 表 者", Style.HEAD, organ)
    if statement.status != StatementStatus.DRAFT or statement.incident.status == IncidentStatus.CANCELLED:
        return
    keys = {section.key for section in statement.sections.all()} if statement.pk else set()
    if keys and sequels.SECTION not in keys:  # it was drafted as a first paper
        return
    incidents = [case.incident for case in facts]
    # Also a letter that is no 続報, because some of its readers had none, needs a place to say whom it is for.
    if keys or any(sequels.last_paper(statement, incident) for incident in incidents):
        text = sequels.sequel_text(statement, incidents, is_correction="replaces" in keys)
        yield from later_sections(statement, text)


def later_sections(statement: Statement, changes: str) -> list[composition.Drafted]:
    """Return the place for the office's own words, and the changed values. Neither is printed while it is empty."""
    return [
        composition.Drafted(OWN_WORDS, "今回の報告の説明" if statement.law else "", Style.PROSE, ""),
        composition.Drafted(sequels.SECTION, sequels.REPORT_HEADING if statement.law else "", Style.PROSE, changes),
    ]


def behind_the_facts(statement: Statement) -> list[StatementSection]:
    """The sections whose facts have changed since they were drafted, each with `now`; none of a sheet from paper."""
    sections = [row for row in statement.sections.all() if not row.is_removed]
    if statement.status == StatementStatus.DROPPED or not any(row.drafted for row in sections):
        return []
    now = {one.key: one.text for one in drafted_now(statement)}
    for row in sections:
        row.now = now.get(row.key, row.drafted)
    return [row for row in sections if not says_the_same(row.drafted, row.now)]


@reading_once()
def no_longer_true(statement: Statement) -> list[StatementSection]:
    """`behind_the_facts`, but for what an approved paper may leave unsaid: who was told since, and a letter's measures.

    Nor need it add the number of receivers.
    """
    behind = [row for row in behind_the_facts(statement) if row.drafted != without_receivers(vars(row)["now"])]
    behind = [row for row in behind if not row.text or row.text != vars(row)["now"]]  # it was typed or chosen so
    if not behind or statement.kind in LEAK_REPORTS:
        return behind
    said = "\n".join(row.drafted for row in behind)
    facts = [facts_of(incident, statement.paper_day) for incident in joint_releases.incidents_of(statement)]
    facts = [outside.as_named(one, said, with_measures=statement.kind == StatementKind.NOTICE) for one in facts]
    then = {section.key: section.text for section in drafted_from(facts, statement, wording_of(statement))}
    return [row for row in behind if not says_the_same(row.drafted, then.get(row.key, ""))]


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
    if statement.status == StatementStatus.DRAFT:
        return _draft_layout(statement.kind, statement.paper_day)
    return sheets.layout_for(sheets.get(code_of(statement)), statement, today=statement.paper_day)


@read_once
def _draft_layout(kind: str, day: date) -> SheetLayout:
    draft = Statement(kind=kind, paper_day=day)
    return sheets.layout_for(sheets.get(code_of(draft)), draft, today=day)
