"""One row of 変更履歴 is one action of one person, in the office's words."""

from collections import defaultdict
from uuid import uuid4

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history import actions
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import PARTS, RULES
from nerima_core.organization.permissions.grants import READS
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.row_history import readable_entries
from nerima_privacy.bench.timing import statements
from oversight.audits.change_search import paging
from oversight.audits.change_search.field_changes import FieldChange, net_changes
from oversight.audits.change_search.operations import Operation
from oversight.audits.models import IndexedChange, TrainingKind
from oversight.audits.services.trail_checks import check_trail
from oversight.audits.sheet_history.action_kinds import KIND_BY_ACTION
from oversight.audits.trail import backlog, grouping, indexing
from registry.records.contracts.services.partners import create_partner
from registry.records.proposals.services import drafting, settling, steps
from registry.records.register.services.amending import correct_record, revise_record
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from registry.records.states import Route
from tests.audits.change_search import listed
from tests.audits.sheet_history.other_actions import OTHER_ACTIONS
from tests.ending import end_transaction
from tests.forms.served import form_at
from tests.incidents.pages import signed_in
from tests.incidents.test_simple_cases import plain
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.test_filings import CATEGORIES
from tests.records.test_one_change import SOON, change, running
from tests.registry.factories import change_of, registered_activity
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of

pytestmark = pytest.mark.django_db
LIST = reverse("change_list")


@pytest.fixture
def auditor():
    return signed_in(Role.AUDITOR)


def in_request():
    return request_id(uuid4().hex)


def save_courses(actor, count, name="研修"):
    for number in range(count):
        TrainingKind(name=f"{name}{uuid4().hex}", position=number).save_as(
            actor, action="edit_reference", reason="試験"
        )


def page_of(auditor, **asked):
    end_transaction()
    indexing.complete()
    return html.fromstring(auditor.get(LIST, asked).text)


def cells(page):
    return [
        [words_of(cell) for cell in row[2:]]
        for row in page.xpath("//section[@aria-labelledby='h-operations']//tbody/tr")
    ]


def test_a_step_of_a_proposal_is_one_row_however_many_saves_it_takes(auditor):
    proposal = made.draft(LINKAGE, **made.UNDER_THE_ACT.get(LINKAGE.code, {}))
    made.add_sheet(proposal, LINKAGE, activity_name="国民健康保険に関する業務")
    office = person(Role.OFFICE)
    with in_request():
        steps.request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
    with in_request():
        routes = dict.fromkeys(proposal.records(), Route.NOTIFICATION)
        settling.accept_proposal(proposal, actor=office, routes=routes)
    accepted, asked = cells(page_of(auditor))
    assert asked == ["収納課の案件 案件と記録票2枚", "承認依頼", "状態 下書き → 課長承認待ち"]
    assert (accepted[1], accepted[2].startswith("状態 提出済 → 届出済")) == ("受理", True)
    sheet = proposal.records()[0]
    (entry,) = [entry for entry in readable_entries(office, sheet) if entry.action == "accept_proposal"]
    assert [(change.before, change.after) for change in entry.changes if change.label == "状態"] == [
        ("提出済", "届出済")
    ]


def test_a_search_shows_the_entry_and_the_words_that_a_change_added(auditor):
    seed_layouts(SYSTEM)
    items = "、".join(f"項目{letter}" for letter in "あいうえおかきくけこさしすせそたちつてと")
    record = running(subject="健康診査の受診勧奨委託", items=items)
    change(record, "items", items=items + "、メールアドレス", **CATEGORIES)
    page = page_of(auditor, q="受診勧奨", since="R5.4.1")
    ((about, _, changed),) = cells(page)
    assert (about.startswith("健康診査の受診勧奨委託 外部委託記録票"), "項目あ" in changed) == (True, False)
    assert (page.xpath("//td//ins/text()"), "見直しのため" in changed) == (["メールアドレス"], True)
    (entry,) = page.xpath("//section[@aria-labelledby='h-entries']//li/a")
    assert entry.xpath("mark/text()") == ["受診勧奨"]
    assert auditor.get(entry.get("href"))["Location"] == reverse("record_history", args=[OUTSOURCING, record.pk])
    (chip,) = page.xpath("//a[@class='fchip']")
    assert (words_of(chip).startswith("令和5年4月1日以後"), "since" in chip.get("href")) == (True, False)
    assert not page_of(auditor).xpath("//*[@id='h-entries']")


