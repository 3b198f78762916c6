"""Sends one mail, and classifies a failure as the recipient's fault or the server's."""

import re
import smtplib
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from email.message import EmailMessage
from email.policy import SMTP, Policy
from email.utils import parseaddr
from typing import cast

from django.conf import settings
from django.core import mail
from django.core.mail.backends import smtp

from nerima_core.notices.smtp_replies import blames_recipient, reply_of

# Seconds for the reply to a complete message: a server may scan it first. The worker does nothing else meanwhile.
ACKNOWLEDGEMENT_TIMEOUT = 60
_ACCEPTED = 250  # reply codes
_FORWARDED = 251
_SEND_THE_MESSAGE = 354
_REFUSALS = range(400, 600)
_FULL_NAME = re.compile(r"(?:[a-z0-9-]+\.)+[a-z][a-z0-9-]*", re.IGNORECASE)


class Undelivered(Exception):
    """Raised for a mail failure that must not be retried.

    Its message is one line, "address reason", which `notices.queue` reads from the traceback.
    """


class ServerFault(OSError):
    """Raised when the server did not accept a mail but may on a retry.

    Its message is one line without the recipient, which `notices.queue` reads from the traceback.
    """


class ServerUnavailable(ServerFault):
    """Raised when the connection to the mail server cannot be opened, so that any other mail would fail too."""


class _Unacknowledged(Exception):
    """Raised when the server got the whole message but neither accepted nor rejected it.

    A retry could send it twice.
    """


class _Connection(smtplib.SMTP):
    _code = 0  # of the last reply

    def ehlo_or_helo_if_needed(self) -> None:
        """Greet the server, with this host's IP address if it has no fully qualified name (RFC 5321, 4.1.4)."""
        if self.sock and not _FULL_NAME.fullmatch(self.local_hostname):
            address = self.sock.getsockname()[0]
            self.local_hostname = f"[IPv6:{address}]" if ":" in address else f"[{address}]"
        super().ehlo_or_helo_if_needed()

    def getreply(self) -> tuple[int, bytes]:
        is_acknowledgement, self._code = self._code == _SEND_THE_MESSAGE, 0
        if self.sock:
            least = ACKNOWLEDGEMENT_TIMEOUT if is_acknowledgement else 0
            self.sock.settimeout(max(least, settings.MAIL_SERVER["timeout"]))
        try:
            self._code, text = super().getreply()
        except OSError as error:
            if is_acknowledgement:
                raise _Unacknowledged from error
            raise
        if is_acknowledgement and self._code != _ACCEPTED and self._code not in _REFUSALS:
            raise _Unacknowledged
        return self._code, text


class _TlsConnection(_Connection, smtplib.SMTP_SSL):
    pass


class _SevenBitMessage(mail.EmailMessage):
    """An EmailMessage encoded in 7 bits, because not every server accepts 8-bit data (RFC 6152)."""

    def message(self, *, policy: Policy[EmailMessage] = SMTP) -> EmailMessage:  # type: ignore[override]
        return super().message(policy=policy.clone(cte_type="7bit"))


class SmtpBackend(smtp.EmailBackend):
    """The SMTP email backend that is used when a mail server is configured."""

    @property
    def connection_class(self) -> type[smtplib.SMTP]:
        return _TlsConnection if self.use_ssl else _Connection

    @property
    def ssl_context(self) -> ssl.SSLContext:
        return ssl.create_default_context(cafile=settings.EMAIL_CA_FILE or None)


def deliver(address: str, subject: str, text: str, *, key: str) -> None:
    """Send one mail. Raises Undelivered for a final failure, and OSError for one that should be retried.

    `key` forms the Message-ID, by which a server can recognise a repeated mail.
    """
    backend = mail.mailers.default
    domain = _sender().rpartition("@")[2]
    # suppresses out-of-office replies (RFC 3834)
    headers = {"Message-ID": f"<{key}@{domain}>", "Auto-Submitted": "auto-generated"}
    if isinstance(backend, SmtpBackend):
        with _session(address) as server:
            server.send_messages([_SevenBitMessage(subject, text, to=[address], headers=headers)])
    else:
        backend.send_messages([mail.EmailMessage(subject, text, to=[address], headers=headers)])


def probe(address: str) -> None:
    """Check that the SMTP server accepts the sender and this recipient, without sending a message.

    Raises Undelivered or OSError, as `deliver` does.
    """
    with _session(address) as server:
        connection = cast("smtplib.SMTP", server.connection)
        connection.ehlo_or_helo_if_needed()
        code, reply = connection.mail(server.prep_address(settings.DEFAULT_FROM_EMAIL))
        if code != _ACCEPTED:
            raise smtplib.SMTPSenderRefused(code, reply, _sender())
        code, reply = connection.rcpt(server.prep_address(address))
        if code not in (_ACCEPTED, _FORWARDED):
            raise smtplib.SMTPRecipientsRefused({address: (code, reply)})


@contextmanager
def _session(address: str) -> Iterator[SmtpBackend]:
    backend = cast("SmtpBackend", mail.mailers.default)
    if backend.password and not (backend.use_tls or backend.use_ssl):
        raise ServerUnavailable("EMAIL_USE_TLS=false のため、パスワードを送信していません")
    fault: type[ServerFault] = ServerUnavailable
    try:
        backend.open()
        fault = ServerFault
        yield backend
    except _Unacknowledged as error:
        raise Undelivered(f"{address} 送信後に応答がなく、届いたかどうか不明。原因はメールサーバー側") from error
    except OSError as error:  # smtplib's errors are of this class
        _, words = reply_of(error)
        if blames_recipient(error, sender=_sender(), recipient=address):
            raise Undelivered(f"{address} {words[:200]}") from error
        raise fault(re.sub(re.escape(address), "宛先", words, flags=re.IGNORECASE)[:200]) from error
    finally:
        with suppress(OSError):  # a failed QUIT does not affect whether the mail was sent
            backend.close()


def _sender() -> str:
    return parseaddr(settings.DEFAULT_FROM_EMAIL)[1]
