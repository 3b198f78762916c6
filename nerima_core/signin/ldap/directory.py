"""LDAP searches and password checks, always over TLS with a verified certificate."""

import multiprocessing
import os
import re
import signal
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from importlib.util import find_spec
from multiprocessing.connection import Connection
from time import monotonic, time
from typing import Any

from django.conf import settings

TIMEOUT = 10  # seconds for one server, from the lookup of its name to its answer
TOTAL_TIMEOUT = 25  # seconds for all servers; a sign-in queries twice, and gunicorn ends a request after 60
CONNECT_TIMEOUT = 3  # seconds for each address of a server's name
_FLAGS, _DISABLED = "userAccountControl", 0x2  # an Active Directory attribute, and its "disabled" bit
_EXPIRES = "accountExpires"  # Active Directory's, in units of 100 ns since 1601; 0 means never
_CLASSES = "objectClass"
# These are filtered out after the search, because a filter on a class that the server does not know matches nothing.
_NO_PERSONS = {b"group", b"groupofnames", b"groupofuniquenames", b"posixgroup", b"computer"}
_SECONDS_FROM_1601_TO_1970 = 11_644_473_600
_NAMES_A_CONNECTION = 100  # the searches on one connection share one TIMEOUT
_SYSTEM_CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt"
_failed_at: dict[str, float] = {}  # by URL: a server that has failed in this process is tried last


class Unavailable(Exception):
    """Raised when no LDAP server can be used: bad settings, no answer, an untrusted certificate or a rejected bind."""


class EmptyBase(Unavailable):
    """Raised when the base DN contains no account at all.

    That points to a wrong setting or permission, and must not be taken to mean that every user has left.
    """


@dataclass(frozen=True)
class DirectoryAccount:
    """An account found in the LDAP directory."""

    dn: str
    is_disabled: bool
    is_expired: bool = False
    hides_flags: bool = False  # Active Directory does not let the bind account see whether it is disabled


def setting_errors() -> list[str]:
    """Return an error message for each problem with the LDAP configuration; empty if LDAP is not configured."""
    if not settings.LDAP_SERVER:
        return []
    needed = ("LDAP_BASE_DN", "LDAP_BIND_DN", "LDAP_BIND_PASSWORD")
    faults = [f"LDAP_SERVER を使うには、{name} を設定してください。" for name in needed if not getattr(settings, name)]
    if not all(url.startswith(("ldaps://", "ldap://")) for url in settings.LDAP_SERVER):
        faults.append("LDAP_SERVER は、ldaps://ホスト名 の形で指定してください。")
    # Path.is_file would raise in an unreadable folder
    if settings.LDAP_CA_FILE and not os.path.isfile(settings.LDAP_CA_FILE):
        faults.append(f"LDAP_CA_FILE（{settings.LDAP_CA_FILE}）を読めません。認証局の証明書（PEM）を置いてください。")
    if find_spec("ldap") is None:
        install = (
            "追加機能 nerima-privacy[ldap] を導入" if settings.IS_INSTALLED else "bin/setup --serve --with ldap を実行"
        )
        faults.append(f"LDAP_SERVER を使うには、{install}してください。")
    return faults


def find(username: str) -> list[DirectoryAccount]:
    """Return the LDAP accounts that match the username. Raises Unavailable."""
    return find_each([username])[username]


def find_each(usernames: Sequence[str]) -> dict[str, list[DirectoryAccount]]:
    """Return a dict from each username to its matching LDAP accounts. Raises Unavailable.

    Each name gets its own search, as at sign-in, since only the server knows which spellings match.
    """
    found: dict[str, list[DirectoryAccount]] = {}
    for start in range(0, len(usernames), _NAMES_A_CONNECTION):
        found |= _query_servers(partial(_search_each, usernames=usernames[start : start + _NAMES_A_CONNECTION]))
    return found


def has_accounts(usernames: Sequence[str] = (), *, url: str = "") -> bool:
    """Return whether the base DN contains one of `usernames`, or any account if none are given. Raises Unavailable."""
    return _query_servers(lambda server: _has_any_account(_as_reader(server), usernames), url)


def password_error_code(entry: DirectoryAccount, password: str) -> str | None:
    """Check the password against LDAP, and return None if it is accepted.

    Otherwise return Active Directory's `data` error code, or "" if there is none. A disabled account or an empty
    password gives "" without a check. Raises Unavailable.
    """
    if entry.is_disabled or not password:  # LDAP accepts an empty password, as an anonymous bind
        return ""
    return _query_servers(lambda server: _bind(server, entry.dn, password))


def _as_reader(server: Any) -> Any:
    server.simple_bind_s(settings.LDAP_BIND_DN, settings.LDAP_BIND_PASSWORD)
    return server


def _search_each(server: Any, usernames: Sequence[str]) -> dict[str, list[DirectoryAccount]]:
    reader = _as_reader(server)
    found = {name: _search(reader, [name]) for name in usernames}
    if not any(found.values()) and not _has_any_account(reader):
        raise EmptyBase("NO_ACCOUNTS")
    return found


