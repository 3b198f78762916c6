"""画面の速さ: lists against the plain admin and against the bare list; the preview against the record's page."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any
from urllib.parse import urlencode

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.paging import PER_PAGE, page_of
from nerima_core.printing.models import SheetLayout
from nerima_privacy.bench.rows import FILLER, BenchWard
from nerima_privacy.bench.timing import AT_ONCE, Line, counted, line, statements, timed
from nerima_privacy.bench.visitors import Visitor, of_django
from registry.activities.models import ActivityVersion
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, OutsourcingVersion, Paper, Proposal
from registry.records.papers.services import papers
from registry.records.sheets.kinds import LINKAGE

ROUNDS = 30
PAST = "2019-04-01"  # within the ten years of the rows
LISTS: list[tuple[str, str, type[Model]]] = [
    ("案件", "proposal_list", Proposal),
    ("電算結合", "linkage_list", LinkageVersion),
    ("目的外利用", "out_of_purpose_list", OutOfPurposeUseVersion),
    ("外部委託", "outsourcing_list", OutsourcingVersion),
    ("業務登録", "activity_list", ActivityVersion),
]
COUNTED = [*((label, name) for label, name, _ in LISTS), ("事故", "incident_list")]  # measured in bench.incidents
TO_ADMIN, TO_BARE_LIST, TO_FIRST_PAGE, TO_RECORD_PAGE = 0.9, 1.5, 1.3, 3.0
TO_FILTERED_ADMIN = 1.2
MOST_ON_A_LIST = 7
MOST_ON_A_PAGE = 16
MOST_ON_THE_DASHBOARD = 12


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


def filtered_lines(ward: BenchWard) -> Iterator[Line]:
    """Three conditions and a sort against the plain admin with the same, and their statements by the size of a page."""
    office, django = Visitor(ward.office), of_django(ward.office)
    activity, record = (model.objects.latest("pk") for model in (ActivityVersion, OutsourcingVersion))
    asked: list[tuple[str, str, Model, dict[str, Any], dict[str, Any]]] = [
        (
            "外部委託", "outsourcing_list", record,
            {"f.委託先.has": record.partner_name, "f.経路": record.route},
            {"partner_name__icontains": record.partner_name, "route": record.route, "activity_name__icontains": "1"},
        ),
        (
            "業務登録", "activity_list", activity,
            {"f.所管課": activity.department.full_name, "f.業務の目的.has": "保健"},
            {"department": activity.department_id, "purpose__icontains": "保健", "name__icontains": "1"},
        ),
    ]  # fmt: skip
    for label, name, row, ours, plain in asked:
        ours |= {"f.業務の名称.has": "1", "sort": "-業務の名称"}
        plain |= {"valid_to__isnull": True, "o": "-1"}
        listed = office.getter(f"{reverse(name)}?{urlencode(ours)}")
        office.require_rows(f"{reverse(name)}?{urlencode(ours)}")
        changelist = reverse(f"plain:{row._meta.app_label}_{row._meta.model_name}_changelist")
        floor, title = django.getter(f"{changelist}?{urlencode(plain)}"), f"{label}の一覧：3つの条件と並べ替え"
        rounds = min(ROUNDS, ward.most_rounds)
        yield timed(f"{title}／素の管理画面", listed, floor, target=TO_FILTERED_ADMIN, rounds=rounds)
        with rows_a_page(PER_PAGE * 2):
            many = statements(listed)
        yield counted(title, many, statements(listed), most=MOST_ON_A_LIST)


def _full_pages(model: type[Model]) -> int:
    """A page that is half empty would be quick for another reason."""
    return max(1, model._default_manager.count() // PER_PAGE)


def paper_preview_lines(ward: BenchWard) -> Iterator[Line]:
    """A paper of three pages while somebody types in it: against a record's page, and the slow end against what a
    person still takes for at once.
    """
    clerk, paper = Visitor(ward.clerk), _long_paper(ward)
    url, data = reverse("autosave_paper", args=[paper.pk]), _paper_data(paper)
    page = clerk.getter(ward.draft.get_absolute_url())
    rounds = min(ROUNDS, ward.most_rounds)
    name = "入力中の資料（3枚）の下見"
    typed = partial(clerk.post, url, data)
    preview = timed(f"{name}／記録票のページ", typed, page, target=TO_RECORD_PAGE, rounds=rounds)
    yield preview
    yield line(f"{name}：95％点／300ミリ秒", [preview.value_p95], [AT_ONCE], target=1.0)


def _long_paper(ward: BenchWard) -> Paper:
    """A paper of three pages in the clerk's draft, whose changes against an earlier text are shown."""
    layout = SheetLayout.objects.as_of(timezone.localdate()).get(code="paper-linkage")
    paper = papers.create_paper(ward.draft.proposal, layout=layout, actor=ward.clerk)
    keys = [section["key"] for section in layout.wording["sections"]]
    texts = {key: "\n".join(f"({number}) {FILLER[:55]}" for number in range(1, 12)) for key in keys}
    old = {key: text.replace("住所", "所在").replace("(11)", "(12)") for key, text in texts.items()}
    entry = papers.PaperEntry(title="測定用の資料", texts=texts, marks_changes=True, old_texts=old)
    return papers.edit_paper(paper, layout=layout, entry=entry, lock=paper.lock, actor=ward.clerk)


