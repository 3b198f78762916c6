"""Counts the changes to an incident's items, by the answer of whoever made them."""

from django.db import models

from incidents.models import Incident


class ItemChange(models.TextChoices):
    """What a change to 個人情報の項目 did."""

    ADDED = "added", "項目を追加した（入替えを含む）"
    REMOVED = "removed", "追加はなく、項目を除いた"
    REWORDED = "reworded", "表記だけを改めた"


def items_differ(before: str, now: str) -> bool:
    """Tell whether the texts differ in more than the kind of their blanks and line breaks."""
    return before.split() != now.split()


def count_item_change(incident: Incident, before: str, answer: str = "") -> None:
    """Count the change from the items `before` on the unsaved incident. Without an answer, an item was added."""
    if not before.strip() or not items_differ(before, incident.data_items):
        return
    if answer == ItemChange.REMOVED:
        incident.item_removals += 1
    elif answer != ItemChange.REWORDED:
        incident.item_additions += 1
