"""For the tables of papers that are drafted, then issued or dropped: their states, and how far each has come since."""

from datetime import date
from functools import cache
from typing import Any, ClassVar, Self

from django.db import models
from django.db.models import Case, F, OuterRef, Q, Subquery, Value, When
from django.db.models.expressions import BaseExpression
from django.db.models.functions import Coalesce

from nerima_core.dispatches.models import HAS_LAPSED, IS_UNDELIVERED, LAPSED, UNDELIVERED, Dispatch, Status
from nerima_core.history.models import TrackedQuerySet

_STAGE = Case(
    When(Q(status=Status.DRAFT) & ~Q(approval=""), then=F("approval")),
    When(HAS_LAPSED, then=Value(LAPSED)),
    When(IS_UNDELIVERED, then=Value(UNDELIVERED)),
    default=F("status"),
)


@cache
def _dispatch_columns(kind: str) -> dict[str, BaseExpression]:
    own = Dispatch.objects.filter(kind=kind, row=OuterRef("pk"))
    return {
        "dispatch_pk": Subquery(own.values("pk")[:1]),
        "dispatch_stage": Subquery(own.values(stage=_STAGE)[:1]),
        "sending_day": Coalesce(Subquery(own.values("sent_on")[:1]), "issued_on"),
        "dispatch_is_unsent": models.Exists(own.filter(sent_on=None)),
    }


class PaperStatus(models.TextChoices):
    """書類の状態. An issued row never changes, so what follows its issue stands in its Dispatch."""

    DRAFT = "draft", "下書き"
    ISSUED = "issued", "発出済"
    DROPPED = "dropped", "取りやめ"


class PaperQuerySet(TrackedQuerySet):
    """Reads of papers. One that is issued and has no Dispatch counts as sent on its day of issue."""

    def _dispatches(self) -> Any:
        model: Any = self.model
        return Dispatch.objects.filter(kind=model.PAPER_KIND)

    def standing(self) -> Self:
        """Without the dropped drafts."""
        return self.exclude(status=PaperStatus.DROPPED)

    def issued(self) -> Self:
        """Issued and not cancelled."""
        cancelled = self._dispatches().filter(status=Status.CANCELLED)
        return self.filter(status=PaperStatus.ISSUED).exclude(pk__in=cancelled.values("row"))

    def sent(self) -> Self:
        """Those of them whose sending is recorded."""
        untold = self._dispatches().filter(Q(sent_on=None) | Q(status=Status.CANCELLED), row=OuterRef("pk"))
        return self.filter(~models.Exists(untold), status=PaperStatus.ISSUED)

    def left(self) -> Self:
        """Those that their addressee holds, also if they were cancelled since."""
        unsent = self._dispatches().filter(sent_on=None, row=OuterRef("pk"))
        return self.filter(~models.Exists(unsent), status=PaperStatus.ISSUED)

    def unsent(self) -> Self:
        """Those that wait to be sent."""
        return self.filter(pk__in=self._dispatches().filter(status=Status.ISSUED).values("row"))

    def with_dispatch(self) -> Self:
        """So that `Dispatched` needs no query; `sending_day` is for filters and ordering among the sent ones."""
        model: Any = self.model
        return self.annotate(**_dispatch_columns(model.PAPER_KIND))

    def as_of(self, day: date, *, with_cancelled: bool = False) -> Self:
        """基準日: what had been sent by `day`, in that order."""
        rows = self.left() if with_cancelled else self.sent()
        return rows.with_dispatch().filter(Q(sending_day__lte=day)).order_by(F("sending_day"), "pk")


class Dispatched:
    """Mixed into such a model. Each property takes a query, unless the row was read `with_dispatch`."""

    PAPER_KIND: ClassVar[str]

    def _progress(self) -> tuple[int | None, str | None, date | None]:
        row: Any = self
        if hasattr(row, "dispatch_pk"):
            return row.dispatch_pk, row.dispatch_stage, None if row.dispatch_is_unsent else row.sending_day
        found = row.pk and Dispatch.objects.of(self.PAPER_KIND, row.pk).values_list("pk", _STAGE, "sent_on").first()
        return found or (None, None, row.issued_on)

    @property
    def dispatch_key(self) -> int | None:
        """The primary key of its Dispatch."""
        return self._progress()[0]

    @property
    def stage(self) -> str:
        """As `Dispatch.stage`."""
        status = vars(self)["status"]
        return self._progress()[1] or (Status.SENT if status == PaperStatus.ISSUED else status)

    @property
    def left_on(self) -> date | None:
        """`sent_on`, also of a cancelled paper."""
        return self._progress()[2]

    @property
    def sent_on(self) -> date | None:
        """As `Dispatch.counts_from`."""
        _, stage, day = self._progress()
        return None if stage == Status.CANCELLED else day
