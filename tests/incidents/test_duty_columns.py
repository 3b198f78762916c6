"""The incident list's columns on the report to the Commission and the notice to the persons concerned."""

from datetime import date

import pytest
from django.urls import reverse

from incidents.duties.services.duties import answer_duties
from incidents.duties.standing import duties_of
from incidents.models import DutyReply, StatementKind
from nerima_core.common.breach_rules import Law
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import answered, edited, known, sent
from tests.incidents.pages import signed_in
from tests.incidents.test_laws_by_body import assembly, clinic

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
DAY = date(2024, 5, 13)


def test_the_list_tells_what_was_owed_and_what_was_sent():
    known(title="未判定")
    known("R2.5.11", title="古い")
    answered(known(title="不要"), DAY)
    answered(known(title="番号", has_my_number=True), DAY)
    answered(known(title="必要"), DAY, rule43_4="yes")
    sent(answered(known(title="済"), DAY, rule43_4="yes"), StatementKind.PROMPT, DAY, "act")
    columns = ["委員会への報告", "本人への通知"]
    rows = signed_in(Role.OFFICE).get(reverse("incident_list"), {"columns": columns, "format": "json"}).json()["rows"]
    assert {title: states for title, *states in map(dict.values, rows)} == {
        "未判定": ["未確認", "未確認"],
        "古い": ["施行前", "施行前"],
        "不要": ["報告不要", "通知義務なし"],
        "番号": ["報告が必要（未報告）", "通知義務なし"],
        "必要": ["報告が必要（未報告）", "通知が必要（未通知）"],
        "済": ["報告済", "通知が必要（未通知）"],
    }


def test_no_report_is_needed_only_once_every_criterion_of_the_incidents_own_laws_is_denied():
    incident = known(title="一部")
    incident = edited(incident, "2名分", departments=f"{incident.department.name}、{clinic().name}")
    heads = [question.head for question in duties_of(incident, DAY).questions]
    assert {head.law for head in heads} == set(Law)
    denied = {head.code: (DutyReply.NO, "確かめたため") for head in heads if head.law != Law.MEDICAL}
    answer_duties(incident, answers=denied, lock=incident.lock, on=DAY, actor=SYSTEM)
    answered(known(title="議会", department=assembly()), DAY)
    query = {"columns": ["委員会への報告"], "format": "json"}
    rows = signed_in(Role.OFFICE).get(reverse("incident_list"), query).json()["rows"]
    assert dict(map(dict.values, rows)) == {"一部": "未確認", "議会": "報告不要"}
