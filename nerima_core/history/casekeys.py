"""Per-case encryption keys (案件の鍵) for residents' personal data. Erasing a case's key erases its data.

History rows copy the ciphertext, so disposal (廃棄) of the key makes every copy unreadable while the audit trail keeps
all its rows (docs/decisions/0017).

The case keys are themselves stored encrypted with the ward's keys, `settings.CASE_KEYS`, which are kept outside the
database. So the database alone, or a copy of it, reveals nothing.
"""

import hmac
from collections.abc import Callable
from datetime import datetime

from cryptography.fernet import Fernet, InvalidToken, MultiFernet
from django.conf import settings
from django.db import connection, models

from nerima_core.history.errors import DomainError

_CHECKPOINT_WAIT = 2000  # milliseconds; while a checkpoint waits for readers, nobody can save


class CaseKeyErased(DomainError):
    """Raised on using a case's encryption key after it was destroyed in a disposal (廃棄)."""

    def __init__(self) -> None:
        super().__init__("保存期間の満了により廃棄したため、内容は閲覧できません。")


class WardKeyMissing(DomainError):
    """Raised when no key in `settings.CASE_KEYS` can decrypt a case key or other stored data."""

    def __init__(self) -> None:
        super().__init__("CASE_KEYS のいずれの鍵でも復号できません。システムの管理者に連絡してください。")


def new_secret() -> bytes:
    """Generate a key for a new case, and return it encrypted with the first key in `settings.CASE_KEYS`."""
    return _ward_keys().encrypt(Fernet.generate_key())


class CaseKey(models.Model):
    """The key (案件の鍵) that encrypts and decrypts one case's personal data until it is erased.

    It has no audit trail, because a history row would keep the very key that erasure must destroy.
    """

    # Encrypted under the ward's keys.
    secret = models.BinaryField("鍵", null=True, editable=False, default=new_secret)
    erased_at = models.DateTimeField("廃棄日時", null=True, editable=False)

    class Meta:
        verbose_name = "案件の鍵"
        verbose_name_plural = "案件の鍵"
        constraints = [
            models.CheckConstraint(
                name="casekey_has_secret_or_is_erased",
                condition=models.Q(secret__isnull=True) ^ models.Q(erased_at__isnull=True),
            )
        ]

    def __str__(self) -> str:
        return f"鍵{self.pk}" + ("（廃棄済み）" if self.erased_at else "")

    def encrypt(self, text: str) -> str:
        """Encrypt the text with this case key, and return the token. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().encrypt(text.encode()).decode("ascii")

    def decrypt(self, token: str) -> str:
        """Decrypt a token with this case key, and return the text. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().decrypt(token.encode("ascii")).decode()

    def encrypt_bytes(self, content: bytes) -> bytes:
        """Encrypt a file's content with this case key. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().encrypt(content)

    def decrypt_bytes(self, token: bytes) -> bytes:
        """Decrypt a file's content with this case key. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().decrypt(token)

    def digest(self, content: bytes) -> str:
        """Return the hex HMAC-SHA-256 of `content` under this case key. Raises CaseKeyErased, WardKeyMissing.

        Once the key is erased, nobody can test a guess against the digest.
        """
        derived = hmac.digest(self._own_key(), b"digest", "sha256")  # derived, so that no key serves two algorithms
        return hmac.digest(derived, content, "sha256").hex()

    def erase(self, at: datetime) -> None:
        """Destroy the case key irreversibly (廃棄), and save `at` as the time of erasure."""
        self.secret, self.erased_at = None, at
        self.save()

    def rewrap(self) -> None:
        """Re-encrypt this case key with the first key in `settings.CASE_KEYS`, and save it.

        The case's data is unchanged. Raises CaseKeyErased, WardKeyMissing.
        """
        self.secret = _ward_keys().encrypt(self._own_key())
        self.save(update_fields=["secret"])

    def _fernet(self) -> Fernet:
        return Fernet(self._own_key())

    def _own_key(self) -> bytes:
        if self.secret is None:
            raise CaseKeyErased
        try:
            return _ward_keys().decrypt(bytes(self.secret))
        except InvalidToken as wrong:
            raise WardKeyMissing from wrong


