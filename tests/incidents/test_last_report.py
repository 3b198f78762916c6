"""Once a report has left, the Commission gets the last word, whatever the facts become."""

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident, close_incident, reopen_incident
from incidents.cases.services.reversals import undo_incident_cancellation
from incidents.models import Incident, Statement
from nerima_core.dispatches.services.after_issue import cancel_dispatch, correct_dispatch
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches.desk import dispatch_of
from tests.home.test_incident_waiting import groups
from tests.incidents.factories import answered, known, sent
from tests.incidents.pages import boxes
from tests.incidents.test_present_facts import (
    FINAL,
    NOTICE,
    PROMPT,
    _office_with_layouts,
    changed,
    duties,
    leak,
    with_all_papers,
)
from tests.incidents.test_statements import KNOWN, TODAY, complete, drafted, edited, issued, page, texts
from tests.incidents.test_steps import CLEAR, listed, press
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

_rows, office = shared(_office_with_layouts)


def after_its_prompt_report():
    incident = leak("120名分")
    sent(incident, PROMPT, KNOWN, law="act")
    return incident


def without_a_head(incident):
    return answered(changed(incident, "80名分"), TODAY)


def owed(incident):
    return [(one.label, one.words) for one in duties(incident).follow_ups]


def test_the_outcome_is_reported_before_closing_when_no_head_is_left(office):
    incident = without_a_head(after_its_prompt_report())
    steps = listed(office, incident)
    assert (steps["個人情報保護委員会への速報"].done, "個人情報保護委員会への確報" in steps) == (True, False)
    with refused(DomainError, match="確報.*120名分→80名分.*該当しなくなった号（規則第43条第4号）"):
        close_incident(incident, on=TODAY, actor=SYSTEM)
    assert "確報" in groups(person(Role.OFFICE), TODAY)[0].rows[0].detail
    assert "act" in dict(
        office.get(reverse("draft_statement", args=[incident.pk])).context["form"]["law"].field.choices
    )
    assert press(office, incident, "確報を作成").status_code == 303
    said = texts(issued(complete(Statement.objects.get(kind=FINAL)), TODAY))
    assert (said["persons"], said["report_type"][:5]) == ("80名分", "続報・確報")
    assert "施行規則第43条各号）に該当しない" in said["heads"]
    assert listed(office, incident)["個人情報保護委員会への確報"].done
    assert close_incident(incident, on=TODAY, actor=SYSTEM).status == "closed"


def test_whatever_changes_after_the_final_report_is_reported():
    incident = with_all_papers(leak())
    for figures, values, words in (
        ("250名分", {}, "件数・人数の変更（300名分→250名分）"),
        ("", {}, "件数・人数の変更（300名分→不明）"),
        ("300名分", {"data_items": "氏名", "item_change": "removed"}, "除かれた項目"),
    ):
        with rolled_back(words):
            assert owed(changed(incident, figures, **values)) == [("続報", words)]
    assert owed(changed(incident, "300名分", data_items="氏名、現住所", item_change="reworded")) == []
    sent(changed(incident, "250名分"), PROMPT, TODAY, law="act")
    assert owed(changed(incident, "300名分")) == [("続報", "増加した50名分")]


