"""訂正と取消し of a published file: the public reads no word that nobody has published."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.file_register import duties
from registry.file_register.duties import DutyKind
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.publishing import correct_file_entry, remove_file_entry
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_abolition, correct_day, undo_abolition, undo_registration
from registry.filing.procedure.undo_effects import UndoBlocked
from tests.audits.sheet_history.pages import history_of
from tests.file_register.factories import STARTS, changed_file, counted, published, registered_file
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.public.factories import public_policy
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = {"reason": "入力の誤りのため", "actor": SYSTEM}
LATER, TODAY = date(2024, 4, 1), timezone.localdate()


@pytest.fixture
def version(department):
    version = counted(registered_file(department, name="誤字のファイル"), "1,500人")
    published(version)
    return version


def duty(version):
    found = duties.judged(duties.with_facts(version.file.versions.as_of(TODAY), TODAY).get(), day=TODAY)[1]
    return found and found.kind


def said(version):
    return [state.version.name for state in version.file.public_entries.get().states.all()]


def rename(version, name):
    return correct_personal_file(version, values={"name": name}, lock=version.lock, **WHY)


def test_a_corrected_typo_is_published_by_a_recorded_correction(version, layouts, client, sign_in):
    version, url = rename(version, "正しいファイル"), reverse("public_entry", args=["files", version.file.token])
    assert (said(version), duty(version)) == (["誤字のファイル"], DutyKind.CORRECT)
    assert "誤字のファイル" in client.get(url).text
    withdrawn = sign_in(person(Role.OFFICE)).get(reverse("personal_file_list"), {"state": "withdrawn"})
    assert "誤字のファイル" not in withdrawn.text
    with rolled_back():
        rename(version, "誤字のファイル")
        assert duty(version) is None
    correct_file_entry(version.file, on=TODAY, actor=SYSTEM)
    assert (said(version), duty(version)) == (["誤字のファイル", "正しいファイル"], None)
    assert "正しいファイル" in client.get(url).text


def test_a_correction_of_what_is_not_public_brings_no_duty(version):
    correct_personal_file(version, values={"held_from": "令和4年4月"}, lock=version.lock, **WHY)
    assert duty(version) is None


def test_a_published_change_that_is_undone_and_edited_stays_as_published_until_corrected(version):
    change = changed_file(version, LATER, name="変更後")
    correct_file_entry(version.file, on=LATER, actor=SYSTEM)
    undo_registration(change, **WHY)
    draft = transitions.send_back(change, reason="再検討", actor=person(Role.OFFICE))
    edit_personal_file(draft, values={"name": "下書きの名称"}, lock=draft.lock, actor=SYSTEM)
    assert (said(version), duty(version)) == (["誤字のファイル", "変更後"], DutyKind.CORRECT)


def test_a_published_file_is_neither_unregistered_nor_begun_after_its_publication(version):
    with refused(UndoBlocked, "先に消除を記録"):
        undo_registration(version, **WHY)
    with refused(ValidationError, "先に公表日を訂正"):
        correct_day(version, on=LATER, **WHY)


def test_an_undone_abolition_publishes_again_what_was_struck_out_because_of_it(version):
    for removed_on, alone, expected in [
        (LATER, False, None),
        (LATER, True, DutyKind.PUBLISH),
        (STARTS, False, DutyKind.PUBLISH),
    ]:
        with rolled_back((removed_on, alone)):
            abolish_personal_file(version, on=LATER, **WHY)
            remove_file_entry(version.file, on=removed_on, **WHY)
            undo_abolition(version, alone=alone, **WHY)
            assert duty(version) == expected


def test_an_undone_abolition_publishes_again_also_after_its_day_was_corrected(version):
    abolish_personal_file(version, on=LATER, **WHY)
    remove_file_entry(version.file, on=LATER, **WHY)
    correct_abolition(version, on=LATER.replace(year=LATER.year + 1), abolition_reason="終了", **WHY)
    undo_abolition(version, **WHY)
    assert duty(version) is None


@pytest.mark.parametrize("keeps_names", [False, True])
def test_a_removal_takes_mistaken_words_off_the_past_days_too(version, layouts, client, keeps_names):
    public_policy(keeps_names=keeps_names)
    version = rename(version, "正しいファイル")
    remove_file_entry(version.file, on=TODAY, **WHY)
    own = reverse("public_entry", args=["files", version.file.token])
    past = reverse("public_register", args=["files"], query={"as_of": LATER})
    assert "誤字" not in client.get(own).text
    published(version, TODAY)
    for url in (own, past, "/public/"):
        assert "誤字" not in client.get(url).text
    assert "その後に消除" in client.get(past).text
    assert [event.what for event in client.get(own).context["page"].events] == ["公表", "消除", "公表"]


def test_the_duty_after_an_undone_change_counts_from_the_undo(version):
    changed = changed_file(version, LATER, scope="教職員")
    correct_file_entry(version.file, on=LATER, actor=SYSTEM)
    undo_registration(changed, **WHY)
    assert [task.since for task in tasks(person(Role.OFFICE), "file_duties")] == [timezone.localdate()]


def test_the_duty_after_a_corrected_typo_counts_from_the_correction(version):
    rename(version, "正しいファイル")
    assert [task.since for task in tasks(person(Role.OFFICE), "file_duties")] == [timezone.localdate()]


def test_the_history_shows_the_count_and_the_publication_as_they_were_entered(version):
    page = history_of(version, person(Role.OFFICE))
    assert "1,500人" in page.step("本人の数の記入").added
    assert "個人情報ファイル簿" in page.step("掲載").added
