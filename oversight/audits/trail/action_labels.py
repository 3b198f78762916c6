"""Lists and searches the labels of the actions (操作) that can appear in the audit trail."""

from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key, search_key
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.grants import READS
from oversight.audits.models import IndexedChange


def action_labels() -> list[str]:
    return sorted({localize(rule.label) for rule in RULES.values() if rule.only is not READS})


def matches_action_label(words: str) -> bool:
    """Return whether any one action label contains all the words, including labels that earlier releases stored."""
    wanted = search_key(words).split()
    stored = IndexedChange.objects.order_by().values_list("action_label", flat=True).distinct()
    for labels in (action_labels(), stored):
        if any(all(word in name_key(label) for word in wanted) for label in labels):
            return True
    return False
