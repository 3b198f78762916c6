"""Signs the audit chain (履歴の署名) with Ed25519.

The private key is kept outside the database, so someone with only the database cannot forge a signature.
"""

from base64 import b64decode, b64encode
from functools import cache
from hashlib import sha256

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from django.conf import settings

NAME_LENGTH = 16


def new_key() -> str:
    """Generate a private signing key, base64-encoded for `settings.HISTORY_KEY`."""
    return b64encode(Ed25519PrivateKey.generate().private_bytes_raw()).decode()


def is_key(text: str) -> bool:
    """Return whether `text` is a valid base64-encoded Ed25519 private key."""
    try:
        _private(text)
    except ValueError:
        return False
    return True


def public_key() -> str:
    """Return the base64 public key of the current signing key, for `HISTORY_PUBLIC_KEYS` and for external verifiers."""
    return b64encode(_private(settings.HISTORY_KEY).public_key().public_bytes_raw()).decode()


def key_name() -> str:
    """Return the current signing key's name: the start of its fingerprint, which is stored with each signature."""
    return _name(public_key())


def known_keys() -> dict[str, str]:
    """Return a dict from key name to public key, for the current signing key and the earlier ones."""
    return {_name(one): one for one in (public_key(), *settings.HISTORY_PUBLIC_KEYS)}


def digest_of(previous: str, content: str) -> str:
    """Return the digest of a link in the audit chain: the hex SHA-256 of the previous digest and the link's content."""
    return sha256(f"{previous}\n{content}".encode()).hexdigest()


def sign(digest: str) -> str:
    """Sign `digest` with `settings.HISTORY_KEY`, and return the signature as base64."""
    return b64encode(_private(settings.HISTORY_KEY).sign(digest.encode())).decode()


def is_signed(digest: str, signature: str, key: str) -> bool:
    """Return whether `signature` is a valid signature of `digest` by the known key named `key`."""
    known = known_keys()
    if key not in known:
        return False
    try:
        _public(known[key]).verify(b64decode(signature), digest.encode())
    except InvalidSignature, ValueError:
        return False
    return True


@cache
def _private(text: str) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(b64decode(text))


@cache
def _public(text: str) -> Ed25519PublicKey:
    return Ed25519PublicKey.from_public_bytes(b64decode(text))


@cache
def _name(text: str) -> str:
    return sha256(b64decode(text)).hexdigest()[:NAME_LENGTH]
