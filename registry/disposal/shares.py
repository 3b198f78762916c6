"""組織改正と廃棄予定一覧: a line keeps its department; the successor sees it, and may extend it."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Share, Way
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, ItemStatus


def _lists(departments: Collection[int], on: date) -> QuerySet:
    return Disposal.objects.filter(department__in=departments, status=DisposalStatus.OPEN)


def _documents(departments: Collection[int], on: date) -> QuerySet:
    rows = DisposalItem.objects.filter(department__in=departments, disposal__status=DisposalStatus.OPEN)
    return rows.exclude(status=ItemStatus.OUT).order_by("pk")


LISTS = Share("department", "廃棄を決定していない廃棄予定一覧", Way.FOLLOWS, _lists, "view_disposal", str)
DOCUMENTS = Share("department", "廃棄予定の文書", Way.FOLLOWS, _documents, "view_disposalitem", str)
