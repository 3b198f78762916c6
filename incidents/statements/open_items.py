"""The form fields that mark a final report's (確報) items as still unknown: a checkbox for each, and a
follow-up date.
"""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone

from incidents.models import StatementKind, StatementSection
from incidents.statements.completeness import OPEN_KEYS
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import TwoColumnForm, date_field

DAY = "follow_up_on"


class OpenItemsForm(TwoColumnForm):
    """A base form for an incident's documents, which lets a final report (確報) mark items as still unknown."""

    def add_open_item_fields(self, kind: str, sections: Iterable[StatementSection]) -> None:
        """Add a "still unknown" checkbox for each eligible section of a final report, and a field for the follow-up
        date.

        Each checkbox follows its item's text field, if the form has one.
        """
        rows = [row for row in sections if row.key in OPEN_KEYS and kind == StatementKind.FINAL]
        order = list(self.fields)
        for row in rows:
            name, text = f"open_{row.key}", f"text_{row.key}"
            label = f"「{row.heading}」は未判明（後日追完する）"
            self.fields[name] = forms.BooleanField(label=label, required=False, initial=bool(row.follow_up_on))
            if text in order:
                order.insert(order.index(text) + 1, name)
        if rows:
            day = next((format_date(row.follow_up_on) for row in rows if row.follow_up_on), "")
            self.fields[DAY] = date_field("追完の予定日", required=False, initial=day, help_text="確報に記載します。")
            self.optional_notes = self.optional_notes | {DAY: "未判明の項目がある場合に入力"}
            self.order_fields(order)

    def follow_ups(self) -> dict[str, date | None]:
        """Return the date promised for the missing facts of each final report section with a "still unknown" checkbox.

        The dict is keyed by section. The value is None for a section that is not marked as still unknown.
        """
        ticks = [name for name in self.fields if name.startswith("open_")]
        given = self.cleaned_data
        return {name.removeprefix("open_"): given.get(DAY) if given.get(name) else None for name in ticks}

    def clean(self) -> dict[str, Any]:
        """Require a follow-up date, today or later, if any item is marked as unknown. Reject a new date if none is."""
        given = self.cleaned_data
        is_ticked = any(value for name, value in given.items() if name.startswith("open_"))
        if is_ticked and DAY in given and (given[DAY] or date.min) < timezone.localdate():
            self.add_error(DAY, "未判明の項目があります。追完の予定日（本日以降の日）を入力してください。")
        elif not is_ticked and given.get(DAY) and DAY in self.changed_data:
            self.add_error(DAY, "未判明の項目にチェックを入れるか、追完の予定日を空欄にしてください。")
        return given
