"""帳票の編集: the forms on which a business collects, kept with the version of the registration."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.activities.collecting import FormEntry, edit_collecting_forms
from registry.activities.models import CollectingForm
from registry.activities.services import register_activity
from registry.filing.procedure import transitions
from tests.records.cast import all_but
from tests.registry.factories import activity_draft, activity_in, change_of
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
SHEET = FormEntry("教育相談申込書", "令和4年4月版", "氏名、住所")
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def call(version, actor=SYSTEM, *entries):
    return edit_collecting_forms(version, entries=entries or [SHEET], lock=version.lock, actor=actor)


def url(version):
    return reverse("edit_collecting_forms", args=[version.pk])


def sent(version, *lines):
    data = {"lock": version.lock, "form-TOTAL_FORMS": len(lines), "form-INITIAL_FORMS": "0"}
    return data | {f"form-{at}-{name}": value for at, line in enumerate(lines) for name, value in line.items()}


def test_writes_the_lines_in_their_order_and_counts_the_save(ward):
    draft = ward.versions["draft"]
    version = call(draft, ward.people["担当"], SHEET, FormEntry("面接票"))
    assert [form.line for form in version.forms_in_use] == ["教育相談申込書（令和4年4月版）：氏名、住所", "面接票"]
    assert version.lock == draft.lock + 1


def test_changes_a_line_and_takes_one_out_without_deleting_it(ward):
    version = call(ward.versions["draft"], SYSTEM, SHEET, FormEntry("面接票"))
    first, second = version.forms_in_use
    version = call(version, SYSTEM, FormEntry("申込書", pk=first.pk), FormEntry("面接票", pk=second.pk, remove=True))
    assert [str(form) for form in version.forms_in_use] == ["申込書"]
    second.refresh_from_db()
    assert (second.is_removed, second.name) == (True, "面接票")
    assert second.history.count() == 2


@pytest.mark.both_engines
def test_writes_no_history_for_a_line_that_stays_the_same(ward):
    version = call(ward.versions["draft"])
    (form,) = version.forms_in_use
    call(version, SYSTEM, FormEntry(SHEET.name, SHEET.edition, SHEET.items, pk=form.pk))
    assert form.history.count() == 1


def test_go_with_a_change_while_the_registered_version_keeps_its_own(ward):
    draft = call(ward.versions["draft"])
    version = register_activity(transitions.submit(draft, actor=SYSTEM), on=date(2021, 4, 1), actor=SYSTEM)
    change = change_of(version)
    (copy,) = change.forms_in_use
    call(change, SYSTEM, FormEntry("新しい申込書", pk=copy.pk))
    assert [form.name for form in version.forms_in_use] == ["教育相談申込書"]
    assert [form.name for form in CollectingForm.objects.filter(version=change)] == ["新しい申込書"]


def test_without_a_fit_name_is_refused(ward):
    draft = ward.versions["draft"]
    for entry in [FormEntry(" ", items="氏名"), FormEntry("あ" * 201)]:
        with rolled_back(entry), refused(ValidationError):
            call(draft, SYSTEM, SHEET, entry)


def test_of_another_business_is_refused(ward):
    (foreign,) = call(ward.versions["draft"]).forms_in_use
    draft = activity_draft(ward.department)
    with refused(DomainError, "この業務登録にない帳票が含まれています"):
        call(draft, SYSTEM, FormEntry("申込書", pk=foreign.pk))


def test_of_an_old_copy_is_refused(ward):
    old = ward.versions["draft"]
    call(old)
    with refused(StaleEdit):
        call(old)


def test_is_refused_from_every_other_state(ward):
    for status in ["submitted", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["draft"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    for after in [1, 2]:
        with rolled_back(after), trail_breaks(after=after):
            call(ward.versions["draft"], ward.people["担当"])


def test_page_saves_the_lines_and_shows_them_again_with_room_for_more(ward):
    version, client = ward.versions["draft"], ward.client("担当")
    lines = [{"name": "申込書", "edition": "第2版", "items": "氏名"}, {"name": "", "items": ""}]
    answer = client.post(url(version), sent(version, *lines))
    assert answer["Location"] == reverse("view_activity", args=[version.activity_id])
    assert "申込書（第2版）：氏名" in client.get(answer["Location"]).content.decode()
    names = [line["name"].value() for line in client.get(url(version)).context["lines"]]
    assert names == ["申込書", None, None, None]


def test_page_takes_a_line_out(ward):
    version = call(ward.versions["draft"])
    (form,) = version.forms_in_use
    line = {"pk": form.pk, "name": form.name, "edition": form.edition, "items": form.items, "remove": "on"}
    ward.client("担当").post(url(version), sent(version, line))
    assert not CollectingForm.objects.in_use().exists()


def test_page_refuses_a_line_without_a_name_and_keeps_what_was_typed(ward):
    version = ward.versions["draft"]
    answer = ward.client("担当").post(url(version), sent(version, {"items": "氏名、住所"}))
    assert answer.status_code == 422
    assert answer.context["lines"][0].errors["name"] == ["帳票の名称を入力してください。"]
    assert "氏名、住所" in answer.content.decode()


def test_page_of_an_old_copy_is_refused(ward):
    version = ward.versions["draft"]
    old = sent(version, {"name": "申込書"})
    call(version)
    answer = ward.client("担当").post(url(version), old)
    assert answer.status_code == 422
    assert "別の画面でこの内容が保存されました。" in answer.content.decode()


def test_page_answers_by_the_permission_table(ward):
    version = ward.versions["submitted"]
    assert ward.client("担当").get(url(version)).status_code == 409
    assert ward.client("他課の担当").get(url(version)).status_code == 404
