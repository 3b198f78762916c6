"""Finds values that a record copied from other registers or versions and that are outdated on its first day.

See `history.fact_snapshots`. No snapshot is stored: the audit trail shows when each field was written, and what its
source contained until then. A field is outdated when it contains such a value and the source now gives another. Any
other text was entered by a user, and is left alone.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from itertools import pairwise
from types import SimpleNamespace as Row

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.history import fact_snapshots
from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.departments import NAMED_WITH_SECTION
from nerima_core.organization.models.walking import reached
from registry.activities.models import ActivityVersion
from registry.records.models import Partner, RecordVersion
from registry.records.models.partners import address_on, name_on
from registry.records.models.parts import WithPartner
from registry.records.partners.names import partner_key, partner_named
from registry.records.partners.replacements import partner_fields
from registry.records.register.current_names import activity_link_fields
from registry.records.register.services.revisions import OWN_FIELDS
from registry.records.register.table_history import TableHistory
from registry.records.sheets.kinds import kind_of, sheet_name
from registry.records.sheets.kinds.base import NAMES
from registry.records.sheets.stale import in_words_of

Values = dict[str, object]  # field name -> value
NOW = datetime.max.replace(tzinfo=UTC)
# An undecided record that began longer ago than this documents the past, with the names of its time.
RECENT = timedelta(days=366)
_UNDOS = ("undo_", "cancel_")
_FROM_REGISTERS = NAMES - {"activity_number"} | {"partner_name", "partner_address"}


def outdated(sheets: Sequence[RecordVersion], day: date, moment: datetime = NOW) -> list[Values]:
    """Return, for each record, {field: new value} for the values that it copied from a source that has since changed.

    The sources are other registers and earlier versions. The records are all of one kind, and may be unsaved. One for
    which `first_day` is None gets {}. Only data entered by `moment` counts. It takes at most five queries if the
    records' proposals are loaded.
    """
    firsts = [first_day(sheet, day) for sheet in sheets]
    if not any(firsts):
        return [{} for _ in sheets]
    sources, found = _Sources(sheets), []
    for sheet, first in zip(sheets, firsts, strict=True):
        values = sources.compare(sheet, first, moment) if first else {}
        if values and first and first <= day:
            # A record that has begun may also use today's names, and data entered after it took effect does not outdate
            # it.
            others = [sources.compare(sheet, day, moment)]
            if sheet.valid_from:
                others.append(sources.compare(sheet, first, timezone.make_aware(datetime.combine(first, time.min))))
            values = {name: value for name, value in values.items() if all(name in one for one in others)}
        found.append(values)
    return found


def changes(sheet: RecordVersion, values: Values) -> list[fact_snapshots.ChangedFact]:
    """Return the `values` that `outdated` found as ChangedFacts (label, old text, new text), in the sheet's order."""
    kind, shown = kind_of(sheet), in_words_of(sheet)
    names = [name for name in kind.editable if name in values]
    return [
        fact_snapshots.ChangedFact(kind.label_of(one), shown(one, getattr(sheet, one)), shown(one, values[one]))
        for one in names
    ]


def apply_new_values(sheet: RecordVersion, values: Values) -> None:
    """Set the `values` that `outdated` found on the record, and update the links derived from them. Does not save."""
    for name, value in values.items():
        setattr(sheet, name, value)
    if values.keys() - _FROM_REGISTERS:
        route = sheet.route
        kind_of(sheet).derive(sheet)
        sheet.route = route
    if isinstance(sheet, WithPartner) and "partner_name" in values:
        sheet.partner = partner_named(sheet.partner_name) or sheet.partner


def require_current(sheets: Sequence[RecordVersion]) -> None:
    """Raise FactsChanged if a record without an effective date has a copied value, such as a name, that is outdated."""
    for sheet in (one for one in sheets if one.valid_from is None):
        if found := changes(sheet, outdated([sheet], timezone.localdate())[0]):
            url = reverse("refresh_record", args=[kind_of(sheet), sheet.pk])
            raise fact_snapshots.FactsChanged(
                found, f"{sheet_name(sheet)}の「{fact_snapshots.REFRESH}」を押してください。", url
            )


