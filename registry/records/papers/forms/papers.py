"""資料の入力らん, in the order of the paper; the layout says which."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms.boundfield import BoundField

from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import User
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.printable_forms import PrintedTextForm
from nerima_core.printing.prose.paste_cleanup import clean
from registry.records.models import Paper, PaperSection
from registry.records.papers.composing import heading_of, number_of
from registry.records.papers.copying import papers_to_copy
from registry.records.papers.flows import with_figure_listed
from registry.records.papers.layouts import sections_of
from registry.records.papers.services.papers import PaperEntry

_WIDE_LINE = 38  # characters of a line of the editor
FOLLOWS = "記録票の内容です。書き換えなければ、記録票の変更が反映されます。"
MEASURES = "回答した措置は、記載済みです。ほかの措置だけを書き足します。書き足す前は、回答の変更が反映されます。"


class PaperChoice(forms.ModelChoiceField):
    """Papers by their titles, and by their day where several have one title."""

    def label_from_instance(self, paper: Paper) -> str:
        """「…について（令和4年1月24日提出）」."""
        day = paper.made_on or paper.proposal.form_date
        return f"{paper}（{format_date(day)}）" if day else f"{paper}（下書き）"


class CreatePaperForm(ProjectForm):
    """資料の追加: its kind, and the earlier paper that it starts from."""

    layout = forms.ChoiceField(label="資料の種類", widget=forms.RadioSelect)
    copy_of = PaperChoice(
        label="複写元の資料",
        queryset=Paper.objects.none(),
        required=False,
        empty_label="新規に作成",
        help_text="選択すると本文を複写し、変更箇所を太字・下線で示します。",
    )

    def __init__(self, *args: Any, layouts: list[SheetLayout], actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.layouts = {layout.code: layout for layout in layouts}
        self.fields["layout"].choices = [(layout.code, layout.title) for layout in layouts]
        self.fields["copy_of"].queryset = papers_to_copy(actor)

    def clean_layout(self) -> SheetLayout:
        """The layout itself."""
        return self.layouts[self.cleaned_data["layout"]]

    def clean(self) -> dict[str, Any]:
        """Only a paper of the same kind can be copied."""
        given = super().clean()
        layout, copy_of = given.get("layout"), given.get("copy_of")
        if layout and copy_of and copy_of.layout_code != layout.code:
            self.add_error("copy_of", "資料の種類が異なります。同じ種類の資料を選択してください。")
        return given


@dataclass(frozen=True)
class SectionRow:
    """One section in the editor with its fields."""

    key: str
    heading: str
    text: BoundField
    choice: BoundField | None
    old: BoundField | None
    # Of a section in which the records have a say: their text, and a hidden field with the one that the page showed.
    sheet_text: str | None
    shown: BoundField | None
    # The checkboxes of a reworded section; `confirm` only once the records have changed.
    restore: BoundField | None
    confirm: BoundField | None


class PaperForm(PrintedTextForm, ProjectForm):
    """資料の編集: `paper` as it stands, or with `data`."""

    title = forms.CharField(
        label="標題",
        required=False,
        max_length=300,
        widget=forms.Textarea(attrs={"rows": 2, "class": "in-t"}),
        help_text="改行は印刷にも反映されます。",
    )
    marks_changes = forms.BooleanField(
        label="変更箇所を太字・下線で示す",
        required=False,
        help_text="「変更前の文」と異なる箇所を示します。「変更前の文」の欄は、保存すると表示されます。",
    )
    baseline_name = forms.CharField(
        label="変更前の内容の名称",
        required=False,
        max_length=120,
        help_text="例：平成27年度第8回情報公開・個人情報保護審議会承認済。「…の内容からの変更箇所」の前に入ります。",
    )
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    # Whether the figure was drawn when the page was opened.
    draws_figure = forms.BooleanField(required=False, widget=forms.HiddenInput)

    optional_notes = {"title": "", "baseline_name": "変更の場合のみ"}

    def __init__(self, paper: Paper, layout: SheetLayout, data: Any) -> None:
        super().__init__(data)
        self.paper = paper
        self.wording = layout.wording
        self.stored = {section.key: section for section in paper.sections.all()}
        for name in ("title", "marks_changes", "baseline_name", "lock", "draws_figure"):
            self.fields[name].initial = getattr(paper, name)
        if self.wording.get("fixed_title"):
            del self.fields["title"]
        if not self.wording["change_note"]:
            del self.fields["baseline_name"]
        self.optional_notes = {**self.optional_notes}
        for position, section in enumerate(self.wording["sections"], start=1):
            key = section["key"]
            self.optional_notes[f"text_{key}"] = "該当がない場合は空欄" if section.get("optional") else ""
            row = self.stored.get(key) or PaperSection()
            self._add_section(position, section, row.text, row.baseline_text)
            if row.sheet_text is not None:
                self._add_sheet_fields(row)
        if self.is_bound:
            self._catch_up()

    def _add_sheet_fields(self, row: PaperSection) -> None:
        key = row.key
        text = self.fields[f"text_{key}"]
        self.fields[f"shown_{key}"] = forms.CharField(
            label=f"記録票の内容（{text.label}）", required=False, initial=row.sheet_text, widget=forms.HiddenInput
        )
        if row.follows_sheets and row.text and not self.paper.is_supplement:
            is_measures = any(section["key"] == key for section in sections_of(self.wording, "measures"))
            text.help_text = (MEASURES if is_measures else FOLLOWS) + text.help_text
        elif not row.follows_sheets and (row.sheet_text or row.is_outdated):
            self.fields[f"restore_{key}"] = forms.BooleanField(label="記録票の内容に戻す", required=False)
        if row.is_outdated:
            self.fields[f"confirm_{key}"] = forms.BooleanField(label="確認済み（この文のままにする）", required=False)

    def _catch_up(self) -> None:
        """Bring in what the records have changed since the page was opened, so that saving does not undo it."""
        self.data = data = self.data.copy()
        for key, row in self.stored.items():
            if f"shown_{key}" not in self.fields or f"shown_{key}" not in data:
                continue
            is_untouched = clean(data.get(f"text_{key}", "")) == clean(data[f"shown_{key}"])
            if is_untouched or data.get(f"restore_{key}"):
                data[f"text_{key}"] = data[f"shown_{key}"] = row.sheet_text
        if self.paper.draws_figure and data.get("draws_figure") == "False":
            data["draws_figure"] = "True"
            for section in sections_of(self.wording, "attachments"):
                name = f"text_{section['key']}"
                data[name] = with_figure_listed(data.get(name, ""), is_listed=True)

    def _add_section(self, position: int, section: Mapping[str, Any], text: str, old: str) -> None:
        key = section["key"]
        heading = heading_of(section, self.paper.heading_choices).replace("\n", "") or "本文"
        label = number_of(position, self.wording["numbering"]) + heading
        self.fields[f"text_{key}"] = self._area(label, text, key, section.get("help", ""))
        if offered := section.get("choices"):
            choices = [(at, words.replace("\n", "")) for at, words in enumerate(offered)]
            chosen = self.paper.heading_choices.get(key, 0)
            field = forms.TypedChoiceField(
                label="見出し",
                choices=choices,
                coerce=int,
                empty_value=0,
                initial=chosen,
                required=False,
                widget=forms.RadioSelect,
            )
            self.fields[f"choice_{key}"] = field
        if self.paper.marks_changes:
            self.fields[f"old_{key}"] = self._area(f"変更前の文（{label}）", old, key, "")

    def _area(self, label: str, text: str, key: str, help_text: str) -> forms.CharField:
        rows = sum(1 + len(line) // _WIDE_LINE for line in text.split("\n"))
        attrs = {"rows": max(1, min(rows, 16)), "class": "in-t", "data-box": key}
        return forms.CharField(
            label=label,
            required=False,
            strip=False,
            initial=text,
            validators=[long_text],
            widget=forms.Textarea(attrs=attrs),
            help_text=help_text,
        )

    def rows(self) -> list[SectionRow]:
        """The sections in the order of the paper, with the headings that it chose."""
        found = []
        for key in [section["key"] for section in self.wording["sections"]]:
            found.append(
                SectionRow(
                    key,
                    str(self[f"text_{key}"].label),
                    self[f"text_{key}"],
                    self._optional(f"choice_{key}"),
                    self._optional(f"old_{key}"),
                    self.stored[key].sheet_text if key in self.stored else None,
                    self._optional(f"shown_{key}"),
                    self._optional(f"restore_{key}"),
                    self._optional(f"confirm_{key}"),
                )
            )
        return found

    def _optional(self, name: str) -> BoundField | None:
        return self[name] if name in self.fields else None

    def entry(self) -> PaperEntry:
        """What the valid form says."""
        given = self.cleaned_data
        return PaperEntry(
            title=given.get("title", ""),
            choices=self._starting("choice_"),
            texts=self._starting("text_"),
            marks_changes=given["marks_changes"],
            baseline_name=given.get("baseline_name", ""),
            old_texts=self._starting("old_"),
            seen_sheet_texts={
                key: clean(text) for key, text in self._starting("shown_").items() if f"shown_{key}" in self.data
            },
            confirmed=[key for key, is_ticked in self._starting("confirm_").items() if is_ticked],
        )

    def _starting(self, prefix: str) -> dict[str, Any]:
        given = self.cleaned_data.items()
        return {name.removeprefix(prefix): value for name, value in given if name.startswith(prefix)}
