"""Figures of a fiscal year that open the list of the rows they count."""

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

# The filters by which a figure opens its list. The view says what they select: `filter_show`, `filter_section`.
SHOWN = {"due": (DONE, OPEN, OVERDUE), DONE: (DONE,), OPEN: (OPEN,), OVERDUE: (OVERDUE,)}
STATE_FILTER = ChipFilter("show", choices=[(show, STATE_LABELS.get(show, "年度内の対象")) for show in SHOWN])
SECTION = LinkFilter("section", queryset=Department.objects.select_related("parent"))


@dataclass(frozen=True)
class Figure:
    """A count, and the list that shows exactly those rows."""

    count: int
    url: str


def figure(count: int, path: str, query: dict[str, object]) -> Figure:
    """The list is at `path`; parameters that are None are left out."""
    return Figure(count, f"{path}?{urlencode({name: one for name, one in query.items() if one is not None})}")


def day_within(year: int, day: date) -> date:
    """The day of the fiscal year that is nearest to `day`."""
    return min(max(day, fiscal_year.first_day(year)), fiscal_year.last_day(year))


def overdue_before(day: date) -> date:
    """As of `day`, what was due before this day is overdue. A year that is over includes its last day."""
    is_over = day == fiscal_year.last_day(fiscal_year.of(day)) and day < timezone.localdate()
    return day + timedelta(days=1) if is_over else day


def state_cell(state: str) -> SafeString:
    """The state as a chip."""
    return state_chip(_LOOKS[state], STATE_LABELS[state])
