"""入力箇所: the field at which each finding is mended, for the editors and for the links to them."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from django.urls import reverse

from registry.records.filings.links import question_url
from registry.records.models import Paper, RecordVersion
from registry.records.review.checks.base import UNWRITTEN
from registry.records.review.checks.parts import PARTS, MissingPart, request_for
from registry.records.review.checks.reading import Facet, PaperReading, Reading, field_name, section_key
from registry.records.review.checks.running import Checked
from registry.records.sheets.kinds import kind_of, sheet_name


@dataclass(frozen=True)
class Place:
    """入力箇所: the sheet or paper, the label of its field where one is meant, and the address."""

    name: str
    label: str
    url: str

    @property
    def words(self) -> str:
        """Both names."""
        return f"{self.name}の「{self.label}」" if self.label else self.name


@dataclass(frozen=True)
class Note:
    """What one rule says of one field of a sheet or paper; `field` is its name in the editor's form."""

    result: Checked
    row: RecordVersion | Paper
    field: str
    label: str
    words: str
    lines: tuple[str, ...]

    def place(self, *, may_edit: bool) -> Place:
        """The field; for who may not edit, the page that shows it."""
        name = f"資料「{self.row}」" if isinstance(self.row, Paper) else sheet_name(self.row)
        return Place(name, self.label, self._editor_url() if may_edit else self.row.get_absolute_url())

    def _editor_url(self) -> str:
        row = self.row
        if isinstance(row, Paper):
            return f"{reverse('edit_paper', args=[row.pk])}#id_{self.field}"
        return question_url(row, field=self.field, check=self.result.rule.code)


def notes(result: Checked, reading: Reading) -> list[Note]:
    """A finding at each field that can settle it: in the papers, then on the sheets, unless it asks for prose."""
    rule, spots = result.rule, result.finding.spots
    kinds = rule.kinds or reading.kinds
    found = []
    for paper in reading.papers_on(*kinds) if rule.fill_in else ():
        found += _of_paper(result, paper)
    for record in dict.fromkeys(spot.record for spot in spots):
        found += _of_record(result, record)
    return found


def places(result: Checked, reading: Reading, *, may_edit: bool) -> list[Place]:
    """Where a finding is mended."""
    if result.finding.missing_kinds:  # the page offers to add them
        return []
    found: dict[object, Place] = {}
    for note in notes(result, reading):
        found.setdefault((note.row, note.field), note.place(may_edit=may_edit))
    if may_edit and not found and not reading.records:
        return [Place("記録票を追加", "", reverse("add_record", args=[reading.proposal.pk]))]
    return list(found.values())


def _of_paper(result: Checked, paper: PaperReading) -> Iterator[Note]:
    lines = tuple(dict.fromkeys(spot.words for spot in result.finding.spots if spot.words))
    parts = defaultdict(list)
    for facets, part in _facets(result):
        keys = (section_key(paper, facet) for facet in (*facets, Facet.SCOPE))
        parts[next(filter(None, keys), "")].append(part)
    for key in filter(None, parts):
        yield Note(result, paper.paper, f"text_{key}", paper.headings[key], _words(result, parts[key]), lines)


def _of_record(result: Checked, record: RecordVersion) -> Iterator[Note]:
    compared = next(filter(None, (field_name(record, facet) for facet in result.rule.fill_in)), "")
    lines = defaultdict(list)
    for spot in result.finding.spots:
        if spot.record == record:
            # The editor offers the two figures of a 類型 as one choice.
            lines[spot.field.replace("criterion_type", "criterion") or compared].append(spot.words)
    for name in filter(None, lines):
        said = tuple(dict.fromkeys(filter(None, lines[name])))
        yield Note(result, record, name, kind_of(record).label_of(name), _words(result, []), said)


def _facets(result: Checked) -> list[tuple[tuple[Facet, ...], str]]:
    """Each missing part with where it may be written, the best place first; a finding without parts as one."""
    rule = result.rule
    parts = result.finding.parts if rule.parts_label == UNWRITTEN else ()
    own = {part: PARTS.get(part, MissingPart()).facet for part in parts or [""]}
    return [((facet, *rule.fill_in) if facet else rule.fill_in, part) for part, facet in own.items()]


def _words(result: Checked, parts: list[str]) -> str:
    return request_for(parts) if any(parts) else result.finding.hint or result.words
