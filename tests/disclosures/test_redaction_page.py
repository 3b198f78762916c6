"""墨塗りの検査 on its page: a clerk sees what a copy still holds before it is handed out; nothing of it is kept."""

from functools import partial
from unittest.mock import patch

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from disclosures.redaction.views import redaction
from nerima_core.files.models import StoredFile
from nerima_core.organization.models import Role
from tests.files.test_redaction import BLACK, NAME, written
from tests.files.test_redaction_hiding import unjudged
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


_office, office = shared(partial(signed_in, Role.OFFICE))


def send(client, content, name="写し.pdf"):
    return client.post(reverse("check_redaction"), {"file": SimpleUploadedFile(name, content, "application/pdf")})


def test_what_can_be_lifted_off_is_told_with_its_place():
    copy, department = written(more=f'<div style="{BLACK}"></div>'), DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.OFFICE):
        with rolled_back(role):
            answer = send(signed_in(role, department), copy)
            words = answer.content.decode()
            assert answer.status_code == 200
            assert all(
                text in words
                for text in ("交付できません", "塗りつぶしの下に文字が残っています（4文字）", "1ページ、左から22mm")
            )
            assert NAME not in words
            assert not StoredFile.objects.exists()


def test_a_clean_copy_is_told_to_be_one_and_pictures_are_left_to_the_eye(office):
    words = send(office, written()).content.decode()
    assert "見つかりませんでした" in words
    assert "画像の中の文字は、目視で確認してください" in words


def test_what_cannot_be_judged_is_said_so_and_the_copy_is_offered(office):
    words = send(office, unjudged()).content.decode()
    assert all(text in words for text in ("判定できない箇所があります", "交付用の写しを作成</button>"))
    assert not any(text in words for text in ("見つかりませんでした", "抽出できる情報が残っています"))


def test_what_cannot_be_examined_is_refused_in_words(office):
    cases = [
        (b"not a pdf", "壊れているか途中で切れている"),
        (b"", "ファイルが空です"),
        (written()[:-400], "壊れているか"),
    ]
    for content, message in cases:
        with rolled_back(message):
            answer = send(office, content)
            assert (answer.status_code, message in answer.content.decode()) == (422, True)


def test_a_file_too_large_or_with_too_many_pages_is_refused(office):
    with patch.object(redaction, "MOST_PAGES", 0):
        answer = send(office, written())
    assert (answer.status_code, "ページあります" in answer.content.decode()) == (422, True)
    large = send(office, b"%PDF-" + b"0" * (30 * 1024 * 1024))
    assert (large.status_code, "30MBまで" in large.content.decode()) == (422, True)
    assert office.post(reverse("check_redaction")).status_code == 422


def test_the_page_is_there_for_those_who_hand_out_and_nobody_else(client):
    assert signed_in(Role.AUDITOR).get(reverse("check_redaction")).status_code == 403
    assert client.get(reverse("check_redaction")).status_code == 302
    assert "墨塗りの検査" in signed_in(Role.CLERK).get(reverse("request_list")).content.decode()


def test_the_name_of_the_copy_stays_out_of_the_logs(caplog, office):
    send(office, b"broken", name="見本太郎の写し.pdf")
    assert "見本太郎" not in caplog.text
