"""What the dashboard lists, without a request."""

from django.utils import timezone

from home import dashboard
from web.tasks import queries


def groups(user, day=None, only=""):
    """The user's groups on `day`; `only` those whose code begins so."""
    sources = queries.offered(user, day or timezone.localdate())
    return dashboard.groups(queries.find(one for one in sources if one.code.startswith(only)), {})


def days_left(task, day=None):
    """Calendar days to the deadline, whichever of them are closed days; None without a countdown."""
    return (task.day - (day or timezone.localdate())).days if task.countdown else None
