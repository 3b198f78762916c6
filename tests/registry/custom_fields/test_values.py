"""A custom field takes each step of an activity and of a file as any other field does."""

import csv
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common import column_selection
from nerima_core.common.limits import MAX_TEXT
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import corrections, services
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.timeline import merge_notes
from tests.audits.sheet_history.pages import HistoryPage
from tests.ending import end_transaction
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.papers.declarations import sheet_html
from tests.public.factories import public_policy, ward
from tests.registry import factories as activities
from tests.registry.custom_fields.factories import browser, custom_field, edit_field, send, served, three_fields
from tests.seeds import seed_layouts
from tests.wards import shared

ACTIVITY = SimpleNamespace(
    register="activity", route="activity", sheet="activity", public="activities",
    draft=activities.activity_draft, registered=activities.registered_activity, correct=corrections.correct_activity,
    revise=services.revise_activity, edit=services.edit_activity,
)  # fmt: skip
FILE = SimpleNamespace(
    register="file", route="personal_file", sheet="file-entry", public="files",
    draft=files.file_draft, registered=files.registered_file, correct=correct_personal_file,
    revise=revise_personal_file, edit=edit_personal_file,
)  # fmt: skip

pytestmark = [pytest.mark.django_db, pytest.mark.parametrize("kind", [ACTIVITY, FILE], ids=["activity", "file"])]


def build():
    seed_layouts(SYSTEM)
    ward("見本町")
    return person(Role.OFFICE)


_rows, office_user = shared(build)


@pytest.fixture
def office(office_user):
    return browser(office_user)


def url(verb, kind, version, *args):
    return reverse(f"{verb}_{kind.route}", args=[version.pk, *args])


def stored(version):
    version.refresh_from_db()
    return version.custom_values


def publish(kind, version):
    if kind is FILE:
        files.published(files.counted(version, "2,000人"))
    else:
        public_policy()
    return reverse("public_entry", args=[kind.public, getattr(version, kind.register).token])


def test_the_interview_asks_a_new_filing_for_a_required_field(kind, office):
    older = kind.registered()
    field = custom_field(kind.register, "区長の決定", "single", ["5年"], is_required=True, hint="区の規程による")
    draft = kind.draft()
    page = url("answer", kind, draft)

    with pytest.raises(DomainError, match="区長の決定"):
        transitions.submit(draft, actor=SYSTEM)
    assert url("edit_cell_of", kind, draft, field.name) in office.get(url("submit", kind, draft)).text
    refused = send(office, page)
    assert "区長の決定を選択してください" in refused.text
    assert "区の規程による" in refused.text
    rest = {"keeping": "none" if kind.register == "activity" else "computer", "persons": "9人"}
    rest |= {"has_ordinance_sensitive": "False", "recipients": "なし"}
    assert send(office, page, **rest, **{field.name: "c1"})["Location"] == url("submit", kind, draft)
    assert stored(transitions.submit(draft, actor=SYSTEM)) == {field.name: "c1"}
    change = kind.revise(older, reason="変更", actor=person(Role.OFFICE))
    assert transitions.submit(change, actor=SYSTEM).status == "submitted"


def test_only_a_page_that_showed_a_field_empties_it(kind, office):
    version = kind.registered()
    editor = url("correct", kind, version)
    early = served(office.get(editor)) | {"reason": "誤記", "name": "別の名称"}
    text, single, multiple = three_fields(kind.register)
    values = {text.name: "見本条例", single.name: "c1", multiple.name: ["c1", "c3"]}
    version.store_as(SYSTEM, action="load_demo", custom_values=values)

    assert office.post(editor, early | {"lock": version.lock}).status_code == 303
    assert stored(version) == values
    late = served(office.get(editor)) | {"reason": "誤記"}
    assert send(office, editor, reason="誤記", **{single.name: "", multiple.name: []}).status_code == 303
    assert stored(version) == {text.name: "見本条例"}
    conflicts = office.post(editor, late).context["differences"]
    assert ("廃棄方法", "裁断、焼却") in [(line.label, line.after) for line in conflicts]
    with pytest.raises(ValidationError, match="選択肢の中から"):
        kind.draft(**{single.name: "c9"})


