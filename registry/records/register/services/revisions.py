"""The draft of a 変更: the day from which it holds, and whether anything in it has been changed yet."""

from datetime import date
from typing import Any

from nerima_core.common.wareki import BLANK, PartialDate
from registry.records.models import Ground
from registry.records.register.services.errata import columns_of
from registry.records.sheets.kinds import LINKAGE, kind_of

# What says from when a change holds, not what it changes.
START_FIELDS = frozenset({"changed_on", "period_from", "continues_from", "applied_on"})
# What each term of a contract has anew.
NEW_TERM = START_FIELDS | {"period_to", "contract_from", "contract_to", "contract_number", "clauses_signed_on"}
# What a later version never takes from a correction of the one before.
OWN_FIELDS = NEW_TERM | {"linked_until", "continuing_clause"}
UNTOUCHED = "変更前と同じ内容です。変更する項目を修正してください。"


def set_start(draft: Any, day: date) -> None:
    """Write `day` where the kind counts from. A last day that lies before it is emptied, to be asked for."""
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
    """Whether it is a change that differs from what it replaces in nothing but its first day."""
    if record.replaces is None or record.is_end:
        return False
    before, ignored = columns_of(record.replaces), START_FIELDS.union(kind_of(record).not_copied)
    return all(value == before[name] for name, value in columns_of(record).items() if name not in ignored)