def retitled(title: object, old: object, new: object) -> str:
    """Return `title` with the activity name `old` replaced by `new`, if it is a suggested title (`Plan.title`).

    Any other title is returned unchanged.
    """
    name, joint, rest = str(title).rpartition("に係る")
    offered = re.fullmatch(rf"{re.escape(str(old))}(ほか\d+業務|)", name)
    return f"{str(new)[:150]}{offered[1]}{joint}{rest}" if joint and offered else str(title)


def first_day(sheet: RecordVersion, day: date) -> date | None:
    """Return the record's first day, as of which its copied values are checked, or None if it is not checked.

    Without an effective date, a record is not checked if it is an end, has no start date, or began over a year before
    `day`.
    """
    first: date | None = None if sheet.is_end else kind_of(sheet).period(sheet)[0]
    return sheet.valid_from or (first if first and first > day - RECENT else None)


def _original(sheet: RecordVersion) -> int | None:
    pk: int | None = sheet.serializable_value("replaces")
    return pk


def _has_partner_of(sheet: RecordVersion, *rows: Row) -> bool:
    key = partner_key(sheet.serializable_value("partner_name"))
    partner = sheet.serializable_value("partner")
    return any(partner_key(row.partner_name) == key or (partner and row.partner_id == partner) for row in rows)


def _exists(row: Row, day: date) -> bool:
    return bool((row.valid_from or date.min) <= day < (row.valid_to or date.max))


