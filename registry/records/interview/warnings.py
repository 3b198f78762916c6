"""Flash messages about the effects of a changed answer: leftover sentences, and added or unneeded sheets."""

from collections.abc import Sequence

from django.contrib import messages

from nerima_core.organization.http import SignedInRequest
from registry.records.models import RecordVersion
from registry.records.review.checks.procedures import REASONS, kinds_required_by_choices
from registry.records.sheets.kinds import kind_of


def warn_of_sentences(request: SignedInRequest, remaining: Sequence[str]) -> None:
    for label in remaining:
        messages.warning(
            request,
            f"「{label}」の回答を変更しました。修正した文や資料に、以前の内容が残っていないか確認してください。",
        )


def warn_of_spare_sheets(request: SignedInRequest, before: RecordVersion, records: Sequence[RecordVersion]) -> None:
    """Warn about a proposal's records (記録票) that a changed answer has made unnecessary.

    They are not removed automatically, because somebody may have written in them.
    """
    called = {*kinds_required_by_choices(before)} & {*map(kind_of, records)}
    for kind in called - {kind for sheet in records for kind in kinds_required_by_choices(sheet)}:
        words = "不要な場合は、「回答の確認」で「この記録票を削除」を押してください。"
        messages.warning(request, f"回答を変更しましたが、{kind.label}は残っています。{words}")


def announce_added_sheets(
    request: SignedInRequest, before: Sequence[RecordVersion], records: Sequence[RecordVersion]
) -> None:
    for record in records:
        if record not in before and not record.is_change:
            kind = kind_of(record)
            messages.info(request, f"{REASONS[kind.code]}、{kind.label}を追加しました。続けて入力してください。")
