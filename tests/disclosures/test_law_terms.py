"""The terms of the Act, by the rows of the worked cases: each with its own dates, then with others."""

import json
from datetime import date
from io import StringIO

import pytest
from django.core.exceptions import ValidationError
from django.core.management import CommandError, call_command
from django.urls import reverse

from disclosures.deadlines.services.extending import extend_request
from disclosures.deadlines.terms import Correction, Facts, TooLongAfterDisclosure, decision_deadline
from disclosures.kinds import RequestKind
from disclosures.models import Ground, Phrase, ProofKind, TermPolicy
from disclosures.upgrading import after_migrate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import read_fixture
from nerima_core.organization.models import Role
from tests.disclosures.factories import ground, proof_kind, received, reference, terms
from tests.incidents.pages import boxes, signed_in

pytestmark = pytest.mark.django_db

AFTER_DISCLOSURE = {"after_disclosure_days": 90, "after_disclosure_article": "法第90条第3項"}


def told(arguments, kind="disclosure"):
    out = StringIO()
    call_command("request_deadline", "--kind", kind, *arguments.split(), "--format", "json", stdout=out)
    return json.loads(out.getvalue())


def changed(policy, **values):
    """Saved without a check, as an earlier release may have stored it."""
    for name, value in values.items():
        setattr(policy, name, value)
    return policy.save_as(SYSTEM, action="edit_reference")


@pytest.mark.parametrize(
    ("day", "safe", "rolled"), [("2026-11-06", "2026-12-06", "2026-12-07"), ("2027-04-03", "2027-05-03", "2027-05-06")]
)
def test_row_13_the_decision_term_moves_off_a_closed_day_only_where_the_policy_says_so(day, safe, rolled):
    policy = terms()
    assert told(f"--received-on {day}")["day"] == safe
    changed(policy, rolls=True)
    assert told(f"--received-on {day}")["day"] == rolled


@pytest.mark.parametrize(
    ("day", "notice", "late", "due"),
    [
        ("2026-12-01", "2027-01-04", "2027-01-05", "2027-02-01"),
        ("2027-04-03", "2027-05-06", "2027-05-07", "2027-06-02"),
    ],
)
def test_row_14_an_extension_on_the_rolled_day_is_in_time(day, notice, late, due):
    policy = terms()
    with pytest.raises(CommandError, match="までに通知します"):
        told(f"--received-on {day} --extended-on {notice}")
    changed(policy, rolls=True)
    assert told(f"--received-on {day} --extended-on {notice}")["day"] == due
    with pytest.raises(CommandError, match="までに通知します"):
        told(f"--received-on {day} --extended-on {late}")


def test_a_correction_on_the_rolled_day_stops_the_clock_on_that_day():
    facts = Facts(date(2026, 12, 1), [Correction(date(2027, 1, 4), date(2027, 1, 12))])
    assert decision_deadline(terms(rolls=True), facts).day == date(2027, 1, 12)


@pytest.mark.parametrize(("day", "days", "due"), [("2026-10-01", 10, "2026-11-10"), ("2025-01-31", 1, "2025-03-03")])
def test_row_15_an_extension_has_its_own_days(day, days, due):
    on = date.fromisoformat(day)
    given = {"extended_on": on, "extension_reason": "確認のため。", "lock": 0, "on": on, "actor": SYSTEM}
    case = received(on)
    assert (
        extend_request(case, extension_days=days, sends_later=False, **given | {"lock": case.lock}).due_on.isoformat()
        == due
    )
    assert told(f"--received-on {day} --extension-days {days}")["day"] == due


def test_days_that_no_extension_has_are_refused_by_the_command_and_on_the_page():
    case, office = received(), signed_in(Role.OFFICE)
    url = reverse("extend_request", args=[case.pk])
    typed = boxes(office, url) | {"extended_on": "2024-06-10", "extension_reason": "確認のため。"}
    for days in ("0", "31", "十", ""):
        with pytest.raises(CommandError, match="延長する日数"):
            call_command("request_deadline", kind="disclosure", received_on="2024-06-03", extension_days=days)
        assert list(office.post(url, typed | {"extension_days": days}).context["form"].errors) == ["extension_days"]


