"""What a page does when the 業務登録番号 that it offered has gone to another activity."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.forms import BaseForm

from nerima_core.web.service_views import ServiceFormView
from registry.activities.services import NumberTaken


class NumberOfferView(ServiceFormView):
    """Refuses a taken number beside the form's field `number`, and puts the next free one into it."""

    @contextmanager
    def refusals_in(self, form: BaseForm) -> Iterator[None]:
        with super().refusals_in(form):
            try:
                yield
            except NumberTaken as refusal:
                if "number" not in form.fields:  # the department has typed it on the sheet
                    raise
                form.add_error("number", str(refusal))
                if refusal.free_number:
                    data = self.request.POST.copy()
                    data["number"] = refusal.free_number
                    form.data = data
