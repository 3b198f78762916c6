"""The letter and the press release say what happened, in です・ます, and are issued as they were approved."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.cases.services.measures import edit_measures
from incidents.models import Incident, Statement, StatementKind
from incidents.publication.wording import proposed_summary
from incidents.statements import sheets
from incidents.statements.paper_kind import STATEMENTS
from incidents.statements.wording_baselines import adopt_wording
from incidents.timeline.services import edit_event
from nerima_core.dispatches.services.approvals import Standing
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from tests.dispatches import desk as approval
from tests.incidents.factories import edited
from tests.incidents.pages import boxes
from tests.incidents.test_desk import MARK, TODAY, _people, leak, opened, send
from tests.incidents.test_statements import complete, drafted, event, issued, page, texts
from tests.incidents.test_statements import edited as edited_paper
from tests.organization.factories import DepartmentFactory
from tests.upgrade.finishing import words
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

LETTER, RELEASE = StatementKind.NOTICE, StatementKind.PRESS_RELEASE
WORDED = {"public_title": "誤送信", "public_summary": "誤送信しました。", "contact": "電話　1234"}
_rows, people = shared(_people)


def test_a_draft_names_the_sentences_that_stay_as_typed(people):
    incident = leak(cause="件数が多かった。照合しなかった。", data_items="氏名、滞納額", **WORDED)
    edit_measures(incident, values={"text": "2人体制"}, on=TODAY, actor=SYSTEM)
    release = drafted(incident, RELEASE, day=TODAY)
    shown = words(opened(people[0], incident, f"?paper={release.pk}"))
    assert "：「件数が多かった」。" in shown
    assert "事情が分かる語（滞納）" in shown
    release = edited_paper(release, cause="照合しませんでした。", after="2人で行います。", data_items="氏名、金額")
    assert list(STATEMENTS.cautions(release)) == []


@pytest.mark.parametrize("kind", [LETTER, RELEASE])
def test_a_draft_does_not_ask_for_what_the_case_has_learnt_since(people, kind):
    approval.choose()
    office = people[0]
    incident = leak(cause="", secondary_damage="none")
    paper = drafted(incident, kind, day=TODAY)
    edited(Incident.objects.get(), "150名分", cause="確認不足")
    query = f"?paper={paper.pk}"
    send(office, opened(office, incident, query), "この文で確定", telephone="1111", what="一覧", way="mail")
    shown = opened(office, incident, query)
    assert not shown.xpath("//*[starts-with(@name, 'blank_') or @name='text_cause']")
    assert send(office, shown, "保存して決裁依頼", number="第1号").status_code == 303
    assert texts(paper)["contact"].endswith("電話　1111")


def test_the_summary_is_built_from_what_is_asked_and_the_bare_default_is_not_taken(people):
    office, incident = people[0], leak(recipient="other_person")
    url = reverse("word_incident", args=[incident.pk])
    typed = boxes(office, url) | {"telephone": "1234", "way": "mail"}
    with nothing_written():
        for change, wrong in (
            ({}, {"what"}),
            ({"public_summary": proposed_summary(incident)}, {"what"}),
            ({"what": "一覧", "whom": ""}, {"whom"}),
            ({"what": "一覧", "whom": "山田さん"}, {"__all__"}),
        ):
            assert set(office.post(url, typed | change).context["form"].errors) == wrong
    assert office.post(url, typed | {"what": "申請者の一覧"}).status_code == 303
    summary = "収納課の事務において、個人情報を含む申請者の一覧を、誤って別の方に電子メールで送信しました。"
    assert Incident.objects.get().public_summary == summary


def test_no_page_leads_past_the_wording(people):
    office, incident = people[0], leak()
    incident.store_as(SYSTEM, action="decide_publication", publication="at_once")
    letter = drafted(incident, LETTER, day=TODAY)
    publish = reverse("publish_incident", args=[incident.pk])
    for url in (page("complete_statement", letter), page("issue_statement", letter), publish):
        assert "書類・データの種類" in office.get(office.get(url)["Location"]).text
    url = reverse("decide_publication", args=[incident.pk])
    assert office.post(url, boxes(office, url)).status_code == 422
    assert office.post(url, boxes(office, url) | {"what": "名簿", "way": "lost"}).status_code == 303
    assert "個人情報を含む名簿を紛失しました。" in office.get(publish).text


def test_the_letter_says_what_to_watch_for_and_what_is_being_done(people):
    incident = leak(cause="確認不足", risks_property=True, payment_means="card", **WORDED)
    edit_measures(incident, values={"text": "2人で宛先を確認する"}, on=TODAY, actor=SYSTEM)
    letter = texts(drafted(incident, LETTER, day=TODAY))
    assert (letter["cause"], letter["after"]) == ("確認不足", "2人で宛先を確認します。")
    assert ("クレジットカード" in letter["advice"], "不審な電話" in letter["advice"]) == (True, True)


def test_the_letter_warns_of_no_misuse_where_nothing_leaked(people):
    incident = leak(leakage="no", loss="yes", **WORDED)
    letter = drafted(incident, LETTER, day=TODAY)
    assert not texts(letter).get("advice")
    assert "advice" not in [one["key"] for one in sheets.values(letter)["sections"]]
    letter = issued(edited_paper(complete(letter), advice=""), TODAY)
    assert "advice" not in [one["key"] for one in sheets.values(letter)["sections"]]


def test_a_line_of_the_timeline_reaches_the_press_only_as_it_was_rewritten(people):
    office, incident = people[0], leak(**WORDED)
    lines = [event(incident, day, f"{MARK}{text}") for day, text in ((str(TODAY), "に謝罪"), ("", "から電話"))]
    release = drafted(incident, RELEASE, day=TODAY)
    assert MARK not in str(texts(release))
    shown = opened(office, incident, f"?paper={release.pk}")
    assert (
        send(office, shown, "この文で確定", telephone="1", **{f"line_{lines[1].pk}": "本人から連絡"}).status_code == 303
    )
    course = [line.partition("｜")[2] for line in texts(drafted(incident, RELEASE, day=TODAY))["course"].splitlines()]
    assert course == ["本人から連絡"]
    assert "この文で確定" not in words(opened(office, incident, f"?paper={release.pk}"))
    lines[1].refresh_from_db()
    edit_event(lines[1], values={"text": "別の経過"}, lock=lines[1].history.latest().history_id, actor=SYSTEM)
    assert "この文で確定" in words(opened(office, incident, f"?paper={release.pk}"))


@pytest.mark.parametrize("order", [(LETTER, RELEASE), (RELEASE, LETTER)])
def test_papers_that_were_approved_together_are_issued_as_approved(people, order):
    approval.choose()
    desk, incident = approval.office(), leak(cause="確認不足", secondary_damage="none", **WORDED)
    kinds = [(StatementKind.PROMPT, "act"), *((kind, "") for kind in order)]
    papers = [complete(drafted(incident, kind, law, TODAY)) for kind, law in kinds]
    for paper in papers:
        approval.approved(paper, desk)
    as_approved = list(map(texts, papers))
    assert [texts(issued(paper, TODAY, records_telling=True)) for paper in papers] == as_approved


def test_an_approved_letter_outlasts_a_new_measure_but_not_a_new_cause(people):
    approval.choose()
    incident = leak(cause="確認不足", secondary_damage="none", **WORDED)
    approval.approved(complete(drafted(incident, LETTER, day=TODAY)), approval.office())
    edit_measures(incident, values={"text": "研修を行う。"}, on=TODAY, actor=SYSTEM)
    assert not Standing.of(STATEMENTS, Statement.objects.get()).changes
    edited(Incident.objects.get(), "150名分", cause="設定の誤り")
    assert [one.label for one in Standing.of(STATEMENTS, Statement.objects.get()).changes] == ["原因"]


def test_a_release_that_an_earlier_version_drafted_keeps_its_approval(people):
    approval.choose()
    incident = leak(cause="確認不足", has_private_note=False, **WORDED)
    event(incident, str(TODAY), "受信者から連絡")
    approval.approved(complete(drafted(incident, RELEASE, day=TODAY)), approval.office())
    incident.store_as(SYSTEM, action="word_incident", has_private_note=True)
    Statement.objects.get().store_as(SYSTEM, action="load_demo", wording_edition=0)
    adopt_wording()
    assert texts(issued(Statement.objects.get(), TODAY))["cause"] == "確認不足"


@pytest.mark.parametrize(
    ("typed", "heirs", "expected"),
    [
        ("練馬区　区民部 税務課", ["収納課"], "練馬区　区民部 収納課"),
        ("区民部税務課管理係", ["区民税務課"], "区民部 区民税務課管理係"),
        ("税務課（旧税務課）", ["課税課", "納税課"], "課税課、納税課（旧税務課）"),
    ],
)
def test_a_contact_follows_a_reorganization_and_is_confirmed_again(people, typed, heirs, expected):
    office, old = people[0], DepartmentFactory(name="税務課")
    incident = leak(**WORDED | {"contact": f"{typed}\n電話　1234"})
    reorganize([old], [NewDepartment(one, old.parent, "課長") for one in heirs], on=TODAY, actor=SYSTEM, reason="改正")
    assert texts(drafted(incident, RELEASE, day=TODAY - timedelta(days=1)))["contact"] == incident.contact
    for kind in (LETTER, RELEASE):
        paper = drafted(incident, kind, day=TODAY)
        assert texts(paper)["contact"] == f"{expected}\n電話　1234"
    shown = opened(office, incident, f"?paper={paper.pk}")
    assert "組織改正" in words(shown)
    assert send(office, shown, "この文で確定").status_code == 303
    assert Incident.objects.get().contact == f"{expected}\n電話　1234"
    assert "この文で確定" not in words(opened(office, incident, f"?paper={paper.pk}"))


@pytest.mark.parametrize(
    ("before", "after"), [("税務課", "課税課"), ("税務課", "区民税務課"), ("区民税務課", "税務課")]
)
def test_a_contact_follows_a_department_that_is_renamed_in_place(people, before, after):
    office, unit = people[0], DepartmentFactory(name=before)
    incident = leak(**WORDED | {"contact": f"{before}管理係\n電話　1234"})
    unit.store_as(SYSTEM, action="edit_organization", name=after)
    paper = drafted(incident, RELEASE, day=TODAY)
    assert texts(paper)["contact"] == f"{after}管理係\n電話　1234"
    assert send(office, opened(office, incident, f"?paper={paper.pk}"), "この文で確定").status_code == 303
    assert "この文で確定" not in words(opened(office, incident, f"?paper={paper.pk}"))


def test_a_contact_keeps_a_former_name_that_another_department_has_now(people):
    other, renamed = DepartmentFactory(name="納税課"), DepartmentFactory(name="税務課")
    renamed.store_as(SYSTEM, action="edit_organization", name="課税課")
    other.store_as(SYSTEM, action="edit_organization", name="税務課")
    incident = leak(**WORDED | {"contact": "税務課\n電話　1234"})
    assert texts(drafted(incident, RELEASE, day=TODAY))["contact"] == incident.contact


def test_a_measure_that_is_done_says_so_and_voids_no_approval(people):
    approval.choose()
    incident = leak(cause="確認不足", **WORDED)
    edit_measures(incident, values={"text": "研修を行う。"}, on=TODAY, actor=SYSTEM)
    approval.approved(complete(drafted(incident, RELEASE, day=TODAY)), approval.office())
    incident.measures.get().store_as(SYSTEM, action="edit_measures", done_on=TODAY)
    assert not Standing.of(STATEMENTS, Statement.objects.get()).changes
    assert "研修を行います。（実施済み）" in texts(drafted(incident, RELEASE, day=TODAY))["after"]


def test_a_release_names_the_company_that_only_the_public_page_will_show(people):
    incident = leak(actor="subcontractor", actor_note="見本印刷", **WORDED)
    assert "発生元を「再委託先（見本印刷）」" in "".join(STATEMENTS.cautions(drafted(incident, RELEASE, day=TODAY)))
