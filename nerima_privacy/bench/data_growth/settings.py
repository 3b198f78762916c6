"""Django settings for the benchmark's temporary installations."""

from nerima_privacy.settings import dev
from nerima_privacy.settings.dev import *  # noqa: F403

ALLOWED_HOSTS = ["testserver"]
ROOT_URLCONF = "nerima_privacy.bench.peers"
# Requests are still counted, but the limits are raised because the benchmark exceeds a person's rate.
REQUESTS_A_MINUTE = {kind: limit and 1_000_000 for kind, limit in dev.REQUESTS_A_MINUTE.items()}
