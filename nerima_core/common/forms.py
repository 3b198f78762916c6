"""The rendering, Japanese error messages and input checks that all forms on the staff pages share.

FORM_RENDERER points to `JapaneseRenderer`, so Django's own forms (sign-in, password change) get the same look. Error
messages that name the field require `ProjectForm` or `ProjectModelForm`.
"""

import re
import unicodedata
from copy import copy
from functools import partial
from pathlib import Path
from typing import Any

import django.forms as django_forms
from django import forms
from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.validators import ProhibitNullCharactersValidator
from django.forms.boundfield import BoundField
from django.forms.renderers import BaseRenderer, EngineMixin
from django.template.backends.django import DjangoTemplates
from django.utils.functional import cached_property
from django.utils.safestring import SafeString

from nerima_core.common import explicit_answers
from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.limits import limit_texts
from nerima_core.common.markup import first_tag
from nerima_core.common.pasted_text import replace_word_bullets, strip_except_indent
from nerima_core.common.text import control_character_error, strip_invisible
from nerima_core.common.values.dates import DateDirection

# Widgets that do not get the CSS class "in", which draws the border of all other inputs.
_UNFRAMED = (
    forms.CheckboxInput,
    forms.CheckboxSelectMultiple,
    forms.RadioSelect,
    forms.MultiWidget,
    forms.HiddenInput,
)
_MARKUP = "{label}に、HTMLのタグ（{tag}）が入っています。文字だけを貼り付けてください。"
_GROUPING_STOP = re.compile(r"[.。]\d{3}(?!\d)")
_STOP_IN_NUMBER = (
    "{label}に、ピリオド（.）が入っています。小数と区別できないため、桁を区切らずに入力してください。例：2000"
)
_CHOSEN = (forms.ChoiceField, forms.ModelChoiceField)


class WardBoundField(BoundField):
    """A BoundField with the extra properties and attributes that the project's field template needs."""

    @property
    def focus_id(self) -> str:
        """The HTML id of the field's first input, which the error summary links to."""
        return f"{self.auto_id}_0" if self.use_fieldset else self.id_for_label

    @property
    def echo_id(self) -> str:
        """The HTML id of the element that shows how an entered date was interpreted, or "" if the field has none."""
        return f"{self.auto_id}_echo" if "data-date-echo" in self.field.widget.attrs else ""

    @property
    def echo(self) -> dict[str, str]:
        """The template context that shows how a submitted date was read, if a year was assumed or text ignored; else
        `{}`.

        It is rendered on the server for browsers without JavaScript.
        """
        if not (isinstance(self.field, PartialDateFormField) and self.form.is_bound and isinstance(self.data, str)):
            return {}
        echo = self.field.echo(self.data)
        return echo if echo.get("year") or echo.get("unused") else {}

    @property
    def is_single_box(self) -> bool:
        """Whether the widget is a single checkbox, whose label goes after it instead of above it."""
        return isinstance(self.field.widget, forms.CheckboxInput)

    @property
    def need(self) -> str:
        """The label "required" (必須) if the field is required now or listed in the form's `needed`; otherwise ""."""
        is_needed = self.is_missing or self.field.required or self.name in getattr(self.form, "needed", ())
        return "必須" if is_needed else ""

    @property
    def is_missing(self) -> bool:
        """Whether the field was submitted empty and has an error, as when other answers make it required."""
        return self.form.is_bound and not self.data and bool(self.errors)

    @property
    def optional_note(self) -> str:
        """The note after the label of an optional field: its entry in the form's `optional_notes`, else "optional"
        (任意).
        """
        return getattr(self.form, "optional_notes", {}).get(self.name, "任意")

    def as_widget(
        self, widget: forms.Widget | None = None, attrs: dict[str, Any] | None = None, only_initial: bool = False
    ) -> SafeString:
        return super().as_widget(widget, attrs, only_initial) + explicit_answers.marker(self)

    def build_widget_attrs(self, attrs: dict[str, Any], widget: forms.Widget | None = None) -> dict[str, Any]:
        """Add the project's CSS class, autocomplete setting and ARIA descriptions to the widget's attributes.

        The date echo is referenced so that screen readers read it with the field.
        """
        widget = widget or self.field.widget
        widget.attrs.pop("maxlength", None)  # the browser would silently truncate pasted text
        attrs = super().build_widget_attrs(attrs, widget)
        if not widget.is_hidden and not isinstance(widget, _UNFRAMED):
            attrs["class"] = f"in {widget.attrs.get('class', '')}".strip()
        if isinstance(self.form, WardFormMixin) and _is_plain_text(widget):
            attrs.setdefault("autocomplete", widget.attrs.get("autocomplete", "off"))
        if self.echo_id and isinstance(self.field, PartialDateFormField) and self.field.side != DateDirection.EITHER:
            attrs["data-date-echo"] = f"{widget.attrs['data-date-echo']}?side={self.field.side}"
        if self.echo_id and "aria-describedby" not in widget.attrs:
            attrs["aria-describedby"] = f"{attrs.get('aria-describedby', '')} {self.echo_id}".strip()
        if self.describes_inputs and self.aria_describedby:
            attrs["aria-describedby"] = self.aria_describedby
        return attrs

    @property
    def describes_inputs(self) -> bool:
        """Whether a field group's help and errors are attached to each input with `aria-describedby`.

        The Orca screen reader does not read a fieldset's description. Tab stops at every checkbox, so checkboxes repeat
        the description only if the group has errors.
        """
        is_radio_group = getattr(self.field.widget, "input_type", "") == "radio"
        return bool(self.use_fieldset and (is_radio_group or self.errors))


