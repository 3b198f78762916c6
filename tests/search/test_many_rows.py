"""SQLite refuses an expression that is 1,000 deep, so no statement may grow by a condition for each row."""

from copy import copy
from io import StringIO
from uuid import uuid4

import pytest
from django.core.management import call_command
from django.db.models import prefetch_related_objects
from django.urls import reverse

from nerima_core.history import bulk
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.search.models import SearchDocument
from registry.records.contracts.supervising import earlier_parts
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import change_of, decided, the_record

pytestmark = pytest.mark.django_db
MANY = 1002


def unsaved(row, **values):
    clone = copy(row)
    clone.pk = None
    for name, value in values.items():
        setattr(clone, name, value)
    return clone


def test_a_foreign_key_is_prefetched_for_any_number_of_rows(django_assert_num_queries):
    parent = DepartmentFactory()
    rows = [Department(parent_id=parent.pk + offset) for offset in range(MANY)]
    with django_assert_num_queries(1):
        prefetch_related_objects([*rows, Department()], "parent")
        assert rows[0].parent == parent


def test_the_search_is_rebuilt_over_a_thousand_proposals():
    proposal = decided()
    record = the_record(proposal)
    proposals = [unsaved(proposal, token=uuid4()) for _ in range(MANY)]
    identities = [unsaved(record.linkage, token=uuid4()) for _ in range(MANY // 3)]
    for rows in (proposals, identities):
        bulk.create_all_as(rows, SYSTEM, action="import_register", reason="見本")
    versions = []
    for index, filing in enumerate(proposals):
        start = record.valid_from.replace(year=2020 + index % 3)
        period = {"valid_from": start, "valid_to": start.replace(year=start.year + 1)}
        versions.append(unsaved(record, proposal=filing, linkage=identities[index // 3], **period))
    bulk.create_all_as(versions, SYSTEM, action="import_register", reason="見本")
    call_command("rebuild_search", stdout=StringIO())
    assert SearchDocument.objects.filter(kind=LINKAGE.code, audience="staff").count() == len(identities) + 1


def test_the_supervision_of_a_thousand_changed_contracts_is_looked_up():
    change = the_record(change_of(the_record(decided(OUTSOURCING))))
    changes = [unsaved(change, outsourcing_id=key) for key in range(MANY)]
    assert len(earlier_parts(person(Role.OFFICE), changes)) == MANY


def test_the_admin_refuses_a_search_for_a_thousand_words(client):
    client.force_login(person(Role.ADMIN))
    url = reverse("admin:organization_department_changelist")
    assert "50語まで" in client.get(url, {"q": "a " * MANY}).text
    assert "50語まで" not in client.get(url, {"q": "a " * 50}).text
