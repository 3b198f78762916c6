"""公表した事故: everybody reads and finds what the ward decided to publish, from its day on, until it is cancelled."""

import json
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.models import PublicationPolicy, YearlyTable
from incidents.publication.services.publishing import decide_publication
from incidents.publication.services.yearly_tables import edit_yearly_table
from nerima_core.history.write_context import SYSTEM
from nerima_core.search import writing
from nerima_privacy.bench.timing import statements
from registry.file_register.services.publishing import correct_file_entry
from tests.exported import read_table
from tests.file_register import factories as files
from tests.incidents.factories import confirmed, edited, reported
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import fold, text_of
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

WORDS = "通知を別の世帯に送付"
LIST = reverse("public_register", args=["incidents"])


def ward_with_criteria():
    """The ward has criteria of publication."""
    seed_layouts(SYSTEM)
    ward()
    return PublicationPolicy(basis="公表基準").save_as(SYSTEM, action="edit_reference")


_rows, criteria = shared(ward_with_criteria)


def published(department=None, day="R6.11.1", way="batch", words=WORDS, **values):
    given = {"occurred_on": "R6.5.10", "cause": "確認不足"} | values
    incident = accept_incident(reported(department, **given), actor=SYSTEM)
    incident.publication, incident.published_on = way, day
    incident.save_as(SYSTEM, action="publish_incident")
    confirmed(incident, summary=words, **{} if "leakage" in values else {"state": ""})
    return incident


def names(client, query=""):
    return [entry.ref.name for entry in client.get(LIST + query).context["entries"]]


def address(incident, name="public_entry"):
    return reverse(name, args=["incidents", incident.token])


def test_a_published_case_is_read_by_its_month_and_its_words_for_everybody(client):
    incident = published(title="石神井東中学校の件", summary="石神井東中学校で誤送付")
    words = client.get(address(incident)).content.decode()
    for told in ("通知を別の世帯に送付", "確認不足", "2名分", "令和6年5月", "令和6年11月1日 公表"):
        assert told in words
    assert "石神井東中学校" not in words + client.get(LIST).content.decode()
    assert "R6.5.10" not in words
    assert names(client) == ["誤送付（令和6年5月）"]


def test_only_what_was_decided_on_is_public_and_from_its_day_on(client, criteria):
    published(way="withheld", publication_ground="本人が特定されるおそれがある")
    published(way="")
    published(day=(timezone.localdate() + timedelta(days=1)).isoformat())
    accept_incident(reported(), actor=SYSTEM)
    assert names(client) == []
    incident = published()
    assert (len(names(client)), names(client, "?as_of=R6.10.31")) == (1, [])
    criteria.valid_to = date(2020, 1, 1)
    criteria.save_as(SYSTEM, action="edit_reference")
    assert "entries" not in client.get(LIST).context
    assert "現在公表していません" in client.get(address(incident)).content.decode()
    assert client.get(reverse("public_register_csv", args=["incidents"])).status_code == 404


def test_a_cancelled_case_leaves_the_list_and_its_address_says_so(client):
    incident = published()
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    assert names(client) == []
    answer = client.get(address(incident))
    assert (answer.status_code, "取り消しました" in answer.content.decode()) == (200, True)
    assert "通知を別の世帯" not in answer.content.decode()
    assert json.loads(client.get(address(incident, "public_entry_json")).content)["entry"] is None
    assert "その後に消除または廃止" in client.get(f"{LIST}?as_of=R6.12.1").content.decode()


def test_a_published_case_that_was_put_right_says_so_and_one_changed_in_nothing_public_does_not(client):
    incident = edited(published(), "2名分", title="件名", reason="件名")
    assert [event.what for event in client.get(address(incident)).context["page"].events] == ["公表"]
    days = [date(2024, 11, 5), timezone.localdate()]
    for figures, day in zip(("3名分", "4名分"), days, strict=True):
        incident = edited(incident, figures, reason="調査の結果")
        confirmed(incident, summary=WORDS, state="")
        kept = {name: getattr(incident, name) for name in ("publication", "publication_ground", "lock")}
        incident = decide_publication(incident, **kept, reason="調査の結果", on=day, actor=SYSTEM)
    told = client.get(address(incident)).context["page"].events
    assert [(event.what, event.day) for event in told] == [
        ("訂正", days[1]),
        ("訂正", days[0]),
        ("公表", date(2024, 11, 1)),
    ]
    assert client.get(reverse("public_feed")).text.count("<title>訂正：") == 2
    past = client.get(f"{LIST}?as_of=R6.11.2").text
    assert "令和6年11月2日までに公表" in past
    assert "令和6年11月2日現在" not in past
    assert "調査の結果" not in client.get(address(incident)).content.decode()


