"""事故の公表: by the criteria at once or with the others of a half-year, never before it was known, never ahead."""

from datetime import date, timedelta
from functools import partial
from itertools import pairwise

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.cases.step_helpers import tab_url
from incidents.models import DutyAnswer, Incident, Publication, PublicationPolicy, StatementKind
from incidents.publication import publishing
from incidents.publication.services import publishing as services
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.incidents.factories import answered, confirmed, edited, reported, sent
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import person
from tests.wards import shared
from tests.web.test_exports import exported, shown

pytestmark = pytest.mark.django_db

ON = date(2024, 11, 1)
FIRST_HALF = next(period for period in publishing.periods(ON, 6) if period.key == "2024-09")


def criteria():
    """The four heads at once, the others by half-years."""
    row = PublicationPolicy(basis="公表基準", at_once_heads="rule43-1,rule43-2,rule43-3,rule43-4")
    return row.save_as(SYSTEM, action="edit_reference")


def opened(**values):
    incident = accept_incident(reported(**values), actor=SYSTEM)
    confirmed(incident)
    return incident


def falls_under(incident, head="rule43-4"):
    row = DutyAnswer(incident=incident, head=head, reply="yes", answered_on=ON)
    row.save_as(SYSTEM, action="load_demo")


def decided(incident, way=Publication.BATCH, **given):
    return services.decide_publication(
        incident,
        publication=way,
        **{"publication_ground": "", "lock": incident.lock, "on": ON, "actor": SYSTEM} | given,
    )


_policy, policy = shared(criteria)
_case, incident = shared(opened)
_office, office = shared(partial(signed_in, Role.OFFICE))


def test_the_criteria_suggest_at_once_for_their_heads_and_the_batch_for_all_others(policy, incident):
    assert publishing.suggestion(incident, policy).way == Publication.BATCH
    falls_under(incident, "mynumber-4")
    assert publishing.suggestion(incident, policy).way == Publication.BATCH
    falls_under(incident)
    told = publishing.suggestion(incident, policy)
    assert (told.way, "規則第43条第4号" in told.why) == (Publication.AT_ONCE, True)
    assert publishing.suggestion(incident, None) is None


@pytest.mark.parametrize("way", [Publication.AT_ONCE, Publication.WITHHELD])
def test_another_way_than_the_criteria_needs_its_ground(way, incident):
    with pytest.raises(services.GroundRequired):
        decided(incident, way)
    assert decided(incident, way, publication_ground="区長の判断による").publication == way


def test_where_the_criteria_leave_nothing_to_the_mayor_only_their_heads_are_published_at_once(policy, incident):
    policy.by_decision = False
    policy.save_as(SYSTEM, action="edit_reference")
    with pytest.raises(DomainError, match="直ちに公表できません"):
        decided(incident, Publication.AT_ONCE, publication_ground="区長の判断による")
    falls_under(incident)
    assert decided(incident, Publication.AT_ONCE).publication == Publication.AT_ONCE


def test_a_case_is_published_on_a_day_after_it_was_known_and_not_in_the_future():
    incident = opened(occurred_on="R6.5.1", department_knew_on="R6.5.10")
    falls_under(incident)
    given = {"on": ON, "actor": SYSTEM}
    with pytest.raises(DomainError, match="決まっていません"):
        services.publish_incident(incident, published_on=ON, lock=incident.lock, **given)
    incident = decided(incident, Publication.AT_ONCE)
    with pytest.raises(ValidationError, match="より前です"):
        services.publish_incident(incident, published_on=date(2024, 5, 9), lock=incident.lock, **given)
    with pytest.raises(DomainError, match="本日"):
        services.publish_incident(incident, published_on=date(2024, 11, 2), lock=incident.lock, **given)
    assert Incident.objects.get(pk=incident.pk).published_on.is_blank
    incident = services.publish_incident(incident, published_on=date(2024, 5, 12), lock=incident.lock, **given)
    assert list(publishing.published(Incident.objects.all(), ON)) == [incident]
    assert list(publishing.published(Incident.objects.all(), date(2024, 5, 11))) == []
    with pytest.raises(services.AlreadyPublished):
        services.publish_incident(incident, published_on=ON, lock=incident.lock, **given)


