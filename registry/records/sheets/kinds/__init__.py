"""記録票の種類: the four kinds of records. What they do alike stands in `base`, what differs in one module each."""

from registry.records.models import RecordVersion
from registry.records.sheets.kinds.base import RecordKind
from registry.records.sheets.kinds.linkage import LINKAGE
from registry.records.sheets.kinds.out_of_purpose import OUT_OF_PURPOSE
from registry.records.sheets.kinds.outsourcing import OUTSOURCING
from registry.records.sheets.kinds.provision import PROVISION
from registry.records.sheets.regimes import is_under_act, rules_day

__all__ = [
    "KINDS",
    "LINKAGE",
    "OUTSOURCING",
    "OUT_OF_PURPOSE",
    "PROVISION",
    "RecordKind",
    "is_judged_by_act",
    "kind_of",
    "record_name",
    "sheet_name",
]

# In the order in which pages show them.
KINDS = {kind.code: kind for kind in (LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION)}
_BY_MODEL = {kind.model: kind for kind in KINDS.values()}


def kind_of(record: RecordVersion) -> RecordKind:
    """The kind of a record version."""
    return _BY_MODEL[type(record)]


def record_name(record: RecordVersion) -> str:
    """Return what tells the record from others of its activity: its 件名, or else the activity with the other party."""
    if subject := getattr(record, "subject", ""):
        return str(subject)
    other = getattr(record, "partner_name", "") or getattr(record, "providing_activity_name", "")
    return f"{record}（{' '.join(other.split())}）" if other.strip() else str(record)


def sheet_name(record: RecordVersion) -> str:
    """Return the record's name for a message, such as 「外部委託記録票「納税通知書の印刷委託」」."""
    return f"{kind_of(record).label}「{record_name(record)}」"


def is_judged_by_act(record: RecordVersion) -> bool:
    """Whether the grounds of `record` are those of the Act (法第69条), not those of the ordinance."""
    first_day, _ = kind_of(record).period(record)
    return is_under_act(rules_day(record.proposal.form_date, first_day))
