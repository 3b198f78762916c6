"""The step for the redacted copy comes before the letter that counts its sheets, and follows the decision in force."""

import pytest
from django.urls import reverse

from disclosures.appeals.current_decision import parts_before
from disclosures.appeals.services.course import file_appeal, rule_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.cases.steps import steps_of
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import OutcomeKind, Ruling
from disclosures.redaction.copies import FitCopy
from disclosures.redaction.services.copies import approve_copy
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures import letters
from tests.disclosures.redaction.records import a_document, browser, draft, finished, fresh, submitted, with_original
from tests.disclosures.steps import ON, decided, executed, notified
from tests.disclosures.test_law_requests import won
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
BY = {"on": letters.LATER, "actor": SYSTEM}
DIFFERENCE = "文書1の枚数（9枚）が、添付された原本（3ページ）と異なります。"


def _case():
    letters.ward()
    return a_document(), person(Role.OFFICE)


_rows, case = shared(_case)


def steps(document):
    return steps_of(fresh(document).case, RULES, letters.LATER)


def test_the_copy_leads_before_the_decision_and_a_differing_count_is_pointed_out_until_it_is_made(case):
    document, officer = case

    def letter_warnings():
        with rolled_back():
            letter = letters.drafted(decided(fresh(document).case, kind=OutcomeKind.PARTIAL).case)
            return "".join(warnings_of(letter, decrypt_letter(letter)))

    with_original(document, officer)
    found = steps(document)
    copy = current_step(found)
    decision = found[found.index(copy) + 1]
    assert (copy.title, decision.title, decision.button.label) == ("写しの作成", "決定", "決定を入力")
    assert (DIFFERENCE in copy.note, DIFFERENCE in letter_warnings()) == (True, True)
    office = browser(officer)
    (listed,) = [step for step in office.get(document.case.get_absolute_url()).context["steps"] if step.title == "決定"]
    assert 'name="kind"' in current_step(office.get(listed.button.url).context["steps"]).body
    finished(document)
    submitted(document, officer)
    assert (current_step(steps(document)).title, "と異なります" in letter_warnings()) == ("決定", False)


@pytest.mark.parametrize("was_redacted_here", [False, True])
def test_nothing_offers_to_black_out_what_an_appeal_has_won(case, was_redacted_here):
    document, officer = case
    if was_redacted_here:
        finished(with_original(document, officer))
    outcome = notified(fresh(document).case, kind=OutcomeKind.PARTIAL)
    appeal = file_appeal(outcome, filed_on=ON, claim="", **BY)
    appeal = rule_appeal(appeal, ruled_on=ON, ruling=Ruling.UPHELD, reason="全部を開示する。", **BY)
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=ON, notified_on=ON, **BY)
    found = steps(document)
    assert any("開示の実施" in step.title and step.is_open for step in found)
    assert [step for step in found if "墨塗り" in repr(step)] == []
    form = browser(officer).get(reverse("execute_disclosure", args=[outcome.case_id, outcome.pk])).context["form"]
    assert (form.drafts, form.withheld_parts) == ([], [])


def test_after_a_ruling_the_copy_waits_for_the_draft_decision_and_then_leads_its_notice(case):
    document, officer = case
    finished(with_original(document, officer))
    first = submitted(document, officer)
    approve_copy(document, digest=first.digest, reasons=len(draft(document).findings), actor=person(Role.OFFICE))
    outcome = notified(fresh(document).case, kind=OutcomeKind.PARTIAL)
    executed(outcome, FitCopy(first.digest), paid_on=ON)
    appeal = won(outcome, Ruling.PARTLY_UPHELD)
    office, url = browser(officer), outcome.case.get_absolute_url()
    assert "写しを作成しないでください" in office.get(url).text
    parts = [part._replace(part=f"{part.part}の一部") for part in parts_before(appeal)]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=None, withheld=parts, **BY)
    assert "写しを作成しないでください" not in office.get(url).text
    found = steps(document)
    (copy,) = [step for step in found if step.title == "写しの作成"]
    assert (copy, found[found.index(copy) + 1].title) == (current_step(found), "裁決に基づく決定の通知")
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=letters.LATER, withheld=parts, **BY)
    assert f"{format_date(letters.LATER)} 裁決に基づく決定：" in " ".join(
        office.get(url, {"tab": "course"}).text.split()
    )
