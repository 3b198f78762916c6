"""An undo's page says what stays, and what no longer fits afterwards is a task."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.services import abolish_activity
from registry.activities.transfers.services import transfer_activity
from registry.file_register.services.publishing import remove_file_entry
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.procedure.corrections import undo_abolition
from registry.filing.procedure.later_writes import Scope, writes_left_by_undo
from registry.records.contracts.services.contracts import record_contract
from registry.records.proposals.services import steps, undoing
from registry.records.register.services import record_ends, reversals
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from registry.records.states import Status
from tests.file_register.factories import published, registered_file
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import approve_as_shown, contract, requested
from tests.registry.factories import registered_activity
from tests.registry.test_consistency import browser, end, in_force, marks, notified, tasks, url_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
ON, LAST = date(2024, 4, 1), date(2024, 3, 31)
WHY = {"reason": "見本の理由", "actor": SYSTEM}


class Ward:
    def __init__(self):
        seed_layouts(SYSTEM)
        self.department = made.section("収納課")
        self.version = registered_activity(self.department, name="収納の業務", number_as_printed="1303-02")
        self.named = {"activity": self.version.activity, "activity_number": "1303-02"}
        self.file = registered_file(self.department, activities=[self.version.activity], name="収納のファイル")
        published(self.file)
        self.record = in_force(OUTSOURCING, self.department, **self.named)
        self.clerk, self.office = person(Role.CLERK, self.department), person(Role.OFFICE)


_rows, ward = shared(Ward)


def listed(user, undo, *arguments):
    """The text and the links of the page's list."""
    response = browser(user).get(reverse(undo, args=arguments))
    assert response.status_code == 200
    items = html.fromstring(response.text).xpath("//section[@aria-labelledby='h-remainders']//li")
    return "".join(one.text_content() for one in items), {url for one in items for url in one.xpath(".//a/@href")}


def enter(record, **values):
    record.refresh_from_db()
    record_contract(record, values=values, lock=record.lock, actor=person(Role.OFFICE))
    return reverse("undo_contract", args=[OUTSOURCING, record.pk])


def certify(record):
    return enter(record, return_certificate_on=PartialDate.of(ON))


def test_a_file_that_was_abolished_with_its_activity_is_named_before_the_undo_and_is_a_task_after_it(ward):
    abolish_activity(ward.version, on=ON, **WHY)
    assert listed(ward.office, "undo_activity_abolition", ward.version.pk) == ("", set())
    abolish_personal_file(ward.file, on=ON, **WHY)
    remove_file_entry(ward.file.file, on=ON, **WHY)
    undo = reverse("undo_file_abolition", args=[ward.file.pk])

    text, links = listed(ward.office, "undo_activity_abolition", ward.version.pk)
    assert links == {url_of(ward.file), undo}
    assert all(words in text for words in ("収納のファイル", "個人情報ファイルの廃止", "個人情報ファイル簿からの消除"))
    assert url_of(ward.file) not in tasks(ward.office)

    undo_abolition(ward.version, **WHY)
    assert "廃止されたままです" in tasks(ward.office)[url_of(ward.file)].detail
    assert undo in marks(ward.office, ward.file)["undone-abolition"]
    assert listed(ward.office, "undo_file_abolition", ward.file.pk) == ("", set())  # the entry comes back by itself
    assert browser(ward.office).post(undo, {"reason": "誤りのため"}).status_code == 303
    assert (tasks(ward.office), ward.file.file.public_entries.get().removed_on) == ({}, None)


def test_a_file_that_was_abolished_first_counts_only_if_it_ended_on_the_same_day(ward):
    for on, counts in [(ON, True), (date(2024, 1, 1), False), (date(2024, 6, 1), False)]:
        with rolled_back(on):
            abolish_personal_file(ward.file, on=on, **WHY)
            abolish_activity(ward.version, on=ON, **WHY)
            assert bool(listed(ward.office, "undo_activity_abolition", ward.version.pk)[1]) == counts
            undo_abolition(ward.version, **WHY)
            assert (url_of(ward.file) in tasks(ward.office)) == counts
    undo_abolition(abolish_activity(ward.version, on=ON, **WHY), **WHY)
    abolish_personal_file(ward.file, on=ON, **WHY)
    assert tasks(ward.office) == {}


