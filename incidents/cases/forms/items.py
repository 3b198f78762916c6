"""Asks a user who edits an incident's personal data items whether any were added or removed.

The application does not parse the text, so only the user can say.
"""

from typing import Any

from incidents.cases.services.items import ItemChange, items_differ
from incidents.models import Incident
from nerima_core.common.conditional_fields import FollowUpField, require_answer
from nerima_core.web.forms import TwoColumnForm

ANSWER = "item_change"


class ItemsForm(TwoColumnForm):
    """A form that requires the kind of change to be stated when an incident's stored data items are edited.

    Call `ask_item_change` to add the question.
    """

    _items_field = ""

    def ask_item_change(self, incident: Incident, items_field: str) -> None:
        """Add a field after `items_field` that asks how the incident's list of personal data items was changed.

        Nothing is added if the incident has no such items yet.
        """
        if not incident.data_items or items_field not in self.fields:
            return
        self._items_field = items_field
        self._stored_items = incident.data_items
        order = list(self.fields)
        order.insert(order.index(items_field) + 1, ANSWER)
        self.fields[ANSWER] = FollowUpField(
            "項目の変更の内容",
            ItemChange.choices,
            [items_field],
            "追加した場合は、報告義務を改めて判定します。法令に基づき報告・通知した相手には、追加を伝える必要があります。",
        )
        self.order_fields(order)

    def clean(self) -> dict[str, Any]:
        super().clean()
        items = self.cleaned_data.get(self._items_field)
        if items is None or not self._changes_items(items):
            return self.cleaned_data
        if not items:  # items entered later would count as the first ones, not as a change
            self.add_error(self._items_field, "入力済みの項目は、空欄にできません。正しい項目を入力してください。")
            return self.cleaned_data
        require_answer(self, ANSWER, "個人情報の項目を変更しました。項目を追加しましたか。")
        return self.cleaned_data

    def _changes_items(self, items: str) -> bool:
        return self._items_field in self.changed_data and items_differ(self._stored_items, items)
