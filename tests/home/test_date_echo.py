"""日付の読み取り: what a date box says of what was typed."""

from datetime import date

import pytest
from django import forms
from django.contrib.auth.models import AnonymousUser
from django.contrib.messages.storage.cookie import CookieStorage
from django.http import HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone

from incidents.cases.forms.facts import OccurrenceField
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import ProjectForm
from nerima_core.organization.models import Role
from nerima_core.web.forms import ECHO
from nerima_privacy.after_step import AfterStepMiddleware
from nerima_privacy.home.views import date_echo
from tests.client import Client
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def echo(text=None):
    client = Client()
    client.force_login(person(Role.CLERK))
    answer = client.get(reverse("date_echo"), {} if text is None else {"text": text})
    assert answer.status_code == 200
    return answer


@pytest.mark.parametrize(
    ("typed", "understood", "precision"),
    [
        ("R4.6.1", "令和4年6月1日（水）", ""),
        ("４．６．１", "令和4年6月1日（水）", ""),
        ("R4.6", "令和4年6月", "月まで"),
        ("令和3年度", "令和3年度", "年度"),
        ("令和3年4月1日以降継続", "令和3年4月1日（木）以降継続", "以降継続"),
    ],
)
def test_says_what_was_understood_and_how_far_it_is_known(typed, understood, precision):
    answer = echo(typed)
    assert (answer.context["understood"], answer.context["precision"]) == (understood, precision)
    assert understood in answer.content.decode()
    assert (f'class="chip">{precision}<' in answer.content.decode()) == bool(precision)


@pytest.mark.parametrize(
    ("typed", "era"),
    [
        ("4.6.1", "令和"),
        ("3年4月", "令和"),
        ("24年度", "令和"),
        ("R4.6.1", ""),
        ("2022.6.1", ""),
        ("99年", ""),
        ("", ""),
    ],
)
def test_says_which_era_was_taken_where_none_was_typed(typed, era):
    assert (f"元号がないため{era}として扱います" in echo(typed).content.decode()) == bool(era)


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ("令和4年2月30日", "令和4年2月30日という日はありません。"),
        ("昭和64年1月8日", "昭和64年1月8日"),
        ("令和0年4月1日", "令和0年"),
        ("平成32年5月1日", "令和2年5月1日"),
        ("あした", "あした"),
        ("1" * 101, "日付は100文字までで入力してください。"),
    ],
)
def test_says_what_is_wrong(typed, message):
    page = echo(typed).content.decode()
    assert message in page
    assert 'class="ng"' in page


@pytest.mark.parametrize("typed", [None, "", "令和　年　月　日"])
def test_says_nothing_of_an_empty_box(typed):
    assert echo(typed).content.decode().strip() == ""


def test_shows_what_was_typed_as_text_and_never_as_markup():
    assert "<script>" not in echo("<script>alert(1)</script>").content.decode()


def test_a_day_without_its_year_is_echoed_also_without_javascript(rf, monkeypatch):
    monkeypatch.setattr(timezone, "localdate", lambda: date(2026, 12, 27))

    class Form(ProjectForm):
        noticed_on = WholeDateField(label="発覚日", widget=forms.TextInput(attrs=ECHO))
        due_on = WholeDateField(label="回答期限", widget=forms.TextInput(attrs=ECHO))
        occurred_on = OccurrenceField(label="発生日", widget=forms.TextInput(attrs=ECHO))

    typed = {"noticed_on": "1/10 9:30", "due_on": "12月24日", "occurred_on": "4月～9月"}
    request = rf.post("/", typed)
    request._messages = CookieStorage(request)
    request.user = AnonymousUser()
    form = Form(typed)
    AfterStepMiddleware(lambda _: HttpResponseRedirect("/") if form.is_valid() else None)(request)
    assert (form.cleaned_data["noticed_on"], form.cleaned_data["due_on"]) == (date(2026, 1, 10), date(2027, 12, 24))
    assert form.cleaned_data["occurred_on"].text == "令和8年4月～令和8年9月"
    assert "回答期限の「12月24日」は、令和9年12月24日としました。" in str(*request._messages)
    page = str(form)
    assert all(words in page for words in ("令和8年1月10日（土）", "「9:30」は保存しません", "/date-echo/?side=future"))
    answer = date_echo(rf.get("/", {"text": "1/10", "side": "past"}))
    assert "令和8年1月10日" in answer.content.decode()
    assert "令和9年1月10日" in echo("1/10").content.decode()
