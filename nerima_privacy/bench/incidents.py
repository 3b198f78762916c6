"""Many closed incidents, written in bulk."""

import uuid
from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from django.db import transaction

from incidents.demo.demo_publication import load_accounts
from incidents.models import CauseCode, Incident, IncidentDepartment, IncidentKind, IncidentStatus, Quantity
from nerima_core.common.wareki import PartialDate
from nerima_core.organization.models import Department
from nerima_privacy.bench.rows import BATCH, written

AFTERWARDS = "受け取った人からの連絡で分かり、職員が訪問して回収し、おわびした。"
FIRST_DAY, DAYS = date(2000, 4, 1), 9000


def add(count: int, first: int = 0) -> None:
    """Closed cases `first` to `count`, of all kinds, causes and departments in turn, with 所管, figure and account."""
    kinds, causes = list(IncidentKind.objects.filter(is_attack=False)), list(CauseCode.objects.all())
    departments = list(Department.objects.exclude(parent=None))
    for start in range(first, count, BATCH):
        _add_batch(range(start, min(start + BATCH, count)), kinds, causes, departments)


@transaction.atomic
def _add_batch(places: Sequence[int], kinds: Sequence[Any], causes: Sequence[Any], departments: Sequence[Any]) -> None:
    cases = [
        Incident(
            title=f"{kinds[place % len(kinds)].name}（測定用{place}）", kind=kinds[place % len(kinds)],
            cause_code=causes[place // 3 % len(causes)], department=departments[place % len(departments)],
            status=IncidentStatus.CLOSED, occurred_on=PartialDate.of(FIRST_DAY + timedelta(days=place * 7 % DAYS)),
            summary=text(place), cause="封入のときの確認が不十分であったため", token=uuid.uuid4(),
        )
        for place in places
    ]  # fmt: skip
    written(cases)
    written([IncidentDepartment(incident=row, department=row.department, name=row.department.name) for row in cases])
    written([Quantity(incident=row, value=1 + row.pk % 90, unit="名分") for row in cases])
    load_accounts()


def text(place: int) -> str:
    """About 100 characters, all with 同封, one in 1,000 with 電子証明書."""
    paper = "電子証明書" if place % 1000 == 0 else "医療費通知" if place % 3 else "名簿"
    return f"本人あての書類を送付する際、別人の{paper}（{place}）も同封し、送付した。{AFTERWARDS}"
