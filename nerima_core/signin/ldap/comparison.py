"""Checks, outside of signing in, whether users' LDAP accounts still exist and are enabled."""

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

# Seconds for which a directory answer is reused. The cache is per process, so that viewing a page writes nothing.
INTERVAL = 5 * 60


def state_of(entries: Sequence[directory.DirectoryAccount]) -> DirectoryState:
    """Return PRESENT, DISABLED or MISSING for a user, given the LDAP accounts that match the username.

    An expired account counts as disabled. One that was deleted, renamed or moved out of the base DN is missing.
    """
    if not entries:
        return DirectoryState.MISSING
    if all(entry.is_disabled or entry.is_expired for entry in entries):
        return DirectoryState.DISABLED
    return DirectoryState.PRESENT


def read_states(users: Iterable[User]) -> dict[User, DirectoryState]:
    """Query the LDAP directory for each user's state, without storing it. Raises Unavailable."""
    by_name = {user.username: user for user in users}
    return {by_name[name]: state_of(entries) for name, entries in directory.find_each(list(by_name)).items()}


def compare_all(now: datetime | None = None) -> None:
    """Read and store every user's LDAP directory state, if LDAP is configured.

    Inactive users are included, since they may be reactivated. Raises Unavailable.
    """
    if settings.LDAP_SERVER:
        methods.record_directory_states(read_states(User.objects.all()))


def compare_for_list() -> None:
    """Refresh the LDAP states that the user list shows: everybody's once per interval, and a new user's at once."""
    if settings.LDAP_SERVER:
        is_due = caches["counts"].add(_key("list"), True, INTERVAL)
        _compare_unless_down(User.objects.all() if is_due else User.objects.filter(directory_state=""))


def must_end_session(request: HttpRequest, user: User) -> bool:
    """Return whether the session must end because the user's LDAP account is disabled or missing.

    The directory is queried again when a check is due. During an outage the last stored answer applies.
    """
    if not settings.LDAP_SERVER or user.sign_in_method == SignInMethod.LOCAL:
        return False
    key = _key(f"user:{user.pk}")
    is_due = visits.seconds_since_sign_in(request) >= INTERVAL and not caches["counts"].get(key)
    if is_due or user.is_shut_out:
        _compare_unless_down([user])
        caches["counts"].set(key, True, INTERVAL)
    return user.is_shut_out


def _compare_unless_down(users: Iterable[User]) -> None:
    """Read and store the users' LDAP states, unless the directory has failed in the current interval.

    An unresponsive server delays a request for seconds, so a failure is logged and not retried until the next interval.
    """
    if caches["counts"].get(_key("down")):
        return
    try:
        methods.record_directory_states(read_states(users))
    except directory.Unavailable as error:
        logger.error("the LDAP directory is unavailable (%s)", error)
        caches["counts"].set(_key("down"), True, INTERVAL)


def _key(subject: str) -> str:
    return f"directory:{subject}:{visits.interval_number(INTERVAL)}"
