"""The pages about records and files in the words of another municipality."""

import re

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from registry.records.models import Side
from registry.records.papers.layouts import measure_side
from registry.records.sheets.kinds import LINKAGE
from tests.file_register.factories import VALUES, counted, file_draft, registered_file
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import draft, the_record

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]
FOREIGN = re.compile(".{0,10}(?:練馬区|区[のがはに]|情報公開課|条例第17条|規則第11条|平成25年1月17日|0701-01).{0,10}")


def test_a_city_reads_neither_the_wards_words_nor_its_articles(client):
    Ward(name="札幌市", kind="市", office="行政情報課", number_format="999").save_as(SYSTEM, action="edit_organization")
    department = DepartmentFactory(name="収納課")
    typed = {name: "見本" for name, text in VALUES.items() if isinstance(text, str) and FOREIGN.search(text)}
    proposal, small = draft(department=department), counted(registered_file(department, **typed), "20人")
    client.force_login(person(Role.HEAD, department))
    urls = [
        reverse("answer_questions", args=[LINKAGE, the_record(proposal).pk]),
        *(reverse(name, args=[proposal.pk]) for name in ("proposal_checks", "submit_proposal")),
        reverse("view_personalfile", args=[small.file_id]),
        reverse("submit_personal_file", args=[file_draft(department, **typed).pk]),
    ]
    for url in urls:
        answer = client.get(url)
        assert (answer.status_code, FOREIGN.findall(answer.text)) == (200, []), url
    assert measure_side({}, "【市が講じる保護措置】") == Side.WARD
