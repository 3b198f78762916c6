"""公表する単票の印刷: the official sheet with its public content only, made once for equal content."""

from datetime import date
from typing import NamedTuple

from nerima_core.printing import document_info, output, pdf, pdf_cache, sheets
from nerima_privacy.public import activities, files
from nerima_privacy.public.entries import Page
from nerima_privacy.public.registers import REGISTERS
from nerima_privacy.public.setting import Setting
from registry.activities import sheets as activity_sheets
from registry.activities.custom_fields import sheets as custom_sheets
from registry.activities.models import ActivityVersion
from registry.file_register import sheets as file_sheets
from registry.file_register.models import PublishedState

# The kinds of entries that have a sheet of their own, with its code.
PRINTED = {files.KIND: file_sheets.CODE, activities.KIND: activity_sheets.CODE}
_TOKENS = {files.KIND: "entry__file__token", activities.KIND: "activity__token"}


class Paper(NamedTuple):
    """One entry's sheet; `day` is the first on which it said this."""

    fragment: str
    title: str
    day: date

    @property
    def document(self) -> str:
        """The whole HTML, which is the same until the entry changes."""
        with document_info.using(day=self.day):
            return pdf.document([self.fragment], self.title, document_info.current())


def paper(row: PublishedState | ActivityVersion, setting: Setting) -> Paper:
    """Of a row of a register; a character without a shape prints as 〓. Raises NoLayout."""
    if isinstance(row, PublishedState):
        sheet, version, day = sheets.get(file_sheets.CODE), row.version, row.since
        values = dict(file_sheets.values(version))
    else:
        sheet, version, day = sheets.get(activity_sheets.CODE), row, row.valid_from
        values = activities.boxes(row, setting)
    values[custom_sheets.KEY] = custom_sheets.boxes(setting.custom_fields_of(version.REGISTER), version.custom_values)
    fragment = sheets.render_fragment(sheet, values, sheets.layout_for(sheet, version, today=setting.today))
    return Paper(output.checked([fragment], allow_missing=True)[0], f"{sheet.title} {version.name}", day)


def printed(page: Page, setting: Setting) -> bytes:
    """The PDF of the entry on `page`, which must still be there. Raises NoLayout."""
    row = REGISTERS[page.register].rows(setting, setting.today).get(**{_TOKENS[page.ref.kind]: page.ref.key})
    html = paper(row, setting).document
    return pdf_cache.get_or_render([html], lambda: pdf.render_html(html))
