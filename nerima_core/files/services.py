"""ファイルの保管: every write of stored files."""

from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import datetime, timedelta
from io import BytesIO
from typing import IO, NamedTuple

from django.core.files.base import ContentFile, File
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.common.file_names import safe_name
from nerima_core.files import purposes
from nerima_core.files.errors import ContentChanged, Discarded
from nerima_core.files.examining import examine
from nerima_core.files.kinds import FileType
from nerima_core.files.models import FileInspection, StoredFile
from nerima_core.files.storage import MOST_IN_MEMORY, digest_of, digest_of_file, holds, place_of
from nerima_core.files.storage import store as storage
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

NAME_LENGTH = 255
REMOVED_AGAIN = timedelta(days=14)
UNCLAIMED = "unclaimed"  # the folder of empty markers, one for each content whose row is not committed yet
LONGEST_TRANSACTION = timedelta(hours=6)


@transaction.atomic
def store(name: str, content: bytes, *, actor: Actor, purpose: str) -> StoredFile:
    """ファイルの保管: keep `content`, called `name`, for a registered `purpose`; whose it may be, the caller has asked.

    Raises the FileRefused that says what is wrong with it, KeyError for a purpose that nobody registered.
    """
    rules.require_action(actor, "store_file")
    name = plain_name(name)
    found = examine(name, content, purposes.get(purpose))
    return put(name, content, kind=found.type, is_active=found.is_active, actor=actor, purpose=purpose)


class StagedContent(NamedTuple):
    """A content that lies in the store and has no row yet."""

    digest: str
    size: int


@contextmanager
def staged(file: IO[bytes]) -> Iterator[StagedContent]:
    """Write a large content before the transaction that `put`s it, since that keeps other writers waiting."""
    content = _write(file)
    try:
        yield content
    except Exception:
        _remove_unless_kept(content.digest)
        raise


def _write(content: bytes | IO[bytes]) -> StagedContent:
    file = ContentFile(content) if isinstance(content, bytes) else File(content)
    digest = digest_of_file(file)
    size = file.tell()
    storage().save(f"{UNCLAIMED}/{digest}", ContentFile(b""))
    storage().save(place_of(digest), file)
    return StagedContent(digest, size)


def put(
    name: str,
    content: bytes | IO[bytes] | StagedContent,
    *,
    kind: FileType,
    is_active: bool,
    actor: Actor,
    purpose: str,
) -> StoredFile:
    """As `store`, unexamined: for what was examined, and for what the application made itself."""
    # Written before the row is there: a content without a row is swept, and a row without its content would be lost.
    if not isinstance(content, StagedContent):
        content = _write(content)
    stored = StoredFile(
        name=name,
        digest=content.digest,
        size=content.size,
        type=kind,
        is_active=is_active,
        purpose=purpose,
        owner=actor if isinstance(actor, User) else None,
        stored_at=timezone.now(),
    )
    stored.store_as(actor, action="store_file")
    transaction.on_commit(lambda: storage().delete(f"{UNCLAIMED}/{stored.digest}"), robust=True)
    return stored


def remove_unclaimed(now: datetime) -> None:
    """Remove the contents whose row was never committed, as when the disk was full.

    Only those that `_write` has marked: a content that merely has no row may belong to a restore or another database.
    """

    def remove(digest: str) -> None:
        marker = f"{UNCLAIMED}/{digest}"
        is_kept = _is_kept(digest)
        # Read last, because a new upload of the same content renews the marker before it writes.
        with suppress(FileNotFoundError):
            if storage().get_modified_time(marker) < now - LONGEST_TRANSACTION:
                if not is_kept:
                    storage().delete(place_of(digest))
                storage().delete(marker)

    try:
        _, names = storage().listdir(UNCLAIMED)
    except FileNotFoundError:  # nothing was ever stored
        return
    error_isolation.each(names, remove)


def require_acceptable(name: str, content: bytes, *, purpose: str) -> None:
    """受け付けの検査 alone, for who only asks: raises the FileRefused that `store` would raise."""
    examine(plain_name(name), content, purposes.get(purpose))


def may_read(user: User, stored: StoredFile) -> bool:
    """Whether the purpose of the file lets this person read it now."""
    return purposes.get(stored.purpose).may_read(user, stored)


def content_of(stored: StoredFile) -> bytes:
    """What was stored, decrypted where its purpose does that. Raises as `raw_content`."""
    return (purposes.opener(stored.purpose) or raw_content)(stored)


