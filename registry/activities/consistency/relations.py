"""Turns constraints between entries into consistency rules, and into warnings shown before a filing is accepted."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import copy
from datetime import date
from functools import reduce
from operator import or_
from typing import NamedTuple

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.organization import features
from registry.activities.consistency.relation_types import Breach, Shape
from registry.activities.consistency.rules import (
    CHANGE,
    Inconsistency,
    Remedy,
    Rule,
    all_rules,
    is_in_force_on_or_after,
    remedy,
)
from registry.activities.consistency.sources import RegisterSnapshot, Version
from registry.filing.plan_changes.change_menu import plan_url
from registry.filing.plan_changes.services import SUBMIT
from registry.filing.procedure.transitions import REGISTERS
from registry.filing.states import UNDECIDED
from registry.filing.timeline import Plan


class Relation(Rule):
    """A consistency rule that checks one constraint (`shape`) on the versions of one register.

    Each register's subclass says how an inconsistency can be resolved.
    """

    identity: str  # the foreign key from a version to its entry
    is_foreseen = True

    def __init__(self, code: str, shape: Shape) -> None:
        self.code, self.shape, self.label, self.is_deadline = code, shape, shape.label, shape.is_deadline
        links = {source.here for source in shape.sources} - {"pk"}
        self.columns = ["valid_from", "valid_to", *links, *shape.columns]

    def lasting(self, day: date) -> QuerySet:
        """Return the register's versions that are in force on `day` or later."""
        goes_on = Q(valid_to=None) | Q(valid_to__gt=day) & Q(valid_to__gt=F("valid_from"))
        rows: QuerySet = self.model.objects.filter(goes_on, valid_from__isnull=False)
        return rows.order_by()

    def subjects(self, day: date) -> QuerySet:
        """Return the versions to check: those in force on `day` or later.

        Only each entry's newest is included, unless the constraint applies to every version.
        """
        rows = self.lasting(day)
        later = rows.filter(Q((self.identity, OuterRef(self.identity))), valid_from__gt=OuterRef("valid_from"))
        return rows if self.shape.of_every_version else rows.filter(~Exists(later))

    def period(self, pending: Version, day: date) -> tuple[date | None, date | None]:
        """Return the expected (valid_from, valid_to) of a pending version, with None for what is unknown."""
        return day, None

    def settle(self, misfit: Inconsistency, breach: Breach) -> None:
        """Add the suggested fixes, and other details specific to the register, to `misfit`. Does nothing by default."""

    def may_apply(self, row: Version, day: date) -> bool:
        return is_in_force_on_or_after(row, day) and self.shape.may_apply(row)

    def rows(self, day: date) -> QuerySet:
        return self.subjects(day).filter(self.shape.suspects(day))

    def sift(self, rows: QuerySet, day: date) -> dict[int, list[Breach]]:
        found: dict[int, list[Breach]] = {}
        for breach in self.shape.breaches(list(rows.only(self.identity, *self.columns)), RegisterSnapshot(day)):
            found.setdefault(breach.row.pk, []).append(breach)
        return found

    def sifted_misfits(
        self, rows: Sequence[Version], day: date, sifted: Mapping[int, Sequence[Breach]]
    ) -> Iterator[Inconsistency]:
        return self._misfits(breach._replace(row=row) for row in rows for breach in sifted.get(row.pk, ()))

    def misfits(self, rows: Sequence[Version], day: date) -> Iterator[Inconsistency]:
        return self._misfits(self.shape.breaches(rows, RegisterSnapshot(day)))

    def _misfits(self, breaches: Iterable[Breach]) -> Iterator[Inconsistency]:
        for breach in breaches:
            misfit = Inconsistency(self, breach.row, breach.words, breach.fact, breach.since, cause=breach.cause)
            misfit.for_office = breach.is_early
            if breach.is_early:
                misfit.words += localize("どちらの日付を改めるかを、所管課と情報公開課で決めてください。")
            self.settle(misfit, breach)
            yield misfit

    def foreseen(self, reading: RegisterSnapshot) -> list[Breach]:
        """Return the violations that accepting the pending versions would cause, in them and in entries that depend on
        them.

        Violations that the dependent entries already have are left out.
        """
        own = [copy(one) for one in reading.pending if isinstance(one, self.model)]
        for row in own:
            first, row.valid_to = self.period(row, reading.day)
            row.valid_from = first or reading.day
        others = self._depending_on(reading, but=[row.serializable_value(self.identity) for row in own])
        rows = [*(row for row in own if not row.ends_on), *others]
        found = list(self.shape.breaches(rows, reading)) if rows else []
        broken = [row for row in others if row in {one.row for one in found}]
        known = (
            {one.row: {*one.fact} for one in self.shape.breaches(broken, RegisterSnapshot(reading.day))}
            if broken
            else {}
        )
        return [one for one in found if not known.get(one.row, set()).issuperset(one.fact)]

    def _depending_on(self, reading: RegisterSnapshot, but: Sequence[int]) -> list[Version]:
        links = [
            Exists(source.linked(Q(pk__in=keys)))
            for source in self.shape.sources
            if (keys := [one.pk for one in reading.pending if isinstance(one, source.model)])
        ]
        if not links:
            return []
        return list(self.subjects(reading.day).filter(reduce(or_, links)).exclude(Q((f"{self.identity}__in", but))))