@pytest.mark.both_engines
def test_of_a_published_case_only_the_words_are_corrected_and_with_a_reason(incident):
    incident = decided(incident)
    (incident,) = services.publish_batch(FIRST_HALF, incidents=[incident.pk], published_on=ON, on=ON, actor=SYSTEM)
    with pytest.raises(services.AlreadyPublished):
        decided(incident, Publication.WITHHELD, publication_ground="理由")
    with pytest.raises(ReasonRequired):
        decided(incident)
    confirmed(incident, summary="直した内容")
    assert decided(incident, reason="誤字").accounts.get(is_on_page=True).summary == "直した内容"


def test_a_batch_is_all_that_wait_at_the_end_of_its_period_or_none():
    rows = [decided(opened(occurred_on=day)) for day in ("R6.3.1", "R6.9.30")]
    later = decided(opened(occurred_on="R6.10.1"))
    opened(occurred_on="R6.5.1")  # not decided
    assert list(publishing.waiting(Incident.objects.all(), FIRST_HALF)) == rows
    given = {"published_on": ON, "on": ON, "actor": SYSTEM}
    with pytest.raises(DomainError, match="この画面を開いた後に変わりました"):
        services.publish_batch(FIRST_HALF, incidents=[rows[0].pk], **given)
    keys = [row.pk for row in rows]
    with pytest.raises(ValidationError):
        services.publish_batch(FIRST_HALF, incidents=keys, **given | {"published_on": date(2024, 4, 1)})
    assert list(publishing.published(Incident.objects.all(), ON)) == []
    services.publish_batch(FIRST_HALF, incidents=keys, **given)
    assert {row.pk for row in publishing.published(Incident.objects.all(), ON)} == set(keys)
    assert Incident.objects.get(pk=later.pk).published_on.is_blank


def test_a_cancelled_case_is_published_no_more(incident):
    incident = decided(incident)
    (incident,) = services.publish_batch(FIRST_HALF, incidents=[incident.pk], published_on=ON, on=ON, actor=SYSTEM)
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    assert list(publishing.published(Incident.objects.all(), ON)) == []


def test_nobody_but_the_office_decides_and_only_what_it_has_taken_over(incident):
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
        actor = person(role, incident.department)
        with pytest.raises(NotPermitted):
            decided(incident, actor=actor)
        with pytest.raises(NotPermitted):
            services.publish_batch(FIRST_HALF, incidents=[], published_on=ON, on=ON, actor=actor)
    with pytest.raises(NotPermitted):
        decided(reported())


def test_of_two_decisions_at_once_the_second_is_refused(incident):
    decided(incident)
    with pytest.raises(StaleEdit):
        decided(incident)


@pytest.mark.parametrize(
    ("months", "labels"),
    [
        (6, ["令和6年度上期", "令和5年度下期"]),
        (12, ["令和5年度", "令和4年度"]),
        (3, ["令和6年度7月から9月まで", "令和6年度4月から6月まで"]),
    ],
)
def test_the_periods_divide_the_fiscal_year_and_have_ended(months, labels):
    assert [period.label for period in publishing.periods(ON, months)][:2] == labels
    assert next(period.key for period in publishing.periods(date(2024, 10, 1), 6)) == "2024-09"
    assert next(period.key for period in publishing.periods(date(2024, 9, 30), 6)) == "2024-03"


@given(st.dates(date(2000, 1, 1), date(2099, 12, 31)), st.sampled_from([1, 2, 3, 4, 6, 12]))
def test_periods_are_over_and_follow_each_other_without_a_gap(day, months):
    found = publishing.periods(day, months)
    assert found[0].last < day <= (found[0].last + timedelta(days=31 * months))
    assert all(earlier.last + timedelta(days=1) == later.first for later, earlier in pairwise(found))
    assert len({period.key for period in found}) == len(found) == 6


