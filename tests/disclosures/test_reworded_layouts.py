"""An office may say everything in other words. The amounts, days and tasks of its requests stay the same."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse

from disclosures.appeals.services.parties import Person, add_party
from disclosures.decisions.services.documents import Found
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.letters.services.issuance import issue_letter, set_day
from disclosures.models import Appeal, FeeSchedule, LetterKind, PartyRole
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing import layout_parts
from nerima_core.printing.models import SheetLayout
from tests.disclosures.factories import received, reference
from tests.disclosures.letters import LATER, drafted, edited, issued, row, text, ward
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, TITLE, decided, documented, executed, heard, notified
from tests.dispatches.desk import has_left
from tests.home.dashboards import groups
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import person
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
# Placeholders, blanks, and the two remedies that a 教示 must name.
KEPT = re.compile(r"(\{\w+\}|（記入してください）|審査請求|訴え|\n)")
DECOYS = "（令和5年4月1日から令和30年3月31日までは999円）"
OFFER = ("令和6年6月17日", "令和6年9月30日", "9時", "17時", "3", "110")


def reworded(text):
    pieces = KEPT.split(text)
    pieces[::2] = [re.sub(r"\w+", "言換え", piece) for piece in pieces[::2]]
    return "\n".join(line + DECOYS if "{" in line else line for line in "".join(pieces).split("\n"))


def reword_every_layout():
    for layout in SheetLayout.objects.filter(code__startswith="letter-"):
        mapping = layout.as_mapping()
        texts = layout_parts.texts_of(mapping)
        phrases = [path for path in texts if path[-1] in ("lead", "text") or path[1:2] == ("texts",)]
        layout.wording = layout_parts.with_texts(mapping, {path: reworded(texts[path]) for path in phrases})["wording"]
        layout.save_as(SYSTEM, action="edit_reference")


def disclosure(office, wished_method):
    """The notice is drafted on one day and dated four days later, after its first offered day."""
    case = documented(received(values={"wished_method": wished_method}), Found(TITLE, 12))
    outcome = decided(case)
    outcome.store_as(SYSTEM, action="load_demo", is_as_wished=True)
    letter = drafted(again(case), paper_day=ON)
    url = f"{reverse('edit_letter', args=[case.pk, letter.pk])}?then=issue"
    blanks = {f"blank_{number}": value for number, value in enumerate(OFFER, 1)}
    assert office.post(url, boxes(office, url) | blanks).status_code == 303
    letter = edited(letter)
    with pytest.raises(DomainError, match="合わなくなります"):
        set_day(letter, date(2024, 10, 1))
    letter = edited(letter)
    set_day(letter, date(2024, 6, 18))
    letter.save_as(SYSTEM, action="edit_letter")
    issue_letter(letter, lock=letter.lock, particulars=has_left(letter), on=LATER, actor=SYSTEM)
    plan = HandoverPlan(again(case).outcomes.get(), ON)
    return plan.cost, plan.offered_days, plan.until


def day_told_to_a_third_party():
    case = received()
    heard(case)
    outcome = notified(case)
    letter = drafted(again(case), LetterKind.THIRD_PARTY_TOLD, paper_day=ON)
    issued(edited(letter, execute_on=text(letter, "execute_on").replace("6月28日", "7月10日")))
    with pytest.raises(DomainError) as refusal:
        executed(outcome, on=date(2024, 7, 9))
    return format_date(date(2024, 7, 10)) in str(refusal.value)


def day_for_a_rebuttal():
    outcome = notified(documented(received(), Found(TITLE, 12)))
    appeal = row(Appeal, outcome.case, {"claim": "取消しを求める。"}, outcome=outcome, filed_on=ON)
    add_party(appeal, PartyRole.APPELLANT, Person(), SYSTEM, "load_demo")
    letter = drafted(again(outcome.case), LetterKind.DEFENCE, paper_day=ON)
    issued(edited(letter, paper_day=ON + timedelta(7)))
    return appeal.parties.get().reply_by


def results(office, officer):
    found = [
        disclosure(office, "sending"),
        disclosure(office, "copy"),
        day_told_to_a_third_party(),
        day_for_a_rebuttal(),
    ]
    days = (date(2024, 7, 1), date(2024, 9, 1), date(2024, 10, 15))
    tasks = [
        (day, group.code, task.verb, task.day, task.target, task.state)
        for day in days
        for group in groups(officer, day)
        for task in group.rows
    ]
    return found, tasks


def test_reworded_layouts_give_the_same_amounts_days_and_tasks():
    ward()
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付")
    office, officer = signed_in(Role.OFFICE), person(Role.OFFICE)
    with rolled_back():
        usual, tasks = results(office, officer)
    offered = [date(2024, 6, 24), date(2024, 10, 7)]
    assert usual == [(230, offered, date(2024, 7, 18)), (120, offered, offered[1]), True, date(2024, 7, 11)]
    assert tasks
    reword_every_layout()
    assert results(office, officer) == (usual, tasks)
