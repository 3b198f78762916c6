"""Mail through a server on loopback that refuses, is slow, or speaks TLS from the first byte."""

import ssl
from contextlib import suppress
from datetime import timedelta
from email import message_from_bytes
from socketserver import StreamRequestHandler, ThreadingTCPServer
from threading import Thread
from time import sleep

import pytest
from django.core.management import CommandError, call_command
from django.db.models import F
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import delivery, queue
from nerima_core.notices.services import tell
from nerima_core.organization.models import Role
from nerima_privacy.operations.diagnosis.mail import check_mail
from nerima_privacy.operations.diagnosis.report import post_upgrade_problems
from tests.configuring import configure
from tests.notices.test_notices import mailed
from tests.organization.factories import person
from tests.signin.slapd import certificate

__all__ = ["mailed"]
pytestmark = pytest.mark.django_db(transaction=True)
HANG_UP = "hang up"
USUAL = {"greeting": "220 mihon", "EHLO": "250-mihon\r\n250 AUTH PLAIN", "AUTH": "235 ok", "DATA": "354 go on"}


class Session(StreamRequestHandler):
    """Replies by `server.replies`: by command, "greeting", and "." for a whole message. None: no reply."""

    def handle(self):
        with suppress(OSError):
            self.reply("greeting")
            while line := self.rfile.readline():
                command = line[:4].decode().upper()
                self.server.commands.append(command)
                if command == "STAR":
                    self.start_tls()
                elif self.reply(command) == USUAL["DATA"]:
                    self.server.messages.append(message_from_bytes(b"".join(iter(self.rfile.readline, b".\r\n"))))
                    sleep(self.server.delay)
                    self.reply(".")

    def start_tls(self):
        self.wfile.write(b"220 go on\r\n")
        self.request = self.server.tls.wrap_socket(self.request, server_side=True)
        self.setup()

    def reply(self, stage):
        text = (USUAL | self.server.replies).get(stage, "250 ok")
        if self.server.tls and text == USUAL["EHLO"]:
            text = "250-mihon\r\n250-STARTTLS\r\n250 AUTH PLAIN"
        if text == HANG_UP:
            raise ConnectionAbortedError
        if text:
            self.wfile.write(f"{text}\r\n".encode())
        return text


@pytest.fixture
def server(settings):
    with ThreadingTCPServer(("127.0.0.1", 0), Session) as smtp:
        smtp.replies, smtp.commands, smtp.messages, smtp.delay = {}, [], [], 0
        smtp.tls = None
        configure(settings, "MAIL", "EMAIL_", EMAIL_HOST="127.0.0.1", EMAIL_PORT=smtp.server_address[1])
        settings.WATCH_OPERATION, settings.DEFAULT_FROM_EMAIL = False, "見本 <privacy@city.example.jp>"
        Thread(target=smtp.serve_forever, args=[0.01]).start()
        yield smtp
        smtp.shutdown()


@pytest.fixture
def authority(server, tmp_path):
    """Has the server offer STARTTLS, and gives the file of its certificate."""
    path = certificate(tmp_path, "server")
    server.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.tls.load_cert_chain(path, tmp_path / "server.key")
    return path


def use_password(settings, **variables):
    place = {"EMAIL_HOST": settings.MAIL_SERVER["host"], "EMAIL_PORT": settings.MAIL_SERVER["port"]}
    configure(settings, "MAIL", "EMAIL_", EMAIL_HOST_USER="mihon", EMAIL_HOST_PASSWORD="mihon", **place, **variables)


@pytest.fixture
def signed_in(authority, settings):
    use_password(settings, EMAIL_CA_FILE=authority)


@pytest.fixture
def twice(worker):
    """The worker, and again when every pause is over."""

    def work():
        worker()
        due_again()
        worker()

    return work


@pytest.fixture
def state(settings, sign_in):
    """The text of 稼働状況."""

    def read():
        settings.WATCH_OPERATION = True
        page = sign_in(person(Role.ADMIN)).get(reverse("system_state")).text
        settings.WATCH_OPERATION = False
        return page

    return read


@pytest.mark.parametrize("command", ["RCPT", "."])
def test_a_permanent_refusal_is_tried_once_and_its_address_is_named(command, server, mailed, twice, state):
    server.replies[command] = "550-5.1.1 User\r\n550 unknown"
    tell(mailed, "お知らせ。")
    twice()
    assert server.commands.count("MAIL") == 1
    page = state()
    assert "shuno@example.jp（550 5.1.1 User unknown）" in page
    assert "自動で再送します" not in page


