"""The base view for a list whose earlier years may exist only as totals (移行値)."""

from django.utils.functional import cached_property

from nerima_core.common import carried_totals
from nerima_core.organization import rules
from nerima_core.web.lists import ListView


class PartlyCarriedListView(ListView):
    """Names the years of `carried_figure` that have a total, so that the list is not taken for complete.

    The files state `carried_note` among their conditions, and the list's template shows it.
    """

    carried_figure: str

    @cached_property
    def carried_note(self) -> str:
        """The note, or "". The totals cover all departments, so only readers of the annual report see them."""
        with_numbers = rules.may(self.user, "annual_report")
        return carried_totals.describe_gap(self.carried_figure, self.title, with_numbers=with_numbers)

    def get_conditions(self) -> list[tuple[str, str]]:
        return [*super().get_conditions(), *([("注", self.carried_note)] if self.carried_note else [])]