def test_the_office_decides_and_publishes_on_the_pages(office):
    incident = opened(occurred_on="R6.5.1")
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert "まとめて公表します" in page
    url = reverse("decide_publication", args=[incident.pk])
    given = boxes(office, url)
    assert given["publication"] == ""
    given |= {"publication": Publication.AT_ONCE}
    refused = office.post(url, given)
    assert (refused.status_code, "理由を入力してください" in refused.content.decode()) == (422, True)
    assert office.post(url, given | {"publication_ground": "区長の判断による"}).status_code == 303
    url = reverse("publish_incident", args=[incident.pk])
    given = boxes(office, url)
    assert office.post(url, given | {"published_on": "R6.4.1"}).status_code == 422
    assert office.post(url, given | {"published_on": "R6.6.1"}).status_code == 303
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert ("公表済" in page, "令和6年6月1日" in page) == (True, True)


def test_the_batch_is_published_on_its_page_and_a_case_that_came_since_is_shown_first(office):
    first = decided(opened(occurred_on="R6.5.1"))
    url = f"{reverse('publish_batch')}?period=2024-09"
    form = office.get(url).context["form"]
    assert form.fields["incidents"].initial == [first.pk]
    second = decided(opened(occurred_on="R6.6.1"))
    refused = office.post(url, {"published_on": "R6.11.1", "incidents": [first.pk]})
    assert (refused.status_code, "開いた後に変わりました" in refused.content.decode()) == (422, True)
    done = office.post(url, {"published_on": "R6.11.1", "incidents": [first.pk, second.pk]})
    assert done.status_code == 303
    assert "公表を待っている事故はありません" in office.get(url).content.decode()


def test_a_case_that_applies_by_its_facts_is_neither_proposed_for_the_batch_nor_goes_out_in_it_before_it_is_judged(
    office,
):
    incident = opened(occurred_on="R6.5.1", department_knew_on="R6.5.1")
    incident = decided(incident)
    incident = edited(incident, "101名分")
    batch = f"{reverse('publish_batch')}?period=2024-09"
    refused = office.post(batch, {"published_on": "R6.11.1", "incidents": [incident.pk]})
    assert (refused.status_code, "先に報告義務を判定してください" in refused.content.decode()) == (422, True)
    assert Incident.objects.get(pk=incident.pk).published_on.is_blank
    other = accept_incident(reported(figures="101名分", occurred_on="R6.5.1"), actor=SYSTEM)
    page = office.get(tab_url(other, "duties")).content.decode()
    assert ("事故の内容では規則第43条第4号" in page, "まとめて公表します" in page) == (True, False)
    url = reverse("decide_publication", args=[other.pk])
    given = boxes(office, url)
    assert given["publication"] == ""
    batched = {"publication": Publication.BATCH, "publication_ground": "影響のため"}
    assert office.post(url, given | batched).status_code == 422
    answered(other, timezone.localdate(), rule43_4="no")
    assert office.post(url, boxes(office, url) | batched).status_code == 303


def test_without_criteria_the_batch_page_says_so(policy, office):
    policy.valid_to = date(2020, 1, 1)
    policy.save_as(SYSTEM, action="edit_reference")
    assert "公表の基準が登録されていません" in office.get(reverse("publish_batch")).content.decode()


def test_the_batch_and_its_file_agree_and_ask_the_same_for_many_as_for_few():
    office = Visitor(person(Role.OFFICE))
    decided(opened(occurred_on="R6.5.1"))
    urls = [f"{reverse('publish_batch')}?period=2024-09{more}" for more in ("", "&export=csv-utf8")]
    few = [statements(lambda url=url: office.get(url)) for url in urls]
    for _ in range(3):
        decided(opened(occurred_on="R6.5.1"))
    assert [statements(lambda url=url: office.get(url)) for url in urls] == few
    assert max(few) <= 13
    assert exported(office, urls[0], "csv-utf8") == shown(office, urls[0])