def test_an_unknown_user_is_not_retried_under_any_permanent_code(server):
    for reply in [
        "554 no such user",
        "553 5.3.0 No such user",
        "553 5.3.0 <client@relay.example.jp>... User unknown",
        "550 5.7.1 Mailbox does not exist",
        "550 User unknown in relay recipient table",
    ]:
        for stage in ("RCPT", "."):
            server.replies = {stage: reply}
            with pytest.raises(delivery.Undelivered):
                delivery.deliver("client@relay.example.jp", "見本", "見本", key="1")


def test_doctor_goes_as_far_as_the_recipient_names_the_cause_and_sends_nothing(server, mailed):
    for stage, reply, remedy in [
        ("MAIL", "530 5.7.0 Must issue a STARTTLS command first", "EMAIL_USE_TLS=true"),
        ("RCPT", "530 Authentication required", "EMAIL_HOST_USER"),
        ("RCPT", "554 5.7.1 Relay access denied", "中継"),
        ("MAIL", "451 5.7.3 STARTTLS is required", "EMAIL_USE_TLS=true"),
        ("RCPT", "450 4.7.1 Session encryption is required", "EMAIL_USE_TLS=true"),
        ("RCPT", "454 4.7.1 Relay access denied", "中継"),
        ("MAIL", "451 Relaying not allowed", "中継"),
        ("MAIL", "454 4.7.0 Authentication required", "認証されていません"),
        ("RCPT", "450 4.1.8 Sender address rejected: Domain not found", "MAIL_FROM"),
        ("MAIL", "550 no", "MAIL_FROM"),
        ("RCPT", "554 no such user", "shuno@example.jp"),
    ]:
        server.replies = {stage: reply}
        (finding,) = check_mail()
        assert (reply in finding.message, remedy in finding.message, finding.is_warning) == (True, True, False)
    server.replies = {}
    assert (list(check_mail()), server.messages) == ([], [])


def test_doctor_calls_a_4xx_reply_temporary_unless_it_names_a_setting(server, mailed):
    for stage, reply in [
        ("MAIL", "451 4.7.1 Sender greylisted"),
        ("RCPT", "450 4.2.0 Sender address rejected: Greylisted"),
        ("RCPT", "450 4.7.1 Relaying temporarily denied"),
        ("MAIL", "454 4.7.0 TLS not available due to local problem"),
        ("RCPT", "452 4.3.1 relay.example.jp: message rejected, insufficient storage"),
    ]:
        server.replies = {stage: reply}
        (finding,) = check_mail()
        assert ("一時的" in finding.message, "MAIL_FROM" in finding.message, finding.is_warning) == (True, False, True)
    (finding,) = check_mail("mihon@example.jp")
    assert ("一時的" in finding.message, finding.is_warning) == (True, False)


def test_the_timeout_is_a_setting(settings):
    assert settings.MAIL_SERVER["timeout"] == 60
    configure(settings, "MAIL", EMAIL_TIMEOUT=120)
    assert settings.MAIL_SERVER["timeout"] == 120


def test_doctor_gives_no_all_clear_without_an_address_to_try(server):
    (finding,) = check_mail()
    assert ("--test-mail" in finding.message, finding.is_warning) == (True, True)


def test_doctor_offers_a_test_mail_and_says_what_became_of_it(server, mailed, capsys):
    def doctor(*arguments):
        with suppress(SystemExit):  # no worker runs
            call_command("doctor", *arguments)
        return capsys.readouterr().out

    assert "--test-mail" in doctor()
    assert "受信箱" in doctor("--test-mail", "sato@example.jp")
    assert [message["To"] for message in server.messages] == ["sato@example.jp"]
    server.replies["."] = "554 5.7.1 Message refused"
    said = doctor("--test-mail", "sato@example.jp")
    assert ("［異常］メール" in said, "受信箱" in said) == (True, False)
    with pytest.raises(CommandError, match="メールアドレス"):
        doctor("--test-mail", "sato")


