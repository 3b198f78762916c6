"""組織の表: the departments as a table. New ones come in; what carries work is renamed by 組織改正 only."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.utils.functional import cached_property
from tablib import Dataset

from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.cp932 import same_text
from nerima_core.exchange import department_chart as chart
from nerima_core.exchange import department_levels as offices
from nerima_core.exchange import plausibility_questions
from nerima_core.exchange.cells import Answer, Choice, Day, Name, Text, Value, day_of, plain
from nerima_core.exchange.columns import Column, model_column
from nerima_core.exchange.department_paths import path_column, spread_paths
from nerima_core.exchange.department_placement import DepartmentPlacement
from nerima_core.exchange.department_tree import ABOVE, Coming, DepartmentTree, Unit
from nerima_core.exchange.departments import DepartmentBook, key_of
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.lives import ACTION, Faults
from nerima_core.exchange.questions import Question
from nerima_core.exchange.resources import OWN_NUMBERS, RegisterResource, Step, no_step
from nerima_core.exchange.rows import Record
from nerima_core.exchange.versioned import ID, id_text, is_number
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import Actor
from nerima_core.organization.department_edits import BY_REORGANISATION, CORRECTABLE, edit_errors
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.organization.models.departments import NAMESAKE

# A file cannot say that it only corrects a mistake, as 編集 does.
REORGANISED = {"parent": "上位の組織", "name": "名称"}
CORRECTED = "業務や担当のある組織です。この変更は、過去の記録にも反映されます。正しいか確認してください。"
NAMING = {"名称", "上位の組織", "設置日", "廃止日"}  # the columns by which a department is told from another
CIRCULAR = "上位の組織が、互いを指しています。"
FIELDS = ("kind", "parent", "name", "head_title", "valid_from", "valid_to", "is_assembly", "is_medical", "source_note")


class ParentName(Value):
    """上位の組織: of the register, or of another row of the file."""

    kind = ValueKind.NAME
    resource: Any = None

    def clean(self, value: Any, row: Any = None, *, draft: Draft | None = None, **kwargs: Any) -> Any:
        """A Department, a Coming, or None for an empty cell."""
        text = plain(value)
        if not text:
            return None
        return self.resource.parent_named(text, draft.state.get("parent") if draft else None)

    def options(self) -> list[str]:
        """What another may stand under today."""
        return self.resource.book.names_on(self.today, ABOVE)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Its shortest name that means no other."""
        if isinstance(value, Coming):
            return value.name
        return self.resource.book.label(value) if value else ""


class LevelName(Text):
    """A level of a chart; `department_chart` says what an empty cell means."""

    reads_blanks = reads_merges = True
    kind = ValueKind.NAME


def _level(attribute: str, label: str, *also: str) -> Column:
    note = "組織図の形の表で、段階・上位の組織・名称の代わりに使います。"
    return Column(attribute, label, LevelName(), note=note, also=also, exported=False)


