"""What is accepted for a later day can be moved, called off, or preceded by a change, in all three registers."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.record_history import RecordHistory
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import reorganize
from registry.activities import services
from registry.activities.consistency import queries
from registry.activities.entry_updates import queries as copies
from registry.activities.entry_updates.jobs import finish_without_job
from registry.activities.entry_updates.services import update_entries
from registry.activities.models import ActivityVersion, PlanChange
from registry.file_register.services.drafting import create_personal_file, edit_personal_file
from registry.file_register.services.steps import abolish_personal_file, revise_personal_file
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import undo_abolition, undo_registration
from registry.filing.timeline import timeline_of
from registry.records.consistency_rules import MissingCertificates
from registry.records.proposals.services import settling, steps, undoing
from registry.records.register.services.amending import revise_record
from registry.records.register.services.consents import undo_consent_withdrawal, withdraw_consent
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.councils.factories import internal_meeting
from tests.file_register import factories as files
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import assert_approved_on_paper, choose_one_officer
from tests.records import factories as made
from tests.registry.answers import request_plan_change
from tests.registry.factories import registered_activity, submitted_activity, submitted_change_of
from tests.registry.test_consistency import notified
from tests.registry.test_relations import sheet
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.postgresql_sweep]
BEGAN, DAY = date(2023, 4, 1), timedelta(days=1)
TODAY = timezone.localdate()
FEBRUARY, MARCH, APRIL, MAY = (TODAY + days * DAY for days in (30, 60, 90, 120))
WHY = "予定が変わったため"


def build():
    seed_layouts(SYSTEM)
    department = made.section("収納課")
    version = registered_activity(
        department, BEGAN, name="収納の業務", number_as_printed="1303-02", responsible="収納課長"
    )
    return SimpleNamespace(
        department=department,
        version=version,
        file=files.registered_file(department, BEGAN, activities=[version.activity], name="収納のファイル"),
        other=registered_activity(department, BEGAN, name="別の業務", number_as_printed="1303-03"),
        clerk=person(Role.CLERK, department),
        head=person(Role.HEAD, department),
        office=person(Role.OFFICE),
    )


_rows, ward = shared(build)


def in_force(ward, kind, **values):
    return made.the_record(notified(sheet(ward, kind, **values).proposal))


def on(day, row):
    """The one version of its entry that is in force; None for none."""
    found = list(timeline_of(row).versions(row).as_of(day))
    assert len(found) <= 1
    return found[0] if found else None


def draft_change(ward, record, day, **values):
    proposal = revise_record(record, title="変更", reason=WHY, actor=ward.clerk, starts_on=day)
    return made.edited(made.the_record(proposal), **values)


def change(ward, row, day, **values):
    """An accepted change from `day`, begun on the version in force today."""
    row = on(timezone.localdate(), row) or row
    if isinstance(row, ActivityVersion):
        draft = services.revise_activity(row, reason=WHY, actor=ward.clerk, starts_on=day)
        services.edit_activity(draft, values=values, lock=draft.lock, actor=ward.clerk)
    elif hasattr(row, "file"):
        draft = revise_personal_file(row, reason=WHY, actor=ward.clerk, starts_on=day)
        edit_personal_file(draft, values=values, lock=draft.lock, actor=ward.clerk)
    else:
        return made.the_record(notified(draft_change(ward, row, day, **values).proposal))
    return transitions.register(transitions.submit(draft, actor=SYSTEM), on=day, actor=ward.office)


def end(ward, row, day, route=Route.NOTIFICATION):
    """An accepted end; `day` is the first without force."""
    if isinstance(row, ActivityVersion):
        return services.abolish_activity(row, on=day, reason=WHY, actor=ward.office)
    if hasattr(row, "file"):
        return abolish_personal_file(row, on=day, reason=WHY, actor=ward.office)
    proposal = end_record(row, title="終了", ends_on=day - DAY, reason=WHY, actor=ward.clerk)
    return made.the_record(made.accepted_under_the_act(proposal, route))


def undo(ward, row):
    if isinstance(row, ActivityVersion):
        return undo_registration(row, reason=WHY, actor=ward.office)
    if hasattr(row, "file"):
        return undo_registration(row, reason=WHY, actor=ward.office)
    return undoing.undo_acceptance(row.proposal, reason=WHY, actor=ward.office)


def plan_of(row, day):
    its = timeline_of(row)
    (plan,) = (one for one in its.plans(its.versions(row), timezone.localdate()) if one.day == day)
    return plan


def replan(ward, row, day, new, **options):
    asked = request_plan_change(plan_of(row, day), on=new, reason=WHY, actor=ward.head, **options)
    return plans.accept_plan_change(asked, actor=ward.office)


def entry(ward, code):
    return {"activity": ward.version, "file": ward.file}.get(code) or in_force(ward, KINDS[code])


def second_field(code):
    return {"activity": "subjects", "file": "scope"}.get(code, "responsible")


def press(visitor, page, words, **typed):
    button = next(one for one in page.root.xpath("//main//a | //main//button") if words in words_of(one))
    return visitor.press(page, button, typed)


def send(visitor, page, **typed):
    following = visitor.press(page, page.primary()[-1], typed)
    assert following.status == 200, following
    return following


def take_task(user, code):
    """The page behind the button of the user's task."""
    (task,) = tasks(user, code)
    visitor = Visitor(user)
    return visitor, visitor.open(task.step_url)


