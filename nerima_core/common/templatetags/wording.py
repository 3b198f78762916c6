"""Template filters that format dates, numbers and the municipality's own terms.

They are built-ins and need no `load`.
"""

from datetime import date, datetime

from django import template
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.common.postcodes import with_postal_mark
from nerima_core.common.wareki import PartialDate, format_date

register = template.Library()
register.filter(with_postal_mark)


def _day(value: date) -> date:
    """Return the local date of a datetime. A plain date is returned unchanged."""
    return timezone.localtime(value).date() if isinstance(value, datetime) else value


@register.filter
def wareki(value: date | PartialDate | None) -> str:
    """Format a date or partial date in full Japanese era style, for running text and for echoing input.

    `{{ day|wareki }}` gives 令和4年1月12日（水）, 令和4年6月 or 令和3年4月以降継続.
    """
    if isinstance(value, PartialDate):
        return value.display()
    return format_date(_day(value), "weekday") if value else ""


@register.filter
def wareki_dense(value: date | PartialDate | None) -> str:
    """Format a date or partial date in short Japanese era style, for narrow columns.

    `{{ day|wareki_dense }}` gives R4.1.12, R4.6 or R3年度.
    """
    if isinstance(value, PartialDate):
        return value.display(dense=True)
    return format_date(_day(value), "short") if value else ""


@register.filter
def near_day(value: date) -> str:
    """Format a date without its year (1月12日) if it is within 180 days of today, and otherwise as R9.1.12.

    Usage: `{{ day|near_day }}`.
    """
    day = _day(value)
    if abs(day - timezone.localdate()).days > 180:
        return format_date(day, "short")
    return f"{day.month}月{day.day}日"


@register.filter
def wareki_plain(value: date | None) -> str:
    """Format a date in Japanese era style without the weekday, for captions and date inputs.

    `{{ day|wareki_plain }}` gives 令和4年1月12日.
    """
    return format_date(_day(value)) if value else ""


@register.filter
def grouped(value: int | None) -> str:
    """Format an integer with thousands separators: `{{ count|grouped }}` gives 1,710,634. None gives "", never 0."""
    return "" if value is None else f"{value:,}"


@register.filter
def ours(text: str) -> str:
    """Replace terms such as "ward" (区) in a template's text with this municipality's own terms.

    Usage: `{{ "区側の出席者"|ours }}`.
    """
    return municipality.localize(str(text))


@register.simple_tag(name="municipality")
def the_municipality() -> municipality.Municipality:
    """Return the municipality's settings: `{% municipality as town %}{{ town.name }}`.

    The tag also works in a printed sheet, which is rendered without a request.
    """
    return municipality.last_read()
