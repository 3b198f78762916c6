"""コミットの前の仕事: what both databases of the application do at the end of a transaction."""

from collections.abc import Callable
from typing import Any

from django.db import DatabaseError
from django.db.backends.base.base import BaseDatabaseWrapper


class LinkingWrapper(BaseDatabaseWrapper):
    """The last acts of a transaction, then the links of its history rows; or nothing of it is written.

    `last_acts`: by function what was collected for it since the transaction began.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.last_acts: dict[Callable[[Any], None], Any] = {}
        self.unlinked: dict[Any, dict[int, None]] = {}
        self.checked_case_keys: list[str] | None = None

    @property
    def is_read_only(self) -> bool:
        """Whether nobody can write here for now."""
        return False

    def commit(self) -> None:
        """Finish, then commit. Raises DatabaseError, which makes Django roll back."""
        try:
            with self.wrap_database_errors:  # what is read part by part lets the driver's own errors through
                self.finish()
        except DatabaseError:
            raise
        except Exception as error:
            # Of any other exception Django would not roll back.
            raise DatabaseError(f"検索用の索引と履歴の署名を書き込めないため、保存していません：{error}") from error
        except BaseException:
            self.rollback()  # a process that is told to end: Django would switch to autocommit, and SQLite then commits
            raise
        super().commit()

    def finish(self) -> None:
        """Do what waits for the end of the transaction."""
        acts, self.last_acts = self.last_acts, {}
        for act, collected in acts.items():
            act(collected)
        if self.unlinked:
            from nerima_core.history import chain  # when the applications are loaded

            unlinked, self.unlinked = self.unlinked, {}
            chain.link(self, unlinked)

    def rollback(self) -> None:
        """Nothing of the transaction stands, so nothing of it waits."""
        self._forget()
        super().rollback()

    def close(self) -> None:
        """As `rollback`: what was not committed is lost."""
        self._forget()
        super().close()

    def _forget(self) -> None:
        self.last_acts, self.unlinked = {}, {}
