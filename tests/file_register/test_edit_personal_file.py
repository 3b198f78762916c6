"""個人情報ファイルの編集: the items of the 単票, and two people who never overwrite each other unseen."""

import pytest
from django.urls import reverse

from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.file_register.services.drafting import edit_personal_file
from tests.file_register.factories import file_draft, file_in, form_data
from tests.records.cast import all_but
from tests.registry.factories import registered_activity
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(file_in, "draft", "submitted", "registered", with_layouts=True))


def call(version, actor, **values):
    return edit_personal_file(version, values=values or {"name": "別の名称"}, lock=version.lock, actor=actor)


def url(version):
    return reverse("correct_personal_file", args=[version.pk])


@pytest.fixture
def opened(ward):
    """A registered file and the browser of the office: only a correction has all fields on one page."""
    return ward.versions["registered"], ward.client("情報公開課")


def test_saves_what_was_typed_and_counts_the_save(ward):
    draft = ward.versions["draft"]
    version = call(draft, ward.people["担当"], remarks="備考のらん")
    assert (version.remarks, version.lock) == ("備考のらん", draft.lock + 1)


def test_switches_a_business_off_and_on_again_without_losing_its_trail(ward):
    one, two = (registered_activity(ward.department, name=name).activity for name in ("甲の業務", "乙の業務"))
    version = file_draft(ward.department, activities=[one])
    for wanted in ([two], [one], [one, two]):
        version = edit_personal_file(version, values={}, activities=wanted, lock=version.lock, actor=SYSTEM)
        assert set(version.activities) == set(wanted)
    assert version.activity_links.count() == 2
    assert [row.is_linked for row in version.activity_links.get(activity=one).history.order_by("history_id")] == [
        True, False, True,
    ]  # fmt: skip


def test_is_refused_from_every_other_state(ward):
    for status in ["submitted", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["draft"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, business = ward.versions["draft"], registered_activity(ward.department).activity
    for after in [1, 2]:
        with rolled_back(after), trail_breaks(after=after):
            edit_personal_file(version, values={}, activities=[business], lock=version.lock, actor=SYSTEM)


def test_of_an_old_copy_is_refused(ward):
    old, clerk = ward.versions["draft"], ward.people["担当"]
    call(old, clerk)
    with refused(StaleEdit):
        call(old, clerk)


def test_a_correction_saves_every_item(opened):
    version, client = opened
    typed = {"has_sensitive": "True", "kind": "manual", "invites_proposals": "True", "anonymised_summary": "概要"}
    answer = client.post(url(version), form_data(lock=version.lock, reason="誤記", **typed))
    version.refresh_from_db()
    assert answer["Location"] == reverse("view_personalfile", args=[version.file_id])
    assert (version.has_sensitive, version.kind, version.invites_proposals) == (True, "manual", True)


def test_a_correction_keeps_wrong_input_and_says_what_is_wrong_beside_the_field(opened):
    version, client = opened
    for typed, field, message in [
        ({"is_withheld": "on"}, "withholding_reason", "その理由を入力してください。"),
        ({"withheld_parts": ["recipients"]}, "withholding_reason", "その理由を入力してください。"),
        (
            {"withheld_parts": ["items"], "withholding_reason": "支障がある"},
            "published_items",
            "公表する記録項目を入力してください。",
        ),
        ({"held_from": "令和4年2月30日"}, "held_from", "令和4年2月30日という日はありません。"),
        ({"exclusions": ["secret"]}, "exclusions", "選択肢の中から選択してください。"),
        ({"kind": "film"}, "kind", "選択肢の中から選択してください。"),
    ]:
        with rolled_back((typed, field)):
            answer = client.post(url(version), form_data(lock=version.lock, reason="誤記", **typed))
            assert answer.status_code == 422
            assert message in " ".join(answer.context["form"].errors[field])


def test_a_correction_shows_both_versions_of_a_stale_edit_and_loses_neither(opened, ward):
    version, client = opened
    business = registered_activity(ward.department, number_as_printed="1309-14")
    mine = form_data(
        purpose="わたしの目的", has_sensitive="True", activities="1309-14", lock=version.lock, reason="誤記"
    )
    client.post(url(version), form_data(purpose="課長の目的", lock=version.lock, reason="誤記"))
    answer = client.post(url(version), mine)
    assert answer.status_code == 422
    assert [(line.label, line.before, line.after) for line in answer.context["differences"]] == [
        ("個人情報ファイルの利用目的", "課長の目的", "わたしの目的"),
        ("要配慮個人情報", "含まない", "含む"),
        ("ファイルを利用する業務", "", "1309-14"),
    ]
    assert client.post(url(version), mine | {"lock": answer.context["form"]["lock"].value()}).status_code == 303
    version.refresh_from_db()
    assert (version.purpose, version.activities) == ("わたしの目的", [business.activity])


def test_a_cell_is_missing_for_who_may_not_see_it(ward):
    for who, status, code in [
        ("担当", "draft", 200),
        ("情報公開課", "draft", 200),
        ("担当", "registered", 409),
        ("他課の担当", "draft", 404),
        ("他課の担当", "registered", 403),
        ("監査", "draft", 403),
    ]:
        version = ward.versions[status]
        cell = reverse("edit_cell_of_personal_file", args=[version.pk, "purpose"])
        assert ward.client(who).get(cell).status_code == code, (who, status)
