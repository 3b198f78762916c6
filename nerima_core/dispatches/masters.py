"""Registers the approval policy as a setting on the master data pages (マスタ管理)."""

from nerima_core.administration.master_data.registry import Group, Master, Occasion, register
from nerima_core.dispatches.models import ApprovalPolicy
from nerima_core.web.columns import Column

register(
    Master(
        "approval-policy",
        ApprovalPolicy,
        Group.ORGANIZATION,
        "書類を発出する前の決裁を、このシステムで行うか、記録だけにするかの設定です。",
        [Column("決裁の方法", str)],
        note="このシステムで決裁するには、起案する課の課長（監査の資料は監査）の利用者が必要です。"
        "「自治体」で担当者が1人と設定している間は、この設定にかかわらず、決裁日と決裁者を記録します。",
        is_single=True,
        occasions=[Occasion("approval", "決裁の方法を変更した", 80)],
    ),
)
