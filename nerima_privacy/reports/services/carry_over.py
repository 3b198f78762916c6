"""Services for migrating (移行): the figures of years before this application, and declaring registers complete."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_privacy.reports.models import CARRIED_FIGURES, CarriedOverYear, PresumedCompletion, RegisterCompletion

# (part, whole) pairs: within a year, the part cannot exceed the whole.
_PARTS = (("requesters", "requests"), ("published_files", "files"))


def carried_over_errors(row: CarriedOverYear, on: date) -> dict[str, list[str]]:
    """Validate the hand-entered annual report figures of a past year (移行値), and return the errors by field.

    The key "" has the errors of the whole row. `on` is today.
    """
    if row.fiscal_year >= fiscal_year.of(on):
        label = fiscal_year.label(row.fiscal_year)
        return {"fiscal_year": [f"{label}は終了していません。移行値は、終了した年度について入力します。"]}
    if row.pk is None and all(getattr(row, code) is None for code in CARRIED_FIGURES):
        return {"": ["数を1つ以上入力してください。"]}
    return {
        part: [f"{CARRIED_FIGURES[part]}が、{CARRIED_FIGURES[whole]}（{most:,}件）を超えています。確認してください。"]
        for part, whole in _PARTS
        if (most := getattr(row, whole)) is not None and (getattr(row, part) or 0) > most
    }


@transaction.atomic
def record_carried_over(*, year: int, values: Mapping[str, Any], on: date, actor: Actor) -> CarriedOverYear:
    """Record a fiscal year's carried-over figures (移行値の登録).

    Raises ValidationError, also if the year already has figures.
    """
    rules.require_action(actor, "record_carried_over")
    if CarriedOverYear.objects.filter(fiscal_year=year).exists():
        label = fiscal_year.label(year)
        raise ValidationError({"fiscal_year": f"{label}の移行値は登録済みです。一覧から選択して編集してください。"})
    return _save(CarriedOverYear(fiscal_year=year), values, on, actor, "record_carried_over")


@transaction.atomic
def edit_carried_over(
    row: CarriedOverYear, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor
) -> CarriedOverYear:
    """Update a past year's hand-entered annual report figures (移行値の編集).

    A cleared figure is counted from its register again. Raises StaleEdit or ValidationError.
    """
    rules.require_action(actor, "edit_carried_over")
    row = CarriedOverYear.objects.select_for_update().get(pk=row.pk)
    row.check_lock(lock)
    return _save(row, values, on, actor, "edit_carried_over")


@transaction.atomic
def enter_report_figures(year: int, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor) -> CarriedOverYear:
    """Create or update a past year's hand-entered figures (移行値) from the annual report's page.

    Raises StaleEdit or ValidationError.
    """
    rules.require_action(actor, "enter_report_figures")
    row = CarriedOverYear.objects.select_for_update().filter(fiscal_year=year).first()
    if row is not None:
        row.check_lock(lock)
    return _save(row or CarriedOverYear(fiscal_year=year), values, on, actor, "enter_report_figures")


def _save(row: CarriedOverYear, values: Mapping[str, Any], on: date, actor: Actor, action: str) -> CarriedOverYear:
    for name in (*CARRIED_FIGURES, "source"):
        if name in values:
            setattr(row, name, values[name])
    if faults := carried_over_errors(row, on):
        raise ValidationError(faults)
    return row.store_as(actor, action=action)


@dataclass(frozen=True)
class Completions:
    """The fiscal year from which each register lacks no entries (登録完了の状況), which one form edits together.

    `declared` has the office's declarations. `presumed` names the undeclared registers that count as complete because
    they were in use before this could be declared.
    """

    declared: Mapping[str, RegisterCompletion]
    presumed: frozenset[str]

    @classmethod
    def read(cls, *, locking: bool = False) -> Completions:
        """Load which registers are declared or presumed to lack no entries. `locking` locks the declarations."""
        rows = RegisterCompletion.objects.select_for_update() if locking else RegisterCompletion.objects.all()
        declared = {row.register: row for row in rows}
        return cls(declared, frozenset(PresumedCompletion.objects.values_list("register", flat=True)) - set(declared))

    @property
    def lock(self) -> int:
        """The optimistic lock value of all declarations together, which grows whenever any of them is saved."""
        return sum(row.lock for row in self.declared.values())


@transaction.atomic
def declare_registers(*, years: Mapping[str, int | None], lock: int, actor: Actor) -> None:
    """Declare from which fiscal year on each register lacks no entries (台帳の登録完了).

    `years` maps a ReportedRegister to its first complete year, or to None if it is incomplete. Other registers are
    unchanged. Raises StaleEdit or ValidationError.
    """
    rules.require_action(actor, "declare_registers")
    now = Completions.read(locking=True)
    if lock != now.lock:
        raise StaleEdit(now)
    for register, year in years.items():
        row = now.declared.get(register, RegisterCompletion(register=register))
        if row.from_year != year or register in now.presumed:
            row.store_as(actor, action="declare_registers", from_year=year, lock=row.lock + 1)
