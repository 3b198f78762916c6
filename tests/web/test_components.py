"""The template components."""

import re
from datetime import timedelta

from django.template import Context, Template
from django.urls import reverse
from django.utils import timezone

from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import Button, Step, StepLink
from tests.organization.factories import person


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


def test_the_first_required_step_that_can_be_taken_has_the_only_primary_button():
    yesterday = timezone.localdate() - timedelta(days=1)
    listed = [
        Step("受付", done=True, button=Button("編集", "/edit/"), due=yesterday),
        Step("照会", optional=True, button=Button("照会を作成", "/ask/")),
        Step("延長", unneeded=True),
        Step("確報", note="<原因>の入力が必要です。", links=[StepLink("原因を入力", "/cause/")]),
        Step("判定", button=Button("確定", "/confirm/", post=True, fields={"lock": 1200}), due=yesterday),
        Step("公表", button=Button("公表文を作成", "/publish/")),
    ]
    page = drawn('{% steps listed "手順" %}', listed=listed)
    assert re.findall(r'<li class="is-(\w+)"', page) == ["done", "later", "now", "open", "later", "open"]
    assert re.findall(r"<h3><strong>(\w+)", page.partition("</details>")[0]) == ["受付", "延長"]
    assert re.findall(r"btn-p[^>]*>([^<]*)", page) == ["確定"]
    assert page.count("<b>1</b>日超過") == 1
    for part in ("完了した手順 1件（ほかに不要1件）", "&lt;原因&gt;", '<a href="/cause/">', 'name="lock" value="1200"'):
        assert part in page


def test_a_one_click_button_says_that_its_step_is_final():
    assert "取り消せません" in drawn('{% post_button "remind_survey" 1 "督促" %}')
    assert "取り消せません" not in drawn('{% post_button "cancel_paper_request" 1 "依頼の取消し" %}')

    def step(action, *, post=True):
        button = Button("実行", reverse(action, args=[1]) + "?then=1", post=post)
        return drawn('{% steps listed "手順" %}', listed=[Step("手順", button=button)])

    assert f"この操作は取り消せません。{RULES['remind_survey'].final}" in step("remind_survey")
    assert step("remind_survey").count("取り消せません") == 1
    assert "取り消せません" not in step("close_incident") + step("publish_incident", post=False)


def test_the_page_of_a_removal_says_what_entering_it_again_does_not_bring_back():
    note = drawn('{% final_note "cancel_training" %}')
    assert "入力済みの内容は引き継がれません。" in note
    assert "取り消せません" not in note


def test_a_menu_of_actions_is_left_out_when_nothing_is_allowed():
    template = "{% more_actions %} {{ links }} {% endmore_actions %}"
    assert drawn(template, links="") == ""
    assert "その他の操作" in drawn(template, links="取下げ")