class JapaneseRenderer(EngineMixin, BaseRenderer):
    """The project's FORM_RENDERER, which looks in templates/django/forms before Django's own widget templates.

    It has its own template engine, so "django.forms" need not be in INSTALLED_APPS. It takes its directories and
    builtin tags from the project's first template engine.
    """

    backend = DjangoTemplates
    bound_field_class = WardBoundField

    @cached_property
    def engine(self) -> DjangoTemplates:
        project: dict[str, Any] = settings.TEMPLATES[0]
        builtins = [*project.get("OPTIONS", {}).get("builtins", []), "nerima_core.common.templatetags.ui"]
        own_widgets = Path(django_forms.__file__).parent / "templates"
        return self.backend(
            {
                "APP_DIRS": True,
                "DIRS": [*project.get("DIRS", []), own_widgets],
                "NAME": "wardforms",
                "OPTIONS": {"builtins": builtins},
            }
        )


class WardFormMixin:
    """A form mixin that adds Japanese error messages and input checks, and turns off browser validation and autofill.

    A form may set:
    - `needed`: names of fields that a draft may leave empty but a submission requires (shown as 必須);
    - `optional_notes`: {name: text} to show instead of "optional" (任意), for example 「変更のときだけ」.
    """

    use_required_attribute = False  # the server's Japanese message is shown, not the browser's
    needed: frozenset[str] = frozenset()
    optional_notes: dict[str, str] = {}
    fields: dict[str, forms.Field]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        kwargs.setdefault("label_suffix", "")
        super().__init__(*args, **kwargs)

    def full_clean(self) -> None:
        """Install the project's error messages and input checks on every field, then validate the form.

        Doing this here also covers fields that a form's `__init__` adds.
        """
        for name, field in self.fields.items():
            _set_japanese_messages(field, str(field.label or name))
            _reject_control_characters(field, str(field.label or name))
        limit_texts(self)
        normalize_submitted_texts(self)  # type: ignore[arg-type]  # the form that this is mixed into
        reject_period_separators(self)  # type: ignore[arg-type]
        super().full_clean()  # type: ignore[misc]  # the form that this is mixed into
        self._reject_markup()

    def _reject_markup(self) -> None:
        """Add an error to each field, except a password, that contains an HTML tag.

        This happens when the source of a page or an email was pasted.
        """
        given = getattr(self, "cleaned_data", {})
        for name, field in self.fields.items():
            if not isinstance(field.widget, forms.PasswordInput) and (tag := first_tag(given.get(name))):
                self.add_error(name, _MARKUP.format(label=field.label or name, tag=tag))  # type: ignore[attr-defined]


class ProjectForm(WardFormMixin, forms.Form):
    """The base class of the project's plain forms."""


class ProjectModelForm(WardFormMixin, forms.ModelForm):
    """The base class of the project's model forms."""


def normalize_submitted_texts(form: forms.BaseForm) -> None:
    """Strip invisible characters from the form's submitted texts. Call this before validation.

    A text that then looks the same as the initial value is replaced by that value, so an untouched field is not a
    change. In a single-line field, line breaks become spaces. Word's bullets are replaced, and a text of several lines
    keeps its first indent.
    """
    texts = {}
    for name, field in form.fields.items():
        sent = form.data.get(key := form.add_prefix(name))
        if not isinstance(sent, str) or not isinstance(field.widget, forms.TextInput | forms.Textarea):
            continue
        text = strip_invisible(sent)
        stored = form.get_initial_for_field(field, name)
        if isinstance(field.widget, forms.TextInput):
            text = text.replace("\n", " ")
        if (
            text.strip()
            and isinstance(stored, str)
            and text == strip_invisible(stored)
            and not control_character_error(stored)
        ):
            text = stored
        elif not isinstance(field, forms.CharField) or field.strip:
            text = replace_word_bullets(text)
        if isinstance(field, forms.CharField) and field.strip and strip_except_indent(text) != text.strip():
            text = strip_except_indent(text)
            field.strip = False
        if text != sent:
            texts[key] = text
    if texts:
        data: Any = copy(form.data)
        for key, text in texts.items():
            data[key] = text  # `update` would add to a QueryDict's values
        form.data = data