def test_the_list_is_narrowed_by_department_and_the_files_hold_the_same(client):
    published(DepartmentFactory(name="国保年金課"))
    published(DepartmentFactory(name="保育課"), occurred_on="令和6年6月", day="R6.11.2")
    assert names(client) == ["誤送付（令和6年6月）", "誤送付（令和6年5月）"]
    assert names(client, "?department=国保年金課") == ["誤送付（令和6年5月）"]
    table = read_table("a.csv", client.get(reverse("public_register_csv", args=["incidents"])).content)
    assert table.columns == ["識別子", "アドレス", "公表日", "事故", "種別", "発生した月", "所管", "起こした者", "内容",
                             "影響のあった数", "原因"]  # fmt: skip
    assert [row.cells[6] for row in table.rows] == ["保育課", "国保年金課"]
    entries = json.loads(client.get(reverse("public_register_json", args=["incidents"])).content)["entries"]
    schema = json.loads(client.get(reverse("public_schema", args=["incidents"])).content)
    wanted = schema["properties"]["entries"]["items"]
    assert [set(entry) for entry in entries] == [set(wanted["properties"])] * 2 == [set(wanted["required"])] * 2
    assert entries[0]["published_on"] == "2024-11-02"


def test_everybody_finds_a_published_case_by_its_words_and_not_by_those_of_the_staff(client):
    incident = published(summary="書類の誤送付")
    writing.rebuild()

    def found(text):
        return [hit.url for hit in client.get(reverse("public_search"), {"q": text}).context["page"].rows]

    assert found("別の世帯") == [address(incident)]
    assert found("書類の誤送付") == []
    kind = incident.kind
    as_published, kind.name = kind.name, "封入誤り"
    kind.save_as(SYSTEM, action="edit_reference")
    assert (found(as_published), found("封入誤り")) == ([address(incident)], [])  # until it is corrected
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    assert found("別の世帯") == []


def test_an_entry_has_no_sheet_of_its_own(client):
    assert client.get(address(published(), "public_entry_pdf")).status_code == 404


def test_pages_ask_as_much_for_many_cases_as_for_few(client):
    first = published()
    urls = [LIST, reverse("public_front"), address(first), f"{reverse('public_search')}?q=世帯"]
    urls += [reverse(f"public_register_{kind}", args=["incidents"]) for kind in ("csv", "json")]
    writing.rebuild()
    few = [statements(lambda url=url: client.get(url)) for url in urls]
    for _ in range(3):
        published()
    writing.rebuild()
    assert [statements(lambda url=url: client.get(url)) for url in urls] == few
    assert max(few) <= 12
    assert few[0] <= 9


def test_an_issued_table_is_read_and_taken_as_files_and_one_not_issued_is_not(client):
    published(DepartmentFactory(name="国保年金課"), actor="contractor", actor_note="区内病院")
    given = {"breaks": "", "note": "", "reason": "", "lock": 0, "on": date(2025, 6, 1), "actor": SYSTEM}
    table = edit_yearly_table(2024, issued_on=None, **given)
    url = reverse("public_incident_year", args=[2024])
    assert client.get(url).status_code == 404
    edit_yearly_table(2024, issued_on=date(2025, 6, 1), **given | {"lock": 1})
    page = client.get(url).content.decode()
    assert "【6年5月】 （委託事業者（区内病院））通知を別の世帯に送付（2名分）" in page
    assert str(table) in client.get(LIST).content.decode()
    assert str(table) in client.get(reverse("public_front")).content.decode()
    csv, data, pdf = (
        client.get(reverse(f"public_incident_year_{kind}", args=[2024])) for kind in ("csv", "json", "pdf")
    )
    assert read_table("a.csv", csv.content).rows[0].cells[5:] == ["2名分", "確認不足", "国保年金課"]
    assert json.loads(data.content)["rows"] == YearlyTable.objects.get().printed["rows"]
    assert "通知を別の世帯に送付" in fold(text_of(pdf.content))


@pytest.mark.both_engines
def test_a_residents_word_for_a_leak_finds_every_published_incident_and_other_words_narrow_it(client):
    letter = published()
    mail = published(words="メールの宛先を表示して送信")
    published(way="")

    def found(text):
        return [hit.url for hit in client.get(reverse("public_search"), {"q": text}).context["page"].rows]

    for text in ["漏えい", "流出", "事故", "漏洩", "個人情報の漏えい事故", "個人情報　流出", "情報が漏れた"]:
        assert found(text) == [address(mail), address(letter)], text
    assert found("メールの流出") == found("事故 ﾒｰﾙ") == [address(mail)]
    assert found("交通事故") == found("個人情報") == []
    assert len(names(client, "?q=漏えい")) == 2


def test_the_changes_of_one_cause_are_one_line_of_the_news_and_bury_nothing(client):
    incident = published()
    department = DepartmentFactory()
    day = date(2025, 4, 1)
    for number in range(10):
        version = files.published(files.registered_file(department, name=f"台帳{number}")).version
        files.changed_file(version, day, request_office="西庁舎の窓口")
        correct_file_entry(version.file, on=day, actor=SYSTEM)
    lines = html.fromstring(client.get(reverse("public_front")).text).xpath("//aside//li")
    assert [line.findtext(".//strong") for line in lines] == ["修正"] + ["公表"] * 7
    assert "10件" in lines[0].text_content()
    assert len(set(lines[0].xpath(".//@href"))) == 10
    assert lines[1].xpath(".//@href") == [address(incident)]
