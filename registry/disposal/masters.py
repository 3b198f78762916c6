"""Registers the master data page for the retention period (保存年限) of each kind of record."""

from nerima_core.administration.master_data.registry import Group, Master, register
from registry.disposal.models import KindRetention

register(
    Master(
        "kind-retentions",
        KindRetention,
        Group.REGISTERS,
        "記録の種類ごとに適用する保存年限です。",
        ["kind", "period"],
    ),
)
