"""版のある台帳の表: registers of versions (業務登録, 個人情報ファイル) as tables; one row is one entry as it stands.

業務登録番号, where a register has numbers, or else 管理番号 (the entry's number in this system) says which entry a row
means. A row with neither is the entry of the same name and department, and a new one where there is none; so is a row
with a number that nobody bears, where an entry without a number waits for its own.
"""

import unicodedata
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from itertools import batched
from typing import Any, ClassVar

from django.core.exceptions import ValidationError
from tablib import Dataset

from nerima_core.common.wareki import format_date
from nerima_core.exchange import plausibility_questions
from nerima_core.exchange.cells import plain, spelling_key
from nerima_core.exchange.drafts import Change, Draft, Remark
from nerima_core.exchange.lives import Entry, Faults, Life, LifeWriter
from nerima_core.exchange.resources import OWN_NUMBERS, Step, no_step
from nerima_core.exchange.states import CHUNK, VersionStates
from nerima_core.history.write_context import Actor

SLICE = 500  # rows written before the next are made
ID = "管理番号"
MOVED_BACK = "訂正（遡って所管課が変わります。組織改正や移管の場合は変更年月日を入力してください）"
MOVES_LATER = "{day}の組織改正が先に登録されています。その日までの変更と廃止は、画面で登録してください。"
NO_REASON = "移行前の台帳に記載なし"
UNDER_WAY = "手続中の変更があります。登録または取りやめの後に取り込んでください。"


