"""監査と研修の検索: found by their words, by those who may see them and by nobody else."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries
from oversight.audits.services.trainings import cancel_training
from tests.audits.factories import eight_items, found, reported, trained
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def hits(text, user=SYSTEM):
    return [(hit.kind, hit.identity) for hit in queries.find(text, actor=user).hits]


def test_an_audit_is_found_by_its_words_by_the_audited_department_and_by_no_other():
    eight_items()
    department = DepartmentFactory(name="住宅課")
    finding = reported(found(department, text="保管庫の施錠の記録がない"), improvement="施錠簿を作った")
    hit = [("audit", finding.audit_id)]
    for words in ("住宅課", "令和6年度", "登録票を確認", "保管庫", "施錠簿", "公開課 主査"):
        assert hits(words) == hit
    assert hits("保管庫", person(Role.CLERK, department)) == hits("保管庫", person(Role.AUDITOR)) == hit
    assert hits("保管庫", person(Role.CLERK)) == hits("保管庫", person(Role.IT)) == []
    page = signed_in(Role.OFFICE).get(f"{reverse('search')}?q=保管庫").content.decode()
    assert finding.audit.get_absolute_url() in page


def test_a_training_is_found_by_everybody_of_the_ward_and_says_when_it_was_cancelled():
    department = DepartmentFactory(name="収納課")
    training = trained(department, title="誤送付を防ぐ研修", content="封入の確認を二人で行う。")
    clerk = signed_in(Role.CLERK)
    for words in ("誤送付", "二人で行う", "収納課"):
        assert hits(words, person(Role.CLERK)) == [("training", training.pk)]
    department.name = "納税課"
    department.save_as(SYSTEM, action="edit_reference")
    assert hits("納税課") == [("training", training.pk)]
    cancel_training(training, reason="行わなかった", actor=SYSTEM)
    assert "取消し" in clerk.get(f"{reverse('search')}?q=誤送付").content.decode()
