"""The form of a report to the Commission at the desk, where it need not be saved yet."""

from typing import cast

from incidents.models import Statement
from incidents.statements.checks import has_letterhead
from incidents.statements.completeness import missing_parts
from incidents.statements.completion import (
    write_statement,
)
from incidents.statements.forms import CompleteStatementForm
from incidents.statements.report_previews import completed
from incidents.statements.views import CompleteStatementView
from nerima_core.dispatches.steps import SUBMIT

_HAS_GAPS = "決裁依頼には、全ての項目の入力が必要です。途中で保存するときは、「保存して確認」を押してください。"


class WriteReport(CompleteStatementView):
    """For a draft, or for one that is not saved yet."""

    def validate(self, form: CompleteStatementForm) -> bool:
        """A paper that is submitted with gaps is refused whole, so that each is named beside its field."""
        if form.is_valid() and SUBMIT in self.request.POST:
            row, sections = completed(self.object, form.arguments())
            row.pk = None  # as for a new paper, saving adds the sections that its layout has gained
            for part in missing_parts(row, sections, has_letterhead=has_letterhead(row)):
                names = [name for name in (part.field.removeprefix("text_"), part.field) if name in form.fields]
                form.add_error(names[0] if names else None, f"{part.label}：{part.words}。")
            if form.errors:
                form.add_error(None, _HAS_GAPS)
        return form.is_valid()

    def perform(self, form: CompleteStatementForm) -> Statement:
        if self.object.pk:
            return cast(Statement, super().perform(form))
        return write_statement(self.object, on=self.today, actor=self.user, **form.arguments())
