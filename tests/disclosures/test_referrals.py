"""所管課への照会: a department answers for itself, sees nothing else, and gets its answer back with a reason."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.referring import AlreadyAnswered, answer_referral, remove_referral, return_referral
from disclosures.models import DisclosureRequest, Referral
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.surveys.services.campaigns import DuePassed
from tests.disclosures.factories import PERSON, SUBJECT, ground, received
from tests.disclosures.steps import ON, TITLE, answered, asked, decided, name_withheld
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

DUE = ON + timedelta(days=7)


def returned(referral, reason="別の年度の票もさがしてください。", **given):
    return return_referral(referral, reason=reason, **{"due_on": DUE, "on": ON, "actor": SYSTEM} | given)


_case, case = shared(received)


def test_each_department_is_asked_and_told_by_the_number_alone(case):
    departments = [DepartmentFactory(name=name) for name in ("健康推進課", "収納課")]
    clerks = [person(Role.CLERK, department) for department in departments]
    first, second = asked(case, *departments, question="氏名は見本花子さんです。")
    assert [row.opened("question") for row in (first, second)] == ["氏名は見本花子さんです。"] * 2
    notices = list(Notice.objects.order_by("pk"))
    assert [notice.user for notice in notices] == clerks
    assert all("令和6年度第1号" in notice.text and "花子" not in notice.text for notice in notices)


def test_the_pages_say_when_nobody_can_answer_and_what_to_do_instead(case, client):
    (referral,) = asked(case)
    client.force_login(person(Role.OFFICE))
    removal = reverse("remove_referral", args=[referral.pk])

    def pages():
        return [client.get(row.get_absolute_url()).text for row in (case, referral)]

    assert all("健康推進課には、回答できる利用者がいません" in page and removal in page for page in pages())
    person(Role.HEAD, referral.department)
    assert not any("回答できる利用者がいません" in page for page in pages())


def test_two_clicks_ask_once_and_a_second_question_to_the_same_department_is_refused(case):
    department = DepartmentFactory()
    asked(case, department)
    asked(case, department)
    assert case.referrals.count() == 1
    with pytest.raises(ValidationError, match="照会済み"):
        asked(case, department, question="別の問い")


@pytest.mark.parametrize(
    ("given", "refusal"), [({"due_on": ON - timedelta(days=1)}, DuePassed), ({"actor": "clerk"}, NotPermitted)]
)
def test_a_day_that_is_over_and_somebody_else_are_refused(given, refusal, case):
    department = DepartmentFactory()
    if "actor" in given:
        given = {"actor": person(Role.CLERK, department)}
    with pytest.raises(refusal):
        asked(case, department, **given)
    assert not case.referrals.exists()


def test_a_department_answers_with_documents_and_what_to_withhold_and_the_office_is_told(case):
    office = person(Role.OFFICE)
    (referral,) = asked(case)
    clerk = person(Role.CLERK, referral.department)
    answered(referral, Found(TITLE, 3, [name_withheld()]), opinion="開示してよい。", actor=clerk)
    document = case.documents.get()
    assert (document.opened("title"), document.pages, document.referral) == (TITLE, 3, referral)
    withheld = case.withholdings.get()
    assert (withheld.opened("part"), withheld.ground) == ("相談に同席した人の氏名", ground())
    notice = Notice.objects.get(user=office)
    assert (notice.url, TITLE in notice.text) == (case.get_absolute_url(), False)


def test_no_department_answers_for_another_or_sees_its_answer(case):
    first, second = asked(case, DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課"))
    clerk = person(Role.CLERK, second.department)
    with pytest.raises(NotPermitted):
        answered(first, actor=clerk)
    assert list(rules.permitted(Referral.objects.all(), clerk, "view_referral")) == [second]
    stranger = person(Role.CLERK, DepartmentFactory(name="別の課"))
    for model in (Referral, DisclosureRequest):
        assert not rules.permitted(model.objects.all(), stranger, f"view_{model._meta.model_name}").exists()


@pytest.mark.parametrize(
    ("is_held", "found", "words"), [(False, [Found(TITLE)], "保有していないとき"), (True, [], "1件以上")]
)
def test_an_answer_that_contradicts_itself_is_refused_and_nothing_is_kept(is_held, found, words, case):
    (referral,) = asked(case)
    with pytest.raises(ValidationError, match=words):
        answer_referral(referral, is_held=is_held, found=found, opinion="", lock=0, on=ON, actor=SYSTEM)
    referral.refresh_from_db()
    assert (referral.answered_on, referral.lock, referral.case.documents.count()) == (None, 0, 0)


def test_a_ground_that_the_ward_does_not_have_is_refused_and_nothing_is_kept(case):
    (referral,) = asked(case)
    ground()
    police = ground("78-1-5", article="法第78条第1項第5号", valid_to=ON - timedelta(days=300))
    for held, refusal in ((Held("氏名", "理由", police), DomainError), (Held("氏名", "理由"), ValidationError)):
        with pytest.raises(refusal):
            answered(referral, Found(TITLE, 1, [held]))
    assert not referral.case.documents.exists()


def test_an_answer_changes_only_after_the_office_has_given_it_back(case):
    (referral,) = asked(case)
    clerk = person(Role.CLERK, referral.department)
    with pytest.raises(DomainError, match="未回答です"):
        returned(referral)
    referral = answered(referral, actor=clerk)
    with pytest.raises(AlreadyAnswered):
        answered(referral, actor=clerk)
    referral = returned(referral)
    assert (referral.answered_on, referral.opened("return_reason")) == (None, "別の年度の票もさがしてください。")
    with pytest.raises(StaleEdit):
        answered(referral, lock=0, actor=clerk)
    more = Found("健康相談票（令和4年）", 2)
    answered(referral, Found(TITLE, 4), more, actor=clerk)
    documents = referral.case.documents.standing()
    assert [(row.opened("title"), row.pages) for row in documents] == [(TITLE, 4), ("健康相談票（令和4年）", 2)]
    assert referral.case.documents.count() == 2


@pytest.mark.parametrize(
    ("given", "refusal"),
    [({"reason": " "}, ValidationError), ({"due_on": ON - timedelta(days=1)}, DuePassed)],
)
def test_an_answer_goes_back_with_a_reason_and_time(given, refusal, case):
    (referral,) = asked(case)
    answered(referral)
    with pytest.raises(refusal):
        returned(referral, **given)
    referral.refresh_from_db()
    assert referral.answered_on == ON


def test_a_referral_is_taken_back_with_a_reason_and_the_department_sees_no_more_of_it(case):
    (referral,) = asked(case)
    clerk = person(Role.CLERK, referral.department)
    with pytest.raises(ReasonRequired):
        remove_referral(referral, reason=" ", on=ON, actor=SYSTEM)
    remove_referral(referral, reason="課の選びまちがい", on=ON, actor=SYSTEM)
    assert not rules.permitted(DisclosureRequest.objects.all(), clerk, "view_disclosurerequest").exists()
    assert "取り消されました" in Notice.objects.get(user=clerk).text
    assert asked(case, referral.department)  # and may be asked anew


def test_what_has_been_decided_upon_is_not_taken_from_under_the_decision(case):
    (referral,) = asked(case)
    answered(referral, Found(TITLE), Found("もう一つの票"))
    decided(case, documents=[case.documents.first()])
    for step in (returned, lambda row: remove_referral(row, reason="誤り", on=ON, actor=SYSTEM)):
        with pytest.raises(DomainError, match="この課の文書は決定済み"):
            step(referral)


def test_a_returned_answer_does_not_change_a_document_that_was_decided_meanwhile(case):
    (referral,) = asked(case)
    first = Found(TITLE, 1, [name_withheld()])
    referral = returned(answered(referral, first, Found("もう一つの票")))
    decided(case, "dismissed", documents=[case.documents.first()], reason="対象外のため")
    for found in (Found(TITLE, 1), Found("もう一つの票")):
        with refused(ValidationError, match="元の内容のまま"):
            answered(referral, found)
    assert answered(referral, first, Found("別の票")).answered_on == ON


def test_the_trail_of_an_answer_names_nobody_and_no_document(case):
    (referral,) = asked(case, question=PERSON["name"])
    answered(referral, Found(TITLE, 1, [name_withheld()]))
    written = [str(vars(row)) for model in (Referral, type(referral.documents.get())) for row in model.history.all()]
    assert written
    assert not [text for text in (PERSON["name"], SUBJECT, TITLE) if any(text in row for row in written)]
