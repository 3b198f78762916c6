"""An abstract model that gives each row the URL of its detail page."""

from django.db import models
from django.urls import reverse


class HasPage(models.Model):
    """An abstract model whose detail page has the URL name `view_<model>`, which also names its view permission."""

    class Meta:
        abstract = True

    def get_absolute_url(self) -> str:
        return reverse(f"view_{self._meta.model_name}", args=[self.pk])
