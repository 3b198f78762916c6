"""公表の記録: what stood in which public register, with which words, from when to when."""

from datetime import date, timedelta
from itertools import product

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from registry.file_register.models import PublicEntry
from registry.file_register.services.publishing import correct_file_entry, publish_file_entry, remove_file_entry
from registry.file_register.services.renaming import rename_file_section
from tests.file_register.factories import (
    STARTS,
    changed_file,
    counted,
    entry_of_old,
    file_in,
    policy,
    published,
    registered_file,
)
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory
from tests.records.cast import all_but
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
LATER = date(2026, 4, 1)
STEPS = {
    "publish_file_entry": (publish_file_entry, {"register": "act", "on": LATER}),
    "correct_file_entry": (correct_file_entry, {"on": LATER}),
    "remove_file_entry": (remove_file_entry, {"on": LATER, "reason": "1,000人に満たない"}),
}


def ready_for(action, ward):
    """A file on which the office may take `action`."""
    return ward.versions["registered" if action == "publish_file_entry" else "changed since published"].file


def take(action, file, actor):
    service, arguments = STEPS[action]
    return service(file, actor=actor, **arguments)


def build_ward():
    ward = SmallWard(file_in, "draft", "registered", with_layouts=True)
    version = published(registered_file(ward.department)).version
    ward.versions["changed since published"] = changed_file(version, LATER, scope="教職員")
    return ward


_rows, ward = shared(build_ward)


@pytest.mark.parametrize("action", ["publish_file_entry", "correct_file_entry"])
def test_says_no_department_that_is_no_more_on_that_day(action, ward):
    file = ready_for(action, ward)
    (successor,) = reorganize(
        [ward.department], [NewDepartment("支援課", ward.department.parent)], on=LATER, actor=SYSTEM, reason="改正"
    )
    with refused(DomainError, "所管課が組織改正で変わっています") as refusal:
        take(action, file, ward.people["情報公開課"])
    assert "先に「名称を変更」を行ってください" in str(refusal.value)
    newest = file.versions.order_by("-pk").first()
    renamed = rename_file_section(
        newest,
        department=successor,
        on=date(2026, 4, 2),
        section_name="",
        organ_name="",
        reason="改正",
        actor=SYSTEM,
    )
    service, arguments = STEPS[action]
    entry = service(file, actor=SYSTEM, **arguments | {"on": date(2026, 4, 2)})
    assert entry.version == renamed


def test_of_a_day_before_the_reorganisation_is_published_as_it_was(ward):
    version = ward.versions["registered"]
    reorganize(
        [ward.department], [NewDepartment("支援課", ward.department.parent)], on=LATER, actor=SYSTEM, reason="改正"
    )
    assert published(version, on=date(2026, 3, 31)).version == version


def test_is_published_with_the_version_in_force_on_that_day(ward):
    version = ward.versions["registered"]
    entry = take("publish_file_entry", version.file, ward.people["情報公開課"])
    assert (entry.version, entry.register, entry.published_on) == (version, "act", LATER)
    assert entry in PublicEntry.objects.as_of(LATER)
    assert entry not in PublicEntry.objects.as_of(date(2026, 3, 31))


def test_says_from_the_correction_on_what_is_in_force_then(ward):
    file = ready_for("correct_file_entry", ward)
    entry = take("correct_file_entry", file, ward.people["情報公開課"])
    assert (entry.version.scope, entry.corrected_on, entry.published_on) == ("教職員", LATER, STARTS)


def test_ends_on_the_day_of_the_removal(ward):
    entry = take("remove_file_entry", ready_for("remove_file_entry", ward), ward.people["情報公開課"])
    assert entry in PublicEntry.objects.as_of(date(2026, 3, 31))
    assert entry not in PublicEntry.objects.as_of(LATER)
    assert entry.history.latest().history_change_reason == "1,000人に満たない"


def test_clicked_twice_is_published_once_and_never_in_two_registers(ward):
    file, office = ward.versions["registered"].file, ward.people["情報公開課"]
    assert take("publish_file_entry", file, office) == take("publish_file_entry", file, office)
    with refused(ValidationError):
        publish_file_entry(file, register="ordinance", on=LATER, actor=SYSTEM)


def test_a_draft_is_not_published(ward):
    file, office = ward.versions["draft"].file, ward.people["情報公開課"]
    with refused(DomainError, "その日に効力のある登録がありません"):
        take("publish_file_entry", file, office)


def test_needs_an_open_entry(ward):
    for action in ["correct_file_entry", "remove_file_entry"]:
        with rolled_back(action):
            file, office = ward.versions["registered"].file, ward.people["情報公開課"]
            with refused(DomainError, "このファイルは公表されていません"):
                take(action, file, office)


