"""はじめの画面のうち、見通し: how the year goes, and how far the next meeting of the council is prepared.

Fragments that the first page fetches: what waits for a person is shown before whole registers are counted.
"""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from common import fiscal_year
from councils.agenda import agenda
from councils.models import Answer, BlockKind, Meeting
from councils.papers import readiness
from disclosures.statistics.behind import REQUESTS
from disclosures.statistics.behind import Figure as Counted
from disclosures.statistics.reading import requests_by_year
from home.administration import Figure
from incidents.models import Incident
from reports.facts import stocks_on
from reports.links import LISTS

REGISTERS = {"activities": "業務の登録", "outsourcings": "外部委託", "linkages": "電算結合"}


@require_GET
def year_so_far(request: HttpRequest) -> HttpResponse:
    """年度の動き: the first figures of the yearly report as they stand today, each beside that of the year before."""
    today = timezone.localdate()
    year = fiscal_year.of(today)
    figures = [*_in_force(today, fiscal_year.last_day(year - 1)), *_cases(year)]
    return render(request, "home/_year.html", {"year": fiscal_year.label(year), "today": today, "figures": figures})


def _in_force(today: date, year_end: date) -> Iterator[Figure]:
    stocks = stocks_on(today, year_end)
    for code, label in REGISTERS.items():
        now, before = stocks[today][code] or 0, stocks[year_end][code]
        yield Figure(label, now, "件", _beside("前年度末", before), reverse(LISTS[code]))


def _cases(year: int) -> Iterator[Figure]:
    asked = requests_by_year()
    url = f"{reverse('request_list')}?figure={Counted(year, REQUESTS).key}"
    yield Figure("開示等請求", asked.get(year, 0), "件", _beside("前年度", asked.get(year - 1)), url)
    now, before = (Incident.objects.in_fiscal_year(one).count() for one in (year, year - 1))
    yield Figure("事故", now, "件", _beside("前年度", before or None), f"{reverse('incident_list')}?year={year}")


def _beside(when: str, number: int | None) -> str:
    return f"{when} 記録なし" if number is None else f"{when} {number:,}件"


@require_GET
def next_meeting(request: HttpRequest) -> HttpResponse:
    """次回の審議会: its items, how many of them have a paper, who has answered, and how much is still missing."""
    today = timezone.localdate()
    ahead = Meeting.objects.filter(status__in=readiness.UNDER_WAY, held_on__gte=today)
    meeting = ahead.select_related("body").order_by("held_on", "pk").first()
    return render(request, "home/_next_meeting.html", _preparation(meeting, today) if meeting else {})


def _preparation(meeting: Meeting, today: date) -> dict:
    parts = agenda.read(meeting)
    lines = [line for part in parts for line in part.lines]
    answers = Counter(meeting.attendances.seated().values_list("answer", flat=True))
    with_paper = sum(bool(line.papers) for line in lines)
    papers_wait = meeting.papers_due_on and with_paper < len(lines)
    counts = [(answer.label, answers[answer]) for answer in Answer if answers[answer]]
    if meeting.is_written:
        counts = [("書面の回答", meeting.attendances.replied().count())]
    return {
        "meeting": meeting,
        "days_left": (meeting.held_on - today).days,
        "items": len(lines),
        "consultations": sum(line.item.block.kind == BlockKind.CONSULTATION for line in lines),
        "with_paper": with_paper,
        "papers_wait": papers_wait,
        "answers": counts,
        "missing": len(readiness.remarks(meeting, parts)),
    }
