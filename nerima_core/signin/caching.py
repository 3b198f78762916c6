"""The setting CACHES, "default": what every host must know for a while, in the database that they share.

Which codes were used just now, how many were wrong, which tasks a user has seen, where a press led. Django's own cache
in the database would keep pickled objects: whoever can write to the database could then run programs on the hosts.
"""

from datetime import UTC, datetime, timedelta
from typing import Any

from django.core.cache.backends.base import DEFAULT_TIMEOUT, BaseCache
from django.db import IntegrityError, transaction
from django.utils import timezone

from nerima_core.signin.models import SharedNote

_FOR_GOOD = datetime(9999, 1, 1, tzinfo=UTC)


class SharedCache(BaseCache):
    """As Django documents a cache, for values that are fit for JSON."""

    def __init__(self, location: str, params: dict[str, Any]) -> None:
        super().__init__(params)

    def get(self, key: str, default: Any = None, version: int | None = None) -> Any:
        """The value, until its time is over."""
        note = SharedNote.objects.filter(key=self._key(key, version), ends_at__gt=timezone.now()).first()
        return default if note is None else note.value

    def set(self, key: str, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        """Keep the value, in place of an earlier one."""
        note = SharedNote(key=self._key(key, version), value=value, ends_at=self._end(timeout))
        SharedNote.objects.bulk_create(
            [note], update_conflicts=True, update_fields=["value", "ends_at"], unique_fields=["key"]
        )

    def add(self, key: str, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        """Keep the value unless there is one; of several who try at once, one is told True."""
        name = self._key(key, version)
        SharedNote.objects.filter(key=name, ends_at__lte=timezone.now()).delete()
        try:
            with transaction.atomic():
                SharedNote.objects.create(key=name, value=value, ends_at=self._end(timeout))
        except IntegrityError:
            return False
        return True

    def delete(self, key: str, version: int | None = None) -> bool:
        """Forget the value; whether there was one."""
        return bool(SharedNote.objects.filter(key=self._key(key, version)).delete()[0])

    def _key(self, key: str, version: int | None) -> str:
        return self.make_and_validate_key(key, version=version)

    def _end(self, timeout: Any) -> datetime:
        """`timeout` seconds from now, by the clock that `get` reads."""
        seconds = self.default_timeout if timeout is DEFAULT_TIMEOUT else timeout
        return _FOR_GOOD if seconds is None else timezone.now() + timedelta(seconds=seconds)
