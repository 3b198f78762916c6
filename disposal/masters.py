"""The master of retention."""

from administration.master_data.registry import Group, Master, register
from disposal.models import KindRetention

register(
    Master(
        "kind-retentions",
        KindRetention,
        Group.REGISTERS,
        "事故、監査などの記録に適用する保存年限です。",
        ["kind", "period"],
    ),
)
