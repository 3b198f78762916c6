"""履歴の署名 (Ed25519): the key lies outside the database; who has only that can verify and not forge."""

from base64 import b64decode, b64encode
from functools import cache
from hashlib import sha256

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from django.conf import settings

NAME_LENGTH = 16


def new_key() -> str:
    """A private key as `settings.HISTORY_KEY` takes it."""
    return b64encode(Ed25519PrivateKey.generate().private_bytes_raw()).decode()


def is_key(text: str) -> bool:
    """Whether `text` is a private key."""
    try:
        _private(text)
    except ValueError:
        return False
    return True


def public_key() -> str:
    """What everybody may know of the key in use, for `settings.HISTORY_PUBLIC_KEYS` and whoever verifies elsewhere."""
    return b64encode(_private(settings.HISTORY_KEY).public_key().public_bytes_raw()).decode()


def key_name() -> str:
    """The first characters of the key's fingerprint, by which a signature says who made it."""
    return _name(public_key())


def known_keys() -> dict[str, str]:
    """The ward's public keys by name: the one in use and the earlier ones."""
    return {_name(one): one for one in (public_key(), *settings.HISTORY_PUBLIC_KEYS)}


def digest_of(previous: str, content: str) -> str:
    """What a link is known by: SHA-256 over the digest before it and its own content."""
    return sha256(f"{previous}\n{content}".encode()).hexdigest()


def sign(digest: str) -> str:
    """The signature over `digest` as base64."""
    return b64encode(_private(settings.HISTORY_KEY).sign(digest.encode())).decode()


def is_signed(digest: str, signature: str, key: str) -> bool:
    """Whether one of the ward's keys, the one named `key`, signed `digest`."""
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
