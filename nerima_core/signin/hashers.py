"""The project's password hasher."""

from django.contrib.auth.hashers import Argon2PasswordHasher


class Argon2Hasher(Argon2PasswordHasher):
    """An Argon2id password hasher with the costs that OWASP recommends.

    With Django's 100 MiB and eight threads, the morning's sign-ins would occupy every worker. A hash stores its own
    costs, so an older hash still verifies and is upgraded at that sign-in.
    """

    memory_cost = 19 * 1024  # KiB
    time_cost = 2
    parallelism = 1
