"""Classifies a mail server's error replies. Servers disagree on status codes, so the reply's text is checked too."""

import re
import smtplib

from django.utils.encoding import force_str

_TEMPORARY = range(400, 500)
_PERMANENT = 500
_ADDRESS_REFUSALS = (501, 550, 551, 552, 553)
_ADDRESS_OR_HOST = re.compile(r"[\w.+'=-]+@[\w.-]*\w|\b[a-z][\w-]*(?:\.[\w-]+)+")
# The status codes are those of RFC 3463.
_OF_SENDER = re.compile(r"(?<![\d.])5\.1\.[78]\b|sender (?:address|verif|unknown|rejected)")
_OF_RECIPIENT = re.compile(r"(?<![\d.])5\.(?:1\.(?:[1-46]|10)|2\.[12])\b")
_OF_SYSTEM_OR_POLICY = re.compile(r"(?<![\d.])5\.[37]\.\d")
_OF_THIS_MACHINE = re.compile(r"relay(?! recipient)|rcpthosts|\b(?:client|sender|helo|ehlo|spf|ip)\b|authenticat|tls")
_UNKNOWN_USER = re.compile(
    r"(?:no such|unknown|invalid) (?:local )?(?:user|recipient|mailbox)"
    r"|(?:user|recipient|mailbox|account)\W+(?:is )?(?:unknown|not found|does not exist|doesn't exist)"
)
WANTS_TLS = re.compile(r"must (?:issue|use) .*tls|(?:tls|encryption)\b.*\b(?:required|first)|requires? .*tls")
WANTS_SIGN_IN = re.compile(r"authentication (?:is )?required|not authenticated|must authenticate")
REFUSES_RELAY = re.compile(r"relay.*\b(?:denied|not (?:permitted|allowed)|prohibited)|(?:unable to|not) relay")
_PERMANENT_WORDING = re.compile(r"(?<![\d.])5\.\d\.\d|access denied|sender address rejected")
_TEMPORARY_WORDING = re.compile(r"gr[ae]y.?list|temporar|later|rate limit|too many")


def normalized_reply(reply: str) -> str:
    """Return an SMTP reply in lower case, without addresses and host names, which could contain "relay" or "sender"."""
    return _ADDRESS_OR_HOST.sub("", reply.lower())


def is_temporary(error: OSError) -> bool:
    """Return whether an SMTP error is likely to go away by itself.

    A 4xx code is not enough: servers also give one for configuration problems, so that no mail is lost meanwhile.
    """
    code, reply = reply_of(error)
    words = normalized_reply(reply)
    is_lasting = any(pattern.search(words) for pattern in (WANTS_TLS, WANTS_SIGN_IN, REFUSES_RELAY, _PERMANENT_WORDING))
    return code in _TEMPORARY and (not is_lasting or bool(_TEMPORARY_WORDING.search(words)))


def reply_of(error: OSError) -> tuple[int, str]:
    """Return an SMTP error's reply code (0 if there was no reply) and its message on one line."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        error = smtplib.SMTPResponseException(*next(iter(error.recipients.values())))
    if isinstance(error, smtplib.SMTPResponseException):
        return error.smtp_code, " ".join([str(error.smtp_code), *force_str(error.smtp_error, errors="replace").split()])
    return 0, " ".join(str(error).split()) or type(error).__name__


def blames_recipient(error: OSError, *, sender: str, recipient: str) -> bool:
    """Return whether an SMTP error permanently rejects the recipient's address, rather than the sender or this host.

    The stage does not decide it: servers may reject a sender or a relay only at RCPT, and an unknown mailbox only after
    the message.
    """
    code, reply = reply_of(error)
    is_at_recipient = isinstance(error, smtplib.SMTPRecipientsRefused)
    if code < _PERMANENT or not (is_at_recipient or isinstance(error, smtplib.SMTPDataError)):
        return False
    others_named = set(_ADDRESS_OR_HOST.findall(reply.lower())) - {recipient.lower()}
    words = normalized_reply(reply)
    if sender.lower() in others_named or _OF_SENDER.search(words):
        return False
    if _OF_RECIPIENT.search(words):
        return True
    if _OF_THIS_MACHINE.search(words):
        return False
    if _UNKNOWN_USER.search(words):
        return True
    return is_at_recipient and code in _ADDRESS_REFUSALS and not _OF_SYSTEM_OR_POLICY.search(words)