SERVER_FAULTS = [
    {"greeting": "554 No SMTP service here"},
    {"greeting": "421 Too busy"},
    {"EHLO": "550 Access denied", "HELO": "550 Access denied"},
    {"AUTH": "535 5.7.8 Password expired"},
    {"MAIL": "530 5.7.0 Must issue a STARTTLS command first"},
    {"MAIL": "550 5.1.1 Sender unknown"},
    {"RCPT": "554 5.7.1 <shuno@example.jp>: Relay access denied"},
    {"RCPT": "550 relay not permitted"},
    {"RCPT": "553 sorry, not in my list of allowed rcpthosts (#5.7.1)"},
    {"RCPT": "550 5.1.0 <privacy@city.example.jp>: Sender address rejected"},
    {"RCPT": "550 Sender verify failed: no such user"},
    {"RCPT": "553 5.3.0 privacy@city.example.jp... No such user"},
    {"RCPT": "550 Client host rejected"},
    {"RCPT": "554 5.7.1 <shuno@example.jp>: Recipient address rejected: Access denied"},
    {"RCPT": "450 no such user"},
    {"RCPT": "530 Authentication required"},
    {"RCPT": "450 4.2.0 <shuno@example.jp>: Greylisted"},
    {"DATA": "554 Transaction failed"},
    {".": "554 5.7.1 Message refused"},
    {".": "552 5.3.4 Message too big"},
    *({stage: HANG_UP} for stage in ("greeting", "EHLO", "AUTH", "MAIL", "RCPT", "DATA")),
]


def due_again():
    DBTaskResult.objects.filter(task_path__contains=".send_").update(run_after=timezone.now())


def test_a_fault_of_the_server_at_any_stage_blames_no_recipient_and_the_mail_follows(server, mailed, worker, signed_in):
    for replies in SERVER_FAULTS:
        server.replies = replies
        tell(mailed, "お知らせ。")
        worker()
        found, reply = queue.backlog(timezone.now()), next(iter(replies.values()))
        assert (found.mails, found.undelivered) == (1, {}), replies
        assert found.server_fault.startswith("Connection" if reply == HANG_UP else reply[:3]), replies
        assert "shuno" not in found.server_fault
        server.replies, server.messages = {}, []
        due_again()
        worker()
        assert (len(server.messages), queue.backlog(timezone.now()).mails) == (1, 0), replies


def test_a_server_without_the_starttls_that_is_asked_for_is_at_fault(server, mailed, worker, settings):
    settings.MAIL_SERVER["use_tls"] = True
    tell(mailed, "お知らせ。")
    worker()
    assert ("STARTTLS" in queue.backlog(timezone.now()).server_fault, server.messages) == (True, [])


@pytest.mark.postgresql_sweep
def test_mails_outlast_an_expired_password_with_one_sign_in_an_hour(server, mailed, worker, state, settings, signed_in):
    server.replies["AUTH"], mails = (
        "535 5.7.8 Password expired",
        DBTaskResult.objects.filter(task_path__contains="send"),
    )
    for _ in range(3):
        tell(mailed, "お知らせ。")
    worker()
    for _ in range(24):
        due_again()
        worker()
    assert server.commands.count("AUTH") == 3 + 24
    assert not mails.filter(run_after__gt=timezone.now() + timedelta(hours=1)).exists()
    page = state()
    assert (
        f"メールサーバー（127.0.0.1:{settings.MAIL_SERVER['port']}）に送信できません（535 5.7.8 Password expired）"
        in page
    )
    assert "shuno@example.jp" not in page
    server.replies.clear()
    due_again()
    worker()
    assert (len(server.messages), "送信できていないメール" in state()) == (3, False)


def test_a_fault_of_the_server_is_not_retried_for_ever_and_stays_named(server, mailed, worker):
    server.replies["greeting"] = "554 No SMTP service here"
    tell(mailed, "お知らせ。")
    DBTaskResult.objects.update(enqueued_at=F("enqueued_at") - queue.SERVER_PATIENCE)
    worker()
    assert DBTaskResult.objects.get(task_path__endswith="send_notice").status == "FAILED"
    assert queue.backlog(timezone.now()).server_fault == "554 No SMTP service here"


def test_nothing_after_the_final_dot_but_a_refusal_sends_a_second_copy(server, mailed, twice):
    for stage, reply in [(".", HANG_UP), (".", "???"), ("QUIT", HANG_UP), ("QUIT", "554 no"), ("QUIT", "2" * 9000)]:
        server.replies, server.messages = {stage: reply}, []
        tell(mailed, "お知らせ。")
        twice()
        assert (len(server.messages), bool(queue.backlog(timezone.now()).undelivered)) == (1, stage == "."), reply


@pytest.mark.both_engines
def test_a_refusal_is_named_until_a_mail_reaches_that_address_or_it_is_corrected(server, mailed, worker):
    def refused_after(user, reply):
        server.replies["RCPT"] = reply
        tell(user, "お知らせ。")
        worker()
        return list(queue.backlog(timezone.now()).undelivered)

    other = person(Role.ADMIN)
    other.email = "kanri@example.jp"
    other.save_as(SYSTEM, action="edit_organization")
    assert refused_after(mailed, "550 no") == refused_after(other, "250 ok") == ["shuno@example.jp"]
    assert refused_after(mailed, "250 ok") == []
    assert refused_after(mailed, "550 no") == ["shuno@example.jp"]
    mailed.email = "shuno2@example.jp"
    mailed.save_as(SYSTEM, action="edit_organization")
    assert queue.backlog(timezone.now()).undelivered == {}


