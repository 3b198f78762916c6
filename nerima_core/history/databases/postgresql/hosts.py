"""Chooses which of several hosts in DATABASE_URL to connect to (docs/several-hosts.md)."""

from typing import Any, Self

from psycopg import Connection, OperationalError


class ReadOnlyFallbackConnection(Connection):
    """A psycopg connection that falls back to a read-only host if no host matches `target_session_attrs`."""

    @classmethod
    def connect(cls, conninfo: str = "", **options: Any) -> Self:
        """Connect to a host that matches `target_session_attrs`, or else to any.

        Raises OperationalError if none answers.
        """
        try:
            return super().connect(conninfo, **options)
        except OperationalError:
            if "target_session_attrs" not in options:
                raise
            # Try the hosts in reverse order, since the first ones may just have timed out.
            for name in {"host", "port"} & options.keys():
                options[name] = ",".join(reversed(str(options[name]).split(",")))
            options["target_session_attrs"] = "any"
            return super().connect(conninfo, **options)
