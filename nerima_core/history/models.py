"""履歴: the base of every register table and of every history row."""

from collections.abc import Collection, Mapping, Sequence
from functools import cache
from typing import Any, ClassVar, Self

from django.db import models, transaction
from simple_history.manager import HistoricalQuerySet, HistoryManager
from simple_history.models import HistoricalRecords

from nerima_core.history import actions, no_op_saves
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.encrypted_texts import KeyedTextField
from nerima_core.history.errors import NothingIsDeleted, TrailIsAppendOnly, WriteWithoutActor
from nerima_core.history.links import Link
from nerima_core.history.rechecks.results import RecheckResult
from nerima_core.history.signals import rows_written
from nerima_core.history.write_context import Actor, WriteContext, current_write, writing

__all__ = [
    "CaseKey",
    "Link",
    "RecheckResult",
    "TrackedModel",
    "TrackedQuerySet",
    "TrackedWrites",
    "Trail",
    "trail",
]


class TrailQuerySet(HistoricalQuerySet):
    """Reads of history rows; whatever would change them is refused."""

    def _refuse(self, *args: Any, **kwargs: Any) -> Any:
        raise TrailIsAppendOnly(self.model.__name__)

    update = delete = bulk_update = bulk_create = _refuse


class TrailManager(HistoryManager):
    """simple-history's, whose class is made once and not anew for each row that is written."""

    @classmethod
    @cache
    def from_queryset(cls, queryset_class: type[models.QuerySet], class_name: str | None = None) -> Any:
        """As every manager's."""
        return super().from_queryset(queryset_class, class_name)


class Trail(models.Model):
    """履歴の行: what simple-history keeps, and who did it as text that no later deletion or renaming can change."""

    action = models.CharField("操作", max_length=60)
    action_label = models.CharField("操作の名称", max_length=100)
    actor_name = models.CharField("操作者", max_length=100)
    actor_department = models.CharField("操作者の所属", max_length=200, blank=True)
    actor_role = models.CharField("操作者の役割", max_length=200)
    request_id = models.CharField("要求番号", max_length=32, blank=True, db_index=True)

    objects = TrailQuerySet.as_manager()  # type: ignore[django-manager-missing]

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Insert only; a row that stands is never written again."""
        if not self._state.adding:
            raise TrailIsAppendOnly(type(self).__name__)
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Refused."""
        raise TrailIsAppendOnly(type(self).__name__)


class TrackedQuerySet(models.QuerySet):
    """Reads of a register; writes that would leave no history row are refused (simple-history skips them)."""

    def _refuse(self, *args: Any, **kwargs: Any) -> Any:
        raise WriteWithoutActor(f"{self.model.__name__}: write row by row, with save_as")

    update = bulk_update = bulk_create = _refuse

    def delete(self) -> Any:
        """Refused."""
        raise NothingIsDeleted(self.model.__name__)


class _Records(HistoricalRecords):
    """simple-history's records, with a column object of its own for each table: it would share the option's one."""

    def _get_history_change_reason_field(self) -> models.Field:
        return KeyedTextField(null=True)

    def _get_history_user_fields(self) -> dict[str, Any]:
        fields = super()._get_history_user_fields()
        return fields | {"history_user_id": fields["history_user_id"].clone()}


def trail(excluded_fields: Sequence[str] = ()) -> HistoricalRecords:
    """The history of one tracked table; `excluded_fields` are what the trail must never hold (passwords)."""
    return _Records(
        inherit=True,
        bases=[Trail],
        history_manager=TrailManager,
        historical_queryset=TrailQuerySet,
        excluded_fields=list(excluded_fields),
        # A number, not a foreign key: deleting a user must neither fail for nor blank out what the trail says.
        history_user_id_field=models.BigIntegerField("操作者の番号", null=True),
    )


class TrackedWrites(models.Model):
    """The rules of writing a tracked table: through `save_as` only; deleted by a strike-out alone."""

    # Fields that hold a list of codes: field → {code: what a reader of the trail shall see}.
    CODE_LISTS: ClassVar[Mapping[str, Mapping[str, str]]] = {}
    # Fields that the program only proposes while the row's `status` is one of these: field → those states.
    PROPOSED_IN: ClassVar[Mapping[str, Collection[str]]] = {}
    # Inherited fields that this table's readers know by another name: field → that name.
    TRAIL_LABELS: ClassVar[Mapping[str, str]] = {}
    # The fields that a page's history shows with the row's first write.
    SHOWN_AT_CREATION: ClassVar[Collection[str]] = ()
    # The fields that nobody enters, and that a page's history leaves to the stored values.
    BOOKKEEPING: ClassVar[Collection[str]] = ()

    objects = TrackedQuerySet.as_manager()

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Only inside `save_as`."""
        if current_write() is None:
            raise WriteWithoutActor(f"{type(self).__name__}: use save_as")
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Refused."""
        raise NothingIsDeleted(type(self).__name__)

    def clean_fields(self, exclude: Collection[str] | None = None) -> None:
        """As Django does, which asks the database for the row of each foreign key; one that is at hand is there."""
        keys = [field for field in self._meta.concrete_fields if isinstance(field, models.ForeignKey)]
        at_hand = {key.name for key in keys if key.is_cached(self) and getattr(self, key.attname) is not None}
        super().clean_fields({*(exclude or ()), *at_hand})

    def save_as(self, actor: Actor, *, action: str, reason: str = "") -> Self:
        """Write this row and its history row as `actor`, for `action` (a code of the permission table).

        Raises ReasonRequired when the action demands a reason and none was typed, and whatever the database refuses;
        then neither row is there. A request's edit that changes nothing writes neither (`history.no_op_saves`).
        """
        write = WriteContext(actor, action, actions.reason_or_label(action, reason))
        if no_op_saves.holds_back(self, write):
            return self
        self._history_user = actor if actor.pk is not None else None
        with transaction.atomic(), writing(write):
            no_op_saves.release(action, self)
            self.save()
            rows_written.send(type(self), rows=[self])
        return self

    def store_as(self, actor: Actor, *, action: str, reason: str = "", **values: object) -> Self:
        """Set the fields named in `values`, validate the whole row, and `save_as`. Raises ValidationError too."""
        for name, value in values.items():
            setattr(self, name, value)
        self.full_clean()
        return self.save_as(actor, action=action, reason=reason)

    @property
    def text_key(self) -> CaseKey | None:
        """What encrypts the reasons for writing this row, and its KeyedTextFields; None leaves them in clear."""
        return None

    @property
    def trail_subject(self) -> str:
        """What its history calls it."""
        return str(self._meta.verbose_name)


class TrackedModel(TrackedWrites):
    """履歴のある表: every write goes through `save_as` and leaves one history row in the same transaction."""

    TRAIL_PARTS: tuple[str, ...] = ()  # the related names of the rows that an auditor reads in its history

    history = trail()

    class Meta:
        abstract = True
