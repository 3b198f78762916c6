"""台帳の点検: what no longer fits is a task, a mark on its page and a line of the precheck."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.fields import parse_date_input
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.home.inbox import inbox_of
from oversight.assessments.services.works import end_assessed_work
from oversight.audits.precheck import precheck
from registry.activities.consistency.services import undo_dismissal
from registry.activities.corrections import correct_activity
from registry.activities.models import Dismissal
from registry.activities.services import abolish_activity, register_activity
from registry.activities.transfers.services import transfer_activity
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_abolition, correct_day, undo_abolition
from registry.records.contracts.services import contracts
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import Partner
from registry.records.planning.recipient_lists import is_listed
from registry.records.proposals.services import conditions, settling, steps
from registry.records.register.services import record_ends
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route, Status
from tests.assessments.factories import work
from tests.audits.factories import AuditItemFactory
from tests.client import Client
from tests.ending import end_transaction
from tests.file_register.factories import changed_file, published, registered_file
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.records import factories as made
from tests.registry.answers import dismiss_as_shown
from tests.registry.factories import registered_activity, submitted_change_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
REASON = "試験のため"
ABOLISHED = date(2024, 4, 1)
GOES_ON = {"period_from": "", "period_to": "", "continues_from": "令和5年4月3日"}


def in_force(kind, department, **values):
    values = made.UNDER_THE_ACT.get(kind.code, {}) | ({} if kind is LINKAGE else GOES_ON) | made.CONFIRMED | values
    return made.the_record(notified(made.draft(kind, department=department, **values)))


def notified(proposal):
    return made.accepted_under_the_act(proposal, Route.NOTIFICATION)


def build():
    """An activity with one of everything that can hang on it, and another department that uses its data."""
    seed_layouts(SYSTEM)
    department, other = made.section("収納課"), made.section("保育課")
    version = registered_activity(department, name="収納の業務", number_as_printed="1303-02")
    named = {"activity": version.activity, "activity_number": "1303-02", "activity_name": version.name}
    providing = {"providing_activity": version.activity, "providing_number": "1303-02"}
    file = registered_file(department, activities=[version.activity], name="収納のファイル")
    published(file)
    for register in ("activities", "outsourcings", "uses", "provisions", "linkages"):
        AuditItemFactory(mark=register[:4], register=register, valid_from=date(2023, 4, 1))
    return SimpleNamespace(
        department=department,
        version=version,
        named=named,
        record=in_force(OUTSOURCING, department, **named),
        use=in_force(OUT_OF_PURPOSE, other, providing_department=department, **providing),
        file=file,
        work=work(department, activity=version.activity),
        proposal=made.submitted(LINKAGE, department=department, **named),
        clerk=person(Role.CLERK, department),
        user=person(Role.CLERK, other),
        office=person(Role.OFFICE),
        stranger=person(Role.CLERK),
    )


_rows, ward = shared(build)


def url_of(row):
    return (
        row.get_absolute_url() if hasattr(row, "get_absolute_url") else reverse("view_personalfile", args=[row.file_id])
    )


def urls(*rows):
    return {url_of(row) for row in rows}


def tasks(user, day=None, code="misfits"):
    return {task.url: task for group in groups(user, day, only=code) for task in group.rows}


def browser(user):
    client = Client()
    client.force_login(user)
    return client


def marks(user, row):
    """By the code of each rule that marks the row's page, the links in its mark."""
    response = browser(user).get(url_of(row))
    assert response.status_code == 200
    notes = html.fromstring(response.text).xpath("//*[@data-misfit]")
    return {note.get("data-misfit"): note.xpath(".//a/@href") for note in notes}


def checked(ward, register, reader=SYSTEM, day=None):
    found = precheck(ward.department, day or timezone.localdate(), reader)
    return next(one for one in found if one.item.register == register)


def abolish(ward, on=ABOLISHED):
    return abolish_activity(ward.version, on=on, reason=REASON, actor=ward.office)


def end(record, on):
    values = {"title": "終了", "ends_on": on, "reason": REASON}
    return record_ends.end_record(record, **values, actor=SYSTEM)


def told(user, words):
    return Notice.objects.filter(user=user, text__contains=words).count()


def test_the_abolition_page_lists_what_will_be_left_over(ward):
    assert tasks(ward.clerk) == tasks(ward.office) == marks(ward.clerk, ward.record) == {}
    page = html.fromstring(browser(ward.office).get(reverse("abolish_activity", args=[ward.version.pk])).text)
    (panel,) = page.xpath("//section[@aria-labelledby='h-leftovers']")
    assert set(panel.xpath(".//a/@href")) == urls(ward.record, ward.use, ward.file, ward.work, ward.proposal)
    assert "収納のファイル（公表中）" in panel.text_content()