def text(page):
    return words_of(page.root.xpath("//main")[0])


def answers(user, row):
    page = Visitor(user).open(timeline_of(row).url(row))
    return [one.text.split("（")[0] for one in page.root.xpath("//*[contains(@class, 'change-menu')]/a")]


REGISTERS = ["activity", "file", *KINDS]


@pytest.mark.quick
def test_the_department_gives_the_day_of_a_change_and_the_office_is_proposed_it(ward):
    clerk = Visitor(ward.clerk)
    page = press(clerk, clerk.open(timeline_of(ward.version).url(ward.version)), "内容が変わる")
    page = press(clerk, page, "変更：要配慮個人情報")
    page = send(clerk, page, has_sensitive="True", starts_on=format_date(FEBRUARY), reason=WHY)
    assert f"変更する日 {format_date(FEBRUARY)}" in text(page).replace("する日令", "する日 令")
    send(clerk, page)
    office, page = take_task(ward.office, "to_register")
    send(office, page)
    for row in (ward.version, ward.file):
        assert [on(day, row).has_sensitive for day in (FEBRUARY - DAY, FEBRUARY)] == [False, True]
    assert on(FEBRUARY, ward.version).activity.number == "1303-02"


def test_an_activity_that_is_registered_for_a_later_day_can_be_chosen(ward):
    coming = registered_activity(ward.department, APRIL, name="新しい業務")
    assert coming in ActivityVersion.objects.nameable(TODAY)
    assert "新しい業務" in text(
        Visitor(ward.clerk).open(reverse("add_record", args=[sheet(ward, LINKAGE).proposal_id]))
    )


@pytest.mark.parametrize("code", REGISTERS)
def test_after_two_changes_in_either_order_the_last_version_has_both(ward, code):
    row, other = entry(ward, code), second_field(code)
    changes = [(FEBRUARY, {"purpose": "二月の目的"}), (APRIL, {other: "四月の内容"})]
    for order in (changes, changes[::-1]):
        with rolled_back(order):
            for day, values in order:
                change(ward, row, day, **values)
            said = [
                (on(day, row).purpose, getattr(on(day, row), other)) for day in (FEBRUARY - DAY, APRIL - DAY, APRIL)
            ]
            own = getattr(row, other)
            assert said == [(row.purpose, own), ("二月の目的", own), ("二月の目的", "四月の内容")]


