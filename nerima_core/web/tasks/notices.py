"""Marks a notice as read once the tasks that it is about are done, no matter by whom."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from urllib.parse import urlsplit

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from nerima_core.notices.models import Notice
from nerima_core.notices.services import mark_read
from nerima_core.organization.models import User
from nerima_core.web import menu_counts
from nerima_core.web.tasks.registry import sources_for


def mark_done_notices_read(day: date, which: Q | None = None) -> int:
    """Mark as read the unread notices whose tasks are all done, and return how many. `which` filters the notices."""
    asking = Notice.objects.filter(which or Q(), read_at=None).exclude(tasks="").select_related("user")
    by_user: dict[User, list[Notice]] = defaultdict(list)
    for notice in asking:
        by_user[notice.user].append(notice)
    done: list[int] = []
    for user, notices in by_user.items():
        over = _done(user, day, {key for one in notices for key in one.tasks.split()})
        done += [one.pk for one in notices if over.issuperset(one.tasks.split())]
    return mark_read(done) if done else 0


def _done(user: User, day: date, keys: Iterable[str]) -> set[str]:
    """Return the subset of `keys` (from `Notice.task_key`) whose tasks are no longer open for the user.

    A key that no source recognizes counts as not done, so that no notice is marked by mistake.
    """
    asked: dict[tuple[str, str], set[int]] = defaultdict(set)
    for key in keys:
        code, model, pk = key.split(":")
        asked[code, model].add(int(pk))
    codes, done = {code for code, _ in asked}, set()
    for source in (one for one in sources_for(user, day) if one.code in codes and one.has_rows):
        # A head is also notified of the staff's tasks, and a section of tasks that are only its clerks'.
        reminded = source.for_reminders()
        rows = reminded.own_rows() if reminded else source.rows()
        if pks := asked.get((source.code, rows.model._meta.model_name)):
            gone = pks - set(rows.filter(pk__in=pks).values_list("pk", flat=True))
            done |= {Notice.task_key(source.code, rows.model(pk=pk)) for pk in gone}
    return done


def mark_notices_read_after_step(request: HttpRequest, response: HttpResponse) -> None:
    """After a web request that may have completed a task, mark as read the notices whose tasks are now done.

    This covers the user's own notices, and other users' notices about the same page or tasks. The hourly run checks
    all.
    """
    if menu_counts.is_step(request, response):
        own = Notice.objects.filter(user=request.user.pk, read_at=None).exclude(tasks="")
        same_case = Q(url=urlsplit(response["Location"]).path) | Q(tasks__in=own.values("tasks"))
        mark_done_notices_read(timezone.localdate(), same_case)
