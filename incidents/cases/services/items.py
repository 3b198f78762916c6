"""Counts additions to and removals from an incident's personal data items, as stated by the user who edited them."""

from django.core.exceptions import ValidationError
from django.db import models

from incidents.models import Incident


class ItemChange(models.TextChoices):
    """The kind of change made to an incident's personal data items (個人情報の項目): added, removed or
    only reworded.
    """

    ADDED = "added", "項目を追加した（入替えを含む）"
    REMOVED = "removed", "追加はなく、項目を除いた"
    REWORDED = "reworded", "表記だけを改めた"


def items_differ(before: str, now: str) -> bool:
    """Return whether the two texts differ in more than the kind or amount of whitespace between their words."""
    return before.split() != now.split()


def count_item_change(incident: Incident, before: str, answer: str) -> None:
    """Count an addition to or removal from the incident's list of personal data items, without saving.

    `answer` is the `ItemChange` that the user chose, and `before` is the list's previous text. Raises ValidationError
    if a non-blank list changed and there is no answer.
    """
    if not before.strip() or not items_differ(before, incident.data_items):
        return
    if answer == ItemChange.ADDED:
        incident.item_additions += 1
    elif answer == ItemChange.REMOVED:
        incident.item_removals += 1
    elif answer != ItemChange.REWORDED:
        raise ValidationError({"item_change": "個人情報の項目を変更しました。項目の変更の内容を選択してください。"})
