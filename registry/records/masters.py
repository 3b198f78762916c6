"""Registers the master data (マスタ管理) for proposals, records and the yearly survey."""

from nerima_core.administration.master_data.registry import Group, Master, register
from registry.records.models import Criterion, LeadTime, ReminderDay, RetentionPeriod, SurveyPolicy

register(
    Master(
        "criteria",
        Criterion,
        Group.REGISTERS,
        "審議会が事前に一括して承認した類型です。",
        ["wording", "scope", "article", "number"],
        search=("wording",),
        filters=["scope"],
        series=["scope", "article", "number"],
    ),
    Master(
        "lead-times",
        LeadTime,
        Group.REGISTERS,
        "案件を開始日の何日前までに提出するかの定めです。「必要な手続を調べる」の提出期限に使用します。",
        ["days", "kind", "basis"],
    ),
    Master(
        "reminder-days",
        ReminderDay,
        Group.REGISTERS,
        "期間の満了前に所管課へ通知する時期です。未登録の場合は90日前と30日前です。",
        ["days"],
    ),
    Master(
        "survey-policies",
        SurveyPolicy,
        Group.REGISTERS,
        "状況調査で理由の記入を求める増減の割合です。",
        ["basis", "jump_percent"],
        series=(),
    ),
    Master(
        "retention-periods",
        RetentionPeriod,
        Group.REGISTERS,
        "文書の保存年限の区分です。",
        ["name", "years"],
        can_change=False,
        natural_key=["name"],
    ),
)
