"""登録されたものを1つ選ぶらん: words of its name in a box, never a list of thousands."""

import re
from collections.abc import Iterable
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Model, Q
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from incidents.cases.links import REGISTERS
from registry.activities.models import Activity
from registry.file_register.activity_lines import ActivityLinesField, as_lines
from registry.records.models import Partner
from registry.records.partners.names import partner_named

MOST = 5  # offered at once
_NUMBERED = re.compile(r".*［(?P<pk>[0-9]{1,18})］")


class OneActivityField(ActivityLinesField):
    """業務: by its number or its name; cleans to an Activity or None."""

    widget = forms.TextInput(attrs={"class": "num-in"})

    def clean(self, value: Any) -> Any:
        """The business; ValidationError for more than one."""
        found = super().clean(value)
        if len(found) > 1:
            raise ValidationError("業務は1つだけ入力してください。")
        return found[0] if found else None

    def prepare_value(self, value: Any) -> Any:
        """The number of the business that stands."""
        return as_lines([value])[0] if isinstance(value, Activity) else value


class PartnerField(forms.CharField):
    """相手方: by a name that the register knows; cleans to a Partner or None."""

    def clean(self, value: Any) -> Any:
        """The partner; ValidationError for a name that the register does not know."""
        name = super().clean(value)
        if (partner := partner_named(name)) is None and name:
            raise ValidationError(
                f"「{name[:40]}」という相手方は、台帳にありません。未登録の場合は、空欄にしてください。"
            )
        return partner

    def prepare_value(self, value: Any) -> Any:
        """The name of the partner that stands."""
        return value.name if isinstance(value, Partner) else value


class SuggestingInput(forms.TextInput):
    """A text field with a list of suggestions."""

    def __init__(self, lines: Iterable[str]) -> None:
        super().__init__({"list": "suggestions"})
        self.lines = [(line,) for line in lines]

    def render(self, *args: Any, **kwargs: Any) -> SafeString:
        """The field and its list."""
        options = format_html_join("", '<option value="{}"></option>', self.lines)
        return format_html('{}<datalist id="suggestions">{}</datalist>', super().render(*args, **kwargs), options)


class RegisteredField(forms.CharField):
    """台帳の一つ: by words of its name, or by one of the lines that an answer offers; cleans to the row or None.

    `name` is that of REGISTERS; a line 「名称（所管課）［12］」 names the row whose number stands at its end.
    """

    def __init__(self, name: str, *, label: str, of_what: str) -> None:
        help_text = f"台帳にある{of_what}。一部でも検索できます。"
        super().__init__(label=label, help_text=help_text, required=False, max_length=300)
        self.register = REGISTERS[name]

    def clean(self, value: Any) -> Any:
        """The row; ValidationError when no name holds the words, or several do and none is the whole."""
        text = super().clean(value)
        if not text:
            return None
        found = self._found(text)
        if not found:
            raise ValidationError(f"「{text[:40]}」は登録されていません。未登録の場合は、空欄にしてください。")
        if len(found) > 1:
            offered = [self._line(version) for version in found[:MOST]]
            raise ValidationError(["候補が複数あります。つぎのいずれかを入力してください。", *offered])
        return getattr(found[0], self.register.identity)

    def prepare_value(self, value: Any) -> Any:
        """The line of the row that stands."""
        if not isinstance(value, Model):
            return value
        return "".join(map(self._line, self.register.newest(**{self.register.identity: value.pk})))

    def offer(self, own: Q) -> None:
        """Suggest those in force; any other can still be typed."""
        if not self.widget.is_hidden:
            rows = self.register.model._default_manager.as_of(timezone.localdate()).filter(own)
            self.widget = SuggestingInput(map(self._line, self.register.newest(pk__in=rows.values("pk"))))
            self.help_text = "一覧から選択するか、件名の一部を入力します。委託先と業務は、台帳から設定します。"

    def _found(self, text: str) -> list[Any]:
        if numbered := _NUMBERED.fullmatch(text):
            return self.register.newest(**{self.register.identity: int(numbered["pk"])})
        found = self.register.newest(**{f"{self.register.named}__contains": text})
        whole = [version for version in found if getattr(version, self.register.named) == text]
        return whole if len(whole) == 1 else found

    def _line(self, version: Any) -> str:
        return f"{self.register.words(version)}［{self.register.key_of(version)}］"


def registered_fields() -> dict[str, forms.Field]:
    """業務, ファイル, 委託, 提供 and 相手方 of a case, as the form asks for them."""
    return {
        "activity": OneActivityField(label="業務", help_text="業務登録番号または業務の名称。例：1309-14"),
        "personal_file": RegisteredField("personal_file", label="個人情報ファイル", of_what="名称"),
        "outsourcing": RegisteredField("outsourcing", label="外部委託", of_what="件名"),
        "provision": RegisteredField("provision", label="外部提供", of_what="業務の名称"),
        "partner": PartnerField(label="相手方の台帳", required=False, max_length=200, help_text="台帳にある名称"),
    }
