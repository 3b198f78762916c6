"""Converts an organization chart (one column per level) into department import rows (one row per unit)."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import chain, pairwise

from nerima_core.common import municipality
from nerima_core.exchange.department_tree import ABOVE
from nerima_core.exchange.departments import DepartmentBook, key_of
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.options import Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.rows import DITTO, Record
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.organization.models.departments import HEAD_ORGAN

ORGAN, BUREAU, DIVISION, SECTION = LEVELS = ("実施機関", "局", "部", "課")
KIND, PARENT, NAME = "段階", "上位の組織", "名称"
_KINDS = {
    ORGAN: DepartmentKind.ORGAN,
    BUREAU: DepartmentKind.BUREAU,
    DIVISION: DepartmentKind.DIVISION,
    SECTION: DepartmentKind.SECTION,
}
ASSEMBLY = "議会"
# A word in a unit's name → the organ (実施機関) to which that unit may belong, instead of the mayor's.
_OTHER_ORGANS = {
    "教育": "教育委員会", "選挙管理": "選挙管理委員会", "監査": "監査委員", "農業": "農業委員会", "議会": ASSEMBLY,
    "消防": "消防長", "水道": "水道事業管理者", "病院": "病院事業管理者", "公平委員": "公平委員会",
    "人事委員": "人事委員会", "固定資産評価": "固定資産評価審査委員会",
}  # fmt: skip
# A unit under another unit needs a more specific name to raise the question: 農業振興課 and 教育施設課 do not.
_OWN_OFFICE = re.compile(
    r"(?:委員会?|議会|監査|選挙管理)事務局|委員会$|^(?:教育|消防|[上下]*水道|病院)(?:事業)?本?[局部]$"
)
WHICH_ORGAN = "「{name}」は、どの実施機関の組織ですか。"
NO_ORGAN = "長の実施機関（市長など）が登録されていません。先に「組織」で登録するか、「実施機関」の列を加えてください。"
NO_UNIT = "「{name}」は、組織の名称ですか。表題や注記であれば、除外してください。"
_CONTINUED = re.compile(r"\s*[（(](?:続き?|つづき)[)）]$|\s+(?:続き|つづき)$")
_UNIT_ENDING = re.compile(
    r"(?:[局部課室所館園校院場庁署寮長者員監官会]|知事|担当|参事|センター|グループ|チーム)(?:[（(][^（()）]*[)）])?$"
)
_OF_A_TITLE = re.compile(r"[：:。]|\d[年月頁/／]|組織図|機構図|一覧|現在|[（(\s]続き|[（(]続[)）]|つづき")
# Matches a heading above a group of units. It is set off by a symbol, or consists only of generic words for units
# (出先機関, 公の施設).
_GROUP_TITLE = re.compile(
    r"[^\w（(「『].*|[（(][^（()）]*[)）]|.*(?:機関|組織|体制|[構織統]図)等?"
    r"|(?:行政|組織|機構|機関|出先|本庁舎?|[附付]属|地方|教育(?!委員)|関係|その他|公共?|施設|部局|部門|[区市町村]長|知事"
    r"|委員会?|[の各等・\d\s.．]|および|及び){1,8}"
)


def _each_section(record: Record) -> Iterator[Record]:
    """Yield one record for each section (課) that the record's section cell lists, or else the record itself.

    The cell is split only if every piece ends like a section's name, so a name that merely wraps stays whole.
    """
    names = [name.strip() for name in re.split(r"[\n、,，]", record.cells.get(SECTION, "")) if name.strip()]
    if len(names) < 2 or not all(name.endswith(("課", "室", "所", "館", "局", "センター")) for name in names):
        yield record
        return
    for name in names:
        remark = Remark(NAME, f"1つのセルにある{len(names)}つの課を、別々の課と読みました。")
        yield replace(record, cells=record.cells | {SECTION: name}, remarks=[*record.remarks, remark])


def _lone_section(record: Record) -> str:
    """Return the text of the record's section (課) cell if the rest of its row is empty, and otherwise ""."""
    filled = {label for label in record.cells if record.file_text(label).strip()}
    if filled != {SECTION} or record.merged or any(record.unplaced.values()):
        return ""
    return "".join(record.cells[SECTION].splitlines()).strip()


def _has_gap(above: Record, below: Record) -> bool:
    """Return whether an empty line, repeated headings or the end of a sheet lies between the two records."""
    top, _, bottom, _ = above.extent
    return below.place.number != above.place.number + (1 if above.place.part else bottom - top + 1)


