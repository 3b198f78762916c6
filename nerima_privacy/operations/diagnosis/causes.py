"""Explains why a connection to another machine fails, and how to fix it."""

import socket
import ssl
from pathlib import Path

from django.conf import settings

from nerima_privacy.operations.diagnosis.findings import first_line

# These are OpenSSL's X509_V_ERR codes.
_OUT_OF_DATE = (9, 10)
_UNKNOWN_AUTHORITY = (2, 7, 18, 19, 20, 21)
_OTHER_NAME = (62, 64)
# OpenSSL's message in the strict mode that Python 3.13 enabled -> what the certificate lacks.
_STRICT = {
    "CA cert does not include key usage": "認証局の証明書に鍵用途（keyUsage の keyCertSign）がない",
    "Basic Constraints of CA cert not marked critical": "認証局の証明書の basicConstraints が critical でない",
    "Missing Subject Key Identifier": "認証局の証明書に鍵識別子（subjectKeyIdentifier）がない",
    "Missing Authority Key Identifier": "証明書に認証局の鍵識別子（authorityKeyIdentifier）がない",
}


def strict_remedy(error: OSError, usual: str) -> str:
    """Return advice to have the certificate reissued if `error` comes from strict TLS verification, otherwise `usual`.

    Browsers accept such a certificate but Python does not, and no setting changes that.
    """
    for said, lack in _STRICT.items():
        if said in str(error):
            return (
                f"{lack}ため、Python 3.13 以降は接続を拒否します。認証局の管理者に、証明書の再発行を依頼してください。"
            )
    return usual


def ca_file_error(variable: str) -> str:
    """Return why the CA certificate file in the setting `variable` is unusable, or "" if it is usable or unset."""
    path = getattr(settings, variable)
    if not path:
        return ""
    try:
        ssl.create_default_context(cafile=path)
    except ssl.SSLError:
        if _is_der(Path(path)):
            conversion = f"openssl x509 -inform DER -in {path} -out ca.pem"
            return f"{variable} が DER 形式です。{conversion} で PEM 形式に変換し、そのファイルを指定してください。"
        return f"{variable}（{path}）に証明書がありません。認証局の証明書（PEM）を指定してください。"
    except OSError:
        return f"{variable}（{path}）を読めません。場所と、サービスの利用者が読める権限かを確認してください。"
    return ""


def _is_der(path: Path) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=path.read_bytes())
    except ssl.SSLError, ValueError:
        return False
    return True


def connection_cause(error: OSError, *, server: str, authority: str) -> str:
    """Return the cause of a network or TLS error, with advice for the operator.

    `server` and `authority` are the names of the settings for the host and the CA file, for use in the message.
    """
    match error:
        case ssl.SSLCertVerificationError():
            return _certificate_cause(error, server, authority)
        case socket.gaierror():
            return f"ホスト名の名前解決ができません。{server} と DNS を確認してください。"
        case ConnectionRefusedError():
            return f"ポートが閉じています。接続先のサービスの起動と、{server} を確認してください。"
        case TimeoutError():
            return f"応答がありません。ファイアウォールと、{server} を確認してください。"
        case ssl.SSLError() | ConnectionResetError():
            return (
                f"TLS で通信できません。ポートと暗号化の方式の組合せ（{server}）と、接続先の証明書を確認してください。"
            )
        case _:
            return f"通信できません（{first_line(error)}）。ネットワークと、{server} を確認してください。"


def _certificate_cause(error: ssl.SSLCertVerificationError, server: str, authority: str) -> str:
    if error.verify_code in _OTHER_NAME:
        return f"証明書の名前が、接続先のホスト名と一致しません。証明書にある名前で接続してください（{server}）。"
    if error.verify_code in _OUT_OF_DATE:
        return "証明書が有効期間外です。接続先と認証局の証明書の期限と、このサーバーの時計を確認してください。"
    if error.verify_code in _UNKNOWN_AUTHORITY:
        return (
            f"証明書を発行した認証局を信頼できません。その証明書（中間認証局を含む）を {authority} に指定してください。"
        )
    return strict_remedy(error, f"証明書を確認できません（{error.verify_message}）。接続先の管理者に連絡してください。")
