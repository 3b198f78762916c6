"""A lost list is found with a further sheet: what the second report, letter and release then say."""

from datetime import timedelta

import pytest

from common.wareki import format_date
from incidents.models import Incident, StatementKind, Telling
from incidents.statements.cautions import cautions_of
from incidents.statements.recipients import notice_recipients
from incidents.statements.telling_lines import offered_line
from tests.incidents.factories import edited, sent
from tests.incidents.test_audiences import FACTS
from tests.incidents.test_desk import TODAY, _people, leak
from tests.incidents.test_entered_statements import FINAL, LETTER, PROMPT, called, draft
from tests.incidents.test_statements import complete, drafted, issued, texts
from tests.wards import shared

pytestmark = pytest.mark.django_db
EARLIER = TODAY - timedelta(days=2)
LOST = "一覧表を紛失した。見つかっていない。"
_rows, people = shared(_people)


def change(figures, **values):
    return edited(Incident.objects.get(), figures, reason="判明したため", **values)


def letter(day, persons):
    paper = complete(drafted(Incident.objects.get(), LETTER, "", day=day))
    issued(paper, day, facts_checked=True, records_telling=True, means="letter", reach="owed", persons=persons)


def test_a_further_letter_is_offered_for_those_to_whom_it_is_news_and_names_their_letters(people):
    incident = leak("128名分", recovery="none", **FACTS)
    letter(EARLIER, 128)
    change("142名分", recovery="all")
    letter(TODAY, 14)
    sequel = draft(incident, LETTER)
    assert notice_recipients(sequel)[1:] == ("told", 128)
    assert texts(sequel)["changes"] == f"この通知は、{format_date(EARLIER)}付けの通知の続報です。"
    change("142名分", cause="持出しの確認不足")
    sequel = draft(incident, LETTER)
    assert notice_recipients(sequel)[1:] == ("told", 142)
    assert f"{format_date(EARLIER)}付けまたは{format_date(TODAY)}付けの通知" in texts(sequel)["changes"]


def test_a_further_report_is_titled_so_and_warns_of_a_note_from_before_the_recovery(people):
    incident = leak("128名分", recovery="none", summary=LOST, **FACTS)
    assert not draft(incident, PROMPT).title.endswith("（続報）")
    sent(incident, StatementKind.PROMPT, EARLIER, "act")
    assert cautions_of(draft(incident, PROMPT)) == []
    change("128名分", recovery="all")
    report = draft(incident, PROMPT)
    assert (report.title[-8:], draft(incident, FINAL).title[-4:]) == ("（速報）（続報）", "（確報）")
    assert f"「{LOST}」は前回の報告のまま" in "".join(cautions_of(report))
    change("128名分", summary="一覧表を紛失した。")
    assert cautions_of(draft(incident, PROMPT)) == []


def test_the_offered_lines_tell_a_second_report_and_a_second_letter_from_the_first(people):
    incident = leak("128名分", **FACTS)
    for day, reach in ((EARLIER, "owed"), (TODAY, "told")):
        report = {"audience": "state", "name": "個人情報保護委員会", "is_commission": True, "report_kind": "prompt"}
        called(incident, told_on=str(day), means="form", **report)
        called(incident, told_on=str(day), means="letter", persons=128, reach=reach)
    contacts = list(Telling.objects.order_by("pk"))
    assert [offered_line(contact, contacts) for contact in contacts] == [
        "個人情報保護委員会に報告フォームで速報を提出",
        "対象の方（128名）に文書で連絡",
        "個人情報保護委員会に報告フォームで追加の報告を提出",
        "対象の方（128名）に文書で再度連絡",
    ]
