"""A notice that asks for a task is read once that task is done, by whomever."""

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


def read_done(day: date, which: Q | None = None) -> int:
    """Mark the unread notices as read whose tasks are all done; returns how many. `which` narrows them."""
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
    """Of `Notice.task_key`s. One that no source knows is not done, so nothing is marked by mistake."""
    asked: dict[tuple[str, str], set[int]] = defaultdict(set)
    for key in keys:
        code, model, pk = key.split(":")
        asked[code, model].add(int(pk))
    codes, done = {code for code, _ in asked}, set()
    for source in (one for one in sources_for(user, day) if one.code in codes and one.has_rows):
        # A head is also told of the staff's tasks, and a 課 of those that are its clerks' alone.
        reminded = source.for_reminders()
        rows = reminded.own_rows() if reminded else source.rows()
        if pks := asked.get((source.code, rows.model._meta.model_name)):
            gone = pks - set(rows.filter(pk__in=pks).values_list("pk", flat=True))
            done |= {Notice.task_key(source.code, rows.model(pk=pk)) for pk in gone}
    return done


def read_done_by_step(request: HttpRequest, response: HttpResponse) -> None:
    """Check the user's own notices, and everybody's that lead to the same case. The hourly round checks all."""
    if menu_counts.is_step(request, response):
        own = Notice.objects.filter(user=request.user.pk, read_at=None).exclude(tasks="")
        same_case = Q(url=urlsplit(response["Location"]).path) | Q(tasks__in=own.values("tasks"))
        read_done(timezone.localdate(), same_case)