def count_undecryptable() -> int:
    """Count the unerased case keys that no key in `CASE_KEYS` can decrypt."""
    count = 0
    for key in CaseKey.objects.exclude(secret=None).iterator():
        try:
            key.encrypt("")
        except WardKeyMissing:
            count += 1
    return count


def can_decrypt_any() -> bool | None:
    """Return whether `CASE_KEYS` can decrypt at least one case key, or None if there is no unerased key to try."""
    answer = None
    for key in CaseKey.objects.exclude(secret=None).order_by("pk").iterator(50):
        try:
            key.encrypt("")
        except WardKeyMissing:
            answer = False
        else:
            return True
    return answer


def bind_ward_keys() -> None:
    """Create a case key that belongs to no case, unless `CASE_KEYS` already decrypts one.

    This ties the database to the current `CASE_KEYS`, so that wrong keys are detected later.
    """
    if not can_decrypt_any():
        CaseKey.objects.create()


def purge_erased(now: datetime) -> None:
    """Remove leftover copies of erased case keys from the database's files. Raises DomainError if SQLite is busy."""
    if not CaseKey.objects.filter(erased_at__lte=now).exists():
        return
    if connection.vendor == "sqlite":
        _empty_write_ahead_log()
        return
    with connection.cursor() as cursor:
        cursor.execute("SELECT history_purge_keys()")  # runs as the table's owner, whichever database role calls it


def _empty_write_ahead_log() -> None:
    """Checkpoint and truncate SQLite's write-ahead log. Raises DomainError if a reader blocks that.

    `secure_delete` overwrites a key only in a new page of the log; the database file and older pages still have it.
    """
    with connection.cursor() as cursor:
        (usual_wait,) = cursor.execute("PRAGMA busy_timeout").fetchone()
        cursor.execute(f"PRAGMA busy_timeout = {_CHECKPOINT_WAIT}")
        try:
            is_busy, _, _ = cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()
        finally:
            cursor.execute(f"PRAGMA busy_timeout = {usual_wait}")
    if is_busy:  # a long read, such as a backup, still uses the pages that hold an erased key
        raise DomainError("バックアップなどの実行中のため、消去した鍵を削除できませんでした。自動で再実行します。")


def encrypt(text: str) -> str:
    """Encrypt a text that belongs to no case with the first key in `settings.CASE_KEYS`."""
    return encrypt_bytes(text.encode()).decode("ascii")


def decrypt(token: str) -> str:
    """Decrypt a token with the keys in `settings.CASE_KEYS`, and return the text. Raises WardKeyMissing."""
    return decrypt_bytes(token.encode("ascii")).decode()


def encrypt_bytes(content: bytes) -> bytes:
    """Encrypt bytes that belong to no case with the first key in `settings.CASE_KEYS`."""
    return _ward_keys().encrypt(content)


def decrypt_bytes(token: bytes) -> bytes:
    """Decrypt bytes with the keys in `settings.CASE_KEYS`. Raises WardKeyMissing."""
    try:
        return _ward_keys().decrypt(token)
    except InvalidToken as wrong:
        raise WardKeyMissing from wrong


_rewrap_callbacks: list[Callable[[], int]] = []


def register_rewrap(call: Callable[[], int]) -> None:
    """Register a callback for the `case_keys rewrap` command.

    It must re-encrypt its own rows with the first key in `CASE_KEYS`, and return their number.
    """
    _rewrap_callbacks.append(call)


def rewrap_others() -> int:
    """Run the registered re-encryption callbacks, and return the total number of rows. Raises WardKeyMissing."""
    return sum(call() for call in _rewrap_callbacks)


def _ward_keys() -> MultiFernet:
    """Return a MultiFernet of `settings.CASE_KEYS`: the first key encrypts, and any of them decrypts."""
    return MultiFernet([Fernet(key) for key in settings.CASE_KEYS])
