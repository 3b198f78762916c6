"""What arrives at a mail server: the standards, and the reminders of a deadline over the days."""

from datetime import datetime, time, timedelta
from email import message_from_bytes, policy

import pytest
from aiosmtpd.controller import Controller
from django.core.mail.utils import DNS_NAME
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import delivery
from nerima_core.organization.models import Role
from nerima_core.web.tasks import reminders
from tests.configuring import configure
from tests.disclosures.factories import received
from tests.organization.factories import person
from tests.setup.ports import free_port

pytestmark = pytest.mark.django_db(transaction=True)


class Mailbox:
    """Keeps what aiosmtpd has received."""

    def __init__(self):
        self.names, self.messages = [], []

    async def handle_EHLO(self, server, session, envelope, hostname, responses):
        self.names.append(hostname)
        session.host_name = hostname
        return responses

    async def handle_DATA(self, server, session, envelope):
        self.messages.append(message_from_bytes(envelope.original_content))
        return "250 OK"


@pytest.fixture
def server(settings):
    """With `decode_data` it offers no 8BITMIME, and refuses a byte of 8 bits."""
    options = {"server_hostname": "mihon", "decode_data": True, "enable_SMTPUTF8": False}
    controller = Controller(Mailbox(), hostname="127.0.0.1", port=free_port(), **options)
    configure(settings, "MAIL", "EMAIL_", EMAIL_HOST="127.0.0.1", EMAIL_PORT=controller.port)
    settings.DEFAULT_FROM_EMAIL = "見本 <privacy@city.example.jp>"
    controller.start()
    yield controller.handler
    controller.stop()


def read(message):
    return message_from_bytes(message.as_bytes(), policy=policy.default)


@pytest.mark.parametrize(
    ("host", "said"), [("3f2a9c1b7d10", "[127.0.0.1]"), ("10.0.0.5", "[127.0.0.1]"), ("a.example.jp", "a.example.jp")]
)
def test_the_greeting_has_a_full_name_or_an_address(server, monkeypatch, host, said):
    monkeypatch.setattr(DNS_NAME, "get_fqdn", lambda: host)
    delivery.probe("shuno@example.jp")
    delivery.deliver("shuno@example.jp", "見本", "見本", key="1")
    assert server.names == [said, said]


def test_a_mail_has_seven_bits_and_short_lines_and_says_that_it_is_automatic(server):
    subject, lines = "見本の件名" * 30, ["𠮷田 さん", ".", "長い行" * 500]
    delivery.deliver("shuno@example.jp", subject, "\n".join(lines), key="1")
    (message,) = server.messages
    sent = message.as_bytes()
    assert (sent.isascii(), max(map(len, sent.splitlines())) < 998) == (True, True)
    mail = read(message)
    assert (mail["Subject"].strip(), mail["From"].addresses[0].display_name) == (subject, "見本")
    assert (mail.get_content().split("\r\n"), mail["Auto-Submitted"]) == ([*lines, ""], "auto-generated")


def test_a_deadline_is_mailed_before_it_and_after_it_and_each_time_once(server, worker, monkeypatch):
    person(Role.OFFICE).store_as(SYSTEM, action="edit_organization", email="kokai@example.jp")
    due_on, arrived = received().due_on, []
    for days in (-9, -8, -7, -7, -6, -3, -1, 0, 1, 1, 2):
        day = due_on + timedelta(days=days)
        monkeypatch.setattr(timezone, "now", lambda day=day: timezone.make_aware(datetime.combine(day, time(2))))
        reminders.send_all(day)
        worker()
        arrived += [(days, read(message)) for message in server.messages]
        server.messages.clear()
    of_the_deadline = [(days, mail["To"]) for days, mail in arrived if format_date(due_on) in mail.get_content()]
    assert of_the_deadline == [(-7, "kokai@example.jp"), (1, "kokai@example.jp")]