def period_separator_error(text: str, label: str) -> str:
    """Return an error message if a number uses a period as a thousands separator, as in 「2.000」; otherwise ""."""
    return _STOP_IN_NUMBER.format(label=label) if _GROUPING_STOP.search(unicodedata.normalize("NFKC", text)) else ""


def reject_period_separators(form: forms.BaseForm) -> None:
    """Make the form's integer fields reject a period used as a thousands separator. Call this before validation.

    Django reads 「2.000」 as 2, while the user may have meant 2000.
    """
    for name, field in form.fields.items():
        if not isinstance(field, forms.IntegerField) or isinstance(field, forms.FloatField | forms.DecimalField):
            continue
        sent = form.data.get(form.add_prefix(name))
        if isinstance(sent, str) and (fault := period_separator_error(sent, str(field.label or name))):
            field.error_messages["invalid"] = fault  # for 「1.450」, which fails before validators run
            field.validators = [partial(_refuse, fault)]


def _refuse(message: str, value: object) -> None:
    raise ValidationError(message, code="invalid")


def _is_plain_text(widget: forms.Widget) -> bool:
    """Return whether the widget is a text input or textarea, other than a password or email input.

    Autocomplete is turned off for these, because the browser would suggest what other people entered.
    """
    return isinstance(widget, forms.TextInput | forms.Textarea) and not isinstance(
        widget, forms.PasswordInput | forms.EmailInput
    )


def _set_japanese_messages(field: forms.Field, label: str) -> None:
    """Replace the field's default Django error messages with Japanese ones that name the field.

    Custom messages are kept.
    """
    defaults = _default_messages(field)
    for code, words in _ward_messages(field, label).items():
        if field.error_messages.get(code, defaults.get(code)) == defaults.get(code):
            field.error_messages[code] = words


class NoControlCharacters:
    """A validator that rejects control characters, by the same rule as imports
    (`common.text.control_character_error`).
    """

    def __init__(self, label: str) -> None:
        self.label = label

    def __call__(self, value: Any) -> None:
        """Raise a ValidationError that names the field if the value contains control characters."""
        if isinstance(value, str) and (fault := control_character_error(value)):
            raise ValidationError(f"{self.label}に{fault}", code="control_characters")


def _reject_control_characters(field: forms.Field, label: str) -> None:
    """Give a CharField the NoControlCharacters validator, once, in place of Django's check for NUL only."""
    if isinstance(field, forms.CharField) and not any(isinstance(one, NoControlCharacters) for one in field.validators):
        others = [one for one in field.validators if not isinstance(one, ProhibitNullCharactersValidator)]
        field.validators = [*others, NoControlCharacters(label)]


def _default_messages(field: forms.Field) -> dict[str, Any]:
    messages: dict[str, Any] = {}
    for cls in reversed(type(field).__mro__):
        if cls.__module__.startswith("django."):
            messages.update(getattr(cls, "default_error_messages", {}))
    return messages


def _ward_messages(field: forms.Field, label: str) -> dict[str, str]:
    if isinstance(field, forms.FileField):
        required = f"{label}を添付してください。"
    elif isinstance(field, _CHOSEN):
        required = f"{label}を選択してください。"
    elif isinstance(field, forms.BooleanField):
        required = f"「{label}」にチェックを入れてください。"
    else:
        required = f"{label}を入力してください。"
    template_label = label.replace("%", "%%")  # for messages that Django formats with %
    messages = {
        "required": required,
        # The length validators supply %(limit_value)d and %(show_value)d.
        "max_length": f"{template_label}は%(limit_value)d文字以内で入力してください（現在%(show_value)d文字です）。",
        "min_length": f"{template_label}は%(limit_value)d文字以上で入力してください（現在%(show_value)d文字です）。",
    }
    if isinstance(field, _CHOSEN):
        messages["invalid_choice"] = f"{template_label}は、選択肢の中から選択してください。"
    if isinstance(field, forms.ModelMultipleChoiceField | forms.MultipleChoiceField):
        messages["invalid_list"] = f"{label}は、選択肢の中から選択してください。"
    if isinstance(field, forms.IntegerField):
        messages["invalid"] = f"{label}は整数で入力してください。"
    return messages
