"""A count is entered as a number, and the total of persons is one figure everywhere."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.duties.services.duties import exempt_notice
from incidents.duties.standing import duties_of
from incidents.importing.resources import IncidentResource
from incidents.models import DutyReply, Incident, Quantity, StatementKind, YearlyTable
from incidents.models.quantities import count_words
from incidents.publication import sheets
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.statements.forms import CompleteStatementForm
from incidents.statements.report_previews import preview_with_input
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports import incident_table
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import IncidentKindFactory, answered, confirmed, edited, known, reported
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import drafted, page, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()
WHOLE_LIST = "668名分（対象者650名分、送付先に指定された方18名分）"
PAPERS = [
    (StatementKind.PROMPT, "act"),
    (StatementKind.FINAL, "act"),
    (StatementKind.PRESS_RELEASE, ""),
    (StatementKind.COUNCIL_REPORT, ""),
]

_officer, officer = shared(officer_with_policy)


def row(number, kind, what, value, unit="", certainty=""):
    columns = {"kind": kind, "what": what, "value": value, "unit": unit, "certainty": certainty}
    return {f"count_{number}_{name}": typed for name, typed in columns.items()}


def exactly(persons):
    return {"persons": persons, "persons_certainty": "exact"}


GROUPS = row(1, "breakdown", "対象者", "650") | row(2, "breakdown", "送付先に指定された方", "18")


def report(client, **typed):
    url = reverse("report_incident")
    facts = {"title": "名簿の誤送付", "summary": "名簿を送付", "occurred_on": "R6.5.9", "noticed_on": "R6.5.10"}
    facts |= {"department": DepartmentFactory().pk, "actor": "ward", "kind": IncidentKindFactory().pk, "accept": "on"}
    facts |= dict.fromkeys(CLEAR, "no") | {"data_items": "氏名、住所", "cause": "確認不足"}
    return client.post(url, boxes(client, url) | facts | typed)


def words(incident, counted="affected"):
    return "、".join(count_words(incident.quantities.filter(is_removed=False, counted=counted)))


def by_number(incident):
    return next(one.suggestion for one in duties_of(incident, TODAY).questions if one.head.code == "rule43-4")


def printed(incident, kind, law=""):
    return "\n".join(texts(drafted(Incident.objects.get(pk=incident.pk), kind, law, TODAY)).values())


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        ({}, ""),
        ({"persons": "１，４５０", "persons_certainty": "at_most"}, "最大1,450名分"),
        ({"persons_certainty": "unknown"} | row(3, "other", "台帳", "2", "箱分", "about"), "人数不明、台帳約2箱分"),
        (exactly("30") | row(1, "breakdown", "3年1組（最大の組）", "20"), "30名分（3年1組（最大の組）20名分）"),
        (row(1, "breakdown", "児童", "30") | row(2, "breakdown", "保護者", "", "", "unknown"),
         "30名分以上（児童30名分、保護者人数不明）"),
        (exactly("660") | GROUPS | row(3, "breakdown", "うち重複", "8"),
         "660名分（対象者650名分、送付先に指定された方18名分、うち重複8名分）"),
        (exactly("5") | row(1, "gross", "", "12", "人"), "5名分、延べ12名分"),
    ],
)  # fmt: skip
def test_what_is_entered_prints_as_typed_and_survives_the_next_edit(typed, stored):
    office = signed_in(Role.OFFICE)
    assert report(office, **typed).status_code == 303
    incident = Incident.objects.get()
    assert words(incident) == stored
    url = reverse("edit_incident", args=[incident.pk])
    assert office.post(url, boxes(office, url) | row(6, "handled", "申請書", "276", "枚")).status_code == 303
    assert (words(incident), words(incident, "handled")) == (stored, "申請書276枚")
    assert not incident.quantities.filter(is_removed=True).exists()


@pytest.mark.parametrize(
    ("typed", "field", "message"),
    [
        ({"persons": "約30名"}, "persons", "数字だけで"),
        ({"persons": "0"}, "persons", "1以上"),
        ({"persons": "30"}, "persons_certainty", "選択して"),
        ({"persons": "30", "persons_certainty": "unknown"}, "persons", "空欄にして"),
        ({"persons_certainty": "about"}, "persons", "「不明」を選択"),
        (row(1, "", "児童", "3"), "count_1_kind", "選択して"),
        (row(1, "breakdown", "児童", ""), "count_1_value", "入力して"),
        (row(1, "other", "", "3"), "count_1_unit", "例：件"),
        (row(1, "other", "", "3", "名"), "count_1_unit", "「人数の内訳」"),
        (exactly("18") | GROUPS, "count_1_value", "超えています"),
        (exactly("660") | GROUPS, "persons", "内訳の合計（668名分）"),
        ({"persons": "660", "persons_certainty": "at_most"} | GROUPS, "persons", "「うち重複」"),
        (exactly("660") | GROUPS | row(3, "breakdown", "うち重複", "7"), "persons", "内訳の合計（668名分）"),
        (exactly("660") | GROUPS | row(3, "breakdown", "うち児童", "8"), "persons", "内訳の合計（668名分）"),
        (GROUPS | row(3, "breakdown", "うち重複", "8"), "persons", "対象の人数を入力"),
    ],
)
def test_a_count_that_cannot_be_meant_is_refused_at_its_field(typed, field, message):
    response = report(signed_in(Role.OFFICE), **typed)
    form = response.context["form"]
    assert (list(form.errors), message in form.errors[field][0]) == ([field], True)
    assert all(form[name].value() == value for name, value in typed.items())
    assert not Incident.objects.exists()


@pytest.mark.parametrize(
    "typed",
    [GROUPS, exactly("668") | GROUPS],
    ids=["groups", "total-and-groups"],
)
def test_two_groups_of_persons_are_one_total_everywhere(officer, typed):
    desk = DeskUser(officer)
    report(desk.client, **typed)
    incident = Incident.objects.get()
    reported(figures="2名分", occurred_on="R6.6.1")
    assert "・668名分" in desk.visit(incident).text
    assert (by_number(incident).reply, WHOLE_LIST in by_number(incident).why) == (DutyReply.YES, True)
    incident = answered(incident, TODAY, rule43_4="yes")
    assert duties_of(incident, TODAY).notice.groups.owed == 668
    assert [kind for kind, law in PAPERS if WHOLE_LIST not in printed(incident, kind, law)] == []
    assert confirmed(incident).shown["figures"] == [WHOLE_LIST]
    assert WHOLE_LIST in desk.client.get(reverse("incident_list")).text

    year = desk.client.get(reverse("incident_year"), {"year": 2024}).context
    (line,) = [one for one in incident_table.texts(year["table"]) if one["figures"] == [WHOLE_LIST]]
    assert incident_table.data_of(line)["quantities"] == [{"value": 668, "unit": "名分", "certainty": "確定"}]


def test_an_upper_bound_is_reportable_and_gives_way_to_the_persons_who_are_found(officer, client):
    desk = DeskUser(officer)
    report(desk.client, persons="1450", persons_certainty="up_to", leakage="feared")
    incident = Incident.objects.get()
    assert by_number(incident).reply == DutyReply.YES
    incident = answered(incident, TODAY, rule43_4="yes")
    for kind, law in PAPERS:
        paper = printed(incident, kind, law)
        assert paper.count("1,450") == paper.count("最大約1,450") > 0, kind
    assert "おそれ" in printed(incident, StatementKind.PROMPT, "act")
    assert "1,450人" not in str(duties_of(incident, TODAY).notice.groups)
    now = {"on": TODAY, "actor": SYSTEM}
    incident.refresh_from_db()
    incident = exempt_notice(incident, exemption="difficult", measure="ホームページで公表", lock=incident.lock, **now)
    assert not duties_of(incident, TODAY).notice.is_open
    public = {"publication": "at_once", "publication_ground": "本人を特定できないため"}
    confirmed(incident, summary="宛名ラベルを重ねて貼った荷物を送付したおそれがあります。")
    incident = decide_publication(incident, reason="", lock=incident.lock, **public, **now)
    publish_incident(incident, published_on=TODAY, lock=incident.lock, **now)
    public_page = reverse("public_entry", args=["incidents", incident.token])
    assert "最大約1,450名分" in client.get(public_page).text

    desk.page = desk.open(reverse("edit_incident", args=[incident.pk]))
    desk.click("保存", reason="ラベルの回収で判明したため", **exactly("212"))
    incident.refresh_from_db()
    assert duties_of(incident, TODAY).notice.groups.owed == 212
    assert "212名分" in printed(incident, StatementKind.FINAL, "act")
    confirmed(incident, summary="宛名ラベルを重ねて貼った荷物を送付しました。")
    decide_publication(incident, reason="人数が確定したため", lock=incident.lock, **public, **now)
    corrected = client.get(public_page).text
    assert ("212名分" in corrected, "1,450" in corrected) == (True, False)


def test_a_draft_asks_for_the_missing_count_as_a_number(officer):
    desk = DeskUser(officer)
    incident = answered(known(figures="", **CLEAR), TODAY, rule43_4="yes")
    paper = drafted(incident, StatementKind.PROMPT, "act", TODAY)
    url = page("complete_statement", paper)
    shown = boxes(desk.client, url)
    assert "text_persons" not in shown
    assert desk.client.post(url, shown | GROUPS).status_code == 303
    assert (words(incident), texts(paper)["persons"]) == (WHOLE_LIST, WHOLE_LIST)


def test_the_desks_preview_of_a_paper_has_the_count_that_is_being_entered(officer):
    incident = answered(known(figures="", **CLEAR), TODAY, rule43_4="yes")
    paper = drafted(incident, StatementKind.FINAL, "act", TODAY)
    form = CompleteStatementForm(
        exactly("150") | {"paper_day": str(TODAY), "lock": paper.lock}, statement=paper, actor=officer
    )
    assert form.is_valid()
    _row, sections = preview_with_input(paper, form.arguments())
    assert [one.text for one in sections if one.key == "persons"] == ["150名分"]


def test_the_history_tells_a_changed_count_in_one_line(officer):
    desk = DeskUser(officer)
    incident = known(figures="1名分")
    desk.page = desk.open(reverse("edit_incident", args=[incident.pk]))
    desk.click("保存", persons="2", **row(1, "other", "", "1", "通"))
    entries = desk.client.get(incident.get_absolute_url(), {"tab": "history"}).context["entries"]
    told = [(change.label, change.before, change.after) for change in entries[0].changes if "件数" in change.label]
    assert told == [("件数・人数", "1名分", "2名分、1通")]


def test_closing_asks_for_the_missing_count_alone(officer):
    desk = DeskUser(officer)
    incident = answered(known(figures="", cause="確認不足", noticed_on="R6.5.10", **CLEAR), TODAY)
    desk.page = desk.open(reverse("edit_incident", args=[incident.pk]) + "?only=closing")
    assert "対象の人数を入力してください" in desk.click("保存", status=422).text
    desk.click("保存", persons_certainty="unknown")
    assert words(incident) == "人数不明"


def test_a_table_that_was_issued_without_the_total_is_not_outdated_by_it():
    incident = known(figures="対象者650名分、送付先に指定された方18名分")
    confirmed(incident)
    table = YearlyTable(fiscal_year=2024)
    (line,) = sheets.as_it_stands(table)["rows"]
    del line["quantities"]
    line["figures"] = ["対象者650名分", "送付先に指定された方18名分"]
    table.printed = {"rows": [line], "marks_doubts": True}
    assert sheets.as_it_stands(table)["rows"] == [line]
    confirmed(edited(incident, "対象者650名分、送付先に指定された方19名分"))
    assert sheets.as_it_stands(table)["rows"][0]["figures"][0].startswith("669名分")


@pytest.mark.parametrize(
    "typed",
    [
        {"persons": "1450", "persons_certainty": "up_to"} | GROUPS | row(3, "other", "", "4", "通"),
        exactly("30") | row(1, "breakdown", "3年1組", "20") | row(2, "other", "", "3", "か月分"),
    ],
)
def test_an_export_is_imported_again_without_a_change(run, typed):
    report(signed_in(Role.OFFICE), **typed)
    Incident.objects.get().store_as(SYSTEM, action="close_incident", status="closed")
    exported = IncidentResource().export().csv
    assert run(exported)[0]["same"] == 1
    assert run(exported.replace("名簿を送付", "名簿を誤って送付"))[0]["changed"] == 1
    assert (Incident.objects.get().summary, Quantity.objects.filter(is_removed=True).count()) == ("名簿を誤って送付", 0)