@pytest.mark.parametrize("code", ["activity", "file", "linkage"])
@pytest.mark.both_engines
def test_the_later_version_keeps_what_it_changed_is_not_rewritten_and_returns_with_the_undo(ward, code):
    row, other = entry(ward, code), second_field(code)
    april = change(ward, row, APRIL, **{other: "四月の内容"})
    may = change(ward, row, MAY, purpose="五月の目的")
    february = change(ward, row, FEBRUARY, purpose="二月の目的", **{other: "二月の内容"})
    said = [(on(day, row).purpose, getattr(on(day, row), other)) for day in (FEBRUARY, APRIL, MAY)]
    assert said == [("二月の目的", "二月の内容"), ("二月の目的", "四月の内容"), ("五月の目的", "四月の内容")]
    april.refresh_from_db()
    assert (april.purpose, april.in_force(APRIL), on(MAY, row)) == (row.purpose, False, may)
    with refused(DomainError):
        undo(ward, april)
    undo(ward, february)
    assert [on(day, row) for day in (APRIL - DAY, APRIL, MAY)] == [row, april, may]


def test_a_linkage_is_changed_from_february_on_its_page_although_april_is_accepted(ward):
    record = in_force(ward, LINKAGE)
    april = change(ward, record, APRIL, provided_items="氏名、住所、生年月日", purpose="四月の目的")
    clerk = Visitor(ward.clerk)
    page = press(clerk, clerk.open(april.get_absolute_url()), "より前から")
    question = clerk.press(page, page.root.xpath("//*[@id='cell-purpose']//a")[0])
    send(clerk, question, purpose="二月の目的", starts_on=format_date(FEBRUARY), reason=WHY)
    draft = made.edited(record.linkage.versions.get(status="draft"), received_items="残高")
    said = text(clerk.open(reverse("request_approval", args=[draft.proposal_id])))
    assert "「提供を受ける個人情報」は、その日以後も、今回の変更のとおり" in said
    assert "「電算結合の目的」は、その日以後は、予定の内容のまま" in said
    notified(draft.proposal)
    merged = on(APRIL, record)
    assert (merged.provided_items, merged.received_items, merged.purpose) == (
        "氏名、住所、生年月日",
        "残高",
        "四月の目的",
    )
    assert april.proposal.records() == [april]
    assert Visitor(ward.clerk).open(merged.get_absolute_url()).status == 200


def test_a_draft_whose_day_is_typed_later_is_drafted_from_the_version_of_that_day(ward):
    record = in_force(ward, LINKAGE)
    april = change(ward, record, APRIL, provided_items="四月の項目")
    draft = draft_change(ward, record, None, changed_on=format_date(MAY), purpose="五月の目的")
    assert (draft.replaces, draft.provided_items, draft.purpose) == (april, "四月の項目", "五月の目的")
    draft = made.edited(draft, changed_on=format_date(FEBRUARY))
    assert (draft.replaces, draft.provided_items, draft.purpose) == (record, record.provided_items, "五月の目的")


def test_the_office_may_register_a_change_on_the_other_side_of_a_later_one_or_on_its_day(ward):
    april = change(ward, ward.version, APRIL, subjects="四月の対象者")
    draft = submitted_change_of(on(TODAY, april), purpose="新しい目的")
    for day in (APRIL, MAY):
        with rolled_back(day):
            services.register_activity(draft, on=day, actor=ward.office)
            assert (on(day, april).purpose, on(day, april).subjects) == ("新しい目的", "四月の対象者")
            undo(ward, draft)
            assert on(day, april) == april


