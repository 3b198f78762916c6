"""All questions of a sheet on one page: what it gives, what it requires, and what it copies."""

import json
from pathlib import Path

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.organization.models import Role
from registry.activities.models import ActivityVersion
from registry.records.interview.question_definitions import page_url
from registry.records.models import Proposal
from registry.records.register.entry_sheet import entry_sheet
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import KINDS, OUTSOURCING, PROVISION
from tests.interviews import served
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.complete_answers import CASES, outcome, walk
from tests.records.fragments import sheet_fragment
from tests.registry.factories import registered_activity
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
RECORDED = json.loads(Path(__file__).with_name("complete_answers.json").read_text(encoding="utf-8"))
CONTRACT = CASES["outsourcing"][1]
REQUIRED = "subject purpose work partner_name period_from period_to items volume sensitive_data number_data handover"
LEAST = {name: CONTRACT[name] for name in REQUIRED.split()} | {"makes_file": "no", "sensitive_data": "no"}
LEAST |= {"items": "氏名"}


@pytest.fixture
def activities(client):
    department = made.section("収納課")
    client.force_login(person(Role.CLERK, department))
    own = registered_activity(
        department=department, name="収納に関する業務", number_as_printed="0901-01", items="氏名、住所、生年月日、病歴"
    )
    return own, registered_activity(made.section("税務課"), name="課税に関する業務", number_as_printed="0902-01")


def start_url(kind="outsourcing", **query):
    return reverse("find_procedures", query={"kind": kind} | query)


def send(client, url, **typed):
    return client.post(url, served(client.get(url)) | typed)


@pytest.mark.parametrize("case", CASES)
def test_complete_answers_give_what_the_paged_interview_gave_on_one_page_a_sheet(client, activities, case):
    code, answers = CASES[case]
    page, count = walk(client, code, answers, *activities)
    assert json.loads(json.dumps(outcome(code, page), default=str)) == RECORDED[case]
    assert count == (2 if "with its" in case else 1)


def test_an_empty_page_lists_all_that_is_required_at_once_and_no_more(client, activities):
    with nothing_written():
        refused = send(client, start_url(), period_to="R9.2.30")
    assert {*refused.context["form"].errors} == {"activity", "makes_file", *REQUIRED.split()}
    page = html.fromstring(refused.text)
    assert len(page.xpath("//*[contains(@class, 'summary-errors')]//a")) == len(page.find_class("is-error")) == 13
    assert "R9.2.30" in refused.text


def test_a_choice_left_open_prints_nothing_passes_no_check_and_is_asked_for_a_paper(client, activities):
    proposal = walk(client, "outsourcing", LEAST, *activities)[0].context["proposal"]
    record = made.the_record(proposal)
    assert (record.protection, "未確認" in sheet_fragment(record)) == ("個人情報は、電磁的記録媒体で受け渡す。", False)
    checks = check_file(proposal)
    assert {"K1", "K2", "K3", "K6", "K10"} <= {answer.check for answer in checks.left_open}
    assert "再委託" in [answer.label for answer in checks.reading.unconfirmed]

    paper = client.get(reverse("create_paper", args=[proposal.pk]))
    assert paper.text.count("停止時の対応") == 1
    (url,) = html.fromstring(paper.text).xpath("//a[.='先に質問に回答する']/@href")
    assert html.fromstring(client.get(url).text).xpath("//details[@open]//*[@name='outage']")
    assert send(client, url, outage="paper")["Location"] == reverse("create_paper", args=[proposal.pk])
    assert "停止時の対応" not in client.get(reverse("create_paper", args=[proposal.pk])).text


def test_a_cell_that_the_choices_fill_needs_one_answer(client, activities):
    refused = send(client, start_url(), **LEAST | {"activity": activities[0].pk, "handover": "unconfirmed"})
    assert "欄に記載する回答がありません" in refused.context["form"].errors["handover"][0]


def test_without_scripts_a_required_question_that_an_answer_calls_for_opens_at_the_next_press(client, activities):
    shut = "//*[@hidden]//*[@name='linkage_end']"
    assert html.fromstring(client.get(start_url()).text).xpath(shut)
    refused = send(client, start_url(), **LEAST | {"activity": activities[0].pk, "handover": "line"})
    assert ([*refused.context["form"].errors], html.fromstring(refused.text).xpath(shut)) == (["linkage_end"], [])


