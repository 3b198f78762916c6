"""Benchmarks 情報の流れ and a partner's page, with their files, against the list of one register."""

from collections.abc import Iterator
from urllib.parse import urlencode

from django.urls import reverse

from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, timed
from nerima_privacy.bench.visitors import Visitor
from registry.records.models import OutsourcingVersion
from registry.records.partners.names import partner_named
from registry.records.register.companies import company_url

ROUNDS = 15
FILE_ROUNDS = 3
TO_REGISTER = 1.5
_FILES = {
    "Excel": {"export": "xlsx"},
    "PDF": {"export": "pdf", "f.業務登録番号.has": "5000-0"},  # ten rows, since a long list is not printed
}


def mixed_list_lines(ward: BenchWard) -> Iterator[Line]:
    """Time both pages and their files. The partner has all the added outsourcings, and each file has only those."""
    office = Visitor(ward.office)
    register = reverse("outsourcing_list")
    name = OutsourcingVersion.objects.filter(activity__number="5000-00").latest("pk").partner_name
    pages = {"情報の流れ": reverse("flow_map"), "相手方の画面": company_url(partner_named(name) or name)}
    for words, url in pages.items():
        pair = office.getter(url), office.getter(register)
        yield timed(f"{words}／台帳の一覧", *pair, target=TO_REGISTER, rounds=min(ROUNDS, ward.most_rounds))
        for label, query in _FILES.items():
            ours = office.getter(f"{url}?{urlencode(query | {'f.種類': '外部委託'})}")
            floor = office.getter(f"{register}?{urlencode(query)}")
            rounds = min(FILE_ROUNDS, ward.most_rounds)
            yield timed(f"{words}の{label}／台帳の一覧の{label}", ours, floor, target=TO_REGISTER, rounds=rounds)
