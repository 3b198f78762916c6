"""Relations between entries: each warns before it is broken, and is a misfit afterwards."""

from datetime import date, timedelta
from functools import partial
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from registry.activities.consistency import queries
from registry.activities.consistency.relations import Relation, foreseen
from registry.activities.consistency.rules import all_rules
from registry.activities.consistency.services import dismiss_misfit
from registry.activities.corrections import correct_activity
from registry.activities.models import ActivityVersion
from registry.activities.services import register_activity
from registry.file_register.services.steps import register_personal_file, revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_day, undo_registration
from registry.records.proposals.services import steps
from registry.records.register.services.late_answers import confirm_data_categories
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.ending import end_transaction
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.records import factories as made
from tests.registry.factories import activity_draft, registered_activity, submitted_change_of
from tests.registry.test_consistency import GOES_ON, browser, end, notified, tasks, url_of
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
BEGAN, CHANGED = date(2023, 4, 1), date(2024, 4, 1)
ITEMS, FEWER = "1氏名、2住所、3電話番号", "1氏名、2住所"
BY = {"reason": "試験のため", "actor": SYSTEM}
UNDECIDED = "未定（入札により決定する。）"


def ahead(days):
    return timezone.localdate() + timedelta(days=days)


def build():
    seed_layouts(SYSTEM)
    department = made.section("収納課")
    values = {"items": ITEMS, "item_kinds": ["family_register", "living"]}
    return SimpleNamespace(
        department=department,
        version=registered_activity(department, BEGAN, name="収納の業務", number_as_printed="1303-02", **values),
        other=registered_activity(department, BEGAN, name="別の業務", number_as_printed="1303-03"),
        coming=registered_activity(department, ahead(60), name="新しい業務", number_as_printed="1303-04"),
        clerk=person(Role.CLERK, department),
        office=person(Role.OFFICE),
    )


_rows, ward = shared(build)


def sheet(ward, kind, of=None, provider=None, starts=date(2023, 4, 3), **values):
    """A draft that fits, but for `values`."""
    of, provider = of or ward.version, provider or ward.other
    given = {"activity": of.activity, "activity_number": of.number_as_printed, "activity_name": of.name}
    given |= made.CONFIRMED | made.UNDER_THE_ACT.get(kind.code, {})
    given |= (
        {"linked_on": format_date(starts)} if kind is LINKAGE else GOES_ON | {"continues_from": format_date(starts)}
    )
    if kind is OUT_OF_PURPOSE:
        given |= {"providing_activity": provider.activity, "providing_number": provider.number_as_printed}
        given |= {"providing_department": made.section("保育課"), "providing_activity_name": provider.name}
        move_to(provider, given["providing_department"])
    return made.the_record(made.draft(kind, department=ward.department, **given | values))


def move_to(version, department):
    version.refresh_from_db()
    version.department = department
    version.save_as(SYSTEM, action="load_demo")


def accept(pending, on=CHANGED):
    if isinstance(pending, ActivityVersion):
        return register_activity(pending, on=on, actor=SYSTEM)
    if hasattr(pending, "file"):
        return register_personal_file(transitions.submit(pending, actor=SYSTEM), on=on, actor=SYSTEM)
    return made.the_record(notified(pending.proposal))


def file_of(ward, of=None, **values):
    return files.file_draft(ward.department, activities=[(of or ward.version).activity], **values)


def dropping(ward, kind, field, **values):
    accept(sheet(ward, kind, **{field: "氏名、電話番号"}, **values))
    return submitted_change_of(ward.version, items=FEWER)


def dropping_a_kind(ward, kind, **values):
    accept(sheet(ward, kind, kinds=["family_register", "living"], **values))
    return submitted_change_of(ward.version, item_kinds=["family_register"])


def dropping_of_a_file(ward):
    accept(file_of(ward, items=ITEMS), BEGAN)
    return submitted_change_of(ward.version, items=FEWER)


def dropping_a_published_item(ward):
    withheld = {"withheld_parts": ["items"], "published_items": "氏名、電話番号", "withholding_reason": "支障がある"}
    return files.change_of(accept(file_of(ward, items=ITEMS, **withheld), BEGAN), items=FEWER)


