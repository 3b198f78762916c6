"""所管課の名称を改める: after a reorganisation the published words are wrong at once, and one step mends them."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import reassignment
from nerima_core.organization.models import Assignment, Role
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from registry.file_register import duties
from registry.file_register.duties import DutyKind
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.publishing import correct_file_entry
from registry.file_register.services.renaming import rename_file_section
from registry.file_register.services.steps import revise_personal_file
from tests.file_register.factories import change_of, changed_file, counted, file_in, published, registered_file
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.records.cast import all_but
from tests.registry.factories import registered_activity
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
ON = date(2026, 4, 1)
REASON = "令和8年4月1日の組織改正のため"
_rows, ward = shared(lambda: SmallWard(file_in, "registered", with_layouts=True))


@pytest.fixture
def after(ward):
    """The department that does the work of the ward's from the day of the change."""

    def change(name="支援課"):
        before = [ward.department]
        return reorganize(before, [NewDepartment(name, DivisionFactory())], on=ON, actor=SYSTEM, reason=REASON)[0]

    return change


def call(version, department, actor=SYSTEM, on=ON, reason=REASON):
    return rename_file_section(
        version,
        department=department,
        on=on,
        section_name=department.full_name,
        organ_name="練馬区長",
        reason=reason,
        actor=actor,
    )


def duty(version, day):
    rows = duties.with_facts(PersonalFileVersion.objects.as_of(day).filter(file=version.file), day)
    found = duties.judged(rows.get(), day=day)[1]
    assert rows.filter(duties.open_duty(day)).exists() == (found is not None)
    return found


def test_is_the_duty_of_a_published_file_from_the_day_of_the_change_until_the_entry_is_corrected(after, ward):
    version = counted(ward.versions["registered"], "1,000人")
    published(version)
    successor = after()
    assert duty(version, date(2026, 3, 31)) is None
    found = duty(version, ON)
    assert (found.kind, found.kind.label, found.citation) == (DutyKind.RENAME, "名称の変更", "令第21条第3項")
    assert "直ちに" in found.words
    call(version, successor)
    assert duty(version, ON).kind == DutyKind.CORRECT
    correct_file_entry(version.file, on=ON, actor=SYSTEM)
    assert duty(version, ON) is None


@pytest.mark.parametrize("persons", ["10人", "1,000人"])
def test_is_asked_of_a_file_that_is_not_published_before_it_is_published(persons, after, ward):
    version = counted(ward.versions["registered"], persons)
    successor = after()
    found = duty(version, ON)
    assert (found.kind, found.citation) == (DutyKind.RENAME, "")
    assert found.words.endswith("名称を改めてください。")
    assert "直ちに" not in found.words
    call(version, successor)
    renamed = duty(version, ON)
    assert (renamed.kind if renamed else None) == (None if persons == "10人" else DutyKind.PUBLISH)


def test_comes_before_the_correction_of_another_change(after, ward):
    version = counted(ward.versions["registered"], "1,000人")
    published(version)
    changed_file(version, date(2026, 3, 1), scope="教職員")
    after()
    assert duty(version, date(2026, 3, 31)).kind == DutyKind.CORRECT
    assert duty(version, ON).kind == DutyKind.RENAME


def test_is_asked_on_the_days_before_the_law_and_of_the_assembly_too():
    organ = OrganFactory(name="議会", is_assembly=True)
    section = DepartmentFactory(name="事務局", parent=DivisionFactory(name="部", parent=organ))
    version = counted(registered_file(section, on=date(2020, 4, 1)), "1,000人")
    for on in (date(2021, 4, 1), ON):
        new = NewDepartment(f"事務局{on.year}", section.parent)
        (successor,) = reorganize([section], [new], on=on, actor=SYSTEM, reason=REASON)
        assert duty(version, on).kind == DutyKind.RENAME
        version = call(version, successor, on=on)
        assert duty(version, on) is None
        section = successor


def test_waits_on_the_first_page_and_in_the_list_of_whoever_may_do_it(after, sign_in, ward):
    version = counted(ward.versions["registered"], "10人")
    clerk = person(Role.CLERK, after())
    home = sign_in(clerk).get(reverse("home")).content.decode()
    assert version.name in home
    assert "所管課が組織改正で変わったため、名称を改めてください。" in home
    page = sign_in(clerk).get(reverse("view_personalfile", args=[version.file_id])).content.decode()
    assert reverse("rename_file_section", args=[version.pk]) in page
    listed = ward.client("情報公開課").get(reverse("personal_file_list"), {"duty": "1"})
    assert "要対応：名称の変更" in listed.content.decode()


def test_registers_the_file_under_the_new_names_and_leaves_the_rest_as_it_is(after, ward):
    business = registered_activity(ward.department).activity
    version = registered_file(ward.department, activities=[business])
    successor = after()
    renamed = call(version, successor, ward.people["情報公開課"])
    version.refresh_from_db()
    assert (version.valid_to, renamed.valid_from, renamed.replaces) == (ON, ON, version)
    assert (renamed.department, renamed.section_name) == (successor, successor.full_name)
    assert (renamed.name, renamed.scope, renamed.activities) == (version.name, version.scope, [business])
    assert version.section_name == "教育振興部学校教育支援センター"  # as it was printed
    assert renamed.history.latest().history_change_reason == REASON


def test_a_change_after_it_starts_under_the_successor_and_its_name(after, ward):
    version = ward.versions["registered"]
    successor = after()
    draft = revise_personal_file(version, reason="内容の変更", actor=person(Role.CLERK, successor))
    assert (draft.department, draft.section_name) == (successor, successor.full_name)