@pytest.mark.parametrize("ahead", [0, 200])
def test_the_page_of_an_abolished_activity_lists_what_is_left_and_offers_the_ends(ward, ahead):
    client, url = browser(ward.clerk), reverse("view_activity", args=[ward.version.activity_id])
    assert "h-leftovers" not in client.get(url).text
    abolish(ward, timezone.localdate() + timedelta(days=ahead))
    page = html.fromstring(client.get(url).text)
    links = set(page.xpath("//section[@aria-labelledby='h-leftovers']//a/@href"))
    assert links == urls(ward.record, ward.use, ward.file, ward.work, ward.proposal)
    assert reverse("end_activity_records", args=[ward.version.pk]) in page.xpath("//a/@href")


def test_a_migrated_file_joins_the_one_task_unless_its_activity_was_abolished_since(ward):
    ward.file.refresh_from_db()
    ward.file.is_migrated = True
    ward.file.save_as(SYSTEM, action="register_personal_file")
    version, listed = abolish(ward), f"{reverse('misfit_list')}?state=migrated&task=own"
    assert set(tasks(ward.office)) == urls(ward.work, ward.proposal) | {listed}
    correct_abolition(version, on=timezone.localdate(), abolition_reason=REASON, reason=REASON, actor=ward.office)
    assert set(tasks(ward.office)) == urls(ward.work, ward.proposal, ward.file)


def test_the_department_is_told_of_a_files_abolition(ward):
    abolish_personal_file(ward.file, on=ABOLISHED, reason=REASON, actor=ward.office)
    assert told(ward.clerk, "「収納のファイル」の廃止が登録されました（廃止の日：令和6年4月1日）") == 1


def test_who_uses_an_activity_is_told_when_its_new_name_or_the_day_of_that_is_corrected(ward):
    by = {"reason": REASON, "actor": ward.office}
    change = register_activity(submitted_change_of(ward.version, name="徴修の業務"), on=ABOLISHED, actor=SYSTEM)
    change = correct_day(change, on=date(2024, 5, 1), **by)
    change = correct_activity(change, values={"name": "徴収の業務"}, lock=change.lock, **by)
    change.refresh_from_db()
    correct_activity(change, values={"purpose": "徴収のため"}, lock=change.lock, **by)
    assert told(ward.user, "効力発生日：令和6年5月1日") == told(ward.user, "訂正前の名称は「徴修の業務」") == 1
    assert (told(ward.user, "誤記"), told(ward.clerk, "誤記")) == (1, 2)


def test_a_withdrawn_change_is_not_offered_for_a_scan_as_under_way(ward):
    client, url = browser(ward.office), reverse("view_activity", args=[ward.version.activity_id])
    change = submitted_change_of(ward.version, purpose="徴収のため")
    assert "写しを添付（手続中の変更）" in client.get(url).text
    transitions.withdraw(change, reason=REASON, actor=ward.office)
    assert "手続中の変更" not in client.get(url).text


def test_the_page_of_a_transfer_counts_records_of_the_same_name(ward):
    in_force(OUTSOURCING, ward.department, partner_name="見本の別の事業者", **ward.named)
    page = browser(ward.office).get(reverse("transfer_activity", args=[ward.version.pk]))
    assert "外部委託の記録票（2件）" in page.text


def test_a_kept_home_shows_a_new_misfit_and_the_present_words_of_an_old_one(ward):
    def shown(user, code):
        end_transaction()
        own, awaited = browser(user).get(reverse("home")).context["inbox"]
        return " ".join(row.task.title for row in [*own.rows, *awaited.rows] if row.source.code == code)

    assert shown(ward.office, "watched_misfits") == ""
    abolish(ward)
    assert ward.proposal.title in shown(ward.clerk, "misfits")
    ward.proposal.refresh_from_db()
    ward.proposal.store_as(SYSTEM, action="edit_proposal", title="改めた件名")
    found = "改めた件名" in shown(ward.clerk, "misfits"), "外部委託" in shown(ward.office, "watched_misfits")
    assert found == (True, True)


def test_the_kept_list_calls_the_office_by_its_present_name(ward):
    abolish(ward)
    client, town = browser(ward.clerk), Ward(name="見本市", kind="市")
    for office in ("総務課", "法務課"):
        town.office = office
        town.save_as(SYSTEM, action="edit_organization")
        end_transaction()
        assert f"ファイルは、{office}が廃止します" in client.get(reverse("misfit_list")).text