@pytest.mark.parametrize("code", KINDS)
def test_a_page_that_is_left_half_done_opens_again_with_its_answers(client, activities, code):
    typed = {"purpose": "案内のため。", "sensitive_data": "yes"}
    paused = send(client, start_url(code), activity=activities[0].pk, makes_file="no", then="pause", **typed)
    assert paused["Location"] == reverse("home")
    record = made.the_record(Proposal.objects.get())
    assert client.get(reverse("resume_proposal", args=[record.proposal_id]))["Location"] == page_url(record)
    page = client.get(page_url(record))
    assert {name: served(page)[name] for name in typed} == {name: [value] for name, value in typed.items()}
    assert record.answers == {"makes_file": ["no"]}


@pytest.mark.parametrize("code", KINDS)
def test_a_half_done_page_is_saved_whatever_is_open_or_wrong(client, activities, code):
    day = "linked_on" if code == "linkage" else "period_to"
    assert send(client, start_url(code), purpose="案内のため。", then="pause", **{day: "来春"}).status_code == 303
    record = made.the_record(Proposal.objects.get())
    values = served(client.get(page_url(record)))
    assert (values["purpose"], values[day], "makes_file" in values) == (["案内のため。"], ["来春"], False)
    for answer, procedures in [("yes", ["file"]), ("no", [])]:
        send(client, page_url(record), activity=activities[0].activity_id, makes_file=answer, then="pause")
        proposal = Proposal.objects.get()
        assert [code for code in proposal.further_procedures if code == "file"] == procedures
    assert proposal.title == f"収納に関する業務に係る{KINDS[code].short}"


def test_a_period_that_ends_before_it_begins_is_refused_at_its_field_and_can_be_paused(client, activities):
    typed = LEAST | {"activity": activities[0].pk, "period_to": "R28.3.31"}
    assert [*send(client, start_url(), **typed).context["form"].errors] == ["period_to"]
    assert send(client, start_url(), **typed, then="pause").status_code == 303
    assert served(client.get(page_url(made.the_record(Proposal.objects.get()))))["period_to"] == ["R28.3.31"]


def test_a_complete_sheet_that_was_paused_with_a_bad_value_goes_on_at_that_value(client, activities):
    proposal = walk(client, "outsourcing", LEAST, *activities)[0].context["proposal"]
    url = page_url(made.the_record(proposal))
    send(client, url, period_to="来春", then="pause")
    assert client.get(reverse("resume_proposal", args=[proposal.pk]))["Location"] == url


def test_a_chosen_unconfirmed_prints_nothing_and_is_shown_as_chosen(client, activities):
    unknown = {"handover": "unconfirmed", "subcontracting": "unconfirmed", "site": "partner"}
    record = made.the_record(walk(client, "outsourcing", LEAST | unknown, *activities)[0].context["proposal"])
    assert "未確認" not in sheet_fragment(record)
    assert {"再委託", "受渡しの方法"} <= {answer.label for answer in check_file(record.proposal).reading.unconfirmed}
    assert served(client.get(page_url(record)))["handover"] == ["unconfirmed"]
    answers = entry_sheet(record, [], marks_change=False, confirm_url="").answers
    assert {"再委託", "受渡しの方法", "消去の時期"} <= {line.label for line in answers if line.text == "未確認"}