def test_the_provider_reads_the_merged_words_and_another_provider_gets_none_unseen(ward):
    use = in_force(ward, OUT_OF_PURPOSE)
    with rolled_back():
        change(ward, use, APRIL, ground_law="四月の法律")
        draft = draft_change(ward, use, FEBRUARY, purpose="二月の目的")
        steps.approve_proposal(
            steps.request_approval(draft.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate()
        )
        provider = Visitor(person(Role.CLERK, use.providing_department))
        assert "予定の根拠法令等：四月の法律" in text(provider.open(reverse("confirm_provision", args=[draft.pk])))
    other = {"providing_department": made.section("国保課"), "providing_activity": None, "providing_number": ""}
    april = change(ward, use, APRIL, **other, providing_activity_name="国保の業務")
    change(ward, use, FEBRUARY, purpose="二月の目的")
    assert on(APRIL, use) == april


def test_a_consent_that_is_withdrawn_and_restored_leaves_merged_versions_as_they_were(ward):
    use = in_force(ward, OUT_OF_PURPOSE)
    change(ward, use, APRIL, ground_law="四月の法律")
    change(ward, use, FEBRUARY, purpose="二月の目的")
    before = [on(day, use) for day in (TODAY, FEBRUARY, APRIL)]
    withdraw_consent(use, ends_on=TODAY, reason=WHY, actor=ward.office)
    assert [on(day, use) for day in (FEBRUARY, APRIL)] == [None, None]
    undo_consent_withdrawal(use, reason=WHY, actor=ward.office)
    assert [on(day, use) for day in (TODAY, FEBRUARY, APRIL)] == before


@pytest.mark.parametrize("code", ["activity", "file", "outsourcing"])
def test_a_change_comes_before_an_accepted_end(ward, code):
    row = entry(ward, code)
    end(ward, row, APRIL, Route.REPORT)
    with refused((DomainError, ValidationError), "予定を改めて"):
        change(ward, row, APRIL, purpose="四月の目的")
    february = change(ward, row, FEBRUARY, purpose="二月の目的")
    assert [on(day, row) for day in (TODAY, APRIL - DAY, APRIL)] == [row, february, None]
    undo(ward, february)
    assert [on(day, row) for day in (APRIL - DAY, APRIL)] == [row, None]


def coming_activity(ward):
    """With its file and a contract, all from February."""
    lead = submitted_activity(
        ward.department, name="新しい業務", number_as_printed="1303-04", started_on=format_date(FEBRUARY)
    )
    file = create_personal_file(
        department=ward.department,
        values=files.VALUES,
        actor=SYSTEM,
        activities=[lead.activity],
    )
    transitions.submit(file, actor=SYSTEM)
    lead = services.register_activity(lead, on=FEBRUARY, actor=SYSTEM)
    return [lead, file, in_force(ward, OUTSOURCING, of=lead, starts=FEBRUARY)]


@pytest.mark.quick
def test_a_start_is_put_off_with_its_file_and_its_contract_and_is_no_erratum(ward):
    rows, clerk = coming_activity(ward), Visitor(ward.clerk)
    page = press(clerk, clerk.open(timeline_of(rows[0]).url(rows[0])), "開始の日")
    page = send(clerk, page, on=format_date(APRIL), reason=WHY)
    assert all(timeline_of(row).title(row) in text(page) for row in rows)
    send(*take_task(ward.head, "plan_changes_to_approve"))
    assert on(FEBRUARY, rows[0])
    send(*take_task(ward.office, "plan_changes_to_accept"))
    assert [(on(APRIL - DAY, row), on(APRIL, row)) for row in rows] == [(None, row) for row in rows]
    assert (on(APRIL, rows[0]).started_on.start, on(APRIL, rows[2]).continues_from.start) == (APRIL, APRIL)
    assert {row.history.latest("history_id").action for row in rows} == {"move_day"}
    assert "正誤" not in text(clerk.open(rows[2].get_absolute_url()))
    plans.undo_plan_change(PlanChange.objects.get(), reason=WHY, actor=ward.office)
    assert [on(FEBRUARY, row) for row in rows] == rows
    send(*take_task(ward.office, "plan_changes_to_accept"))
    assert [on(FEBRUARY, row) for row in rows] == [None] * 3


def test_a_contract_that_is_left_before_its_activity_is_a_task(ward):
    lead, file, contract = coming_activity(ward)
    with refused(DomainError, "ファイル"):
        replan(ward, lead, FEBRUARY, APRIL, chosen=[])
    replan(ward, lead, FEBRUARY, APRIL, chosen=[plan_of(file, FEBRUARY).key])

    def early():
        return [one for one in queries.of_departments(None, TODAY, SYSTEM) if one.rule.code.startswith("within")]

    (misfit,) = early()
    assert (misfit.row, misfit.remedies[0].label) == (contract, "日付を変更")
    replan(ward, contract, FEBRUARY, APRIL)
    assert not early()


@pytest.mark.parametrize("code", ["activity", "file", "linkage", "provision"])
@pytest.mark.both_engines
def test_the_days_of_a_change_and_of_an_end_move_within_their_neighbours(ward, code):
    row = entry(ward, code)
    march = change(ward, row, MARCH, purpose="三月の目的")
    end(ward, march, MAY)
    for day, new in [(MARCH, MAY), (MARCH, TODAY - DAY), (MARCH, MARCH), (MAY, TODAY - DAY)]:
        with refused((DomainError, ValidationError)):
            replan(ward, row, day, new)
    replan(ward, row, MARCH, FEBRUARY)
    replan(ward, row, MAY, APRIL)
    assert [on(day, row) for day in (FEBRUARY - DAY, FEBRUARY, APRIL - DAY, APRIL)] == [row, march, march, None]


@pytest.mark.both_engines
def test_a_merged_sheet_moves_with_what_it_superseded(ward):
    record = in_force(ward, LINKAGE)
    change(ward, record, APRIL, provided_items="四月の項目")
    february = change(ward, record, FEBRUARY, purpose="二月の目的")
    merged = on(APRIL, record)
    for day, new in [(APRIL, MAY), (MAY, MARCH)]:
        replan(ward, record, day, new)
        assert [on(new - DAY, record), on(new, record)] == [february, merged]


def test_a_start_that_is_put_off_past_a_reorganisation_is_the_successors(ward):
    department = DepartmentFactory(name="旧課")
    version = registered_activity(department, FEBRUARY, responsible=department.head_title)
    reorganize([department], [ward.department], on=MARCH, actor=SYSTEM, reason="組織改正のため")
    successor = on(MARCH, version).department
    asked = request_plan_change(plan_of(version, FEBRUARY), on=APRIL, reason=WHY, actor=ward.office)
    plans.accept_plan_change(asked, actor=ward.office)
    assert (on(MARCH, version), on(APRIL, version), on(APRIL, version).department) == (None, version, successor)
    plans.undo_plan_change(asked, reason=WHY, actor=ward.office)
    assert [on(day, version).department for day in (FEBRUARY, MARCH)] == [department, successor]


def test_an_update_of_copies_reaches_a_version_whose_day_has_moved(ward, monkeypatch):
    change(ward, ward.version, FEBRUARY, purpose="新しい目的")
    ward.department.store_as(SYSTEM, action="edit_organization", head_title="収納担当課長")
    cause, entries = copies.find_cause(copies.waiting(TODAY), "organization")
    update_entries(cause=cause.key, chosen=[one.key for one in entries], on=MARCH, reason=WHY, actor=SYSTEM)
    replan(ward, ward.version, FEBRUARY, APRIL)
    monkeypatch.setattr(timezone, "now", clock(MARCH))
    finish_without_job(timezone.now())
    said = [
        (one.responsible, one.purpose == "新しい目的")
        for one in (on(day, ward.version) for day in (TODAY, MARCH, APRIL))
    ]
    assert said == [("収納課長", False), ("収納担当課長", False), ("収納担当課長", True)]


def test_a_council_date_and_a_consent_that_no_longer_fit_are_named(ward):
    internal_meeting()
    use = in_force(ward, OUT_OF_PURPOSE, starts=APRIL)
    assert "提供課（" in "".join(plans.remarks([plan_of(use, APRIL)], FEBRUARY))
    withdraw_consent(use, ends_on=APRIL + DAY, reason=WHY, actor=ward.office)
    with refused(DomainError, "提供課の同意は"):
        replan(ward, use, APRIL, MAY)
    asked = made.accepted_under_the_act(sheet(ward, LINKAGE, starts=APRIL).proposal, Route.CONSULTATION)
    replan(ward, made.the_record(asked), APRIL, MAY)
    settling.decide_proposal(asked, council_date=MARCH, consultation_number="5", actor=SYSTEM)
    assert format_date(MARCH) in "".join(plans.remarks([plan_of(made.the_record(asked), MAY)], FEBRUARY))


def test_an_end_that_was_reported_is_called_off_and_no_certificate_is_asked_for(ward):
    contract = in_force(ward, OUTSOURCING)
    ending = end(ward, contract, APRIL, Route.REPORT)
    settling.report_proposal(ending.proposal, on=TODAY, actor=SYSTEM)
    assert list(MissingCertificates(OUTSOURCING).rows(MAY)) == [contract]
    clerk = Visitor(ward.clerk)
    send(clerk, press(clerk, clerk.open(contract.get_absolute_url()), "終了せずに続ける"), reason=WHY)
    send(*take_task(ward.head, "plan_changes_to_approve"))
    send(*take_task(ward.office, "plan_changes_to_accept"))
    assert (on(MAY, contract), list(MissingCertificates(OUTSOURCING).rows(MAY))) == (contract, [])
    assert made.the_record(ending.proposal).status == "reported"
    assert "効力がなくなります" not in clerk.client.get(ending.proposal.get_absolute_url()).text
    assert "終了・廃止（取りやめ）" in clerk.client.get(reverse("record_history", args=[OUTSOURCING, contract.pk])).text
    end(ward, on(TODAY, contract), MAY)
    assert (on(APRIL, contract), on(MAY, contract)) == (contract, None)
    with refused(DomainError, "変わっています"):
        plans.undo_plan_change(PlanChange.objects.get(), reason=WHY, actor=ward.office)


@pytest.mark.both_engines
def test_an_entry_has_one_waiting_request_at_a_time(ward):
    end(ward, ward.version, FEBRUARY)
    asked = request_plan_change(plan_of(ward.version, FEBRUARY), on=None, reason=WHY, actor=ward.clerk)
    assert request_plan_change(plan_of(ward.version, FEBRUARY), on=None, reason=WHY, actor=ward.clerk) == asked
    with refused(DomainError, "手続中"):
        replan(ward, ward.version, FEBRUARY, APRIL)


def test_an_activity_ends_with_its_sheets_in_one_filing_and_goes_on_with_them(ward):
    contract, linkage = in_force(ward, OUTSOURCING), in_force(ward, LINKAGE)
    renewed = change(ward, contract, APRIL, purpose="四月の目的")
    common = files.registered_file(ward.department, BEGAN, activities=[ward.version.activity, ward.other.activity])
    rows, clerk = [ward.version, ward.file, contract, linkage], Visitor(ward.clerk)
    page = press(clerk, clerk.open(timeline_of(ward.version).url(ward.version)), "終了する")
    pages = [page]
    send(clerk, page, on=format_date(APRIL), reason=WHY, keeps_files="False")
    for user, code in [(ward.head, "activities_to_approve"), (ward.office, "to_register")]:
        visitor, page = take_task(user, code)
        pages.append(page)
        assert "廃止を" in tasks(user, code)[0].verb
        send(visitor, page, route="report")
    for page in pages:
        assert [len(page.root.xpath("//main//a[@href=$url]", url=one.get_absolute_url())) for one in rows[2:]] == [1, 1]
    assert [(on(APRIL - DAY, row), on(APRIL, row)) for row in rows] == [(row, None) for row in rows]
    ends = linkage.linkage.versions.exclude(ends_on=None).get().proposal
    assert [(one.status, one.route) for one in ends.records()] == [("accepted", "report")] * 2
    assert not [one for one in queries.of_departments(None, APRIL, SYSTEM) if one.rule.code.startswith("abolished")]
    told = [one.text for one in Notice.objects.filter(user=ward.clerk).order_by("pk")]
    assert [
        one.partition("。")[0].partition("（")[0] for one in told if "業務「収納の業務」" in one or "廃止に伴う" in one
    ] == [
        "業務「収納の業務」の廃止を課長が承認し、情報公開課に提出しました",
        "業務「収納の業務」の廃止が登録されました",
    ]
    going_on = [ward.version, ward.file, renewed, linkage]
    with rolled_back():
        undo_abolition(ward.version, reason=WHY, actor=ward.office)
        assert [on(APRIL, row) for row in rows[2:]] == going_on[2:]
    asked = replan(ward, ward.version, APRIL, None)
    assert ([on(APRIL, row) for row in rows], len(on(APRIL, common).activities)) == (going_on, 2)
    plans.undo_plan_change(asked, reason=WHY, actor=ward.office)
    assert ([on(APRIL, row) for row in rows], on(APRIL, common).activities) == ([None] * 4, [ward.other.activity])
    plans.withdraw_plan_change(asked, reason=WHY, actor=ward.office)
    replan(ward, ward.version, APRIL, MAY)
    assert [(on(MAY - DAY, row), on(MAY, row)) for row in rows] == [(row, None) for row in going_on]
    assert [len(on(day, common).activities) for day in (MAY - DAY, MAY)] == [2, 1]


def test_the_only_officer_names_the_approval_on_paper_and_accepts_at_once(ward):
    coming = registered_activity(ward.department, FEBRUARY)
    choose_one_officer()
    officer = Visitor(ward.office)
    page = press(officer, officer.open(timeline_of(coming).url(coming)), "開始の日")
    page = send(officer, page, on=format_date(APRIL), reason=WHY)
    page = officer.press(page, page.primary()[-1])
    assert ("決裁日" in text(page), on(FEBRUARY, coming)) == (True, coming)
    officer.fill_and_press(page, page.primary()[-1])
    assert (on(FEBRUARY, coming), on(APRIL, coming)) == (None, coming)


def test_the_only_officer_approves_what_waits_for_a_head_with_a_decision_on_paper(ward, client):
    record = in_force(ward, OUTSOURCING)
    change(ward, record, MARCH, purpose="三月の目的")
    asked = plans.submit_plan_change(plan_of(record, MARCH), on=APRIL, chosen=[], reason=WHY, actor=ward.clerk)
    choose_one_officer()
    client.force_login(ward.office)
    assert_approved_on_paper(client, reverse("approve_plan_change", args=[asked.pk]), {}, asked)


@pytest.mark.parametrize(("code", "ends"), [("activity", "廃止"), ("file", "廃止"), ("outsourcing", "終了")])
def test_one_button_offers_what_is_possible_now(ward, code, ends):
    row = entry(ward, code)
    assert answers(ward.clerk, row) == ["内容が変わる", "終了する"]
    march = change(ward, row, MARCH, purpose="三月の目的")
    end(ward, march, MAY)
    planned = ["変更の日", "変更しないことになった", f"{ends}の日", f"{ends}せずに続ける"]
    assert answers(ward.clerk, row) == [*["内容が変わる"] * 2, *planned]
    assert answers(person(Role.CLERK, made.section("別の課")), row) == []
    request_plan_change(plan_of(row, MAY), on=None, reason=WHY, actor=ward.clerk)
    assert answers(ward.clerk, row) == ["内容が変わる"] * 2


def test_another_departments_sheet_does_not_end_with_the_activity(ward):
    own, foreign = in_force(ward, LINKAGE), in_force(ward, OUTSOURCING)
    foreign.store_as(SYSTEM, action="correct_record", reason=WHY, transferred_to=made.section("国保課"))
    asked = services.request_activity_abolition(ward.version, on=APRIL, reason=WHY, actor=ward.clerk)
    assert transitions.records_ending_with(asked) == [own]


def test_an_earlier_change_gives_the_later_version_each_answer_that_it_left_alone(ward):
    contract = in_force(ward, OUTSOURCING)
    contract.store_as(SYSTEM, action="correct_record", reason=WHY, answers={"term": ["one_year"]})
    for day, answers in ((APRIL, {"term": ["one_year"], "terms": ["oath"]}), (FEBRUARY, {"term": ["several_years"]})):
        draft = draft_change(ward, on(TODAY, contract), day, responsible=f"{day}の責任者")
        notified(draft.store_as(SYSTEM, action="edit_record", answers=answers).proposal)
    assert on(APRIL, contract).answers == {"term": ["several_years"], "terms": ["oath"]}


def test_a_call_off_is_not_undone_under_a_change_that_was_accepted_since(ward):
    contract = in_force(ward, OUTSOURCING)
    end(ward, contract, APRIL)
    called_off = replan(ward, contract, APRIL, None)
    may = change(ward, contract, MAY, purpose="五月の目的")
    with refused(DomainError, "変わっています"):
        plans.undo_plan_change(called_off, reason=WHY, actor=ward.office)
    assert on(MAY, contract) == may


def test_a_first_day_that_moves_is_the_same_in_the_later_versions(ward):
    lead = coming_activity(ward)[0]
    change(ward, lead, MAY, purpose="五月の目的")
    lead.refresh_from_db()
    replan(ward, lead, FEBRUARY, APRIL)
    assert on(MAY, lead).started_on.start == APRIL


@pytest.mark.parametrize("code", ["activity", "linkage"])
@pytest.mark.both_engines
def test_a_superseded_version_leaves_no_gap_in_the_numbers(ward, code):
    row = entry(ward, code)
    change(ward, row, APRIL, responsible="四月の課長")
    change(ward, row, FEBRUARY, purpose="二月の目的")
    chapters = RecordHistory(timeline_of(row).versions(row)).chapters
    assert [one.name for one in chapters if one.period] == ["第3版", "第2版", "第1版"]
    assert [one.name[:3] for one in chapters if not one.period] == ["変更案"]


@pytest.mark.both_engines
@pytest.mark.quick
def test_a_start_is_called_off_with_its_file_and_its_contract(ward):
    rows, clerk = coming_activity(ward), Visitor(ward.clerk)
    send(clerk, press(clerk, clerk.open(timeline_of(rows[0]).url(rows[0])), "開始しないことになった"), reason=WHY)
    send(*take_task(ward.head, "plan_changes_to_approve"))
    send(*take_task(ward.office, "plan_changes_to_accept"))
    assert [on(FEBRUARY, row) for row in rows] == [None] * 3
    assert [row.history.latest("history_id").status for row in rows] == ["withdrawn", "withdrawn", "notified"]
    assert "開始の取りやめ" in [text(clerk.open(timeline_of(row).url(row))) for row in rows][-1]
    with refused(DomainError):
        plans.undo_plan_change(PlanChange.objects.get(), reason=WHY, actor=ward.office)


def test_a_called_off_start_cannot_be_accepted_again_without_effect(ward):
    row, office = coming_activity(ward)[-1], Visitor(ward.office)
    url = reverse("undo_acceptance", args=[row.proposal_id])
    assert url in office.client.get(row.proposal.get_absolute_url()).text
    replan(ward, row, FEBRUARY, None)
    for undo in (undoing.undo_acceptance, undoing.undo_decision):
        with refused(DomainError, "取りやめた案件の受理は|取り消す結果がありません|審議会の結果が登録された"):
            undo(row.proposal, reason=WHY, actor=ward.office)
    assert url not in office.client.get(row.proposal.get_absolute_url()).text


@pytest.mark.parametrize("code", ["activity", "file", "outsourcing"])
def test_a_change_is_called_off_and_another_can_follow(ward, code):
    row = entry(ward, code)
    replan(ward, change(ward, row, MARCH, purpose="三月の目的"), MARCH, None)
    assert on(MAY, row) == row
    assert change(ward, row, MARCH, purpose="別の目的") == on(MAY, row)


def test_calling_off_withdraws_what_awaits_the_council_and_keeps_what_it_has_heard(ward):
    proposal = made.accepted_under_the_act(sheet(ward, OUTSOURCING, starts=FEBRUARY).proposal, Route.REPORT)
    row = made.the_record(proposal)
    with rolled_back():
        replan(ward, row, FEBRUARY, None)
        assert (on(FEBRUARY, row), proposal.history.latest("history_id").status) == (None, "withdrawn")
    settling.report_proposal(proposal, on=TODAY, actor=SYSTEM)
    replan(ward, row, FEBRUARY, None)
    assert (on(FEBRUARY, row), made.the_record(proposal).status) == (None, "reported")
    for user in (ward.clerk, ward.office):
        for url in (proposal.get_absolute_url(), row.get_absolute_url()):
            assert "開始の取りやめ" in text(Visitor(user).open(url))


def test_a_later_sheet_loses_the_text_of_a_ground_that_an_earlier_change_takes_away(ward):
    use = in_force(ward, OUT_OF_PURPOSE)
    change(ward, use, APRIL, ground_law="四月の法律")
    change(ward, use, FEBRUARY, grounds=["act_consent"])
    assert (on(APRIL, use).grounds, on(APRIL, use).ground_law) == (["act_consent"], "")
