"""The hints, warnings and names on an incident's pages agree with what has happened."""

import pytest

from incidents.models import StatementKind
from incidents.occurrence import unknown_in
from incidents.publication.services.postings import post_release
from incidents.statements.paper_kind import STATEMENTS
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.numbers import last_number_note
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.municipality import organ_name
from tests.dispatches import desk as papers
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import confirmed
from tests.incidents.test_news_and_wording import changed_facts
from tests.incidents.test_public_explanation import TODAY, WORDS, at_account, public_page, published
from tests.incidents.test_rereading import FINAL, LOST, YESTERDAY, at, changed, loss, marked, report
from tests.incidents.test_statements import complete, drafted, event, issued

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def office():
    return DeskUser(officer_with_policy())


def sent_with(number):
    paper = Dispatch(kind="letter", row=0, title="通知", organ=organ_name(), paper_day=TODAY, number=number)
    paper.store_as(SYSTEM, action="issue_letter", status="sent")


def test_the_last_number_is_the_highest_of_its_series_also_in_a_draft(office):
    for number in ("別第90号", "見本第２４号", "見本第9号"):
        sent_with(number)
    assert "見本第２４号" in last_number_note(STATEMENTS.desk, organ_name())
    at(office, "complete_statement", report(loss())).click("保存して確認", number="見本第25号")
    assert "見本第25号" in last_number_note(STATEMENTS.desk, organ_name())


@pytest.mark.parametrize("is_sent", [True, False])
def test_a_number_in_use_is_questioned_before_the_request_for_approval(is_sent):
    papers.choose()
    clerk = DeskUser(papers.office().clerk)
    incident = loss()
    confirmed(incident, **WORDS)
    if is_sent:
        sent_with("見本第24号")
    else:
        at(clerk, "complete_statement", report(incident)).click("保存して確認", number="見本第24号")
    letter = complete(drafted(incident, StatementKind.NOTICE, day=TODAY))
    at(clerk, "complete_statement", letter)
    clerk.click("保存して決裁依頼", 422, number="見本第24号", addressee="保護者の皆様")
    assert "同じ文書番号を" in clerk.text
    assert papers.dispatch_of(letter).approval == ""
    clerk.click("保存して決裁依頼", number_checked=True)
    assert papers.dispatch_of(letter).approval == "requested"


def test_the_choice_of_a_correction_says_what_becomes_of_a_posted_release(office):
    incident = loss(summary="紛失した。")
    confirmed(incident, **WORDS)
    release = issued(complete(drafted(published(incident), StatementKind.PRESS_RELEASE, day=TODAY)), TODAY)
    changed(incident, "180名分")
    assert "掲載中のプレスリリース" not in at_account(office, incident).text
    changed(incident)
    post_release(release, names_checked=True, on=TODAY, actor=SYSTEM)
    changed(incident, "180名分")
    assert "掲載中のプレスリリースは公表ページから削除" in at_account(office, incident).text


@pytest.mark.parametrize(
    ("summary", "news"),
    [(LOST.replace("150", "180"), []), (LOST.replace("150", "190"), ["内容"]), ("180名分を盗まれた。", ["内容"])],
)
def test_bringing_a_text_up_to_the_confirmed_count_is_no_news(summary, news):
    incident = changed(loss(), "180名分")
    confirmed(incident, **WORDS)
    assert changed_facts(changed(incident, "180名分", summary=summary)) == news


def test_the_public_title_of_an_unknown_day_has_one_pair_of_brackets():
    incident = changed(loss(summary="紛失した。"), occurred_on=unknown_in(2024))
    confirmed(incident, **WORDS)
    assert f"{incident.kind.name}（発生月不明）" in public_page(published(incident))


def test_a_report_after_the_final_one_is_called_a_follow_up():
    incident = loss(summary="紛失した。")
    first = issued(report(incident, FINAL), TODAY)
    later = report(changed(incident, "180名分"), FINAL)
    for paper, name in ((first, "漏えい等報告（確報）"), (later, "漏えい等報告（続報・確報）")):
        dispatch = papers.dispatch_of(paper)
        assert dispatch.title.startswith(name)
        assert STATEMENTS.notice_name(dispatch).startswith(name)


def test_a_dated_line_keeps_its_count_once_a_later_line_gives_the_new_one():
    incident = loss(summary="紛失した。")
    event(incident, str(YESTERDAY), "対象は150人と判明")
    changed(incident, "180名分", summary="USBメモリを紛失した。")
    event(incident, str(YESTERDAY), "警察に届出")
    assert "events" in marked(report(incident))
    event(incident, str(TODAY), "対象は合計180人と判明")
    assert "events" not in marked(report(incident, FINAL))
