"""The pages and papers of incidents speak of the municipality that is set up."""

import re
from datetime import date

import pytest
from django.urls import reverse

from incidents.models import StatementKind
from incidents.public_explanation.facts import source_of
from incidents.public_explanation.text_suggestions import suggested_texts
from incidents.statements.services import draft_statement
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from tests.client import Client
from tests.incidents.factories import confirmed, known
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.seeds import seed_layouts


@pytest.mark.django_db
def test_no_page_or_paper_of_a_city_speaks_of_a_ward():
    seed_layouts(SYSTEM)
    name_ward("札幌市", actor=SYSTEM)
    section = DepartmentFactory(name="総務課", parent=OrganFactory(name="市長"))
    case, office = known(department=section), Client()
    office.force_login(person(Role.OFFICE, section, name="見本 担当"))
    confirmed(case, contact=suggested_texts(source_of(case), date(2024, 5, 20))["contact"])
    given = {"law": "", "paper_day": date(2024, 5, 20), "actor": SYSTEM}
    papers = [
        draft_statement(case, kind=kind, **given).get_absolute_url()
        for kind in (StatementKind.PRESS_RELEASE, StatementKind.COUNCIL_REPORT, StatementKind.NOTICE)
    ]
    of_case = ("view_incident", "edit_incident", "answer_duties", "exempt_notice", "decide_publication", "open_spread")
    urls = [*papers, *(reverse(name, args=[case.pk]) for name in of_case), reverse("incident_list")]
    urls += [f"{reverse('incident_year')}?year=2024"]
    pages = {url: office.get(url).content.decode() for url in urls}
    assert "札幌市プレスリリース" in pages[papers[0]]
    assert "札幌市長" in pages[papers[2]]
    assert "市直営" in pages[case.get_absolute_url()]
    assert [
        (url, word) for url, page in pages.items() for word in re.findall(".{0,9}(?:練馬|区(?![分切]))", page)
    ] == []