def test_a_copy_fills_both_pages_names_its_source_and_asks_the_rest_anew(client, activities):
    walk(client, *CASES["outsourcing with its linkage"], *activities)
    earlier = Proposal.objects.get().records()
    (link,) = html.fromstring(client.get(start_url(earlier="")).text).xpath(f"//a[.='{CONTRACT['subject']}']/@href")
    assert CONTRACT["subject"] not in client.get(start_url(earlier="別の会社")).text
    url = reverse("find_procedures") + link
    page = client.get(url)
    filled = {name for name, values in served(page).items() if any(values)}
    assert filled >= {"activity", "subject", "purpose", "work", "partner_name", "items", "handover", "terms", "logs"}
    anew = ["period_from", "period_to", "volume", "sensitive_data", "number_data", "makes_file", "linkage_end"]
    assert filled.isdisjoint([*anew, "restriction", "protection"])
    origins = html.fromstring(page.text).find_class("origin")
    assert {line.text for line in origins} == {f"「{CONTRACT['subject']}」から写しました。"}

    typed = {name: CONTRACT[name] for name in anew} | {"subject": "来年の委託", "erasure": "contract_end"}
    typed |= {"period_from": "R30.4.1", "period_to": "R31.3.31"}  # last year's linkage has ended by then
    second = send(client, url, **typed, restriction="restricted")["Location"]
    assert served(client.get(second))["received_items"] == [CONTRACT["received_items"]]
    assert send(client, second).status_code == 303
    for old, new in zip(earlier, Proposal.objects.latest("pk").records(), strict=True):
        assert new.answers == old.answers | {"erasure": ["contract_end"]}
    assert "処理の終了後" not in Proposal.objects.latest("pk").records()[0].protection


def test_a_sheet_without_choices_is_copied_with_its_own_words_but_not_its_contract_or_by_another_department(
    client, activities
):
    values = {"protection": "施錠して保管する。", "contract_number": "第7号"}
    values["subcontracts"] = [{"name": "見本運送", "work": "配送", "permitted_on": ""}]
    source = made.the_record(made.decided(OUTSOURCING, department=activities[0].department, **values))
    page = client.get(start_url(copy=source.pk))
    assert (served(page)["protection"], served(page)["work"]) == ([source.protection], [source.work])
    assert ("第7号" in page.text, "見本運送" in page.text) == (False, False)
    client.force_login(person(Role.CLERK, activities[1].department))
    assert [client.get(start_url(copy=key)).status_code for key in (source.pk, "x", "9" * 30)] == [404] * 3


def test_a_copy_that_gets_another_partner_has_nothing_of_the_former_ones_address(client, activities):
    values = {"partner_name": "見本印刷株式会社", "partner_address": "見本町1-1"}
    source = made.the_record(made.decided(OUTSOURCING, department=activities[0].department, **values))
    for name, address in [("見本印刷株式会社", "見本町1-1"), ("別の会社", "")]:
        with rolled_back(name):
            send(client, start_url(copy=source.pk), partner_name=name, makes_file="no", then="pause")
            record = made.the_record(Proposal.objects.latest("pk"))
            assert (record.valid_from, record.partner_name, record.partner_address) == (None, name, address)


def test_a_copy_for_another_recipient_has_none_of_the_former_ones_facts(client, activities):
    facts = {"partner_address": "見本町1-1", "foreign_country": "見本国", "foreign_information": "見本国の制度"}
    source = made.the_record(made.draft(PROVISION, department=activities[0].department, **facts))
    send(client, start_url("provision", copy=source.pk), partner_name="別の会社", makes_file="no", then="pause")
    record = made.the_record(Proposal.objects.latest("pk"))
    assert (record.partner_name, record.purpose) == ("別の会社", source.purpose)
    assert [name for name in facts if getattr(record, name)] == []


def test_the_page_of_an_activity_is_filled_from_an_earlier_one(client, activities):
    url = reverse("create_activity")
    (link,) = html.fromstring(client.get(url, {"earlier": ""}).text).xpath("//ul[@class='panel lines']//a/@href")
    values = served(client.get(url + link))
    own = ActivityVersion.objects.get(pk=activities[0].pk)
    assert (values["items"], values["purpose"]) == ([own.items], [own.purpose])
    assert not any(value for name in ("persons", "number_as_printed") for value in values.get(name, []))


@pytest.mark.parametrize("name", ["title", "subject", "responsible"])
def test_an_overlong_text_is_not_lost_by_a_pause(client, activities, name):
    text = "長" * 201
    page = send(client, start_url(), activity=activities[0].pk, then="pause", **{name: text})
    if page.status_code == 303:
        page = client.get(page_url(made.the_record(Proposal.objects.get())))
    assert text in page.text
