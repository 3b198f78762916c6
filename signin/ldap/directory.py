"""The two questions that the directory is asked, always over TLS with a checked certificate."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from django.conf import settings

TIMEOUT = 5  # seconds, for each server
_FLAGS, _DISABLED = "userAccountControl", 0x2  # Active Directory's
_SYSTEM_CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt"


class Unavailable(Exception):
    """No server answered, its certificate is not trusted, or it refused the application's own account."""


@dataclass(frozen=True)
class Entry:
    """An account of the directory."""

    dn: str
    is_disabled: bool


def setting_faults() -> list[str]:
    """Why the directory of the settings cannot be asked."""
    if not settings.LDAP_SERVER:
        return []
    needed = ("LDAP_BASE_DN", "LDAP_BIND_DN", "LDAP_BIND_PASSWORD")
    faults = [f"LDAP_SERVER を使うには、{name} を設定してください。" for name in needed if not getattr(settings, name)]
    if not all(url.startswith(("ldaps://", "ldap://")) for url in settings.LDAP_SERVER):
        faults.append("LDAP_SERVER は、ldaps://ホスト名 の形で指定してください。")
    if settings.LDAP_CA_FILE and not Path(settings.LDAP_CA_FILE).is_file():
        faults.append(f"LDAP_CA_FILE（{settings.LDAP_CA_FILE}）がありません。認証局の証明書（PEM）を置いてください。")
    if find_spec("ldap") is None:
        install = (
            "追加機能 nerima-privacy[ldap] を導入" if settings.IS_INSTALLED else "bin/setup --serve --with ldap を実行"
        )
        faults.append(f"LDAP_SERVER を使うには、{install}してください。")
    return faults


def find(username: str) -> list[Entry]:
    """The accounts of this name. Raises Unavailable."""
    if faults := setting_faults():
        raise Unavailable(faults[0])
    import ldap  # an optional extra
    from ldap.filter import filter_format

    query = filter_format(f"({settings.LDAP_USERNAME_ATTRIBUTE}=%s)", [username])
    with _connection() as server:
        server.simple_bind_s(settings.LDAP_BIND_DN, settings.LDAP_BIND_PASSWORD)
        found = server.search_s(settings.LDAP_BASE_DN, ldap.SCOPE_SUBTREE, query, [_FLAGS])
    # A result without a name is a referral to another server, which is not followed.
    return [Entry(dn, bool(int(values.get(_FLAGS, [b"0"])[0]) & _DISABLED)) for dn, values in found if dn]


def accepts(entry: Entry, password: str) -> bool:
    """Whether this is the password of an account that is in use. Raises Unavailable."""
    import ldap

    if entry.is_disabled or not password:  # without a password LDAP binds anybody, anonymously
        return False
    with _connection() as server:
        try:
            server.simple_bind_s(entry.dn, password)
        except (ldap.INVALID_CREDENTIALS, ldap.UNWILLING_TO_PERFORM, ldap.CONSTRAINT_VIOLATION):  # wrong, or locked
            return False
    return True


@contextmanager
def _connection() -> Iterator[Any]:
    """To the first server that answers."""
    import ldap

    try:
        server = _open(settings.LDAP_SERVER)
        try:
            yield server
        finally:
            with suppress(ldap.LDAPError):
                server.unbind_s()
    except (ldap.LDAPError, ValueError) as error:  # ValueError: the file of certificates holds none
        raise Unavailable(type(error).__name__) from error


def _open(urls: list[str]) -> Any:
    import ldap

    server = ldap.initialize(urls[0])
    for option, value in (
        (ldap.OPT_REFERRALS, 0),
        (ldap.OPT_NETWORK_TIMEOUT, TIMEOUT),
        (ldap.OPT_TIMEOUT, TIMEOUT),
        (ldap.OPT_X_TLS_REQUIRE_CERT, ldap.OPT_X_TLS_DEMAND),
        (ldap.OPT_X_TLS_CACERTFILE, settings.LDAP_CA_FILE or _SYSTEM_CERTIFICATES),
        (ldap.OPT_X_TLS_NEWCTX, 0),  # last: it puts the options before it into force
    ):
        server.set_option(option, value)
    try:
        if urls[0].startswith("ldap://"):
            server.start_tls_s()
        else:
            server.simple_bind_s()  # anonymously, only to connect
    except ldap.INAPPROPRIATE_AUTH:  # it answers, and takes nobody anonymous
        pass
    except ldap.LDAPError:
        if len(urls) == 1:
            raise
        return _open(urls[1:])
    return server
