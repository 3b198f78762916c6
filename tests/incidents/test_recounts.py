"""A count that falls for one group and grows for another, after letters have gone out."""

import pytest
from django.urls import reverse

from incidents.duties.recounts import newcomers
from tests.incidents.test_notice_groups import numbers, post, told
from tests.incidents.test_present_facts import FINAL, NOTICE, _office_with_layouts, changed, duties, leak
from tests.incidents.test_statements import TODAY, complete, drafted, issued, page, texts
from tests.wards import shared

pytestmark = pytest.mark.django_db

_rows, office = shared(_office_with_layouts)

FIRST = "印鑑1,240名分、口座860名分"
LATER = "印鑑1,240名分、口座845名分、健診312名分"
SENT = {"issuing": "left", "sent_on": TODAY, "means": "letter", "number_checked": "on", "reach": "owed"}


def recounted(first, *later, persons=2100):
    incident = leak(first)
    issued(complete(drafted(incident, NOTICE)), means="letter", reach="owed", persons=persons)
    for figures in later:
        incident = changed(incident, figures)
    return incident


def next_letter(incident):
    return page("issue_statement", complete(drafted(incident, NOTICE)))


def reported(incident):
    incident.refresh_from_db()
    return texts(drafted(incident, FINAL, "act", TODAY))["person_response"]


def test_an_added_group_is_owed_in_full_and_the_report_says_so(office):
    incident = recounted(f"2,100名分（{FIRST}）", f"2,397名分（{LATER}）")
    assert numbers(incident) == (2085, 0, 0, 312)
    url = next_letter(incident)
    assert "未通知の本人（312人）" in office.get(url).text
    assert post(office, url, **SENT).status_code == 303
    said = reported(incident)
    assert ("本人（2,100名）" in said, "本人（312名）" in said) == (True, True)
    assert said.endswith("通知済み2,397名（このほか、通知後に対象外と判明した者15名）")


def test_an_added_group_is_owed_although_the_total_fell():
    incident = recounted(FIRST, "印鑑1,240名分、口座845名分、健診10名分")
    assert (numbers(incident), duties(incident).notice.is_open) == ((2085, 0, 0, 10), True)
    told(incident, 5, TODAY, reach="undelivered")
    told(incident, 10, TODAY)
    assert numbers(incident) == (2090, 5, 0, 0)


@pytest.mark.parametrize(
    ("counts", "persons"),
    [
        (("2,100名分", LATER), 2100),
        (("2,100名分", "2,085名分", "2,397名分"), 2100),
        ((FIRST, "印鑑1,240名分、振替845名分、健診312名分"), 2100),
        ((FIRST, LATER), 860),
    ],
)
def test_no_number_is_stated_where_it_is_unknown_who_was_removed(office, counts, persons):
    incident = recounted(*counts, persons=persons)
    notice = duties(incident).notice
    assert (notice.is_open, f"{2397 - persons:,}" in notice.remainder) == (True, False)
    assert reported(incident).endswith("本人通知の状況：未通知の本人あり（人数は未確定）")
    assert post(office, next_letter(incident), **SENT).status_code == 303
    said = reported(incident)
    assert (f"{2397 - persons:,}名" in said, said.endswith("通知済み2,397名")) == (False, True)


def test_the_true_number_is_accepted_and_leaves_returned_letters_owed(office):
    incident = recounted("2,100名分", "2,397名分")
    told(incident, 5, TODAY, reach="undelivered")
    url = next_letter(incident)
    assert "対象となる本人は2,397人" in post(office, url, persons="3120", **SENT).text
    assert post(office, url, persons="311", records_telling="on", **SENT).status_code == 303
    line = reverse("edit_telling", args=[incident.pk, incident.tellings.get(persons=311).pk])
    assert post(office, line, persons="312").status_code == 303
    assert (numbers(incident), "本人（312名）" in reported(incident)) == ((2392, 5, 0, 0), True)


def test_a_letter_is_recorded_with_those_who_were_called_or_have_been_removed_since():
    incident = leak("120名分")
    told(incident, 3)
    incident = changed(incident, "110名分")
    issued(complete(drafted(incident, NOTICE)), means="letter", reach="owed", persons=120)
    assert (numbers(incident), "本人（120名）" in reported(incident)) == ((110, 0, 0, 0), True)


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ({"a": 100, "b": 50}, {"a": 90, "b": 70}, 20),
        ({"a": 100, "b": 50}, {"a": 100}, 0),
        ({"a": 100}, {"renamed": 130}, 30),
        ({"a": 100, "b": 50}, {"a": 90, "renamed": 50, "c": 7}, 7),
        ({"": 150}, {"a": 100, "b": 50, "c": 7}, 7),
        ({"a": 100, "b": 50}, {"": 150}, 0),
        ({"a": 100, "b": 50}, {"a": 100, "c": 45}, None),
        ({"a": 100, "b": 50}, {"a": 90, "b": 60}, None),
    ],
)
def test_groups_are_matched_by_name_and_then_by_size(before, after, expected):
    assert newcomers(before, after) == expected
