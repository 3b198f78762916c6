"""案件ごとの鍵: personal data of residents stands encrypted, one key per case; erasing the key erases the data.

History rows copy the encrypted text, so that 廃棄 (destroying the key) makes every copy unreadable while the trail
stays whole, row for row (docs/decisions/0017).

The keys stand in the database encrypted themselves, under the ward's keys of `settings.CASE_KEYS`, which lie outside of
it: whoever has the database alone, or a copy of it, reads nothing.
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
    """廃棄済み: the data was encrypted with a key that has been destroyed."""

    def __init__(self) -> None:
        super().__init__("保存期間の満了により廃棄したため、内容は閲覧できません。")


class WardKeyMissing(DomainError):
    """区の鍵の不足: none of the ward's keys opens this case."""

    def __init__(self) -> None:
        super().__init__("CASE_KEYS のいずれの鍵でも復号できません。システムの管理者に連絡してください。")


def new_secret() -> bytes:
    """The key of a new case, under the first of the ward's keys."""
    return _ward_keys().encrypt(Fernet.generate_key())


class CaseKey(models.Model):
    """案件の鍵: encrypts and decrypts the personal data of one case until it is erased.

    Not tracked: a history row would keep the very key that erasure must destroy.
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
        """`text` as a token that only this key reads. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().encrypt(text.encode()).decode("ascii")

    def decrypt(self, token: str) -> str:
        """What `encrypt` was given. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().decrypt(token.encode("ascii")).decode()

    def encrypt_bytes(self, content: bytes) -> bytes:
        """As `encrypt`, of a file."""
        return self._fernet().encrypt(content)

    def decrypt_bytes(self, token: bytes) -> bytes:
        """What `encrypt_bytes` was given. Raises CaseKeyErased, WardKeyMissing."""
        return self._fernet().decrypt(token)

    def digest(self, content: bytes) -> str:
        """HMAC-SHA-256 of `content`: once the key is erased, nobody can try a guess against it. Raises as `decrypt`."""
        derived = hmac.digest(self._own_key(), b"digest", "sha256")  # no key serves two algorithms
        return hmac.digest(derived, content, "sha256").hex()

    def erase(self, at: datetime) -> None:
        """廃棄: destroy the key; irreversible."""
        self.secret, self.erased_at = None, at
        self.save()

    def rewrap(self) -> None:
        """鍵のかけ直し: under the first of the ward's keys; what it encrypts stays as it is. Raises as `decrypt`."""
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


def count_unopened() -> int:
    """How many keys that are not erased none of the ward's keys opens."""
    count = 0
    for key in CaseKey.objects.exclude(secret=None).iterator():
        try:
            key.encrypt("")
        except WardKeyMissing:
            count += 1
    return count


def opens_any() -> bool | None:
    """Whether the ward's keys open a case key; None where there is none to try."""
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
    """Leave a key that belongs to no case, unless one opens already: other ward keys are told by it from now on."""
    if not opens_any():
        CaseKey.objects.create()


def purge_erased(now: datetime) -> None:
    """Remove the former rows of erased keys from the database's files. Raises DomainError."""
    if not CaseKey.objects.filter(erased_at__lte=now).exists():
        return
    if connection.vendor == "sqlite":
        _empty_write_ahead_log()
        return
    with connection.cursor() as cursor:
        cursor.execute("SELECT history_purge_keys()")  # rewrites the table as its owner, whoever serves


def _empty_write_ahead_log() -> None:
    """`secure_delete` overwrites a key only in a new page of the log. The file and older pages of the log keep it."""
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
    """`text` under the first of the ward's keys: for what belongs to no case."""
    return encrypt_bytes(text.encode()).decode("ascii")


def decrypt(token: str) -> str:
    """What `encrypt` was given. Raises WardKeyMissing."""
    return decrypt_bytes(token.encode("ascii")).decode()


def encrypt_bytes(content: bytes) -> bytes:
    """As `encrypt`, of a file."""
    return _ward_keys().encrypt(content)


def decrypt_bytes(token: bytes) -> bytes:
    """What `encrypt_bytes` was given. Raises WardKeyMissing."""
    try:
        return _ward_keys().decrypt(token)
    except InvalidToken as wrong:
        raise WardKeyMissing from wrong


_more: list[Callable[[], int]] = []


def also_rewrap(call: Callable[[], int]) -> None:
    """Have `case_keys rewrap` put other rows under the first key too; `call` does it and says how many they were."""
    _more.append(call)


def rewrap_others() -> int:
    """Do what was registered; answers how many rows it was. Raises WardKeyMissing."""
    return sum(call() for call in _more)


def _ward_keys() -> MultiFernet:
    """The first encrypts, each of them decrypts."""
    return MultiFernet([Fernet(key) for key in settings.CASE_KEYS])
