"""The form for editing a layout (様式), with one field for each of its texts."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.html import format_html, format_html_join

from nerima_core.administration.layouts.items import items_of
from nerima_core.printing import glyphs, layout_parts, layout_validation
from nerima_core.printing.catalog import Layout, for_layout
from nerima_core.printing.errors import MissingGlyphs
from nerima_core.printing.layout_parts import Path
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.part_names import group_of, label_of, meaning_of
from nerima_core.printing.seeds import OWN_LETTER
from nerima_core.web.forms import Section, StepForm, date_field, textarea_widget

_LIMITS: dict[Path, int] = {("form_label",): 60, ("title",): 120}
_LIMIT = 3000
_LINE = 20  # characters that a field shows in one line
_NEW_ITEMS = 3
_TITLE, _FORM_LABEL, _DRAFT_MARK = ("title",), ("form_label",), ("draft_mark",)
_ADDING = "項目の追加"
_HELP: dict[Path, str] = {
    _FORM_LABEL: "規則などで様式番号を定めている場合のみ入力します（例：第１号様式（第３条関係））。"
}


class PartField(forms.CharField):
    """A form field for one editable text of a printed form's layout (様式).

    Spaces are significant, because they are part of the printed appearance. A line break counts as one character.
    """

    def to_python(self, value: Any) -> str:
        """Return the text with LF line breaks, or "" if the field is required and contains only whitespace."""
        text = str(super().to_python(value) or "").replace("\r\n", "\n")
        return "" if self.required and not text.strip() else text


class LayoutForm(StepForm):
    """The form that edits the texts of a printed form's layout (様式), and the date from which they apply."""

    lock = forms.IntegerField(widget=forms.HiddenInput)
    valid_from = date_field(
        "使用開始日",
        help_text="この日以後の日付の書類に使用します。それより前の書類と、発出済み・提出済みの書類は変わりません。",
    )
    reason = forms.CharField(label="変更の理由", required=False, max_length=100, help_text="変更履歴に記録されます。")

    def __init__(self, *args: Any, layout: SheetLayout, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.stored: Layout = {**layout.as_mapping(), "lock": layout.lock}
        self.sheet = for_layout(layout.code)
        self.stored_faults = layout_validation.layout_errors(self.stored)
        self.items = items_of(self.stored)
        self.paths: dict[str, Path] = {}
        self._groups: dict[str, list[str]] = {}
        # A version that cannot be printed is corrected for its whole period, not only from today.
        is_from_today = layout.holds_on(today) and not self.stored_faults
        self.initial = {"lock": self.stored["lock"], "valid_from": today if is_from_today else layout.valid_from}
        self.fields["valid_from"].required = self.initial["valid_from"] is not None
        self._add_parts()
        self._add_items()
        if layout.code == OWN_LETTER:
            self.initial["title"] = ""
            del self.fields["reason"]

    @property
    def groups(self) -> list[Section]:
        """The form's bound text fields and checkboxes, grouped into sections with headings."""
        return [Section(heading, [self[name] for name in names], True) for heading, names in self._groups.items()]

    @property
    def new_items(self) -> list[list[BoundField]]:
        """The bound fields of the blank rows in which a user adds items to a printed form's layout, one
        list per row.
        """
        return [[self[name] for name in row.values()] for row in self._new_rows() if row]

    def places(self) -> list[tuple[str, str]]:
        """Return each placeholder (差込み項目) of the layout as `("{name}", meaning)`.

        The list is empty if the stored layout is invalid as a whole.
        """
        if layout_validation.WHOLE in self.stored_faults:
            return []
        return [
            (f"{{{name}}}", meaning_of(self.sheet, self.stored, name))
            for name in layout_validation.placeholder_names(self.stored)
        ]

    def typed(self) -> Layout:
        """Return the printed form's layout (様式) with the user's current input applied, without validating it."""
        texts: dict[Path, Any] = {
            path: self.sheet.part_text(path, self._text(name)) for name, path in self.paths.items()
        }
        if "draft_mark" in self.fields:
            texts[_DRAFT_MARK] = bool(self["draft_mark"].value())
        layout = layout_parts.with_texts(self.stored, texts)
        if self.items is None:
            return layout
        removed = [key for key in self.items.removable(layout) if self[f"remove-{key}"].value()]
        added = [{key: self._text(name) for key, name in row.items()} for row in self._filled_rows()]
        return self.items.changed(layout, removed, added)

    def clean(self) -> None:
        """Validate the edited layout, and attach each error to the field that caused it, or else to the form."""
        layout = self.typed()
        names = {path: name for name, path in self.paths.items()} | dict(self._added_paths(layout))
        for row in self._filled_rows():
            if not self._text(first := next(iter(row.values()))).strip():
                self.add_error(first, f"{self.fields[first].label}を入力してください。")
        for path, fault in (
            layout_validation.removed_essentials(self.stored, layout) | layout_validation.layout_errors(layout)
        ).items():
            self.add_error(names.get(path), fault)
        for name in set(names.values()).intersection(self.changed_data):
            if missing := glyphs.blocking(glyphs.missing(self._text(name))):
                self.add_error(name, f"{MissingGlyphs(missing)}。別の文字に置き換えてください。")

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for the service that edits or creates the layout."""
        given = self.cleaned_data
        arguments = {"texts": self.typed(), "valid_from": given["valid_from"]}
        if self.stored["code"] == OWN_LETTER:
            return arguments
        return arguments | {"lock": given["lock"], "reason": given["reason"]}

    def _add_parts(self) -> None:
        texts = layout_parts.texts_of(self.stored)
        if (
            not texts[_FORM_LABEL]
            and not self.stored_faults
            and not layout_validation.is_printed(self.stored, _FORM_LABEL)
        ):
            del texts[_FORM_LABEL]
        removable = self.items.removable(self.stored) if self.items else []
        last_of_item = {path[2]: path for path in texts if self.items and path[1:2] == (self.items.name,)}
        for path, text in texts.items():
            name = "-".join(("part", *path[1:]) if len(path) > 1 else path)
            self.paths[name], self.initial[name] = path, text
            self._add(group_of(path), name, self._field(path, text))
            if path == _TITLE and self._offers_draft_mark():
                self.initial["draft_mark"] = self.stored["draft_mark"]
                self._add(group_of(path), "draft_mark", _checkbox("標題に「（案）」を付ける"))
            if len(path) > 3 and path[2] in removable and last_of_item.get(path[2]) == path:
                item = label_of(self.sheet, self.stored, path).rpartition("の")[0]
                self._add(group_of(path), f"remove-{path[2]}", _checkbox(f"{item}を削除する"))

    def _add_items(self) -> None:
        for number, row in enumerate(self._new_rows(), start=1):
            for key, name in row.items():
                label = f"追加する項目{number}の{self.items.fields[key] if self.items else ''}"
                widget = textarea_widget(2) if key == "text" else None
                self._add(_ADDING, name, PartField(label=label, required=False, max_length=_LIMIT, widget=widget))

    def _add(self, group: str, name: str, field: forms.Field) -> None:
        self.fields[name] = field
        self._groups.setdefault(group, []).append(name)

    def _field(self, path: Path, text: str) -> PartField:
        lines = sum(len(line) // _LINE + 1 for line in text.split("\n"))
        is_long = path not in _LIMITS and (lines > 1 or path[-1] in {"text", "lead"})
        usual = layout_validation.default_placeholders(self.stored["code"], path)
        places = [_placeholder_help(name, meaning_of(self.sheet, self.stored, name)) for name in usual]
        is_heading = self.items is not None and path[-1] == "heading"
        is_name = is_heading or path[1:2] in {("labels",), ("options",), ("items",)}
        return PartField(
            label=label_of(self.sheet, self.stored, path),
            required=path == _TITLE or (bool(text.strip()) and is_name),
            strip=path in _LIMITS,
            max_length=_LIMITS.get(path, max(_LIMIT, len(text))),
            widget=textarea_widget(min(max(lines, 2), 12)) if is_long else None,
            help_text=format_html("{}{}", _HELP.get(path, ""), format_html_join("、", "<code>{{{}}}</code>{}", places)),
        )

    def _offers_draft_mark(self) -> bool:
        return bool(self.stored["draft_mark"]) or layout_validation.is_printed(self.stored, _DRAFT_MARK, True)

    def _new_rows(self) -> list[dict[str, str]]:
        """Return a dict from item key to form field name for each blank row in which an item can be added."""
        keys = self.items.fields if self.items else ()
        return [{key: f"new-{number}-{key}" for key in keys} for number in range(1, _NEW_ITEMS + 1)]

    def _filled_rows(self) -> list[dict[str, str]]:
        return [row for row in self._new_rows() if any(self._text(name).strip() for name in row.values())]

    def _added_paths(self, layout: Layout) -> Iterator[tuple[Path, str]]:
        if self.items is not None:
            stored = layout_parts.keys_of(self.items.of(self.stored))
            added = [item["key"] for item in self.items.of(layout) if item["key"] not in stored]
            for item, row in zip(added, self._filled_rows(), strict=True):
                yield from ((("wording", self.items.name, item, key), name) for key, name in row.items())

    def _text(self, name: str) -> str:
        """Return the field's input, truncated to its `max_length` so that previews stay fast.

        Validation rejects a longer text anyway.
        """
        field: Any = self.fields[name]
        return str(field.to_python(self[name].value())[: field.max_length])


def _placeholder_help(place: str, meaning: str) -> tuple[str, str]:
    return place, "" if place == meaning else f"：{meaning}"


def _checkbox(label: str) -> forms.BooleanField:
    return forms.BooleanField(label=label, required=False)
