"""An edit of a master that changes stored rows is refused or asked about, in マスタ管理, the admin and an import."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.models import CountingPolicy, TermPolicy
from nerima_core.history.models import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role, Succession
from nerima_core.organization.reorganizing import reorganize
from tests.administration.test_masters import browser, url
from tests.audits.factories import eight_items, settled, trained
from tests.disclosures.factories import RECEIVED_ON, received
from tests.exchange.test_organization_tables import check, unit
from tests.organization.factories import DepartmentFactory, person
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.django_db


@pytest.fixture
def admin():
    return browser(person(Role.ADMIN, DepartmentFactory(name="総務課")))


@pytest.fixture
def section():
    section = DepartmentFactory(name="収納課")
    registered_activity(section)
    return section


@pytest.fixture(params=["マスタ管理", "admin"])
def page_of(request):
    if request.param == "admin":
        return lambda code, row: reverse(f"admin:{row._meta.app_label}_{row._meta.model_name}_change", args=[row.pk])
    return lambda code, row: url("edit_master", code, row)


def submit(client, address, page=None, *, ticks=False, **typed):
    """Return the page that refuses the form, or None once it is saved."""
    tree = client_page(client.get(address)) if page is None else page
    (form,) = tree.xpath("//form[.//*[@name='confirmed']]")
    if ticks:
        typed["confirmed"] = form.xpath(".//input[@type='checkbox'][@name='confirmed']/@value")[0]
    answer = client.post(address, dict(form.form_values()) | {"change_reason": "誤記"} | typed)
    return None if answer.status_code in (302, 303) else client_page(answer)


def client_page(answer):
    return html.fromstring(answer.text)


def test_a_department_in_use_ends_or_changes_its_level_only_by_a_reorganisation(admin, section, page_of):
    written, next_year = Link.objects.count(), timezone.localdate() + timedelta(days=365)
    for typed in ({"last_day": next_year}, {"kind": "division"}, {"valid_from": next_year}):
        page = submit(admin, page_of("departments", section), **typed)
        assert "「組織改正」の画面で変更してください" in page.text_content()
        assert page.xpath("//input[@type='checkbox'][@name='confirmed']") == []
    assert Link.objects.count() == written
    assert reverse("view_department", args=[section.pk]) in admin.get(url("edit_master", "departments", section)).text
    unused = DepartmentFactory(name="空課")
    assert submit(admin, page_of("departments", unused), last_day=next_year) is None


def test_a_correction_of_a_department_names_what_it_changes_and_is_saved_once_confirmed(admin, section, page_of):
    address = page_of("departments", section)
    assert submit(admin, address, head_title="収納課長（新）") is None
    asked = submit(admin, address, name="収能課")
    assert "1件にも反映されます" in asked.text_content()
    assert submit(admin, address, asked) is not None
    assert Department.objects.get(pk=section.pk).name == "収納課"
    person(Role.CLERK, section)
    again = submit(admin, address, asked, ticks=True)
    assert "担当1件" in again.text_content()
    assert submit(admin, address, again, ticks=True) is None
    assert Department.objects.get(pk=section.pk).name == "収能課"


def test_an_end_without_a_successor_can_be_taken_back_and_a_reorganised_one_cannot(admin, section):
    day = timezone.localdate() + timedelta(days=30)
    section.store_as(SYSTEM, action="edit_organization", valid_to=day)
    address = url("edit_master", "departments", section)
    assert submit(admin, address, submit(admin, address, last_day=""), ticks=True) is None
    reorganize([section], [DepartmentFactory(name="税務課")], on=day, actor=SYSTEM, reason="統合")
    assert "「組織改正」の画面で変更してください" in submit(admin, address, last_day="").text_content()


def test_a_department_does_not_stand_under_itself(admin, section):
    page = submit(admin, url("edit_master", "departments", section.parent), parent=section.pk)
    assert "その下の組織は選択できません" in page.text_content()


def test_an_import_refuses_and_asks_alike(section):
    row = unit("課", "収納課", "区民部", 管理番号=str(section.pk))
    (refused,) = check("departments", row | {"設置日": "2099-04-01"})[1]
    assert ("組織改正" in refused.faults[0].message, refused.questions) == (True, [])
    (asked,) = check("departments", row | {"病院・診療所": "該当"})[1]
    assert [(question.column, question.is_risky) for question in asked.questions] == [("病院・診療所", True)]


def test_a_succession_is_typed_only_for_a_department_that_has_ended_and_is_asked_about(admin, section):
    address, heir = url("create_master", "successions"), DepartmentFactory(name="税務課")
    page = submit(admin, address, before=section.pk, after=heir.pk, on="R6.4.1")
    assert "「組織改正」の画面で行ってください" in page.text_content()
    ended = DepartmentFactory(name="旧課", valid_to=date(2024, 4, 1))
    asked = submit(admin, address, before=ended.pk, after=heir.pk, on="R6.4.1")
    assert ("旧課」の記録の引継先" in asked.text_content(), Succession.objects.count()) == (True, 0)
    assert submit(admin, address, asked, ticks=True) is None


def test_a_choice_that_rows_have_made_is_renamed_only_after_a_question(admin, page_of):
    address = page_of("training-kinds", trained(DepartmentFactory()).kind)
    assert submit(admin, address, position="9", last_day="2099-03-31") is None
    assert "1件にも反映されます" in submit(admin, address, name="別の研修").text_content()


def test_an_item_of_a_settled_audit_is_reworded_only_after_a_question(admin, page_of):
    item = eight_items()[0]
    settled()
    assert "監査1件にも反映されます" in submit(admin, page_of("audit-items", item), text="別の項目").text_content()


def test_a_term_that_requests_were_counted_by_is_changed_only_after_a_question(admin, page_of):
    case = received()
    policy = TermPolicy.objects.of(case.kind, case.received_on)
    assert submit(admin, page_of("term-policies", policy), reminder_days="4") is None
    assert "1件にも反映されます" in submit(admin, page_of("term-policies", policy), days="10").text_content()


def test_a_change_from_a_day_asks_only_about_the_cases_since(admin):
    case = received()
    due_on, address = (
        case.due_on,
        f"{reverse('change_master', args=['term-policies'])}?row={TermPolicy.objects.get().pk}",
    )
    assert submit(admin, address, days="12", effective_on=RECEIVED_ON + timedelta(days=1)) is None
    asked = submit(admin, address, days="10", effective_on=RECEIVED_ON, later_periods="keep")
    case.refresh_from_db()
    assert ("1件にも反映されます" in asked.text_content(), case.due_on, TermPolicy.objects.count()) == (True, due_on, 2)
    assert submit(admin, address, asked, ticks=True) is None
    case.refresh_from_db()
    assert case.due_on < due_on


def test_a_way_of_counting_concerns_the_years_that_begin_under_it(admin):
    case, address = received(), url("create_master", "counting-policies")
    typed = {"counted_by": CountingPolicy._meta.get_field("counted_by").choices[-1][0]}
    assert (
        "1件にも反映されます" in submit(admin, address, valid_from=date(case.fiscal_year, 4, 1), **typed).text_content()
    )
    assert submit(admin, address, valid_from=date(case.fiscal_year, 4, 2), **typed) is None
