"""Notifies the administrators and the office of each operational problem, at its start and again while it lasts."""

import socket
from datetime import datetime, timedelta

from django.core.cache import cache
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role
from nerima_privacy.operations.health.problems import CODES, Problem, problems

ROLES = (Role.ADMIN, Role.OFFICE)
REPEAT = timedelta(days=3)


def notify(now: datetime) -> None:
    """Send the administrators and the office a notice about each unexpected operational problem.

    A notice is repeated only after `REPEAT`. A problem that has ended is forgotten, so a recurrence is reported at
    once.
    """
    found = {problem.code: problem for problem in problems(now) if not problem.is_expected}
    cache.delete_many([_key(code) for code in CODES if code not in found])
    error_isolation.each(found.values(), lambda problem: _notify(problem, now))


def url_of(problem: Problem) -> str:
    """Return the URL of the problem's entry on the system state page (稼働状況)."""
    return f"{reverse('system_state')}#problem-{problem.code}"


def is_worth_mailing(url: str) -> bool:
    """Return whether the notice that links to `url` should be mailed.

    It should not if it concerns unsent mail, or an operational problem that has ended. A warning about this system's
    own disk is always mailed.
    """
    _, is_problem, code = url.partition("#problem-")
    if not is_problem or code == "disk":  # the mailing worker may not see the disk of the host that warned
        return True
    if code == "mail":  # this mail could only arrive once mail works again
        return False
    return any(problem.code == code for problem in problems(timezone.now()))


@transaction.atomic
def _notify(problem: Problem, now: datetime) -> None:
    told_at = cache.get(_key(problem.code))
    if told_at and now - datetime.fromisoformat(told_at) < REPEAT:
        return
    if people := holders(ROLES, timezone.localdate(now)):
        cache.set(_key(problem.code), now.isoformat(), None)
        for user in people:
            tell(user, mailable(f"{problem.fact}{problem.remedy}"), url_of(problem))


def _key(code: str) -> str:
    """Return the cache key that stores when the problem `code` was last notified.

    The disk problem's key includes the host name, so that another host's worker does not treat the problem as ended.
    """
    return f"problem-told:{code}:{socket.gethostname() if code == 'disk' else ''}"
