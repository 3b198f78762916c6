"""Counts for a fiscal year, each of which links to the list of the rows that it counts."""

from dataclasses import dataclass
from datetime import date, timedelta
from urllib.parse import urlencode

from django.utils import timezone
from django.utils.safestring import SafeString

from nerima_core.common import fiscal_year
from nerima_core.common.templatetags.ui import state_chip
from nerima_core.organization.models import Department
from nerima_core.web.filters import ChipFilter, LinkFilter

WARD = None  # the key of all departments together, each row counted once
DONE, OPEN, OVERDUE, NOT_APPLICABLE = "done", "open", "overdue", "not_applicable"
STATE_LABELS = {OVERDUE: "期限超過", OPEN: "未実施", DONE: "実施済", NOT_APPLICABLE: "対象外"}
_LOOKS = {OVERDUE: "returned", OPEN: "waiting", DONE: "decided", NOT_APPLICABLE: "ended"}

# The filters that a count's link sets. The view implements them in `filter_show` and `filter_section`.
SHOWN = {"due": (DONE, OPEN, OVERDUE), DONE: (DONE,), OPEN: (OPEN,), OVERDUE: (OVERDUE,)}
STATE_FILTER = ChipFilter("show", choices=[(show, STATE_LABELS.get(show, "年度内の対象")) for show in SHOWN])
SECTION = LinkFilter("section", queryset=Department.objects.select_related("parent"))


@dataclass(frozen=True)
class Figure:
    """A count, and the URL of the list that shows exactly the counted rows."""

    count: int
    url: str


def figure(count: int, path: str, query: dict[str, object]) -> Figure:
    """Return a count linked to the list at `path`, filtered by `query`. Parameters that are None are left out."""
    return Figure(count, f"{path}?{urlencode({name: one for name, one in query.items() if one is not None})}")


def day_within(year: int, day: date) -> date:
    """Return `day` clamped to the fiscal year `year`."""
    return min(max(day, fiscal_year.first_day(year)), fiscal_year.last_day(year))


def overdue_before(day: date) -> date:
    """Return the cutoff date for a report as of `day`: anything due before the cutoff is overdue.

    That is `day` itself, or the next day if `day` is the last day of a fiscal year that is over.
    """
    is_over = day == fiscal_year.last_day(fiscal_year.of(day)) and day < timezone.localdate()
    return day + timedelta(days=1) if is_over else day


def state_cell(state: str) -> SafeString:
    """Render a done, open, overdue or not-applicable state as a chip."""
    return state_chip(_LOOKS[state], STATE_LABELS[state])
