"""A line of an incident's history says what the person did, and no more."""

import pytest
from django.urls import reverse

from common import leaks
from history.writing import SYSTEM
from incidents.models import StatementKind
from incidents.statements.services import draft_statement
from organization.models import Role
from tests.incidents.factories import edited
from tests.incidents.test_desk import TODAY, leak
from tests.organization.factories import person
from tests.records.factories import token
from tests.seeds import seed_layouts
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


def own_lines(office, incident):
    entries = office.open(incident.get_absolute_url() + "?tab=history").response.context["entries"]
    return [entry for entry in entries if entry.actor_name != SYSTEM.acting_as().name]


def test_a_judgement_names_the_article_that_changed():
    incident = leak()
    office = Visitor(person(Role.OFFICE))
    incident = edited(incident, data_items="氏名、住所、病歴", item_change="added")
    form = office.open(reverse("answer_duties", args=[incident.pk]))
    same = {f"reply_{answer.head}": answer.reply for answer in incident.duty_answers.all()}
    office.press(form, form.primary()[0], same | {"reply_rule43-1": "yes"})
    (line,) = own_lines(office, incident)
    told = line.subject + "".join(change.label for change in line.changes)
    assert {head.code for head in leaks.HEADS if head.article in told} == {"rule43-1"}


def test_saving_a_paper_is_one_line():
    seed_layouts(SYSTEM)
    incident = leak()
    paper = draft_statement(
        incident, kind=StatementKind.PROMPT, law="act", paper_day=TODAY, token=token(), actor=SYSTEM
    )
    office = Visitor(person(Role.OFFICE))
    form = office.open(reverse("complete_statement", args=[incident.pk, paper.pk]))
    office.press(form, form.primary()[0], {"text_cause": "宛先の確認を怠った。"})
    labels = [line.action_label for line in own_lines(office, incident)]
    assert ("書類の編集" in labels, [label for label in labels if "再作成" in label or "反映" in label]) == (True, [])
