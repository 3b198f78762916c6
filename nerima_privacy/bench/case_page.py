"""The desk at 決定 and its preview: as many queries with 100 documents as with 2."""

from collections.abc import Callable, Iterator
from functools import partial

from django.urls import reverse
from django.utils import timezone

from disclosures.decisions.services.documents import Found, Held, edit_documents, grounds_of
from disclosures.demo.demo_samples import receive_sample
from disclosures.models import OutcomeKind
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User
from nerima_privacy.bench.requests import TEXTS
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, counted, statements
from nerima_privacy.bench.visitors import Visitor

FEW, MANY, MOST_QUERIES = 2, 100, 60


def desk_lines(ward: BenchWard) -> Iterator[Line]:
    """With many documents (value) and with few (floor)."""
    few, many = ([statements(call) for call in visit(ward.office, count)] for count in (FEW, MANY))
    for name, *counts in zip(("決定の画面", "決定通知書のプレビュー"), many, few, strict=True):
        yield counted(name, *counts, most=MOST_QUERIES)


def visit(office: User, documents: int) -> list[Callable[[], object]]:
    """The page and the preview of a new request with a withheld part in each document."""
    case = receive_sample(TEXTS, timezone.localdate())
    held = [Held("同席者の氏名", "親族の氏名であるため。", grounds_of(case).first())]
    found = [Found(f"測定用の記録{number}", 2, held) for number in range(documents)]
    edit_documents(case, found=found, lock=case.lock, actor=SYSTEM)
    visitor, step = Visitor(office), reverse("decide_request", args=[case.pk])
    url = reverse("advance_request", args=[case.pk], query={"step": step})
    preview = partial(visitor.post, url, {"kind": OutcomeKind.PARTIAL, "preview": 1}, step=step)
    preview()  # logs the look; and the first POST after a write compares other requests' submitted papers
    return [visitor.getter(case.get_absolute_url()), preview]
