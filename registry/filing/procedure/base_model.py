"""The base class through which the procedure reads a version of an activity or a file."""

from django.db import models

from nerima_core.history.versions import VersionModel


class RegisterVersion(VersionModel):
    """Abstract model for a version of an activity or a file. A subclass declares the fields that are annotated here."""

    status: models.CharField
    replaces_id: int | None
    ends_on: models.DateField

    class Meta(VersionModel.Meta):
        abstract = True
