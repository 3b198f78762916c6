"""組織の名称: the departments by the names that files give them, old names and near misses included."""

import difflib
import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date, timedelta
from functools import lru_cache
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.functional import cached_property

from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.cp932 import same_text
from nerima_core.common.text import name_key
from nerima_core.common.values.names import without_contact
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import UnknownValueError, Value, day_of, plain
from nerima_core.exchange.drafts import Remark
from nerima_core.organization.models import Department, DepartmentKind, Succession

key_of = lru_cache(maxsize=1024)(name_key)  # each row asks for its department several times

HEADINGS = (
    "担当課",
    "主管課",
    "所管",
    "所管部署",
    "担当部署",
    "所属",
    "所属名",
    "課",
    "課名",
    "所管課名",
    "担当課名",
    "部課名",
)
_LABEL = re.compile(rf"\A(?:所管課|{'|'.join(HEADINGS)})\s*[:：]")
_JOINTS = "・/>-"
_BELOW = re.compile(r"[・/(]?[^課、,]*(?:係|担当|グループ|班|チーム|室)\)?")
_MUNICIPALITY = re.compile("(?:[^部局課]{1,8}[都道府県市区町村])?(?:役所|役場|庁)?(?:部局|事務局)?")


class DepartmentBook:
    """組織の名簿: every department of every time, in two statements."""

    def __init__(self) -> None:
        self.rows = {row.pk: row for row in Department.objects.order_by("pk")}
        for row in self.rows.values():
            if row.parent_id:
                row.parent = self.rows[row.parent_id]
        self.by_key: dict[str, list[Department]] = defaultdict(list)
        for row in self.rows.values():
            for key in self._keys(row):
                self.by_key[key].append(row)
        self.labels = self._labels()
        self._near: dict[str, list[str]] = {}
        self._names: dict[tuple[date, tuple[str, ...]], list[str]] = {}
        self._within: dict[tuple[str, date], Department | None] = {}

    @cached_property
    def successors(self) -> dict[int, list[tuple[date, int]]]:
        """Who took over from whom, and when."""
        found: dict[int, list[tuple[date, int]]] = defaultdict(list)
        for before, after, on in Succession.objects.order_by("on", "pk").values_list("before_id", "after_id", "on"):
            found[before].append((on, after))
        return found

    def label(self, department: Department) -> str:
        """The shortest name that means no other department: 「区民部 収納課」, else with the 実施機関 before it."""
        return self.labels.get(department.pk, department.full_name)

    def find(self, text: str, day: date, kinds: Iterable[str] = (DepartmentKind.SECTION,)) -> Department:
        """The department of that name that exists on `day`.

        ValueError: none of that name (with the nearest), several, or one that has not begun or has ended (with its
        successors on that day).
        """
        named = [row for row in self.by_key.get(key_of(text), []) if row.kind in kinds]
        there = self.bearers(text, day, kinds)
        if len(there) == 1:
            return there[0]
        if there:
            words = "、".join(f"「{self.path(row)}」" for row in there)
            message = f"「{text}」という組織は{len(there)}つあります。つぎのように入力してください：{words}"
            raise UnknownValueError(message, self.names_on(day, kinds), text)
        if named:
            message = self._gone(named, day)
        elif others := self.bearers(text, day, DepartmentKind.values):
            message = self._other_level(others[0], day, kinds)
        else:
            message = self._unknown(text, day, kinds)
        raise UnknownValueError(message, self.names_on(day, kinds), text)

    def names_on(self, day: date, kinds: Iterable[str] = (DepartmentKind.SECTION,)) -> list[str]:
        """The labels of the departments that exist on `day`."""
        key = (day, tuple(kinds))
        if key not in self._names:
            self._names[key] = [
                self.label(row) for row in self.rows.values() if row.kind in key[1] and row.exists_on(day)
            ]
        return self._names[key]

    def within(self, text: str, day: date) -> Department | None:
        """The one 課 that `text` names together with a 係 behind it or the units above before it; None otherwise.

        What stands before it must not be another 部: 「教育部 総務課」 is not the 総務課 of 総務部.
        A label before the name and contact details behind it are ignored.
        """
        key = key_of(text)
        if key in self.by_key:
            return None
        name = _LABEL.sub("", without_contact(text).value)
        if (key := key_of(name)) in self.by_key:
            named = self.bearers(name, day)
            return named[0] if len(named) == 1 else None
        if (key, day) not in self._within:
            sections = [row for row in self.rows.values() if row.kind == DepartmentKind.SECTION and row.exists_on(day)]
            found = [row for row in sections if _is_named_within(row, key)]
            longest = [row for row in found if len(row.name) == max(len(one.name) for one in found)]
            self._within[key, day] = longest[0] if len(longest) == 1 else None
        return self._within[key, day]

    def bearers(self, text: str, day: date, kinds: Iterable[str] = (DepartmentKind.SECTION,)) -> list[Department]:
        """Every department that bears the name on `day`."""
        return [row for row in self.by_key.get(key_of(text), []) if row.kind in kinds and row.exists_on(day)]

    def path(self, department: Department) -> str:
        """All names from the 実施機関 down: 「区長 区民部 収納課」."""
        return " ".join(unit.name for unit in reversed(department.lineage))

    def _gone(self, named: list[Department], day: date) -> str:
        gone = named[-1]
        if gone.valid_from and gone.valid_from > day:
            return f"「{self.label(gone)}」は{format_date(gone.valid_from)}に設置された組織です。"
        later = self._successors_on(gone, day)
        words = "、".join(f"「{self.label(row)}」" for row in later)
        advice = f"承継した{words}に置き換えてください。" if later else "承継した組織は登録されていません。"
        last = gone.valid_to - timedelta(days=1) if gone.valid_to else day
        return f"「{self.label(gone)}」は{format_date(last)}までの組織です。{advice}"

    def _other_level(self, unit: Department, day: date, kinds: Iterable[str]) -> str:
        wanted = "または".join(DepartmentKind(kind).label for kind in kinds)
        below = [row for row in self.rows.values() if row.kind in kinds and row.exists_on(day) and unit in row.lineage]
        examples = f"（{'、'.join(row.name for row in below[:3])}など）" if below else ""
        return f"「{self.label(unit)}」は{unit.get_kind_display()}です。{wanted}を指定してください{examples}。"

    def _successors_on(self, department: Department, day: date) -> list[Department]:
        found, waiting, seen = [], [department.pk], {department.pk}
        while waiting:
            for on, after in self.successors.get(waiting.pop(), []):
                if on <= day and after not in seen:
                    seen.add(after)
                    row = self.rows[after]
                    (found.append(row) if row.exists_on(day) else waiting.append(after))
        return sorted(found, key=lambda row: row.pk)

    def _unknown(self, text: str, day: date, kinds: Iterable[str]) -> str:
        if text not in self._near:
            keys = [key for key, rows in self.by_key.items() if any(row.kind in kinds for row in rows)]
            close = difflib.get_close_matches(key_of(text), keys, n=3, cutoff=0.6)
            close += [key for key in keys if key in key_of(text)]
            rows = {row.pk: row for key in close for row in self.by_key[key] if row.kind in kinds}
            self._near[text] = [self._advice(row, day) for row in list(rows.values())[:3]]
        near = self._near[text]
        words = f"名称の近い組織：{'、'.join(near)}" if near else "名称の近い組織もありません。"
        return f"「{text[:60]}」という組織はありません。{words}"

    def _advice(self, department: Department, day: date) -> str:
        if department.exists_on(day):
            return f"「{self.label(department)}」"
        later = "、".join(f"「{self.label(row)}」" for row in self._successors_on(department, day))
        return f"「{self.label(department)}」（廃止。承継：{later or 'なし'}）"

    def _keys(self, row: Department) -> set[str]:
        """Its own name, and with more and more of the units above before it."""
        names = [unit.name for unit in row.lineage]
        return {key_of("".join(reversed(names[:length]))) for length in range(1, len(names) + 1)}

    def _labels(self) -> dict[int, str]:
        """A label is the full name where no other department of any time bears it."""
        bearers = Counter(row.full_name for row in self.rows.values())
        return {row.pk: row.full_name if bearers[row.full_name] == 1 else self.path(row) for row in self.rows.values()}