def test_a_choice_and_the_sentence_printed_from_it_are_one_change(auditor):
    record = made.the_record(made.draft(OUTSOURCING))
    with in_request():
        drafting.edit_record(
            record,
            values={"media": "紙"},
            answers={"terms": ["clauses"]},
            lock=record.lock,
            actor=person(Role.CLERK, record.owner),
        )
    ((_, _, changed),) = cells(page_of(auditor))
    assert ("記録媒体" in changed, "回答" in changed, "ほか" in changed) == (True, False, False)


def test_a_code_and_a_box_that_a_new_row_left_unticked_are_not_shown():
    changes = [["様式", "", "incident-table"], ["流会", "", "いいえ"], ["削除", "はい", "いいえ"]]
    found = net_changes([IndexedChange(register="incidents.incident", changes=changes)])
    assert [(change.label, change.is_code) for change in found] == [("様式", True), ("削除", False)]


@pytest.mark.both_engines
@pytest.mark.parametrize("is_upgraded", [False, True])
def test_the_pages_and_the_fold_hold_exactly_the_exported_rows(auditor, monkeypatch, is_upgraded):
    monkeypatch.setattr(paging, "PER_PAGE", 3)
    monkeypatch.setattr(paging, "COUNTED", 6)
    monkeypatch.setattr(paging, "_MOST_ROWS", 4)
    monkeypatch.setattr(indexing, "AT_ONCE", 4)
    monkeypatch.setattr(grouping, "_AT_ONCE", 5)
    clerk = person(Role.CLERK)
    long_request = uuid4().hex
    for size in (2, 6, 1, 3, 2, 2, 1):
        with in_request():
            save_courses(clerk, size)
            save_courses(SYSTEM, 1)
        with request_id(long_request):
            save_courses(clerk, 1)
        end_transaction()
    save_courses(clerk, 2)  # without a request, each is by itself
    page_of(auditor)
    asked = {"register": "trainings"}
    if is_upgraded:
        IndexedChange.objects.update(request_id=None, operation=None, is_creation=None)
        assert {operation.size for operation in auditor.get(LIST, asked).context["rows"]} == {1}
        while backlog.group_one_batch():
            continue

    def walk(query):
        pagers = [auditor.get(LIST + query).context["list"]["pager"]]
        while pagers[-1].next:
            pagers.append(auditor.get(LIST + pagers[-1].next).context["list"]["pager"])
        return pagers

    def rows_behind(query):
        return [row.sequence for pager in walk(query) for operation in pager.rows for row in operation.rows]

    pagers = walk("?register=trainings")
    operations = [operation for pager in pagers for operation in pager.rows]
    assert [operation.size for operation in operations] == [1, 1, 1, 2, 2, 3, 1, 6, 7, 2]
    assert [operation.has_other_subjects for operation in operations] == [
        operation.size > 1 for operation in operations
    ]
    shown = rows_behind(auditor.get(LIST, asked).context["system"].url)
    for operation in operations:
        shown += rows_behind(f"?operation={operation.lead.operation}")
    exported = auditor.get(LIST, asked | {"format": "json"}).json()["rows"]
    assert sorted(shown) == sorted(int(row["番号"]) for row in exported)
    back = auditor.get(LIST + pagers[-1].previous).context["rows"]
    assert [operation.lead for operation in back] == [operation.lead for operation in pagers[-2].rows]


def test_more_operations_take_no_more_statements(auditor):
    clerk = person(Role.CLERK)

    def cost(count):
        for _ in range(count):
            with in_request():
                save_courses(clerk, 2)
        page_of(auditor, q="研修")
        return statements(lambda: auditor.get(LIST, {"q": "研修"}))

    assert cost(1) == cost(20)