def test_an_entry_that_says_what_is_in_force_has_nothing_to_correct(ward):
    file, office = published(ward.versions["registered"]).file, ward.people["情報公開課"]
    with refused(DomainError, "と同じです"):
        take("correct_file_entry", file, office)


def test_is_not_removed_without_a_reason_or_before_it_was_published(ward):
    file = published(ward.versions["registered"], on=LATER).file
    with refused(ReasonRequired):
        remove_file_entry(file, on=LATER, reason=" ", actor=SYSTEM)
    with refused(ValidationError):
        remove_file_entry(file, on=STARTS, reason="消除", actor=SYSTEM)


def test_is_denied_to_everybody_else(ward):
    for who, action in product(all_but("情報公開課"), STEPS):
        with rolled_back((who, action)), refused(NotPermitted):
            take(action, ready_for(action, ward), ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    for action in STEPS:
        with rolled_back(action):
            file, office = ready_for(action, ward), ward.people["情報公開課"]
            with trail_breaks():
                take(action, file, office)


@pytest.mark.parametrize("action", STEPS)
def test_page_writes_it_down_and_is_closed_to_the_department(action, ward):
    file = ready_for(action, ward)
    url, sent = reverse(action, args=[file.pk]), {"register": "act", "on": "R8.4.1", "reason": "理由"}
    assert ward.client("担当").get(url).status_code == 403
    client = ward.client("情報公開課")
    assert client.post(url, {}).status_code == 422
    assert client.post(url, sent).status_code == 303
    assert file.public_entries.get().history.latest().action == action


def test_page_offers_the_register_that_the_rule_names(ward):
    policy(publishes_small=True)
    client = ward.client("情報公開課")
    for persons, register in [("1,000人", "act"), ("999人", "ordinance"), ("不明", "act")]:
        with rolled_back((persons, register)):
            file = counted(ward.versions["registered"], persons).file
            form = client.get(reverse("publish_file_entry", args=[file.pk])).context["form"]
            assert form["register"].value() == register
            assert ("confirmed" in form.fields, form.initial.get("on")) == (False, timezone.localdate())


@pytest.mark.both_engines
@pytest.mark.parametrize("field", ["removed_on", "corrected_on"])
def test_the_database_refuses_an_end_before_the_beginning_and_two_open_entries(field, ward):
    entry = published(ward.versions["registered"], on=LATER)
    setattr(entry, field, STARTS)
    with pytest.raises(IntegrityError), transaction.atomic():
        entry.save_as(SYSTEM, action="correct_file_entry")
    twin = PublicEntry(file=entry.file, version=entry.version, register="act", published_on=LATER)
    with pytest.raises(IntegrityError), transaction.atomic():
        twin.save_as(SYSTEM, action="publish_file_entry")


def tomorrow():
    return timezone.localdate() + timedelta(days=1)


def test_what_is_written_down_has_happened(ward):
    for action in STEPS:
        with rolled_back(action):
            file = ready_for(action, ward)
            service, arguments = STEPS[action]
            with refused(ValidationError) as refusal:
                service(file, actor=SYSTEM, **arguments | {"on": tomorrow()})
            assert "本日より後の日付です" in refusal.value.message_dict["on"][0]
            assert service(file, actor=SYSTEM, **arguments | {"on": timezone.localdate()})


def test_page_refuses_a_day_ahead_beside_its_field_and_keeps_what_was_typed(ward):
    client = ward.client("情報公開課")
    for action in STEPS:
        with rolled_back(action):
            file = ready_for(action, ward)
            sent = {"register": "act", "on": "R99.11.15", "reason": "押しまちがい"}
            answer = client.post(reverse(action, args=[file.pk]), sent)
            assert answer.status_code == 422
            assert "本日より後の日付です" in answer.context["form"].errors["on"][0]
            assert "R99.11.15" in answer.content.decode()


def assembly_section():
    organ = OrganFactory(name="議会", is_assembly=True)
    return DepartmentFactory(name="議事課", parent=DivisionFactory(name="議会事務局", parent=organ))


@pytest.mark.parametrize(
    ("make", "words"),
    [
        (
            lambda department: registered_file(department, is_withheld=True, withholding_reason="捜査に支障"),
            "掲載しないこととしたファイル",
        ),
        (lambda _: registered_file(assembly_section()), "議会のファイルです"),
        (lambda department: registered_file(department, on=date(2020, 4, 1)), "個人情報ファイル簿の制度の施行前です"),
    ],
)
def test_what_can_never_be_right_is_refused_whatever_is_confirmed(make, words, ward):
    policy(publishes_small=True)
    version = counted(make(ward.department), "5,000人", date(2020, 4, 1))
    day = LATER if version.valid_from == STARTS else date(2023, 3, 31)
    for register in ["act", "ordinance"]:
        with rolled_back(register):
            with refused(DomainError, "その日には掲載できません") as refusal:
                publish_file_entry(
                    version.file, register=register, on=day, confirmed=True, reason="区の判断", actor=SYSTEM
                )
            assert words in str(refusal.value)


@pytest.mark.parametrize(
    ("persons", "values", "small", "register"),
    [
        ("999人", {}, False, "act"),
        ("999人", {}, True, "act"),
        ("1,000人", {}, True, "ordinance"),
        ("5,000人", {"exclusions": ["personnel"]}, False, "act"),
        ("5,000人", {"exclusions": ["personnel"]}, True, "ordinance"),
    ],
)
def test_against_the_rule_somebody_confirms_it_and_says_why(persons, values, small, register, ward):
    policy(publishes_small=small)
    file = counted(registered_file(ward.department, **values), persons).file
    sent = {"register": register, "on": LATER, "actor": SYSTEM}
    with refused(DomainError, "への掲載と異なります"):
        publish_file_entry(file, **sent, reason="区の判断")
    with refused(ReasonRequired):
        publish_file_entry(file, **sent, confirmed=True, reason=" ")
    entry = publish_file_entry(file, **sent, confirmed=True, reason="区の判断")
    assert entry.history.get().history_change_reason == "区の判断"


def test_as_the_rule_says_nothing_is_to_be_confirmed(ward):
    for persons, register in [("1,000人", "act"), ("999人", "ordinance"), ("不明", "act"), ("不明", "ordinance")]:
        with rolled_back((persons, register)):
            policy(publishes_small=True)
            file = counted(ward.versions["registered"], persons).file
            assert publish_file_entry(file, register=register, on=LATER, actor=SYSTEM).register == register


@pytest.mark.parametrize("small", [None, False])
def test_the_register_of_small_files_needs_the_wards_policy(small, ward):
    if small is not None:
        policy(publishes_small=small)
    policy(publishes_small=True, valid_from=date(2026, 4, 2)) if small is None else None
    file = counted(ward.versions["registered"], "999人").file
    with refused(DomainError, "その日に効力のある「1,000人に満たないファイルも公表する」方針がないため") as refusal:
        publish_file_entry(file, register="ordinance", on=LATER, confirmed=True, reason="区の判断", actor=SYSTEM)
    assert "「個人情報ファイルの方針」に、根拠と適用開始日を登録してください" in str(refusal.value)


def test_page_shows_what_the_rule_says_and_asks_for_a_confirmation_with_its_reason(ward):
    file = counted(ward.versions["registered"], "999人").file
    client, url = ward.client("情報公開課"), reverse("publish_file_entry", args=[file.pk])
    page = client.get(url).content.decode()
    assert "掲載は不要" in page
    assert "本人の数が1,000人に満たない" in page
    assert 'name="confirmed"' in page
    sent = {"register": "act", "on": "R8.4.1"}
    answer = client.post(url, sent)
    assert answer.status_code == 422
    assert "確認欄を選択し、理由を入力してください" in answer.content.decode()
    assert client.post(url, sent | {"confirmed": "on", "reason": "区の判断"}).status_code == 303
    assert file.public_entries.get().history.get().history_change_reason == "区の判断"


def test_a_file_that_must_not_be_published_is_not_corrected_but_removed(ward):
    version = ward.versions["registered"]
    published(version)
    changed_file(version, LATER, is_withheld=True, withholding_reason="捜査に支障")
    with refused(DomainError, "その日には掲載できません"):
        correct_file_entry(version.file, on=LATER, actor=SYSTEM)
    assert take("remove_file_entry", version.file, ward.people["情報公開課"]).removed_on == LATER


def test_a_removal_written_for_a_later_day_has_not_happened_and_can_be_written_anew(ward):
    entry = entry_of_old(ward.versions["registered"], removed_on=date(2099, 11, 15))
    with refused(ValidationError):
        publish_file_entry(entry.file, register="act", on=LATER, actor=SYSTEM)
    assert take("remove_file_entry", entry.file, ward.people["情報公開課"]).removed_on == LATER


def test_a_correction_is_offered_for_today(ward, client):
    client.force_login(ward.people["情報公開課"])
    page = client.get(reverse("correct_file_entry", args=[ready_for("correct_file_entry", ward).pk]))
    assert page.context["form"]["on"].initial == timezone.localdate()
