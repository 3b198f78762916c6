"""Suggests whether a record handles sensitive information (要配慮個人情報) or My Number data (特定個人情報).

A suggestion comes from the record's items and its activity, and is never stored. The keywords only hint at the
categories of 法第2条第3項 and 令第2条; the clerk decides.
"""

import re
import unicodedata
from datetime import date
from typing import Any

from nerima_core.common import regime
from registry.activities.kinds import SENSITIVE_WORDS, ItemKind
from registry.activities.models import ActivityVersion

FIELDS = ("sensitive_data", "number_data")
UNCONFIRMED = "未確認"
NUMBER_WORDS = re.compile(r"個人番号(?!カード)|マイナンバー(?!カード)|特定個人情報")
_ITEMS = ("items", "provided_items", "received_items", "kinds_other")


def items_of(record: Any) -> str:
    """Return the text of all of the record's data item fields, joined and NFKC-normalized."""
    return unicodedata.normalize("NFKC", " ".join(getattr(record, name, "") for name in _ITEMS))


def suggestions(record: Any) -> dict[str, str]:
    """Return {field name: hint} for the record's sensitive data and My Number questions whose answer seems to be yes.

    The hints come from the data that the record and its activity list. It takes at most one query, for the activity.
    """
    items, activity = items_of(record), _activity_of(record)
    found = {}
    for name, words in zip(FIELDS, (SENSITIVE_WORDS, NUMBER_WORDS), strict=True):
        sources = {"取り扱う項目": items, "業務の記録項目": activity["items"] if activity else ""}
        found[name] = [f"{where}に「{hit[0]}」" for where, text in sources.items() if (hit := words.search(text))]
    if ItemKind.HEALTH in getattr(record, "kinds", ()):
        found["sensitive_data"].append(f"記録の種別に「{ItemKind.HEALTH.short}」")
    if activity and activity["has_sensitive"]:
        found["sensitive_data"].append(f"業務に{regime.on(activity['registered_on'] or date.max).sensitive_data}")
    return {
        name: f"判定（参考）：含む（{'、'.join(reasons)}があります）。" for name, reasons in found.items() if reasons
    }


def _activity_of(record: Any) -> Any:
    """Return the latest registered values of the activity that holds the record's data, or None if there is none.

    For an out-of-purpose use, that is the providing activity.
    """
    key = getattr(record, "providing_activity_id", record.activity_id)
    versions = ActivityVersion.objects.filter(activity=key, valid_from__isnull=False).order_by("-valid_from")
    return versions.values("items", "has_sensitive", "registered_on").first() if key else None
