"""Encrypts a file's content with its case's key (ファイルの暗号化), padded so that its exact size is hidden too.

A PDF embeds the glyphs of just the characters that it shows. The audit trail stores the file's size permanently, and an
exact size would be enough to test a guessed name against.
"""

from cryptography.fernet import InvalidToken

from nerima_core.files.errors import ContentChanged
from nerima_core.history.casekeys import CaseKey

BLOCK = 64 * 1024
_END = b"\x80"  # marks the start of the padding, followed by zeros (ISO/IEC 7816-4)


def encrypt_padded(content: bytes, key: CaseKey) -> bytes:
    """Pad `content` to a multiple of BLOCK and encrypt it with the case key. Raises CaseKeyErased or WardKeyMissing."""
    return key.encrypt_bytes(content + _END + bytes(-(len(content) + 1) % BLOCK))


def decrypt_padded(sealed: bytes, key: CaseKey, name: str) -> bytes:
    """Decrypt `sealed` with the case key and remove the padding.

    Raises CaseKeyErased or WardKeyMissing if the key is unavailable, and ContentChanged, naming the file `name`, if the
    data is damaged.
    """
    try:
        return key.decrypt_bytes(sealed).rpartition(_END)[0]
    except InvalidToken:
        raise ContentChanged(name) from None