@pytest.mark.both_engines
def test_changes_and_corrections_merge_field_by_field(kind, office):
    text, single, multiple = three_fields(kind.register)
    first = kind.registered(**{text.name: "誤記条例", single.name: "c1", multiple.name: ["c1"]})
    officer = person(Role.OFFICE)
    soon, later = (timezone.localdate() + timedelta(days=days) for days in (10, 40))

    def submit(day, values):
        draft = kind.revise(first, reason="変更", starts_on=day, actor=officer)
        return transitions.submit(kind.edit(draft, values=values, lock=draft.lock, actor=officer), actor=SYSTEM)

    transitions.register(submit(later, {single.name: "c2"}), on=later, actor=SYSTEM)
    change = submit(soon, {multiple.name: []})
    (difference,) = office.get(transitions.page_of(change)).context["page"].differences
    assert (difference.label, difference.before, difference.after) == ("廃棄方法", "裁断", "")
    assert "「廃棄方法」は、その日以後も" in next(merge_notes([change]))[1]
    transitions.register(change, on=soon, actor=SYSTEM)
    assert send(office, url("correct", kind, first), reason="誤記", **{text.name: "見本条例"}).status_code == 303

    assert [version.custom_values for version in transitions.register_of(first).line(first)] == [
        {text.name: "見本条例", single.name: "c1", multiple.name: ["c1"]},
        {text.name: "見本条例", single.name: "c1"},
        {text.name: "見本条例", single.name: "c2"},
    ]
    then = html.fromstring(office.get(transitions.page_of(first), {"as_of": later}).text)
    assert then.xpath(f"normalize-space(//*[@id='cell-{single.name}']/td)") == "10年"
    history = HistoryPage(office, reverse(f"{kind.route}_history", args=[getattr(first, kind.register).pk])).on(later)
    assert (history.cell(single.name).added, history.cell(text.name).added) == (["10年"], ["見本"])


def test_a_value_that_changed_under_the_reviewer_is_named(kind, office):
    field = custom_field(kind.register)
    version = transitions.submit(kind.draft(**{field.name: "見た条例"}), actor=SYSTEM)
    end_transaction()
    seen = served(office.get(url("register", kind, version)))
    version.store_as(SYSTEM, action="load_demo", custom_values={field.name: "別の条例"})
    end_transaction()

    response = office.post(url("register", kind, version), seen)

    assert response.status_code == 409
    assert "見た条例" in response.text


@pytest.mark.both_engines
def test_renaming_and_retiring_lose_no_value_and_change_no_registered_sheet(kind, office):
    text, single, _ = three_fields(kind.register)
    values = {text.name: "見本条例", single.name: "c1"}
    version = kind.registered(**values)
    sheet = sheet_html(kind.sheet, version)

    edit_field(
        office, single, label="保存年限", option_c1="五年", retired_options="c1", new_options="長期", kind="text"
    )
    edit_field(office, text, is_retired="on")
    added = custom_field(kind.register, "保管場所")

    assert "保存期間" in sheet
    assert sheet_html(kind.sheet, version) == sheet
    fresh = office.get(url("answer", kind, kind.draft())).context["form"].fields
    assert text.name not in fresh
    assert [label for _, label in fresh[single.name].choices] == ["未記入", "10年", "長期"]
    assert office.get(reverse("search"), {"q": "五年"}).context["found"].total == 1
    send(office, url("correct", kind, version), reason="記入漏れ", **{added.name: "書庫"})
    assert stored(version) == values | {added.name: "書庫"}
    assert all(words in sheet_html(kind.sheet, version) for words in ("保存年限", "五年", "見本条例", "書庫"))


