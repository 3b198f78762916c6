"""What the task sources hold for a user, without a request."""

from dataclasses import dataclass, field

from django.utils import timezone

from nerima_core.web.tasks import TaskSource, queries
from nerima_privacy.home.worklist.grouping import ROWS


@dataclass
class Group:
    """The first tasks of the sources of one code; `total` counts all, and `url` is their list."""

    source: TaskSource
    code: str
    url: str
    rows: list = field(default_factory=list)
    total: int = 0


def groups(user, day=None, only=""):
    """The user's groups on `day`; `only` those whose code begins so."""
    sources, by_code = queries.sources_offered_to(user, day or timezone.localdate()), {}
    for found in queries.find(one for one in sources if one.code.startswith(only)):
        source = found.source
        group = by_code.setdefault(source.code, Group(source, source.code, str(source.list_url)))
        group.rows += found.read(ROWS)
        group.total += found.total
    return list(by_code.values())


def tasks(user, code, day=None):
    """The user's tasks of the source with exactly that code."""
    return [task for group in groups(user, day, code) if group.code == code for task in group.rows]


def listed(page, pile="own"):
    """The tasks on a response of the home, by their source's code."""
    found = {}
    for row in getattr(page.context["inbox"], pile).rows:
        for deed in (row, *row.following):
            found.setdefault(deed.source.code, []).append(deed.task)
    return found


def days_left(task, day=None):
    """Calendar days to the deadline, whichever of them are closed days; None without a countdown."""
    return (task.day - (day or timezone.localdate())).days if task.countdown else None
