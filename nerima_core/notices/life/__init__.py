"""生きているしるし: what proves that a worker, or the process of a job, lives; and how far the job is.

A lock that the system takes away with its holder, however that ends: so what died is known at once and without a time
limit, and what is slow is never taken for dead. On PostgreSQL it is a lock of the database, which every host sees; on
SQLite, where one host serves, that of a file.
"""

from types import ModuleType

from django.db import connection

from nerima_core.notices.life import files, sessions


def signs() -> ModuleType:
    """The module for the engine in use."""
    return sessions if connection.vendor == "postgresql" else files
