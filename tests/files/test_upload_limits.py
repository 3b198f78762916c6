"""大きすぎる送信: 413 in words, whatever page it was meant for, with the limit, and nothing of it stored."""

import ast
import re
from io import BytesIO
from pathlib import Path
from typing import get_args
from urllib.parse import urlencode

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict
from django.urls import reverse

from nerima_core.common.forms import ProjectForm
from nerima_core.common.row_fields import Column, RowsFormField
from nerima_core.common.tables import budget
from nerima_core.files.errors import TooLarge
from nerima_core.files.kinds import MEGABYTE
from nerima_core.organization.models import Role
from tests.client import Client
from tests.layers import source_folders
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
BASE = Path(__file__).parents[2]


def test_a_request_over_the_limit_is_refused_before_anybody_reads_it(settings):
    settings.UPLOAD_LIMIT = 1024 * 1024
    sent = BytesIO(b"x" * (2 * 1024 * 1024))
    sent.name = "大.csv"
    answer = Client().post(reverse("login"), {"file": sent})
    assert answer.status_code == 413
    words = answer.content.decode()
    assert "ファイルが大きすぎます（一度に送信できるのは、合計1MBまで）。" in words
    assert "解像度" not in words  # a table has none


def test_a_request_within_the_limit_goes_on(settings):
    settings.UPLOAD_LIMIT = 1024 * 1024
    sent = BytesIO(b"x" * 1024)
    sent.name = "小.csv"
    assert Client().post(reverse("login"), {"file": sent}).status_code == 200


@pytest.mark.parametrize("setting", ["DATA_UPLOAD_MAX_MEMORY_SIZE", "DATA_UPLOAD_MAX_NUMBER_FIELDS"])
def test_a_form_with_too_much_in_it_is_refused_with_the_same_page(settings, setting):
    setattr(settings, setting, 1)
    client = Client()
    client.force_login(person(Role.CLERK))
    answer = client.post(reverse("password_change"), {"old_password": "x", "new_password1": "y"})
    assert answer.status_code == 413
    assert "送信された内容が大きすぎます" in answer.content.decode()


@pytest.mark.parametrize("is_multipart", [False, True])
def test_an_overlong_text_is_refused_with_the_limit_and_the_other_texts_and_no_traceback(caplog, is_multipart):
    sent = {"title": "見本の件名", "summary": "長" * 2_000_000, "cause": "一行目\r\n<二行目>", "token": "見えない欄"}
    encoded = (sent,) if is_multipart else (urlencode(sent), "application/x-www-form-urlencoded")
    answer = Client().post(reverse("report_incident"), *encoded)
    assert answer.status_code == 413
    assert "合計5MB、1つの欄は原則10,000文字まで" in answer.text
    assert all(text in answer.text for text in ("見本の件名", "一行目<br>&lt;二行目&gt;", f">{'長' * 10_000}<"))
    assert "見えない欄" not in answer.text
    assert not any(record.exc_info for record in caplog.records)


@pytest.mark.parametrize(
    ("setting", "words"),
    [
        ("UPLOAD_LIMIT", "MBまで"),
        ("DATA_UPLOAD_MAX_NUMBER_FIELDS", "1項目まで"),
        ("DATA_UPLOAD_MAX_NUMBER_FILES", "1個まで"),
    ],
)
def test_each_limit_of_a_request_is_named_and_what_was_typed_is_shown(settings, setting, words):
    setattr(settings, setting, 100 if setting == "UPLOAD_LIMIT" else 1)
    sent = {"file": [SimpleUploadedFile("a.csv", b"CONTENT")] * 3, "a": "前", "b": "中", "c": "後", "d": "見本の文"}
    answer = Client().post(reverse("login"), sent)
    assert (answer.status_code, words in answer.text, "見本の文" in answer.text) == (413, True, True)
    assert "CONTENT" not in answer.text


def test_neither_a_password_nor_the_words_of_another_site_are_shown(settings):
    settings.DATA_UPLOAD_MAX_MEMORY_SIZE = 1
    assert "見本の文" not in Client().post(reverse("login"), {"password": "x", "username": "見本の文"}).text
    client = Client(enforce_csrf_checks=True)
    token = client.get(reverse("login")).cookies["csrftoken"].value
    assert "見本の文" not in client.post(reverse("login"), {"a": "見本の文"}).text
    assert "見本の文" in client.post(reverse("login"), {"a": "見本の文", "csrfmiddlewaretoken": token}).text


def test_an_autosave_gets_the_sentence_alone(settings):
    settings.DATA_UPLOAD_MAX_MEMORY_SIZE = 1
    answer = Client().post(reverse("form_buffer"), {"typed": "見本"}, headers={"HX-Request": "true"})
    assert (answer.status_code, answer.text[:8]) == (413, "文字が多すぎます")


def test_a_size_just_over_the_limit_does_not_read_as_the_limit():
    assert "（50.1MB）。50MBまで" in str(TooLarge("a.pdf", 50 * MEGABYTE + 1, 50 * MEGABYTE))


@pytest.mark.parametrize("kind", get_args(budget.Kind))
def test_each_limit_of_what_a_file_holds_is_named(kind):
    with pytest.raises(budget.OverBudget, match=r"[1-9][\d,]*\w+まで"):
        budget.Budget().spend(kind, 10**12)


def test_no_refusal_says_too_large_without_a_number():
    """A text that says so has a figure or a placeholder. Those excused are completed elsewhere."""
    excused = {
        "nerima_core/common/tables/budget.py",
        "registry/records/models/surveys.py",
    }  # `too_large`; behind the form's own message
    bare = set()
    for path in (
        path for folder in source_folders() for path in folder.rglob("*.py") if "migrations" not in path.parts
    ):
        if re.search("(?:大き|多|長)すぎ(?:ます|るため)", source := path.read_text(encoding="utf-8")):
            nodes = list(ast.walk(ast.parse(source)))
            pieces = {piece for node in nodes if isinstance(node, ast.JoinedStr) for piece in node.values}
            texts = [str(node.value) for node in nodes if isinstance(node, ast.Constant) and node not in pieces]
            if any(re.fullmatch(r"[^{\d]*(?:大き|多|長)すぎ(?:ます|るため)[^{\d]*", text) for text in texts):
                bare.add(str(path.relative_to(BASE)))
    assert bare == excused


def test_rows_over_the_limit_stay_in_the_form():
    class Table(ProjectForm):
        rows = RowsFormField(label="再委託", columns=[Column("name", "名称")])

    form = Table(QueryDict(urlencode({"rows.name": [f"見本{number}社" for number in range(60)]}, doseq=True)))
    assert form.errors == {"rows": ["行は50行までです。"]}
    assert "見本59社" in str(form["rows"])
