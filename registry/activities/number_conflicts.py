"""Handles a suggested activity number (業務登録番号) that another activity has taken in the meantime."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.forms import BaseForm

from nerima_core.web.service_views import ServiceFormView
from registry.activities.services import NumberTaken


class NumberOfferView(ServiceFormView):
    """A form view that shows an error on `number` if that number is taken, and fills in the next free one."""

    @contextmanager
    def refusals_in(self, form: BaseForm) -> Iterator[None]:
        with super().refusals_in(form):
            try:
                yield
            except NumberTaken as refusal:
                if "number" not in form.fields:  # the department entered the number on the sheet
                    raise
                form.add_error("number", str(refusal))
                if refusal.free_number:
                    data = self.request.POST.copy()
                    data["number"] = refusal.free_number
                    form.data = data
