"""本人通知 counts people: told, returned, excused and owed add up to the whole."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services.reporting import close_incident
from incidents.duties.coverage import Coverage
from incidents.duties.notice_groups import groups_of
from incidents.duties.services.duties import exempt_notice
from incidents.duties.services.tellings import edit_tellings, remove_telling
from incidents.models import Telling
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.dispatches.desk import dispatch_of
from tests.incidents.factories import answered, known, sent
from tests.incidents.pages import boxes, served
from tests.incidents.test_present_facts import FINAL, NOTICE, PROMPT, _office_with_layouts, changed, duties, leak
from tests.incidents.test_statements import KNOWN, TODAY, complete, drafted, issued, page, texts
from tests.incidents.test_steps import CLEAR, listed
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

_rows, office = shared(_office_with_layouts)


def numbers(incident):
    groups = duties(incident).notice.groups
    return groups.told, groups.returned, groups.excused, groups.owed


def reported_to_the_commission(incident):
    for kind in (PROMPT, FINAL):
        sent(incident, kind, KNOWN, law="act")
    return incident


def told(incident, persons, day=KNOWN, **values):
    given = {"audience": "persons", "told_on": PartialDate.of(day), "means": "phone", "persons": persons}
    return edit_tellings(incident, values=given | {"reach": "owed"} | values, on=TODAY, actor=SYSTEM)


def post(office, url, **typed):
    return office.post(url, boxes(office, url) | typed)


def test_the_exemption_is_offered_until_everybody_is_told(office):
    incident = leak("120名分")
    for persons, is_offered in ((50, True), (70, False)):
        told(incident, persons, reach="owed")
        links = listed(office, incident)["本人への通知"].links
        assert ("通知しない場合" in [link.label for link in links]) == is_offered


def test_a_second_notice_to_the_same_persons_adds_nobody(office):
    incident = reported_to_the_commission(leak("120名分"))
    issued(complete(drafted(incident, NOTICE)), persons=60, records_telling=True)
    url = page("issue_statement", complete(drafted(incident, NOTICE)))
    assert "通知済みの本人" in office.get(url).text
    assert "対象となる本人は60人" in post(office, url, persons="61", reach="told").text
    left = {"issuing": "left", "sent_on": TODAY, "means": "letter"}
    assert post(office, url, persons="60", reach="told", number_checked="on", **left).status_code == 303
    assert numbers(incident) == (60, 0, 0, 60)
    assert "通知済み60人、未通知60人。個人情報の保護" in listed(office, incident)["本人への通知"].note
    with refused(DomainError, match="残りの60名分"):
        close_incident(incident, on=TODAY, actor=SYSTEM)
    assert texts(drafted(incident, FINAL, "act", TODAY))["person_response"].endswith("通知済み60名、未通知60名")
    # A paper's own line corrects what was said at its issue.
    line = reverse("edit_telling", args=[incident.pk, incident.tellings.last().pk])
    assert post(office, line, reach="undelivered").status_code == 422
    assert post(office, line, reach="owed", persons="50").status_code == 303
    assert numbers(incident) == (110, 0, 0, 10)


def test_persons_told_at_a_visit_are_told(office):
    incident = known(cause="確認不足", **CLEAR | {"has_special_care": True})
    incident = reported_to_the_commission(answered(incident, KNOWN, rule43_1="yes"))
    url = listed(office, incident)["本人への通知"].links[0].url
    visit = {"told_on": "R6.5.11", "means": "visit", "persons": "1", "reach": "owed", "note": "概要、項目、原因を説明"}
    assert "対象となる本人は2人" in post(office, url, **visit | {"persons": "3"}).text
    form = served(office, url) | visit
    assert [office.post(url, form).status_code for _click in range(2)] == [303, 303]
    assert numbers(incident) == (1, 0, 0, 1)
    assert post(office, url, **visit).status_code == 303  # the same words from a new page are the next person
    assert listed(office, incident)["本人への通知"].done
    assert close_incident(incident, on=TODAY, actor=SYSTEM).status == "closed"


def test_an_exemption_covers_its_number(office):
    incident = reported_to_the_commission(leak("120名分"))
    url, given = reverse("exempt_notice", args=[incident.pk]), {"exemption": "difficult", "measure": "公表"}
    given["due_on"] = str(TODAY)
    assert "対象となる本人は120人" in post(office, url, **given, persons="121").text
    assert post(office, url, **given, persons="10").status_code == 303
    assert numbers(incident) == (0, 0, 10, 110)
    with refused(DomainError, match="残りの110名分"):
        close_incident(incident, on=TODAY, actor=SYSTEM)
    sent(incident, NOTICE, TODAY)
    assert (numbers(incident), duties(incident).open_points) == ((110, 0, 10, 0), [])
    told(incident, 5, TODAY, reach="undelivered")
    assert (numbers(incident), duties(incident).notice.is_open) == ((105, 5, 10, 0), True)
    assert post(office, url, persons="15").status_code == 303
    assert (numbers(incident), duties(incident).open_points) == ((105, 0, 15, 0), [])
    incident.refresh_from_db()
    said = texts(drafted(incident, FINAL, "act", TODAY))["person_response"]
    assert ("通知の不達：本人（5名）" in said, "15名：本人への通知が困難" in said) == (True, True)


def test_neither_an_edited_nor_an_earlier_telling_names_more_persons_than_are_left(office):
    incident = leak("120名分")
    url = reverse("edit_telling", args=[incident.pk, told(incident, 60, TODAY, reach="owed").pk])
    told(incident, 30, TODAY, reach="owed")
    assert "対象となる本人は90人" in post(office, url, persons="600").text
    with refused(ValidationError, match="対象となる本人は30人"):
        told(incident, 50, KNOWN, reach="owed")
    assert post(office, url, persons="90").status_code == 303
    told(incident, 50, KNOWN, reach="owed")  # everybody was told since
    assert numbers(incident) == (120, 0, 0, 0)


def test_a_correction_goes_to_those_who_had_the_paper_and_they_stay_told_meanwhile():
    first = issued(complete(drafted(leak("120名分"), NOTICE)), persons=60, reach="owed")
    correction = complete(correct_dispatch(dispatch_of(first), on=TODAY, actor=SYSTEM))
    issued(correction, TODAY, persons=60, is_sent=False)
    assert numbers(first.incident) == (60, 0, 0, 60)
    correction.refresh_from_db()
    assert correction.coverage["reach"] == "told"


def test_only_a_telling_that_reaches_a_number_of_persons_counts_and_from_its_day():
    incident = leak("120名分")
    for persons, values in ((None, {}), (9, {"means": "web"}), (9, {"audience": "police"}), (9, {"reach": ""})):
        told(incident, persons, **values)
    stored = Telling(incident=incident, audience="persons", told_on=PartialDate.of(KNOWN), persons=120)
    stored.save_as(SYSTEM, action="edit_tellings")  # as an earlier release left it
    assert numbers(incident) == (0, 0, 0, 120)
    with refused(ValidationError, match="対象となる本人は120人"):
        told(incident, 130, KNOWN + timedelta(2))
    call = told(incident, 120, KNOWN + timedelta(2))
    assert numbers(incident) == (120, 0, 0, 0)
    with refused(ValidationError, match="対象となる本人は0人"):
        told(incident, 5, KNOWN + timedelta(1), reach="undelivered")
    assert numbers(changed(incident, "150名分")) == (120, 0, 0, 30)
    assert numbers(changed(incident, "150名分", data_items="氏名、住所、口座番号")) == (0, 0, 0, 150)
    assert numbers(changed(incident, "80名分", data_items="氏名、住所")) == (80, 0, 0, 0)
    remove_telling(call, reason="誤り", actor=SYSTEM)
    assert numbers(incident) == (0, 0, 0, 80)


def test_a_telling_counts_before_the_count_is_known():
    incident = leak("")
    told(incident, 50)
    assert duties(incident).notice.groups.gap == "残りの本人（人数不明）"
    assert numbers(changed(incident, "120名分")) == (50, 0, 0, 70)


def test_an_upper_bound_is_no_number_of_persons_and_its_exemption_ends_when_they_are_known(office):
    incident = leak("最大約1,450名分")
    told(incident, 12)
    assert duties(incident).notice.remainder.startswith("本人は最大約1,450名分です。通知済み12人。残りの本人（人数は")
    exempt_notice(incident, exemption="difficult", measure="公表", lock=incident.lock, on=TODAY, actor=SYSTEM)
    assert not duties(incident).notice.is_open
    assert numbers(changed(incident, "212名分")) == (12, 0, 0, 200)
    assert "本人が特定されました" in duties(changed(incident, "212名分")).notice.remainder


def test_a_report_to_the_commission_is_chosen_and_its_note_is_not_read(office):
    incident = leak()
    url = reverse("edit_tellings", args=[incident.pk])
    line = {"told_on": "R6.5.11", "means": "form", "note": "速報の後に提出", "commission": "final"}
    assert "相手を「国」に" in post(office, url, audience="police", **line).text
    assert post(office, url, audience="state", **line).status_code == 303
    row = incident.tellings.get()
    assert (row.name, row.is_commission, row.report_kind) == ("個人情報保護委員会", True, "final")
    assert boxes(office, reverse("edit_telling", args=[incident.pk, row.pk]))["commission"] == "final"


def entry(words):
    """「owed:60」; 「owed:60:80」 while 80 were counted; 「owed:60:old」 before an item was added."""
    reach, number, then = [*words.split(":"), "", ""][:3]
    counts = {} if then == "unknown" else {"名分": int(then) if then.isdecimal() else 120}
    items, additions = ("氏名", -1) if then == "old" else ("氏名、住所", 0)
    return Coverage(counts, items, recipients=int(number) if number else None, reach=reach, item_additions=additions)


@pytest.mark.parametrize(
    ("entries", "total", "expected"),
    [
        ("owed:60 owed:60", 120, (120, 0, 0, 0)),
        ("owed:100 owed:100", 200, (120, 0, 0, 80)),
        ("owed:60 told", 120, (60, 0, 0, 60)),
        ("owed:60:old told:60", 120, (60, 0, 0, 60)),
        ("owed:60:old told:30 told:30", 120, (30, 0, 0, 90)),
        ("owed owed undelivered:5", 120, (115, 5, 0, 0)),
        ("owed undelivered:5 told", 120, (115, 5, 0, 0)),
        ("owed undelivered:5 owed:3", 120, (118, 2, 0, 0)),
        ("owed:60 undelivered:5 returned", 120, (60, 0, 0, 60)),
        ("owed undelivered:5", 80, (75, 5, 0, 0)),
        ("owed undelivered:5 excused:5:80", 80, (75, 0, 5, 0)),
        ("owed undelivered:9 excused:9", 113, (104, 0, 9, 0)),
        ("owed undelivered:9 excused", 113, (104, 0, 9, 0)),
        ("owed:60 excused", 80, (60, 0, 20, 0)),
        ("owed:60:old added:20 added:40", 120, (60, 0, 0, 60)),
        ("owed:60", 80, (60, 0, 0, 20)),
        ("excused:10 owed:110 owed:3", 120, (113, 0, 7, 0)),
        ("excused owed:110 undelivered:5", 120, (105, 5, 10, 0)),
        ("owed:60 excused", 150, (60, 0, 60, 30)),
        ("excused:10 owed excused:0", 120, (110, 0, 0, 10)),
        ("excused:10 owed undelivered:5 excused:10", 120, (105, 5, 10, 0)),
        ("excused::old", 120, (0, 0, 0, 120)),
        ("owed::unknown", 120, (0, 0, 0, 120)),
        ("owed:50:unknown undelivered:5:unknown owed:20:unknown", 120, (65, 5, 0, 50)),
    ],
)
def test_the_groups_add_up(entries, total, expected):
    now = Coverage({"名分": total}, "氏名、住所")
    groups = groups_of([entry(one) for one in entries.split()], now, [], is_bounded=True)
    assert (groups.told, groups.returned, groups.excused, groups.owed) == expected
    assert groups.is_met == (not expected[1] and not expected[3])


@pytest.mark.parametrize(
    ("entries", "is_met"),
    [("owed:50", False), (":50", True), ("owed", True), ("owed:50 excused", True), ("owed undelivered:1", False)],
)
def test_while_the_count_is_open_only_an_entry_for_everybody_meets_the_duty(entries, is_met):
    found = [entry(f"{one}{':' * (2 - one.count(':'))}unknown") for one in entries.split()]
    assert groups_of(found, Coverage({}, "氏名、住所"), [], is_bounded=False).is_met is is_met


@pytest.mark.parametrize(
    ("counts", "additions", "words"),
    [
        ({"名分": 250}, 0, ""),
        ({"名分": 300, "世帯": 120}, 0, ""),
        ({"名分": 301}, 0, "残りの1名分"),
        ({"世帯": 900}, 0, "残りの900世帯"),
        ({"名分": 300}, 1, "追加された項目"),
        ({"名分": 500}, 1, "追加された項目、増加した200名分"),
    ],
)
def test_only_more_persons_or_items_leave_a_gap(counts, additions, words):
    notice = Coverage({"名分": 300}, "氏名、住所")
    now = Coverage(counts, "名前と所在地", item_additions=additions)
    assert groups_of([notice], now, [], is_bounded="名分" in counts).gap == words


def test_the_page_says_whom_it_has_not_counted_and_what_it_assumes_after_the_count_fell(office):
    incident = leak("150名分")
    url = reverse("edit_tellings", args=[incident.pk])
    for persons in ("", "120"):
        post(office, url, audience="persons", told_on=str(KNOWN), means="phone", persons=persons, reach="owed")
        assert ("数えていません" in office.get(url).text) == (not persons)
    assert "減る前" not in duties(incident).notice.remainder
    assert "減る前" in listed(office, changed(incident, "110名分"))["本人への通知"].note
    told(changed(incident, "150名分"), 30)
    assert "減る前" not in duties(changed(incident, "110名分")).notice.remainder


def with_an_item_added_after_the_letter():
    incident = leak("1032名分", data_items="氏名、住所")
    issued(complete(drafted(incident, NOTICE)), means="letter", reach="owed", persons=1032)
    return changed(incident, "1032名分", data_items="氏名、住所、口座番号（38名のみ）")


def test_an_item_that_concerns_only_some_is_owed_to_them_alone(office):
    incident = with_an_item_added_after_the_letter()
    links = {link.label: link.url for link in listed(office, incident)["本人への通知"].links}
    url = links["追加した項目が一部の本人のみの場合"]
    assert "1,032以下の数を入力してください" in post(office, url, persons="1033").text
    assert numbers(incident) == (0, 0, 0, 1032)
    assert post(office, url, persons="994").status_code == 303
    assert numbers(incident) == (994, 0, 0, 38)
    issued(complete(drafted(incident, NOTICE)), means="letter", reach="owed", persons=38)
    steps = listed(office, incident)
    assert (steps["本人への通知"].done, "本人への再通知" in steps) == (True, False)
    incident.refresh_from_db()
    report = texts(drafted(incident, FINAL, "act", day=TODAY))["person_response"]
    assert report.endswith("通知済み1,032名\n当初の通知を受けた本人のうち、追加した項目に該当しない人数：994名")


@pytest.mark.parametrize("later", [{"data_items": "氏名、住所、口座番号、所得"}, {"has_my_number": True}])
def test_who_was_not_concerned_by_one_item_may_be_by_the_next(office, later):
    incident = with_an_item_added_after_the_letter()
    post(office, reverse("limit_added_items", args=[incident.pk]), persons="994")
    assert numbers(incident) == (994, 0, 0, 38)
    changed(incident, "1032名分", **later)
    assert numbers(incident) == (0, 0, 0, 1032)


@pytest.mark.parametrize(
    ("entries", "words"),
    [
        ("owed:20:old owed:100", "本人120人のうち、通知済み120人（うち追加の内容が未通知20人）。"),
        ("owed:20:old added:20", "本人120人のうち、通知済み20人、未通知100人。"),
        ("owed:20:old owed:20", "本人120人のうち、通知済み40人（うち追加の内容が未通知20人）、未通知80人。"),
    ],
)
def test_who_is_owed_only_an_addition_stays_apart_whichever_letter_goes_first(entries, words):
    now = Coverage({"名分": 120}, "氏名、住所")
    assert str(groups_of([entry(one) for one in entries.split()], now, [], is_bounded=True)) == words


def test_a_count_below_the_returned_and_exempt_persons_is_questioned_and_not_split():
    entries = [entry(one) for one in ("owed", "undelivered:9", "excused:9")]
    groups = groups_of(entries, Coverage({"名分": 5}, "氏名、住所"), [], is_bounded=True)
    assert ("通知しない5" in str(groups), "確認してください" in str(groups)) == (False, True)
