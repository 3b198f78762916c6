"""Counts the changes to an incident's items, by the answer of whoever made them."""

from django.core.exceptions import ValidationError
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


def count_item_change(incident: Incident, before: str, answer: str) -> None:
    """Count the change from the items `before` on the unsaved incident. Raises ValidationError without an answer."""
    if not before.strip() or not items_differ(before, incident.data_items):
        return
    if answer == ItemChange.ADDED:
        incident.item_additions += 1
    elif answer == ItemChange.REMOVED:
        incident.item_removals += 1
    elif answer != ItemChange.REWORDED:
        raise ValidationError({"item_change": "個人情報の項目を変更しました。項目の変更の内容を選択してください。"})