def _page_titles(records: Sequence[Record]) -> set[str]:
    """Return the texts that are alone in their row, in the section (課) column, and look like page titles."""
    names = [_lone_section(record) for record in records]
    counts = Counter(filter(None, names))
    uppers = [record.file_text(DIVISION) for record in records]
    fills_each_row = len(counts) == 1 and any(upper and upper == below for upper, below in pairwise(uppers))
    gaps = [_has_gap(above, below) for above, below in pairwise(records)]
    is_spaced = len(gaps) > 1 and all(gaps)
    breaks = [False, *(gap and not is_spaced for gap in gaps), True]
    ours = municipality.current().name
    strays = set()
    for name, (is_after_break, is_before_break) in zip(names, pairwise(breaks), strict=False):
        is_ours = bool(ours) and name.startswith(ours)
        # 見本市役所 ends like a unit's name, but has nothing but the municipality's name before that ending.
        is_unusual = not _UNIT_ENDING.search(name, pos=len(ours) + 2 if is_ours else 0)
        is_apart = (is_after_break and is_before_break) or fills_each_row
        has_sign = is_ours or counts[name] > 1 or is_after_break or is_before_break
        if name and not name.endswith(SECTION) and (is_apart or (is_unusual and has_sign)):
            strays.add(name)
    return strays