def _paper_data(paper: Paper) -> dict[str, Any]:
    data: dict[str, Any] = {"title": paper.title, "marks_changes": "on", "lock": paper.lock}
    for section in paper.sections.all():
        data |= {f"text_{section.key}": section.text, f"old_{section.key}": section.baseline_text}
    return data


def list_statement_lines(ward: BenchWard) -> Iterator[Line]:
    """Statements of each list with 100 rows a page (value) and with 50 (floor), for the office and for a clerk."""
    for words, user in (("情報公開課", ward.office), ("所管課", ward.clerk)):
        visitor = Visitor(user)
        for label, name in COUNTED:
            get = visitor.getter(reverse(name))
            get()  # the first request of a visitor also writes its session
            with rows_a_page(PER_PAGE * 2):
                many = statements(get)
            yield counted(f"{label}の一覧（{words}）", many, statements(get), most=MOST_ON_A_LIST)


def page_statements(ward: BenchWard) -> dict[str, int]:
    """Statements of the pages of one thing, by name; asked with few rows in the tables and again with many."""
    office, clerk = Visitor(ward.office), Visitor(ward.clerk)
    linkage, draft = ward.linkage, ward.draft
    pages = {
        "はじめの画面": (clerk, reverse("home")),
        "はじめの画面（情報公開課）": (office, reverse("home")),
        "案件": (clerk, reverse("view_proposal", args=[draft.proposal_id])),
        "案件（情報公開課）": (office, reverse("view_proposal", args=[linkage.proposal_id])),
        "記録票": (clerk, linkage.get_absolute_url()),
        "記録票の欄の変更": (clerk, question_url(draft, cell="purpose")),
        "様式の印刷": (office, reverse("print_record", args=[LINKAGE, linkage.pk])),
        "業務登録": (office, reverse("view_activity", args=[linkage.activity_id])),
    }
    for visitor, url in pages.values():
        visitor.get(url)  # the first request after a change also fills history.memo
    return {label: statements(visitor.getter(url)) for label, (visitor, url) in pages.items()}


def page_statement_lines(few: dict[str, int], many: dict[str, int]) -> Iterator[Line]:
    """Statements with many rows (value) and with the demo ward's own alone (floor)."""
    for label, count in many.items():
        most = MOST_ON_THE_DASHBOARD if label.startswith("はじめの画面") else MOST_ON_A_PAGE
        yield counted(f"{label}のページ", count, few[label], most=most)


@contextmanager
def rows_a_page(count: int) -> Iterator[None]:
    """All lists show `count` rows a page meanwhile: they call `page_of` with its default."""
    before = page_of.__defaults__
    page_of.__defaults__ = (count,)
    try:
        yield
    finally:
        page_of.__defaults__ = before
