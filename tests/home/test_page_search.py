"""Search finds the product itself: pages, actions, forms, settings and the manual."""

import html
import re

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.administration.layouts.services import edit_layout
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.organization.services import name_ward
from nerima_core.printing.layouts import seed_layouts
from nerima_core.printing.models import SheetLayout
from nerima_core.web.menu import PAGES
from nerima_privacy.home import page_search
from nerima_privacy.home.blank_forms import RECORDS
from nerima_privacy.home.search_targets import TargetKind, destinations
from registry.records.sheets.kinds import KINDS
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import pages_of, text_of
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.django_db
SEARCH = reverse("search")
IN_SIGHT = 7
# What the design calls a page, where that is not the menu's label.
OTHER_LABELS = {
    "要対応": "home",
    "台帳・手続": "proposal_list",
    "請求": "request_list",
    "照会": "referral_list",
    "状況": "request_figures",
    "記録票": "linkage_list",
    "評価": "assessed_work_list",
    "委員会対応": "matter_list",
    "廃棄予定": "disposal_list",
    "一括処理": "job_list",
}


@pytest.fixture(autouse=True)
def layouts():
    seed_layouts(SYSTEM)


def user_of(role):
    return person(role, DepartmentFactory())


def found(text, user):
    return page_search.find(text, user, timezone.localdate())


def urls(text, user):
    return [match.link.url for match in found(text, user)[:IN_SIGHT]]


def number(code, label):
    today = timezone.localdate()
    layout = SheetLayout.objects.as_of(today).get(code=code)
    texts = {**layout.as_mapping(), "form_label": label}
    edit_layout(layout, texts=texts, valid_from=today, lock=layout.lock, actor=SYSTEM, on=today)


def blank_link(page):
    return html.unescape(re.search(r'href="([^"]+)">(?:<svg.*?</svg>)?白紙の様式', page.text)[1])


def test_the_office_finds_and_prints_a_form_in_three_pages(client):
    number("linkage-record", "第５号様式")
    client.force_login(user_of(Role.OFFICE))
    assert f'action="{SEARCH}"' in client.get(reverse("home")).text
    printed = client.get(blank_link(client.get(SEARCH, {"q": "第5号様式"})))
    assert printed["Content-Type"] == "application/pdf"
    assert "第５号様式電算結合記録票" in "".join(text_of(printed.content).split())


def test_each_register_prints_its_blank_form_and_no_other_layout_does(client):
    client.force_login(user_of(Role.CLERK))
    for kind in KINDS.values():
        assert blank_link(client.get(reverse(kind.list_page))) == reverse("print_blank_form", args=[kind.sheet_code])
    for layout in SheetLayout.objects.as_of(timezone.localdate()).filter(code__in=RECORDS):
        (page,) = pages_of(client.get(reverse("print_blank_form", args=[layout.code])).content)
        text = "".join(page.split())
        # The repealed ordinance's grounds are not offered.
        assert ("出版、報道" in text, "第69条" in text) == (False, RECORDS[layout.code].has_grounds), layout.code
        assert (layout.title in text, "None" in text, "{" in text) == (True, False, False), layout.code
    for code in ("minutes", "nothing"):
        assert client.get(reverse("print_blank_form", args=[code])).status_code == 404


def test_a_municipality_finds_its_own_numbers_in_every_spelling():
    name_ward("札幌市", actor=SYSTEM)
    clerk = user_of(Role.CLERK)
    assert [match for match in found("第5号様式", clerk) if match.kind == "様式"] == []
    number("provision-record", "様式第５号（第９条関係）")
    number("linkage-record", "別記第15号様式")
    for typed in ("第5号様式", "様式第５号", "5号様式", "第5号", "様式5", "第五号様式", "第5号 外部提供"):
        forms = [match.link.label for match in found(typed, clerk) if match.kind == "様式"]
        assert forms == ["様式第５号（第９条関係）　外部提供記録票"], typed
    number("activity", "第１号様式")
    assert urls("第1号様式", clerk) == [reverse("activity_list")]
    assert [button.label for button in found("15号様式", clerk)[0].buttons] == ["手続を始める", "白紙の様式"]


