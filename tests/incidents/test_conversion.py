"""The upgrade gives the rows of earlier releases their records once. It keeps each duty and raises no task."""

from datetime import timedelta

import pytest
from django.db import DEFAULT_DB_ALIAS
from django.urls import reverse

from incidents.cases.reopened_duties import outdated_yearly_tables
from incidents.duties.standing import duties_of
from incidents.models import FactRecord, Incident, ReleasePosting, Statement, Telling, YearlyTable
from incidents.public_explanation.months import page_month
from incidents.public_explanation.status import AccountNotReady, explanation_status, require_explanation
from incidents.statements.paper_kind import STATEMENTS
from incidents.upgrading import after_migrate
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.write_context import SYSTEM
from tests.client import Client
from tests.dispatches import desk as approval
from tests.incidents.factories import confirmed, reported, sent_by_earlier_release
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, RELEASE, change, owed
from tests.incidents.test_statements import complete, drafted
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

_rows, people = shared(_people)


def as_released(row, **values):
    """Write as an earlier release did, which kept no record and counted no change of the items."""
    if row.pk:
        row.refresh_from_db()
    return row.store_as(SYSTEM, action="load_demo", **values)


def upgraded():
    after_migrate(DEFAULT_DB_ALIAS)
    return duties_of(Incident.objects.get(), TODAY)


@pytest.mark.parametrize(
    ("items", "is_added", "follow_ups"),
    [
        ("氏名、住所、口座番号", True, ["追加された項目"]),
        ("氏名、現住所", False, []),
        ("氏名", False, ["除かれた項目"]),
    ],
)
def test_a_change_of_the_items_owes_what_it_owed(people, items, is_added, follow_ups):
    incident = leak("140名分", **FACTS)
    sent_by_earlier_release(incident, FINAL, TODAY, "act")
    as_released(Telling(incident=incident, audience="persons", told_on=str(TODAY), persons=140, reach="owed"))
    for answer in incident.duty_answers.all():
        as_released(answer, judged_additions=None)
    as_released(incident, data_items=items)
    duties = upgraded()
    assert duties.notice.is_open is is_added
    assert bool(duties.undecided) is is_added
    assert [follow_up.words for follow_up in duties.follow_ups] == follow_ups
    written = FactRecord.history.count()
    assert upgraded() == duties
    assert FactRecord.history.count() == written == 2


def stored(figures="140名分", actor="ward", **values):
    """An incident as 1.0.0 left it."""
    return as_released(leak(figures, actor=actor, **FACTS), predates_accounts=True, **values)


@pytest.mark.parametrize(
    ("chosen", "said"),
    [({}, ["不審な電話"]), ({"warns_of_fraud": False, "asks_deletion": True}, ["削除してください"])],
)
def test_an_open_incident_keeps_the_advice_that_was_chosen(people, chosen, said):
    incident = stored(**chosen)
    upgraded()
    assert [words for words in ("不審な電話", "削除してください") if words in incident.accounts.get().advice] == said


def public_entry(incident):
    return Client().get(reverse("public_entry_json", args=["incidents", incident.token])).json()["entry"]


@pytest.mark.parametrize(("values", "was_owed"), [({"recovery": "all"}, []), ({"cause": "盗難"}, ["account"])])
def test_a_change_since_a_paper_stays_a_task_only_if_it_was_one(people, values, was_owed):
    incident = stored(recovery="part", public_title="紛失", public_summary="名簿を紛失しました。")
    sent_by_earlier_release(incident, LETTER, TODAY)
    release = sent_by_earlier_release(incident, RELEASE, TODAY)
    as_released(ReleasePosting(statement=release, posted_on=TODAY))
    as_released(incident, **values)
    upgraded()
    assert owed() == was_owed
    draft = incident.accounts.get()
    assert (draft.number, draft.title, draft.summary, draft.cause) == (None, "紛失", "名簿を紛失しました。", "")
    with pytest.raises(AccountNotReady):
        require_explanation(incident)
    change(incident, cause="置き忘れ")
    assert owed() == ["account"]
    confirmed(incident)
    assert owed()[:2] == ["persons", "press"]


