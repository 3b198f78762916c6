"""Says whether the cause has become known, or is now another, since a notice that the law required (規則第45条)."""

from typing import Any

from incidents.audiences.accounts import Account
from incidents.models import FactRecord
from nerima_core.printing.prose.filling import letters


def cause_of(account: Account) -> dict[str, Any]:
    """Return the cause as `FactRecord.settled_cause` stores it. The text of an unknown one is blank."""
    is_unknown = "cause" in account.facts["unknown"]
    return {"text": "" if is_unknown else account.facts["cause"], "is_presumed": account.facts["is_presumed"]}


def lacks_cause(record: FactRecord, now: Account) -> bool:
    """Return whether the present cause is news to those who were told `record`, and is not the one that is settled."""
    if record.settled_cause is None:
        return False
    present = cause_of(now)
    return _is_news(cause_of(Account.of_record(record)), present) and _is_news(record.settled_cause, present)


def _is_news(then: dict[str, Any], now: dict[str, Any]) -> bool:
    if not now["text"]:
        return False
    is_confirmed = then["is_presumed"] and not now["is_presumed"]
    return bool(is_confirmed or letters(then["text"]) != letters(now["text"]))
