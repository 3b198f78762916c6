"""The settings of the bench's throw-away installations."""

from nerima_privacy.settings import dev
from nerima_privacy.settings.dev import *  # noqa: F403

ALLOWED_HOSTS = ["testserver"]
ROOT_URLCONF = "nerima_privacy.bench.peers"
# Requests are still counted, but one visitor makes more in a minute than a person may.
REQUESTS_A_MINUTE = {kind: limit and 1_000_000 for kind, limit in dev.REQUESTS_A_MINUTE.items()}
