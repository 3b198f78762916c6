"""画面の速さ: lists against the plain admin and against the bare list."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db.models import Model
from django.urls import reverse

from nerima_core.common.paging import PER_PAGE, page_of
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, timed
from nerima_privacy.bench.visitors import Visitor, of_django
from registry.activities.models import ActivityVersion
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, OutsourcingVersion, Proposal

ROUNDS = 30
PAST = "2019-04-01"  # within the ten years of the rows
LISTS: list[tuple[str, str, type[Model]]] = [
    ("案件", "proposal_list", Proposal),
    ("電算結合", "linkage_list", LinkageVersion),
    ("目的外利用", "out_of_purpose_list", OutOfPurposeUseVersion),
    ("外部委託", "outsourcing_list", OutsourcingVersion),
    ("業務登録", "activity_list", ActivityVersion),
]
TO_ADMIN, TO_BARE_LIST, TO_FIRST_PAGE = 0.9, 1.5, 1.3


def list_lines(ward: BenchWard) -> Iterator[Line]:
    """Each list's first page against its two peers, its middle, its last and a past one against its first."""
    office, django = Visitor(ward.office), of_django(ward.office)
    rounds = min(ROUNDS, ward.most_rounds)
    for label, name, model in LISTS:
        first = office.getter(reverse(name))
        peer = f"{model._meta.app_label}_{model._meta.model_name}"
        changelist = django.getter(reverse(f"plain:{peer}_changelist"))
        bare = django.getter(reverse("bench_list", args=[model._meta.model_name]))
        pages = _full_pages(model)
        middle, last = (office.getter(f"{reverse(name)}?page={page}") for page in ((pages + 1) // 2, pages))
        yield timed(f"{label}の一覧：最初のページ／素の管理画面", first, changelist, target=TO_ADMIN, rounds=rounds)
        yield timed(f"{label}の一覧：最初のページ／values_list", first, bare, target=TO_BARE_LIST, rounds=rounds)
        yield timed(f"{label}の一覧：中ほどのページ／最初のページ", middle, first, target=TO_FIRST_PAGE, rounds=rounds)
        yield timed(f"{label}の一覧：最後のページ／最初のページ", last, first, target=TO_FIRST_PAGE, rounds=rounds)
        if model is not Proposal:  # which has no 基準日
            past = office.getter(f"{reverse(name)}?as_of={PAST}")
            yield timed(f"{label}の一覧：過去の基準日／最初のページ", past, first, target=TO_FIRST_PAGE, rounds=rounds)


def _full_pages(model: type[Model]) -> int:
    """A page that is half empty would be quick for another reason."""
    return max(1, model._default_manager.count() // PER_PAGE)


@contextmanager
def rows_a_page(count: int) -> Iterator[None]:
    """All lists show `count` rows a page meanwhile: they call `page_of` with its default."""
    before = page_of.__defaults__
    page_of.__defaults__ = (count,)
    try:
        yield
    finally:
        page_of.__defaults__ = before
