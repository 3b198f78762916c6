"""発出ずみの行の固定: what went out stays as it is, whatever code asks for a change."""

from typing import Any

from django.db.models import Q

from nerima_core.history.errors import IssuedIsFrozen
from nerima_core.history.models import TrackedModel


class FrozenOnceIssued(TrackedModel):
    """Base of the tables whose rows go out: with a `status` that says 「issued」 from then on."""

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Nothing of what went out is changed. Raises IssuedIsFrozen."""
        went_out = Q(pk=self.pk, status="issued")
        if not self._state.adding and type(self).objects.filter(went_out).exists():
            raise IssuedIsFrozen(str(self))
        super().save(*args, **kwargs)
