"""A base model whose rows cannot be changed once they are issued (発出)."""

from typing import Any

from django.db.models import Q

from nerima_core.history.errors import IssuedIsFrozen
from nerima_core.history.models import TrackedModel


class FrozenOnceIssued(TrackedModel):
    """Abstract model whose rows cannot be saved again once their stored `status` is "issued"."""

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the row, or raise IssuedIsFrozen if it is already stored as issued."""
        went_out = Q(pk=self.pk, status="issued")
        if not self._state.adding and type(self).objects.filter(went_out).exists():
            raise IssuedIsFrozen(str(self))
        super().save(*args, **kwargs)
