"""Records the date on which a packet of meeting papers was sent to the members."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from councils.meetings.locks import locked_meeting
from councils.models import Distribution
from councils.papers.enclosures import correct_enclosures, send_enclosures
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor


@transaction.atomic
def record_distribution(
    distribution: Distribution, *, distributed_on: date | None, on: date, actor: Actor
) -> Distribution:
    """Save the date on which meeting papers were sent; None marks them as not sent. Raises ValidationError."""
    locked_meeting(distribution.meeting, actor, "record_distribution")
    distribution.refresh_from_db()
    former_day = distribution.distributed_on
    made_on = timezone.localdate(distribution.file.stored_at)
    if distributed_on is not None and not made_on <= distributed_on <= on:
        message = f"作成した日（{format_date(made_on)}）から本日までの日にしてください。"
        raise ValidationError({"distributed_on": message})
    held_on = distribution.meeting.held_on
    if distributed_on is not None and distribution.paper_id is None and made_on <= held_on < distributed_on:
        raise ValidationError({"distributed_on": f"会議の日（{format_date(held_on)}）までの日にしてください。"})
    distribution.store_as(actor, action="record_distribution", distributed_on=distributed_on)
    if former_day is not None and former_day != distributed_on:
        correct_enclosures(distribution, former_day, on=on, actor=actor)
    send_enclosures(distribution, on=on, actor=actor)
    return distribution