def test_of_an_end_that_the_undo_takes_back_only_the_certificate_is_listed(ward):
    version = abolish_activity(ward.version, on=ON, **WHY)
    ends = {"records": [ward.record], "title": "終了", "ends_on": LAST, "reason": "廃止"}
    notified(record_ends.end_activity_records(version, **ends, actor=ward.office))
    assert listed(ward.office, "undo_activity_abolition", version.pk) == ("", set())
    undo = certify(ward.record)
    assert listed(ward.office, "undo_activity_abolition", version.pk)[1] == {url_of(ward.record), undo}


def test_a_record_that_stays_ended_is_listed_once_and_says_so(ward):
    version = abolish_activity(ward.version, on=ON, **WHY)
    proposal = notified(end(ward.record, LAST))
    text, links = listed(ward.office, "undo_activity_abolition", version.pk)
    assert links == {url_of(ward.record), reverse("undo_acceptance", args=[proposal.pk])}
    assert (text.count("外部委託記録票"), "令和6年3月31日で終了したままになります" in text) == (1, True)


def test_a_certificate_for_an_end_that_is_undone_is_named_and_is_a_task_until_it_is_undone(ward):
    proposal = notified(end(ward.record, LAST))
    assert listed(ward.office, "undo_acceptance", proposal.pk) == ("", set())
    undo = certify(ward.record)
    for page in ("undo_acceptance", "undo_decision"):
        text, links = listed(ward.office, page, proposal.pk)
        assert ("返還・廃棄" in text, links) == (True, {url_of(ward.record), undo})
    with rolled_back("emptied again"):
        reversals.undo_contract(
            ward.record, names=reversals.undoable_fields(ward.record, "undo_contract"), reason="誤り", actor=ward.clerk
        )
        assert listed(ward.office, "undo_acceptance", proposal.pk) == ("", set())

    undoing.undo_acceptance(proposal, reason="誤り", actor=ward.office)
    assert "証明書が登録されたままです" in tasks(ward.clerk)[url_of(ward.record)].detail
    assert undo in marks(ward.clerk, ward.record)["undone-end"]
    reversals.undo_contract(
        ward.record, names=reversals.undoable_fields(ward.record, "undo_contract"), reason="誤り", actor=ward.clerk
    )
    assert tasks(ward.clerk) == {}


def test_what_the_undo_of_an_acceptance_takes_back_is_not_listed(ward):
    proposal = made.carry_on(made.accepted(department=ward.department), Status.SCHEDULED)
    assert listed(ward.office, "undo_acceptance", proposal.pk) == ("", set())
    assert listed(ward.office, "undo_decision", made.carry_on(proposal, Status.DECIDED).pk) == ("", set())


def test_details_entered_since_a_transfer_or_a_renewal_are_listed(ward):
    transfer = transfer_activity(ward.version, department=made.section("税務課"), on=ON, **WHY)
    page = "undo_activity_transfer", ward.version.activity_id, transfer.pk
    assert listed(ward.office, *page) == ("", set())
    undo = enter(ward.record, contract_number="見本1")
    assert listed(ward.office, *page)[1] == {url_of(ward.record), undo}

    yearly, head = contract(ward.department, "毎年の委託"), person(Role.HEAD, ward.department)
    batch = approve_as_shown(requested(ward.department, ward.clerk), actor=head)
    assert listed(head, "undo_renewal", batch.pk) == ("", set())
    enter(renewed := yearly.replaced_by.get(), clauses_signed_on=PartialDate.of(timezone.localdate()))
    text, links = listed(head, "undo_renewal", batch.pk)
    assert ("特記事項" in text, url_of(renewed) in links) == (True, True)


def test_it_names_only_what_the_user_may_see_and_nothing_that_was_withdrawn(ward):
    proposal = made.draft(LINKAGE, department=ward.department, **ward.named)

    def seen(user):
        return {one.url for one in writes_left_by_undo(user, "undo_activity_registration", Scope([ward.version]))}

    draft, stranger = url_of(made.the_record(proposal)), person(Role.CLERK)
    assert (draft in seen(ward.clerk), seen(stranger)) == (True, {url_of(ward.record)})
    steps.withdraw_proposal(proposal, reason="不要", actor=ward.clerk)
    assert draft not in seen(ward.clerk)
