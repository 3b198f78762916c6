"""変更の一括反映: which copies are outdated, and the one step that brings them up to date."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from disclosures.models import ExecutionPolicy
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, ReasonRequired, StalePage
from nerima_core.history.signals import rows_written
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, JobState, Notice
from nerima_core.notices.progress import Progress
from nerima_core.organization.models import OrganizationChange, Role, Ward
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.services import name_ward, save_ward
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_core.web.tasks.reminders import send_all
from registry.activities import services as activities
from registry.activities.entry_updates import queries, views
from registry.activities.entry_updates.jobs import finish_without_job
from registry.activities.entry_updates.services import carry_out, start_job, undo_entry_update, update_entries
from registry.activities.models import ActivityVersion, EntryUpdate
from registry.activities.transfers.services import complete_due_transfers, transfer_activity
from registry.file_register.defaults import starting_values
from registry.file_register.models import PersonalFileVersion, PublicEntry, PublishedState
from registry.file_register.services.publishing import correct_file_entry
from registry.filing.procedure.corrections import undo_registration
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.records.contracts.services.partners import create_partner, edit_partner
from registry.records.contracts.services.successions import succeed_partner
from tests.ending import end_transaction
from tests.file_register.factories import change_of, changed_file, counted, policy, published, registered_file
from tests.home.dashboards import groups, tasks
from tests.organization.factories import DepartmentFactory, DivisionFactory, person
from tests.registry import factories as made
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
TODAY, APRIL = date(2026, 3, 2), date(2026, 4, 1)
OLD, NEW, OWN = "総務部情報公開課", "総務部情報公開課（西庁舎10階）", "収納課の窓口"
UNFINISHED = "変更の一括反映が、まだ完了していません。"
REASON = "庁舎の移転のため"


@pytest.fixture
def travel(monkeypatch):
    return lambda day: monkeypatch.setattr(timezone, "now", clock(day))


def build():
    """A 課 with a 業務 and two published files that say what it says; no policy was ever saved."""
    name_ward("練馬区", actor=SYSTEM)
    department = DepartmentFactory(head_title="区民部収納課長")
    w = SimpleNamespace(department=department, clerk=person(Role.CLERK, department))
    w.office = person(Role.OFFICE, DepartmentFactory(name="情報公開課", parent=department.parent))
    w.activity = made.registered_activity(department, responsible=department.head_title)
    w.first, w.second = (file_of(w, name) for name in ("収納簿", "滞納簿"))
    return w


def build_early_today():
    """Before nine, when the clock of each test starts."""
    from_nine = clock(TODAY)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(timezone, "now", lambda: from_nine() - timedelta(hours=1))
        return build()


_rows, built_ward = shared(build_early_today)


@pytest.fixture
def ward(built_ward, travel):
    travel(TODAY)
    return built_ward


@pytest.fixture
def w(travel):
    """The same with rows of its own, for the tests of other modules that commit."""
    travel(TODAY)
    return build()


def file_of(w, name, **values):
    values = {"organ_name": "練馬区長", "section_name": w.department.full_name, "request_office": OLD} | values
    version = counted(registered_file(w.department, name=name, activities=[w.activity.activity], **values), "2,000人")
    published(version)
    return version


def edit(row, **values):
    row.store_as(SYSTEM, action="edit_organization", **values)


def waiting():
    found = queries.waiting(timezone.localdate())
    return {cause.title: sorted(one.name for one in entries) for cause, entries in found.items()}


def update(w, on=None, but="", **options):
    """Of the only cause: all its entries, `but` one."""
    ((cause, entries),) = queries.waiting(timezone.localdate()).items()
    chosen = [one.key for one in entries if one.name != but]
    kept = [one.key for one in entries if one.name == but] if options.pop("keep", False) else []
    given = {"cause": cause.key, "chosen": chosen, "kept": kept, "reason": REASON, "actor": w.office} | options
    return update_entries(on=on or timezone.localdate(), **given)


def held(version, day=None):
    return version.file.versions.as_of(day or timezone.localdate()).get()


def said(version, day=None):
    return PublishedState.objects.as_of(day or timezone.localdate()).get(entry__file=version.file).version


def move_counter(**values):
    return policy(publishes_small=False, request_office=NEW, **values)


def move_section(w, on=APRIL):
    division = DivisionFactory(name="総務部", parent=w.department.parent.parent)
    new = NewDepartment("収納課", division, "収納課長")
    return reorganize([w.department], [new], on=on, actor=SYSTEM, reason="組織改正のため")[0]


def test_the_counter_moves_in_one_task_and_one_step_and_a_persons_text_stays(ward):
    own = file_of(ward, "窓口簿", request_office=OWN)
    assert waiting() == {}
    move_counter()
    (task,) = tasks(ward.office, "outdated_copies")
    assert (task.title, task.detail) == ("窓口の変更", "個人情報ファイル2件が、変更前の記載のままです。")
    assert tasks(ward.clerk, "outdated_copies") == []
    told = Notice.objects.filter(user=ward.clerk).count()
    update(ward)
    assert [said(one).request_office for one in (ward.first, ward.second, own)] == [NEW, NEW, OWN]
    assert said(ward.first, TODAY - timedelta(days=1)).request_office == OLD
    now = held(ward.first)
    assert (now.moved, now.registered_on, now.activities) == (True, ward.first.registered_on, [ward.activity.activity])
    assert groups(ward.office, only="outdated_copies") + groups(ward.office, only="file_duties") == []
    assert Notice.objects.filter(user=ward.clerk).count() == told + 1


def test_a_section_moves_to_another_division_on_a_day_to_come(ward, travel):
    successor = move_section(ward)
    versions = ward.activity.activity.versions
    assert [versions.as_of(day).get().responsible for day in (TODAY, APRIL)] == ["区民部収納課長", "収納課長"]
    assert waiting() == {"令和8年4月1日の組織改正": ["収納簿", "滞納簿"]}
    with refused(ValidationError):
        update(ward)
    update(ward, on=APRIL)
    assert waiting() == {}
    changed_file(ward.first, TODAY, scope="滞納者")  # nothing is frozen until then
    correct_file_entry(ward.first.file, on=TODAY, actor=SYSTEM)
    travel(APRIL)
    for _ in range(2):
        assert UNFINISHED in Visitor(ward.clerk).open(reverse("home")).response.text
    assert (said(ward.second).section_name, waiting()) == ("区民部 収納課", {})
    jobs.run(Job.objects.get(owner=ward.office).pk)
    assert UNFINISHED not in Visitor(ward.clerk).open(reverse("home")).response.text
    for version in (said(ward.first), said(ward.second)):
        assert (version.department, version.section_name, version.valid_from) == (successor, "総務部 収納課", APRIL)
    assert (said(ward.first).scope, said(ward.second, TODAY).section_name) == ("滞納者", "区民部 収納課")
    assert waiting() == {}
    assert tasks(ward.clerk, "file_duties") + tasks(ward.office, "file_duties") == []


def test_a_file_has_its_own_task_only_where_a_person_must_choose_the_name(ward):
    file_of(ward, "係の簿", section_name="区民部収納課 管理係")
    move_section(ward, on=TODAY)
    assert waiting() == {"令和8年3月2日の組織改正": ["収納簿", "滞納簿"]}
    assert [task.title for task in tasks(ward.office, "file_duties")] == ["係の簿"]
    update(ward, but="滞納簿", keep=True)
    assert [task.title for task in tasks(ward.office, "file_duties")] == ["滞納簿", "係の簿"]


def test_a_move_carries_the_heads_title_through_a_change_and_back_when_it_is_cancelled(ward):
    own = made.registered_activity(ward.department, responsible="徴収担当課長")
    later = made.registered_activity(ward.department, APRIL + timedelta(days=9), responsible="区民部収納課長")
    move_section(ward)
    activities.register_activity(made.submitted_change_of(ward.activity, purpose="徴収"), on=TODAY, actor=SYSTEM)
    coming = ActivityVersion.objects.as_of(date(2026, 5, 1)).order_by("activity")
    assert [one.responsible for one in coming.all()] == ["収納課長", own.responsible, "収納課長"]
    cancel_change(OrganizationChange.objects.get(), actor=SYSTEM, reason="中止のため")
    assert [one.responsible for one in coming.all()] == ["区民部収納課長", own.responsible, later.responsible]
    assert waiting() == {}


def test_a_renamed_division_is_one_cause_whether_reorganized_or_edited(ward):
    division = ward.department.parent
    with rolled_back():
        reorganize([division], [NewDepartment("生活部", division.parent)], on=TODAY, actor=SYSTEM, reason="改正")
        assert list(waiting().values()) == [["収納簿", "滞納簿"]]
        assert ActivityVersion.objects.as_of(TODAY).get().responsible == "生活部収納課長"
    edit(division, name="生活部")
    assert waiting() == {"組織の名称・職名の変更": sorted([ward.activity.name, "収納簿", "滞納簿"])}
    update(ward)
    assert ActivityVersion.objects.as_of(TODAY).get().responsible == "生活部収納課長"
    assert (said(ward.first).section_name, waiting()) == ("生活部 収納課", {})


def test_an_edited_title_reaches_an_activity_with_its_draft_and_is_undone(ward):
    made.registered_activity(ward.department, name="別の業務", responsible="徴収担当課長")
    draft = made.change_of(ward.activity, purpose="徴収")
    edit(ward.department, head_title="収納担当課長")
    done = update(ward)
    moved = ActivityVersion.objects.as_of(TODAY).get(activity=ward.activity.activity)
    draft.refresh_from_db()
    assert (moved.responsible, draft.responsible, draft.replaces) == ("収納担当課長", "収納担当課長", moved)
    undo_entry_update(done, reason="誤り", actor=ward.office)
    draft.refresh_from_db()
    assert (draft.responsible, draft.replaces, draft.replaces.valid_to) == ("区民部収納課長", ward.activity, None)
    assert list(waiting().values()) == [[ward.activity.name]]


def test_the_organ_follows_the_municipalitys_name(ward):
    name_ward("札幌市", actor=SYSTEM)
    update(ward)
    assert said(ward.first).organ_name == "札幌市長"


def test_each_counter_follows_the_policy_and_a_blank_or_a_coming_text_is_not_outdated(ward):
    row = policy(publishes_small=False, request_office=OLD, proposal_office="甲", anonymised_office="乙")
    inviting = file_of(ward, "提案簿", proposal_office="甲", anonymised_office="乙")
    assert waiting() == {}
    row.store_as(SYSTEM, action="edit_reference", proposal_office="丙", anonymised_office="丁", valid_to=APRIL)
    update(ward)
    assert (said(inviting).proposal_office, said(inviting).anonymised_office) == ("丙", "丁")
    file_of(ward, "先取り簿", request_office=NEW)
    move_counter(valid_from=APRIL)
    assert waiting() == {"窓口の変更": ["収納簿", "提案簿", "滞納簿"]}


def test_without_a_policy_the_counter_follows_the_settings_that_it_was_copied_from(ward):
    def move_hall(address):
        settings = Ward.objects.get()
        settings.address = address
        save_ward(settings, actor=SYSTEM)

    move_hall("豊玉北6-12-1")
    assert waiting() == {}  # the files never held an address of the settings
    copy = file_of(ward, "新しい簿", request_office=starting_values(ward.department, TODAY)["request_office"])
    move_hall("光が丘2-9-6")
    update(ward)
    assert (said(copy).request_office, said(ward.first).request_office) == ("練馬区 情報公開課\n光が丘2-9-6", OLD)
    ExecutionPolicy(place="西庁舎").save_as(SYSTEM, action="edit_reference")
    update(ward)
    assert said(copy).request_office == starting_values(ward.department, TODAY)["request_office"]


def test_a_partners_whole_name_among_the_recipients_follows_it(ward):
    old, heir = (create_partner(values={"name": name}, actor=SYSTEM) for name in ("株式会社見本", "承継会"))
    listed = file_of(ward, "提供簿", recipients="東京都、㈱見本（毎月）")
    both = file_of(ward, "両方簿", recipients="株式会社見本、承継会")
    file_of(ward, "別の簿", recipients="株式会社見本商事、株式会社見本の支店")
    old = edit_partner(old, values={"name": "株式会社新見本"}, lock=old.lock, on=TODAY, actor=ward.office)
    assert waiting() == {"相手方「株式会社新見本」の名称の変更": ["両方簿", "提供簿"]}
    update(ward)
    assert said(listed).recipients == "東京都、株式会社新見本（毎月）"
    succeed_partner(old, successor=heir, on=TODAY, reason="合併", actor=ward.office)
    update(ward)
    assert (said(listed).recipients, said(both).recipients) == ("東京都、承継会（毎月）", "承継会")


def test_a_coming_transfer_is_shown_with_the_file_and_proposed_for_its_entry(ward, travel):
    seed_layouts(SYSTEM)
    other = DepartmentFactory(name="税務課", parent=ward.department.parent)
    transfer_activity(ward.activity, department=other, on=APRIL, reason="事務の見直し", actor=SYSTEM)
    page = Visitor(ward.clerk).open(reverse("view_personalfile", args=[ward.first.file_id])).response.text
    assert "令和8年4月1日に税務課へ移管予定" in page
    assert "他の課への移管も、情報公開課が行います。" in page
    travel(APRIL + timedelta(days=1))
    complete_due_transfers(timezone.localdate())
    proposed = Visitor(ward.office).open(reverse("update_entries")).response.context["form"].initial
    assert (proposed["on"], proposed["reason"]) == (APRIL, "事務の見直し")
    update(ward)
    assert said(ward.first).section_name == "区民部 税務課"


def test_the_files_of_a_transfer_are_published_in_one_step(ward):
    other = DepartmentFactory(name="税務課", parent=ward.department.parent)
    transfer_activity(ward.activity, department=other, on=TODAY, reason="移管", actor=SYSTEM)
    assert (waiting(), tasks(ward.office, "file_duties")) == ({"所管課の変更": ["収納簿", "滞納簿"]}, [])
    done = update(ward)
    assert (said(ward.first).section_name, waiting(), tasks(ward.office, "file_duties")) == ("区民部 税務課", {}, [])
    with refused(UndoBlocked):
        undo_entry_update(done, reason="誤り", actor=ward.office)


@pytest.mark.both_engines
def test_drafts_and_future_versions_are_included_and_the_undo_is_a_further_correction(ward, travel):
    draft, coming = change_of(ward.first, scope="下書き"), changed_file(ward.second, APRIL, scope="4月から")
    move_counter()
    done = update(ward)
    for version in (draft, coming):
        version.refresh_from_db()
        assert (version.request_office, version.replaces) == (NEW, held(version))
    travel(TODAY + timedelta(days=1))
    undo_entry_update(done, reason="誤り", actor=ward.office)
    assert (held(ward.first), held(ward.second), held(ward.second, APRIL).request_office) == (
        ward.first,
        ward.second,
        OLD,
    )
    assert (said(ward.first, TODAY).request_office, said(ward.first).request_office) == (NEW, OLD)
    assert ward.first.file.public_entries.get().corrected_on == TODAY + timedelta(days=1)
    with refused(UndoBlocked):
        undo_entry_update(done, reason="誤り", actor=ward.office)


@pytest.mark.parametrize("changed_after", [3, 7])
def test_a_late_update_reaches_the_versions_that_have_ended_since_its_day(ward, travel, changed_after):
    days = [TODAY + timedelta(days=number) for number in range(-1, 8)]
    travel(days[-1])
    changed_on = TODAY + timedelta(days=changed_after)
    changed_file(ward.first, changed_on, scope="滞納者")
    activities.register_activity(made.submitted_change_of(ward.activity, purpose="徴収"), on=changed_on, actor=SYSTEM)

    def texts():
        titles = ward.activity.activity.versions
        return [(held(ward.first, day).request_office, titles.as_of(day).get().responsible) for day in days]

    before = texts()
    move_counter()
    counters = update(ward, on=TODAY)
    edit(ward.department, head_title="収納担当課長")
    titles = update(ward, on=TODAY)
    assert texts() == [before[0], *[(NEW, "収納担当課長")] * 8]
    assert (held(ward.first, TODAY).scope, said(ward.first, TODAY).request_office) == (ward.first.scope, OLD)
    for done in (titles, counters):
        undo_entry_update(done, reason="誤り", actor=ward.office)
    assert texts() == before


def test_two_causes_on_one_day_change_one_version_and_are_undone_in_turn(ward):
    move_counter()
    first = update(ward)
    edit(ward.department, name="徴収課")
    second = update(ward)
    assert (said(ward.first).request_office, said(ward.first).section_name) == (NEW, "区民部 徴収課")
    with refused(UndoBlocked):
        undo_entry_update(first, reason="誤り", actor=ward.office)
    for done in (second, first):
        undo_entry_update(done, reason="誤り", actor=ward.office)
    assert said(ward.first) == held(ward.first) == ward.first


def test_an_undo_leaves_an_entry_that_has_changed_since_and_its_page_says_so(ward):
    move_counter()
    done = update(ward)
    change_of(held(ward.second), scope="下書き")
    page = Visitor(ward.office).open(reverse("undo_entry_update", args=[done.pk]))
    assert "「滞納簿」は、反映の後に変更されているため" in page.response.text
    undo_entry_update(done, reason="誤り", actor=ward.office)
    assert [said(one).request_office for one in (ward.first, ward.second)] == [OLD, NEW]


def test_it_publishes_no_other_change_and_stands_in_the_way_of_no_undo(ward):
    change = changed_file(ward.first, TODAY - timedelta(days=9), scope="未公表")
    move_counter()
    update(ward)
    assert (said(ward.first), [task.title for task in tasks(ward.office, "file_duties")]) == (ward.first, ["収納簿"])
    undo_registration(change, reason="誤り", actor=ward.office)
    assert (held(ward.first), waiting()) == (ward.first, {"窓口の変更": ["収納簿"]})


def test_what_is_not_ticked_stays_a_task_unless_it_is_kept(ward):
    move_counter()
    with rolled_back():
        update(ward, but="滞納簿")
        assert waiting() == {"窓口の変更": ["滞納簿"]}
    done = update(ward, but="滞納簿", keep=True)
    assert (waiting(), said(ward.second).request_office) == ({}, OLD)
    undo_entry_update(done, reason="誤り", actor=ward.office)
    assert waiting() == {"窓口の変更": ["収納簿", "滞納簿"]}


def test_a_coming_update_writes_nothing_that_the_office_has_not_seen(ward, travel):
    row = move_counter(valid_from=APRIL)
    update(ward, on=APRIL)
    row.store_as(SYSTEM, action="edit_reference", request_office="別の庁舎")
    assert waiting() == {"窓口の変更": ["収納簿", "滞納簿"]}
    travel(APRIL)
    finish_without_job(timezone.now())
    assert (said(ward.first).request_office, EntryUpdate.objects.get().completed_on) == (OLD, APRIL)


def test_refusals_write_nothing(ward):
    move_counter()
    for error, options in [
        (NotPermitted, {"actor": ward.clerk}),
        (ReasonRequired, {"reason": " "}),
        (ValidationError, {"chosen": []}),
        (StalePage, {"chosen": ["file-1-00000000"]}),
    ]:
        with refused(error):
            update(ward, **options)


def test_the_page_that_saves_a_source_says_how_many_differ_and_the_office_hears_of_it_once(ward):
    admin = Visitor(person(Role.ADMIN))
    for name in ("徴収課", "徴収第一課"):
        page = admin.open(reverse("edit_master", args=["departments", ward.department.pk]))
        page = admin.fill_and_press(page, page.primary()[0], {"name": name})
        assert "個人情報ファイル2件の記載が変更後の内容と異なります。情報公開課が" in page.response.text
    (notice,) = Notice.objects.filter(user=ward.office)
    assert notice.url == tasks(ward.office, "outdated_copies")[0].url


def test_the_reminders_do_not_announce_it_so_an_upgrade_sends_nothing(ward):
    move_counter(valid_from=TODAY + timedelta(days=2))
    send_all(TODAY)
    assert not Notice.objects.filter(text__contains="窓口").exists()


def test_many_entries_are_a_job_and_a_page_that_is_outdated_is_refused(ward, monkeypatch):
    monkeypatch.setattr(views, "AT_ONCE", 1)
    move_counter()
    office = Visitor(ward.office)
    page = office.open(reverse("update_entries"))
    assert office.press(page, page.primary()[0]).status == 422
    file_of(ward, "後からの簿")
    page = office.press(page, page.primary()[0], {"reason": REASON})
    assert (page.status, REASON in page.response.text) == (409, True)
    for _ in range(2):
        office.press(page, page.primary()[0])
    jobs.run(Job.objects.get().pk)
    job = Job.objects.get()
    assert (job.state, job.done, job.total, job.message) == (JobState.DONE, 2, 2, "2件に反映しました。")
    page = office.open(reverse("undo_entry_update", args=[EntryUpdate.objects.get().pk]))
    office.press(page, page.primary()[0], {"reason": "誤り"})
    jobs.run(Job.objects.latest("pk").pk)
    assert not PersonalFileVersion.objects.as_of(TODAY).filter(request_office=NEW).exists()


def run_interrupted(ward, travel, interruption):
    """Carry out an update of both files, with `interruption(update)` between the two."""
    move_counter(valid_from=APRIL)
    scheduled = update(ward, on=APRIL)
    travel(APRIL)
    carry_out(scheduled, SYSTEM, Progress(lambda done, total: done == 1 and interruption(scheduled)))


def test_a_draft_that_is_begun_while_the_job_runs_is_updated_too(ward, travel):
    run_interrupted(ward, travel, lambda running: change_of(ward.second, scope="下書き"))
    assert (ward.second.file.versions.get(scope="下書き").request_office, waiting()) == (NEW, {})


def test_an_undo_stops_the_running_job(ward, travel):
    run_interrupted(ward, travel, lambda running: undo_entry_update(running, reason="誤り", actor=ward.office))
    assert [said(file).request_office for file in (ward.first, ward.second)] == [OLD, OLD]


def test_a_refused_entry_ends_the_service_but_a_job_names_it_and_goes_on(ward, request):
    def refuse_second(rows, **kwargs):
        if rows[0].file_id == ward.second.file_id:
            raise ValidationError("長すぎます。")

    move_counter()
    rows_written.connect(refuse_second, sender=PublicEntry)
    request.addfinalizer(lambda: rows_written.disconnect(refuse_second, sender=PublicEntry))
    with refused(DomainError, "「滞納簿」に反映できません。長すぎます。"):
        update(ward)
    ((cause, entries),) = queries.waiting(TODAY).items()
    chosen = [entry.key for entry in entries]
    jobs.run(start_job("反映", cause=cause.key, chosen=chosen, on=str(TODAY), reason=REASON, actor=ward.office).pk)
    assert Job.objects.get().failures == [{"item": "個人情報ファイル「滞納簿」", "reason": "長すぎます。"}]
    assert waiting() == {"窓口の変更": ["滞納簿"]}


def test_an_undo_that_an_earlier_release_queued_is_done(ward):
    move_counter()
    jobs.run(start_job("取消し", undone=update(ward).pk, reason="誤り", actor=ward.office).pk)
    assert said(ward.first).request_office == OLD


def test_the_page_proposes_the_day_of_a_change_to_come(ward):
    move_counter(valid_from=APRIL)
    assert f'value="{format_date(APRIL, "long")}"' in Visitor(ward.office).open(reverse("update_entries")).response.text


def test_after_a_write_only_the_copies_in_its_register_are_read_again(ward):
    def count():
        end_transaction()
        with CaptureQueriesContext(connection) as seen:
            queries.waiting(TODAY)
        # The memo's own: the end of the trail, and a written row beside its state before.
        return len([one for one in seen if "history_link" not in one["sql"] and not one["sql"].endswith("LIMIT 2")])

    edit(ward.department, valid_to=date(2099, 4, 1))  # so that the organization has changed
    count()
    assert count() == 0
    person(Role.CLERK, ward.department)
    assert count() == 0
    made.activity_draft(ward.department)
    assert count() == 1
    registered_file(ward.department)
    assert count() == 1
