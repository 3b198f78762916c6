"""空欄の書式: how a bracket that nobody has filled in yet is printed, sheet by sheet (domain §1.7)."""

from collections.abc import Mapping

from django.db import transaction

from nerima_core.common import wareki
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from registry.records.models import RecordVersion
from registry.records.proposals.services.locks import locked_record

BRACKETS = ("council_date", "change_council_date")


@transaction.atomic
def keep_templates(record: RecordVersion, *, templates: Mapping[str, str], actor: Actor) -> RecordVersion:
    """空欄の書式の引継ぎ: keep the blank dates of the council's brackets as the paper prints them.

    `templates`: name of a field in BRACKETS → 「令和 年 月 日」. Raises DomainError for a text that is a date: only
    a decision fills a bracket.
    """
    record = locked_record(record, actor, "keep_templates")
    for name in BRACKETS:
        if name in templates:
            template = wareki.parse(templates[name])
            if not template.is_blank:
                raise DomainError(
                    f"「{templates[name]}」は空欄の書式ではありません。審議会の日付は、決定の際に入力します。"
                )
            setattr(record, name, template)
    return record.store_as(actor, action="keep_templates")
