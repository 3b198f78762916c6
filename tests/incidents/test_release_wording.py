"""A release and a letter read like a municipality's own, and print only what the fields say."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from incidents.cases.services.measures import edit_measures
from incidents.models import Incident, Statement, StatementKind, StatementSection, Telling
from incidents.publication.services.yearly_tables import obstacles
from incidents.statements.checks import drafted_now
from incidents.statements.services import draft_statement
from nerima_core.common import fiscal_year
from nerima_core.history.writing import SYSTEM
from tests.incidents.factories import edited
from tests.incidents.pages import boxes
from tests.incidents.test_desk import TODAY, _people, leak, opened, send
from tests.incidents.test_statements import drafted, event
from tests.wards import shared

pytestmark = pytest.mark.django_db

LETTER, RELEASE = StatementKind.NOTICE, StatementKind.PRESS_RELEASE
WORDED = {"public_title": "通知の誤送付", "public_summary": "通知を誤って郵送しました。", "contact": "収納課"}
_rows, people = shared(_people)


def told(incident, audience="persons", **values):
    row = Telling(incident=incident, audience=audience, told_on=str(TODAY), **values)
    return row.store_as(SYSTEM, action="load_demo")


def printed(incident, kind=RELEASE):
    paper = Statement(incident=Incident.objects.get(pk=incident.pk), kind=kind, paper_day=TODAY, has_particulars=True)
    return {section.key: section.text for section in drafted_now(paper) if section.text}


def test_it_opens_with_what_happened_and_the_apology(people):
    incident = leak(leakage="feared", recovery="all", noticed_on=str(TODAY - timedelta(days=4)), **WORDED)
    release = printed(incident)
    assert list(release)[:4] == ["when", "where", "overview", "apology"]
    summary, *days = release["overview"].splitlines()
    assert summary == WORDED["public_summary"]
    assert days == [f"発生日：{incident.occurred_words}", f"最初に発覚した日：{incident.noticed_on.told()}"]
    assert (
        release["state"]
        == "この事故により、個人情報が漏えいしたおそれがあります。\n対象の個人情報は、全て回収済みです。"
    )
    assert "course" not in release
    letter = printed(incident, LETTER)
    assert letter["lead"].startswith("このたび、つぎのとおり、皆様の個人情報が漏えいしたおそれがあります。ご迷惑")
    assert all(line.endswith(("す。", "た。")) or line in days for line in letter["overview"].splitlines())


def test_a_letter_claims_no_leak_of_its_reader_while_the_count_is_an_upper_bound(people):
    letter = printed(leak("最大約1,450名分", leakage="yes", **WORDED), LETTER)
    assert "皆様の個人情報が事故の対象に含まれているおそれがあります。" in letter["lead"]


def test_a_deletion_is_not_called_a_recovery(people):
    state = printed(leak(recovery="deleted", **WORDED))["state"]
    assert "全て削除されたことを確認しています。" in state
    assert "回収" not in state


@pytest.mark.parametrize("note", ["委託先から区に連絡", "電車内にかばんを置き忘れる"])
def test_a_list_is_in_one_style_throughout(people, note):
    incident = leak(**WORDED)
    told(incident, means="phone", persons=36, public_text="36名に電話した")
    event(incident, str(TODAY), "内部", public_text="書類を回収した", is_worded=True)
    edit_measures(incident, values={"text": "研修を行う"}, on=TODAY, actor=SYSTEM)
    release = printed(incident)
    assert release["course"].endswith("書類を回収しました。")
    assert release["response"].endswith("36名に電話しました。")
    assert release["after"] == "研修を行います。"
    event(incident, str(TODAY), "内部", public_text=note, is_worded=True)
    edit_measures(incident, values={"text": "2人体制"}, on=TODAY, actor=SYSTEM)
    release = printed(incident)
    assert "。" not in release["course"] + release["response"]
    assert release["after"].splitlines() == ["再発防止策は、つぎのとおりです。", "・研修を行う", "・2人体制"]


def test_the_warning_the_means_of_payment_and_the_telephone_are_answers(people):
    office = people[0]
    incident = leak(risks_property=True, data_items="口座振替の有無、カード番号")
    letter = drafted(incident, LETTER, day=TODAY)
    typed = {
        "what": "一覧",
        "way": "lost",
        "contact": "電話相談係",
        "telephone": "03-0000-0000",
        "payment_means": "card",
    }
    assert send(office, opened(office, incident, f"?paper={letter.pk}"), "この文で確定", **typed).status_code == 303
    assert Incident.objects.get().telephone == "03-0000-0000"
    for kind in (LETTER, RELEASE):
        paper = printed(incident, kind)
        assert paper["advice"] == "クレジットカードに、身に覚えのない取引がないかをご確認ください。"
        assert paper["contact"] == "電話相談係\n電話　03-0000-0000"
    url = reverse("word_incident", args=[incident.pk])
    office.post(url, boxes(office, url) | {"warns_of_fraud": "on"})
    assert "不審な電話" in printed(incident)["advice"]


def test_a_summary_with_a_former_count_stops_the_yearly_table(people):
    incident = leak("1名分", "rule43_1", cause="確認不足", public_summary="督促状1通を誤って郵送しました。")
    year = fiscal_year.of(incident.occurred_on.start)
    after = date(year + 1, 5, 1)
    assert obstacles(year, after) == []
    edited(incident, "2名分")
    assert [obstacle.words for obstacle in obstacles(year, after)] == ["1番の内容に、変更前の数（1）が残っています"]


def test_names_are_asked_about_only_where_there_are_some(people):
    url = reverse("decide_publication", args=[leak(**WORDED).pk])
    assert "名前ではない" not in people[0].get(url).text
    typed = boxes(people[0], url) | {"publication": "at_once", "public_summary": "山田さんに郵送しました。"}
    assert "語（山田さん）は、名前ではない" in people[0].post(url, typed).text


def joint_release():
    first = leak(cause="確認不足", **WORDED)
    second = leak(cause="盗難", **WORDED | {"public_title": "名簿の盗難", "public_summary": "名簿が盗まれました。"})
    given = {"kind": RELEASE, "law": "", "paper_day": TODAY}
    return draft_statement(first, others=[second], actor=SYSTEM, **given)


def test_two_incidents_stand_one_after_the_other(people):
    whole = "\n".join(f"{section.heading}\n{section.text}" for section in joint_release().sections.all())
    order = ["「通知の誤送付」、「名簿の盗難」の2件", "お詫び", "事案１", "郵送しました", "確認不足"]
    order += ["事案２", "盗まれました", "原因\n盗難", "収納課"]
    places = [whole.index(words) for words in order]
    assert places == sorted(places)
    assert whole.count("お詫び") == whole.count("収納課") == 1


def test_a_draft_of_an_earlier_version_loses_no_fact_to_the_new_arrangement(people):
    release = joint_release()
    Incident.objects.last().store_as(SYSTEM, action="load_demo", recovery="all")
    StatementSection(statement=release, key="overview", text="概要").save_as(SYSTEM, action="load_demo")
    now = {section.key: section.text for section in drafted_now(Statement.objects.get())}
    assert [words in now["overview"] for words in ("郵送しました", "全て回収済み", "盗まれました")] == [True] * 3
