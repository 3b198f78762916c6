"""Checks the mail server. Many servers accept any connection, and reject only the sender or the recipient."""

import smtplib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from email.utils import parseaddr
from uuid import uuid4

from django.conf import settings
from django.db import Error
from django.db.models import F

from nerima_core.notices import delivery
from nerima_core.notices.smtp_replies import REFUSES_RELAY, WANTS_SIGN_IN, WANTS_TLS, is_temporary, normalized_reply
from nerima_core.notices.tasks import SUBJECT_START
from nerima_core.organization.models import User
from nerima_core.organization.models.users import in_service
from nerima_privacy.operations.diagnosis import causes
from nerima_privacy.operations.diagnosis.findings import Finding, warning

_TEST_TEXT = "メールの設定を確認するためのテストメールです。対応は不要です。"
_SIGN_IN = "利用者名とパスワード（EMAIL_HOST_USER、EMAIL_HOST_PASSWORD）"


def check_mail(test_address: str = "") -> Iterator[Finding]:
    """Check the mail settings and server, and send a test mail if `test_address` is given.

    Without it, nothing is sent: the server is only asked whether it accepts one staff address per domain.
    """
    if not settings.MAIL_SERVER["host"]:
        message = "EMAIL_HOST が未設定のため、メールでは通知しません。必要なら、メールサーバーを設定してください。"
        yield Finding(message, is_warning=not test_address)
        return
    if fault := causes.ca_file_error("EMAIL_CA_FILE"):
        yield Finding(fault)
        return
    if settings.DEFAULT_FROM_EMAIL.endswith("@localhost"):
        yield warning("差出人が未設定のため、メールが拒否されることがあります。MAIL_FROM を設定してください。")
    try:
        if test_address:
            delivery.deliver(test_address, f"{SUBJECT_START}テストメール", _TEST_TEXT, key=uuid4().hex)
        else:
            yield from _probe_recipients()
    except delivery.Undelivered as refusal:
        yield _undelivered(refusal)
    except delivery.ServerFault as failure:
        finding = _server_fault(failure)
        # always an error, because a test mail is not retried
        yield Finding(finding.message) if test_address else finding
    except ValueError:
        yield Finding(f"MAIL_FROM の書式と、{_SIGN_IN}に全角文字がないことを確認してください。")


def _probe_recipients() -> Iterator[Finding]:
    addresses = _staff_addresses()
    if not addresses:
        with suppress(delivery.Undelivered):  # the sender's address need not have a mailbox
            delivery.probe(parseaddr(settings.DEFAULT_FROM_EMAIL)[1])
        yield warning("職員のメールアドレスがないため、宛先は未確認です。doctor --test-mail 宛先 で確認してください。")
    for address in addresses:
        try:
            delivery.probe(address)
        except delivery.ServerUnavailable:
            raise  # more rejected sign-ins could lock the account
        except delivery.ServerFault as failure:
            finding = _server_fault(failure)
            yield replace(finding, message=f"{address}：{finding.message}")
        except delivery.Undelivered as refusal:
            yield _undelivered(refusal)


def _staff_addresses() -> list[str]:
    """Return one staff email address per domain: that of the latest user to sign in, which is least
    likely to be stale.
    """
    users = User.objects.filter(in_service()).exclude(email="").order_by(F("last_login").asc(nulls_first=True), "pk")
    try:
        by_domain = {address.rpartition("@")[2].lower(): address for address in users.values_list("email", flat=True)}
    except Error:  # the database checks report this
        return []
    return list(by_domain.values())


def _undelivered(refusal: delivery.Undelivered) -> Finding:
    return Finding(f"配達を確認できません（{refusal}）。メールアドレスと、メールサーバーのログを確認してください。")


def _server_fault(failure: delivery.ServerFault) -> Finding:
    server = f"{settings.MAIL_SERVER['host']}:{settings.MAIL_SERVER['port']}"
    error = failure.__cause__
    if isinstance(error, OSError) and is_temporary(error):
        return warning(
            f"メールサーバー（{server}）が、一時的に受付を拒否しています（{failure}）。お知らせのメールは、自動で再送します。"
            "時間をおいて再確認し、続く場合は、この応答をメールサーバーの管理者に伝えてください。"
        )
    return Finding(f"メールサーバー（{server}）に送信できません（{failure}）。{_remedy(failure)}")


def _remedy(failure: delivery.ServerFault) -> str:
    error = failure.__cause__
    reply = normalized_reply(str(failure))
    if isinstance(error, OSError) and not isinstance(error, smtplib.SMTPException):
        return causes.connection_cause(error, server="EMAIL_HOST、EMAIL_PORT", authority="EMAIL_CA_FILE")
    if error and isinstance(error.__context__, TimeoutError):
        return (
            f"{settings.MAIL_SERVER['timeout']}秒以内に応答がありません。EMAIL_PORT と EMAIL_USE_SSL を確認し、"
            "応答の遅いサーバーでは EMAIL_TIMEOUT を延ばしてください。"
        )
    if remedy := _tls_remedy(reply):
        return remedy
    if isinstance(error, smtplib.SMTPAuthenticationError) or reply.startswith("530") or WANTS_SIGN_IN.search(reply):
        return f"認証されていません。{_SIGN_IN}を確認してください。"
    if (isinstance(error, smtplib.SMTPSenderRefused) or "sender" in reply) and not REFUSES_RELAY.search(reply):
        return "差出人が拒否されました。MAIL_FROM を確認してください。"
    if isinstance(failure, delivery.ServerUnavailable):
        return f"EMAIL_PORT、EMAIL_USE_TLS、EMAIL_USE_SSL と{_SIGN_IN}が、接続先に合うか確認してください。"
    return f"{_SIGN_IN}と、このサーバーからの送信や中継が許可されているかを、メールサーバーの管理者に確認してください。"


def _tls_remedy(reply: str) -> str:
    is_encrypted = settings.MAIL_SERVER["use_tls"] or settings.MAIL_SERVER["use_ssl"]
    is_about_tls = "starttls" in reply or WANTS_TLS.search(reply)
    if not is_encrypted and (is_about_tls or settings.MAIL_SERVER["password"]):
        return "通信を暗号化しない設定です。EMAIL_USE_TLS=true を設定してください。"
    if is_about_tls and settings.MAIL_SERVER["password"]:
        return (
            "パスワードは、暗号化した通信でのみ送信します。メールサーバーの STARTTLS を有効にするか、"
            "TLS のポート（587 または 465）を EMAIL_PORT に指定してください。どちらもできないときは、"
            "このサーバーからの認証なしの送信を許可してもらい、EMAIL_HOST_PASSWORD を削除してください。"
        )
    return ""
