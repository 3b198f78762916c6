"""期限の方針: a row for each kind and period, never two at once, and none is guessed."""

from datetime import date
from io import StringIO

import pytest
from django.core.exceptions import ValidationError
from django.core.management import CommandError, call_command
from django.db import IntegrityError, transaction
from django.urls import reverse

from disclosures.deadlines.services.extending import extend_request
from disclosures.kinds import RequestKind
from disclosures.models import TermPolicy
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.edit_effects import Unconfirmed
from nerima_core.organization.models import Role
from tests.disclosures.factories import received, terms
from tests.disclosures.standing import again
from tests.incidents.pages import signed_in
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

ACT = date(2023, 4, 1)


def policy(**changed):
    given = {"regime": "act", "kind": "disclosure", "days": 30, "article": "法第83条第1項", "basis": "法"} | changed
    row = TermPolicy(**given)
    row.full_clean()
    return row.save_as(SYSTEM, action="edit_reference")


def test_the_policy_is_that_of_the_day_of_receipt():
    old = policy(regime="ordinance", days=15, valid_to=ACT)
    new = policy(valid_from=ACT)
    found = [TermPolicy.objects.of(RequestKind.DISCLOSURE, day) for day in (date(2023, 3, 31), ACT)]
    assert found == [old, new]


def test_where_nothing_says_how_many_days_there_are_nobody_guesses():
    policy(valid_from=ACT)
    for kind, day in ((RequestKind.DISCLOSURE, date(2023, 3, 31)), (RequestKind.CORRECTION, ACT)):
        with pytest.raises(DomainError, match="期限の方針がありません"):
            TermPolicy.objects.of(kind, day)


def test_what_does_not_fit_is_refused_beside_its_box():
    policy(regime="ordinance", days=15, valid_to=ACT)
    cases = [
        ({"kind": "deletion"}, "kind", "この請求はありません"),
        ({"regime": "ordinance", "kind": "suspension"}, "kind", "この請求はありません"),
        ({"days": 0}, "days", "1以上"),
        ({"extension_days": 30}, "extension_article", "根拠"),
        ({"mass_days": 60}, "mass_article", "根拠"),
        ({"extension_days": 0, "extension_article": "法第83条第2項"}, "extension_days", "1以上"),
        ({"valid_from": date(2023, 3, 1)}, "valid_from", "重なっています"),
        ({"valid_from": ACT, "valid_to": ACT}, "__all__", "より後の日"),
    ]
    for changed, field, words in cases:
        with rolled_back(changed):
            with pytest.raises(ValidationError) as refusal:
                policy(**{"valid_from": ACT} | changed)
            assert words in "".join(refusal.value.message_dict[field])
            assert TermPolicy.objects.count() == 1


@pytest.mark.both_engines
def test_the_database_refuses_two_policies_of_one_start_and_a_period_without_a_day():
    policy(valid_from=ACT)
    wrong = [
        {"valid_from": ACT, "days": 30},
        {"valid_from": date(2030, 1, 1), "valid_to": date(2030, 1, 1), "days": 30},
        {"valid_from": date(2031, 1, 1), "days": 0},
    ]
    for given in wrong:
        row = TermPolicy(regime="act", kind="disclosure", article="法", basis="法", **given)
        with pytest.raises((IntegrityError, ValidationError)), transaction.atomic():
            row.save_as(SYSTEM, action="edit_reference")


def test_the_office_reads_them_in_the_admin_and_a_change_keeps_what_was():
    row = policy(valid_from=ACT)
    row.extension_days, row.extension_article = 30, "法第83条第2項"
    row.full_clean()
    row.save_as(SYSTEM, action="edit_reference")
    assert [one.extension_days for one in row.history.order_by("history_id")] == [None, 30]
    admin = signed_in(Role.ADMIN)
    assert "開示請求" in admin.get(reverse("admin:disclosures_termpolicy_changelist")).content.decode()


def told(*arguments):
    out = StringIO()
    call_command("request_deadline", *arguments, stdout=out)
    return out.getvalue()


def test_a_wrong_call_is_told_in_words():
    policy(valid_from=ACT)
    cases = [
        (["--kind", "disclosure", "--received-on", "令和6年6月"], "年月日で指定"),
        (["--kind", "disclosure", "--received-on", "2024-02-30"], "2月30日"),
        (["--kind", "correction", "--received-on", "2024-06-03"], "期限の方針がありません"),
        (["--kind", "disclosure", "--received-on", "2024-06-03", "--extended-on", "2024-07-01"], "延長の定め"),
        (
            ["--kind", "disclosure", "--received-on", "2024-06-03", "--correction", "R6.6.4", "R6.6.5", "R6.6.6"],
            "2つまで",
        ),
    ]
    for arguments, words in cases:
        with rolled_back(arguments):
            with pytest.raises(CommandError, match=words) as refusal:
                told(*arguments)
            assert refusal.value.returncode == 2


def test_a_policy_that_is_put_right_moves_the_ends_of_its_requests_and_breaks_none():
    row, admin = terms(), signed_in(Role.ADMIN)
    case, day = received(), date(2024, 6, 21)
    extend_request(
        case,
        extended_on=day,
        extension_reason="多いため",
        lock=case.lock,
        extension_days=30,
        sends_later=False,
        on=day,
        actor=SYSTEM,
    )
    address = reverse("admin:disclosures_termpolicy_change", args=[row.pk])
    shown = admin.get(address).context["adminform"].form.initial
    typed = {name: "" if value is None else value for name, value in shown.items()}
    assert admin.post(address, typed | {"days": 20}).status_code == 200  # without a reason
    typed |= {"change_reason": "日数の誤り", "confirmed": Unconfirmed(["開示等請求1件"]).key}
    assert admin.post(address, typed | {"days": 20}).status_code == 302
    assert row.history.latest().history_change_reason == "日数の誤り"
    assert again(case).due_on == date(2024, 7, 23)
    refused = admin.post(address, typed | {"extension_days": "", "extension_article": ""})
    assert f"{case.number}の期限を計算できなくなります" in refused.content.decode()
    assert TermPolicy.objects.get().days == 20
