"""だれが見ているか: the person of a request, who brings along how many notices wait, and whether they kept any lists.

Asked in the statement that fetches the person anyway, so that the figure in the top bar costs no page a statement, nor
a list that nobody keeps filters of.
"""

from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.db.models import Count, Exists, OuterRef, Q

from organization.models import SavedList, User


class NoticeBackend(ModelBackend):
    """Signing in by name and password; the person carries `unread_notices` and `has_saved_lists`."""

    def get_user(self, user_id: Any) -> User | None:
        """The active user of a session."""
        unread = Count("notices", filter=Q(notices__read_at__isnull=True))
        kept = Exists(SavedList.objects.filter(user=OuterRef("pk")))
        user = User.objects.annotate(unread_notices=unread, has_saved_lists=kept).filter(pk=user_id).first()
        return user if user is not None and self.user_can_authenticate(user) else None
