"""The comparison of the application's users with the directory's accounts, apart from signing in."""

import logging
from collections.abc import Iterable, Sequence
from datetime import datetime

from django.conf import settings
from django.core.cache import caches
from django.http import HttpRequest

from nerima_core.organization.models import DirectoryState, SignInMethod, User
from nerima_core.signin import methods, visits
from nerima_core.signin.ldap import directory

logger = logging.getLogger("signin.ldap.comparison")

# Seconds for which a page trusts an answer. Each process remembers by itself, so that reading a page writes nothing.
INTERVAL = 5 * 60


def state_of(entries: Sequence[directory.DirectoryAccount]) -> DirectoryState:
    """An entry that was moved out of the base, renamed or deleted is missing alike."""
    if not entries:
        return DirectoryState.MISSING
    if all(entry.is_disabled or entry.is_expired for entry in entries):
        return DirectoryState.DISABLED
    return DirectoryState.PRESENT


def read_states(users: Iterable[User]) -> dict[User, DirectoryState]:
    """Ask the directory, and store nothing. Raises Unavailable."""
    by_name = {user.username: user for user in users}
    return {by_name[name]: state_of(entries) for name, entries in directory.find_each(list(by_name)).items()}


def compare_all(now: datetime | None = None) -> None:
    """Compare inactive users too, since they may be made active again. Raises Unavailable."""
    if settings.LDAP_SERVER:
        methods.record_directory_states(read_states(User.objects.all()))


def compare_for_list() -> None:
    """Bring the list of users up to date: everybody once in an interval, and a new user at once."""
    if settings.LDAP_SERVER:
        is_due = caches["counts"].add(_key("list"), True, INTERVAL)
        _compare_unless_down(User.objects.all() if is_due else User.objects.filter(directory_state=""))


def ends_session(request: HttpRequest, user: User) -> bool:
    """Say whether the directory has shut the signed-in user out. During an outage its last answer holds."""
    if not settings.LDAP_SERVER or user.sign_in_method == SignInMethod.LOCAL:
        return False
    key = _key(f"user:{user.pk}")
    is_due = visits.seconds_since_sign_in(request) >= INTERVAL and not caches["counts"].get(key)
    if is_due or user.is_shut_out:
        _compare_unless_down([user])
        caches["counts"].set(key, True, INTERVAL)
    return user.is_shut_out


def _compare_unless_down(users: Iterable[User]) -> None:
    """A silent server holds a request up for seconds, so after a failure no page asks until the next interval."""
    if caches["counts"].get(_key("down")):
        return
    try:
        methods.record_directory_states(read_states(users))
    except directory.Unavailable as error:
        logger.error("the LDAP directory is unavailable (%s)", error)
        caches["counts"].set(_key("down"), True, INTERVAL)


def _key(subject: str) -> str:
    return f"directory:{subject}:{visits.interval_number(INTERVAL)}"