def test_making_a_field_public_says_how_many_values_go_out(kind, office, client):
    field = custom_field(kind.register)
    page = publish(kind, kind.registered(**{field.name: "見本条例"}))
    kind.draft(**{field.name: "下書きの条例"})
    kind.registered()

    asked = edit_field(office, field, is_public="on")
    assert "値1件が公表されます" in asked.context["form"].errors["is_public"][0]
    assert "見本条例" not in client.get(page).text
    assert office.post(asked.request["PATH_INFO"], served(asked)).status_code == 303

    assert "見本条例" in client.get(page).text
    assert client.get(reverse("public_search"), {"q": "見本条例"}).context["page"].total == 1
    schema = client.get(reverse("public_schema", args=[kind.public])).json()
    assert schema["properties"]["entries"]["items"]["properties"][field.name]["title"] == "根拠法令"
    edit_field(office, field, is_public=[])
    assert client.get(reverse("public_search"), {"q": "見本条例"}).context["page"].total == 0


@pytest.mark.both_engines
def test_lists_and_the_admin_find_each_kind_of_value(kind, office):
    text, single, multiple = three_fields(kind.register)
    first = kind.registered(**{text.name: "見本条例", single.name: "c2", multiple.name: ["c2", "c3"]})
    second = kind.registered(**{text.name: "10", single.name: "c1", multiple.name: ["c1", "c2"]})
    empty = kind.registered()
    admin = browser(person(Role.OFFICE))
    table = f"admin:{first._meta.app_label}_{first._meta.model_name}"

    def query(parameters):
        return office.get(f"{reverse(f'{kind.route}_list')}?{parameters}").context["view"].query

    for parameters, expected in {
        "f.根拠法令.has=条例": [first],
        "f.根拠法令=10": [second],
        "f.保存期間=c1": [second],
        "f.保存期間=5年": [second],
        "f.保存期間=５年": [second],
        "f.廃棄方法=焼却": [first],
        "f.保存期間.empty=1": [empty],
        "f.廃棄方法=c3": [first],
        "f.廃棄方法=c2&sort=廃棄方法": [second, first],
        "sort=保存期間&pick=1": [second, first, empty],
        "q=焼却": [first],
    }.items():
        assert list(query(parameters).result()) == expected, parameters
    assert query("tally=廃棄方法").counts("廃棄方法") == {"c1": 1, "c2": 2, "c3": 1, "": 1}
    assert "選択肢にない値" in query("f.保存期間=7年").errors["保存期間"]
    assert not admin.get(reverse(f"{table}_changelist"), {"q": "見本条例 裁断"}).context["cl"].queryset
    for words in ("見本条例", "焼却", "10年", f"{first.name} 焼却", "見本条例　10年"):
        assert list(admin.get(reverse(f"{table}_changelist"), {"q": words}).context["cl"].queryset) == [first]
    assert "溶解、焼却" in admin.get(reverse(f"{table}_change", args=[first.pk])).text


@pytest.mark.both_engines
def test_the_admin_searches_many_fields_whose_choices_all_contain_the_word(kind):
    choices = [f"区分{number:03}" for number in range(1, 101)]
    single = custom_field(kind.register, "種別", "single", choices)
    fields = [custom_field(kind.register, f"分類{number}", "multiple", choices) for number in range(11)]
    first = kind.registered(**{fields[-1].name: ["c1", "c100"]})
    second = kind.registered(**{single.name: "c11"})
    admin = browser(person(Role.OFFICE))
    url = reverse(f"admin:{first._meta.app_label}_{first._meta.model_name}_changelist")
    for words, expected in [
        ("区分", {first, second}),
        ("区分001", {first}),
        ("区分011", {second}),
        ("区分010", set()),
        ("区分 " * 50, {first, second}),
        ("区分 " * 1000, set()),
    ]:
        assert set(admin.get(url, {"q": words}).context["cl"].queryset) == expected, words[:20]


