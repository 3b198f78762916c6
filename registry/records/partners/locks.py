"""The lock that prevents two transactions from adding the same name to the partner register."""

from django.db import connection

_LOCK = 4_207_135_911  # any number that no other advisory lock of the database has


def lock_partner_names() -> None:
    """Block others from adding or renaming a partner until the transaction ends.

    Call it before looking the name up, and before locking a partner's row. A unique constraint would not do,
    because two spellings can be one name. On SQLite the transaction is already such a lock.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [_LOCK])