def everybody_reads(**values):
    """A case published on the day `ON`, its summary and cause in its own words."""
    given = {"cause": "確認が不十分であったため", "department_knew_on": "R6.5.10"} | values
    incident = decided(opened(**given), Publication.AT_ONCE, publication_ground="区長の判断による")
    return services.publish_incident(incident, published_on=ON, lock=incident.lock, on=ON, actor=SYSTEM)


def test_a_case_that_the_press_was_told_of_is_not_kept_back(office, incident):
    sent(incident, StatementKind.PRESS_RELEASE, date(2024, 5, 12))
    url = reverse("decide_publication", args=[incident.pk])
    given = boxes(office, url) | {"publication": "withheld", "publication_ground": "影響のため"}
    refused = office.post(url, given)
    assert (refused.status_code, "令和6年5月12日にプレスリリースで" in refused.content.decode()) == (422, True)
    assert Incident.objects.get(pk=incident.pk).publication == ""


def test_a_case_that_fell_under_a_head_since_its_decision_is_not_published_with_the_batch_unasked(office, incident):
    incident = decided(incident)
    falls_under(incident)
    given = {"incidents": [incident.pk], "published_on": ON, "on": ON, "actor": SYSTEM}
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert "現在の基準では「直ちに公表」です。" in page
    with pytest.raises(DomainError, match="通知の誤送付"):
        services.publish_batch(FIRST_HALF, **given)
    assert Incident.objects.get(pk=incident.pk).published_on.is_blank
    decided(Incident.objects.get(pk=incident.pk), publication_ground="関係者への影響を考えたため")
    assert "現在の基準では" not in office.get(tab_url(incident, "duties")).content.decode()
    (incident,) = services.publish_batch(FIRST_HALF, **given)
    assert not incident.published_on.is_blank


def test_the_administrator_ticks_the_heads_by_their_words(client, policy):
    client.force_login(person(Role.ADMIN))
    address = reverse("admin:incidents_publicationpolicy_change", args=[policy.pk])
    shown = client.get(address)
    assert "本人の数が100人を超える" in shown.text
    assert shown.context["adminform"].form["at_once_heads"].value() == policy.head_codes
    typed = {"basis": "基準", "batch_months": 6, "at_once_heads": ["rule43-1", "mynumber-2"], "change_reason": "改正"}
    assert client.post(address, typed).status_code == 302
    assert PublicationPolicy.objects.get().head_codes == ["rule43-1", "mynumber-2"]


class TestAPublishedCase:
    _published, public = shared(everybody_reads, scope="class")

    def test_an_edit_can_neither_publish_a_case_nor_take_a_published_one_away(self, office, incident, public):
        for one in (incident, public):
            before = one.published_on
            url = reverse("edit_incident", args=[one.pk])
            given = boxes(office, url)
            for day in ("R6.6.1", "R30.1.1", ""):
                lock = Incident.objects.get(pk=one.pk).lock
                assert office.post(url, given | {"published_on": day, "lock": lock}).status_code == 303
                assert Incident.objects.get(pk=one.pk).published_on == before
            assert edited(Incident.objects.get(pk=one.pk), "2名分", published_on="R6.6.1").published_on == before

    def test_the_day_of_publication_is_put_right_with_a_reason(self, office, public):
        url = reverse("decide_publication", args=[public.pk])
        given = boxes(office, url)
        assert given["published_on"] == "令和6年11月1日"
        assert office.post(url, given | {"published_on": "R6.10.31"}).status_code == 422
        ahead = office.post(url, given | {"published_on": "R30.1.1", "reason": "誤記"})
        assert (ahead.status_code, "までの日にしてください" in ahead.content.decode()) == (422, True)
        early = office.post(url, given | {"published_on": "R6.5.9", "reason": "誤記"})
        assert (early.status_code, "より前です" in early.content.decode()) == (422, True)
        assert office.post(url, given | {"published_on": "R6.10.31", "reason": "誤記"}).status_code == 303
        assert Incident.objects.get(pk=public.pk).published_on.start == date(2024, 10, 31)
