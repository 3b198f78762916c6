"""業務登録の編集: what was typed into a draft is saved, and two people never overwrite each other unseen."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.activities.services import edit_activity
from registry.filing.procedure import transitions
from tests.records.cast import all_but
from tests.registry.custom_fields.factories import send
from tests.registry.factories import activity_in, change_of, form_data, registered_activity
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered", with_layouts=True))


def call(version, actor, **values):
    return edit_activity(version, values=values or {"name": "別の名称"}, lock=version.lock, actor=actor)


def url(version, cell="name"):
    return reverse("edit_cell_of_activity", args=[version.pk, cell])


def correction_url(version):
    return reverse("correct_activity", args=[version.pk])


def test_saves_what_was_typed_and_counts_the_save(ward):
    draft = ward.versions["draft"]
    version = call(draft, ward.people["担当"], purpose="別の目的")
    assert (version.purpose, version.lock) == ("別の目的", draft.lock + 1)


def test_is_refused_from_every_other_state(ward):
    for status in ["submitted", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["draft"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, clerk = ward.versions["draft"], ward.people["担当"]
    with trail_breaks():
        call(version, clerk)


def test_of_an_old_copy_is_refused(ward):
    old, clerk = ward.versions["draft"], ward.people["担当"]
    call(old, clerk)
    with refused(StaleEdit):
        call(old, clerk)


def test_a_correction_shows_both_versions_of_a_stale_edit_and_loses_neither(ward):
    version, client = ward.versions["registered"], ward.client("情報公開課")
    url = correction_url(version)
    mine = form_data(
        purpose="わたしの目的", item_kinds=["health"], has_sensitive="True", lock=version.lock, reason="誤記"
    )
    send(client, url, purpose="課長の目的", reason="誤記")
    answer = client.post(url, mine)
    assert answer.status_code == 422
    assert [(line.label, line.before, line.after) for line in answer.context["differences"]] == [
        ("業務の目的", "課長の目的", "わたしの目的"),
        ("記録項目の種別", "戸籍等事項、生活状況", "心身健康"),
        ("要配慮個人情報", "なし", "あり"),
    ]
    assert answer.context["form"]["purpose"].value() == "わたしの目的"
    version.refresh_from_db()
    assert version.purpose == "課長の目的"
    assert client.post(url, mine | {"lock": answer.context["form"]["lock"].value()}).status_code == 303
    version.refresh_from_db()
    assert version.purpose == "わたしの目的"


def test_page_refuses_wrong_input_with_the_saved_name_still_above_it(ward):
    version, client = ward.versions["draft"], ward.client("担当")
    answer = send(client, url(version), name="")
    assert answer.status_code == 422
    assert answer.context["entry_name"] == version.name


def test_page_never_changes_the_number_that_a_business_was_given(ward):
    draft = change_of(registered_activity(ward.department, number_as_printed="（1309-14）"))
    client = ward.client("担当")
    assert client.post(url(draft, "number"), {"number_as_printed": "9999-99", "lock": draft.lock}).status_code == 404
    first_page = reverse("answer_activity", args=[draft.pk])
    assert send(client, first_page, number_as_printed="9999-99").status_code == 303
    draft.refresh_from_db()
    assert draft.number_as_printed == "（1309-14）"


def test_page_is_missing_for_who_may_not_see_it_and_forbidden_for_who_may(ward):
    for who, status, code in [
        ("担当", "draft", 200),
        ("課長", "draft", 200),
        ("情報公開課", "draft", 200),
        ("担当", "registered", 409),
        ("他課の担当", "draft", 404),
        ("他課の担当", "registered", 403),
        ("監査", "draft", 403),
    ]:
        version = ward.versions[status]
        assert ward.client(who).get(url(version)).status_code == code, (who, status)


def with_other_number(department):
    """A change in which another number than that of its business stands, as no page and no service lets through."""
    change = change_of(registered_activity(department, number_as_printed="1309-14"))
    change.number_as_printed = "1309-15"
    return change.save_as(SYSTEM, action="edit_activity")


def test_refuses_another_number_than_the_one_of_the_business(ward):
    change, clerk = (
        change_of(registered_activity(ward.department, number_as_printed="1309-14")),
        ward.people["情報公開課"],
    )
    with refused(ValidationError) as refusal:
        call(change, clerk, number_as_printed="1309-15")
    message = "この業務の業務登録番号は 1309-14 です。登録した番号は変更できません。"
    assert refusal.value.message_dict == {"number_as_printed": [message]}


def test_page_says_at_the_field_that_it_is_not_the_number_of_the_business_and_takes_the_right_one(ward):
    change, client = with_other_number(ward.department), ward.client("担当")
    answer = send(client, url(change, "number"), number_as_printed="1309-15")
    assert answer.status_code == 422
    assert "1309-14" in answer.context["form"].errors["number_as_printed"][0]
    assert send(client, url(change, "number"), number_as_printed="（1309-14）").status_code == 303


def test_a_change_with_another_number_is_not_submitted(sign_in, ward):
    change, clerk = with_other_number(ward.department), ward.people["担当"]
    with refused(ValidationError):
        transitions.submit(change, actor=clerk)
    answer = sign_in(clerk).post(reverse("submit_activity", args=[change.pk]))
    assert answer.status_code == 422
    assert "登録した番号は変更できません。" in answer.content.decode()


def test_page_names_the_count_of_saves_in_japanese_when_it_is_missing_or_no_number(ward):
    version, client = ward.versions["draft"], ward.client("担当")
    for lock in ["x", None]:
        with rolled_back(lock):
            (message,) = client.post(url(version), form_data(lock=lock)).context["form"].errors["lock"]
            assert message.startswith("保存回数")


def test_page_refuses_a_control_character_as_an_import_does(ward):
    draft = ward.versions["draft"]
    client = ward.client("担当")
    for character in ["\x07", "\x1f", "\x85"]:
        with rolled_back(character):
            sent = form_data(name=f"指導に{character}関する業務", lock=draft.lock)
            answer = client.post(url(draft), sent)
            assert answer.status_code == 422
            words = f"業務の名称に使えない文字（制御文字 U+{ord(character):04X}）が含まれています"
            assert answer.context["form"].errors["name"] == [f"{words}（「指導に■関する業務」の■のところ）。"]


def test_page_takes_out_the_unseen_marks_that_turn_a_text_round(ward):
    draft = ward.versions["draft"]
    sent = form_data(name="\u202d指導に\u200f関する業務\u202c", lock=draft.lock)
    answer = ward.client("担当").post(url(draft), sent)
    draft.refresh_from_db()
    assert (answer.status_code, draft.name) == (303, "指導に関する業務")
