"""複数のデータベースサーバー: which of the hosts in DATABASE_URL is asked (docs/several-hosts.md)."""

from typing import Any, Self

from psycopg import Connection, OperationalError


class ReadingConnection(Connection):
    """As libpq chooses by `target_session_attrs`; but where no host takes writes, to one that can still be read."""

    @classmethod
    def connect(cls, conninfo: str = "", **options: Any) -> Self:
        """Raises OperationalError when no host answers at all."""
        try:
            return super().connect(conninfo, **options)
        except OperationalError:
            if "target_session_attrs" not in options:
                raise
            # From the last one on: those before it may just have been waited for in vain.
            for name in {"host", "port"} & options.keys():
                options[name] = ",".join(reversed(str(options[name]).split(",")))
            options["target_session_attrs"] = "any"
            return super().connect(conninfo, **options)
