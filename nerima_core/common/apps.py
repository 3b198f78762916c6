"""共通: what every other app may use; no table of its own."""

from django.apps import AppConfig
from django.core import checks
from django.db.models import fields


class CommonConfig(AppConfig):
    name = "nerima_core.common"
    verbose_name = "共通"

    def ready(self) -> None:
        from nerima_core.common import database_encoding, schema_version

        fields.BLANK_CHOICE_LABEL = "---------"  # Django's 「オプションを選択」 reads as if an extra were offered
        checks.register(database_encoding.check, checks.Tags.database)
        checks.register(schema_version.check, checks.Tags.database)
