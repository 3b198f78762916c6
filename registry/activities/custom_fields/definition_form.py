"""The form that defines a custom field, under master data (マスタ管理)."""

from copy import copy
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.web.forms import textarea_widget
from registry.activities.custom_fields import services
from registry.activities.models import CustomField
from registry.activities.models.custom_fields import LONGEST_LABEL, Option, OptionsField


class CustomFieldForm(forms.ModelForm):
    """The form that creates or edits a custom field's definition.

    Each stored choice has its own input, so that a renamed choice is never mistaken for a new one.
    """

    optional_notes = {"new_options": "選択する項目の場合のみ", "options": "下の欄で変更します"}

    new_options = forms.CharField(
        label="追加する選択肢", required=False, widget=textarea_widget(4), help_text="1行に1つずつ入力します。"
    )
    confirmed_count = forms.IntegerField(label="確認した件数", required=False, widget=forms.HiddenInput)

    class Meta:
        model = CustomField
        fields = ["register", "label", "kind", "hint", "is_required", "is_public", "is_retired", "position"]
        help_texts = {
            "label": "入力欄、様式および出力する表の見出しになります。例：保存期間",
            "hint": "入力欄の下に表示します。",
            "is_required": "登録済みのものの変更と、取込みでは、空欄のままにできます。",
            "is_public": "公表ページ、オープンデータおよび公表用のPDFに、項目名と値を掲載します（記録票を除く）。",
            "is_retired": "新たな入力を求めなくなります。入力済みの値と、その公表は続きます。",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.count_to_publish = 0
        if self.instance.pk:
            self._prepare_edit()
        else:
            del self.fields["is_retired"]
        boxes = [_option_field_name(option) for option in self.instance.options]
        self.order_fields(["register", "label", "kind", "hint", "options", *boxes, "retired_options", "new_options"])

    def _prepare_edit(self) -> None:
        field = self.instance
        self.fields["register"].disabled = True
        if services.was_used(field):
            self.fields["kind"].disabled = True
            self.fields["kind"].help_text = "値が入力されたため、変更できません。"
            if not field.options:
                del self.fields["new_options"]
        if field.register not in services.PUBLISHED_VERSIONS:
            del self.fields["is_public"]
        elif not field.is_public:
            self.count_to_publish = services.count_publishable(field)
            self.fields["is_public"].help_text += f"選択すると、入力済みの値{self.count_to_publish:,}件が公表されます。"
        for number, option in enumerate(field.options, 1):
            box = forms.CharField(label=f"選択肢{number}", max_length=LONGEST_LABEL, initial=option["label"])
            self.fields[_option_field_name(option)] = box
        if field.options:
            self.fields["options"] = forms.CharField(label="現在の選択肢", disabled=True, required=False)
            self.initial["options"] = OptionsField.in_words(field.options)
            self.fields["retired_options"] = forms.MultipleChoiceField(
                label="使用を終了する選択肢",
                choices=list(field.option_labels.items()),
                initial=[option["code"] for option in field.options if option["is_retired"]],
                required=False,
                widget=forms.CheckboxSelectMultiple,
                help_text="新たに選択できなくなります。選択済みの値は残ります。",
            )

    def clean_register(self) -> str:
        register: str = self.cleaned_data["register"]
        if not self.instance.pk:
            services.check_field_limit(register)
        return register

    def clean_label(self) -> str:
        label: str = self.cleaned_data["label"]
        if register := self.cleaned_data.get("register"):
            services.check_label(label, register, self.instance.pk)
        return label

    def clean(self) -> None:
        super().clean()
        if self.errors:
            return
        lines = [line.strip() for line in self.cleaned_data.get("new_options", "").splitlines()]
        self.instance.options = services.with_options(self._edited_options(), filter(None, lines))
        try:
            services.check_options(self.instance.options, self.cleaned_data["kind"])
        except ValidationError as error:
            self.add_error("new_options", error)
        if not self.cleaned_data.get("is_public"):
            return
        if self.cleaned_data["register"] not in services.PUBLISHED_VERSIONS:
            self.add_error("is_public", "記録票の独自項目は、公表できません。「公表する」の選択を外してください。")
        elif self.count_to_publish:
            self._require_confirmation()

    def _edited_options(self) -> list[Option]:
        if self.cleaned_data["kind"] == CustomField.Kind.TEXT:
            return []
        retired = self.cleaned_data.get("retired_options", [])
        return [
            Option(
                code=option["code"],
                label=self.cleaned_data[_option_field_name(option)],
                is_retired=option["code"] in retired,
            )
            for option in self.instance.options
        ]

    def _require_confirmation(self) -> None:
        """Add an error that says how many of a custom field's values will become public, unless that count was
        confirmed.

        The values were entered for staff only, so publishing them takes a second submission.
        """
        if self.cleaned_data["confirmed_count"] == self.count_to_publish:
            return
        self.data = copy(self.data)
        self.data["confirmed_count"] = str(self.count_to_publish)  # type: ignore[index]  # a QueryDict's copy is mutable
        self.add_error(
            "is_public",
            f"入力済みの値{self.count_to_publish:,}件が公表されます。公表してよい場合は、もう一度「保存」を押してください。",
        )


def _option_field_name(option: Option) -> str:
    return f"option_{option['code']}"
