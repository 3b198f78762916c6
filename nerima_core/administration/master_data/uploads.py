"""The form that reads an uploaded table of a master's rows."""

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.administration.master_data.resources import MasterResource
from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget, OverBudget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import ACCEPTED, read_as_seen
from nerima_core.common.tables.sheets import Book, SheetRow
from nerima_core.common.text import name_key

LINE = "行"  # the key of a row's number in the file


class MasterUploadForm(forms.Form):
    """A form whose `file` cleans to the table's rows, each a dict from a heading to a cell's text.

    The file is read like every other import's, within the budget for a user who waits. Other columns are dropped.
    """

    file = forms.FileField(
        label="取り込むファイル",
        widget=forms.FileInput(attrs={"accept": ",".join(ACCEPTED)}),
        error_messages={"required": "ファイルを選択してください。", "empty": "ファイルが空です。"},
    )
    resource: MasterResource

    def clean_file(self) -> list[dict[str, str]]:
        upload = self.cleaned_data["file"]
        try:
            limits.check_size(upload.size)
            book = read_as_seen(upload.name, upload.read(), Budget(**limits.AT_ONCE))
        except OverBudget as refusal:
            most = limits.AT_ONCE["rows"]
            raise ValidationError(f"表が大きすぎます（{most:,}行まで）。ファイルを分けてください。") from refusal
        except TableError as refusal:
            raise ValidationError(str(refusal)) from refusal
        if not (rows := self._rows_of(book)):
            raise ValidationError("見出しの下に、取り込む行がありません。")
        return rows

    def _rows_of(self, book: Book) -> list[dict[str, str]]:
        """Return the visible rows below the first row that has all the required headings."""
        required = self.resource.required_headings()
        for sheet in book.sheets:
            visible = [row for row in sheet.rows if not (row.is_hidden or sheet.is_hidden)]
            for index, header in enumerate(visible):
                places = {name_key(cell): place for place, cell in enumerate(header.cells)}
                if all(name_key(heading) in places for heading in required):
                    return [self._cells_of(row, places) for row in visible[index + 1 :]]
        names = "".join(f"「{heading}」" for heading in required)
        raise ValidationError(
            f"見出しに{names}のある表がありません。この一覧から出力したファイルと同じ形にしてください。"
        )

    def _cells_of(self, row: SheetRow, places: dict[str, int]) -> dict[str, str]:
        cells = {LINE: str(row.number)}
        for heading in self.resource.get_export_headers():
            place = places.get(name_key(heading))
            cells[heading] = "" if place is None else row.shown(place)
        return cells
