"""画面の書きかけ: what is typed into any form with a long text, until the form is sent (static/js/buffer.js).

Encrypted, since a form may hold who asks for a disclosure; given back to its writer alone.
What the server itself keeps of a sheet's editor or of a review is in the same table (`row_buffers`).
"""

import re
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from hashlib import sha256
from urllib.parse import urlsplit

from django.urls import Resolver404, resolve

from nerima_core.history import casekeys
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.signin.models import FormBuffer

FIELD = "buffered_as"  # in which a form says which opening it is: figures that the page has drawn by lot
OPENING = re.compile("[0-9]{1,20}")
OFFERED = 3
KEPT_FOR = timedelta(days=7)
_ESCAPED_BLANK = re.compile(r"\\[nrt]")  # in JSON, where it would part a family name from the given name


def is_open_to(user: User, address: str) -> bool:
    """Whether `address` is that of a form which a role of `user` may send today."""
    try:
        action = resolve(urlsplit(address).path).url_name
    except Resolver404, ValueError:
        return False
    return action in rules.RULES and rules.may(user, action)


def keep(user: User, address: str, opening: str, typed: str, *, at: datetime) -> None:
    """Remember `typed`, which only the page reads, in place of what was kept of that opening of the form."""
    values = {"form": digest(address), "sealed": casekeys.encrypt(typed), "saved_at": at}
    FormBuffer.objects.update_or_create(user=user, opening=opening, defaults=values)


def find(user: User, address: str, *, now: datetime) -> list[FormBuffer]:
    """The newest that `user` left in that form within KEPT_FOR, while they may still send it."""
    rows = FormBuffer.objects.filter(user=user, form=digest(address), saved_at__gt=now - KEPT_FOR)
    return list(rows.order_by("-saved_at")[:OFFERED]) if is_open_to(user, address) else []


def left_at(user: User, addresses: Iterable[str], *, now: datetime) -> list[tuple[str, FormBuffer]]:
    """What `user` left in these forms, newest first. For a form whose page is gone: the caller checks permission."""
    by_digest = {digest(address): address for address in addresses}
    rows = FormBuffer.objects.filter(user=user, form__in=by_digest, saved_at__gt=now - KEPT_FOR)
    return [(by_digest[row.form], row) for row in rows.order_by("-saved_at")]


def forget(user: User, opening: str) -> None:
    """The form was taken, or its text is not wanted."""
    FormBuffer.objects.filter(user=user, opening=opening).delete()


def forget_where(matches: Callable[[str], bool]) -> int:
    """Delete everybody's buffers that hold such a text, or that no key opens; how many they were."""
    found = []
    for row in FormBuffer.objects.all():
        try:
            if matches(_ESCAPED_BLANK.sub(" ", row.typed)):
                found.append(row.pk)
        except casekeys.WardKeyMissing:
            found.append(row.pk)
    return FormBuffer.objects.filter(pk__in=found).delete()[0]


def rewrap() -> int:
    """Put every buffer under the first of the ward's keys; how many they are."""
    buffers = list(FormBuffer.objects.all())
    for buffer in buffers:
        buffer.sealed = casekeys.encrypt(buffer.typed)
        buffer.save(update_fields=["sealed"])
    return len(buffers)


def digest(address: str) -> str:
    """An address has any length, and may hold words that were searched for."""
    return sha256(address.encode()).hexdigest()