def test_the_chip_is_green_only_if_the_newest_row_shown_was_verified(auditor, settings, tmp_path):
    settings.HISTORY_ANCHOR = tmp_path / "anchor"
    clerk = person(Role.CLERK)
    save_courses(clerk, 1, "前の研修")
    end_transaction()
    check_trail(in_full=True, actor=SYSTEM, begun_at=timezone.now())
    save_courses(clerk, 1, "後の研修")
    end_transaction()
    assert [auditor.get(LIST, {"q": word}).context["verdict"].tone for word in ("前の", "後の")] == ["ok", ""]
    assert len(listed(auditor.get(LIST, {"q": "の研修"}))) == 2


def test_every_action_of_the_registers_says_what_it_is_in_a_sheets_history():
    rules = PARTS["registry"] | PARTS["file_register"] | PARTS["records"]
    writing = {
        name for name, rule in rules.items() if rule.only is not READS and (rule.only or rule.reverse or rule.final)
    }
    without_rule = actions._ACTIONS.keys() - RULES.keys()
    declared = KIND_BY_ACTION.keys() | OTHER_ACTIONS
    assert (writing | without_rule) - declared == set()
    assert declared - actions._ACTIONS.keys() == {"copy_proposal"}  # only stored entries carry it


def test_a_replaced_count_is_one_change_of_its_incident_and_the_keyword_leads_to_it(auditor):
    incident = plain()
    office = Visitor(person(Role.OFFICE))
    (before,) = map(str, incident.quantities.all())
    served = form_at(office, reverse("edit_incident", args=[incident.pk]))
    assert served.send({"persons": "3"}).status_code == 303
    (offer,) = page_of(auditor, q="人数", register="incidents").xpath("//a[starts-with(., '変更項目が')]/@href")
    page = html.fromstring(auditor.get(LIST + offer).text)
    about, action, changed = cells(page)[0]
    assert (about.startswith(incident.title), action, changed) == (True, "事故の編集", f"件数・人数 {before} → 3名分")
    assert cells(page_of(auditor, q=incident.title))[0][2] == changed
    assert "3名分" in auditor.get(page.xpath("//tbody/tr/td[3]/a/@href")[0]).text


def test_a_keyword_that_names_a_person_or_an_action_offers_that_search(auditor):
    record = running(items="氏名")
    office = person(Role.OFFICE, name="見本 花子")
    why = {"reason": "誤記", "evidence": "契約書", "actor": office}
    with in_request():
        correct_record(record, values={"items": "住所"}, lock=record.lock, **why)
    for keyword, label in (("正誤", "操作"), ("見本花子", "操作者")):
        page = page_of(auditor, q=keyword)
        (offer,) = page.xpath(f"//a[starts-with(., '{label}が')]/@href")
        found = cells(html.fromstring(auditor.get(LIST + offer).text))
        assert (cells(page), [action for _, action, _ in found]) == ([], ["正誤（決定後の訂正）"])


def test_an_operation_is_told_whole_though_only_one_of_its_rows_has_the_keyword(auditor):
    seed_layouts(SYSTEM)
    change(running(items="氏名"), "items", items="氏名、電話番号", **CATEGORIES)
    page = page_of(auditor, q="収納課")
    assert page.xpath("//td//ins/text()") == ["電話番号"]


def test_a_change_that_only_takes_over_a_partners_new_address_shows_that(auditor):
    partner = create_partner(values={"name": "見本商事", "address": "旧町1"}, actor=SYSTEM)
    record = running(partner_name=partner.name, partner_address=partner.address)
    partner.address = "新町1"
    partner.save_as(SYSTEM, action="edit_partner")
    clerk = person(Role.CLERK, record.owner)
    with in_request():
        revise_record(record, title="移転", reason="移転のため", actor=clerk, starts_on=SOON)
    page = page_of(auditor)
    assert ("".join(page.xpath("//td//del/text()")), "ほか" in cells(page)[0][2]) == ("旧町1", False)


def test_a_return_shows_its_reason_once(auditor):
    proposal = made.draft(OUTSOURCING)
    clerk = person(Role.CLERK, proposal.department)
    steps.request_approval(proposal, actor=clerk)
    end_transaction()
    with in_request():
        steps.send_back_proposal(proposal, reason="見本の指摘", actor=person(Role.HEAD, proposal.department))
    with in_request():
        steps.request_approval(proposal, actor=clerk)
    again, returned, *_ = cells(page_of(auditor))
    assert (returned[2].count("見本の指摘"), "差戻しの理由" in again[2]) == (1, False)