class DepartmentResource(RegisterResource):
    """組織の表: one row is one department."""

    id = Column("id", ID, note="このシステムの番号。新しい組織は空欄")
    kind = model_column(
        Department,
        "kind",
        Choice(dict(DepartmentKind.choices)),
        required=True,
        note="実施機関、局、部、課、室、または出先",
    )
    parent = model_column(
        Department,
        "parent",
        ParentName(),
        also=("上位組織", "親組織"),
        note="実施機関以外は必須です。同じファイルの組織でも構いません。",
    )
    name = model_column(
        Department, "name", Name().of(ValueKind.ORGANISATION), required=True, also=("組織名", "組織の名称", "組織パス")
    )
    head_title = model_column(Department, "head_title")
    valid_from = model_column(Department, "valid_from", Day())
    valid_to = model_column(Department, "valid_to", Day())
    is_assembly = model_column(Department, "is_assembly", Answer("該当", "", empty=False), note="該当、または空欄")
    is_medical = model_column(Department, "is_medical", Answer("該当", "", empty=False), note="該当、または空欄")
    source_note = model_column(Department, "source_note")
    organ = _level("organ", chart.ORGAN, "実施機関名", "執行機関")
    bureau = _level("bureau", chart.BUREAU, "局名", "局・本部")
    division = _level("division", chart.DIVISION, "部名", "部局", "部局名", "部・室", "部等")
    section = _level("section", chart.SECTION, "課名", "課・室", "課等", "課・所", "所属", "所属名")
    room = _level("room", offices.ROOM, "室名", "課内室")
    branch = _level("branch", offices.BRANCH, *offices.BRANCHES)

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["parent"].widget.resource = self

    @cached_property
    def book(self) -> DepartmentBook:
        """The departments by name."""
        return DepartmentBook()

    @cached_property
    def in_use(self) -> set[int]:
        """The departments that anything points to, whatever it is: a statement for each kind of thing."""
        found: set[int] = set()
        for relation in Department._meta.related_objects:
            rows = relation.related_model._base_manager.exclude(**{relation.field.name: None})  # type: ignore[union-attr]
            found |= set(rows.values_list(relation.field.attname, flat=True).distinct())
        return found

    def get_queryset(self) -> QuerySet:
        """Every department of every time, those above first."""
        return Department.objects.order_by("parent__parent_id", "parent_id", "pk")

    def iter_queryset(self, queryset: QuerySet) -> Any:
        """The states."""
        return (self._state(self.book.rows[row.pk]) for row in queryset)

    def _state(self, row: Department) -> dict[str, Any]:
        return {"id": row.pk, **{name: getattr(row, name) for name in FIELDS}}

    def missing(self, headers: Iterable[str]) -> list[str]:
        """A chart or a column of paths needs none of the table's own columns."""
        labels = set(headers)
        return [] if _is_chart(labels) or path_column(labels) else super().missing(labels)

    def arrange(self, records: Sequence[Record], labels: Sequence[str]) -> tuple[Sequence[Record], Sequence[str]]:
        """A chart becomes a row for each unit."""
        labels = spread_paths(records, labels)
        if not _is_chart(set(labels)):
            offices.in_table(records, self.book, self.today)
            return records, labels
        records, labels = offices.in_chart(records, labels)
        own = (chart.KIND, chart.PARENT, chart.NAME)
        rows = list(chart.Chart(self.book, self.today, self.options).rows(records))
        added = [chart.ASSEMBLY] * any(chart.ASSEMBLY in row.cells for row in rows)
        return rows, [
            *own,
            *(label for label in dict.fromkeys([*labels, *added]) if label not in (*chart.LEVELS, *own)),
        ]

    def open_book(self, dataset: Dataset) -> None:
        """Where every row's department stands: others may stand under it."""
        self.taken: dict[Any, int] = {}
        self.tree = DepartmentTree(self.book, self.today)
        self.units: dict[int, Unit] = {}
        rows = list(zip(self.lines, dataset.dict if len(dataset) else [], strict=True))
        for line, row in rows:
            self._place(line, row)
        if self.fields["parent"].label in (dataset.headers or []):
            for line, row in rows:
                self._note_parent(line, row)
        units = [self.units[line] for line, row in rows if line in self.units and self._is_present(row)]
        self.places = DepartmentPlacement(self.tree, units, self.options.values.get(chart.PARENT, {}))

    def _is_present(self, row: Any) -> bool:
        try:
            first, end = (day_of(plain(row.get(label))) for label in ("設置日", "廃止日"))
        except ValueError, ValidationError:
            return False  # told at its cell
        return (first or date.min) <= self.today < (end or date.max)

    def _place(self, line: int, row: Any) -> None:
        name, standing = plain(row.get("名称")), self._standing_of(row)
        try:
            kind = self.fields["kind"].widget.clean(row.get("段階"))
        except ValueError:
            kind = ""  # told at its cell
        if standing is not None:
            self.units[line] = standing
            self.tree.kinds[standing.pk] = kind
        elif name and not id_text(row):
            self.units[line] = self.tree.bring(Coming(line, name, kind, plain(row.get("上位の組織"))))

    def _note_parent(self, line: int, row: Any) -> None:
        unit, text = self.units.get(line), plain(row.get("上位の組織"))
        if unit is None or not text:
            return
        keep = unit.parent if isinstance(unit, Department) else None
        try:
            self.tree.parents[unit] = self.parent_named(text, keep)
        except ValueError:
            return  # told at its cell

    def parent_named(self, text: str, standing: Department | None) -> Unit:
        """The department that a cell 上位の組織 means; `standing` is the one of the register. ValueError as `find`."""
        widget = self.fields["parent"].widget
        label = self.book.label(standing) if standing else ""
        is_named = key_of(text) == key_of(label) or same_text(label, text, widget.encoding)
        return self.tree.checked(standing) if standing is not None and is_named else self.tree.find(text)

    def _standing_of(self, row: Any) -> Department | None:
        """By 管理番号, else by name and the department above."""
        text = id_text(row)
        if text:
            return self.book.rows.get(int(text)) if is_number(text) else None
        same = self._standing_named(plain(row.get("名称")), plain(row.get("上位の組織")))
        return same[0] if len(same) == 1 else None

    def _standing_named(self, name: str, parent: str) -> list[Department]:
        """The departments of that name under that parent that have not ended."""
        named = [row for row in self.book.by_key.get(key_of(name), []) if key_of(row.name) == key_of(name)]
        under = [row for row in named if self._is_under(row, parent)]
        return [row for row in under if row.valid_to is None or row.valid_to > self.today]

    def _is_under(self, row: Department, parent: str) -> bool:
        if row.parent is None or not parent:
            return row.parent is None and not parent
        names = (self.book.label(row.parent), self.book.path(row.parent), row.parent.name)
        return key_of(parent) in {key_of(name) for name in names}

    def find(self, draft: Draft, row: Any) -> Faults:
        """What the row stands for; a wrong 管理番号, and two rows for one department."""
        found = self._standing_of(row) or self.places.placed.get(draft.line)
        if question := self.places.questions.get(draft.line):
            draft.questions.append(question)
        if found is None and id_text(row):
            return {
                "id": [f"この管理番号の組織はありません。新しい組織は、管理番号を空欄にしてください。{OWN_NUMBERS}"]
            }
        if found is not None:
            draft.standing, draft.state = found, self._state(found)
        key = found.pk if found else (key_of(plain(row.get("名称"))), key_of(plain(row.get("上位の組織"))))
        other = self.taken.setdefault(key, draft.line)
        return {"": [f"{other}行目と同じ組織です。"]} if other != draft.line else {}

    def twins_asked(self) -> plausibility_questions.Asked:
        """Among the departments that have not ended."""
        names = [row.name for row in self.book.rows.values() if row.valid_to is None or row.valid_to > self.today]
        return plausibility_questions.near_duplicate_questions(self.drafts, self.fields["name"], names)

    def title_of(self, draft: Draft, row: Any) -> str:
        """The name."""
        return plain(row.get("名称")) or str(draft.state.get("name", ""))

    def faults_of(self, draft: Draft) -> Faults:
        """What the table refuses, and what only a reorganisation changes."""
        unit = self._unit(draft)
        faults: Faults = {}
        try:
            unit.clean_fields(exclude=["parent"])
        except ValidationError as error:
            faults = dict(error.message_dict)
        if unit.valid_from and unit.valid_to and unit.valid_to <= unit.valid_from:
            faults["valid_to"] = ["廃止日は設置日より後の日にしてください。"]
        if (unit.kind == DepartmentKind.ORGAN) == bool(draft.target("parent")):
            faults["parent"] = ["実施機関以外は、上位の組織を入力してください。実施機関は空欄にします。"]
        elif draft.line in self.units and self.tree.is_circular(self.units[draft.line]):
            faults["parent"] = [CIRCULAR]
        if unit.is_assembly and unit.kind != DepartmentKind.ORGAN:
            faults["is_assembly"] = ["議会の印は、実施機関だけに付けます。"]
        if not faults and (other := self._namesake(draft, unit)):
            faults["name"] = [NAMESAKE.format(parent=self.book.label(other.parent), name=other.name)]
        if draft.standing is not None and draft.standing.pk in self.in_use:
            faults |= self._faults_in_use(draft, unit)
        return faults

    def _faults_in_use(self, draft: Draft, unit: Department) -> Faults:
        """What 編集 refuses is refused, and what it asks about is asked."""
        faults = {name: [words] for name, words in edit_errors(draft.standing, unit).items()}
        for column in self.columns:
            name = column.attribute
            if column.label not in draft.changed_labels or name in faults or draft.line in self.places.placed:
                continue
            if name in REORGANISED:
                faults[name] = [BY_REORGANISATION.format(REORGANISED[name])]
            elif name in CORRECTABLE:
                draft.questions.append(Question(column.label, CORRECTED, is_risky=True))
        return faults

    def _namesake(self, draft: Draft, unit: Department) -> Department | None:
        """Another of the register under the same one, that bears the name on one of its days."""
        if draft.standing is not None and not draft.changed_labels & NAMING:
            return None
        if unit.parent_id is None:
            return None
        named = [row for row in self.book.by_key.get(key_of(unit.name), []) if key_of(row.name) == key_of(unit.name)]
        own = draft.standing.pk if draft.standing else None
        return next(
            (row for row in named if row.pk != own and row.parent_id == unit.parent_id and _overlap(row, unit)), None
        )

    def _unit(self, draft: Draft) -> Department:
        """The department that would stand, not saved; its parent only where that stands already."""
        values = {name: draft.target(name) for name in FIELDS if name in draft.values or name in draft.state}
        if isinstance(values.get("parent"), Coming):
            del values["parent"]
        return Department(**values)

    def kind_of(self, draft: Draft) -> str:
        """新規 or 訂正."""
        return "新規" if draft.is_new else "訂正"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """The new ones from above to below, then the standing ones, which may have moved under them."""
        made = dict(self.places.placed)
        waiting = [draft for draft in drafts if draft.is_new]
        while waiting:
            ready = [draft for draft in waiting if self._parent_line(draft) in (None, *made)]
            if not ready:
                raise ValidationError(CIRCULAR)
            units = [_filled(Department(), draft, made) for draft in ready]
            create_all_as(units, actor, action=ACTION, reason=reason)
            made |= {draft.line: unit for draft, unit in zip(ready, units, strict=True)}
            waiting = [draft for draft in waiting if draft.line not in made]
        touched = [_filled(draft.standing, draft, made) for draft in drafts if draft.standing is not None]
        save_all_as(touched, actor, action=ACTION, reason=reason)
        step(len(drafts), len(drafts))

    def _parent_line(self, draft: Draft) -> int | None:
        parent = draft.target("parent")
        return parent.line if isinstance(parent, Coming) else None


def _filled(unit: Department, draft: Draft, made: dict[int, Department]) -> Department:
    """Give `unit` the row's values. `made` has the departments of the rows that are written already, by line."""
    for name in FIELDS:
        if name in draft.values or name in draft.state:
            value = draft.target(name)
            setattr(unit, name, made[value.line] if isinstance(value, Coming) else value)
    return unit


def _is_chart(labels: set[str]) -> bool:
    return chart.NAME not in labels and not labels.isdisjoint(chart.LEVELS)


def _overlap(one: Department, other: Department) -> bool:
    """Whether both exist on some day."""
    starts = max(one.valid_from or date.min, other.valid_from or date.min)
    return starts < min(one.valid_to or date.max, other.valid_to or date.max)
