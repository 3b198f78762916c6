"""The view in which a user records which of a case's mailed items came back undelivered."""

from collections.abc import Callable, Iterator
from datetime import date
from functools import cached_property, partial
from typing import NamedTuple

from django import forms

from nerima_core.common.wareki import format_date
from nerima_core.dispatches.forms import ReturnForm
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.services.after_issue import record_return
from nerima_core.web.service_views import ServiceFormView


class Posting(NamedTuple):
    """A mailed item of a case that can be recorded as having come back undelivered.

    `record_return` takes the keyword arguments `returned_on`, `on` and `actor`.
    """

    key: str
    name: str
    sent_on: date
    record_return: Callable[..., object]


class CaseReturnView(ServiceFormView):
    """A view for recording that one of a case's sent documents of `paper_kind` came back undelivered (返戻).

    The case is the view's object. A subclass may add other mailed items.
    """

    paper_kind: str
    form_class = ReturnForm
    heading = "返戻の登録"
    submit_label = "返戻を登録"
    success_message = "返戻を登録しました。"

    def get_postings(self) -> Iterator[Posting]:
        papers = Dispatch.objects.filter(kind=self.paper_kind, case=self.object.pk).exclude(status=Status.CANCELLED)
        for dispatch in papers.select_related("key").order_by("pk"):
            if dispatch.sent_on:
                name = f"{self.name_of(dispatch)}　{dispatch.shown_number}".strip()
                yield Posting(f"paper-{dispatch.pk}", name, dispatch.sent_on, partial(record_return, dispatch))

    def name_of(self, dispatch: Dispatch) -> str:
        return dispatch.title

    @cached_property
    def postings(self) -> dict[str, Posting]:
        return {posting.key: posting for posting in self.get_postings()}

    def get_explanation(self) -> str:
        return (
            "送付の記録は残り、改めて届けるまで未了として扱います。"
            if self.postings
            else "送付済みのものはありません。"
        )

    def get_initial(self) -> dict[str, date]:
        return {"returned_on": self.today}

    def get_form(self, form_class: object = None) -> ReturnForm:
        form: ReturnForm = super().get_form()
        choices = [(key, f"{row.name}（{format_date(row.sent_on)}送付）") for key, row in self.postings.items()]
        form.fields["posting"] = forms.ChoiceField(label="戻ってきたもの", choices=choices, widget=forms.RadioSelect)
        form.order_fields(["posting"])
        return form

    def perform(self, form: ReturnForm) -> object:
        posting = self.postings[form.cleaned_data["posting"]]
        return posting.record_return(returned_on=form.cleaned_data["returned_on"], on=self.today, actor=self.user)
