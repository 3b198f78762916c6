"""お知らせ: told in the application and by mail."""

from collections.abc import Iterable
from contextvars import ContextVar
from datetime import datetime

from django.db import transaction
from django.db.models import Model
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.history.write_context import current_request_id
from nerima_core.notices import mail_filters
from nerima_core.notices.mail_text import Mailable, mail_text_of
from nerima_core.notices.models import Notice
from nerima_core.notices.tasks import send_digest, send_notice, send_text
from nerima_core.organization import rules
from nerima_core.organization.models import MailTiming, User

# The id of the request or job, and by user the notice that its open transaction has made.
_of_act: ContextVar[tuple[str, dict[int, Notice]] | None] = ContextVar("notices_of_act", default=None)


@transaction.atomic
def tell(user: User, text: str, url: str = "", tasks: Iterable[tuple[str, Model]] = ()) -> Notice:
    """お知らせ: one line for `user`, leading to `url` (a path of this application); by mail too, as the person wishes.

    Both come with the caller's transaction or not at all. The worker sends the mail, so that a mail server that is
    slow or away neither delays nor breaks the step. Whatever else one act tells the user is a line of the same notice.

    The mail has `text` only if that is declared mailable (`notices.mail_text`). Otherwise it just names the page.

    `tasks`: what it asks for, each as a task source's code and the row. It is read once they are done.
    """
    notice = Notice(user=user, text=str(text), mail_text=mail_text_of(text, url), url=url)
    notice.awaits_digest = user.mail_timing == MailTiming.DAILY
    notice.tasks = " ".join(Notice.task_key(code, row) for code, row in tasks if code)
    notice.full_clean()
    told = _told_in_act()
    if (first := told.get(user.pk)) and _extend(first, notice):
        return first
    notice.save()
    told[user.pk] = notice
    if user.email and user.is_in_service and user.mail_timing == MailTiming.AT_ONCE and mail_filters.allow(url):
        send_notice.enqueue(notice.pk)
    return notice


def _told_in_act() -> dict[int, Notice]:
    """Forgotten at the commit, after which a notice may be read or mailed. Outside a request or job, nothing."""
    act, kept = current_request_id(), _of_act.get()
    if not act:
        return {}
    if kept is None or kept[0] != act:
        _of_act.set(kept := (act, {}))
    if not kept[1]:
        transaction.on_commit(kept[1].clear)
    return kept[1]


def _extend(first: Notice, more: Notice) -> bool:
    """False where `first` was rolled back. News stays unread until it is read, also beside a request."""
    stored = Notice.objects.filter(pk=first.pk, user=first.user, text=first.text)
    if more.text not in first.text.splitlines():
        first.text += f"\n{more.text}"
    if more.mail_text not in first.mail_text.splitlines():
        first.mail_text += f"\n{more.mail_text}"
    first.tasks = f"{first.tasks} {more.tasks}" if first.tasks and more.tasks else ""
    return bool(stored.update(text=first.text, mail_text=first.mail_text, tasks=first.tasks))


@transaction.atomic
def mail(people: Iterable[User], subject: str, text: Mailable) -> None:
    """メールだけ: for what somebody shall keep outside of the application; to those with an address, by the worker."""
    for user in people:
        if user.email and user.is_in_service:
            send_text.enqueue(user.email, subject, text.in_mail)


@transaction.atomic
def read_notice(notice: Notice, *, actor: User, at: datetime) -> Notice:
    """お知らせの確認; the first time counts. Raises NotPermitted for somebody else's."""
    notice = Notice.objects.select_for_update().get(pk=notice.pk)
    rules.require(actor, "read_notice", notice)
    if notice.read_at is None:
        notice.read_at = at
        notice.save()
    return notice


@transaction.atomic
def read_all_notices(*, actor: User, at: datetime) -> int:
    """すべてのお知らせの確認; answers how many were new."""
    rules.require_action(actor, "read_all_notices")
    unread = rules.permitted(Notice.objects.filter(read_at__isnull=True), actor, "view_notice")
    return unread.update(read_at=at)


def mark_read(keys: Iterable[int]) -> int:
    """These notices no longer ask for anything; returns how many were unread."""
    return Notice.objects.filter(pk__in=keys, read_at=None).update(read_at=timezone.now())


@transaction.atomic
def choose_mail(*, actor: User, timing: MailTiming) -> None:
    """お知らせのメールの届き方; what waits for the next daily mail still comes with it, unless none is wished."""
    rules.require_action(actor, "choose_mail")
    actor.mail_timing = timing
    actor.save(update_fields=["mail_timing"])
    if timing == MailTiming.NEVER:
        Notice.objects.filter(user=actor, awaits_digest=True).update(awaits_digest=False)


def send_digests() -> None:
    """まとめメール: one to each person with notices that wait for it."""
    people = Notice.objects.filter(awaits_digest=True).order_by("user").values_list("user", flat=True).distinct()
    error_isolation.each(people, _send_digest)


@transaction.atomic
def _send_digest(person: int) -> None:
    """The mail enters the queue in the transaction that ends the waiting.

    So it goes out once, however often the night's work runs and wherever it is killed.
    """
    waiting = list(Notice.objects.select_for_update().filter(user=person, awaits_digest=True).order_by("pk"))
    Notice.objects.filter(pk__in=[notice.pk for notice in waiting]).update(awaits_digest=False)
    if unread := [notice.pk for notice in waiting if notice.read_at is None]:
        send_digest.enqueue(person, unread)