def _has_any_account(server: Any, usernames: Sequence[str] = ()) -> bool:
    import ldap

    try:
        return bool(_search(server, usernames, limit=1))
    # Groups and computers filled the result. Assume that accounts exist, so that a user who has left is still locked
    # out.
    except ldap.SIZELIMIT_EXCEEDED:
        return True


def _search(server: Any, usernames: Sequence[str], limit: int = 0) -> list[DirectoryAccount]:
    import ldap  # an optional extra
    from ldap.filter import escape_filter_chars

    values = [escape_filter_chars(name) for name in usernames] or ["*"]
    query = "".join(f"({settings.LDAP_USERNAME_ATTRIBUTE}={value})" for value in values)
    search = server.search(settings.LDAP_BASE_DN, ldap.SCOPE_SUBTREE, f"(|{query})", [_FLAGS, _EXPIRES, _CLASSES])
    entries: list[DirectoryAccount] = []
    while not 0 < limit <= len(entries) and (found := server.result(search, all=0)[1]):
        # A result without a name is a referral to another server, which is not followed.
        entries += [_entry(dn, row) for dn, row in found if dn and _is_account(row)]
    return entries


def _is_account(attributes: dict[str, list[bytes]]) -> bool:
    classes = {name.lower() for name in attributes.get(_CLASSES, [])}
    return b"posixaccount" in classes or not classes & _NO_PERSONS  # a Unix account may be its own group


def _entry(dn: str, attributes: dict[str, list[bytes]]) -> DirectoryAccount:
    flags = int(attributes.get(_FLAGS, [b"0"])[0])
    expires = int(attributes.get(_EXPIRES, [b"0"])[0])
    is_expired = expires > 0 and expires / 10**7 - _SECONDS_FROM_1601_TO_1970 < time()
    is_named_by_windows = settings.LDAP_USERNAME_ATTRIBUTE.lower() in ("samaccountname", "userprincipalname")
    is_active_directory = is_named_by_windows or b"user" in attributes.get(_CLASSES, [])
    hides_flags = is_active_directory and _FLAGS not in attributes
    return DirectoryAccount(dn, is_disabled=bool(flags & _DISABLED), is_expired=is_expired, hides_flags=hides_flags)


def _bind(server: Any, dn: str, password: str) -> str | None:
    import ldap

    try:
        server.simple_bind_s(dn, password)
    except (ldap.INVALID_CREDENTIALS, ldap.UNWILLING_TO_PERFORM, ldap.CONSTRAINT_VIOLATION) as error:
        code = re.search(r"\bdata ([0-9a-f]+)", error.args[0].get("info", ""))
        return code[1] if code else ""
    return None


def _query_servers[T](question: Callable[[Any], T], only: str = "") -> T:
    """Call `question` with a connection to each LDAP server in turn, and return the first result.

    `only` restricts it to the server with that URL. Raises Unavailable if all fail.
    Each attempt runs in a child process, which can be killed: libldap's timeouts cover neither the DNS lookup nor the
    TLS handshake, and a thread that hangs there would keep a processor busy for good.
    """
    if faults := setting_errors():
        raise Unavailable(faults[0])
    import ldap  # noqa: F401  once here, and not in each child

    urls = [only] if only else sorted(settings.LDAP_SERVER, key=lambda url: _failed_at.get(url, 0))
    processes = multiprocessing.get_context("fork")
    for url in urls:
        reader, writer = processes.Pipe(duplex=False)
        child = processes.Process(target=_query_in_child, args=(url, question, writer))
        with reader, writer:
            child.start()
            has_answered = reader.poll(min(TIMEOUT, TOTAL_TIMEOUT / len(urls)))
            answer: T | Unavailable = reader.recv() if has_answered else Unavailable("TIMEOUT")
        child.kill()
        child.join()
        if not isinstance(answer, Unavailable):
            return answer
        _failed_at[url], failure = monotonic(), answer
    raise failure


def _query_in_child[T](url: str, question: Callable[[Any], T], pipe: Connection) -> None:
    import ldap

    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(TOTAL_TIMEOUT)  # in case the parent is killed first
    try:
        server = ldap.initialize(url)
        for option, value in (
            (ldap.OPT_REFERRALS, 0),
            (ldap.OPT_NETWORK_TIMEOUT, CONNECT_TIMEOUT),
            (ldap.OPT_X_TLS_REQUIRE_CERT, ldap.OPT_X_TLS_DEMAND),
            (ldap.OPT_X_TLS_CACERTFILE, settings.LDAP_CA_FILE or _SYSTEM_CERTIFICATES),
            (ldap.OPT_X_TLS_NEWCTX, 0),  # must be last: it applies the TLS options above
        ):
            server.set_option(option, value)
        if url.startswith("ldap://"):
            server.start_tls_s()
        answer = question(server)
        with suppress(ldap.LDAPError):
            server.unbind_s()
        pipe.send(answer)
    except EmptyBase as error:
        pipe.send(error)
    except (ldap.LDAPError, ValueError) as error:  # ValueError: the CA file contains no certificate
        pipe.send(Unavailable(type(error).__name__))