@pytest.mark.parametrize(
    ("written", "pressed"),
    [
        ("edit_council_letter:councilletter issue_council_letter:councilletter", "issue_council_letter"),
        ("edit_council_letter:councilletter submit_dispatch:dispatch", "submit_dispatch"),
        ("decide_request:outcome approve_dispatch:dispatch", "approve_dispatch"),
        ("settle_minutes:minutes submit_dispatch:dispatch", "settle_minutes"),
        ("add_agenda_block:agendablock add_agenda_item:agendaitem", "add_agenda_item"),
    ],
)
def test_an_operation_is_named_by_its_step_and_not_by_what_the_step_saves_on_its_way(written, pressed):
    labels = defaultdict(lambda: "councils", dispatch="dispatches", outcome="disclosures")
    pairs = [pair.split(":") for pair in written.split()]
    rows = [
        IndexedChange(sequence=number, action=action, register=f"{labels[model]}.{model}", record=1)
        for number, (action, model) in enumerate(pairs)
    ]
    assert Operation(rows, len(rows), [], {}).act.action == pressed


def test_lines_that_only_made_room_do_not_name_the_operation():
    shift, edit = ("refresh_minutes", ["順", "7", "2"]), ("edit_utterance", ["発言", "前の文", "後の文"])
    rows = [
        IndexedChange(sequence=key, action=action, register="councils.utterance", record=record, changes=[change])
        for key, (record, (action, change)) in enumerate([(1, shift), (2, edit), (2, shift)])
    ]
    assert Operation(rows, len(rows), [], {}).act.action == "edit_utterance"


def test_an_activitys_number_finds_what_its_name_finds(auditor):
    version = registered_activity(name="口座振替に関する業務", number_as_printed="1309-14")
    change_of(version, items="口座番号")
    by_name = cells(page_of(auditor, q="口座振替に関する業務"))
    assert "口座番号" in by_name[0][2]
    assert [cells(page_of(auditor, q=number)) for number in ("1309-14", "１３０９－１４")] == [by_name] * 2


def test_an_action_and_a_field_are_offered_and_an_unknown_one_is_refused(auditor):
    page = page_of(auditor)
    assert page.xpath("//datalist[@id=//input[@name='action']/@list]/option[@value='組織改正']")
    assert page.xpath("//datalist[@id=//input[@name='field']/@list]/option[@value='所管課']")
    for name, words in (("action", "差し戻し"), ("action", "受理、正誤"), ("field", "期間、所管課")):
        refused = auditor.get(LIST, {name: words})
        assert (refused.status_code, f"「{words}」という" in refused.text) == (422, True)
    assert auditor.get(LIST, {"action": "差戻し", "field": "期間"}).status_code == 200


def test_a_merger_is_headed_by_its_sections_however_much_it_moves(auditor, monkeypatch):
    monkeypatch.setattr(paging, "_MOST_ROWS", 4)
    before = [made.section("収納課"), made.section("税務課")]
    registered_activity(before[0], name="口座振替に関する業務")
    administrator = person(Role.ADMIN)
    after = [NewDepartment("税務収納課", before[0].parent)]
    with in_request():
        reorganize(before, after, on=SOON, actor=administrator, reason="統合のため")
    for asked in ({}, {"q": "口座振替"}):
        about, action, _ = cells(page_of(auditor, **asked))[0]
        assert ("区民部 収納課、区民部 税務課 → 区民部 税務収納課" in about, action) == (True, "組織改正")


def test_the_last_item_of_a_group_is_struck_out_in_its_place():
    before = "【区が送信する項目】\n氏名、病歴\n【区が受信する項目】\n住所"
    pieces = FieldChange("項目", before, before.replace("、病歴", ""), is_whole=False).pieces
    assert [piece.text for piece in pieces] == ["【区が送信する項目】\n氏名、", "病歴", "\n【区が受信する項目】\n住所"]
