"""A posted release is brought up to date by a 続報."""

import pytest
from django.urls import reverse

from incidents.duties.services.duties import exempt_notice
from incidents.follow_up_notices.services import waive_update
from incidents.models import Incident, ReleasePosting, Statement
from incidents.publication.services.postings import post_release, take_down_release
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.history.write_context import SYSTEM
from tests.client import Client
from tests.dispatches.desk import dispatch_of
from tests.ending import end_transaction
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import confirmed, sent
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, RELEASE, change, owed, retold, submit
from tests.incidents.test_statements import complete, drafted, issued, page, texts
from tests.public.test_incidents import address
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
SUMMARY = "名簿を紛失しました。"
RECOVERED = "22通を全て回収しました。17通は未開封でした。"


def _recovered_after_posting():
    officer = officer_with_policy()
    incident = leak("22名分", "rule43_1", has_special_care=True, recovery="part", **FACTS)
    incident.store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    confirmed(incident, summary=SUMMARY)
    sent(incident, FINAL, TODAY, "act")
    sent(incident, LETTER, TODAY)
    post_release(issued(complete(drafted(incident, RELEASE, day=TODAY)), TODAY), **BY)
    change(incident, "22名分", recovery="all", recovery_note=RECOVERED)
    confirmed(incident, summary=SUMMARY)
    for audience in ("persons", "press"):
        lock = Incident.objects.get().lock
        waive_update(incident, audience=audience, reason="経過のみのため", lock=lock, **BY)
    return officer


_rows, officer = shared(_recovered_after_posting)


def issue_sequel(officer, typed, status=303):
    client = DeskUser(officer).client
    sequel = complete(drafted(Incident.objects.get(), RELEASE, day=TODAY))
    url = page("issue_statement", sequel)
    shown = boxes(client, url)
    assert not shown.get("posts")
    response = client.post(url, shown | {"issuing": "left", "sent_on": TODAY, "means": "web"} | typed)
    assert response.status_code == status
    return sequel, response


def public_page():
    end_transaction()
    return Client().get(address(Incident.objects.get())).text


def test_only_the_public_page_is_owed_the_recovery_and_the_sequel_goes_on_it(officer):
    first = Statement.objects.get(kind=RELEASE)
    printed = texts(first)
    assert owed() == ["public"]
    assert DeskUser(officer).visit(first.incident).present_step == "公表内容の訂正"
    _, refused = issue_sequel(officer, {}, 422)
    assert list(refused.context["form"].errors) == ["posts"]
    issue_sequel(officer, {"posts": "True"})
    assert public_page().rindex(RECOVERED) < public_page().index("一部を回収")
    assert owed() == []
    assert texts(first) == printed
    assert [public_page().count(f"{word}</") for word in ("続報", "更新", "訂正", " 変更")] == [2, 0, 0, 0]
    assert [release.count("<h3>本文</h3>") for release in public_page().split("プレスリリース：")[1:]] == [1, 1]
    assert "<strong>続報</strong>" in Client().get(reverse("public_front")).text
    assert "<title>続報：" in Client().get(reverse("public_feed")).text


@pytest.mark.parametrize(("posts", "stay"), [("True", 2), ("False", 0)])
def test_a_correction_of_the_page_keeps_the_first_release_under_its_posted_sequel_or_warns(officer, posts, stay):
    retold(Incident.objects.get(), "20名分")
    sequel, _ = issue_sequel(officer, {"posts": posts})
    assert "全て回収しました" in texts(sequel)["state"]
    assert ("public" in owed()) == (posts == "False")  # posting the sequel corrects the page
    if posts == "False":
        client = DeskUser(officer).client
        url = reverse("decide_publication", args=[sequel.incident_id])
        assert "先に続報を掲載" in client.get(url).text
        assert client.post(url, boxes(client, url) | {"reason": "再集計のため"}).status_code == 303
    assert ReleasePosting.objects.filter(is_removed=False).count() == stay
    assert Incident.history.latest("history_id").action_label == "事故の公表内容の訂正"
    history = sequel.incident.get_absolute_url() + "?tab=history"
    assert "事故の公表方法の決定" not in DeskUser(officer).client.get(history).text


def test_a_posted_release_that_alone_reads_otherwise_is_a_task_until_it_is_replaced_or_taken_down(officer):
    issue_sequel(officer, {"posts": "True"})
    confirmed(Incident.objects.get(), summary=SUMMARY, title="別の件名")
    assert owed() == ["press", "posting"]
    sequel, _ = issue_sequel(officer, {"posts": "False"})
    assert owed() == ["posting"]
    assert "続報を公表ページに掲載" in DeskUser(officer).visit(sequel.incident).text
    for posting in ReleasePosting.objects.all():
        take_down_release(posting.statement, reason="古いため", actor=SYSTEM)
    assert owed() == []


def test_a_sequel_that_is_announced_later_is_posted_then(officer):
    sequel, _ = issue_sequel(officer, {"posts": "True", "issuing": "print"})
    assert RECOVERED not in public_page()
    record_sending(dispatch_of(sequel), sent_on=TODAY, way="web", **BY)
    assert RECOVERED in public_page()


def test_a_release_that_may_stand_for_the_notice_is_owed_again_once_it_is_taken_down(officer):
    incident = retold(Incident.objects.get(), "25名分")
    measure = {"exemption": "difficult", "measure": "ホームページに掲載する", "done_on": TODAY}
    exempt_notice(incident, **measure, lock=incident.lock, **BY)
    client = DeskUser(officer).client
    submit(client, "waive_update", incident, audience="press", reason="軽微なため")
    submit(client, "decide_publication", incident, reason="再集計のため")
    assert "posting" in owed()

    def is_reported_done():
        report = drafted(Incident.objects.get(), FINAL, "act", day=TODAY)
        return "掲載する（実施済み）" in texts(report)["person_response"]

    with rolled_back():
        assert not is_reported_done()
    with rolled_back():
        submit(client, "waive_update", incident, audience="posting", reason="区のサイトに別に掲載しているため")
        assert "posting" not in owed()
        assert is_reported_done()
    issue_sequel(officer, {"posts": "True"})
    assert "posting" not in owed()
    assert is_reported_done()


@pytest.mark.parametrize("posts", [True, False])
def test_a_first_release_is_asked_about_as_a_sequel_is(officer, posts):
    incident = leak("22名分", "rule43_1", has_special_care=True, **FACTS)
    incident.store_as(SYSTEM, action="decide_publication", publication="at_once")
    confirmed(incident, contact="見本課　電話　03-0000-1111")
    client = DeskUser(officer).client
    url = page("issue_statement", complete(drafted(incident, RELEASE, day=TODAY)))
    left = boxes(client, url) | {"issuing": "left", "sent_on": TODAY, "means": "web"}
    assert list(client.post(url, left).context["form"].errors) == ["posts"]
    assert client.post(url, left | {"posts": posts}).status_code == 303
    end_transaction()
    public = Client().get(address(incident))
    assert (public.status_code, "03-0000-1111" in public.text) == (200, posts)
