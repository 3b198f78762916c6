"""The setting SESSION_ENGINE: Django's sessions in the database, each with its person, who can end it.

The table holds a digest of what stands in the browser's cookie: who reads the database, or a copy of it, takes over
nobody's session.
"""

from hashlib import sha256
from typing import Any

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends.db import SessionStore as DatabaseStore
from django.utils import timezone


def row_key(session_key: str) -> str:
    """Under which key the table holds the session of this cookie: 160 bits, as many as the cookie has."""
    return sha256(session_key.encode()).hexdigest()[:40]


class SessionStore(DatabaseStore):
    """As Django documents it: the store of a table of one's own."""

    @classmethod
    def get_model_class(cls) -> Any:
        """The table."""
        from nerima_core.signin.models import Session

        return Session

    def create_model_instance(self, data: dict[str, Any]) -> Any:
        """The row, with who is signed in."""
        row = super().create_model_instance(data)
        row.session_key = row_key(row.session_key)
        row.user_id = data.get(SESSION_KEY)
        return row

    def exists(self, session_key: str) -> bool:
        """Whether a cookie has a session."""
        return super().exists(row_key(session_key))

    def delete(self, session_key: str | None = None) -> None:
        """End this session, or that of another cookie."""
        if ended := session_key or self.session_key:
            super().delete(row_key(ended))

    def _get_session_from_db(self) -> Any:
        rows = self.model.objects.filter(session_key=row_key(self.session_key), expire_date__gt=timezone.now())
        row = next(iter(rows), None)
        if row is None:
            self._session_key = None
        return row
