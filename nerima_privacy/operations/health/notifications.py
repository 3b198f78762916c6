"""Tells the administrators and the office of each problem: when it begins, and again while it lasts."""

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
    """By notice and so by mail. A problem that has ended is forgotten: its return is told at once."""
    found = {problem.code: problem for problem in problems(now) if not problem.is_expected}
    cache.delete_many([_key(code) for code in CODES if code not in found])
    error_isolation.each(found.values(), lambda problem: _notify(problem, now))


def url_of(problem: Problem) -> str:
    """Its line on 稼働状況."""
    return f"{reverse('system_state')}#problem-{problem.code}"


def is_worth_mailing(url: str) -> bool:
    """Return False for the notice of a problem that is over by the time its mail arrives."""
    _, is_problem, code = url.partition("#problem-")
    if not is_problem or code == "disk":  # the worker that mails may not see the disk of the host that warned
        return True
    if code == "mail":  # it could only arrive once mail works again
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
    """A disk is one host's: the worker of another must not take its problem for ended."""
    return f"problem-told:{code}:{socket.gethostname() if code == 'disk' else ''}"
