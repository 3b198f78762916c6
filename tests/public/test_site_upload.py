"""Where files are carried out, nothing counts as published until its upload is recorded."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.minutes.services.minutes_corrections import republish_minutes
from incidents.publication.publishing import CORRECTED
from nerima_core.common import publication
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.public import AFFECTING_THE_SITE
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.site import changes, services
from nerima_privacy.reports.facts import facts_of
from registry.activities.corrections import correct_activity
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.publishing import correct_file_entry, remove_file_entry
from tests.councils.minutes import FIRST, corrected, published_minutes
from tests.councils.sittings import sitting
from tests.ending import end_transaction
from tests.file_register.factories import changed_file, counted, published, registered_file
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.public.factories import listed_export, public_policy, publishing_by
from tests.public.test_incidents import published as published_incident
from tests.public.test_incidents import ward_with_criteria
from tests.registry.factories import activity_draft, registered_activity
from tests.reverses.running import clock
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
LATER = date(2024, 4, 1)


def town():
    ward_with_criteria()
    return person(Role.OFFICE)


_rows, office = shared(town)


def put_up():
    return services.record_site_upload(listed_export(), actor=SYSTEM)


def pending():
    end_transaction()
    return [(one.kind, one.page.title, one.is_urgent) for one in changes.pending(timezone.localdate()).values()]


def publish_on_its_page(office):
    version = counted(registered_file(DepartmentFactory(), name="課税台帳"), "5,000人")
    end_transaction()
    visitor = Visitor(office)
    form = visitor.open(reverse("publish_file_entry", args=[version.file_id]))
    return visitor, visitor.fill_and_press(form, form.primary()[0])


def test_every_declared_step_is_an_action():
    assert AFFECTING_THE_SITE - RULES.keys() == {CORRECTED}  # it is written under the rule of another action


def test_a_municipality_that_publishes_from_this_server_hears_nothing_of_it(office, django_assert_num_queries):
    _, page = publish_on_its_page(office)
    assert ("公表中" in page.response.text, "公表サイトは" in page.response.text) == (True, False)
    assert tasks(office, "site_update") + tasks(office, "publication_method") == []
    with django_assert_num_queries(0):
        assert not publication.awaits_upload("public_front")


@pytest.mark.parametrize(("answer", "method"), [("できる", "server"), ("できない", "files")])
def test_a_new_municipality_is_asked_when_it_first_publishes(office, answer, method):
    publishing_by("undecided")
    assert tasks(office, "publication_method") == []
    visitor, page = publish_on_its_page(office)
    assert len(tasks(office, "publication_method")) == 1
    (button,) = [one for one in page.buttons() if words_of(one).startswith(answer)]
    following = visitor.press(page, button)
    assert following.url == (page.url if method == "server" else reverse("site_status"))
    assert (Ward.objects.get().publication_method, tasks(office, "publication_method")) == (method, [])


def test_a_step_says_that_the_site_is_still_to_be_updated_and_the_page_waits_for_the_upload(office):
    publishing_by("files")
    put_up()
    visitor, page = publish_on_its_page(office)
    text = words_of(page.root)
    assert [words in text for words in (publication.PENDING, "サイト未更新", "公表中", "公表しました")] == [1, 1, 0, 0]
    export = listed_export()
    assert "公表中" not in visitor.open(page.url).response.text
    services.record_site_upload(export, actor=office)
    end_transaction()
    assert "公表中" in visitor.open(page.url).response.text
    with refused(DomainError, "既に記録"):
        services.record_site_upload(export, actor=office)


def test_one_task_lists_what_differs_and_is_urgent_for_a_withdrawal(office):
    department = DepartmentFactory()
    kept, gone = (published(registered_file(department, name=name)) for name in ("相談", "廃止予定"))
    publishing_by("files")
    put_up()
    activity_draft(department)
    changed_file(kept.version, LATER, scope="納税義務者")
    assert (pending(), tasks(office, "site_update")) == ([], [])
    correct_file_entry(kept.file, on=LATER, actor=SYSTEM)
    published(registered_file(department, name="新設"))
    (task,) = tasks(office, "site_update")
    assert (task.detail, task.countdown) == ("新規1件、変更1件", None)
    export = listed_export()
    remove_file_entry(gone.file, on=LATER, reason="保有をやめた", actor=SYSTEM)
    assert pending() == [("removed", "廃止予定", True), ("changed", "相談", False), ("new", "新設", False)]
    (task,) = tasks(office, "site_update")
    assert (task.state[1], task.since) == ("至急", None)
    services.record_site_upload(export, actor=office)  # it was made before the withdrawal
    assert pending() == [("removed", "廃止予定", True)]
    put_up()
    assert tasks(office, "site_update") == []


def test_a_leak_and_a_narrower_policy_are_urgent():
    public_policy()
    registered_activity(DepartmentFactory(), name="収納")
    publishing_by("files")
    put_up()
    published_incident()
    assert [(kind, is_urgent) for kind, _, is_urgent in pending()] == [("new", True)]
    put_up()
    PublicPolicy.objects.get().store_as(SYSTEM, action="edit_reference", activity_fields=["number", "name", "purpose"])
    assert pending() == [("removed", "所管課", True), ("changed", "収納", False)]


@pytest.mark.parametrize("address", ["https://www.example.jp/privacy/index.html", "https://www.example.jp/?p=1", "あ"])
def test_an_address_that_is_no_folder_is_refused(client, office, address):
    client.force_login(office)
    response = client.post(reverse("edit_site"), {"publication_method": "files", "public_url": address})
    assert (response.status_code, list(response.context["form"].errors)) == (422, ["public_url"])


def test_the_report_counts_the_files_that_residents_could_read_at_the_end_of_its_year(office, monkeypatch):
    def publish(day):
        monkeypatch.setattr(timezone, "now", clock(day))
        published(registered_file(DepartmentFactory()), on=day)

    def count(year=2027):
        return facts_of(year).with_figures_of_the_act().number("published_files")

    publish(date(2028, 3, 1))
    assert count() == 1
    publishing_by(publication.FILES)
    assert count() == 0
    put_up()
    publish(date(2028, 3, 30))
    export = listed_export()
    assert count() == 1
    publish(date(2028, 4, 2))
    services.record_site_upload(export, actor=SYSTEM)
    assert (count(), count(2028)) == (1, 2)
    publishing_by(publication.SERVER)
    assert (count(), count(2028)) == (1, 3)


@pytest.mark.both_engines
def test_a_correction_that_takes_words_out_is_as_urgent_as_a_withdrawal(office):
    public_policy()
    department = DepartmentFactory()
    activity = registered_activity(department, purpose=FIRST)
    file = published(registered_file(department, purpose=FIRST)).version
    minutes = published_minutes(sitting(members=1))
    publishing_by("files")
    put_up()
    end_transaction()
    for text, is_urgent in [("話です。", True), ("ある項目についての話です。", True), ("現住所と氏名の話です", False)]:
        with rolled_back():
            given = {"values": {"purpose": text}, "reason": "誤記", "actor": SYSTEM}
            correct_activity(activity, lock=activity.lock, **given)
            correct_personal_file(file, lock=file.lock, **given)
            correct_file_entry(file.file, on=LATER, actor=SYSTEM)
            republish_minutes(corrected(minutes, text), note="発言を訂正しました。", actor=SYSTEM)
            assert [(kind, urgent) for kind, _, urgent in pending()] == [("changed", is_urgent)] * 3, text
    changed_file(file, LATER, purpose="話です。")
    correct_file_entry(file.file, on=LATER, actor=SYSTEM)
    (task,) = tasks(office, "site_update")
    assert task.state[1] == "至急"


def test_a_later_change_leaves_a_correction_urgent(office):
    file = published(registered_file(DepartmentFactory(), name="相談", purpose="見本太郎の相談")).version
    publishing_by("files")
    put_up()
    end_transaction()
    correct_personal_file(file, values={"purpose": "職員の相談"}, lock=file.lock, reason="誤記", actor=SYSTEM)
    file.refresh_from_db()
    changed_file(file, LATER, scope="納税義務者")
    correct_file_entry(file.file, on=LATER, actor=SYSTEM)
    assert pending() == [("changed", "相談", True)]
