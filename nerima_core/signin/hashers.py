"""How passwords are hashed."""

from django.contrib.auth.hashers import Argon2PasswordHasher


class Argon2Hasher(Argon2PasswordHasher):
    """OWASP's advice for Argon2id. With Django's 100 MiB and eight threads, a morning's sign-ins hold every worker.

    A hash names its own costs, so an older one still verifies, and is stored anew at that sign-in.
    """

    memory_cost = 19 * 1024  # KiB
    time_cost = 2
    parallelism = 1
