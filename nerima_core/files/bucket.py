"""保管場所（S3）: the same contents in an S3-compatible store, where several hosts serve (setting FILES_BUCKET).

Where the store is and who asks says the environment, in the words that every program of that protocol reads
(AWS_ENDPOINT_URL_S3, AWS_ACCESS_KEY_ID, …).
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from boto3.exceptions import Boto3Error
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError
from s3transfer.exceptions import RetriesExceededError
from storages.backends.s3 import S3Storage

from nerima_core.files.errors import StoreAway
from nerima_core.files.storage import MOST_IN_MEMORY

# Seconds: a page must answer before gunicorn ends it.
CONFIGURATION = Config(
    connect_timeout=3,
    read_timeout=15,
    retries={"total_max_attempts": 2},
    # Several S3-compatible stores reject the checksums that boto3 adds by default.
    request_checksum_calculation="when_required",
    response_checksum_validation="when_required",
)


class BucketStorage(S3Storage):
    """django-storages' own; a store that does not answer is a refusal in words, so that forms keep what was typed."""

    def get_default_settings(self) -> dict[str, Any]:
        """Waits are short, and a large content is fetched into a temporary file."""
        return {**super().get_default_settings(), "client_config": CONFIGURATION, "max_memory_size": MOST_IN_MEMORY}

    def _save(self, name: str, content: Any) -> str:
        with _reached():
            return super()._save(name, content)

    def _open(self, name: str, mode: str = "rb") -> Any:
        with _reached():
            return super()._open(name, mode).open()  # fetched here and now, not at the first look into it

    def exists(self, name: str) -> bool:
        """Whether there is such a content."""
        with _reached():
            return super().exists(name)

    def listdir(self, name: str) -> tuple[list[str], list[str]]:
        """Its folders and its files."""
        with _reached():
            return super().listdir(name)

    def delete(self, name: str) -> None:
        """Remove a content; one that is not there does no harm."""
        with _reached():
            super().delete(name)


@contextmanager
def _reached() -> Iterator[None]:
    try:
        yield
    except (BotoCoreError, ClientError, Boto3Error, RetriesExceededError) as fault:
        raise StoreAway from fault