def ending_a_provision(ward, on=CHANGED):
    ward.file = accept(file_of(ward, recipients="東京都、見守り協議会"), BEGAN)
    return made.the_record(end(accept(sheet(ward, PROVISION)), on))


def ending_the_carrier(ward):
    carrier = accept(sheet(ward, OUTSOURCING))
    accept(sheet(ward, LINKAGE, over_outsourcing=carrier.outsourcing))
    return made.the_record(end(carrier, CHANGED))


# By rule: an undecided version whose acceptance breaks it.
CASES = {
    **{
        f"within-activity-{code}": lambda ward, kind=kind: sheet(ward, kind, ward.coming, starts=ahead(10))
        for code, kind in KINDS.items()
    },
    "within-provider-out-of-purpose": lambda ward: sheet(ward, OUT_OF_PURPOSE, provider=ward.coming, starts=ahead(10)),
    "within-outsourcing-linkage": ending_the_carrier,
    "within-activity-file": lambda ward: file_of(ward, ward.coming),
    "among-items-outsourcing": partial(dropping, kind=OUTSOURCING, field="items"),
    "among-items-linkage": partial(dropping, kind=LINKAGE, field="received_items"),
    "among-items-provision": partial(dropping, kind=PROVISION, field="items"),
    "among-items-file": dropping_of_a_file,
    "among-kinds-provision": partial(dropping_a_kind, kind=PROVISION),
    "among-kinds-out-of-purpose": lambda ward: dropping_a_kind(
        ward, OUT_OF_PURPOSE, of=ward.other, provider=ward.version
    ),
    "among-published-file": dropping_a_published_item,
    "among-recipients-file": ending_a_provision,
    "implies-sensitive-activity": partial(sheet, kind=LINKAGE, sensitive_data="yes"),
    "implies-sensitive-file": partial(file_of, items="氏名、病歴"),
    **{
        f"open-partner-{kind.code}": partial(sheet, kind=kind, partner_name=UNDECIDED)
        for kind in (OUTSOURCING, LINKAGE)
    },
    **{
        f"open-categories-{code}": lambda ward, kind=kind: sheet(ward, kind, starts=ahead(10), sensitive_data="")
        for code, kind in KINDS.items()
    },
}


def misfits(user, day=None):
    """Of the relations, as the homes read them."""
    end_transaction()
    found = queries.of_user(user, day or timezone.localdate())
    return [one for one in found if isinstance(one.rule, Relation) and not one.dismissal]


def warned(pending):
    return [one.words for one in foreseen([pending], timezone.localdate())]


def warning(user, route, row):
    response = browser(user).get(reverse(route, args=[row.pk]))
    assert response.status_code == 200
    return "".join(html.fromstring(response.text).xpath("//*[@data-foreseen]//text()"))


def test_every_relation_has_a_case_and_a_code_that_can_be_stored():
    assert set(CASES) == {code for code, rule in all_rules().items() if isinstance(rule, Relation)}
    assert max(map(len, CASES)) <= 40


@pytest.mark.postgresql_sweep
@pytest.mark.parametrize("code", CASES)
def test_a_relation_warns_and_is_then_a_task_and_a_mark_until_it_is_dismissed(ward, code):
    pending = CASES[code](ward)
    pending.refresh_from_db()
    # 提出前の点検 warns of what is 未確認.
    (words,) = [""] if code.startswith("open-categories") else warned(pending)
    assert misfits(ward.office) == []
    accept(pending)
    (misfit,) = misfits(ward.clerk)
    assert (misfit.rule.code, misfit.words.startswith(words)) == (code, True)
    assert misfit.url in tasks(ward.clerk)
    page = html.fromstring(browser(ward.office if misfit.for_office else ward.clerk).get(misfit.url).text)
    assert len(page.xpath(f"//*[@data-misfit='{code}']//a")) > 1  # a remedy beside the dismissal
    rule, today = misfit.rule, timezone.localdate()
    assert statements(lambda: rule.sift(rule.rows(today), today)) <= 4 + len(rule.shape.sources)
    dismiss_misfit(misfit.row, rule=code, fact=misfit.key[-1], reason="差し支えないため", actor=ward.clerk)
    assert misfits(ward.clerk) == []


