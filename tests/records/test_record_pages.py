"""記録票のページ: the record as it stands, its PDF, its changes and corrections."""

import subprocess
from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion, Proposal
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import (
    LINKAGE_VALUES,
    accepted,
    carry_on,
    change_of,
    decided,
    draft,
    proposal_in,
    reported,
    submitted,
    the_record,
)
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
CHANGE = {"purpose": "別の目的", "starts_on": "R9.4.1", "reason": "目的の変更"}


def text_of(pdf: bytes, folder) -> str:
    file = folder / "sheet.pdf"
    file.write_bytes(pdf)
    printed = subprocess.run(["pdftotext", "-raw", str(file), "-"], capture_output=True, check=True, text=True)
    return "".join(printed.stdout.split())


def test_a_linkage_s_page_shows_what_its_sheet_has_no_box_for(client):
    texts = {"linkage_form": "専用線で接続する。", "continuing_clause": "次年度以降も行う。", "volume": "4,321件"}
    record = the_record(decided(**texts))
    client.force_login(person(Role.CLERK))
    about = client.get(record.get_absolute_url()).text.partition("記録票に記載されない回答")[2]
    assert [text for text in texts.values() if text not in about] == []


class TestADecidedLinkage:
    _rows, record = shared(lambda: the_record(decided()), scope="class")

    def test_a_record_in_force_is_open_to_every_member_of_staff(self, client, record):
        client.force_login(person(Role.CLERK))
        assert client.get(reverse("view_linkageversion", args=[record.pk])).status_code == 200
        assert client.get(reverse("view_linkageversion", args=[the_record(submitted()).pk])).status_code == 404

    def test_an_auditor_alone_is_led_to_what_the_record_was_on_each_day(self, client, record):
        history = reverse("record_history", args=[LINKAGE, record.pk])
        for role in (Role.AUDITOR, Role.OFFICE):
            client.force_login(person(role))
            link = reverse("recorded_changes", args=["records.linkageversion", record.pk])
            assert history in client.get(record.get_absolute_url()).text
            assert (link in client.get(history).text) == (role == Role.AUDITOR)

    def test_the_list_of_a_day_holds_what_was_in_force_on_it(self, client, record):
        client.force_login(person(Role.AUDITOR))
        list_page = reverse("linkage_list")
        assert record.get_absolute_url() not in client.get(list_page, {"as_of": "令和4年5月31日"}).text
        assert record.get_absolute_url() in client.get(list_page, {"as_of": "R4.6.1"}).text

    def test_a_wrong_day_is_named_and_today_is_shown_instead(self, client, record):
        client.force_login(person(Role.AUDITOR))
        text = client.get(reverse("linkage_list"), {"as_of": "令和4年2月30日"}).text
        assert "令和4年2月30日という日はありません。" in text
        assert record.get_absolute_url() in text

    def test_the_pdf_has_the_decision_in_the_bracket(self, client, tmp_path, record):
        client.force_login(person(Role.CLERK))
        answer = client.get(reverse("print_record", args=[LINKAGE, record.pk]))
        assert answer.headers["Content-Type"] == "application/pdf"
        assert "（審議会令和4年2月1日諮問第5号）" in text_of(answer.content, tmp_path)

    def test_a_change_keeps_the_first_bracket_and_fills_the_second(self, client, record):
        old = record
        clerk = person(Role.CLERK, old.proposal.department)
        client.force_login(clerk)
        typed = CHANGE | {"lock": old.lock} | client.tokens_for(question_url(old, field="purpose"))
        for _ in range(2):
            assert client.post(question_url(old, field="purpose"), typed).status_code == 303
        assert Proposal.objects.count() == 2
        new = LinkageVersion.objects.get(replaces=old)
        assert (new.council_date, new.consultation_number) == (old.council_date, old.consultation_number)
        assert new.change_consultation_number == ""

    def test_a_second_change_is_refused_while_one_is_under_way(self, client, record):
        old = record
        change_of(old)
        client.force_login(person(Role.CLERK, old.proposal.department))
        typed = CHANGE | {"lock": old.lock}
        answer = client.post(question_url(old, field="purpose"), typed)
        assert answer.status_code == 422
        assert "手続中の変更があります" in answer.text

    def test_a_correction_moves_the_period_with_the_date_on_paper(self, client, record):
        client.force_login(person(Role.OFFICE))
        typed = LINKAGE_VALUES | {
            "linked_on": "令和4年7月1日",
            "lock": record.lock,
            "reason": "転記の誤り",
            "evidence": "資料第3",
        }
        answer = client.post(reverse("correct_record", args=[LINKAGE, record.pk]), typed)
        record.refresh_from_db()
        assert (answer.status_code, record.valid_from) == (303, date(2022, 7, 1))
        assert record.history.latest().history_change_reason == "転記の誤り（決定の内容を示す文書：資料第3）"

    def test_a_correction_of_a_replaced_record_stays_ended_by_its_successor(self, client, record):
        old = record
        carry_on(change_of(old, changed_on="令和5年1月1日"), "decided")
        old.refresh_from_db()
        client.force_login(person(Role.OFFICE))
        typed = LINKAGE_VALUES | {
            "linked_on": "令和4年7月1日",
            "lock": old.lock,
            "reason": "転記の誤り",
            "evidence": "資料第3",
        }
        client.post(reverse("correct_record", args=[LINKAGE, old.pk]), typed)
        old.refresh_from_db()
        assert (old.valid_from, old.valid_to) == (date(2022, 7, 1), date(2023, 1, 1))

    def test_a_correction_needs_a_reason_and_the_office(self, client, record):
        address = reverse("correct_record", args=[LINKAGE, record.pk])
        client.force_login(person(Role.OFFICE))
        assert client.post(address, LINKAGE_VALUES | {"lock": record.lock, "reason": ""}).status_code == 422
        client.force_login(person(Role.CLERK, record.proposal.department))
        assert client.post(address, LINKAGE_VALUES | {"lock": record.lock, "reason": "x"}).status_code == 403

    def test_a_missing_layout_is_said_in_words(self, client, record):
        for layout in SheetLayout.objects.filter(code=LINKAGE.sheet_code, valid_from=None):
            layout.valid_to = date(2010, 1, 1)
            layout.save_as(SYSTEM, action="edit_reference")
        client.force_login(person(Role.OFFICE))
        answer = client.get(reverse("print_record", args=[LINKAGE, record.pk]))
        assert answer.status_code == 409
        assert "様式の版がありません" in answer.text


