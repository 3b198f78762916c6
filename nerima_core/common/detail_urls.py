"""The page of a row."""

from django.db import models
from django.urls import reverse


class HasPage(models.Model):
    """A table whose rows are shown by the route `view_<model>`, which is also the permission to see one."""

    class Meta:
        abstract = True

    def get_absolute_url(self) -> str:
        """The row's own page."""
        return reverse(f"view_{self._meta.model_name}", args=[self.pk])
