"""The forms of an import: its files, the matching of columns, and of values."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.common.forms import ProjectForm
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.limits import MAX_BYTES, MAX_FILES, MEGABYTE, check_files
from nerima_core.common.tables.reader import ACCEPTED
from nerima_core.common.text import name_key
from nerima_core.exchange.cells import Choices, Day
from nerima_core.exchange.columns import Column
from nerima_core.exchange.importing.column_mapping import GUESSED, VERDICTS, looks_sensitive
from nerima_core.exchange.importing.workbook_reader import BESIDE
from nerima_core.exchange.options import OVERRIDABLE_EXCLUSIONS, Options
from nerima_core.exchange.versioned import ID

ASIDE = "取り込まない"
KEEP = "*"  # as a target, a new custom field; no field can have this label
OURS, THEIRS, CORRECTS = "ours", "theirs", "corrects"
MAX_VALUE = 2_000  # characters of a value for all rows
_DENSE = {"class": "in-d"}


class FilesInput(forms.FileInput):
    """Several files in one field."""

    allow_multiple_selected = True


class FilesField(forms.FileField):
    """A list of uploads."""

    def clean(self, data: Any, initial: Any = None) -> list[Any]:
        """Each as one file is."""
        return [super(FilesField, self).clean(upload, initial) for upload in data or [None]]


class UploadForm(ProjectForm):
    """取り込むファイル."""

    file = FilesField(
        label="取り込むファイル",
        widget=FilesInput(attrs={"accept": ",".join(ACCEPTED), "data-limit": MAX_BYTES}),
        help_text=(
            "Excel（.xlsx、.xls）、CSV、LibreOffice（.ods）、Word（.docx）の表または単票。"
            f"{MAX_FILES}個まで同時に選択できます。合計{MAX_BYTES // MEGABYTE}MBまで。"
        ),
        error_messages={"empty": "ファイルが空です。"},
    )

    def clean_file(self) -> Any:
        """Refused by their sizes before they are read."""
        uploads = self.cleaned_data["file"]
        try:
            check_files([upload.size for upload in uploads])
        except TableError as refusal:
            raise ValidationError(str(refusal)) from refusal
        return uploads


class ColumnsForm(ProjectForm):
    """列の対応: a target for each column of the file, values for those that it lacks, and what is read of it."""

    ids = forms.ChoiceField(
        label="「管理番号」の列",
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
        choices=[
            (OURS, "このシステムから出力した番号"),
            (THEIRS, "自庁で付けた番号（取り込まない）"),
            (CORRECTS, "このシステムの番号で、登録の内容をすべて訂正する"),
        ],
    )
    header_row = forms.IntegerField(
        label="見出しの行", min_value=1, max_value=1_048_576, required=False, help_text="空欄の場合は自動で判定します。"
    )
    sheets = forms.MultipleChoiceField(
        label="読み取るシート", widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"})
    )
    taken = forms.MultipleChoiceField(
        label="除外した行のうち、取り込む行", widget=forms.CheckboxSelectMultiple, required=False
    )

    def __init__(
        self,
        *args: Any,
        columns: Sequence[Column],
        report: dict[str, Any],
        options: Options,
        can_keep: bool = False,
        **kwargs: Any,
    ):
        super().__init__(*args, **kwargs)
        self.can_keep = can_keep
        self.options, self.sources = options, report.get("columns", [])
        self.columns = {column.label: column for column in columns if not column.readonly}
        self.missing = report.get("missing", [])
        self._add_targets()
        self._add_constants()
        self.sheet_names = report.get("sheets", [])
        counts = report.get("omitted_counts", {})
        takeable = [(why.value, why.label) for why in OVERRIDABLE_EXCLUSIONS if why in counts or why in options.taken]
        self._offer("sheets", [(name, name) for name in self.sheet_names] * (len(self.sheet_names) > 1))
        self._offer("taken", takeable)
        if not any(source["heading"] == ID for source in self.sources):
            del self.fields["ids"]
        self.initial |= {
            "ids": THEIRS if options.columns.get(ID) == "" else CORRECTS if options.corrects else OURS,
            "header_row": options.header_row,
            "sheets": [name for name in self.sheet_names if name not in options.skipped],
            "taken": options.taken,
        }

    def _offer(self, name: str, choices: list[tuple[str, str]]) -> None:
        self.fields[name].choices = choices  # type: ignore[attr-defined]
        if not choices:
            del self.fields[name]

    def _add_targets(self) -> None:
        choices = [("", ASIDE), *((label, label) for label in self.columns)]
        if self.can_keep:
            choices.append((KEEP, "独自項目として追加（文字を入力）"))
        for at, source in enumerate(self.sources):
            label = f"{source['heading']}の取込先"
            self.fields[f"column_{at}"] = forms.ChoiceField(
                label=label,
                choices=choices,
                required=False,
                initial=source["target"] or source["suggestion"],
                widget=forms.Select(attrs={"class": "in in-d", "aria-label": label}),
            )

    def _add_constants(self) -> None:
        there = {source["target"] for source in self.sources} - set(self.options.constants)
        self.absent = {f"set_{one.attribute}": one for label, one in self.columns.items() if label not in {*there, ID}}
        for name, column in self.absent.items():
            self.fields[name] = forms.CharField(
                label=f"{column.label}（全行に設定）",
                max_length=MAX_VALUE,
                required=False,
                initial=self.options.constants.get(column.label),
                help_text="例：令和5年4月1日、R5.4.1" if isinstance(column.widget, Day) else "",
                widget=forms.TextInput(attrs=_DENSE),
            )
        lacking = set(self.missing) - {source["suggestion"] for source in self.sources}
        self.needed = frozenset(name for name, column in self.absent.items() if column.label in lacking)

    def rows(self) -> list[dict[str, Any]]:
        """For the table of columns."""
        return [
            source
            | {
                "field": self[f"column_{at}"],
                "chip": VERDICTS[source["verdict"] or "aside"],
                "is_sensitive": not source["target"] and looks_sensitive(source["heading"]),
            }
            for at, source in enumerate(self.sources)
        ]

    def counts(self) -> tuple[int, int]:
        """How many columns the file has, and how many of them are imported."""
        own = [source for source in self.sources if source["heading"] not in BESIDE]
        return len(own), sum(bool(source["target"] or source["suggestion"]) for source in own)

    def constants(self) -> tuple[list[forms.BoundField], list[forms.BoundField]]:
        """Those that are needed, said or wrong; and the others."""
        first = [self[name] for name in self.absent if name in self.needed or self[name].value() or self[name].errors]
        return first, [self[name] for name in self.absent if self[name] not in first]

    def clean(self) -> None:
        """A day or a choice that cannot be read is told once here, and not in every row."""
        for name, column in self.absent.items():
            try:
                column.check_constant(self.cleaned_data.get(name, ""))
            except ValidationError as error:
                self.add_error(name, error)

    def kept_columns(self) -> dict[str, str]:
        """Return the headings that become custom fields, each with its kind."""
        kept = [source for at, source in enumerate(self.sources) if self.cleaned_data[f"column_{at}"] == KEEP]
        return {source["heading"]: "text" for source in kept}

    def arguments(self) -> dict[str, Any]:
        """The fields of Options that this page says."""
        data, columns = self.cleaned_data, dict(self.options.columns)
        for at, source in enumerate(self.sources):
            target = data[f"column_{at}"]
            if (
                target != source["target"]
                or source["suggestion"]
                or source.get("is_open")
                or source["verdict"] == GUESSED
            ):
                columns[source["heading"]] = target
        if data.get("ids") == THEIRS:
            columns[ID] = ""
        elif "ids" in self.changed_data:
            columns.pop(ID, None)
        return {
            "columns": columns,
            "constants": {column.label: data[name] for name, column in self.absent.items() if data[name]},
            "taken": data.get("taken", []),
            "skipped": [name for name in self.sheet_names if name not in data.get("sheets", self.sheet_names)],
            "header_row": data["header_row"],
            "corrects": data.get("ids") == CORRECTS,
        }


class ValuesForm(ProjectForm):
    """値の対応: what each unknown value means, once for all its rows. Those matched before can be changed."""

    def __init__(
        self, *args: Any, report: dict[str, Any], options: Options, columns: Sequence[Column] = (), **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.cell_widgets = {column.label: column.widget for column in columns}
        self.choices: dict[str, list[str]] = report.get("choices", {})
        matched = [
            {"column": label, "value": value, "meant": meant}
            for label, pairs in options.values.items()
            for value, meant in pairs.items()
        ]
        self.asked = [*report.get("unknown", []), *matched]
        for at, one in enumerate(self.asked):
            label = f"{one['column']}「{one['value'][:60]}」の読替え先"
            attrs = {"class": "in in-d", "aria-label": label}
            if one["column"] in self.choices:
                attrs["list"] = f"choices-{list(self.choices).index(one['column'])}"
            self.fields[f"value_{at}"] = forms.CharField(
                label=label,
                max_length=MAX_VALUE,
                required=False,
                initial=one.get("meant"),
                widget=forms.TextInput(attrs),
            )

    def rows(self) -> list[dict[str, Any]]:
        """For the table of values."""
        return [one | {"field": self[f"value_{at}"]} for at, one in enumerate(self.asked)]

    def clean(self) -> None:
        """What was typed must be one of the choices, or the end of exactly one: 収納課 for 区民部 収納課."""
        for at, one in enumerate(self.asked):
            name, choices = f"value_{at}", self.choices.get(one["column"])
            if not choices or name not in self.changed_data or not (key := name_key(self.cleaned_data.get(name, ""))):
                continue
            fitting = [choice for choice in choices if name_key(choice) == key]
            fitting = fitting or [choice for choice in choices if name_key(choice).endswith(key)]
            if len(fitting) == 1:
                self.cleaned_data[name] = fitting[0]
            elif not self._lists_choices(one["column"], self.cleaned_data[name]):
                self.add_error(name, "台帳の値が1つに決まりません。入力欄に表示される候補から選択してください。")

    def _lists_choices(self, label: str, text: str) -> bool:
        """A column of several choices takes 紙、電子 for 両方."""
        widget = self.cell_widgets.get(label)
        if not isinstance(widget, Choices):
            return False
        parts = widget.split(text)
        return bool(parts) and all(map(widget.knows, parts))

    def arguments(self) -> dict[str, Any]:
        """The field `values` of Options."""
        values: dict[str, dict[str, str]] = {}
        for at, one in enumerate(self.asked):
            if meant := self.cleaned_data[f"value_{at}"]:
                values.setdefault(one["column"], {})[one["value"]] = meant
        return {"values": values}
