"""The beginning of a 変更: what changes, and from when."""

from typing import Any

from django import forms

from records.proposals.forms.steps import ReviseForm
from records.register.services.revisions import START_FIELDS
from records.sheets.forms.records import RecordForm
from web.forms import day_box


class BeginChangeForm(ReviseForm):
    """`editor` is the form of the record's editor, whose fields are the choices."""

    changes = forms.MultipleChoiceField(
        label="変更する項目",
        required=False,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes"}),
        help_text="作成後に、選択した項目の入力欄が開きます。",
    )
    starts_on = day_box("変更する日", required=False, help_text="この日から、変更後の内容になります。")

    field_order = ["changes", "starts_on", "title", "reason"]
    optional_notes = dict.fromkeys(("changes", "starts_on"), "未定の場合は空欄")

    def __init__(self, *args: Any, editor: RecordForm, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        left_out = {*START_FIELDS, *editor.later_fields}
        labels = {field.name: field.label for field in editor.visible_fields() if field.name not in left_out}
        if "subject" in labels:
            labels["subject"] = "委託の件名"  # the proposal's 件名 stands on the same page
        self.fields["changes"].choices = list(labels.items())  # type: ignore[attr-defined]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {name: value for name, value in super().arguments().items() if name != "changes"}
