"""Checks that a request's case page and its preview run as many queries for 100 documents as for 2.

Both are opened at the decision step (決定).
"""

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


def case_page_lines(ward: BenchWard) -> Iterator[Line]:
    """Yield benchmark lines that compare the query counts for a disclosure request with many documents and with few.

    One line is for the request's page, and one for the preview of its decision notice.
    """
    few, many = ([statements(call) for call in visit(ward.office, count)] for count in (FEW, MANY))
    for name, *counts in zip(("決定の画面", "決定通知書のプレビュー"), many, few, strict=True):
        yield counted(name, *counts, most=MOST_QUERIES)


def visit(office: User, documents: int) -> list[Callable[[], object]]:
    """Create a disclosure request with that many documents, and return callables that open its page and its preview.

    Each document has a withheld part.
    """
    case = receive_sample(TEXTS, timezone.localdate())
    held = [Held("同席者の氏名", "親族の氏名であるため。", grounds_of(case).first())]
    found = [Found(f"測定用の記録{number}", 2, held) for number in range(documents)]
    edit_documents(case, found=found, lock=case.lock, actor=SYSTEM)
    visitor, step = Visitor(office), reverse("decide_request", args=[case.pk])
    url = reverse("advance_request", args=[case.pk], query={"step": step})
    preview = partial(visitor.post, url, {"kind": OutcomeKind.PARTIAL, "preview": 1}, step=step)
    # Warm up: this logs the access, and the first POST after a write rechecks other requests' submitted documents.
    preview()
    return [visitor.getter(case.get_absolute_url()), preview]
