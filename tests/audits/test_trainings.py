"""研修の記録: by the department that held it; how many of how many came; what an incident led to."""

import uuid
from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.measures import edit_measures
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from oversight.audits.models import Training
from registry.records.models import Partner
from tests.audits.factories import TODAY, TrainingKindFactory, picture, trained
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db

PAGE = "record_training"


@pytest.fixture(autouse=True)
def kind():
    return TrainingKindFactory(name="課内")


def typed(client, kind, **given):
    """What a browser sends for a training of today."""
    today = timezone.localdate().isoformat()
    said = boxes(client, reverse(PAGE)) | {"title": "課内研修", "kind": kind.pk, "held_on": today, "material": ""}
    return client.post(reverse(PAGE), said | given)


def test_a_clerk_records_what_the_own_department_held(kind):
    department = DepartmentFactory()
    clerk = signed_in(Role.CLERK, department)
    file = SimpleUploadedFile("資料.png", picture().content)
    assert typed(clerk, kind, attended="18", invited="20", material=file).status_code == 303
    training = Training.objects.get()
    assert (training.department, training.turnout) == (department, "18人（対象20人）")
    assert signed_in(Role.IT).get(reverse("download_file", args=[training.material_id])).status_code == 200


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"attended": "21", "invited": "20"}, "対象の人数（20人）より多くなっています"),
        ({"department": ""}, "課を選択してください"),
        ({"held_on": "R30.1.1"}, "本日以前の日"),
    ],
)
def test_what_cannot_be_is_refused_beside_its_box(kind, given, words):
    refused = typed(signed_in(Role.CLERK, DepartmentFactory()), kind, **given)
    assert (refused.status_code, words in refused.content.decode()) == (422, True)
    assert not Training.objects.exists()


def test_the_office_says_whom_it_taught(kind):
    office = signed_in(Role.OFFICE, DepartmentFactory())
    refused = typed(office, kind, department="")
    assert (refused.status_code, "課または相手方" in refused.content.decode()) == (422, True)
    partner = Partner(name="株式会社見本", token=uuid.uuid4()).save_as(SYSTEM, action="create_partner")
    assert typed(office, kind, department="", partner=partner.pk).status_code == 303


def test_nobody_records_for_another_department(kind):
    other = DepartmentFactory(name="別の課")
    assert typed(signed_in(Role.CLERK, DepartmentFactory()), kind, department=other.pk).status_code == 422
    row = Training(title="研修", kind=kind, held_on=TODAY, department=other, token=uuid.uuid4())
    row.save_as(SYSTEM, action="record_training")
    with pytest.raises(rules.NotPermitted):
        rules.require(person(Role.CLERK), "edit_training", row)


def test_the_people_of_a_partner_are_taught_too():
    partner = Partner(name="株式会社見本", token=uuid.uuid4()).save_as(SYSTEM, action="create_partner")
    assert trained(None, partner=partner).whom == "株式会社見本"
    with pytest.raises(ValidationError, match="課または相手方"):
        trained(None)


def test_the_incident_behind_it_is_shown_only_to_who_may_see_it():
    department = DepartmentFactory()
    incident = reported(department, occurred_on="令和6年5月")
    values = {"text": "封入の研修を行う", "by_whom": "", "due_on": None, "done_on": None}
    measure = edit_measures(incident, values=values, on=TODAY, actor=SYSTEM)
    page = trained(department, measure=measure).get_absolute_url()
    own, other = (signed_in(Role.CLERK, one).get(page).content.decode() for one in (department, DepartmentFactory()))
    assert incident.title in own
    assert incident.title not in other
    assert "再発防止策として実施しました" in other


def test_it_is_put_right_and_taken_back_with_a_reason():
    training = trained(DepartmentFactory())
    clerk = signed_in(Role.CLERK, training.department)
    page = reverse("edit_training", args=[training.pk])
    assert clerk.post(page, boxes(clerk, page) | {"attended": "5", "material": ""}).status_code == 303
    assert Training.objects.get().attended == 5
    page = reverse("cancel_training", args=[training.pk])
    assert [clerk.post(page, {"reason": reason}).status_code for reason in ("", "二重の記録")] == [422, 303]
    assert clerk.get(reverse("training_list")).context["rows"] == []
    assert clerk.post(page, {"reason": "もう一度"}).status_code == 422


def test_the_list_is_narrowed_by_year_kind_and_department():
    here, other = DepartmentFactory(name="収納課"), TrainingKindFactory(name="受託者")
    one = trained(here)
    trained(here, TODAY - timedelta(days=400))
    trained(DepartmentFactory(name="税務課"), kind=other)
    reader = signed_in(Role.IT)

    def listed(query):
        return list(reader.get(f"{reverse('training_list')}?{query}").context["rows"])

    assert len(listed("")) == 3
    assert listed(f"year=2024&department={here.pk}") == [one]
    assert [row.kind for row in listed(f"kind={other.pk}")] == [other]
    assert len(listed("year=x&kind=-1&department=x")) == 3