def test_the_list_of_uses_follows_the_period_on_paper(client):
    use = the_record(proposal_in("accepted", OUT_OF_PURPOSE))
    client.force_login(person(Role.AUDITOR))
    list_page = reverse("out_of_purpose_list")
    assert use.get_absolute_url() in client.get(list_page, {"as_of": "令和4年3月31日"}).text
    assert use.get_absolute_url() not in client.get(list_page, {"as_of": "令和4年4月1日"}).text


def shown(client, kind, **query):
    """The businesses of a list on 2023-04-01, which its file gives away too."""
    query |= {"as_of": "R5.4.1"}
    page = client.get(reverse(kind.list_page), query)
    file = client.get(reverse(kind.list_page), query | {"export": "csv-utf8"}).content.decode("utf-8-sig")
    names = [record.activity_name for record in page.context["rows"]]
    assert [line.split('"')[1] for line in file.splitlines()[1:]] == names
    return set(names)


def test_what_is_over_is_listed_with_its_last_day(client):
    reported(activity_name="終わった業務")
    reported(activity_name="続く業務", period_to="令和6年3月31日")
    client.force_login(person(Role.CLERK))
    assert shown(client, OUT_OF_PURPOSE) == {"続く業務"}
    assert shown(client, OUT_OF_PURPOSE, state="ended") == {"終わった業務"}
    assert shown(client, OUT_OF_PURPOSE, state="all") == {"終わった業務", "続く業務"}
    file = client.get(reverse("out_of_purpose_list"), {"as_of": "R5.4.1", "state": "ended", "export": "csv-utf8"})
    assert "終了 R4.3.31" in file.content.decode()


def test_what_was_changed_is_not_over(client):
    before = the_record(decided(activity_name="変わる前の業務"))
    carry_on(change_of(before, activity_name="変わった業務", changed_on="令和5年4月1日"), "decided")
    client.force_login(person(Role.CLERK))
    assert shown(client, LINKAGE, state="ended") == set()
    assert shown(client, LINKAGE, state="all") == {"変わった業務"}


def test_a_list_is_narrowed_by_department_and_by_its_division(client):
    taxes, schools = (decided(activity_name=name).department for name in ("税", "学校"))
    client.force_login(person(Role.CLERK))
    assert shown(client, LINKAGE, holder=taxes.pk) == shown(client, LINKAGE, holder=taxes.parent_id) == {"税"}
    assert shown(client, LINKAGE, holder=schools.pk, state="all") == {"学校"}


def test_a_character_without_a_shape_is_asked_about_before_printing(client, tmp_path):
    record = the_record(draft(purpose="外字\ue000をふくむ目的"))
    client.force_login(person(Role.CLERK, record.proposal.department))
    address = reverse("print_record", args=[LINKAGE, record.pk])
    refused = client.get(address)
    assert refused.status_code == 422
    assert "U+E000" in refused.text
    printed = client.get(address, {"allow_missing": "1"})
    assert "外字〓をふくむ目的" in text_of(printed.content, tmp_path)


def test_a_record_without_a_decision_is_in_no_list(client):
    record = the_record(accepted())
    client.force_login(person(Role.OFFICE))
    assert record.get_absolute_url() not in client.get(reverse("linkage_list"), {"as_of": "R5.1.1"}).text


@pytest.mark.parametrize("kind", list(KINDS.values()), ids=list(KINDS))
def test_a_change_shows_what_it_changes_on_its_page_and_on_paper(kind, client, tmp_path):
    record = the_record(proposal_in("decided", kind))
    later = {"linkage": {"changed_on": "令和5年4月1日"}, "out-of-purpose": {"period_from": "令和4年2月1日"}}
    values = later.get(kind.code, {"continues_from": "令和5年4月"} if kind.code == "outsourcing" else {})
    version = the_record(change_of(record, responsible="新しい責任者", **values))
    client.force_login(person(Role.CLERK, version.proposal.department))
    page, marked = (client.get(version.get_absolute_url(), {"changes": asked}).text for asked in ("", "1"))
    assert '<b class="chg">' not in page
    assert '<b class="chg">新しい責任者</b>' in marked
    assert "変更前：" in marked
    address = reverse("print_record", args=[kind, version.pk])
    if kind is LINKAGE:  # whether marks were asked for is read alike for all kinds
        assert "変更箇所" not in text_of(client.get(address).content, tmp_path)
    assert "の内容からの変更箇所" in text_of(client.get(address, {"changes": "1"}).content, tmp_path)
    assert "変更箇所を表示" not in client.get(record.get_absolute_url()).text
