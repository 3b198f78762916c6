"""Phrases, audit items, self-check items and retention classes go from one municipality to another as a table."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction

from disclosures.models import Ground, Phrase
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.models import AuditItem
from oversight.safeguards.models import SelfCheckItem
from registry.records.models import RetentionPeriod
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
FORMULA = '=HYPERLINK("見本")'


@pytest.fixture
def office(client):
    user = person(Role.OFFICE)
    client.force_login(user)
    return user


def url(model, page):
    return next(one for one in all_masters().values() if one.model is model).admin_url + f"{page}/"


def stored(row):
    row.save_as(SYSTEM, action="edit_reference")
    return row


def ground(code):
    return stored(Ground(regime="act", code=code, article="見本条", words=f"見本{code}"))


def upload(client, model, content, name="a.csv"):
    content = content.encode() if isinstance(content, str) else content
    return client.post(url(model, "import"), {"file": SimpleUploadedFile(name, content)})


def accept(client, model, preview):
    return client.post(url(model, "import"), {"previewed": preview.context["previewed"]}, follow=True)


def values(model):
    names = [one.name for one in model._meta.fields if one.name not in ("id", "ground")]
    return list(model.objects.values(*names, *(["ground__code"] if model is Phrase else [])))


@pytest.mark.parametrize(("code", "name"), [("xlsx", "a.xlsx"), ("csv-utf8", "a.csv")])
def test_one_towns_export_imports_into_another_once_and_with_its_trail(client, office, code, name):
    tables, turn = [Phrase, AuditItem, SelfCheckItem, RetentionPeriod], date(2024, 4, 1)
    with transaction.atomic():
        stored(Phrase(ground=ground("a"), title=FORMULA, text="一行目\n<見本>二行目"))
        register = AuditItem._meta.get_field("register").choices[0][0]
        stored(AuditItem(mark="ア", text="旧", position=1, valid_to=turn, register=register))
        stored(AuditItem(mark="ア", text="新", position=2, valid_from=turn))
        stored(SelfCheckItem(text="-見本", position=1, source_note="注"))
        stored(RetentionPeriod(name="5年", years=5))
        stored(RetentionPeriod(name="長期"))
        wanted = {model: values(model) for model in tables}
        files = {model: client.get(url(model, "export"), {"export": code}).content for model in tables}
        transaction.set_rollback(True)
    assert code == "xlsx" or "'=HYPERLINK" in files[Phrase].decode()
    ground("b"), ground("a")  # under another ID
    for model, content in files.items():
        preview = upload(client, model, content, name)
        assert (values(model), " style=" in preview.text, "<見本>" in preview.text) == ([], False, False)
        assert f"{len(wanted[model])}件を追加しました" in accept(client, model, preview).text
        assert values(model) == wanted[model]
        assert set(model.history.values_list("action", "history_user_id")) == {("edit_reference", office.pk)}
        again = upload(client, model, content, name)
        assert (again.context["added"], "登録済みです" in again.text) == (0, True)


def test_an_import_changes_no_row_and_says_why_it_skips_one(client, office):
    own = stored(Phrase(ground=ground("a"), title="見本Ａ", text="自庁の文"))
    rows = [f"{own.pk},a,見本A,他庁の文,1", f"{own.pk},a,別,文,1", "0,a,別,文,1", "0,z 条例,不明,文,1"]
    preview = upload(client, Phrase, "\n".join(["id,応じない理由,見出し,文例,並び順", *rows]))
    assert [row.note for row in preview.context["result"].rows] == [
        "応じない理由・見出しが同じで、内容の異なる行が既にあります。",
        "",
        "登録済みです。",
        "応じない理由「z 条例」が登録されていません。",
    ]
    accept(client, Phrase, preview)
    assert list(Phrase.objects.values_list("title", "text")) == [("見本Ａ", "自庁の文"), ("別", "文")]


def test_a_bad_file_is_refused_with_its_cause_and_adds_nothing(client, office):
    files = {
        "3行目「年数」": ("区分の名称,年数\n1年,1\n2年,二年", "a.csv"),
        "見出しに「区分の名称」": ("名前\n1年", "a.csv"),
        "取り込む行がありません": ("区分の名称\n", "a.csv"),
        "表が大きすぎます": ("区分の名称\n" + "1年\n" * 20_000, "a.csv"),
        "マクロ付き": ("区分の名称\n1年", "a.xlsm"),
        "ファイルが空です": ("", "a.csv"),
    }
    for message, (content, name) in files.items():
        refused = upload(client, RetentionPeriod, content, name)
        assert (message in refused.text, "previewed" in refused.context) == (True, False), message
    assert not RetentionPeriod.objects.exists()


def test_only_who_may_edit_imports_and_only_the_own_preview(client, office):
    preview = upload(client, RetentionPeriod, "区分の名称\n1年")
    client.force_login(person(Role.ADMIN))
    assert "もう一度選択してください" in accept(client, RetentionPeriod, preview).text
    client.force_login(person(Role.CLERK))
    assert accept(client, RetentionPeriod, preview).status_code == 403
    assert client.get(url(RetentionPeriod, "export"), {"export": "xlsx"}).status_code == 403
    assert not RetentionPeriod.objects.exists()