def test_days_that_cannot_be_are_refused_in_any_company():
    terms()
    for wrong, words in {
        "--extension-days 99 --correction 2026-10-05": "延長する日数",
        "--notified-on 2026-11-05 --disclosed-on 2026-10-05": "通知した日より前",
    }.items():
        with pytest.raises(CommandError, match=words):
            told(f"--received-on 2026-10-01 {wrong}")
    assert told("--received-on 2026-10-01 --extension-days 10 --correction 2026-10-05")["day"] is None


@pytest.mark.parametrize(("notice", "last"), [("2026-11-05", "2026-12-07"), ("2025-11-30", "2026-01-05")])
def test_row_16_the_term_to_apply_always_moves(notice, last):
    terms()
    assert told(f"--received-on 2025-11-01 --notified-on {notice}")["apply_by"] == last


@pytest.mark.parametrize(
    ("disclosed", "last", "late"),
    [(date(2026, 9, 7), date(2026, 12, 7), date(2026, 12, 8)), (date(2025, 2, 2), date(2025, 5, 7), date(2025, 5, 8))],
)
def test_row_17_the_ninety_days_always_move(disclosed, last, late):
    terms()
    terms(RequestKind.CORRECTION, **AFTER_DISCLOSURE)
    given = {"kind": RequestKind.CORRECTION, "values": {"disclosed_on": disclosed}}
    assert received(last, **given).received_on == last
    with pytest.raises(TooLongAfterDisclosure):
        received(late, **given)
    assert told(f"--received-on {last} --disclosed-on {disclosed}", "correction")["request_by"] == str(last)
    assert told(f"--received-on 2025-01-06 --disclosed-on {disclosed}")["request_by"] == str(last)


def test_rows_19_and_20_no_policy_goes_beyond_the_act():
    for days in (
        {"extension_days": 45}, {"days": 45, "objection_days": 3}, {"days": 31, "extension_days": 31},
        {"mass_days": 61, "objection_days": 13, "application_days": 29},
    ):  # fmt: skip
        with pytest.raises(ValidationError) as refusal:
            terms(**{"days": 15} | days)
        assert set(refusal.value.message_dict) == set(days)
    with pytest.raises(ValidationError, match="30日以内"):
        reference(TermPolicy, regime="ordinance", kind="disclosure", days=45, article="条例", basis="条例")
    assert terms(days=15, mass_days=45).extension_days == 30


def test_a_stored_policy_beyond_the_act_migrates_with_a_warning_and_can_be_ended(capsys):
    policy = changed(terms(), days=45)
    after_migrate("default")
    assert "法の範囲を超えています" in capsys.readouterr().err
    assert "法の範囲を超えています" in told("--received-on 2026-10-01")["notes"][0]
    policy.valid_to = date(2027, 1, 1)
    policy.full_clean()


def test_every_deadline_says_that_it_is_the_maximum_until_the_days_are_confirmed():
    case, office = received(), signed_in(Role.OFFICE)

    def said():
        urls = (case.get_absolute_url(), reverse("request_list"), reverse("home"))
        pages = ["法の上限" in office.get(url).content.decode() for url in urls]
        return {*pages, told("--received-on 2026-10-01")["is_statutory_maximum"]}

    assert said() == {True}
    changed(terms(), is_confirmed=True)
    assert said() == {False}


def test_a_database_in_use_gets_the_sourced_grounds_and_proofs_and_keeps_its_own_words():
    card, own = proof_kind(source_note="見本（令第22条）"), proof_kind(name="運転免許証", source_note="窓口の手引")
    duties = ground("100-duties", words="事務の適正な遂行に著しい支障を及ぼすおそれがある利用停止")
    phrase = reference(Phrase, ground=duties, title="支障", text="支障のため。", source_note="見本（法第100条の文言）")
    after_migrate("default")
    for row in (card, own, duties, phrase):
        row.refresh_from_db()
    assert [row.source_note for row in (card, own, phrase)] == ["令第22条第1項第1号", "窓口の手引", "法第100条"]
    assert duties.words == next(
        one["words"] for one in read_fixture("disclosures")["grounds"] if one["code"] == duties.code
    )
    assert Ground.objects.filter(article="法第90条第3項").exists()
    changed(ProofKind.objects.get(name="在留カード"), name="在留カード（両面）")
    written = ProofKind.history.count()
    after_migrate("default")
    assert ProofKind.history.count() == written