def test_a_cancelled_incident_withdraws_its_report_and_writes_nothing_else(office):
    incident, officer = leak("120名分", cause="", recovery="none", leakage="feared"), person(Role.OFFICE)
    sent(incident, PROMPT, KNOWN, law="act")
    notice = complete(drafted(incident, NOTICE))
    incident = cancel_incident(incident, reason="書類が庁内で見つかったため", actor=SYSTEM)
    assert groups(officer, TODAY)[0].rows[0].verb == "取下げを提出する"
    assert Statement.objects.get(pk=notice.pk).status == "dropped"
    for refusal in (lambda: drafted(incident, NOTICE), lambda: drafted(incident, FINAL, "mynumber")):
        with refused(DomainError, match="取下げのみ"):
            refusal()
    assert press(office, incident, "取下げを作成")["Location"].startswith(f"{incident.get_absolute_url()}?paper=")
    final = Statement.objects.get(kind=FINAL)
    url = page("complete_statement", final)
    given = boxes(office, url)
    assert not given.keys() & {"fact_cause", "open_cause"}
    assert texts(final)["overview"] == f"報告を取り下げる事故：{incident.summary}"
    assert groups(officer, TODAY)[0].rows[0].since == TODAY
    assert not Statement.objects.leak_reports_in(KNOWN.year).exists()
    typed = {name: "見本" for name in given if name.startswith("blank_") or name == "number"}
    assert office.post(url, given | typed)["Location"] == page("issue_statement", final)
    assert "取り下げます。理由：書類が庁内で見つかったため" in texts(issued(final, TODAY))["report_type"]
    assert (groups(officer, TODAY), [one.done for one in listed(office, incident).values()]) == ([], [True, True])
    assert owed(undo_incident_cancellation(incident, reason="誤り", actor=SYSTEM)) == [("続報", "事故の復元")]


def test_a_prompt_report_is_corrected_also_when_no_head_is_left():
    prompt = issued(complete(drafted(leak("120名分"), PROMPT, "act")))
    incident = without_a_head(prompt.incident)
    correction = edited(correct_dispatch(dispatch_of(prompt), on=TODAY, actor=SYSTEM))
    assert texts(issued(correction, TODAY, facts_checked=True))["persons"] == "80名分"
    assert owed(incident) == [("確報", "調査の結果")]


def test_a_cancelled_report_has_still_left_unless_its_sending_was_a_false_entry(office):
    prompt = issued(complete(drafted(leak("120名分"), PROMPT, "act")))
    incident, url = without_a_head(prompt.incident), reverse("cancel_dispatch", args=[dispatch_of(prompt).pk])
    with rolled_back():
        office.post(url, {"reason": "誤り", "is_false_entry": "on"})
        assert (dispatch_of(prompt).status, owed(incident)) == ("cancelled", [])
    office.post(url, {"reason": "誤り"})
    assert [label for label, _ in owed(incident)] == ["確報"]
    incident = cancel_incident(incident, reason="庁内で見つかったため", actor=SYSTEM)
    press(office, incident, "取下げを作成")
    final = issued(complete(Statement.objects.get(kind=FINAL)), TODAY, facts_checked=True)
    assert (texts(final)["report_type"][:5], owed(incident)) == ("続報・確報", [])
    cancel_dispatch(dispatch_of(final), reason="誤り", on=TODAY, actor=SYSTEM)
    assert [label for label, _ in owed(incident)] == ["取下げ"]


def test_an_office_reports_of_its_own_accord_and_then_owes_the_outcome(office):
    incident = answered(known(cause="確認不足", **CLEAR), KNOWN)
    url = listed(office, incident)["個人情報保護委員会への速報"].links[0].url
    given = boxes(office, url)
    assert "「任意の報告」を選択" in office.post(url, given | {"is_voluntary": ""}).text
    assert office.post(url, given).status_code == 303
    assert duties(incident).open_points == []
    assert texts(issued(complete(Statement.objects.get()), TODAY))["lead"] == "つぎのとおり、任意の報告をします。"
    assert owed(incident) == [("確報", "調査の結果")]
    assert drafted(incident, FINAL, "act", TODAY).is_voluntary
    assert not Statement.objects.leak_reports_in(TODAY.year - (TODAY.month < 4)).exists()


def test_what_an_earlier_release_ended_stays_so_until_it_is_reopened():
    closed, cancelled = without_a_head(after_its_prompt_report()), after_its_prompt_report()
    smaller = changed(with_all_papers(leak()), "250名分")
    for incident, status in ((closed, "closed"), (smaller, "closed"), (cancelled, "cancelled")):
        incident = Incident.objects.get(pk=incident.pk)
        incident.status, incident.closed_under, incident.cancel_reason = status, "act,mynumber", "誤り"
        assert duties(incident.save_as(SYSTEM, action="close_incident")).open_points == []
    assert groups(person(Role.OFFICE), TODAY) == []
    assert owed(reopen_incident(closed, reason="報告のため", actor=SYSTEM))[0][0] == "確報"
