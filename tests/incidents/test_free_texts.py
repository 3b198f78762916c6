"""No duty, task or figure follows from the words of a free text."""

from dataclasses import astuple
from typing import NamedTuple

import pytest

from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import close_incident
from incidents.duties.services.tellings import edit_tellings
from incidents.duties.standing import duties_of
from incidents.models import Incident, StatementKind
from incidents.models.quantities import total_persons
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.timeline.chronicle_reading import Line
from incidents.timeline.services import edit_timeline
from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from tests.home.dashboards import groups
from tests.incidents.desk_user import officer_with_policy
from tests.incidents.factories import answered, confirmed, edited, known
from tests.incidents.test_case_page import TODAY
from tests.incidents.test_statements import complete, drafted, issued
from tests.incidents.test_steps import CLEAR
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
_rows, officer = shared(officer_with_policy)


class Words(NamedTuple):
    title: str
    summary: str
    public_summary: str
    counted: str
    items: str
    later_items: str
    cause: str
    later_cause: str
    contact: str
    later_contact: str
    event: str
    measure: str
    told_name: str
    note: str


# These are the words in which a meaning could be found.
SUGGESTIVE = Words(
    title="マイナンバー入りの名簿の紛失",
    summary="不正アクセスで300名分の口座番号が漏れたかもしれない。",
    public_summary="140名分の名簿の所在が、分からなくなっています。",
    counted="対象者",
    items="氏名、口座番号",
    later_items="氏名、口座番号と暗証番号",
    cause="確認不足",
    later_cause="確認不足と盗難",
    contact="収納課\n電話　03-0000-1111",
    later_contact="収納課\n電話　03-0000-2222",
    event="本人140名に通知し、速報を提出した。",
    measure="本人への通知を複数人で確認する。",
    told_name="個人情報保護委員会",
    note="確報を提出し、全て説明した。",
)
NEUTRAL = Words(*(f"見本の文{letter}" for letter in "あいうえおかきくけこさしすせ"))


def standing(officer):
    """Return the duties, the tasks and the figures, without the texts that they quote."""
    incident = Incident.objects.get()
    duties = duties_of(incident, TODAY)
    return {
        "heads": [
            (question.head.code, question.suggestion.reply, question.is_overtaken) for question in duties.questions
        ],
        "reports": [(deadline.title, deadline.last, deadline.is_met) for deadline in duties.deadlines],
        "follow-ups": [(follow_up.law, follow_up.label) for follow_up in duties.follow_ups],
        "notice": (duties.notice.is_open, astuple(duties.notice.groups)[:6]),
        "tasks": [(group.code, task.verb, task.day) for group in groups(officer, TODAY) for task in group.rows],
        "figures": total_persons(incident.quantities.all()),
    }


def course(words, persons, is_reportable):
    """Take an incident from its report to later findings, and yield the name of each stage."""
    figures = f"{words.counted}{persons}名分"

    def change(figures=figures, **values):
        return edited(Incident.objects.get(), figures, **values)

    def confirm(**parts):
        confirmed(Incident.objects.get(), **{"summary": words.public_summary, "contact": words.contact} | parts)

    texts = {name: getattr(words, name) for name in ("title", "summary", "cause")}
    given = {"data_items": words.items, "recovery": "none", "leakage": "yes", "has_private_note": True}
    incident = known(str(TODAY), figures=figures, **texts, **given, **CLEAR)
    yield "accepted"
    incident = answered(incident, TODAY, rule43_4="yes" if is_reportable else "no")
    edit_timeline(incident, lines=[Line(PartialDate.of(TODAY), "", words.event)], actor=SYSTEM)
    edit_measures(incident, values={"text": words.measure}, **BY)
    confirm()
    call = {"told_on": PartialDate.of(TODAY), "means": "phone", "name": words.told_name, "note": words.note}
    edit_tellings(incident, values={"audience": "state", **call}, **BY)
    edit_tellings(incident, values={"audience": "persons", "persons": 1, "reach": "owed", **call}, **BY)
    yield "judged"
    if is_reportable:
        for kind, law in ((StatementKind.NOTICE, ""), (StatementKind.FINAL, "act")):
            issued(complete(drafted(Incident.objects.get(), kind, law, TODAY)), TODAY)
    decision = {"publication_ground": words.note, "reason": ""}
    incident = Incident.objects.get()
    incident = decide_publication(incident, publication="at_once", lock=incident.lock, **decision, **BY)
    publish_incident(incident, published_on=TODAY, lock=incident.lock, **BY)
    yield "told"
    for stage, values in {
        "recovered": {"recovery": "all"},
        "items": {"data_items": words.later_items},
        "count": {"figures": f"{words.counted}{persons + 1}名分"},
        "cause": {"cause": words.later_cause},
    }.items():
        with rolled_back(stage):
            change(**values)
            yield stage
    with rolled_back("contact"):
        confirm(contact=words.later_contact)
        yield "contact"
    close_incident(Incident.objects.get(), **BY)
    yield "closed"


@pytest.mark.parametrize(("persons", "is_reportable"), [(1, False), (140, True)], ids=["plain", "reportable"])
def test_other_words_give_the_same_duties_tasks_and_figures(officer, persons, is_reportable):
    courses = []
    for words in (SUGGESTIVE, NEUTRAL):
        with rolled_back():
            courses.append({stage: standing(officer) for stage in course(words, persons, is_reportable)})
    suggestive, neutral = courses
    differing = [
        (stage, part) for stage in neutral for part in neutral[stage] if suggestive[stage][part] != neutral[stage][part]
    ]
    assert not differing, str(differing)
    assert neutral["items"]["notice"][0] is is_reportable
    assert neutral["recovered"]["tasks"] != neutral["told"]["tasks"] != neutral["contact"]["tasks"]
