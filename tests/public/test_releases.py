"""A press release is public only by the office's choice, and only while it holds."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from incidents.cases.services.reversals import undo_incident_cancellation
from incidents.models import JointIncident, ReleasePosting, StatementKind, StatementSection
from incidents.publication.postings import is_postable
from incidents.publication.services.postings import post_release, take_down_release
from incidents.publication.services.publishing import decide_publication
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.after_issue import (
    cancel_dispatch,
    correct_dispatch,
    record_sending,
    revoke_sending,
)
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing import pdf_cache
from nerima_privacy.public import setting
from nerima_privacy.public.registers import REGISTERS
from nerima_privacy.public.site import register_pdfs
from tests.client import Client
from tests.ending import end_transaction
from tests.incidents.factories import confirmed, edited, reported, sent
from tests.incidents.test_statements import KNOWN, TODAY, complete, drafted, issued
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.public.test_incidents import WORDS, address, published, ward_with_criteria
from tests.public.test_search import found
from tests.public.test_site_upload import pending, put_up
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
BY = {"on": TODAY, "actor": SYSTEM}
RELEASE = StatementKind.PRESS_RELEASE
ITEMS = "口座番号"
TOLD = [ITEMS, "身に覚えのない取引", "03-0000-0000"]


def announced():
    ward_with_criteria()
    incident = published(day=str(KNOWN), way="at_once", data_items=ITEMS, risks_property=True, leakage="yes")
    return issued(complete(drafted(incident, RELEASE)))


_rows, release = shared(announced)


def public_text(incident):
    end_transaction()
    return Client().get(address(incident)).text


def dispatch_of(release):
    return Dispatch.objects.of("statement", release.pk).get()


def test_the_office_posts_items_advice_and_contact_and_takes_them_down(client, release):
    assert [words for words in TOLD if words in public_text(release.incident)] == []
    put_up()
    office = Visitor(person(Role.OFFICE))
    (url,) = office.open(release.get_absolute_url()).root.xpath("//a[contains(., '公表ページに掲載')]/@href")
    form = office.open(url)
    page = office.press(form, form.primary()[0])
    assert [words for words in TOLD if words in public_text(release.incident)] == TOLD
    assert found(client, "口座番号の流出") == ["誤送付（令和6年5月）"]
    assert pending() == [("changed", "誤送付（令和6年5月）", True)]
    (url,) = page.root.xpath("//a[contains(., '掲載を取りやめ')]/@href")
    assert office.client.post(url, {"reason": "掲載期間の終了"}).status_code == 303
    assert ITEMS not in public_text(release.incident)
    assert found(client, ITEMS) == []


def test_the_attachment_of_the_incidents_has_the_release(release, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    post_release(release, **BY)
    with pdf_cache.in_folder(tmp_path / "prints"):
        (text,) = [
            fold(text_of(file.read()))
            for _, file in register_pdfs.print_sheets_and_volume(REGISTERS["incidents"], setting.read(TODAY))
        ]
    assert [words for words in TOLD if fold(words) in text] == TOLD


def correct_paper_and_cancel_that(release):
    draft = correct_dispatch(dispatch_of(release), **BY)
    assert ITEMS in public_text(release.incident)
    correction = issued(complete(draft), TODAY, facts_checked=True)
    cancel_dispatch(dispatch_of(correction), reason="誤り", **BY)


def cancel_paper(release):
    cancel_dispatch(dispatch_of(release), reason="誤り", **BY)
    with refused(DomainError, "取消しをした"):
        post_release(release, **BY)


def revoke_sending_and_record_it_again(release):
    revoke_sending(dispatch_of(release), reason="誤り", **BY)
    record_sending(dispatch_of(release), sent_on=TODAY, way="", **BY)


def cancel_incident_and_restore_it(release):
    cancel_incident(release.incident, reason="誤り", actor=SYSTEM)
    undo_incident_cancellation(release.incident, reason="誤り", actor=SYSTEM)


def correct_incident(release):
    confirmed(release.incident, summary="通知を誤送付")
    given = {"publication": "at_once", "publication_ground": ""}
    decide_publication(release.incident, **given, reason="誤り", lock=release.incident.lock, **BY)


@pytest.mark.parametrize(
    "step",
    [
        correct_paper_and_cancel_that,
        cancel_paper,
        revoke_sending_and_record_it_again,
        cancel_incident_and_restore_it,
        correct_incident,
    ],
)
def test_a_correction_or_cancellation_takes_it_down_until_it_is_posted_again(client, release, step):
    post_release(release, **BY)
    assert ITEMS in public_text(release.incident)
    step(release)
    assert ITEMS not in public_text(release.incident)
    assert found(client, ITEMS) == []


def test_a_joint_release_stands_on_each_page_and_goes_with_any_of_its_incidents(release):
    other = published(day=str(KNOWN))
    JointIncident(statement=release, incident=other).save_as(SYSTEM, action="draft_statement")
    post_release(release, **BY)
    assert public_text(other).count("プレスリリース：") == 1
    cancel_incident(other, reason="誤り", actor=SYSTEM)
    assert ITEMS not in public_text(release.incident)


def test_no_draft_other_paper_or_unpublished_incident_goes_out(client, release):
    JointIncident(statement=release, incident=reported()).save_as(SYSTEM, action="draft_statement")
    client.force_login(person(Role.OFFICE))
    for paper, cause in [
        (release, "公表していない事故"),
        (drafted(release.incident, RELEASE), "発表していない"),
        (sent(release.incident, StatementKind.NOTICE, KNOWN), "プレスリリースのみ"),
    ]:
        response = client.post(reverse("post_release", args=[paper.incident_id, paper.pk]))
        assert (response.status_code, cause in response.text) == (422, True)
    assert "プレスリリース" not in public_text(release.incident)


def test_what_looks_like_a_name_is_asked_about(release):
    paper = sent(release.incident, RELEASE, KNOWN)
    StatementSection(statement=paper, key="overview", text="見本台中学校<b>で紛失").save_as(SYSTEM, action="load_demo")
    with refused(ValidationError):
        post_release(paper, **BY)
    post_release(paper, names_checked=True, **BY)
    assert "見本台中学校&lt;b&gt;" in public_text(release.incident)


def send_correction(release, posts=True, **parts):
    if parts:
        confirmed(release.incident, **{"summary": WORDS} | parts)
    return issued(correct_dispatch(dispatch_of(release), **BY), TODAY, facts_checked=True, posts=posts)


def test_a_correction_takes_the_place_of_a_posted_release_if_the_office_says_so(release):
    post_release(release, **BY)
    with rolled_back():
        assert is_postable(correct_dispatch(dispatch_of(release), **BY), TODAY)
    with rolled_back():
        send_correction(release, posts=False)
        assert ITEMS not in public_text(release.incident)
    send_correction(release, contact="電話　2222")
    text = public_text(release.incident)
    assert "電話　2222" in text
    assert text.count("プレスリリース：") == 1
    assert "<h3>本文</h3>" in text
    take_down_release(ReleasePosting.objects.get(is_removed=False).statement, reason="掲載期間の終了", actor=SYSTEM)
    assert "訂正" in public_text(release.incident).rpartition("変更履歴")[2]


@pytest.mark.parametrize("is_page_first", [False, True])
def test_a_new_count_ends_with_the_corrected_release_posted_in_either_order(release, is_page_first):
    post_release(release, **BY)
    incident = edited(release.incident, "77名分", reason="判明したため")
    confirmed(incident)
    if is_page_first:  # else posting the release updates the summary too
        given = {name: getattr(incident, name) for name in ("publication", "publication_ground", "lock")}
        decide_publication(incident, **given, reason="誤り", **BY)
    send_correction(release)
    summary, _, posted = public_text(incident).partition("プレスリリース：")
    assert ("77名分" in summary, "（訂正）" in posted) == (True, True)
