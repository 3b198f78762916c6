"""見本の区の請求: a fiscal year whose tables are those of the ward's 運用状況, and a few requests that run.

From fixtures/demo/<ward>-requests.json: no source says anything of a single request, so each is marked as a sample.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from operator import itemgetter
from typing import Any

from disclosures.deadlines.services.deadlines import recount
from disclosures.demo.demo_samples import Sample, receive_sample, write_appeals, write_people, write_samples
from disclosures.models import (
    DisclosureRequest,
    Document,
    Ground,
    Outcome,
    OutcomeKind,
    Referral,
    RequestCorrection,
    RequestStatus,
    Withholding,
)
from nerima_core.common import fiscal_year
from nerima_core.common.working_days import is_closed
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.demo import SAMPLE, read_fixture
from registry.records.demo.demo import DemoWard

ACTION = "load_demo"
WITHDRAWN_AFTER = 5  # days
LEFT_AT_THE_END = 21  # days of the year without new requests, so that a late one moved to an open day stays in it


def load_requests(ward: DemoWard) -> None:
    """開示等請求 of a ward that has a file of them."""
    rules.require_action(SYSTEM, ACTION)
    data = read_fixture(f"{ward.key}-requests")
    if data:
        _load_year(data["year"], data)
        for place, item in enumerate(data["current"]):
            _load_current(item, ward, _texts(place, True, data))


def _load_year(plan: Mapping[str, Any], data: Mapping[str, Any]) -> None:
    samples = sorted(_samples(plan, data), key=lambda one: one.received_on)
    outcomes = write_samples(samples, plan["source_note"])
    appealed = {(one["kind"], one["outcome"]) for one in plan["outcomes"] if one.get("appeals")}
    disputed = [one for one in outcomes if (one.case.kind, one.kind) in appealed]
    write_appeals(disputed, on=fiscal_year.last_day(plan["fiscal_year"]))


def _samples(plan: Mapping[str, Any], data: Mapping[str, Any]) -> Iterator[Sample]:
    """The requests of the year, every sort of them spread evenly over it."""
    people = {
        True: write_people(plan["residents"]["persons"], plan["source_note"]),
        False: write_people(plan["others"]["persons"], plan["source_note"]),
    }
    asked = {True: 0, False: 0}
    residents = spread([(True, plan["residents"]["requests"]), (False, plan["others"]["requests"])])
    ends = spread([((one["kind"], one["outcome"]), one["requests"]) for one in plan["outcomes"]])
    lengths = iter(spread([((one["from"], one["to"]), one["requests"]) for one in plan["days"]]))
    for place, (is_resident, (kind, outcome)) in enumerate(zip(residents, ends, strict=True)):
        least, most = (WITHDRAWN_AFTER, WITHDRAWN_AFTER) if outcome == OutcomeKind.WITHDRAWN else next(lengths)
        days = timedelta(days=least + place % (most - least + 1))
        received_on = open_day(plan["fiscal_year"], place / len(ends), days)
        person = asked[is_resident] % len(people[is_resident])
        asked[is_resident] += 1
        texts = _texts(person, is_resident, data)
        requester = people[is_resident][person]
        yield Sample(kind, requester, is_resident, received_on, outcome, received_on + days, texts)


def spread[Value](shares: Sequence[tuple[Value, int]]) -> list[Value]:
    """Each value as often as its share says, evenly mixed."""
    places = [((place + 0.5) / count, value) for value, count in shares for place in range(count)]
    return [value for _, value in sorted(places, key=itemgetter(0))]


def open_day(year: int, part: float, days: timedelta) -> date:
    """A day about `part` through the year on which the offices are open, as they are `days` later."""
    first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
    day = first + timedelta(days=int(part * ((last - first).days - LEFT_AT_THE_END)))
    while is_closed(day) or is_closed(day + days):
        day += timedelta(days=1)
    return day


def _texts(place: int, is_resident: bool, data: Mapping[str, Any]) -> dict[str, str]:
    names, subjects = data["person"]["given_names"], data["subjects"]
    return {
        "name": f"見本　{names[place % len(names)]}",
        "address": data["person"]["address" if is_resident else "address_elsewhere"],
        "subject": f"見本：{subjects[place % len(subjects)]}",
    }


def _load_current(item: Mapping[str, Any], ward: DemoWard, texts: Mapping[str, str]) -> None:
    """One request as it was received, then as far as it has come."""
    on = date.fromisoformat(item["received_on"])
    case = receive_sample({**texts, "subject": f"見本：{item['subject']}"}, on, SAMPLE)
    if correction := item.get("correction"):
        _write(RequestCorrection, case, correction, sealed=("text",))
        recount(case)
        case.save_as(SYSTEM, action=ACTION)
    for referral in item.get("referrals", []):
        _write(Referral, case, referral | {"department": ward.departments[referral["department"]]})
    if "outcome" in item:
        _decide(case, item)


def _decide(case: DisclosureRequest, item: Mapping[str, Any]) -> None:
    outcome = _write(Outcome, case, item["outcome"])
    referral = case.referrals.get()
    given = item["document"] | {"outcome": outcome, "referral": referral}
    document = _write(Document, case, given, sealed=("title",))
    ground = Ground.objects.get(code=item["withholding"]["ground"])
    withheld = {"document": document, "ground": ground, "part": item["withholding"]["part"], "reason": ground.words}
    _write(Withholding, case, withheld, sealed=("part", "reason"))
    case.status = RequestStatus.DECIDED
    case.save_as(SYSTEM, action=ACTION)


def _write(model: Any, case: DisclosureRequest, values: Mapping[str, Any], sealed: Sequence[str] = ()) -> Any:
    """A row of the request; days are ISO 8601, the texts of the columns `sealed` are given in clear."""
    days = {name: date.fromisoformat(value) for name, value in values.items() if name.endswith("_on")}
    row = model(case=case, **{name: value for name, value in (values | days).items() if name not in sealed})
    row.seal(**{name: values[name] for name in sealed})
    return row.store_as(SYSTEM, action=ACTION)