def test_the_leftovers_are_tasks_marks_and_faults_until_the_abolition_is_undone(ward):
    version, own = abolish(ward), [ward.record, ward.file, ward.work, ward.proposal]
    assert set(tasks(ward.clerk)) == {fault.url for fault in checked(ward, "activities").faults} == urls(*own)
    assert (set(tasks(ward.user)), tasks(ward.stranger)) == (urls(ward.use), {})
    assert set(tasks(ward.office)) == urls(ward.file, ward.work, ward.proposal)
    assert set(tasks(ward.office, code="watched_misfits")) == urls(ward.record, ward.use)
    assert "所管課が対応する台帳の点検" in browser(ward.office).get(reverse("home")).text
    # Of the clerk's two, one stands in the row of another deed of its case.
    assert browser(ward.clerk).get(reverse("menu_counts")).json()["misfit_list"] == 1
    following = [
        deed.source.code for row in inbox_of(ward.clerk, timezone.localdate()).own.rows for deed in row.following
    ]
    assert following.count("misfits") == 1
    for user, row in [(ward.user, ward.use), *((user, row) for user in (ward.clerk, ward.office) for row in own)]:
        (links,) = marks(user, row).values()
        assert len(links) > 1
        assert {browser(user).get(link).status_code for link in links} == {200}
    assert marks(ward.stranger, ward.record) == {"abolished-outsourcing": []}
    assert checked(ward, "activities", day=ABOLISHED - timedelta(days=1)).faults == []
    hidden = [fault.title for fault in checked(ward, "activities", ward.stranger).faults if not fault.url]
    assert sorted(hidden) == ["案件", "特定個人情報保護評価"]
    undo_abolition(version, reason=REASON, actor=ward.office)
    assert tasks(ward.clerk) == tasks(ward.user) == marks(ward.clerk, ward.work) == {}


def test_whoever_was_told_of_the_abolition_is_told_of_its_undo_even_after_ending_the_use(ward):
    version = abolish(ward)
    notified(end(ward.use, ABOLISHED - timedelta(days=1)))
    undo_abolition(version, reason=REASON, actor=ward.office)
    for words in ("の廃止が登録されました", "の廃止が取り消されました"):
        assert [told(user, words) for user in (ward.clerk, ward.user, ward.stranger)] == [1, 1, 0]


def test_each_leftover_is_settled_by_its_own_step(ward):
    today = timezone.localdate()
    abolish(ward)
    ending = end(ward.record, today)
    assert "手続中" in tasks(ward.clerk)[url_of(ward.record)].detail
    notified(ending)
    abolish_personal_file(ward.file, on=today, reason=REASON, actor=SYSTEM)
    days = {"ended_on": today, "end_notified_on": None, "unpublished_on": None}
    end_assessed_work(ward.work, values=days, lock=ward.work.lock, on=today, actor=SYSTEM)
    steps.withdraw_proposal(ward.proposal, reason=REASON, actor=ward.clerk)
    assert tasks(ward.clerk) == {}


def test_an_end_that_is_far_off_leaves_the_task(ward):
    last = timezone.localdate() + timedelta(days=200)
    notified(end(ward.record, last))
    abolish(ward)
    assert "登録済みの終了の日" in tasks(ward.clerk)[url_of(ward.record)].detail
    assert url_of(ward.record) not in tasks(ward.clerk, last - timedelta(days=30))


def test_a_coming_abolition_is_a_task_a_month_ahead_and_follows_a_transfer(ward):
    today = timezone.localdate()
    moved_to = ward.stranger.assignments.get().department
    transfer_activity(ward.version, department=moved_to, on=today, reason=REASON, actor=ward.office)
    ward.version = ward.version.activity.versions.as_of(today).get()
    abolish(ward, today + timedelta(days=31))
    assert tasks(ward.stranger) == {}
    tomorrow = today + timedelta(days=1)
    assert "廃止されます" in tasks(ward.stranger, tomorrow)[url_of(ward.record)].detail
    assert url_of(ward.record) not in tasks(ward.clerk, tomorrow)


