"""Maps an imported file's offices (室) and branch offices (出先) to the levels that the department register has.

Any unit that keeps its own records counts as a section (課) under the rules, and a section has no child units.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from nerima_core.exchange.department_chart import DIVISION, KIND, NAME, PARENT, SECTION
from nerima_core.exchange.departments import DepartmentBook, key_of
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.rows import Record
from nerima_core.organization.models import DepartmentKind

ROOM, BRANCH = OFFICES = ("室", "出先")
BRANCHES = ("出先機関", "出先機関名", "出先機関等", "出先等", "事業所", "施設", "施設名")
_KINDS = (*OFFICES, *BRANCHES, "課内室", "支所", "出張所", "事務所", "センター", "所", "館")
_BESIDE = "課の下には組織を置けないため、「{name}」は「{section}」と同じ段階に置きます。"


def in_chart(records: Sequence[Record], labels: Sequence[str]) -> tuple[list[Record], list[str]]:
    """Convert a chart's office (室) and branch (出先) columns to standard levels; return the new records and labels.

    An office column to the left of the section (課) column becomes the division (部) column, unless one exists. Every
    other office or branch gets its own row as a section.
    """
    is_division = DIVISION not in labels and {ROOM, SECTION} <= {*labels} and labels.index(ROOM) < labels.index(SECTION)
    names = {BRANCH: SECTION, ROOM: DIVISION if is_division else SECTION}
    if not names.keys() & {*labels}:
        return list(records), list(labels)
    for record in records if is_division else ():
        record.cells[DIVISION], record.stands_for = record.cells.pop(ROOM, ""), {DIVISION: ROOM}
        record.typed = {DIVISION if label == ROOM else label: text for label, text in record.typed.items()}
    rows = [row for record in records for row in _each_office(record)]
    return rows, list(dict.fromkeys(names.get(label, label) for label in labels))


def _each_office(record: Record) -> Iterator[Record]:
    offices = [(level, name) for level in OFFICES if (name := record.cells.pop(level, "").strip())]
    if (section := record.cells.get(SECTION, "").strip()) or not offices:
        yield record
    for level, name in offices:
        words = _BESIDE.format(name=name, section=section) if section else f"「{name}」は、課として取り込みます。"
        cells, remarks = record.cells | {SECTION: name}, [*record.remarks, Remark(KIND, words)]
        yield replace(record, cells=cells, remarks=remarks, stands_for={**record.stands_for, SECTION: level})


def in_table(records: Sequence[Record], book: DepartmentBook, today: date) -> None:
    """Convert the records whose level (段階) is an office (室) or a branch into divisions or sections, in place.

    An office with a section (課) under it becomes a division (部). Any other becomes a section. If its parent is a
    section, it is moved up beside that parent.
    """
    offices = [record for record in records if record.cells.get(KIND, "").strip() in _KINDS]
    sections = [record.cells for record in records if record.cells.get(KIND, "").strip() == SECTION]
    above = {key_of(cells.get(PARENT, "").rpartition(" ")[2]) for cells in sections}
    for record in offices:
        word = record.cells[KIND].strip()
        record.cells[KIND] = DIVISION if key_of(record.cells.get(NAME, "")) in above else SECTION
        record.remarks.append(Remark(KIND, f"「{word}」は、{record.cells[KIND]}として取り込みます。"))
    sections = [record.cells for record in records if record.cells.get(KIND, "").strip() == SECTION]
    in_file = {key_of(cells.get(NAME, "")): cells for cells in sections}
    for record in offices:
        if not (section := record.cells.get(PARENT, "").strip()):
            continue
        standing = book.bearers(section, today, [DepartmentKind.SECTION])
        if own := in_file.get(key_of(section)):
            record.cells[PARENT] = own.get(PARENT, "")
        elif len(standing) == 1 and standing[0].parent:
            record.cells[PARENT] = book.path(standing[0].parent)
        else:
            continue
        record.remarks.append(Remark(PARENT, _BESIDE.format(name=record.cells.get(NAME, ""), section=section)))
