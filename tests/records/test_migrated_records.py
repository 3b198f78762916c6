"""Migrated records on their pages: typed in, completed, changed, and overdue for nothing."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.fields import parse_date_input
from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.contracts.supervising import without_review
from registry.records.importing.activity_lookup import ActivityLookup
from registry.records.proposals.pace import days_to_decision
from registry.records.register.services import endings, record_ends
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import LINKAGE_VALUES, carry_on, change_of, migrated, the_record
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.django_db


@pytest.fixture
def section():
    return DepartmentFactory(name="収納課")


@pytest.mark.usefixtures("layouts")
def test_the_office_types_in_a_record_of_each_kind_once(client, section):
    own, other = (registered_activity(section, number_as_printed=number) for number in ("0701-02", "0701-03"))
    client.force_login(person(Role.OFFICE))
    for kind in KINDS.values():
        url = reverse("migrate_record", args=[kind])
        typed = {"business": own.activity_id, "department": section.pk, "start": "H30.4.1"}
        typed |= {"providing_business": other.activity_id, "partner_name": "見本社", "consultation_number": "第21号"}
        refused = client.post(url, typed)
        assert (refused.status_code, len(refused.context["form"].errors)) == (422, 1)
        typed["purpose"] = "見本の目的"
        sent = typed | client.tokens_for(url)
        assert client.post(url, sent)["Location"] == client.post(url, sent)["Location"]
        assert "既に登録されています" in client.post(url, typed).text
        record = kind.model.objects.get()
        assert (record.valid_from, record.consultation_number) == (date(2018, 4, 1), "21")
        assert "移行した記録票です。未記入の項目：" in client.get(record.get_absolute_url()).text
    assert OUT_OF_PURPOSE.model.objects.get().providing_department == section


@pytest.mark.both_engines
def test_a_department_is_shown_what_its_records_lack_and_fills_it_in(client, section):
    record = the_record(migrated(PROVISION, department=section))
    migrated(LINKAGE)
    migrated(OUTSOURCING, department=section, end=parse_date_input("R4.3.31"))
    client.force_login(person(Role.CLERK, section))
    assert client.get(reverse("home")).context["inbox"].own.total == 1
    assert client.get(reverse("incomplete_record_list")).context["rows"] == [record]
    url = reverse("complete_record", args=[PROVISION, record.pk])
    assert "入力された項目がありません" in client.post(url, {"lock": 0}).text
    client.post(url, {"lock": 0, "items": "氏名", "kinds": ["health"], "purpose": "別の目的", "period_to": "R4.1.1"})
    assert "根拠、提供先に求める保護措置、個人情報保護管理責任者" in client.get(reverse("incomplete_record_list")).text
    rest = {"grounds": ["consent"], "demanded_measures": "目的外の使用禁止", "responsible": "収納課長"}
    assert client.post(url, rest | {"lock": 0}).status_code == 422
    client.post(url, rest | {"lock": 1})
    record.refresh_from_db()
    assert (record.items, record.purpose, record.valid_to) == ("氏名", "見本の目的", None)
    assert client.get(reverse("incomplete_record_list")).context["rows"] == []


def test_the_list_of_incomplete_records_asks_as_much_for_many_as_for_one(client, section):
    client.force_login(person(Role.OFFICE))
    asked = []
    for kinds in ([], [LINKAGE], KINDS.values()):
        for kind in kinds:
            migrated(kind)
        with CaptureQueriesContext(connection) as captured:
            client.get(reverse("incomplete_record_list"))
        asked.append(len(captured))
    assert asked[1] == asked[2]


def test_nothing_is_overdue_on_the_first_day(section):
    today = timezone.localdate()
    person(Role.CLERK, section)
    migrated(OUTSOURCING, department=section, end=PartialDate.of(today - timedelta(days=1)))
    migrated(LINKAGE, department=section)
    assert not endings.run_out(OUTSOURCING, today - timedelta(days=365), today)
    assert (endings.send_reminders(today), Notice.objects.count()) == (0, 0)
    assert not without_review(today)
    assert days_to_decision(fiscal_year.of(today)) == days_to_decision(2021) == []
    assert len(without_review(fiscal_year.first_day(fiscal_year.of(today) + 1))) == 1


def test_two_that_stood_side_by_side_are_changed_and_ended_like_any_other(section):
    registered_activity(section, number_as_printed="0701-02")
    business = ActivityLookup().numbered("0701-02")
    one, other = (the_record(migrated(department=section, business=business, purpose=words)) for words in "甲乙")
    lacking = {name: LINKAGE_VALUES[name] for name in ("provided_items", "received_items", "responsible")}
    carry_on(change_of(one, changed_on="R4.6.1", **lacking), "decided")
    end = record_ends.end_record(other, title="終了", ends_on=date(2022, 9, 30), reason="事業の終了", actor=SYSTEM)
    carry_on(end, "reported")
    assert list(LINKAGE.model.objects.order_by("pk").values_list("status", "valid_to")) == [
        ("migrated", date(2022, 6, 1)),
        ("migrated", date(2022, 10, 1)),
        ("decided", None),
        ("reported", None),
    ]