@pytest.mark.both_engines
@pytest.mark.parametrize(
    ("kept", "waived", "was_owed"),
    [
        (None, False, []),
        ({"figures": "120名分"}, False, ["account"]),
        ({"figures": "120名分"}, True, []),
        ({"cause": ""}, False, []),
        ({"stated": {"recovery": "none"}}, False, ["account"]),
    ],
)
def test_a_published_incident_gets_the_version_that_its_page_shows(people, kept, waived, was_owed):
    page = {
        "kind": "誤送付",
        "month": page_month(PartialDate.of(TODAY - timedelta(days=4))),
        "actor": "委託事業者（病院）",
    }
    page |= {"content": "名簿を紛失しました。", "figures": "児童140名分", "cause": "確認不足（推定）"}
    facts = {
        "actor": "contractor",
        "actor_note": "病院",
        "cause_certainty": "presumed",
        "public_summary": page["content"],
    }
    incident = stored("児童140名分", publication="at_once", published_on=str(TODAY), **facts)
    page |= {"department": incident.department.name} | (kept or {})
    waiver = {"public": {"reason": "軽微なため", "values": [["件数・人数", "120名分", "児童140名分"]]}}
    as_released(incident, published_facts=kept and page, waived_updates=waiver if waived else None)
    upgraded()
    page.pop("stated", None)
    assert {key: public_entry(incident)[key] for key in page} == page
    assert owed() == was_owed
    assert explanation_status(incident).is_ready() == (kept is None)
    with nothing_written():
        upgraded()


def test_an_issued_table_stays_as_true_as_it_was_and_a_later_import_is_confirmed_by_no_upgrade(people):
    incident = stored("2名分", occurred_on="R6.5.10", public_summary="名簿を紛失しました。")
    row = {"number": 1, "kind": "誤送付", "month": "6年5月", "actor": "", "summary": incident.public_summary}
    row |= {"figures": ["2名分"], "cause": "確認不足", "departments": [incident.department.name]}
    table = as_released(YearlyTable(fiscal_year=2024, issued_on=TODAY, printed={"rows": [row]}))
    imported = reported(occurred_on="R5.5.10")
    after_migrate(DEFAULT_DB_ALIAS)
    assert outdated_yearly_tables([table]) == []
    assert not imported.accounts.exists()
    change(incident, "3名分")
    assert outdated_yearly_tables([table]) == [table]


def test_an_exemption_keeps_the_count_that_it_was_decided_for(people):
    incident = leak("140名分")
    decision = {"notice_exemption": "difficult", "substitute_measure": "公表", "exemption_decided_on": TODAY}
    incident.store_as(SYSTEM, action="exempt_notice", **decision)
    change(incident, "150名分")
    groups = upgraded().notice.groups
    assert (groups.excused, groups.owed) == (140, 10)


def test_a_line_gets_the_report_that_its_note_named(people):
    line = Telling(incident=leak(), audience="state", told_on=str(TODAY), means="form", note="漏えい等報告（確報）")
    as_released(line)
    upgraded()
    line.refresh_from_db()
    assert (line.is_commission, line.report_kind) == (True, "final")


@pytest.mark.parametrize("has_changed", [False, True])
def test_an_approval_survives_other_default_wording_but_no_other_fact(people, has_changed):
    approval.choose()
    incident = leak("140名分", **FACTS)
    report = complete(drafted(incident, FINAL, "act", TODAY))
    approval.approved(report, approval.office())
    as_released(report, wording_edition=0)
    as_released(report.sections.get(key="cause"), drafted="以前の版の文案")
    if has_changed:
        as_released(incident, cause="盗難")
    upgraded()
    assert ApprovalState.of(STATEMENTS, Statement.objects.get()).is_void is has_changed
