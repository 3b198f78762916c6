"""Optimistic locking by a count of saves (保存回数)."""

from nerima_core.history.errors import StaleEdit


class CountedSaves:
    """Mixin for optimistic locking on models with a `lock` column: a count of saves that a form submits
    with its data.
    """

    lock: int

    def check_lock(self, lock: int) -> None:
        """Raise StaleEdit unless `lock` equals the row's count of saves; then increment the count. Does not save."""
        if lock != self.lock:
            raise StaleEdit(self)
        self.lock += 1
