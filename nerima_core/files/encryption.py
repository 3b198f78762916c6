"""ファイルの暗号化: a content under the key of its case, padded so that its size tells nothing either.

A PDF embeds the shapes of just the characters that it shows. Its exact size, which the trail keeps for good, would so
be enough to try a guessed name against.
"""

from cryptography.fernet import InvalidToken

from nerima_core.files.errors import ContentChanged
from nerima_core.history.casekeys import CaseKey

BLOCK = 64 * 1024
_END = b"\x80"  # then zeros (ISO/IEC 7816-4)


def seal(content: bytes, key: CaseKey) -> bytes:
    """Raises CaseKeyErased, WardKeyMissing."""
    return key.encrypt_bytes(content + _END + bytes(-(len(content) + 1) % BLOCK))


def unseal(sealed: bytes, key: CaseKey, name: str) -> bytes:
    """What `seal` was given. Raises as it does, and ContentChanged, of the file `name`, for anything else."""
    try:
        return key.decrypt_bytes(sealed).rpartition(_END)[0]
    except InvalidToken:
        raise ContentChanged(name) from None
