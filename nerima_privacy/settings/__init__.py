"""The settings. Every process imports this package before it opens a database.

The system's SQLite may have the WAL-reset bug (https://sqlite.org/wal.html#walresetbug), so pysqlite3, which carries
a newer one, takes the place of the standard module. Django has no setting for that. The swap is for the whole process,
because two SQLite libraries in one process would release each other's file locks.
"""

import platform
import sys

if platform.machine() == "x86_64":  # as in pyproject.toml; elsewhere production refuses a SQLite with the bug
    import pysqlite3

    sys.modules["sqlite3"] = pysqlite3
    sys.modules["sqlite3.dbapi2"] = pysqlite3.dbapi2
