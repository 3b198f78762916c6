"""事故の一覧: narrowed by words, figures and day; in few statements, however many cases there are."""

from functools import partial

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.models import CauseCode, Incident, IncidentDepartment
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.incidents import add
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.ending import end_transaction
from tests.incidents.factories import IncidentKindFactory, reported
from tests.incidents.pages import as_released, signed_in
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.wards import shared
from tests.web.test_exports import exported, shown

pytestmark = pytest.mark.django_db
LIST = "incident_list"


def of(client, query=""):
    """The answer of the list to a query."""
    return client.get(f"{reverse(LIST)}{query}")


def cases(client, query=""):
    return of(client, query).context["rows"]


_cause, cause = shared(lambda: CauseCode(name="BCCの取りちがえ", position=1).save_as(SYSTEM, action="edit_reference"))
_office, office = shared(partial(signed_in, Role.OFFICE))


def two_cases():
    """An early case, and a late one of another kind, by other hands and of another cause."""
    early = reported(title="早い", occurred_on="R5.4.1", kind=IncidentKindFactory(name="紛失", position=2))
    late = reported(
        title="遅い",
        occurred_on="R6.4.1",
        kind=IncidentKindFactory(name="漏えい", position=1),
        actor="contractor",
        cause_code=CauseCode.objects.get(),
    )
    return early, late


def test_words_find_departments_causes_and_what_came_of_a_case(office):
    case = reported(DepartmentFactory(name="収納課"), cause="宛名の確認不足", actor_note="区内病院")
    reported(DepartmentFactory(name="学務課"))
    for word in ("収納", "宛名の確認", "区内病院"):
        assert cases(office, f"?q={word}") == [case], word
    share = case.departments.get()
    share.is_removed = True
    share.save_as(SYSTEM, action="edit_incident")
    IncidentDepartment(incident=case, name="納税課").save_as(SYSTEM, action="edit_incident")
    assert (cases(office, "?q=収納課"), cases(office, "?q=納税課")) == ([], [case])


def test_words_find_nothing_out_of_sight():
    own = DepartmentFactory()
    mine = reported(own, title="通知の誤送付")
    reported(DepartmentFactory(), title="通知の誤送付")
    assert cases(signed_in(Role.CLERK, own), "?q=誤送付") == [mine]


@pytest.fixture
def many():
    """120 closed cases of three kinds and two departments."""
    for place, name in enumerate(("誤送付", "誤送信", "紛失")):
        IncidentKindFactory(name=name, position=place)
    ward = OrganFactory()
    for name in ("収納課", "学務課"):
        DepartmentFactory(name=name, parent=ward)
    add(120)


def test_three_pages_of_cases_ask_for_no_more_than_one_does(cause):
    section = DepartmentFactory(parent=OrganFactory())
    visitors = [Visitor(person(role, section)) for role in (Role.OFFICE, Role.AUDITOR, Role.CLERK)]
    kind = reported(section).kind
    narrowed = f"?q=同封&kind={kind.pk}&cause={cause.pk}&year=2010&actor=ward&status=closed&as_of=R6.4.1"
    queries = ["", "?q=通知", "?page=3", "?month=2010-05&department=収納課", narrowed]
    urls = [reverse(LIST) + query for query in queries]

    def counted():
        end_transaction()
        return [[statements(lambda url=url, one=one: one.get(url)) for url in urls] for one in visitors]

    few = counted()
    add(120)
    now = counted()
    assert [row[:3] for row in now] == [row[:3] for row in few]
    assert max(map(max, now)) <= 8  # three of them: the 移行値, and the departments and figures of a page


def test_all_pages_together_hold_each_case_once_the_newest_first(many, office):
    found = [row for page in range(1, 4) for row in cases(office, f"?page={page}")]
    expected = Incident.objects.order_by("-occurred_on__start", "-pk")
    assert [row.pk for row in found] == list(expected.values_list("pk", flat=True))
    frame = of(office).context["list"]
    assert (frame["pager"].words, frame["count"]) == ("1〜50件目（120件）", "120件")


class TestTwoCases:
    _cases, two = shared(two_cases, scope="class")

    def test_a_state_is_told_by_a_symbol_and_in_words(self, office):
        (row, *_) = of(office).text.split("<tbody>")[1].split("</tr>")
        assert '<use href="#i-inbox"/></svg>所管課から報告' in row

    def test_it_is_narrowed_by_words_by_each_parameter_and_by_a_day(self, two, cause, office):
        early, late = two
        assert cases(office) == [late, early]
        assert cases(office, "?q=早い") == [early]
        assert cases(office, "?q=早い 遅い") == []
        assert cases(office, "?q=。") == [late, early]
        assert cases(office, f"?kind={late.kind_id}") == [late]
        assert cases(office, f"?cause={cause.pk}") == [late]
        assert cases(office, "?cause=unknown") == [early]
        assert cases(office, "?year=2023") == [early]
        assert cases(office, "?actor=contractor") == [late]
        assert cases(office, "?as_of=R5.12.31") == [early]
        assert cases(office, "?status=closed") == []
        assert cases(office, f"?year=2024&kind={early.kind_id}") == []

    def test_what_a_link_asks_for_is_told_and_can_be_taken_off(self, cause, office):
        frame = of(office, "?year=1950&kind=99999&q=早い").context["list"]
        assert [(chip["label"], chip["url"]) for chip in frame["filters"]] == [
            ("種別：99999番", "?year=1950&q=%E6%97%A9%E3%81%84"),
            ("昭和25年度に発生", "?kind=99999&q=%E6%97%A9%E3%81%84"),
        ]
        assert (frame["keep"], frame["has_rows"]) == ([("kind", "99999"), ("year", "1950")], False)
        assert of(office, f"?cause={cause.pk}").context["list"]["filters"][0]["label"] == "原因：BCCの取りちがえ"

    def test_a_year_leaves_out_what_was_cancelled_as_its_figures_do_unless_that_is_asked_for(self, two, office):
        early, late = two
        cancel_incident(accept_incident(late, actor=SYSTEM), reason="事故ではなかった", actor=SYSTEM)
        assert cases(office) == [late, early]
        assert cases(office, "?year=2024") == []
        assert cases(office, "?as_of=R6.4.30") == [late, early]
        assert cases(office, "?year=2024&status=cancelled") == [late]
        assert cases(office, "?as_of=R6.4.30&status=cancelled") == [late]

    def test_the_list_and_its_file_agree(self):
        office = Visitor(person(Role.OFFICE))
        page = shown(office, reverse(LIST))
        assert len(page) == 3
        assert exported(office, reverse(LIST), "csv-utf8") == as_released(page)


def test_the_persons_of_a_case_are_a_number_whatever_else_it_counts(office):
    large, *_ = (reported(figures=figures) for figures in ("150名分", "300件", "2名分"))
    assert cases(office, "?f.対象の人数.from=100") == [large]
