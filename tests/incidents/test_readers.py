"""What the recipients of an incident's papers read in cases that are not the usual leak."""

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from incidents.models import Incident, StatementKind
from nerima_core.dispatches.services.approvals import return_dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Assignment, Role
from tests.dispatches import desk as approval
from tests.dispatches.desk import read_and_approve
from tests.incidents.factories import answered, confirmed, known
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, RELEASE, record_call, submit
from tests.incidents.test_statements import complete, drafted, edited, issued, page, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory, person
from tests.papers.markers import readable
from tests.wards import shared

pytestmark = pytest.mark.django_db

_rows, people = shared(_people)


def printed(office, kind, law=""):
    paper = drafted(Incident.objects.get(), kind, law, TODAY)
    return readable(office.get(page("view_statement", paper)).context["fragment"])


def test_leaflets_that_never_left_the_school_bring_no_warning_and_come_from_the_board(people):
    office = people[0]
    school = DepartmentFactory(name="見本中学校", parent__name="教育振興部", parent__parent__name="教育委員会")
    harms = dict.fromkeys(("leakage", "loss", "damage"), "no")
    incident = answered(known(department=school, figures="36名分", has_private_note=True, **harms, **CLEAR), TODAY)
    confirmed(incident, summary="リーフレットで、必要のない個人情報を集めました。")
    for kind in (LETTER, RELEASE):
        paper = printed(office, kind)
        assert [words for words in ("不審", "68条", "見本中学校") if words in paper] == []
        assert "外部への漏えいはありません" in paper
        assert "練馬区教育委員会" in paper.partition("問合せ")[0]


def test_a_form_that_went_missing_on_an_unknown_day_is_told_as_that(people):
    office = people[0]
    incident = leak("1名分", "rule43_1", has_special_care=True, leakage="feared", **FACTS)
    submit(office, "edit_incident", incident, occurred_on="不明")
    record_call(office, incident, name="本人の長女", means="visit", persons=1)
    release = printed(office, RELEASE)
    assert "発生日:不明" in release
    assert "漏えいしたおそれ" in release
    assert "長女" not in release + printed(office, StatementKind.COUNCIL_REPORT)
    assert "本人の長女(1名)、訪問" in printed(office, FINAL, "act")


def test_after_a_staff_move_the_successor_hears_of_the_approval_and_of_the_former_contact(people):
    approval.choose()
    desk = approval.office()
    incident = leak(**FACTS)
    contact = f"情報公開課\n担当者　{desk.clerk.name}\nメール　mihon@example.com"
    issued(edited(complete(drafted(incident, StatementKind.PROMPT, "act", TODAY)), contact=contact), TODAY)
    final = complete(drafted(incident, FINAL, "act", TODAY))
    dispatch = approval.submitted(final, desk)
    approval.submitted(complete(drafted(incident, LETTER, day=TODAY)), desk)
    hint = f"担当者（{desk.clerk.name}）は、異動"
    assert hint not in people[0].get(page("issue_statement", final)).text
    Assignment.objects.get(user=desk.clerk).store_as(SYSTEM, action="edit_organization", valid_to=TODAY)
    successor = person(Role.OFFICE, desk.department)
    assert hint in people[1].get(reverse("approve_dispatch", args=[dispatch.pk])).text
    read_and_approve(dispatch, on=TODAY, actor=desk.head)
    for route in ("issue_statement", "copy_statement", "view_statement"):
        assert hint in people[0].get(page(route, final)).text
    assert hint in people[0].get(incident.get_absolute_url(), {"paper": final.pk}).text
    new_contact = texts(drafted(incident, FINAL, "act", TODAY))["contact"]
    assert new_contact == "情報公開課\n担当者　（記入してください）\nメール　（記入してください）"
    return_dispatch(dispatch, reason="担当者の変更", actor=desk.head)
    cancel_incident(incident, reason="誤り", actor=SYSTEM)
    for words in ("決裁されました", "差し戻されました", "決裁依頼を取りやめました"):
        notices = Notice.objects.filter(text__contains=words, user__in=[desk.clerk, successor])
        assert [notice.user for notice in notices] == [successor]
