"""Register the master data for audits: audit items, training kinds and the criteria for unusual changes."""

from nerima_core.administration.master_data.registry import Group, Master, register
from nerima_core.organization.edit_effects import in_period, on_cases
from oversight.audits.models import Audit, AuditItem, TrainingKind, WatchPolicy

register(
    Master(
        "audit-items",
        AuditItem,
        Group.AUDITS,
        "監査で確認する項目です。",
        ["mark", "text", "register"],
        search=("text",),
        effects=on_cases(Audit.objects.all(), lambda item: in_period("held_on", item), apart_from=["register"]),
        series=["mark"],
        natural_key=["mark"],
    ),
    Master(
        "training-kinds",
        TrainingKind,
        Group.AUDITS,
        "研修の記録で選択する種別です。",
        ["name", "position"],
        can_change=False,
    ),
    Master(
        "watch-policies",
        WatchPolicy,
        Group.AUDITS,
        "夜間の操作や大量の変更として抽出する基準です。",
        ["mass_count", "night_from", "night_to"],
        name="通常と異なる操作の基準",
        series=(),
    ),
)