def test_each_page_is_found_by_its_label_by_those_who_may_open_it_and_by_nobody_else():
    users = [user_of(role) for role in Role if role in RULES["search"].grants]
    for label, action in [*((page.label, action) for action, page in PAGES.items()), *OTHER_LABELS.items()]:
        url = reverse(PAGES[action].route or action)
        for user in users:
            if rules.may(user, action):
                assert url in urls(label, user), (label, user.roles_today)
            else:
                assert url not in [match.link.url for match in found(label, user)], (label, user.roles_today)


def test_a_sentence_that_finds_nothing_is_tried_word_by_word(client):
    client.force_login(user_of(Role.OFFICE))
    for typed, route in [
        ("USB 紛失", "report_incident"),
        ("メール誤送信", "report_incident"),
        ("パスワードを変えたい", "password_change"),
        ("開示請求の延長", "request_list"),
    ]:
        page = client.get(SEARCH, {"q": typed})
        assert reverse(route) in [match.link.url for match in page.context["matches"][:IN_SIGHT]], typed
        assert "一部の語" in page.text


def test_everyday_words_lead_to_the_page():
    number("out-of-purpose-record", "第３号様式")
    office, clerk = user_of(Role.OFFICE), user_of(Role.CLERK)
    for typed, user, url in [
        ("黒塗り", office, reverse("check_redaction")),
        ("黒塗り", office, reverse("manual_task", args=["edit-redaction"])),
        ("漏えい", clerk, reverse("report_incident")),
        ("事故報告", clerk, reverse("report_incident")),
        ("委託したい", clerk, reverse("outsourcing_list")),
        ("オンライン結合", clerk, reverse("linkage_list")),
        ("パスワード変更", clerk, reverse("password_change")),
        ("委任状", clerk, reverse("blank_request_form", args=["proxy"])),
        ("祝日", office, reverse("closed_day_list")),
        ("研修の種別", office, reverse("master_rows", args=["training-kinds"])),
        ("第3号様式 印刷", clerk, reverse("out_of_purpose_list")),
        ("要確認操作", user_of(Role.AUDITOR), reverse("unusual_changes")),
        ("要確認操作の基準", office, reverse("master_rows", args=["watch-policies"])),
        ("年報", office, reverse("annual_report")),
        ("事務登録簿", clerk, reverse("activity_list")),
        ("延長", office, reverse("request_list")),
        # The whole trail is the auditor's; the office reads that of each record, and the checks.
        ("変更履歴", office, reverse("trail_check_list")),
        ("変更履歴", office, reverse("activity_list")),
    ]:
        assert url in urls(typed, user), (typed, [match.link.label for match in found(typed, user)])


@pytest.mark.parametrize("typed", ["変更履歴", "操作ログ"])
def test_who_may_not_open_the_whole_trail_first_learns_where_each_history_is(typed):
    assert urls(typed, person(Role.AUDITOR))[0] == reverse("change_list")
    assert urls(typed, person(Role.OFFICE))[:5] == [
        reverse("manual_task", args=["change-list"]),
        *map(reverse, ["proposal_list", "outsourcing_list", "activity_list", "personal_file_list"]),
    ]


def test_every_synonym_stands_for_something_that_is_there():
    everything = "\n".join(
        page_search._keys(one.link.label, one.names, one.lines)[1] for one in destinations(timezone.localdate())
    )
    words = {word for official in page_search._synonyms().values() for word in official}
    assert [word for word in words if page_search._key(word) not in everything] == []


def test_every_action_that_is_found_opens(client):
    name_ward("札幌市", actor=SYSTEM)
    users = [user_of(role) for role in Role if role in RULES["search"].grants]
    refused = []
    for one in destinations(timezone.localdate()):
        if one.kind in (TargetKind.PAGE, TargetKind.ACTION) and one.link.actions[0] not in PAGES:
            client.force_login(next(user for user in users if rules.may(user, one.link.actions[0])))
            if (status := client.get(one.link.url, follow=True).status_code) != 200:
                refused.append((one.link.actions, status))
    assert refused == []


def test_the_product_stands_above_the_records_on_the_first_page_of_all_kinds(client):
    user = user_of(Role.OFFICE)
    registered_activity(DepartmentFactory(), name="研修の業務")
    client.force_login(user)
    page = client.get(SEARCH, {"q": "研修"}).text
    assert page.index(f'href="{reverse("training_list")}"><mark>研修') < page.index("<mark>研修</mark>の業務")
    assert client.get(SEARCH, {"q": "研修", "kind": "activity"}).context["matches"] == []
    assert "見つかりませんでした" not in client.get(SEARCH, {"q": "黒塗り"}).text
