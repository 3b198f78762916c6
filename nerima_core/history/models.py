"""The base classes of every tracked model and of every history row in the audit trail (履歴)."""

from collections.abc import Collection, Mapping, Sequence
from functools import cache
from typing import Any, ClassVar, Self

from django.db import models, transaction
from simple_history.manager import HistoricalQuerySet, HistoryManager
from simple_history.models import HistoricalRecords

from nerima_core.history import actions, constraint_validation, no_op_saves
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
    """A QuerySet of history rows whose updates, deletes and bulk writes raise TrailIsAppendOnly."""

    def _refuse(self, *args: Any, **kwargs: Any) -> Any:
        raise TrailIsAppendOnly(self.model.__name__)

    update = delete = bulk_update = bulk_create = _refuse


class TrailManager(HistoryManager):
    """simple-history's manager, with its generated class cached instead of rebuilt for each row that is written."""

    @classmethod
    @cache
    def from_queryset(cls, queryset_class: type[models.QuerySet], class_name: str | None = None) -> Any:
        return super().from_queryset(queryset_class, class_name)


class Trail(models.Model):
    """Abstract base of the history rows, which adds the action, the actor and the request id to simple-history's
    columns.

    The actor is stored as text, so that no later deletion or renaming can change it.
    """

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
        """Insert the history row. Raises TrailIsAppendOnly if it is already stored."""
        if not self._state.adding:
            raise TrailIsAppendOnly(type(self).__name__)
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Always raise TrailIsAppendOnly."""
        raise TrailIsAppendOnly(type(self).__name__)


class TrackedQuerySet(models.QuerySet):
    """A QuerySet of a tracked model that raises on `update`, `delete` and bulk writes, which would bypass the trail."""

    def _refuse(self, *args: Any, **kwargs: Any) -> Any:
        raise WriteWithoutActor(f"{self.model.__name__}: write row by row, with save_as")

    update = bulk_update = bulk_create = _refuse

    def delete(self) -> Any:
        """Always raise NothingIsDeleted."""
        raise NothingIsDeleted(self.model.__name__)


class _Records(HistoricalRecords):
    """HistoricalRecords with an encryptable change reason, and a separate user id field object for each table.

    simple-history would share the one field object that is passed to it.
    """

    def _get_history_change_reason_field(self) -> models.Field:
        return KeyedTextField(null=True)

    def _get_history_user_fields(self) -> dict[str, Any]:
        fields = super()._get_history_user_fields()
        return fields | {"history_user_id": fields["history_user_id"].clone()}


def trail(excluded_fields: Sequence[str] = ()) -> HistoricalRecords:
    """Return the HistoricalRecords to assign to a tracked model's `history` attribute.

    `excluded_fields` are those that the audit trail must never contain, such as passwords.
    """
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
    """Abstract model that is written only by `save_as` or `history.bulk`, and deleted only by a strike-out (取消し)."""

    # Fields that hold a list of codes: field → {code: what a reader of the trail shall see}.
    CODE_LISTS: ClassVar[Mapping[str, Mapping[str, str]]] = {}
    # Boolean fields that a form asks in other words than はい and いいえ: field → the words for True and False.
    ANSWER_WORDS: ClassVar[Mapping[str, tuple[str, str]]] = {}
    # Fields whose value is only a suggestion while the row's `status` is one of these: field → those states.
    PROPOSED_IN: ClassVar[Mapping[str, Collection[str]]] = {}
    # Inherited fields that this model's history shows under another label: field → that label.
    TRAIL_LABELS: ClassVar[Mapping[str, str]] = {}
    # The fields that a page's history shows with the row's first write.
    SHOWN_AT_CREATION: ClassVar[Collection[str]] = ()
    # Fields that no user enters, and that a page's history omits.
    BOOKKEEPING: ClassVar[Collection[str]] = ()

    objects = TrackedQuerySet.as_manager()

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the row. Raises WriteWithoutActor unless it is called from a tracked write such as `save_as`."""
        if current_write() is None:
            raise WriteWithoutActor(f"{type(self).__name__}: use save_as")
        super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> Any:
        """Always raise NothingIsDeleted."""
        raise NothingIsDeleted(type(self).__name__)

    def clean_fields(self, exclude: Collection[str] | None = None) -> None:
        """Validate the fields, skipping foreign keys whose row is already loaded.

        Django would query for each of them.
        """
        keys = [field for field in self._meta.concrete_fields if isinstance(field, models.ForeignKey)]
        at_hand = {key.name for key in keys if key.is_cached(self) and getattr(self, key.attname) is not None}
        super().clean_fields({*(exclude or ()), *at_hand})

    def validate_constraints(self, exclude: Collection[str] | None = None) -> None:
        """Validate the constraints as Django does, with smaller queries."""
        constraint_validation.validate_constraints(self, exclude or ())

    def save_as(self, actor: Actor, *, action: str, reason: str = "") -> Self:
        """Save the row and its history row as `actor`, for the registered action code `action`, and return the row.

        Raises ReasonRequired if the action requires a reason and none was given; after that or a database error,
        neither row is saved. Within a request that changes nothing, a plain edit writes neither
        (`history.no_op_saves`).
        """
        write = WriteContext(actor, action, actions.reason_or_label(action, reason))
        if no_op_saves.defer_if_unchanged(self, write):
            return self
        self._history_user = actor if actor.pk is not None else None
        with transaction.atomic(), writing(write):
            no_op_saves.release(action, self)
            self.save()
            rows_written.send(type(self), rows=[self])
        return self

    def store_as(self, actor: Actor, *, action: str, reason: str = "", **values: object) -> Self:
        """Set the fields named in `values`, validate the whole row, and save it with `save_as`.

        Raises ValidationError, and whatever `save_as` raises.
        """
        for name, value in values.items():
            setattr(self, name, value)
        self.full_clean()
        return self.save_as(actor, action=action, reason=reason)

    @property
    def text_key(self) -> CaseKey | None:
        """The key that encrypts this row's change reasons and KeyedTextFields, or None to leave them unencrypted."""
        return None

    @property
    def trail_subject(self) -> str:
        """The name by which the row is shown in its history; by default the model's verbose name."""
        return str(self._meta.verbose_name)


class TrackedModel(TrackedWrites):
    """Abstract base of audited models: each write adds a history row in the same transaction.

    Rows are written by `save_as` or `history.bulk`.
    """

    TRAIL_PARTS: tuple[str, ...] = ()  # related names of the rows that an auditor sees as part of this row's history

    history = trail()

    class Meta:
        abstract = True