def raw_content(stored: StoredFile) -> bytes:
    """As it lies in the store. Raises Discarded, and ContentChanged when the store holds something else."""
    with _open_unchecked(stored) as file:
        content = file.read()
    if digest_of(content) != stored.digest:
        raise ContentChanged(stored.name)
    return content


def open_content(stored: StoredFile) -> IO[bytes]:
    """Return `content_of` as a file, which the caller closes. Its digest is checked before a byte is handed out.

    An encrypted content is authenticated as a whole, and so is read into memory.
    """
    if stored.size <= MOST_IN_MEMORY or purposes.opener(stored.purpose):
        return BytesIO(content_of(stored))
    with ExitStack() as on_failure:
        file = on_failure.enter_context(_open_unchecked(stored))
        if not holds(file, stored.digest):
            raise ContentChanged(stored.name)
        file.seek(0)
        on_failure.pop_all()
    return file


def _open_unchecked(stored: StoredFile) -> File:
    if stored.discarded_at is not None:
        raise Discarded(stored.name)
    try:
        return storage().open(place_of(stored.digest))
    except FileNotFoundError:
        raise ContentChanged(stored.name) from None


def discard_old_files(*, actor: Actor, at: datetime) -> int:
    """期限の過ぎたファイルの廃棄: the contents of passing purposes go, their rows stay; answers how many.

    Raises where the store does not remove a content, so that the housekeeping tries again soon.
    """
    rules.require_action(actor, "discard_file")
    kept, old = StoredFile.objects.filter(discarded_at=None), []
    for purpose in purposes.passing():
        old += kept.filter(purpose=purpose.code, stored_at__lt=at - timedelta(days=purpose.keep_days or 0))

    @transaction.atomic
    def discard_one(stored: StoredFile) -> int:
        return len(discard(kept.filter(pk=stored.pk), action="discard_file", actor=actor, at=at))

    try:
        return sum(error_isolation.each(old, discard_one))
    finally:
        # What the store could not remove, now or in the days before: doing it twice does no harm.
        digests = set(StoredFile.objects.filter(discarded_at__gte=at - REMOVED_AGAIN).values_list("digest", flat=True))
        transaction.on_commit(lambda: error_isolation.each(digests, _remove_unless_kept))


def discard(files: QuerySet[StoredFile], *, action: str, actor: Actor, at: datetime) -> list[StoredFile]:
    """ファイルの廃棄: the contents go with the caller's transaction, who has asked for `action`; the rows stay."""
    gone = list(files.select_for_update(of=("self",)).order_by("pk"))
    for stored in gone:
        stored.store_as(actor, action=action, discarded_at=at)
    _remove_later(gone)
    _discard_copies(gone, action=action, actor=actor, at=at)
    return gone


def _discard_copies(gone: list[StoredFile], *, action: str, actor: Actor, at: datetime) -> None:
    """The gate's copy of an upload goes with the last upload that has its content."""
    digests = [stored.digest for stored in gone if purposes.get(stored.purpose).is_gated]
    if not digests:
        return
    living = StoredFile.objects.filter(discarded_at=None)
    uploads = living.filter(digest=OuterRef("digest"), purpose=OuterRef("purpose"))
    orphaned = FileInspection.objects.filter(~Exists(uploads), digest__in=digests)
    discard(living.filter(pk__in=orphaned.values("copy")), action=action, actor=actor, at=at)


def plain_name(name: str) -> str:
    """The name without folders and without characters that cannot be seen; a long one keeps its end."""
    seen = safe_name(name.replace("\\", "/").rsplit("/", 1)[-1])
    if len(seen) > NAME_LENGTH:
        stem, dot, suffix = seen.rpartition(".")
        room = NAME_LENGTH - len(dot + suffix)
        seen = f"{stem[:room]}{dot}{suffix}" if dot and room > 0 else seen[:NAME_LENGTH]
    return seen or "名称のないファイル"


def _remove_later(gone: Iterable[StoredFile]) -> None:
    """With the commit; a store that does not answer just then hinders nothing else, and is asked again at night."""
    for digest in {stored.digest for stored in gone}:
        transaction.on_commit(lambda digest=digest: _remove_unless_kept(digest), robust=True)


def _remove_unless_kept(digest: str) -> None:
    """Another row may hold the same content for another purpose."""
    if not _is_kept(digest):
        storage().delete(place_of(digest))
        storage().delete(f"{UNCLAIMED}/{digest}")


def _is_kept(digest: str) -> bool:
    return StoredFile.objects.filter(digest=digest, discarded_at=None).exists()