def test_an_undecided_contractor_is_a_task_before_the_first_day_until_a_change_names_one(ward):
    pending = sheet(ward, OUTSOURCING, starts=ahead(20), partner_name=UNDECIDED)
    assert "未定です" in warning(ward.clerk, "request_approval", pending.proposal)
    record = accept(pending)
    assert tasks(ward.clerk)[url_of(record)].day == ahead(19)
    assert misfits(ward.clerk)[0].remedies[0].label == "相手方を登録"
    assert tasks(ward.clerk, ahead(200))[url_of(record)].countdown.days < 0
    change = made.change_of(record, partner_name="見本株式会社", continues_from=format_date(ahead(20)))
    assert "手続中" in tasks(ward.clerk)[url_of(record)].detail
    notified(change)
    assert tasks(ward.clerk) == tasks(ward.clerk, ahead(200)) == {}


def test_two_contracts_of_one_name_give_one_sentence(ward):
    for partner in ("見本入力株式会社", "見本パンチ株式会社"):
        accept(sheet(ward, OUTSOURCING, subject="入力委託", partner_name=partner, sensitive_data="yes"))
    (misfit,) = misfits(ward.clerk)
    assert misfit.words.count("は「含む」です。") == 1


def test_the_office_is_warned_of_a_recipient_whose_end_it_accepts_and_the_file_then_drops_it(ward):
    pending = ending_a_provision(ward, ahead(60))
    steps.approve_proposal(
        steps.request_approval(pending.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate()
    )
    assert "「見守り協議会」" in warning(ward.office, "accept_proposal", pending.proposal)
    steps.return_proposal(pending.proposal, reason="確認のため", actor=ward.office)
    accept(pending)
    assert (misfits(ward.clerk), tasks(ward.clerk, ahead(40))[url_of(ward.file)].day) == ([], ahead(60))
    files.changed_file(ward.file, ahead(61), recipients="東京都")
    assert misfits(ward.clerk, ahead(40)) == misfits(ward.clerk, ahead(100)) == []


def test_a_file_is_judged_on_the_day_that_it_asks_for(ward):
    early, timely = (file_of(ward, ward.coming, held_from=format_date(ahead(days))) for days in (59, 60))
    assert (len(warned(early)), warned(timely)) == (1, [])
    change = revise_personal_file(accept(timely, ahead(60)), starts_on=ahead(60), reason="項目の追加", actor=ward.clerk)
    assert warned(change) == []


def test_a_recipient_stays_while_another_provision_serves_it(ward):
    accept(ending_a_provision(ward))
    accept(sheet(ward, PROVISION, starts=date(2024, 5, 1)))
    assert misfits(ward.clerk) == []


def test_clerk_and_office_are_warned_of_sensitive_items_that_the_answers_deny(ward):
    items = {"items": "氏名、病歴、障害の程度", "has_sensitive": False}
    draft = activity_draft(ward.department, **items)
    file = file_of(ward, draft, **items)
    file.filed_with = draft
    file.save_as(SYSTEM, action="edit_personal_file")
    assert warning(ward.clerk, "submit_activity", draft).count("「病歴」「障害」") == 2
    transitions.submit(draft, actor=SYSTEM)
    for route, row in (("register_activity", draft), ("register_personal_file", file)):
        assert warning(ward.office, route, row).count("「病歴」「障害」") == 2
    version, page = accept(draft), reverse("view_activity", args=[draft.activity_id])
    assert set(tasks(ward.clerk)) == {page, url_of(file)}
    assert reverse("revise_activity", args=[version.pk]) in browser(ward.clerk).get(page).text
    correct_activity(version, values={"has_sensitive": True}, lock=version.lock, **BY)
    assert set(tasks(ward.clerk)) == {url_of(file)}


def test_implies_is_silent_backwards_on_harmless_words_and_before_the_act(ward):
    registered_activity(ward.department, CHANGED, has_sensitive=True)
    registered_activity(ward.department, CHANGED, items="氏名、システム障害の連絡先、耐震診断の希望日")
    registered_activity(ward.department, date(2021, 4, 1), items="氏名、病歴")
    assert misfits(ward.clerk) == []


def test_all_that_contradicts_an_activitys_answer_is_one_misfit(ward):
    file = file_of(ward, has_sensitive=True)
    assert "個人情報ファイル「" in warned(file)[0]
    accept(file)
    for kind in (OUTSOURCING, LINKAGE):
        accept(sheet(ward, kind, sensitive_data="yes"))
    (misfit,) = misfits(ward.clerk)
    assert (misfit.row, len(misfit.fact)) == (ward.version, 3)


@pytest.mark.parametrize(
    ("own", "then", "dropped"),
    [
        ("氏名、口座番号", FEWER, ""),
        ("氏名、住所", "氏名、現住所、電話番号", ""),
        ("氏名、電話番号", "氏名、住所、連絡先（電話番号）", ""),
        ("(1)氏名\n(2)電話番号等", FEWER, "「電話番号」"),
        ("①住所・電話番号（自宅）", "氏名", "「住所」「電話番号」"),
    ],
)
def test_among_fires_only_for_what_the_source_had_and_dropped(ward, own, then, dropped):
    accept(sheet(ward, OUTSOURCING, items=own))
    accept(submitted_change_of(ward.version, items=then))
    assert [one.words.partition("除かれた")[2].partition("が")[0] for one in misfits(ward.clerk)] == [dropped][
        : len(dropped)
    ]


def test_a_correction_drops_an_item_too_and_an_undone_change_does_not(ward):
    accept(sheet(ward, OUTSOURCING, items="電話番号、口座番号"))
    undo_registration(accept(submitted_change_of(ward.version, items="口座番号")), **BY)
    assert misfits(ward.clerk) == []
    ward.version.refresh_from_db()
    correct_activity(ward.version, values={"items": FEWER}, lock=ward.version.lock, **BY)
    assert [one.fact for one in misfits(ward.clerk)] == [["電話番号"]]


def test_a_start_that_is_put_off_is_told_to_both_until_the_activity_has_begun(ward):
    record = accept(sheet(ward, OUTSOURCING, ward.coming, starts=ahead(60)))
    assert tasks(ward.clerk) == {}
    correct_day(ward.coming, on=ahead(120), **BY)
    for day in (ahead(0), ahead(119)):
        assert set(tasks(ward.clerk, day)) == set(tasks(ward.office, day)) == {url_of(record)}
    assert tasks(ward.clerk, ahead(120)) == {}


def test_misfits_of_one_cause_are_one_row_that_leads_to_their_list(ward):
    records = [accept(sheet(ward, kind, starts=ahead(5), number_data="")) for kind in (OUTSOURCING, LINKAGE)]
    accept(file_of(ward, items="病歴"))
    url = f"{reverse('misfit_list')}?cause=unconfirmed&task=own"
    assert (len(tasks(ward.clerk)), tasks(ward.clerk)[url].title[-4:]) == (2, "（2件）")
    assert {one.row for one in browser(ward.clerk).get(url).context["rows"]} == {*records}
    confirm_data_categories(records[0], sensitive_data="no", number_data="none", lock=records[0].lock, actor=ward.clerk)
    assert url_of(records[1]) in tasks(ward.clerk)


def test_relations_that_hold_cost_a_home_no_query_after_a_write(ward, monkeypatch):
    accept(sheet(ward, OUTSOURCING))
    accept(file_of(ward))
    accept(submitted_change_of(ward.version, items=f"{ITEMS}、4口座番号"))  # so both are suspects

    def after_writes():
        draft, counts = sheet(ward, OUTSOURCING, ward.other, partner_name=f"見本{made.token().int}"), []
        for write in (partial(made.edited, draft, purpose="別の目的"), partial(steps.request_approval, draft.proposal)):
            end_transaction()
            queries.of_user(ward.office, timezone.localdate())
            write(**{"actor": SYSTEM} if counts else {})
            end_transaction()
            counts.append(statements(lambda: queries.of_user(ward.office, timezone.localdate())))
        return counts

    with_relations = after_writes()
    others = {code: rule for code, rule in all_rules().items() if not isinstance(rule, Relation)}
    monkeypatch.setattr(queries, "all_rules", lambda: others)
    assert with_relations == after_writes()