class _Sources:
    """The loaded history of some records, of the two versions before each, and of the registers that they refer to."""

    def __init__(self, sheets: Sequence[RecordVersion]) -> None:
        self.kind = kind = kind_of(sheets[0])
        plain = (name for name in kind.editable if not kind.model._meta.get_field(name).is_relation)
        self.copied = [name for name in plain if name not in OWN_FIELDS and name not in kind.not_copied]
        self.has_partner = "partner_name" in self.copied
        before = {_original(one) for one in sheets} - {None}
        keys = Q(id__in=[*before, *(one.pk for one in sheets if one.pk)])
        keys |= Q(id__in=kind.model.history.filter(id__in=before).values("replaces_id"))
        columns = ["action", "replaces_id", "valid_from", *self.copied, *(["partner_id"] if self.has_partner else [])]
        self.sheets = TableHistory(kind.model.history.filter(keys), *columns)
        activities = {one.serializable_value(field) for one in sheets for field in activity_link_fields(kind)} - {None}
        period = "valid_from", "valid_to"
        versions = ActivityVersion.history.filter(activity_id__in=activities)
        self.activities = TableHistory(versions, "activity_id", "name", "department_id", *period)
        self.versions: dict[int | None, list[int | None]] = defaultdict(list)
        for pk, rows in self.activities.rows.items():
            self.versions[rows[-1].activity_id].append(pk)
        self.units = TableHistory(
            Department.history.all(), "kind", "name", "head_title", "parent_id", "is_cancelled", *period
        )
        self.successions = TableHistory(Succession.history.all(), "before_id", "after_id", "on", "is_cancelled")
        partners = Partner.history.all() if self.has_partner else Partner.history.none()
        self.partners = TableHistory(
            partners, "name", "address", "former_names", "detail_changes", "successor_id", "succeeded_on"
        )
        self.by_name = {partner_key(row.name): pk for pk, rows in self.partners.rows.items() for row in rows}

    def compare(self, sheet: RecordVersion, day: date, moment: datetime) -> Values:
        """Return the new values of the record's fields that are outdated on `day`, using data entered by `moment`."""
        texts = {name: self._inherited(sheet, name, moment) for name in self.copied}
        texts |= dict(self._of_activity(sheet, texts, "", sheet.proposal.department_id, day, moment))
        if provider := getattr(sheet, "providing_department_id", None):
            texts |= dict(self._of_activity(sheet, texts, "providing_", provider, day, moment))
        if self.has_partner:
            texts |= dict(self._of_partner(sheet, texts, day, moment))
        return {name: value for name, value in texts.items() if value != getattr(sheet, name)}

    def _written(self, pk: int | None, name: str) -> Row:
        """Return the history row in which the field got its value.

        An undo that restored an earlier value is skipped.
        """
        rows = self.sheets.rows.get(pk) or [Row(history_date=NOW, history_id=float("inf"))]
        writes = [rows[0]]
        for row in (new for old, new in pairwise(rows) if getattr(old, name) != getattr(new, name)):
            if row.action.startswith(_UNDOS) and len(writes) > 1 and getattr(writes[-2], name) == getattr(row, name):
                writes.pop()
            else:
                writes.append(row)
        return writes[-1]

    def _inherited(self, sheet: RecordVersion, name: str, moment: datetime) -> object:
        """Return the value that a record's field should have if the version that it was copied from was since
        corrected.

        Otherwise return the field's own value. It also looks past an intermediate version that has not taken the
        correction.
        """
        value, pk, source = getattr(sheet, name), sheet.pk, _original(sheet)
        while present := self.sheets.at(source, moment):
            written = self._written(pk, name).history_id
            then = [row for row in self.sheets.rows[source] if row.history_id < written]
            if not then or getattr(then[-1], name) != value:
                break
            if name in partner_fields(self.kind) and not _has_partner_of(sheet, then[-1], present):
                break
            if getattr(present, name) != value:
                return getattr(present, name)
            pk, source = source, present.replaces_id
        return value

    def _of_activity(
        self, sheet: RecordVersion, texts: Values, side: str, filed: int, day: date, moment: datetime
    ) -> Iterator[tuple[str, str]]:
        """Yield (field, new value) for an outdated activity name, department name or responsible person (責任者).

        `side` is the prefix of the field names: "" or "providing_".
        """
        keys, field = self.versions[sheet.serializable_value(f"{side}activity")], f"{side}activity_name"
        versions = [row for row in self.activities.all_at(keys, moment) if row.valid_from]
        known = self.activities.known(keys, self._written(sheet.pk, field).history_date, moment)
        for version in (one for one in versions if _exists(one, day)):
            former = {name_key(row.name) for row in known if row.valid_from} - {name_key(version.name)}
            if name_key(str(texts[field])) in former:
                yield field, version.name
                if "subject" in texts and _original(sheet) is None:  # a contract in force keeps its subject (件名)
                    yield "subject", retitled(texts["subject"], texts[field], version.name)
        if (unit := self._unit(filed, versions, day, moment)) is None:
            return
        before = self.sheets.at(_original(sheet), moment)
        was = before and before.valid_from and self._unit(filed, versions, before.valid_from, moment)
        has_moved = bool(was and was.id != unit.id)
        parent = self.units.at(unit.parent_id, moment)
        prefix = f"{parent.name}\u3000" if parent and parent.kind in NAMED_WITH_SECTION else ""
        fields = [
            (f"{side}department_name", "name", prefix + unit.name),
            ("responsible", "head_title", unit.head_title),
        ]
        for field, column, present in fields[: 1 if side else 2]:
            text, written = name_key(str(texts[field])), self._written(sheet.pk, field).history_date
            # A transfer that was entered after the text was written, and then undone, was never its source.
            sources = self.activities.known(keys, written, moment)
            held = {filed, *(row.department_id for row in sources if row.valid_from)}
            line = self._line(held, self.successions.known(self.successions.rows, written, moment))
            former = self._spellings(self.units.known(line, written, moment), column, written, moment)
            # After a move, the previous version's own spelling of its department is outdated too.
            if has_moved and name_key(getattr(before, f"{side}department_name")) != name_key(prefix + unit.name):
                former.add(name_key(getattr(before, field)))
            right = {name_key(above + getattr(unit, column)) for above in ("", parent.name if parent else "")}
            if present and text in former - right:
                yield field, present

    def _unit(self, filed: int, versions: list[Row], day: date, moment: datetime) -> Row | None:
        """Return the history row of the department that owns a record on `day`, following transfers and
        reorganizations.

        `filed` is the id of the department on the record, and `versions` are those of its activity. Return None if the
        department was abolished without a successor, or was split and no activity decides the successor.
        """
        ties = self.successions.all_at(self.successions.rows, moment)
        if not self._line({filed}, ties).isdisjoint(one.department_id for one in versions):
            filed = next((one.department_id for one in versions if _exists(one, day)), filed)
        later = reached([filed], [(tie.before_id, tie.after_id) for tie in ties if tie.on <= day])
        found = [row for row in self.units.all_at(later, moment) if _exists(row, day)]
        return found[0] if len(found) == 1 else next((row for row in found if row.id == filed), None)

    def _line(self, units: set[int], ties: list[Row]) -> set[int]:
        """Return the department pks in `units` together with those of their predecessors and successors."""
        onward = [(tie.before_id, tie.after_id) for tie in ties]
        return reached(units, onward) | reached(units, [(after, before) for before, after in onward])

    def _spellings(self, units: list[Row], column: str, written: datetime, moment: datetime) -> set[str]:
        """Return the normalized names or head titles (`column`) of the departments, with and without their division
        (部).
        """
        return {
            name_key(above + getattr(row, column))
            for row in units
            if getattr(row, column)
            for above in ("", *(one.name for one in self.units.known([row.parent_id], written, moment)))
        }

    def _of_partner(
        self, sheet: RecordVersion, texts: Values, day: date, moment: datetime
    ) -> Iterator[tuple[str, str]]:
        text, written = partner_key(str(texts["partner_name"])), self._written(sheet.pk, "partner_name").history_date
        is_kept = texts["partner_name"] == sheet.serializable_value("partner_name")
        named = (is_kept and sheet.serializable_value("partner")) or self.by_name.get(text)
        # If a successor was taken over from a merger and the merger is undone, go back to the earlier partner.
        earlier = [row for pk in (_original(sheet), sheet.pk) for row in self.sheets.until(pk, written)]
        linked = [(row, row.partner_id or self.by_name.get(partner_key(row.partner_name))) for row in earlier]
        merged = (pk for _, pk in linked if (heir := self._heir(pk, day, written)) and heir.id == named)
        if (partner := self._heir(next(merged, named), day, moment)) is None:
            return
        before = self.sheets.at(_original(sheet), moment)
        name = name_on(partner.name, partner.former_names, day)
        is_inherited = before is not None and partner_key(before.partner_name) == text
        # Any other name is the record's own: a new name, even one whose acceptance was undone, or a linked spelling.
        is_copied = text in self.by_name and (is_inherited or self._had_name(text, written, moment))
        if text != partner_key(name) and (is_copied or partner.id != named):
            yield "partner_name", name
        if partner.id != named:
            typed = [row.partner_address for row, pk in linked if pk == partner.id]
            yield "partner_address", partner.address or ["", *typed][-1]
        elif partner.address:
            written = self._written(sheet.pk, "partner_address").history_date
            address = texts["partner_address"]
            # Only an inherited address can be one that the register had dropped by then. A blank is outdated only if
            # there was no address to copy.
            is_inherited = bool(address) and before is not None and before.partner_address == address
            known = self.partners.until(named, written)[0 if is_inherited else -1 :]
            moved_from = {change["old_address"] for row in known for change in row.detail_changes} - {""}
            if address in moved_from | {row.address for row in known}:
                yield "partner_address", address_on(partner.address, partner.detail_changes, day)

    def _had_name(self, key: str, *moments: datetime) -> bool:
        """Return whether the partner that once bore the name `key` had it, if only as a former one, at any moment."""
        rows = filter(None, (self.partners.at(self.by_name[key], moment) for moment in moments))
        names = (name for row in rows for name in (row.name, *(former["name"] for former in row.former_names)))
        return key in map(partner_key, names)

    def _heir(self, pk: int | None, day: date, moment: datetime) -> Row | None:
        """Return the history row of the partner, or of its last successor as of `day`, or None if there is no such
        partner.

        The recursion ends because circular successions cannot be entered.
        """
        row = self.partners.at(pk, moment)
        return (
            self._heir(row.successor_id, day, moment) if row and row.successor_id and row.succeeded_on <= day else row
        )