def test_a_dismissal_has_a_reason_is_undone_and_lapses_with_its_fact(ward):
    version, client, page = abolish(ward), browser(ward.clerk), url_of(ward.record)
    dismiss, undo = (
        reverse(name, args=["abolished-outsourcing", ward.record.pk]) for name in ("dismiss_misfit", "undo_dismissal")
    )
    seen = {"fact": client.get(dismiss).context["form"]["fact"].value(), "reason": "精算が残るため"}
    assert client.post(dismiss, seen | {"reason": " "}).status_code == 422
    assert browser(ward.stranger).post(dismiss, seen).status_code == 403
    assert client.get(reverse("dismiss_misfit", args=["no-rule", ward.record.pk])).status_code == 404
    assert client.post(dismiss, seen)["Location"] == page
    assert (page in tasks(ward.clerk), marks(ward.clerk, ward.record)) == (False, {"abolished-outsourcing": [undo]})
    (fault,) = checked(ward, "activities").dismissed
    assert "精算が残るため" in fault.words
    assert "精算が残るため" in client.get(reverse("misfit_list"), {"state": "dismissed"}).text
    assert client.post(undo, {"reason": REASON})["Location"] in tasks(ward.clerk)
    client.post(dismiss, seen)
    actions = Dismissal.objects.get().history.order_by("history_id").values_list("action", flat=True)
    assert list(actions) == ["dismiss_misfit", "undo_dismissal", "dismiss_misfit"]
    correct_abolition(
        version, on=ABOLISHED + timedelta(days=1), abolition_reason=REASON, reason=REASON, actor=ward.office
    )
    assert page in tasks(ward.clerk)
    assert "内容が変わりました" in client.post(dismiss, seen).text


def test_only_a_present_misfit_is_dismissed_and_only_once(ward):
    asked = {"rule": "abolished-file", "reason": REASON, "actor": ward.clerk}
    with refused(DomainError, "解消"):
        dismiss_as_shown(ward.file, **asked)
    abolish(ward)
    with refused(DomainError, "されていません"):
        undo_dismissal(ward.file, **asked)
    with refused(NotPermitted):
        dismiss_as_shown(ward.file, **asked | {"actor": ward.user})
    with refused(DomainError):
        dismiss_as_shown(ward.file, **asked | {"reason": ""})
    dismiss_as_shown(ward.file, **asked)
    with refused(DomainError, "既に"):
        dismiss_as_shown(ward.file, **asked)


def certify(record):
    record.refresh_from_db()
    values = {"return_certificate_on": parse_date_input("R6.4.10")}
    contracts.record_contract(record, values=values, lock=record.lock, actor=person(Role.OFFICE))


def test_an_outsourcing_that_ends_early_owes_its_certificate(ward):
    notified(end(ward.record, date(2024, 3, 31)))
    assert (tasks(ward.clerk, date(2024, 3, 31)), set(tasks(ward.clerk))) == ({}, urls(ward.record))
    assert [fault.url for fault in checked(ward, "outsourcings").faults] == [url_of(ward.record)]
    assert marks(ward.clerk, ward.record)["certificate"][0].endswith("?stage=end")
    assert tasks(ward.clerk)[url_of(ward.record)].verb == "返還・廃棄の証明書を登録する"
    certify(ward.record)
    assert tasks(ward.clerk) == {}


def test_the_outgoing_contractor_owes_it_and_the_next_one_its_own(ward):
    def changed(record, name, on):
        return made.the_record(notified(made.change_of(record, partner_name=name, continues_from=on)))

    heir = Partner(name="乙株式会社", token=made.token()).save_as(SYSTEM, action="create_partner")
    merged = Partner(name="甲株式会社", token=made.token(), successor=heir, succeeded_on=date(2024, 6, 1))
    merged.save_as(SYSTEM, action="create_partner")
    certify(ward.record)
    second = changed(ward.record, "甲株式会社", "R6.4.1")
    third = changed(changed(second, "甲㈱", "R6.5.1"), "乙株式会社", "R6.6.1")
    assert tasks(ward.clerk) == {}
    changed(third, "丙株式会社", "R6.7.1")
    ((url, task),) = tasks(ward.clerk).items()
    assert (url, "「乙株式会社」への委託は令和6年6月30日に終了" in task.detail) == (url_of(third), True)


def test_a_contract_is_a_task_from_the_day_after_its_last(ward):
    record = in_force(OUTSOURCING, ward.department, subject="契約の終わる委託", contract_to="令和6年3月31日")
    assert (tasks(ward.clerk, date(2024, 3, 31)), set(tasks(ward.clerk, date(2024, 4, 1)))) == ({}, urls(record))
    assert list(marks(ward.clerk, record)) == ["contract"]