def test_needs_a_reason(after, ward):
    version, successor = ward.versions["registered"], after()
    with refused(ReasonRequired):
        call(version, successor, reason=" ")


def test_takes_no_department_but_one_that_took_over_by_that_day(after, ward):
    version, other = ward.versions["registered"], DepartmentFactory(name="ほかの課")
    successor = after()
    for wrong, day in [(other, ON), (ward.department, ON), (successor, date(2026, 3, 31))]:
        with refused(DomainError, "このファイルの所管課を引き継いでいる組織ではありません"):
            call(version, wrong, on=day)


def test_waits_for_a_change_under_way_and_for_the_newest_version(after, ward):
    first, version = ward.versions["registered"], registered_file(ward.department)
    change_of(version)
    successor = after()
    with refused(DomainError, "手続中の変更があります"):
        call(version, successor)
    call(first, successor)
    with refused(DomainError, "既に変更されています"):
        call(first, successor, on=date(2026, 4, 2))


def test_is_refused_from_every_other_state(after, ward):
    versions = [file_in(status, ward.department) for status in ("draft", "submitted", "withdrawn")]
    successor = after()
    for version in versions:
        with rolled_back(version.status), refused(NotPermitted):
            call(version, successor, ward.people["情報公開課"])


def test_is_taken_by_the_department_that_took_over(after, ward):
    version, successor = ward.versions["registered"], after()
    for role in [Role.CLERK, Role.HEAD]:
        with rolled_back(role):
            assert call(version, successor, person(role, successor)).department == successor


@pytest.fixture
def halves(ward):
    """The two departments into which the ward's was split."""
    new = [NewDepartment(name, ward.department.parent) for name in ("第一課", "第二課")]
    key = reassignment.key_of(Assignment, "department")
    choices = {f"{key}:{charge.pk}": 0 for charge in Assignment.objects.filter(department=ward.department)}
    return reorganize([ward.department], new, on=ON, actor=SYSTEM, reason=REASON, choices=choices)


def names(version, department, section_name="", organ_name=""):
    return rename_file_section(
        version,
        department=department,
        on=ON,
        section_name=section_name,
        organ_name=organ_name,
        reason=REASON,
        actor=SYSTEM,
    )


def test_refuses_the_full_name_of_another_department_at_its_field(halves, ward):
    version, (one, other) = ward.versions["registered"], halves
    for typed in ["{0}", "　{0}"]:
        with rolled_back(typed):
            for wrong in (one.full_name, one.full_name.replace(" ", ""), ward.department.full_name):
                with refused(ValidationError) as refusal:
                    names(version, other, typed.format(wrong))
                assert refusal.value.message_dict == {"section_name": ["選択した所管課の名称と異なります。"]}


def test_takes_the_departments_own_name_however_it_is_spaced_and_where_nothing_is_typed(halves, ward):
    one, other = halves
    spaced = names(ward.versions["registered"], one, one.full_name.replace(" ", ""))
    empty = names(registered_file(ward.department), other)
    assert (spaced.section_name, empty.section_name) == (one.full_name.replace(" ", ""), other.full_name)
    assert empty.organ_name == organ_name(other)


def test_page_after_a_split_lets_choose_and_fills_nothing_in(halves, ward):
    version, (one, other) = ward.versions["registered"], halves
    client, url = ward.client("情報公開課"), reverse("rename_file_section", args=[version.pk])
    form = client.get(url).context["form"]
    assert not {"department", "section_name", "organ_name"} & set(form.initial)
    assert "所管課を選択してください" in str(form["department"])
    sent = {"department": other.pk, "on": "R8.4.1", "section_name": one.full_name, "reason": REASON}
    answer = client.post(url, sent)
    assert answer.status_code == 422
    assert answer.context["form"].errors == {"section_name": ["選択した所管課の名称と異なります。"]}
    assert client.post(url, sent | {"section_name": ""}).status_code == 303
    assert version.file.versions.get(valid_from=ON).section_name == other.full_name


def test_is_denied_to_everybody_else(after, ward):
    successor = after()
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["registered"], successor, ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(after, ward):
    version, successor = ward.versions["registered"], after()
    for writes in [1, 2]:
        with rolled_back(writes), trail_breaks(after=writes):
            call(version, successor)


def test_page_offers_the_successor_its_names_and_the_day_and_takes_the_step(after, ward):
    version, successor = ward.versions["registered"], after()
    client, url = ward.client("情報公開課"), reverse("rename_file_section", args=[version.pk])
    assert url in client.get(reverse("view_personalfile", args=[version.file_id])).content.decode()
    form = client.get(url).context["form"]
    assert (form.initial["department"], form.initial["on"]) == (successor.pk, ON)
    assert form.initial["section_name"] == successor.full_name
    sent = {"department": successor.pk, "on": "R8.4.1", "organ_name": "練馬区長", "section_name": "支援課"}
    assert client.post(url, sent).status_code == 422
    assert client.post(url, sent | {"reason": REASON}).status_code == 303
    assert version.file.versions.get(valid_from=ON).section_name == "支援課"


def test_page_of_a_file_offers_nothing_while_its_department_exists(ward):
    version = ward.versions["registered"]
    page = ward.client("情報公開課").get(reverse("view_personalfile", args=[version.file_id]))
    assert reverse("rename_file_section", args=[version.pk]) not in page.content.decode()
