"""The template components, and the menu entry of a page."""

from django.template import Context, Template

from organization.models import Role
from organization.permissions import RULES
from tests.organization.factories import person
from web.menu import SECTIONS, entries_of


def drawn(source, **context):
    return Template("{% load components %}" + source).render(Context({"csrf_token": "t", **context}))


def test_a_link_and_a_button_ask_the_permission_table_unless_the_view_has(office, partners, django_assert_num_queries):
    row = partners[0]
    link = '{% action_link "edit_partner" row "編集" about=row.name %}'
    button = '{% action_button "edit_partner" row "確定" css="btn-p" %}'
    url = f"/partners/{row.pk}/edit/"
    assert drawn(link, user=office, row=row) == (
        f'<a class="btn btn-n" href="{url}">編集<span class="vh">：甲&lt;b&gt;</span></a>'
    )
    assert f'action="{url}"><input type="hidden" name="csrfmiddlewaretoken"' in drawn(button, user=office, row=row)
    assert drawn(link + button, user=person(Role.AUDITOR), row=row) == ""
    with django_assert_num_queries(0):
        assert [bool(drawn(link, user=office, row=row, may=may)) for may in ({"edit_partner"}, set())] == [True, False]


def test_panels_tables_and_terms_escape_what_users_wrote():
    source = '{% panel "p" text %}{% table text "件数|r" %}{% term "名称" text %}{% endtable %}{% endpanel %}'
    page = drawn(source, text="<b>")
    assert ("<b>" in page, page.count("&lt;b&gt;")) == (False, 3)
    assert '<th scope="col" class="r">件数</th>' in page


def test_a_page_marks_the_menu_entries_that_its_route_names():
    entries = {entry.action for _, every in SECTIONS for entry in every}
    assert entries_of("edit_training") & entries == {"training_list"}
    assert entries_of("answer_survey") & entries == {"survey_list", "survey_sheet_list"}
    assert {name for page in RULES for name in entries_of(page) - {page}} <= entries
