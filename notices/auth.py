"""だれが見ているか: the person of a request, who brings along how many notices wait, and whether they kept any lists.

Asked in the statement that fetches the person anyway, so that the figure in the top bar costs no page a statement, nor
a list that nobody keeps filters of.
"""

from functools import cache
from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.db.models import Exists, OuterRef, QuerySet

from common.expressions import CountOf
from notices.models import Notice
from organization.models import SavedList, User


class NoticeBackend(ModelBackend):
    """Signing in by name and password; the person carries `unread_notices` and `has_saved_lists`."""

    def get_user(self, user_id: Any) -> User | None:
        """The active user of a session."""
        user = next(iter(_users().filter(pk=user_id)), None)
        return user if user is not None and self.user_can_authenticate(user) else None


@cache
def _users() -> QuerySet:
    """Never evaluated itself, like the `queryset` of a generic view: each request filters a copy."""
    unread = Notice.objects.filter(user=OuterRef("pk"), read_at__isnull=True)
    kept = Exists(SavedList.objects.filter(user=OuterRef("pk")))
    return User.objects.annotate(unread_notices=CountOf(unread), has_saved_lists=kept).order_by()