def _is_named_within(section: Department, key: str) -> bool:
    before, name, behind = key.rpartition(key_of(section.name))
    if not name or (behind and not _BELOW.fullmatch(behind)):
        return False
    above = [key_of(unit.name) for unit in section.lineage[1:]]
    if len(above) > 1 and before.strip(_JOINTS).endswith(above[0]):
        return True
    for unit in above:
        before = before.replace(unit, "")
    return bool(_MUNICIPALITY.fullmatch(before.strip(_JOINTS)))


class DepartmentName(Value):
    """所管課の名称: the cell of a department; `book` and `today` are set before the rows are read."""

    takes_parts = is_said_once = True
    kind = ValueKind.ORGANISATION

    @cached_property
    def book(self) -> DepartmentBook:
        """The names, read when the first is asked for."""
        return DepartmentBook()

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> Department | None:
        """The department on the last day of the row: the day before its abolition, else today or its later 開始日.

        What the register already says is taken as it is, also when that department is gone.
        """
        text = plain(value)
        standing = draft.state.get("department") if draft else None
        if standing is not None and self.is_named(standing, text):
            return standing
        day = self._last_day(row or {})
        if not text or (found := self.book.within(text, day)) is None:
            return self.book.find(text, day) if text else None
        if draft is not None:
            draft.remarks.append(Remark(self.label, f"「{text[:60]}」は「{self.book.label(found)}」と読みました。"))
        return found

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Its shortest name that means no other."""
        return self.book.label(value) if value else ""

    def options(self) -> list[str]:
        """The 課 of today, each under a name that means no other."""
        return self.book.names_on(self.today)

    def is_named(self, department: Department, text: str) -> bool:
        """Whether `text` is its name, as far as the file can say it."""
        label = self.book.label(department)
        return key_of(text) == key_of(label) or same_text(label, text, self.encoding)

    def _last_day(self, row: Any) -> date:
        try:
            ended, begins = (day_of(plain(row.get(label))) for label in ("廃止年月日", "開始日"))
        except ValueError, ValidationError:
            return self.today  # the wrong date is told at its own cell
        return ended - timedelta(days=1) if ended else max(self.today, begins or date.min)
