"""The form for bulk staff moves (一括異動)."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.administration.staff_moves import personnel_lists
from nerima_core.administration.staff_moves.personnel_lists import COLUMNS, Row
from nerima_core.administration.staff_moves.row_parser import LineReader
from nerima_core.common.row_fields import RowsWidget
from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import ACCEPTED
from nerima_core.common.validators import text_up_to
from nerima_core.history.write_context import Actor
from nerima_core.organization.staff_moves.plans import Plan, StaffMoveLine
from nerima_core.organization.staff_moves.services import NOTHING_MOVES
from nerima_core.web.forms import StepForm, date_field, textarea_field

MOST_ROWS = 600  # keeps the cells within the limit on the fields of one request
BLANK_ROWS = 30
MAX_ERRORS_SHOWN = 50


class TableWidget(RowsWidget):
    """The input table for staff moves. It drops rows that contain only whitespace."""

    row_name = "異動者"

    def value_from_datadict(self, data: Any, files: Any, name: str) -> list[Row]:
        return [row for row in super().value_from_datadict(data, files, name) if "".join(row.values()).strip()]


class MovesForm(StepForm):
    """The form for bulk staff moves (一括異動). Once it is valid, `lines` and `plan` are set.

    Uploaded and pasted rows are appended to the input table, where the user can correct them.
    """

    on = date_field("異動の日", help_text="例：R9.4.1。現在の担当は前日で終了します。")
    reason = textarea_field("理由", 2, help_text="例：令和9年4月1日付けの人事異動")
    file = forms.FileField(
        label="異動者の名簿のファイル",
        required=False,
        widget=forms.FileInput(attrs={"accept": ",".join(ACCEPTED), "data-limit": limits.MAX_BYTES}),
        help_text="Excel、CSVなど。「職員番号」「氏名」「新所属」「新職名」などの見出しで列を判断します。",
        error_messages={"empty": "ファイルが空です。"},
    )
    pasted = textarea_field(
        "名簿の貼付け",
        required=False,
        strip=False,
        validators=[text_up_to(500_000)],
        help_text="ファイルの代わりに、見出しの行ごとコピーして貼り付けられます。",
    )
    skips_unknown = forms.BooleanField(label="登録のない職員の行を除外する", required=False)
    rows = forms.Field(
        label="異動者", required=False, widget=TableWidget(COLUMNS, blank_rows=BLANK_ROWS, most=MOST_ROWS)
    )
    seen = forms.CharField(required=False, max_length=64, widget=forms.HiddenInput)  # empty until the preview

    optional_notes = {"rows": "ファイルも貼付けもない場合は必須"}

    def __init__(self, *args: Any, actor: Actor, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.actor = actor
        self.notes: list[str] = []
        self.lines: list[StaffMoveLine] = []
        self.plan: Plan | None = None

    def clean(self) -> dict[str, Any]:
        data, rows = self.cleaned_data, self._gathered()
        on = data.get("on")
        reader = LineReader(rows, on or timezone.localdate())
        skips = bool(data.get("skips_unknown"))
        if skips and (unknown := [row for row in rows if reader.is_unknown(row)]):
            names = "、".join(row["name"] or row["number"] for row in unknown[:MAX_ERRORS_SHOWN])
            more = "ほか" if len(unknown) > MAX_ERRORS_SHOWN else ""
            self.notes.append(f"登録のない職員の{len(unknown):,}行を除外しました：{names}{more}")
            if len(rows) > MOST_ROWS:  # otherwise keep them on the page, so that a typo can be corrected
                rows = [row for row in rows if not reader.is_unknown(row)]
        if len(rows) > MOST_ROWS:
            raise forms.ValidationError(
                f"1つの表は{MOST_ROWS}行までです（現在{len(rows):,}行）。"
                "「登録のない職員の行を除外する」にチェックを入れるか、表を分けて、もう一度読み込んでください。"
            )
        self._show(rows)
        if not rows and not {"file", "pasted"} & self.errors.keys():
            self.add_error("rows", "異動者を入力するか、名簿のファイルを選択してください。")
        if rows and on:
            self.lines = reader.read(rows, skips_unknown=skips)
            self.notes += reader.notes
            plan = Plan(self.lines, on, actor=self.actor)
            faults = reader.faults or plan.faults or ([] if plan.details else [NOTHING_MOVES])
            for fault in faults[:MAX_ERRORS_SHOWN]:
                self.add_error("rows", fault)
            if len(faults) > MAX_ERRORS_SHOWN:
                self.add_error("rows", f"ほかに{len(faults) - MAX_ERRORS_SHOWN:,}行の誤りがあります。")
            self.plan = plan
        return data

    def _gathered(self) -> list[Row]:
        """Return the rows entered in the table, followed by the pasted rows and the uploaded file's rows."""
        data = self.cleaned_data
        rows = list(data.get("rows") or [])
        if rows and personnel_lists.is_header(list(rows[0].values())):
            text = "\n".join("\t".join(row.values()) for row in rows)
            rows = self._read("rows", lambda: personnel_lists.read_pasted(text)) or rows
        if data.get("pasted", "").strip():
            rows += self._read("pasted", lambda: personnel_lists.read_pasted(data["pasted"]))
        if upload := data.get("file"):
            rows += self._read("file", lambda: _read_upload(upload))
        return rows

    def _read(self, field: str, read: Callable[[], tuple[list[Row], list[str]]]) -> list[Row]:
        try:
            rows, notes = read()
        except TableError as refusal:
            self.add_error(field, str(refusal))
            return []
        if not rows:
            self.add_error(field, "見出しの下に、異動者の行がありません。")
        self.notes += notes[:MAX_ERRORS_SHOWN]
        return rows

    def _show(self, rows: list[Row]) -> None:
        """Write `rows` into the form's bound data, so that a resubmission adds nothing twice.

        The pasted text is cleared, unless it has an error.
        """
        sent: Any = self.data
        self.data = sent = sent.copy()
        for column in COLUMNS:
            sent.setlist(f"rows.{column.name}", [row[column.name] for row in rows])
        if "pasted" not in self.errors:
            sent["pasted"] = ""


def _read_upload(upload: Any) -> tuple[list[Row], list[str]]:
    limits.check_size(upload.size)
    return personnel_lists.read_file(upload.name, upload.read())
