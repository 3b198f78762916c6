"""事故の速さ: the list, the search and the similar cases, over many cases."""

import uuid
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Any
from urllib.parse import urlencode

from django.db import transaction
from django.urls import reverse

from incidents.demo.demo_publication import load_accounts
from incidents.models import CauseCode, Incident, IncidentDepartment, IncidentKind, IncidentStatus, Quantity
from nerima_core.common.paging import PER_PAGE
from nerima_core.common.wareki import PartialDate
from nerima_core.organization.models import Department
from nerima_privacy.bench.rows import BATCH, BenchWard, written
from nerima_privacy.bench.searches import MANY, WITH_FEW, require_hits
from nerima_privacy.bench.timing import Line, counted, statements, timed, within
from nerima_privacy.bench.visitors import Visitor, of_django

ROUNDS = 15
TO_LIST, TO_FIRST_PAGE = 0.9, 1.3  # as the other lists
TO_ADMIN = 0.5  # of 50,000 cases; chosen: no design names it
AFTERWARDS = "受け取った人からの連絡で分かり、職員が訪問して回収し、おわびした。"
COMMON, RARE = "同封", "電子証明書"
FIRST_DAY, DAYS = date(2000, 4, 1), 9000
MOST_ON_A_PAGE = 30  # each panel of a case asks for itself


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


def incident_lines(ward: BenchWard) -> Iterator[Line]:
    """Seen by the office, which sees every case."""
    office, django, rounds = Visitor(ward.office), of_django(ward.office), min(ROUNDS, ward.most_rounds)
    first, peer = office.getter(reverse("incident_list")), reverse("plain:incidents_incident_changelist")
    count = Incident.objects.count()
    last = office.getter(f"{reverse('incident_list')}?page={max(1, count // PER_PAGE)}")
    yield timed("事故の一覧：最初のページ／素の管理画面", first, django.getter(peer), target=TO_LIST, rounds=rounds)
    yield timed("事故の一覧：最後のページ／最初のページ", last, first, target=TO_FIRST_PAGE, rounds=rounds)
    to_admin = TO_ADMIN if count >= MANY else WITH_FEW
    for word in (COMMON, RARE):
        require_hits(ward, word, "incident")
        page = office.getter(f"{reverse('search')}?{urlencode({'q': word, 'kind': 'incident'})}")
        admin = django.getter(f"{peer}?{urlencode({'q': word})}")
        yield timed(f"事故の検索（{word}）／素の管理画面の検索", page, admin, target=to_admin, rounds=rounds)
        narrowed = office.getter(f"{reverse('incident_list')}?{urlencode({'q': word})}")
        yield timed(f"事故の一覧（{word}）／素の管理画面の検索", narrowed, admin, target=to_admin, rounds=rounds)
    for words, url in _pages_of_one().items():
        yield within(words, office.getter(url), rounds=rounds)


def incident_statements(ward: BenchWard) -> dict[str, int]:
    """Statements of the page of a case and of its similar ones, with few cases and again with many."""
    office = Visitor(ward.office)
    return {words: statements(office.getter(url)) for words, url in _pages_of_one().items()}


def incident_statement_lines(few: dict[str, int], many: dict[str, int]) -> Iterator[Line]:
    """With all cases (value) and with the demo ward's own (floor)."""
    for words, count in many.items():
        yield counted(words, count, few[words], most=MOST_ON_A_PAGE)


def _pages_of_one() -> dict[str, str]:
    case = Incident.objects.earliest("pk")
    return {
        "事故のページ（似た事故をふくむ）": case.get_absolute_url(),
    }