def test_a_recipient_that_the_file_lacks_is_a_warning_and_then_a_task(ward):
    values = made.UNDER_THE_ACT["provision"] | GOES_ON | ward.named
    proposal = made.draft(PROVISION, department=ward.department, **values)
    assert (list(marks(ward.clerk, proposal)), tasks(ward.clerk)) == (["recipient"], {})
    assert marks(ward.stranger, ward.file) == {}
    record = made.the_record(notified(proposal))
    assert set(tasks(ward.clerk)) == urls(record)
    assert marks(ward.stranger, ward.file) == {"recipient": [url_of(record)]}
    assert any("経常的提供先" in fault.words for fault in checked(ward, "provisions").faults)
    changed_file(ward.file, date(2024, 4, 1), recipients="東京都、見守り協議会")
    assert tasks(ward.clerk) == marks(ward.clerk, ward.file) == {}


def test_a_provision_made_once_is_no_regular_recipient(ward):
    values = made.UNDER_THE_ACT["provision"] | ward.named
    for last_day, answer, is_regular in [
        ("令和5年4月3日", [], False),
        ("令和5年4月30日", ["repeatedly"], True),
        ("令和6年3月31日", [], True),
        ("令和6年3月31日", ["once"], False),
    ]:
        proposal = made.draft(PROVISION, department=ward.department, **values | {"period_to": last_day})
        record = made.the_record(proposal)
        record.answers = {"repetition": answer}
        record.save_as(SYSTEM, action="edit_record")
        assert ("recipient" in marks(ward.clerk, proposal)) == is_regular, (last_day, answer)


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("東京都", "1東京都\n2国税庁", True),
        ("東京都", "国税庁および東京都（福祉局）", True),
        ("㈱ＮＴＴデータ", "株式会社 NTTデータ　ほか", True),
        ("都立高等学校", "都立高等学校等", True),
        ("東京都", "東京都水道局", False),
        ("京都府", "東京都府中市", False),
        ("東京都", "―", False),
    ],
)
def test_a_recipient_is_listed_by_its_whole_name_in_any_spelling(name, text, expected):
    assert is_listed(name, text) is expected


def test_a_condition_is_a_task_until_it_is_reported_as_met(ward):
    accepted = made.carry_on(ward.proposal, Status.ACCEPTED)
    decision = {"council_date": made.COUNCIL_DATE, "consultation_number": "5", "conditions": "年1回報告すること"}
    proposal = settling.decide_proposal(accepted, **decision, actor=SYSTEM)
    assert set(tasks(ward.clerk)) == {fault.url for fault in checked(ward, "linkages").faults} == urls(proposal)
    assert tasks(ward.clerk)[url_of(proposal)].day == timezone.localdate() + timedelta(days=30)
    conditions.fulfil_conditions(proposal, met_on=timezone.localdate(), report="報告した。", actor=ward.clerk)
    assert tasks(ward.clerk) == {}
    conditions.undo_fulfilment(proposal, reason=REASON, actor=ward.clerk)
    assert list(marks(ward.clerk, proposal)) == ["conditions"]


def test_migrated_records_are_one_task_with_a_count_and_more_of_them_cost_no_more_queries(ward):
    def migrate(number):
        business = ActivityReference(ward.version.activity_id, ward.version.name)
        return made.migrated(PROVISION, department=ward.department, business=business, partner_name=f"見本{number}社")

    def queries():
        end_transaction()
        return statements(lambda: client.get(listed)), statements(lambda: client.get(listed))

    client, listed = browser(ward.clerk), f"{reverse('misfit_list')}?state=migrated&task=own"
    client.get(reverse("home"))
    migrate(0)
    queries()  # a write first, so that `history.result_cache` keeps nothing that an earlier test has left
    migrate(1)
    few = queries()
    record = made.the_record(migrate(2))
    assert (queries(), few[1] <= 7) == (few, True)
    assert {url: task.title for url, task in tasks(ward.clerk).items()} == {listed: "移行した記録の確認（3件）"}
    assert len(client.get(listed).context["rows"]) == 3
    assert "見本2社" in client.get(f"{listed}&export=csv-utf8").getvalue().decode()
    abolish(ward, timezone.localdate())
    assert url_of(record) in tasks(ward.clerk)


def test_what_only_the_office_can_end_is_its_task_and_the_department_waits(ward):
    abolish(ward)
    for row in (ward.file, ward.work):
        assert [tasks(user)[url_of(row)].is_awaited for user in (ward.clerk, ward.office)] == [True, False]
    assert "ファイルは、情報公開課が廃止します" in tasks(ward.clerk)[url_of(ward.file)].detail
