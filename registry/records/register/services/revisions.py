"""Helpers for a draft change (変更): its start date, and whether anything in it has been changed yet."""

from datetime import date
from typing import Any

from nerima_core.common.wareki import BLANK, PartialDate
from registry.records.models import Ground
from registry.records.register.services.errata import columns_of
from registry.records.sheets.kinds import LINKAGE, kind_of

# Fields that say when a change starts, rather than what it changes.
START_FIELDS = frozenset({"changed_on", "period_from", "continues_from", "applied_on"})
# Fields that get new values with each term of a contract.
NEW_TERM = START_FIELDS | {"period_to", "contract_from", "contract_to", "contract_number", "clauses_signed_on"}
# Fields that a later version never inherits from a correction of the previous one.
OWN_FIELDS = NEW_TERM | {"linked_until", "continuing_clause"}
UNTOUCHED = "変更前と同じ内容です。変更する項目を修正してください。"


def set_start(draft: Any, day: date) -> None:
    """Set `day` as the draft's start date in the fields that its kind uses. Does not save.

    Except on a system linkage (電算結合), a period end before `day` is cleared, so that the user is asked for it again.
    """
    kind, start = kind_of(draft), PartialDate.of(day)
    if kind is LINKAGE:
        draft.changed_on = start
        return
    setattr(draft, "period_from" if draft.period_from else "continues_from", start)
    if draft.period_to and draft.period_to.end < day:
        draft.period_to = BLANK
    if kind.has_grounds and Ground.PREAPPROVED in draft.grounds:
        draft.applied_on = start


def is_untouched(record: Any) -> bool:
    """Return whether the record is a change that differs from the version it replaces at most in its start date.

    Fields that a change never copies are not compared.
    """
    if record.replaces is None or record.is_end:
        return False
    before, ignored = columns_of(record.replaces), START_FIELDS.union(kind_of(record).not_copied)
    return all(value == before[name] for name, value in columns_of(record).items() if name not in ignored)