class Chart:
    """A converter from the rows of an organization chart to one import row per unit.

    Each unit is produced once, where the chart first names it. A parent unit that is already registered gets no row.
    """

    def __init__(self, book: DepartmentBook, today: date, options: Options) -> None:
        self.book, self.today, self.options = book, today, options
        self.answers = {key_of(name): organ for name, organ in options.values.get(ORGAN, {}).items()}
        organs = [row for row in book.rows.values() if row.kind == DepartmentKind.ORGAN and row.exists_on(today)]
        heads = [row for row in organs if HEAD_ORGAN.fullmatch(row.name)]
        heads += [row for row in organs if row.name.endswith("長") and not row.is_assembly]
        self.head = heads[0].name if heads else ""
        self.organs = [row.name for row in organs]
        self.seen: set[tuple[str, ...]] = set()
        self.above: dict[str, str] = {}

    def rows(self, records: Sequence[Record]) -> Iterator[Record]:
        """Yield one import row for each unit that the chart's `records` name, except a registered parent unit.

        The other cells of a chart row go to its lowest unit. A chart row with no unit, or with a doubtful name, gives a
        row without a name.
        """
        strays = _page_titles(records)
        for record in chain.from_iterable(map(_each_section, records)):
            if doubted := self._doubtful_name_row(record, strays):
                yield doubted
                continue
            units = self._with_organ(record, self._units(record))
            parent, path, own = "", (), record.stands_for
            for level, name in units:
                is_lowest = level == units[-1][0]
                path = (*path, key_of(name))  # type: ignore[assignment]
                standing = self._standing(level, name, parent)
                question = None if standing else self._question(units[: len(path)])
                if path not in self.seen and (is_lowest or standing is None):
                    row = self._row(record, level, name, parent, standing, is_lowest=is_lowest)
                    row.stands_for = {KIND: "", NAME: level, PARENT: units[len(path) - 2][0] if parent else ORGAN}
                    row.stands_for = {key: own.get(label, label) for key, label in row.stands_for.items()}
                    yield _with_open_question(row, question) if question else row
                elif is_lowest:
                    continue  # a section (課) is repeated in the row of each of its teams (係)
                self.seen.add(path)
                parent = self.book.path(standing) if standing else f"{parent or self._top(level)} {name}".strip()
                parent = name if question else parent
            if not units:
                yield replace(record, cells={KIND: "", PARENT: "", NAME: ""})

    def _doubtful_name_row(self, record: Record, strays: set[str]) -> Record | None:
        """Return an import row that only asks if a new name in the organization chart is really a unit, or None.

        None means that no name in `record` is doubtful, or that the user has confirmed it. A doubtful one may be a
        title or a note, so no units are placed under it.
        """
        written = {level: name for level in LEVELS if level not in record.given and (name := self._name(record, level))}
        for level, name in written.items():
            is_line = len(written) == 1 and (name in strays if level == SECTION else not _UNIT_ENDING.search(name))
            is_group = level in (DIVISION, SECTION) and {*written.values()} == {name} and _GROUP_TITLE.fullmatch(name)
            if key_of(name) in self.book.by_key or not (is_line or is_group or _OF_A_TITLE.search(name)):
                continue
            question = Question("", NO_UNIT.format(name=name[:60]), is_risky=True, may_leave=True)
            if not self.options.accepts(question):
                cells = {KIND: "", PARENT: "", NAME: ""}
                return replace(record, cells=cells, questions=[*record.questions, question], stands_for={NAME: level})
        return None

    def _name(self, record: Record, level: str) -> str:
        """Return the unit name in the record's cell for `level`, without line breaks.

        A "continued" suffix is dropped if the name repeats the row above: 「総務部（つづき）」 gives 総務部.
        """
        name = "".join(record.cells.get(level, "").splitlines()).strip()
        continued = _CONTINUED.sub("", name)
        return continued if continued and key_of(continued) == key_of(self.above.get(level, "")) else name

    def _units(self, record: Record) -> list[tuple[str, str]]:
        """Return the (level, name) pairs of the units in a chart row, from the top level down.

        An empty cell to the left of the first name repeats the unit of the row above; a dash means no unit.
        """
        units: list[tuple[str, str]] = []
        is_leading = True
        for level in (level for level in LEVELS if level in record.cells):
            name = self._name(record, level)
            is_leading = (
                is_leading and (not name or level in record.given) and record.typed.get(level, "同上").strip() in DITTO
            )
            is_above = is_leading or record.typed.get(level, "").strip() in DITTO
            if is_above and not name and (name := self.above.get(level, "")) and level != SECTION:
                record.remarks.append(Remark(PARENT, f"{level}が空欄のため、上の行の「{name}」と読みました。"))
            self.above[level] = name
            if name and not (units and key_of(units[-1][1]) == key_of(name)):
                units.append((level, name))
        if units and units[-1][0] in (BUREAU, DIVISION) and units[-1][1].endswith(SECTION):
            # 会計課 belongs to no division (部), and is written in that column or across both
            units[-1] = (SECTION, units[-1][1])
        return units

    def _with_organ(self, record: Record, units: list[tuple[str, str]]) -> list[tuple[str, str]]:
        """Return a chart row's (level, name) path under the organ that the user chose for one of its units, if any.

        An organ (実施機関) is the mayor or an independent body, such as the board of education. Units above the one
        that the user placed are dropped from the path, because they belong to the mayor. The path is unchanged if it
        already names an organ, or if the user chose the mayor.
        """
        if not units or units[0][0] == ORGAN:
            if ORGAN in record.corrected and len(units) > 1:
                self.answers[key_of(units[1][1])] = units[0][1]
            return units
        for at, (_, name) in reversed(list(enumerate(units))):
            if organ := self.answers.get(key_of(name)):
                if organ == self.head:
                    return units
                return [(ORGAN, organ), *units[at + (key_of(organ) == key_of(name)) :]]
        return units

    def _question(self, units: Sequence[tuple[str, str]]) -> Question | None:
        """Return a question about which organ (実施機関) the last of `units` belongs to, or None.

        The question is asked only if the chart names no organ, the unit's name suggests one other than the mayor's, and
        neither an answer nor a higher unit's name settles it.
        """
        *above, (_, name) = units
        word = next((word for word in _OTHER_ORGANS if word in name), "")
        is_settled = units[0][0] == ORGAN or any(word in upper for _, upper in above)
        is_settled = is_settled or any(key_of(unit) in self.answers for _, unit in units)
        if not word or not self.organs or is_settled or (above and not _OWN_OFFICE.search(name)):
            return None
        likely = [organ for organ in self.organs if word in organ] or [_OTHER_ORGANS[word]]
        choices = tuple(dict.fromkeys([*likely, *self.organs]))
        return Question(ORGAN, WHICH_ORGAN.format(name=name), is_risky=True, value=name, choices=choices)

    def _top(self, level: str) -> str:
        return "" if level == ORGAN else self.head

    def _standing(self, level: str, name: str, parent: str) -> Department | None:
        there = self.book.bearers(f"{parent}{name}", self.today, [_KINDS[level]] if level == SECTION else ABOVE)
        own = [row for row in there if row.lineage[-1].name == self.head] if len(there) > 1 else there
        return own[0] if len(own) == 1 else None

    def _row(
        self, record: Record, level: str, name: str, parent: str, standing: Department | None, *, is_lowest: bool
    ) -> Record:
        row = replace(record, remarks=list(record.remarks)) if is_lowest else Record(record.place, {})
        if standing is not None:
            parent = self.book.path(standing.parent) if standing.parent else ""
        elif not parent and (parent := self._top(level)):
            words = f"実施機関の列がないため、「{name}」は「{parent}」の下に置きます。"
            row.remarks.append(Remark(PARENT, words))
        elif not parent and level != ORGAN:
            row.faults = {**row.faults, PARENT: NO_ORGAN}
        row.cells = row.cells | {
            KIND: str(DepartmentKind(standing.kind if standing else _KINDS[level]).label),
            PARENT: parent,
            NAME: name,
        }
        if level == ORGAN and standing is None and name.endswith(ASSEMBLY):
            row.cells.setdefault(ASSEMBLY, "該当")
        return row


def _with_open_question(row: Record, question: Question) -> Record:
    """Attach `question` to the row, and blank the row's parent unit until the question is answered."""
    row.cells[PARENT], row.questions = "", [*row.questions, question]
    row.remarks = [remark for remark in row.remarks if remark.column != PARENT]
    return row