def test_a_saved_list_outlasts_the_renaming_of_its_field(kind, office):
    _, field, _ = three_fields(kind.register)
    wanted = kind.registered(**{field.name: "c1"})
    kind.registered(**{field.name: "c2"})
    url = reverse(f"{kind.route}_list")
    saved = f"{url}?f.保存期間=c1&sort=-保存期間&columns=保存期間&tally=保存期間"
    for label in ("保存年限", "文書の保存年限"):
        edit_field(office, field, label=label)
        query = office.get(saved).context["view"].query
        assert (list(query.result()), query.errors, query.sorted_by) == ([wanted], {}, label)
    assert label in office.get(f"{saved}&format=json").json()["rows"][0]
    assert "「廃止した列」" in office.get(f"{url}?f.廃止した列.has=1").context["view"].query.errors[""]


def test_ten_fields_cost_a_list_one_query(kind, office):
    versions = [kind.registered() for _ in range(3)]
    labels = [f"項目{letter}" for letter in "ABCDEFGHIJ"]

    def read():
        with CaptureQueriesContext(connection) as queries:
            page = office.get(reverse(f"{kind.route}_list"), {column_selection.NAME: labels}).text
        return page, len(queries)

    read()
    page, without = read()
    assert "独自項目" not in page
    values = {custom_field(kind.register, label).name: "見本の値" for label in labels}
    for version in versions:
        version.store_as(SYSTEM, action="load_demo", custom_values=values)
    page, with_ten = read()
    assert page.count("見本の値") == 30
    assert with_ten <= without + 1


def test_labels_hints_choices_and_values_stay_text(kind, office):
    words = '=1+1<x-y a="b">100%{0}{{ a }}'
    text = custom_field(kind.register, f"{words}甲", hint=words, is_public=True)
    multiple = custom_field(kind.register, f"{words}乙", "multiple", [words], is_public=True)
    values = {text.name: words, multiple.name: ["c1"]}
    version = kind.registered(**values)
    draft = kind.draft(**values)
    listed = reverse(f"{kind.route}_list")
    pages = [
        publish(kind, version), transitions.page_of(version), url("revise", kind, version),
        url("correct", kind, version),
        url("answer", kind, draft), url("submit", kind, draft), f"{listed}?pick=all",
        f"{reverse('search')}?q=100", reverse("master_rows", args=["custom-fields"]),
        reverse("edit_master", args=["custom-fields", multiple.pk]),
    ]  # fmt: skip
    refused = send(office, url("answer", kind, draft), **{text.name: "長" * (MAX_TEXT + 1), multiple.name: "c9"})

    assert refused.status_code == 422
    for markup in [sheet_html(kind.sheet, version), refused.text, *(office.get(page).text for page in pages)]:
        assert "<x-y" not in markup
        assert words in html.fromstring(markup).text_content()
    for table in (f"{listed}?export=csv-utf8&items=all", reverse("public_register_csv", args=[kind.public])):
        rows = csv.reader(office.get(table).getvalue().decode("utf-8-sig").splitlines())
        assert [cell[0] for row in rows for cell in row if words in cell] == ["'"] * 4


def test_the_page_and_the_sheet_mark_an_internal_field(kind, office):
    field = custom_field(kind.register)
    version = kind.registered(**{field.name: "見本条例"})
    row = html.fromstring(office.get(transitions.page_of(version)).text).get_element_by_id(f"cell-{field.name}")
    assert "根拠法令（庁内用）" in "".join(row.text_content().split())
    assert "庁内用" in sheet_html(kind.sheet, version)

    field.store_as(SYSTEM, action="load_demo", is_public=True)
    assert "庁内用" not in office.get(transitions.page_of(version)).text + sheet_html(kind.sheet, version)


def test_a_value_corrected_while_internal_goes_out_corrected(kind, office, client):
    first = custom_field(kind.register)
    second = custom_field(kind.register, "保管場所")
    version = kind.registered(**{first.name: "誤記条例", second.name: "誤記倉庫"})
    page = publish(kind, version)
    for typed in ({"purpose": "別の目的", first.name: "見本条例"}, {second.name: "見本倉庫"}):
        assert send(office, url("correct", kind, version), reason="誤記", **typed).status_code == 303
    for field in (first, second):
        field.store_as(SYSTEM, action="load_demo", is_public=True)

    text = client.get(page).text
    assert "見本条例" in text
    assert "見本倉庫" in text
    assert "誤記倉庫" not in text
