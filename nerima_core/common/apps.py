"""The configuration of `common`, which every other app may use and which has no models of its own."""

from django.apps import AppConfig
from django.core import checks
from django.db.models import fields


class CommonConfig(AppConfig):
    name = "nerima_core.common"
    verbose_name = "共通"

    def ready(self) -> None:
        from nerima_core.common import database_encoding, schema_version

        # Django's 「オプションを選択」 reads as if an optional extra were on offer
        fields.BLANK_CHOICE_LABEL = "---------"
        checks.register(database_encoding.check, checks.Tags.database)
        checks.register(schema_version.check, checks.Tags.database)