class VersionedResource(VersionStates):
    """版のある台帳の表."""

    statuses: ClassVar[Sequence[str]] = ()  # those of a version that is under way
    name_column: ClassVar[str]

    def open_book(self, dataset: Dataset) -> None:
        """The entries that the rows name, in a number of statements that grows with `CHUNK`s only."""
        rows = dataset.dict if len(dataset) else []
        self.lines_of = self._lines_of(rows)
        self.taken: dict[Any, int] = {}
        ids = {int(text) for text in (id_text(row) for row in rows) if is_number(text)}
        ids |= self.ids_of_keys(rows)
        if names := {self._name_of(row) for row in rows if self.is_found_by_name(row)}:
            known = self.registered().order_by().values_list(f"{self.link}_id", "name")
            ids |= {pk for pk, name in known if spelling_key(name) in names}  # no database folds width
        self.entries = self._entries(sorted(ids))
        self.present_states = self._present_states()
        self.by_name: dict[tuple[str, int], list[Entry]] = defaultdict(list)
        for entry in self.entries.values():
            self.by_name[spelling_key(entry.standing.name), entry.standing.department_id].append(entry)

    def _lines_of(self, rows: Sequence[Any]) -> dict[tuple[str, str], list[int]]:
        """(column, key) → the rows that bear it."""
        found: dict[tuple[str, str], list[int]] = defaultdict(list)
        for line, row in zip(self.lines, rows, strict=True):
            for key in self.keys_of(row):
                found[key].append(line)
        return found

    def keys_of(self, row: Any) -> list[tuple[str, str]]:
        """(column, key) of the row; none for an empty cell."""
        text = id_text(row)
        return [("id", str(int(text)) if is_number(text) else text)] if text else []

    def is_found_by_name(self, row: Any) -> bool:
        """Whether its name and department say which entry the row means."""
        return not self.keys_of(row)

    def ids_of_keys(self, rows: Sequence[Any]) -> set[int]:
        """The entries that the rows name by another key than 管理番号."""
        return set()

    def _entries(self, ids: Sequence[int]) -> dict[int, Entry]:
        found: dict[int, Entry] = {}
        for part in batched(ids, CHUNK):
            if self.locking:
                # Nobody changes what is about to be compared and written; list() runs the statement.
                list(self.identities().select_for_update().filter(pk__in=part).order_by("pk"))
            changing = self.model.objects.filter(status__in=self.statuses, **{f"{self.link}__in": part})
            open_ids = set(changing.values_list(f"{self.link}_id", flat=True))
            versions: dict[int, list[Any]] = defaultdict(list)
            for version in self.registered(part).select_related(self.link):
                versions[getattr(version, f"{self.link}_id")].append(version)
            hanging = self.hanging_on([rows[-1] for rows in versions.values()])
            for pk, rows in versions.items():
                identity = getattr(rows[-1], self.link)
                for row in rows:
                    setattr(row, self.link, identity)  # one object, however many versions
                found[pk] = Entry(identity, rows, pk in open_ids, hanging.get(rows[-1].pk, {}))
        return found

    def _present_states(self) -> dict[int, dict[str, Any]]:
        """Return today's state of each entry that has a version to come, which is what its list exports."""
        present = []
        for entry in self.entries.values():
            begun = [version for version in entry.versions if version.valid_from <= self.today]
            if begun and begun[-1] != entry.standing:
                present.append(Entry(entry.identity, begun))
        for part in batched(present, CHUNK):
            hanging = self.hanging_on([entry.standing for entry in part])
            for entry in part:
                entry.extras = hanging.get(entry.standing.pk, {})
        return {entry.identity.pk: self.state_of(entry, entry.standing) for entry in present}

    def identities(self) -> Any:
        """The rows that live on."""
        return self.model._meta.get_field(self.link).remote_field.model.objects

    def find(self, draft: Draft, row: Any) -> Faults:
        """By 管理番号, by the register's own key, or by name and department."""
        faults = self._twice(draft, row)
        entry = None if faults else self.entry_of(row, draft, faults)
        if entry is not None:
            draft.standing, draft.state = entry, self.state_of(entry, entry.standing)
        self._note(draft, row, faults)
        return faults

    def _twice(self, draft: Draft, row: Any) -> Faults:
        faults: Faults = {}
        for name, key in self.keys_of(row):
            others = [line for line in self.lines_of[name, key] if line != draft.line]
            if others:
                words = "、".join(f"{line}行目" for line in others[:5])
                faults[name] = [f"{words}にも同じ{self.fields[name].label}があります。"]
        return faults

    def entry_of(self, row: Any, draft: Draft, faults: Faults) -> Entry | None:
        """The entry that the row means; faults are added where its key is wrong."""
        text = id_text(row)
        if text:
            return self.entry_by_id(text, faults)
        same = self.namesakes_of(row)
        if len(same) > 1:
            faults["id"] = ["同じ名称と所管課の登録が複数あります。管理番号を入力してください。"]
            return None
        return same[0] if same else None

    def namesakes_of(self, row: Any) -> list[Entry]:
        """The entries of the row's name and department."""
        same = self.by_name.get((self._name_of(row), self._department_of(row)), [])
        return [entry for entry in same if plain(entry.standing.name) == plain(row.get(self.name_column))] or same

    def _name_of(self, row: Any) -> str:
        return spelling_key(row.get(self.name_column))

    def entry_by_id(self, text: str, faults: Faults) -> Entry | None:
        """The entry of a 管理番号."""
        entry = self.entries.get(int(text)) if is_number(text) else None
        if entry is None:
            faults["id"] = [
                f"この管理番号の登録はありません。新しいものは、管理番号を空欄にしてください。{OWN_NUMBERS}"
            ]
        return entry

    def _department_of(self, row: Any) -> int:
        try:
            found = self.names.clean(row.get(self.fields["department"].label), row)
        except ValueError, ValidationError:
            return 0  # told at its own cell
        return found.pk if found else 0

    def _note(self, draft: Draft, row: Any, faults: Faults) -> None:
        """Two rows for one entry, or two new ones that nothing tells apart."""
        if draft.standing is not None:
            key: Any = draft.standing.identity.pk
        elif any(self.keys_of(row)):
            return
        else:
            key = (self._name_of(row), self._department_of(row))
        other = self.taken.setdefault(key, draft.line)
        if other != draft.line:
            faults.setdefault("", []).append(f"{other}行目と同じものです（番号、または名称と所管課が同じ）。")

    # In: what a row would do.

    def settle(self, draft: Draft) -> None:
        """An empty 効力の始まる日 is the 登録年月日 of the row; an empty 登録年月日 says nothing of what stands."""
        if draft.values.get("abolished_on") and "abolition_reason" not in draft.values | draft.state:
            draft.values["abolition_reason"] = NO_REASON
            draft.remarks.append(Remark("廃止の理由", f"ファイルに列がないため、「{NO_REASON}」としました。"))
        if draft.is_new:
            return
        if draft.values.get("registered_on", "") is None:
            del draft.values["registered_on"]
        if draft.values.get("valid_from", "") is None:
            if registered_on := draft.values.get("registered_on"):
                draft.values["valid_from"] = registered_on
            else:
                del draft.values["valid_from"]

    def changes_of(self, draft: Draft) -> list[Change]:
        """A row that says what is in force today does not take back a change that is still to come."""
        changes = super().changes_of(draft)
        present = self.present_states.get(draft.standing.identity.pk)
        if not changes or present is None or super().changes_of(replace(draft, state=present)):
            return changes
        day = format_date(draft.standing.standing.valid_from)
        draft.remarks.append(Remark("変更年月日", f"現在の内容と同じです。{day}からの変更は、予定のまま残ります。"))
        draft.state = present
        return []

    def twins_asked(self) -> plausibility_questions.Asked:
        """Names that are nearly those of their department's entries; one statement."""
        known = self.get_queryset().values_list("department", "name")
        return plausibility_questions.near_duplicate_questions_by_owner(
            "department", self.drafts, self.fields["name"], known, spelling_key
        )

    def title_of(self, draft: Draft, row: Any) -> str:
        """The name in the file, else the one in the register."""
        return str(draft.values.get("name") or plain(row.get(self.name_column))) or str(draft.state.get("name", ""))

    def life_of(self, draft: Draft) -> Life:
        """What shall stand."""
        changed = self._changed(draft)
        standing_days = draft.state.get("changed_on", ())
        return Life(
            values={name: draft.values[name] for name in self.version_fields if name in changed},
            registered_on=draft.target("registered_on"),
            valid_from=draft.target("valid_from"),
            changed_on=tuple(day for day in draft.target("changed_on", ()) if day not in standing_days),
            abolished_on=draft.target("abolished_on"),
            abolition_reason=draft.target("abolition_reason", ""),
            extras={name: draft.values[name] for name in changed if name not in self.version_fields},
            entry=draft.standing,
        )

    def _changed(self, draft: Draft) -> set[str]:
        """The attributes that the file says otherwise; all of them for a new entry."""
        if draft.is_new:
            return set(draft.values)
        labels = draft.changed_labels
        return {column.attribute for column in self.columns if column.label in labels}

    def faults_of(self, draft: Draft) -> Faults:
        """Empty cells that must not be, what the life refuses, and what contradicts the register."""
        faults: Faults = {
            column.attribute: [f"{column.label}を入力してください。"]
            for column in self.columns
            if column.required and draft.target(column.attribute) in (None, "")
        }
        if draft.standing is not None:
            for name, messages in self._contradictions(draft, draft.standing).items():
                faults.setdefault(name, []).extend(messages)
        registered_on = draft.values.get("registered_on")
        if registered_on and registered_on > self.today and registered_on != draft.state.get("registered_on"):
            faults.setdefault("registered_on", []).append("本日より後の日です。登録した日を入力してください。")
        if not faults:
            draft.life = self.life_of(draft)
            found = self.drafting.faults(draft.life)
            faults = {name if name in self.fields else "": messages for name, messages in found.items()}
        return faults

    @cached_property
    def drafting(self) -> LifeWriter:
        """The writer that the drafts are checked by."""
        return self.writer()

    def _contradictions(self, draft: Draft, entry: Entry) -> Faults:
        """A file older than the register, and what an import cannot take back."""
        faults: Faults = {}
        if entry.is_changing:
            faults[""] = [UNDER_WAY]
        elif getattr(entry.standing, "moved", False) and entry.standing.valid_from > self.today:
            # Written onto the newest version alone, the words of today would stay as they are.
            faults[""] = [MOVES_LATER.format(day=format_date(entry.standing.valid_from))]
        gone = [day for day in draft.state["changed_on"] if day not in draft.target("changed_on")]
        if gone:
            words = "、".join(format_date(day) for day in gone)
            faults["changed_on"] = [f"登録には{words}の変更があります。最新の内容を出力して修正してください。"]
        ended = draft.state["abolished_on"]
        if ended and not draft.target("abolished_on"):
            faults["abolished_on"] = [f"{format_date(ended)}に廃止されています。取込みでは、廃止は取り消せません。"]
        elif ended and set(draft.target("changed_on")) - set(draft.state["changed_on"]):
            faults["changed_on"] = [f"{format_date(ended)}に廃止されています。変更はできません。"]
        return faults

    def kind_of(self, draft: Draft) -> str:
        """新規, 廃止, a new version from a day, or 訂正 of the one that stands."""
        if draft.is_new:
            return f"新規（移行）：{self._told(draft)}"
        life: Life = draft.life
        words = [f"変更（{format_date(day)}から新しい版）" for day in life.changed_on]
        if life.abolished_on != draft.state["abolished_on"] and not draft.state["abolished_on"]:
            words.append(f"廃止（{_day(life.abolished_on)}）")
        if "department" in life.values and not life.changed_on:
            words.append(MOVED_BACK)
        return "、".join(words) or "訂正（現在の版を修正）"

    def _told(self, draft: Draft) -> str:
        """What the name does not say of a new entry: 「区民部 収納課、平成12年4月1日登録、令和3年4月1日廃止」."""
        days = [f"{_day(day)}変更" for day in draft.target("changed_on", ())]
        ended = draft.target("abolished_on")
        end = [f"{_day(ended)}廃止"] if ended else []
        words = [
            self.names.render(draft.target("department")),
            f"{_day(draft.target('registered_on'))}登録",
            *days,
            *end,
        ]
        return "、".join(words)

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """All of them, in bulk, `SLICE` at a time."""
        for start in range(0, len(drafts), SLICE):
            lives = [draft.life for draft in drafts[start : start + SLICE]]
            self.drafting.write(lives, actor=actor, reason=reason)
            step(start + len(lives), len(drafts))


def id_text(row: Any) -> str:
    """管理番号 of a row in the figures of the system, however wide it was typed; empty for none."""
    return unicodedata.normalize("NFKC", plain(row.get(ID)))


def is_number(text: str) -> bool:
    """Whether a text can be a 管理番号."""
    return text.isascii() and text.isdigit() and len(text) < 19


def _day(day: date | None) -> str:
    return format_date(day) if day else ""
