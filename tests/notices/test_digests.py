"""まとめメール: one mail a day for who wishes so, nothing twice, nobody who left."""

import pytest
from django.core import mail
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import nightly, services
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.organization.models import MailTiming, Role
from tests.organization.factories import person

pytestmark = pytest.mark.django_db(transaction=True)


def reader(timing=MailTiming.DAILY, address="shuno@example.jp"):
    """A clerk with an address and a wish."""
    user = person(Role.CLERK)
    user.email = address
    user.save_as(SYSTEM, action="edit_organization")
    services.choose_mail(actor=user, timing=timing)
    return user


@pytest.fixture
def night(worker, monkeypatch):
    """The work of a night but for the checks of other applications, and the mails that follow from it."""
    monkeypatch.setattr(nightly, "_works", [])

    def work():
        nightly.run(timezone.now())
        worker()

    return work


def test_what_is_unread_comes_in_one_mail_with_whole_addresses_and_never_again(night, worker, settings):
    settings.SITE_ADDRESS = "https://privacy.example.jp"
    user = reader()
    services.tell(user, mailable("案件「税」が受理されました。"), "/proposals/1/")
    services.read_notice(services.tell(user, "もう読みました。"), actor=user, at=timezone.now())
    services.tell(user, mailable("状況調査が始まりました。"), "/surveys/2/")
    worker()
    assert mail.outbox == []
    night()
    night()
    (letter,) = mail.outbox
    assert letter.subject == "［個人情報保護 台帳と審議］お知らせが2件あります"
    assert "・案件「税」が受理されました。\nhttps://privacy.example.jp/proposals/1/\n" in letter.body
    assert "・状況調査が始まりました。\nhttps://privacy.example.jp/surveys/2/\n" in letter.body
    assert "もう読みました" not in letter.body


@pytest.mark.parametrize("timing", [MailTiming.AT_ONCE, MailTiming.DAILY])
def test_no_mail_has_the_words_that_a_notice_quotes(night, timing):
    services.tell(reader(timing), Notice.quoting("コメントがあります。", "見本さんの件です。"))
    night()
    (letter,) = mail.outbox
    assert ("コメントがあります。" in letter.body, "見本さん" in letter.subject + letter.body) == (True, False)


@pytest.mark.both_engines
def test_a_night_that_is_killed_in_the_middle_is_made_up_for_without_a_second_mail(night, monkeypatch):
    first, second = reader(address="a@example.jp"), reader(address="b@example.jp")
    for user in (first, second):
        services.tell(user, "お知らせ。")
    whole = services._send_digest

    def killed(person):
        if person == second.pk:
            raise SystemExit
        whole(person)

    with monkeypatch.context() as broken:
        broken.setattr(services, "_send_digest", killed)
        with pytest.raises(SystemExit):
            services.send_digests()
    night()
    assert sorted(letter.to for letter in mail.outbox) == [["a@example.jp"], ["b@example.jp"]]


def test_who_has_left_gets_no_mail_and_who_wants_none_neither(night):
    left, moved, silent = reader(), reader(), reader()
    for user in (left, moved, silent):
        services.tell(user, "お知らせ。")
    left.is_active = False
    left.save_as(SYSTEM, action="edit_organization")
    charge = moved.assignments.get()
    charge.valid_to = timezone.localdate()
    charge.save_as(SYSTEM, action="edit_organization")
    services.choose_mail(actor=silent, timing=MailTiming.NEVER)
    services.tell(silent, "お知らせ。")
    night()
    assert (mail.outbox, Notice.objects.count()) == ([], 4)


@pytest.mark.django_db
def test_everybody_chooses_for_themselves(sign_in):
    user = reader(MailTiming.AT_ONCE)
    client, url = sign_in(user), reverse("choose_mail")
    assert 'id="id_timing_0" checked' in client.get(url).content.decode()  # お知らせのつど
    assert client.post(url, {"timing": "hourly"}).status_code == 422
    assert client.post(url, {"timing": "daily"}).headers["Location"] == reverse("notice_list")
    user.refresh_from_db()
    assert user.mail_timing == MailTiming.DAILY
