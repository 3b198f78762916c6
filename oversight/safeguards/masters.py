"""Registers the self-check items and the systems whose logs are reviewed as master data (マスタ管理)."""

from django.utils import timezone

from nerima_core.administration.master_data.registry import Group, Master, register
from oversight.safeguards.models import LoggedSystem, SelfCheckItem

register(
    Master(
        "self-check-items",
        SelfCheckItem,
        Group.AUDITS,
        "各課が自己点検で回答する項目です。変更は、回答を保存していない課に適用されます。",
        ["text", "register", "position"],
        search=("text",),
        natural_key=["text"],
    ),
    Master(
        "logged-systems",
        LoggedSystem,
        Group.AUDITS,
        "特定個人情報を取り扱うシステムと、その他のログを点検するシステムです。",
        ["name", "department", "months", "has_my_number"],
        search=("name",),
        initial=lambda: {"valid_from": timezone.localdate().replace(day=1)},
        can_change=False,
    ),
)
