"""形式の点検 (F): what a step would refuse is seen before, and what does not fit is named once, sheet by sheet."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.services import abolish_activity, register_activity
from registry.filing.procedure.transitions import send_back
from registry.records.proposals.services import drafting
from registry.records.proposals.services.settling import accept_proposal
from registry.records.proposals.services.steps import approve_proposal, request_approval
from registry.records.review.checks import RULES, Level
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION
from tests.organization.factories import person
from tests.printing.papers import fold
from tests.records.checks.passages import excerpts
from tests.records.factories import UNDER_THE_ACT, draft, edited, section, the_record
from tests.records.paper_factories import TEXTS, paper_draft
from tests.registry.factories import registered_activity, submitted_activity
from tests.writes import refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
STOPS = {"F1", "F2", "F3", "F4"}


def lines(proposal, code):
    """The sentences of a rule on the file; none when it found nothing."""
    (one,) = [one for one in check_file(proposal).results if one.rule.code == code]
    return list(one.finding.lines) if one.finding else []


def test_only_what_a_step_refuses_keeps_a_file_back():
    assert {code for code, rule in RULES.items() if rule.level is Level.STOP} == STOPS


def test_a_complete_file_is_kept_back_by_nothing_and_goes_on():
    proposal = draft()
    assert check_file(proposal).stops == []
    request_approval(proposal, actor=SYSTEM)


def test_a_box_left_empty_is_named_as_the_step_names_it():
    proposal = draft(purpose="")
    assert lines(proposal, "F1") == [
        "電算結合記録票「特別区民税・都民税に関する業務（株式会社NTTデータ）」：電算結合の目的"
    ]
    with refused(DomainError, "つぎの項目を入力してください"):
        request_approval(proposal, actor=SYSTEM)


def test_a_file_without_a_sheet_says_so():
    department = section("収納課")
    clerk = person(Role.CLERK, department)
    proposal = drafting.create_proposal(title="空の案件", department=department, actor=clerk)
    assert lines(proposal, "F1") == ["記録票が1枚もありません。"]


def test_what_contradicts_itself_is_told_only_of_whole_sheets():
    outside = {"applied_on": "令和4年4月1日"}
    assert "適用日は、目的外利用の期間内の日にしてください。" in lines(draft(OUT_OF_PURPOSE, **outside), "F2")[0]
    assert lines(draft(OUT_OF_PURPOSE, **outside | {"purpose": ""}), "F2") == []


def test_both_lines_of_the_period_are_one_too_many():
    """学校: 「令和3年11月30日から令和4年3月31日まで」 and a leftover 「平成12年4月 日以降継続」."""
    assert len(lines(draft(OUT_OF_PURPOSE, continues_from="平成12年4月"), "F3")) == 1
    assert lines(draft(OUT_OF_PURPOSE), "F3") == []


def test_a_case_under_the_act_cites_no_criterion():
    late = {"applied_on": "令和5年4月3日", "period_from": "令和5年4月3日", "period_to": "令和6年3月31日"}
    (line,) = lines(draft(OUT_OF_PURPOSE, **late), "F4")
    assert "令和5年4月1日から新しい事例に使えません" in line


def test_remarks_on_a_sheet_stand_among_the_checks():
    (line,) = lines(draft(partner_name="未定（入札により決定する。）"), "F5")
    assert "相手方が未定です。" in line


def test_the_business_is_registered_and_in_force_on_the_first_day():
    version = registered_activity(number_as_printed="0545-01")
    record = the_record(draft(department=version.department, received_items="生年月日"))
    for values, words in [
        ({}, "業務登録が選択されていません。"),
        ({"activity_number": "0545-09"}, "業務登録に、番号「0545-09」に該当する業務がありません。"),
        (
            {"activity_number": "0545-01", "linked_on": "令和2年4月"},
            "業務登録は、効力発生日（令和2年4月1日）に",
        ),
        ({"activity_number": "0545-01", "activity_name": "別の業務"}, "業務の名称が、業務登録の"),
    ]:
        with rolled_back(values):
            (line,) = lines(edited(record, **values).proposal, "F6")
            assert words in line


def test_an_activity_that_is_submitted_for_the_first_day_is_no_warning_but_is_registered_first():
    version = submitted_activity(started_on=PartialDate.of(date(2024, 4, 1)))
    given = {"activity": version.activity, "activity_name": version.name, "department": version.department}
    (line,) = lines(draft(linked_on="令和6年3月", **given), "F6")
    assert "効力がありません" in line
    proposal = draft(linked_on="令和6年4月", **given)
    assert lines(proposal, "F6") == []
    proposal = approve_proposal(request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    with refused(DomainError, "先に業務を登録"):
        accept_proposal(proposal, actor=SYSTEM)
    with rolled_back("registered from a later day"):
        register_activity(version, on=date(2024, 5, 1), actor=SYSTEM)
        assert "効力がありません" in lines(proposal, "F6")[0]
    send_back(version, reason="再検討", actor=person(Role.OFFICE))
    assert "効力がありません" in lines(proposal, "F6")[0]


def test_the_business_that_provides_is_registered_too():
    found = lines(draft(OUT_OF_PURPOSE, providing_number="1303-02"), "F6")
    assert len(found) == 2
    assert "目的外利用させる業務の登録に、番号「1303-02」に該当する業務がありません。" in found[1]


@pytest.mark.parametrize(
    ("name", "is_several"),
    [
        ("株式会社見本印刷、見本入力株式会社", True),
        ("㈱見本印刷および（有）見本入力", True),
        ("見本共同企業体（株式会社見本印刷、見本入力株式会社）", False),
        ("株式会社見本・印刷", False),
    ],
)
def test_several_companies_on_one_sheet_are_pointed_out(name, is_several):
    assert any("相手方ごとに" in line for line in lines(draft(partner_name=name), "F5")) == is_several


def test_a_new_sheets_items_that_its_business_lacks_are_named():
    version = registered_activity(number_as_printed="0545-01", items="1氏名、2現住所")
    given = {"activity_number": "0545-01", "activity_name": version.name, "linked_on": "令和6年4月"}
    items = {"provided_items": "氏名、住所（方書を含む）、生年月日・性別", "received_items": "送信する項目と同じ。"}
    (line,) = lines(draft(department=version.department, **given, **items), "F15")
    assert "「生年月日」「性別」が、業務登録の" in line


def test_a_business_in_force_under_its_name_is_fine():
    version = registered_activity(number_as_printed="0545-01")
    given = {"activity_number": "0545-01", "activity_name": version.name, "linked_on": "令和6年4月"}
    given["received_items"] = "生年月日"
    assert lines(draft(department=version.department, **given), "F6") == []
    (line,) = lines(draft(**given), "F6")
    assert f"業務登録は、{version.department.name}の所管です" in line


def test_the_ground_for_other_authorities_needs_one():
    grounds = {"grounds": ["act_public_body"], "ground_reason": "見守りのため", "ground_law": ""}
    record = the_record(draft(PROVISION, **UNDER_THE_ACT["provision"] | grounds))
    for partner, found in {
        "見守り協議会": 1,
        "東京都": 0,
        "練馬警察署": 0,
        "株式会社練馬区": 1,
        "日本年金機構": 0,
    }.items():
        record = edited(record, partner_name=partner)
        assert len(lines(record.proposal, "F7")) == found, partner


def test_a_paper_cites_the_criterion_of_the_sheet_in_its_words():
    texts = {"reason": "承認基準の類型1を適用する。", "example": "1｜目的外利用の類型1にあたる場合｜"}
    paper = paper_draft(draft(OUT_OF_PURPOSE), code="paper-criterion", texts=texts)
    assert lines(paper.proposal, "F8") == []
    other = {"reason": "承認基準の類型2を適用する。", "example": "2｜別の文言｜"}
    paper = paper_draft(draft(OUT_OF_PURPOSE), code="paper-criterion", texts=other)
    assert len(lines(paper.proposal, "F8")) == 2


def test_the_responsible_person_is_the_head_of_the_department():
    head = the_record(draft()).proposal.department.head_title
    assert lines(draft(responsible=f"区民部{head}"), "F9") == []
    assert "区民部税務課長" in lines(draft(responsible="区民部税務課長"), "F9")[0]


def test_items_and_partner_are_those_of_the_sheet():
    items = "【区が送信する項目】\n住所、氏名（カナ）、生年月日\n【区が受信する項目】\n口座の有無"
    paper = paper_draft(draft(), texts=TEXTS | {"items": items, "partner": "株式会社エヌ\n東京都江東区"})
    assert lines(paper.proposal, "F10") == ["提供する項目：資料のみに記載項目　生年月日"]
    assert len(lines(paper.proposal, "F11")) == 1


def test_an_item_that_only_the_sheet_has_is_named_too():
    paper = paper_draft(draft(provided_items="氏名、住所、性別"))
    assert "提供する項目：記録票のみに記載項目　性別" in lines(paper.proposal, "F10")


def test_what_is_quoted_stands_in_a_source():
    quoted = [passage for rule in RULES.values() for passage in rule.passages if passage.quoted]
    assert len(quoted) >= 20
    assert [passage.words for passage in quoted if fold(passage.words) not in excerpts()] == []


def test_a_sheet_that_outlasts_its_activity_is_told_so_on_the_page_of_a_step(client):
    version = registered_activity(number_as_printed="0545-01")
    abolish_activity(version, on=date(2025, 2, 1), reason="終了のため", actor=SYSTEM)
    given = {"activity_number": "0545-01", "activity_name": version.name, "continues_from": ""}
    given |= {"period_from": "R6.4.1", "period_to": "R7.1.31"}
    proposal = draft(PROVISION, department=version.department, **UNDER_THE_ACT["provision"] | given)
    assert lines(proposal, "F6") == []
    edited(the_record(proposal), period_to="R7.3.31")
    client.force_login(person(Role.CLERK, version.department))
    assert "令和7年2月1日に廃止" in client.get(reverse("request_approval", args=[proposal.pk])).text
