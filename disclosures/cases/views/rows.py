"""請求の行のページ: one row of a request, a form with one day, and the taking back of a row with a reason."""

from typing import Any

from disclosures.cases import prefetches
from disclosures.cases.forms.parts import DayForm, RemovalForm
from disclosures.cases.services.entries import remove_row
from disclosures.cases.views.answering import RequestFormView, row_of


class RowFormView(RequestFormView):
    """A form about a standing row among the request's `rows`; the permission is asked of the request."""

    rows: str

    def get_object(self) -> Any:
        return row_of(prefetches.active_rows(super().get_object(), self.rows), self.kwargs["row"])

    @property
    def subject(self) -> Any:
        return self.object.case


class DayFormView(RequestFormView):
    """A step of which only a day is asked; `day_field` is the service's name for it, and its label."""

    form_class = DayForm
    day_field: tuple[str, str]

    def form_options(self) -> dict[str, Any]:
        name, label = self.day_field
        return {"name": name, "label": label, "on": self.today}


class RemovalView(RowFormView):
    """Takes a row back, with a reason."""

    form_class = RemovalForm
    submit_label = "取消しを確定"
    is_confidential = False

    def perform(self, form: Any) -> Any:
        return remove_row(self.object, action=self.url_name, actor=self.user, **form.arguments())
