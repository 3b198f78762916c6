"""Explains why an LDAP server is unavailable.

libldap reports SERVER_DOWN for nearly everything, so this module connects again from Python to find the cause.
"""

import socket
import ssl
from urllib.parse import urlsplit

from django.conf import settings

from nerima_core.signin.ldap import directory
from nerima_privacy.operations.diagnosis.causes import connection_cause

_PORTS = {"ldap": 389, "ldaps": 636}
_START_TLS = bytes.fromhex("301d02010177188016") + b"1.3.6.1.4.1.1466.20037"  # the StartTLS request, RFC 4511, 4.14.1
_NO_BASE = "LDAP_BASE_DN の場所が、このディレクトリーにありません。値を確認してください。"
_REFUSALS = {
    "INVALID_CREDENTIALS": (
        "接続用のアカウントが拒否されました。LDAP_BIND_DN、LDAP_BIND_PASSWORD と、その期限やロックを確認してください。"
    ),
    "INVALID_DN_SYNTAX": "LDAP_BASE_DN または LDAP_BIND_DN の書式に誤りがあります。DC=example,DC=jp の形で指定します。",
    "NO_SUCH_OBJECT": _NO_BASE,
    "REFERRAL": _NO_BASE,
}


def cause_of(url: str, failure: directory.Unavailable) -> str:
    if str(failure) in _REFUSALS:
        return _REFUSALS[str(failure)]
    try:
        _try_tls_handshake(url)
    except OSError as error:
        return connection_cause(error, server="LDAP_SERVER", authority="LDAP_CA_FILE")
    except ValueError:
        return "LDAP_SERVER は、ldaps://ホスト名 または ldaps://ホスト名:ポート番号 の形で指定してください。"
    return f"TLS では接続できますが、検索に失敗しました（{failure}）。LDAP_SERVER と、接続先のログを確認してください。"


def _try_tls_handshake(url: str) -> None:
    parts = urlsplit(url)
    if not parts.hostname:
        raise ValueError(url)
    context = ssl.create_default_context(cafile=settings.LDAP_CA_FILE or None)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # libldap is not strict either
    address = (parts.hostname, parts.port or _PORTS[parts.scheme])
    with socket.create_connection(address, timeout=directory.CONNECT_TIMEOUT) as connection:
        if parts.scheme == "ldap":
            connection.sendall(_START_TLS)
            connection.recv(4096)
        context.wrap_socket(connection, server_hostname=parts.hostname).close()
