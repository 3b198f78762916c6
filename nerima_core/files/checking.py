"""保管したファイルの検査: whether every content is there, and is what it was."""

from nerima_core.files.models import StoredFile
from nerima_core.files.storage import holds, place_of, store


def missing_contents() -> list[str]:
    """The names of stored files whose content is gone or is another one; those that were discarded have none."""
    rows = StoredFile.objects.filter(discarded_at=None).order_by("pk")
    return [row.name for row in rows.only("name", "digest").iterator(500) if not _is_whole(row.digest)]


def _is_whole(digest: str) -> bool:
    try:
        with store().open(place_of(digest)) as file:
            return holds(file, digest)
    except FileNotFoundError:
        return False
