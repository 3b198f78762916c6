"""Hides the user-entered text of notices that a user received in a role or department that they have since left."""

from datetime import date, datetime, time
from itertools import zip_longest

from django.db.models import Case, Q, QuerySet, TextField, When
from django.utils import timezone

from nerima_core.notices.models import Notice
from nerima_core.organization.models import Assignment, User


def with_readable_text(notices: QuerySet[Notice], user: User) -> QuerySet[Notice]:
    """Annotate the notices with `readable_text`, the text that `user` may read.

    It is the full text, or only the mail's wording if the notice was sent while they held an assignment that they have
    since lost.
    """
    readable = Case(When(_sent_in_former_post(user), then="mail_text"), default="text", output_field=TextField())
    return notices.annotate(readable_text=readable)


def _sent_in_former_post(user: User) -> Q:
    # The history is read because an assignment can be edited or cancelled after a notice was sent under it.
    held = {(post.department_id, post.role) for post in user.assignments_today}
    versions = list(Assignment.history.filter(user=user.pk).order_by("id", "history_id"))
    sent = Q(pk__in=[])
    for version, following in zip_longest(versions, versions[1:]):
        if version.is_cancelled or (version.department_id, version.role) in held:
            continue
        period = Q(created_at__gte=version.history_date)
        if following and following.id == version.id:
            period &= Q(created_at__lte=following.history_date)
        if version.valid_from:
            period &= Q(created_at__gte=_start_of(version.valid_from))
        if version.valid_to:
            period &= Q(created_at__lt=_start_of(version.valid_to))
        sent |= period
    return sent


def _start_of(day: date) -> datetime:
    return datetime.combine(day, time.min, timezone.get_current_timezone())
