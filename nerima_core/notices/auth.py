"""だれが見ているか: the person of a request, who brings along how many notices wait, and whether they kept any lists.

Asked in the statement that fetches the person anyway, so that the figure in the top bar costs no page a statement, nor
a list that nobody keeps filters of.
"""

from functools import cache
from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.http import HttpRequest

from nerima_core.common.expressions import CountOf
from nerima_core.history.links import Link
from nerima_core.notices.models import Notice
from nerima_core.organization.models import SavedList, User

ANNOTATIONS: dict[str, Subquery] = {}  # what higher apps read with the user; filled in `AppConfig.ready`


class NoticeBackend(ModelBackend):
    """Signing in by name and password; the person carries `unread_notices`, `has_saved_lists` and `trail_position`."""

    def authenticate(
        self, request: HttpRequest | None, username: str | None = None, password: str | None = None, **kwargs: object
    ) -> User | None:
        """Refuse a directory's account here, so that it stays out when the directory is taken out of the settings.

        While the LDAP directory answers, its backend lets none of its administrators get this far.
        """
        user = super().authenticate(request, username, password, **kwargs)
        return user if user is not None and user.may_have_local_password else None

    def get_user(self, user_id: Any) -> User | None:
        """The active user of a session."""
        user = next(iter(_users().filter(pk=user_id)), None)
        return user if user is not None and self.user_can_authenticate(user) else None


@cache
def _users() -> QuerySet:
    """Never evaluated itself, like the `queryset` of a generic view: each request filters a copy."""
    unread = Notice.objects.filter(user=OuterRef("pk"), read_at__isnull=True)
    kept = Exists(SavedList.objects.filter(user=OuterRef("pk")))
    last = Subquery(Link.objects.order_by("-sequence").values("sequence")[:1])  # for web.page_versions
    users = User.objects.annotate(unread_notices=CountOf(unread), has_saved_lists=kept, trail_position=last)
    return users.annotate(**ANNOTATIONS).order_by()