class FiledRelation(Relation):
    """A consistency rule for activities or files, which offers changing or correcting them as the fix."""

    audited_in = "activities"

    def lasting(self, day: date) -> QuerySet:
        """Return the versions in force on `day` or later, except future ones that only move the entry to another
        department.

        A coming reorganization (組織改正) fixes nothing, and its new department cannot act yet.
        """
        return super().lasting(day).filter(Q(moved=False) | Q(valid_from__lte=day))

    def period(self, pending: Version, day: date) -> tuple[date | None, date | None]:
        return max(day, REGISTERS[self.model].wanted_day(pending) or day), None

    def read(self, rows: QuerySet) -> QuerySet:
        under_way = self.model.objects.filter(Q((self.identity, OuterRef(self.identity))), status__in=UNDECIDED)
        entered_at = self.model.history.filter(id=OuterRef("pk")).order_by("history_id").values("history_date")[:1]
        return super().read(rows).annotate(is_being_changed=Exists(under_way), entered_at=Subquery(entered_at))

    def settle(self, misfit: Inconsistency, breach: Breach) -> None:
        row = misfit.row
        register = REGISTERS[self.model]
        if row.is_migrated and row.entered_at:
            misfit.is_inherited = breach.since < timezone.localdate(row.entered_at)
        if breach.is_early:
            misfit.remedies = [*move_date_remedies(row), remedy("効力発生日を訂正", register.correct_day, row)]
        elif row.is_being_changed:
            misfit.words += f"{register.noun}の変更が手続中です。"
            misfit.waits_for = CHANGE
        else:
            misfit.remedies = [
                remedy(f"{register.noun}の変更を起案", register.revise, row),
                remedy("誤記を訂正", register.correct, row),
            ]


def move_date_remedies(row: Version) -> list[Remedy]:
    """Return a list with a link that fixes an inconsistency by moving the version's start; `[]` if it has begun."""
    is_coming = row.valid_from > timezone.localdate()
    return [Remedy("日付を変更", SUBMIT, row, plan_url(Plan(row, row.valid_from)))] if is_coming else []


class PredictedInconsistency(NamedTuple):
    """An inconsistency that accepting a submission would cause, for a warning.

    `title` is the kind and name of the affected activity, file or record, and `words` is the message.
    """

    title: str
    words: str


def foreseen(pending: Sequence[Version], day: date) -> list[PredictedInconsistency]:
    """Return the inconsistencies that accepting the pending versions on `day` would cause, for
    registry/_foreseen.html.
    """
    reading = RegisterSnapshot(day, [one for one in pending if one.valid_from is None])
    rules = [one for one in all_rules().values() if isinstance(one, Relation)]
    asked = [rule for rule in rules if features.is_on(f"view_{rule.model._meta.model_name}")]
    found = (
        PredictedInconsistency(rule.title_of(one.row), one.words) for rule in asked for one in rule.foreseen(reading)
    )
    return list(dict.fromkeys(found))
