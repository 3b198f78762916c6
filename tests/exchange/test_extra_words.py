"""A label, a title or a telephone number in a cell is never stored as a name."""

import pytest

from incidents.models import Incident
from nerima_core.common.values.names import party_name_warning, read_party
from registry.activities.models import ActivityVersion
from tests.exchange.test_charts_and_rosters import mayor, paths, run  # noqa: F401
from tests.incidents.factories import reported


@pytest.mark.parametrize(
    "text",
    ["名称 見本町内会", "名称：見本町内会", "【名称】見本町内会", "（名　称）見本町内会", "団体名　見本町内会",
     "商号又は名称:見本町内会", "名称\n見本町内会", "委託先：見本町内会"],
)  # fmt: skip
def test_a_label_is_no_part_of_a_partners_name(text):
    assert read_party(text) == (("見本町内会", ""), "")


@pytest.mark.parametrize("text", ["名称研究所", "名称：", "見本 名称 研究会", "（株）見本"])
def test_a_name_without_a_label_stays_whole(text):
    assert read_party(text).value.name == text


@pytest.mark.parametrize(
    "text",
    ["正式名称：見本町内会", "屋号:見本商店", "名称＝見本町内会", "受託業者　見本印刷", "1 名称 見本町内会",
     "・名称：見本町内会", "＜名称＞見本町内会", "【契約相手方】見本印刷", "見本印刷株式会社 御中"],
)  # fmt: skip
def test_an_unknown_label_in_a_partners_name_is_asked_about(text):
    assert "名称以外の語" in party_name_warning(text)


@pytest.mark.parametrize("text", ["名称：見本町内会", "Re:Mihon株式会社", "（株）見本", "見本事業者協会 東京支部"])
def test_a_name_that_is_understood_is_not_asked_about(text):
    assert party_name_warning(text) == ""


@pytest.mark.django_db
def test_a_department_is_found_beside_its_contact_details_which_are_noted(run, section):  # noqa: F811
    cells = [
        "収納課\n03-0000-0001",
        "収納課　０３（００００）０００１",
        "区民部 収納課（内線1234）",
        "収納課 管理係\nTEL：03-0000-0001（直通）\nFAX：03-0000-0002",
        "収納課\nshuno@example.com",
        "所管課：収納課",
    ]
    rows = "".join(f'見本{letter}の業務,"{cell}",R5.4.1\n' for letter, cell in zip("甲乙丙丁戊己", cells, strict=True))
    report = run("registry", f"業務の名称,所管課,登録年月日\n{rows}")
    assert (report["errors"], report["questions"]) == ([], [])
    assert [version.department for version in ActivityVersion.objects.all()] == [section] * len(cells)
    assert sum("と読みました" in note["message"] for note in report["notes"]) == len(cells)


@pytest.mark.django_db
def test_a_department_beside_other_words_is_offered(run, section):  # noqa: F811
    report = run("registry", '業務の名称,所管課,登録年月日\n見本の業務,"収納課\n本庁舎の四階の窓口の奥",R5.4.1\n')
    assert "名称の近い組織：「区民部 収納課」" in report["errors"][0]["message"]


@pytest.mark.django_db
def test_a_telephone_number_is_no_department_of_an_incident(run, section):  # noqa: F811
    kind = reported(section).kind.name
    row = f'{kind},【3年5月】通知を別人に送付（2名分）,確認不足,"収納課\n電話 03-0000-0001"'
    report = run("incidents", f"種別,内容,原因,所管\n{row}\n")
    assert report["errors"] == []
    assert [share.name for share in Incident.objects.latest("pk").departments.all()] == ["収納課"]
    assert any("03-0000-0001" in note["message"] for note in report["notes"])


@pytest.mark.django_db
@pytest.mark.parametrize(
    "line",
    [",行政機構", ",出先機関", ",本庁", ",公の施設", ",行政委員会等", "市長部局,", ",★ 公の施設", ",[本庁]",
     ",～出先機関～", ",― 本庁 ―", ",〈本庁〉"],
)  # fmt: skip
def test_a_title_among_the_units_of_a_chart_is_asked_about(run, mayor, line):  # noqa: F811
    report = run("departments", f"部,課\n総務部,総務課\n{line}\n,人事課\n")
    assert ["組織の名称ですか" in question["message"] for question in report["questions"]] == [True]
    assert paths() == set()


@pytest.mark.django_db
@pytest.mark.parametrize("line", [",【本庁】", "【本庁】,", ",■ 公の施設", "■ 公の施設,"])
def test_a_marked_title_in_a_chart_is_left_out_with_a_note(run, mayor, line):  # noqa: F811
    report = run("departments", f"部,課\n総務部,総務課\n{line}\n,人事課\n")
    assert paths() == {"市長/総務部/総務課", "市長/総務部/人事課"}
    assert f"取り込みません（表題・注記）：{line.strip(',')}" in [note["message"] for note in report["notes"]]


@pytest.mark.django_db
def test_a_unit_whose_name_ends_like_a_title_is_not_asked_about(run, mayor):  # noqa: F811
    report = run("departments", "部,課\n福祉部,福祉課\n,介護老人保健施設\n,見本研究機構\n,組織課\n")
    assert (report["questions"], len(paths())) == ([], 4)
