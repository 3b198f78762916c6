"""開示等請求 as documents with a 保存年限: its key is destroyed, and with it every text about who asked for what."""

from collections.abc import Iterable
from datetime import date

from django.db.models import Q

from disclosures.cases.open_points import anything_open
from disclosures.cases.services import erasing
from disclosures.models import DisclosureRequest, Erasure, RequestStatus
from disclosures.models.requests import DISPOSAL_KIND
from disclosures.requesters.services import trail_texts
from nerima_core.files import issued_pdfs
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.write_context import Actor
from registry.disposal import kinds
from registry.disposal.kinds import Finished


def register_requests() -> None:
    """Called once, while the application starts."""
    kinds.register(
        kinds.Kind(
            code=DISPOSAL_KIND,
            label="開示等請求",
            model=DisclosureRequest,
            finished=_finished,
            has_own_years=True,
            prepare=trail_texts.read_ahead,
            erase=_erase,
            erase_checks=True,
            remains=lambda pk: Erasure.objects.get(case=pk).remains,
            erased_files=lambda pk: issued_pdfs.files_under(DisclosureRequest.objects.get(pk=pk).key),
            key=lambda pk: CaseKey.objects.filter(pk__in=DisclosureRequest.objects.filter(pk=pk).values("key")).first(),
        )
    )


def _finished(day: date, among: Q) -> Iterable[Finished]:
    """The closed requests of which nothing is open, by number and kind; the office alone keeps them."""
    rows = DisclosureRequest.objects.filter(among, status=RequestStatus.CLOSED, erased_on=None, closed_on__lt=day)
    for case in rows.exclude(anything_open()).order_by("pk"):
        yield Finished(case.pk, case.number, case.get_kind_display(), None, case.closed_on, case.retention_years)


def _erase(pk: int, on: date, actor: Actor) -> int:
    case = DisclosureRequest.objects.select_for_update(of=("self",)).select_related("key").get(pk=pk)
    return erasing.erase(case, on=on, actor=actor, action="decide_disposal").erasure.texts
