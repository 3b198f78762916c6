"""An incident at a contractor that concerns several departments."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.public_explanation.facts import source_of
from incidents.public_explanation.text_suggestions import suggested_texts
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.incidents.factories import edited, known, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


def ransomware(**values):
    DepartmentFactory(name="収納課")
    return known(department=DepartmentFactory(name="戸籍住民課"), actor="contractor", channel="ransomware", **values)


@pytest.mark.parametrize(("second", "is_named"), [("収納課", False), ("収納課（指導監督）", True)])
def test_no_default_text_or_heading_names_one_of_several_departments_alone(second, is_named):
    incident = edited(ransomware(), "2名分", departments=f"戸籍住民課\n{second}")
    texts = suggested_texts(source_of(incident), timezone.localdate())
    assert ("戸籍住民課" in texts["title"], "戸籍住民課" in texts["summary"]) == (is_named, is_named)
    assert "戸籍住民課ほか1課・2名分" in signed_in(Role.OFFICE).get(incident.get_absolute_url()).text


def test_the_pages_say_how_to_add_a_department_and_that_the_list_counts_the_first():
    incident = edited(ransomware(), "2名分", departments="戸籍住民課\n収納課")
    office, url = signed_in(Role.OFFICE), reverse("incident_list")
    edit = reverse("edit_incident", args=[incident.pk])
    assert f'href="{edit}#id_departments"' in office.get(incident.get_absolute_url()).text
    unaccepted = reported(department=incident.department)
    page = signed_in(Role.CLERK, incident.department).get(unaccepted.get_absolute_url()).text
    assert ("事故の編集" in page, "所管の追加" in page) == (True, False)
    queries = [{}, {"tally": "部"}, {"f.部": incident.department.parent.name}]
    assert ["筆頭の所管課のものです" in office.get(url, query).text for query in queries] == [False, True, True]
    assert incident.get_absolute_url() in office.get(url, {"q": "収納課"}).text


def test_an_added_department_is_notified_once():
    incident = ransomware()
    added = DepartmentFactory(name="保健予防課")
    staff = [person(Role.CLERK, added), person(Role.HEAD, added)]
    person(Role.CLERK, incident.department)
    for departments in ("戸籍住民課\n保健予防課", "保健予防課\n戸籍住民課\n収納課"):
        incident = edited(incident, "2名分", departments=departments)
    notices = Notice.objects.filter(text__contains="所管課に追加されました").order_by("user")
    assert [(one.user, one.url) for one in notices] == [(user, incident.get_absolute_url()) for user in staff]
    assert "所管課に追加されました" in notices[0].mail_text
