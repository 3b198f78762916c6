"""公表の検索: folded words find what is public today, and nothing finds anything else."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import marking
from registry.activities.services import abolish_activity, register_activity
from registry.file_register.services.publishing import correct_file_entry, remove_file_entry
from registry.file_register.services.steps import abolish_personal_file
from tests.file_register.factories import changed_file, entry_of_old, published, registered_file
from tests.markup import unindented
from tests.organization.factories import person
from tests.public.factories import public_policy
from tests.registry.factories import abolished_activity, registered_activity, submitted_activity, submitted_change_of
from tests.reverses.running import clock

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def found(client, text):
    """The names that the search page shows."""
    answer = client.get(reverse("public_search"), {"q": text})
    assert answer.status_code == 200
    return [hit.name for hit in answer.context["page"].rows]


def test_variants_kana_and_widths_are_the_same_word(client, department):
    published(registered_file(department, name="柴﨑保健ホケンファイル", purpose="1歳半健診の記録"))
    published(registered_file(department, name="税ファイル"))
    for text in ["柴崎", "柴﨑", "ほけん", "ﾎｹﾝ", "保健", "保健　記録", "１歳半"]:
        assert found(client, text) == ["柴﨑保健ホケンファイル"], text


def test_nothing_and_signs_find_nothing(client, department):
    published(registered_file(department, name="相談ファイル"))
    for text in ["", " ", "％", "%", "_", "'", "\\", "*", "無い言葉", "x" * 5000]:
        assert found(client, text) == [], text


def test_a_number_is_found_in_any_spelling_where_numbers_are_public(client, department):
    row = public_policy()
    registered_activity(department, name="相談の業務", number_as_printed="1309-14")
    assert found(client, "1309-14") == found(client, "１３０９－１４") == ["相談の業務"]
    row.activity_fields = ["name"]
    row.save_as(SYSTEM, action="edit_reference")
    assert found(client, "1309-14") == []
    assert found(client, "相談") == ["相談の業務"]


def test_a_name_comes_before_a_purpose(client, department):
    published(registered_file(department, name="甲ファイル", purpose="相談のため"))
    published(registered_file(department, name="相談ファイル"))
    assert found(client, "相談") == ["相談ファイル", "甲ファイル"]


def test_what_is_no_longer_said_finds_nothing(client, department):
    version = registered_file(department, name="相談ファイル", scope="児童")
    published(version)
    later = date(2024, 4, 1)
    changed_file(version, later, scope="教職員")
    correct_file_entry(version.file, on=later, actor=SYSTEM)
    assert found(client, "児童") == []
    assert found(client, "教職員") == ["相談ファイル"]
    remove_file_entry(version.file, on=later, reason="保有をやめた", actor=SYSTEM)
    assert found(client, "相談") == []


def test_list_search_page_and_open_data_agree_on_every_day(client, department, monkeypatch):
    start, change, end = (timezone.localdate() + timedelta(days=days) for days in (10, 20, 30))
    public_policy()
    only = register_activity(submitted_activity(department, name="単版の業務"), on=start, actor=SYSTEM)
    first = register_activity(submitted_activity(department, name="旧称の業務"), on=start, actor=SYSTEM)
    second = register_activity(submitted_change_of(first, name="新称の業務"), on=change, actor=SYSTEM)
    file = registered_file(department, name="給付のファイル")
    published(file)
    for version in (only, second):
        abolish_activity(version, on=end, reason="終了", actor=SYSTEM)
    abolish_personal_file(file, on=end, reason="終了", actor=SYSTEM)
    entries = {
        "単版の業務": ("activities", only.activity.token, start, end),
        "旧称の業務": ("activities", first.activity.token, start, change),
        "新称の業務": ("activities", first.activity.token, change, end),
        "給付のファイル": ("files", file.file.token, date.min, end),
    }
    for day in (day + timedelta(days=offset) for day in (start, change, end) for offset in (-1, 0, 1)):
        monkeypatch.setattr(timezone, "now", clock(day))
        if day == end:
            client.force_login(person(Role.OFFICE))
            url = reverse("remove_file_entry", args=[file.file_id])
            assert client.get(url).context["form"].initial == {"on": end, "reason": "終了"}
            remove_file_entry(file.file, on=end, reason="終了", actor=SYSTEM)
        for name, (register, key, since, until) in entries.items():
            routes = ("public_register", "public_register_csv", "public_register_json")
            urls = [
                *(reverse(route, args=[register]) for route in routes),
                reverse("public_entry", args=[register, key]),
            ]
            pages = [client.get(url) for url in urls]
            seen = [page.status_code == 200 and name in page.getvalue().decode() for page in pages]
            assert [*seen, name in found(client, name)] == [since <= day < until] * 5, (name, day)


def test_what_is_not_public_yet_or_no_more_finds_nothing(client, department):
    today = timezone.localdate()
    public_policy(valid_to=today)
    registered_activity(department, name="相談の業務")
    abolished_activity(department, name="相談の業務だったもの")
    entry_of_old(registered_file(department, name="相談ファイル"), on=today + timedelta(days=1))
    registered_file(department, name="相談の未公表ファイル")
    assert found(client, "相談") == []
    public_policy(valid_from=today)
    assert found(client, "相談") == ["相談の業務"]


def test_what_was_looked_for_is_marked_in_the_name_and_in_the_public_texts_alone(client, department):
    public_policy(activity_fields=["name", "purpose"])
    registered_activity(department, name="柴﨑の業務", purpose="柴崎地区の相談", items="柴崎の秘密", responsible="長")
    page = client.get(reverse("public_search"), {"q": "柴崎"}).content.decode()
    assert "<mark>柴﨑</mark>の業務</a>" in page
    assert "業務の目的：</span><mark>柴崎</mark>地区の相談</p>" in unindented(page)
    assert "秘密" not in page


def test_a_former_public_text_is_in_no_passage(client, department):
    version = registered_file(department, name="相談ファイル", scope="児童の相談")
    published(version)
    later = date(2024, 4, 1)
    changed_file(version, later, scope="教職員")
    correct_file_entry(version.file, on=later, actor=SYSTEM)
    page = client.get(reverse("public_search"), {"q": "相談"}).content.decode()
    assert "<mark>相談</mark>ファイル" in page
    assert "児童" not in page


def test_an_everyday_word_finds_the_official_one_and_the_results_are_by_kind(client, department):
    public_policy()
    registered_activity(department, name="特別区民税の賦課")
    published(registered_file(department, name="特別区民税ファイル", purpose="賦課のため"))
    published(registered_file(department, name="住民税の相談ファイル"))
    published(registered_file(department, name="図書ファイル"))
    assert found(client, "住民税") == ["住民税の相談ファイル", "特別区民税ファイル", "特別区民税の賦課"]
    assert found(client, "賦課　住民税") == ["特別区民税ファイル", "特別区民税の賦課"]
    response = client.get(reverse("public_search"), {"q": "住民税", "kind": "activities"})
    assert [(kind, count) for kind, _, count in response.context["found"].kinds] == [("files", 2), ("activities", 1)]
    assert [hit.name for hit in response.context["page"].rows] == ["特別区民税の賦課"]
    assert "「特別区民税」を含む記載も" in response.text
    assert "<mark>特別区民税</mark>の賦課" in response.text
    listed = client.get(reverse("public_register", args=["files"]), {"q": "住民税"}).context["entries"]
    assert {entry.ref.name for entry in listed} == {"住民税の相談ファイル", "特別区民税ファイル"}


def test_only_the_entries_on_the_page_are_marked(client, department, monkeypatch):
    public_policy()
    registered_activity(department, name="図書の貸出し")
    published(registered_file(department, name="図書ファイル"))
    marked, passages_of = [], marking.passages_of
    monkeypatch.setattr(marking, "passages_of", lambda *given: marked.append(given[-1]) or passages_of(*given))
    client.get(reverse("public_register", args=["files"]), {"q": "図書"})
    client.get(reverse("public_search"), {"q": "図書", "kind": "activities"})
    assert marked == ["図書の貸出し"]


def test_the_office_edits_the_synonyms_and_each_bad_line_is_named(client, department):
    published(registered_file(department, name="図書ファイル"))
    published(registered_file(department, name="特別区民税ファイル"))
    client.force_login(person(Role.OFFICE))
    url = reverse("create_master", args=["synonyms"])
    opened = client.get(url)
    assert "住民税：特別区民税" in opened.text
    sent = {"lock": opened.context["form"].initial["lock"]}
    refused = client.post(url, sent | {"text": "ほん：図書\n読書\n本 雑誌：図書\n本：！"})
    assert refused.status_code == 422
    assert set(re.findall(r"(\d)行目「", refused.text)) == {"2", "3", "4"}
    assert found(client, "ホン") == []
    assert client.post(url, sent | {"text": "ほん\t図書\t書籍\r\n\r\n"}).status_code == 303
    assert (found(client, "ホン"), found(client, "住民税")) == (["図書ファイル"], [])


def test_the_front_page_and_the_words_for_a_request_lead_to_the_guide(client, department):
    published(registered_file(department, name="開示請求受付簿"))
    guide, name = reverse("public_request_guide"), "開示等の請求の手続"
    assert f'href="{guide}"' in client.get(reverse("public_front")).text.split("<main")[1]
    assert f'href="{guide}"' in client.get(reverse("public_search"), {"q": "開示"}).text.split("<main")[1]
    assert found(client, "開示請求") == [name, "開示請求受付簿"]
    for text in [
        "自己情報の開示",
        "個人情報　請求 方法",
        "自分の情報を見たい",
        "訂正請求",
        "利用停止",
        "ｺﾋﾟｰ",
        "委任状",
    ]:
        assert found(client, text) == [name], text
