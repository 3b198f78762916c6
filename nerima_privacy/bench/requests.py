"""Many finished requests, written in bulk."""

import math
from datetime import timedelta

from disclosures.demo.demo_samples import Sample, write_people, write_samples
from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from nerima_core.common import fiscal_year
from nerima_privacy.bench.rows import BATCH

FIRST_YEAR, YEARS = 2001, 20  # before the ward's own requests
TEXTS = {"subject": "測定用の記録", "name": "見本　花子", "address": "見本市見本町99番99号"}
OUTCOMES = (OutcomeKind.FULL, OutcomeKind.PARTIAL, OutcomeKind.ABSENT, OutcomeKind.WITHDRAWN)


def add(count: int, first: int = 0) -> None:
    """Finished requests `first` to `count`, as many in each year; every third is of somebody who asked before."""
    a_year = math.ceil(count / YEARS)
    for year in range(FIRST_YEAR, FIRST_YEAR + YEARS):
        for start in range(math.ceil(first / YEARS), a_year, BATCH):
            _add_batch(year, range(start, min(start + BATCH, a_year)))


def _add_batch(year: int, places: range) -> None:
    people = write_people(math.ceil(len(places) * 2 / 3), "測定用")
    first = fiscal_year.first_day(year)
    samples = []
    for place in places:
        on = first + timedelta(days=place % 340)
        person = people[place % len(people)]
        outcome = OUTCOMES[place % len(OUTCOMES)]
        decided_on = on + timedelta(days=1 + place % 15)
        samples.append(Sample(RequestKind.DISCLOSURE, person, place % 4 > 0, on, outcome, decided_on, TEXTS))
    write_samples(samples, "測定用", first_serial=places.start + 1)
