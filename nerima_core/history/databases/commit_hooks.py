"""The work that both database backends do just before a transaction commits."""

from collections.abc import Callable
from typing import Any

from django.db import DatabaseError
from django.db.backends.base.base import BaseDatabaseWrapper


class LinkingWrapper(BaseDatabaseWrapper):
    """A database wrapper that runs deferred callbacks and signs the new history rows just before each commit.

    If either fails, the transaction is rolled back. `last_acts` maps each callback to the data collected for it in the
    transaction.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.last_acts: dict[Callable[[Any], None], Any] = {}
        self.unlinked: dict[Any, dict[int, None]] = {}
        self.checked_case_keys: list[str] | None = None

    @property
    def is_read_only(self) -> bool:
        """Whether the database currently rejects writes. False unless a backend overrides it."""
        return False

    def commit(self) -> None:
        """Run the pre-commit work, then commit.

        Raises DatabaseError if that work fails, which makes Django roll back.
        """
        try:
            with self.wrap_database_errors:  # chunked reads would let the driver's own exceptions through
                self.finish()
        except DatabaseError:
            raise
        except Exception as error:
            # Django rolls back only for a DatabaseError.
            raise DatabaseError(f"検索用の索引と履歴の署名を書き込めないため、保存していません：{error}") from error
        except BaseException:
            self.rollback()  # The process is exiting. Django would switch to autocommit, and SQLite would then commit.
            raise
        super().commit()

    def finish(self) -> None:
        """Run the transaction's deferred callbacks, then add its history rows to the audit chain."""
        acts, self.last_acts = self.last_acts, {}
        for act, collected in acts.items():
            act(collected)
        if self.unlinked:
            from nerima_core.history import chain  # imported late, because it needs the apps to be loaded

            unlinked, self.unlinked = self.unlinked, {}
            chain.link(self, unlinked)

    def rollback(self) -> None:
        """Discard the pending pre-commit work, and roll back."""
        self._forget()
        super().rollback()

    def close(self) -> None:
        """Discard the pending pre-commit work, and close the connection."""
        self._forget()
        super().close()

    def _forget(self) -> None:
        self.last_acts, self.unlinked = {}, {}
