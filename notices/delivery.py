"""Delivery of one mail (メールの送信), and whose fault a failure is: the recipient's or the server's."""

import re
import smtplib
from contextlib import suppress
from email.utils import parseaddr

from django.conf import settings
from django.core import mail
from django.core.mail.backends import smtp
from django.utils.encoding import force_str

# Seconds for the reply to a complete message: a server may scan it first. The worker does nothing else meanwhile.
ACKNOWLEDGEMENT_TIMEOUT = 60
_ACCEPTED, _SEND_THE_MESSAGE, _PERMANENT = 250, 354, 500  # reply codes
_REFUSALS, _ADDRESS_REFUSALS = range(400, 600), (501, 550, 551, 552, 553)
# Status codes of RFC 3463: the recipient's address or mailbox; the mail system, its policy, or the sender's address.
_OF_RECIPIENT = re.compile(r"(?<![\d.])5\.(?:1\.(?:[1-46]|10)|2\.[12])\b")
# A server without status codes has only words to say that it does not relay for this machine.
_OF_SERVER = re.compile(r"(?<![\d.])5\.(?:[37]\.\d|1\.[78]\b)|relay", re.IGNORECASE)


class Undelivered(Exception):
    """A final failure. Its text is one line, "address reason", which `notices.queue` reads from the traceback."""


class ServerFault(OSError):
    """The server did not take the mail, and may later. Its text is one line without the recipient, read likewise."""


class ServerUnavailable(ServerFault):
    """It failed before it knew of the mail, so any other mail would fail too."""


class _Unacknowledged(Exception):
    """The server has the whole message and did not say what became of it: another attempt could be another copy."""


class _Connection(smtplib.SMTP):
    _code = 0  # of the last reply

    def getreply(self) -> tuple[int, bytes]:
        is_acknowledgement, self._code = self._code == _SEND_THE_MESSAGE, 0
        if self.sock:
            self.sock.settimeout(ACKNOWLEDGEMENT_TIMEOUT if is_acknowledgement else settings.EMAIL_TIMEOUT)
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


class _Backend(smtp.EmailBackend):
    @property
    def connection_class(self) -> type[smtplib.SMTP]:
        return _TlsConnection if self.use_ssl else _Connection


def deliver(address: str, subject: str, text: str, *, key: str) -> None:
    """`key` makes the Message-ID, by which a server knows a repeated mail. Raises Undelivered, and OSError to retry."""
    backend, domain = mail.get_connection(), _sender().rpartition("@")[2]
    message = mail.EmailMessage(subject, text, to=[address], headers={"Message-ID": f"<{key}@{domain}>"})
    if type(backend) is smtp.EmailBackend:
        _send(_Backend(), message, address)
    else:
        backend.send_messages([message])


def _send(backend: _Backend, message: mail.EmailMessage, address: str) -> None:
    fault: type[ServerFault] = ServerUnavailable
    try:
        backend.open()
        fault = ServerFault
        backend.send_messages([message])
    except _Unacknowledged as error:
        raise Undelivered(f"{address} 送信後に応答がなく、届いたかどうか不明。原因はメールサーバー側") from error
    except OSError as error:  # smtplib's errors are of this class
        code, words = _reply_of(error)
        if _blames_recipient(error, code, words):
            raise Undelivered(f"{address} {words[:200]}") from error
        raise fault(re.sub(re.escape(address), "宛先", words, flags=re.IGNORECASE)[:200]) from error
    finally:
        with suppress(OSError):  # a failed QUIT changes nothing of what became of the mail
            backend.close()


def _sender() -> str:
    return parseaddr(settings.DEFAULT_FROM_EMAIL)[1]


def _reply_of(error: OSError) -> tuple[int, str]:
    """The reply's code, or 0 without a reply; and all that is known, on one line."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        error = smtplib.SMTPResponseException(*next(iter(error.recipients.values())))
    if isinstance(error, smtplib.SMTPResponseException):
        return error.smtp_code, " ".join([str(error.smtp_code), *force_str(error.smtp_error, errors="replace").split()])
    return 0, " ".join(str(error).split()) or type(error).__name__


def _blames_recipient(error: OSError, code: int, words: str) -> bool:
    """Servers also refuse a sender or a relay only at RCPT, and some an unknown mailbox only after the message."""
    is_at_recipient = isinstance(error, smtplib.SMTPRecipientsRefused)
    if code < _PERMANENT or not (is_at_recipient or isinstance(error, smtplib.SMTPDataError)):
        return False
    if f"<{_sender()}>" in words:
        return False
    is_bare_refusal = is_at_recipient and code in _ADDRESS_REFUSALS and not _OF_SERVER.search(words)
    return is_bare_refusal or bool(_OF_RECIPIENT.search(words))
