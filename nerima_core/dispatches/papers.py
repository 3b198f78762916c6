"""Shared parts of the models of documents that are drafted and then issued or dropped: status, QuerySet and mixin."""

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
    """The status that is stored on a document's own row: draft, issued or dropped.

    An issued row never changes, so later events are stored in its Dispatch.
    """

    DRAFT = "draft", "下書き"
    ISSUED = "issued", "発出済"
    DROPPED = "dropped", "取りやめ"


class PaperQuerySet(TrackedQuerySet):
    """A QuerySet of outgoing documents. An issued document without a Dispatch counts as sent on its issue date."""

    def _dispatches(self) -> Any:
        model: Any = self.model
        return Dispatch.objects.filter(kind=model.PAPER_KIND)

    def standing(self) -> Self:
        """Exclude the drafts that were dropped."""
        return self.exclude(status=PaperStatus.DROPPED)

    def issued(self) -> Self:
        """Filter to the documents that are issued and not cancelled."""
        cancelled = self._dispatches().filter(status=Status.CANCELLED)
        return self.filter(status=PaperStatus.ISSUED).exclude(pk__in=cancelled.values("row"))

    def sent(self) -> Self:
        """Filter to the documents that are issued, sent and not cancelled."""
        untold = self._dispatches().filter(Q(sent_on=None) | Q(status=Status.CANCELLED), row=OuterRef("pk"))
        return self.filter(~models.Exists(untold), status=PaperStatus.ISSUED)

    def left(self) -> Self:
        """Filter to the documents that were sent, including those that have since been cancelled."""
        unsent = self._dispatches().filter(sent_on=None, row=OuterRef("pk"))
        return self.filter(~models.Exists(unsent), status=PaperStatus.ISSUED)

    def unsent(self) -> Self:
        """Filter to the documents that are issued and still waiting to be sent."""
        return self.filter(pk__in=self._dispatches().filter(status=Status.ISSUED).values("row"))

    def with_dispatch(self) -> Self:
        """Annotate each document with its Dispatch's data, so that the properties of `Dispatched` need no query.

        The annotation `sending_day` is for filtering and ordering sent documents.
        """
        model: Any = self.model
        return self.annotate(**_dispatch_columns(model.PAPER_KIND))

    def as_of(self, day: date, *, with_cancelled: bool = False) -> Self:
        """Filter to the documents that were sent on or before `day` (基準日), ordered by sending date."""
        rows = self.left() if with_cancelled else self.sent()
        return rows.with_dispatch().filter(Q(sending_day__lte=day)).order_by(F("sending_day"), "pk")


class Dispatched:
    """A mixin for document models, with properties for the stage and sending date that their Dispatch stores.

    Each property runs a query, unless the row was fetched with `with_dispatch`.
    """

    PAPER_KIND: ClassVar[str]

    def _progress(self) -> tuple[int | None, str | None, date | None]:
        row: Any = self
        if hasattr(row, "dispatch_pk"):
            return row.dispatch_pk, row.dispatch_stage, None if row.dispatch_is_unsent else row.sending_day
        found = row.pk and Dispatch.objects.of(self.PAPER_KIND, row.pk).values_list("pk", _STAGE, "sent_on").first()
        return found or (None, None, row.issued_on)

    @property
    def dispatch_key(self) -> int | None:
        """The primary key of the document's Dispatch, or None if it has none."""
        return self._progress()[0]

    @property
    def stage(self) -> str:
        """The document's workflow stage, as in `Dispatch.stage`.

        An issued document without a Dispatch counts as sent.
        """
        status = vars(self)["status"]
        return self._progress()[1] or (Status.SENT if status == PaperStatus.ISSUED else status)

    @property
    def left_on(self) -> date | None:
        """The date on which the document was sent, even if it was later cancelled; None if it is unsent."""
        return self._progress()[2]

    @property
    def sent_on(self) -> date | None:
        """The date on which the document was sent; None if it is unsent or was cancelled."""
        _, stage, day = self._progress()
        return None if stage == Status.CANCELLED else day