def test_a_mail_that_is_put_off_comes_again_under_the_same_message_id(server, mailed, twice):
    server.replies["."] = "451 later"
    tell(mailed, "お知らせ。")
    tell(mailed, "お知らせ。")
    twice()
    ids = [message["Message-ID"] for message in server.messages]
    assert (len(ids), len(set(ids)), ids[0].endswith("@city.example.jp>")) == (4, 2, True)


def test_a_slow_server_is_waited_for_and_a_silent_one_gets_no_second_copy(
    server, mailed, twice, state, settings, monkeypatch
):
    settings.MAIL_SERVER["timeout"], server.delay = 1, 1.2
    tell(mailed, "お知らせ。")
    twice()
    assert (len(server.messages), "shuno@example.jp" in state()) == (1, False)
    monkeypatch.setattr(delivery, "ACKNOWLEDGEMENT_TIMEOUT", 0.1)
    server.delay = 2
    server.replies["."], server.delay = None, 0
    tell(mailed, "お知らせ。")
    twice()
    assert (len(server.messages), "shuno@example.jp（送信後に応答がなく" in state()) == (2, True)


def test_a_server_that_is_silent_before_it_has_the_message_is_tried_again(server, mailed, twice, settings):
    settings.MAIL_SERVER["timeout"], server.replies["RCPT"] = 0.3, None
    tell(mailed, "お知らせ。")
    twice()
    assert DBTaskResult.objects.get(task_path__endswith="send_notice").status == "READY"


def test_port_465_speaks_tls_from_the_first_byte(server, mailed, worker, settings, tmp_path, monkeypatch):
    authority, context = certificate(tmp_path, "server"), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authority, tmp_path / "server.key")
    plain = server.get_request
    server.get_request = lambda: (context.wrap_socket((accepted := plain())[0], server_side=True), accepted[1])
    configure(settings, "MAIL", "EMAIL_", EMAIL_HOST="127.0.0.1", EMAIL_PORT=465, EMAIL_USE_TLS="true")
    settings.MAIL_SERVER["port"] = server.server_address[1]
    assert "EMAIL_CA_FILE" in next(check_mail()).message
    with monkeypatch.context() as system:
        system.setenv("SSL_CERT_FILE", authority)
        assert list(check_mail()) == []
    configure(settings, "EMAIL_CA_FILE", EMAIL_CA_FILE=tmp_path / "missing.pem")
    assert "読めません" in next(check_mail()).message
    configure(settings, "EMAIL_CA_FILE", EMAIL_CA_FILE=authority)
    assert list(check_mail()) == []
    tell(mailed, "お知らせ。")
    worker()
    assert [message["To"] for message in server.messages] == ["shuno@example.jp"]


def test_with_a_password_starttls_comes_first_unasked(server, authority, mailed, worker, settings, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", authority)
    use_password(settings)
    tell(mailed, "お知らせ。")
    worker()
    assert (server.commands[:4], len(server.messages)) == (["EHLO", "STAR", "EHLO", "AUTH"], 1)


def test_an_authority_alone_asks_for_starttls_too(server, authority, mailed, settings):
    configure(
        settings,
        "MAIL",
        "EMAIL_",
        EMAIL_HOST="127.0.0.1",
        EMAIL_PORT=settings.MAIL_SERVER["port"],
        EMAIL_CA_FILE=authority,
    )
    assert (list(check_mail()), server.commands[:2]) == ([], ["EHLO", "STAR"])


@pytest.mark.parametrize(
    ("offers_tls", "variables", "remedy"),
    [
        (False, {}, "EMAIL_HOST_PASSWORD を削除"),
        (True, {}, "EMAIL_CA_FILE"),
        (True, {"EMAIL_USE_TLS": "false"}, "EMAIL_USE_TLS=true"),
    ],
)
def test_without_tls_the_password_stays_here_the_mail_waits_and_the_remedy_is_named(
    server, authority, mailed, worker, settings, offers_tls, variables, remedy
):
    if not offers_tls:
        server.tls = None
    use_password(settings, **variables)
    tell(mailed, "お知らせ。")
    worker()
    (finding,) = check_mail()
    assert ("AUTH" in server.commands, server.messages, queue.backlog(timezone.now()).mails) == (False, [], 1)
    assert (remedy in finding.message, finding.is_warning) == (True, False)
    assert [finding.message] in [result.messages for result in post_upgrade_problems()]
