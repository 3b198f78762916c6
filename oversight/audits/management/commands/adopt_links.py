"""Lists the audit trail links that were signed with a wrong key, and adopts them as valid (履歴の追認).

See docs/audit-trail.md.
"""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history import keys
from nerima_core.history.errors import DomainError
from nerima_core.history.links import Link
from oversight.audits.services.trail_adoption import adopt_links
from oversight.audits.trail.indexing import told

SHOWN = 200


class Command(ProjectCommand):
    """The command that lists the audit trail entries signed with a wrong key, or with --key accepts them as genuine.

    It writes only if --key is given. Exit codes: 0 listed or accepted, 1 rejected, 2 usage error.
    """

    help = (
        "このシステムのものではない鍵で署名された履歴を示します。"
        "--key と --reason を付けると追認します。元の履歴は変更しません。"
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--key", help="追認する履歴に署名した鍵の名前（一覧に表示されます）")
        parser.add_argument(
            "--reason", default="", help="追認の理由。履歴に残り、監査と個人情報保護の担当課に通知されます"
        )

    def handle(self, *args: Any, key: str | None, reason: str, **options: Any) -> None:
        keys.require_history_key()
        if key is None:
            self._list()
            return
        try:
            count = adopt_links(key, reason=reason, at=timezone.now())
        except DomainError as refusal:
            raise CommandError(str(refusal)) from refusal
        self.stdout.write(f"履歴{count:,}件を追認しました。")

    def _list(self) -> None:
        signers = keys.foreign_signers()
        for signer in signers:
            self.stdout.write(f"鍵 {signer.key}：{signer.count:,}件（先頭の{SHOWN}件まで表示）")
            for change in told(list(Link.objects.filter(key=signer.key).order_by("sequence")[:SHOWN])):
                moment = f"{timezone.localtime(change.written_at):%Y-%m-%d %H:%M}"
                cells = (change.sequence, moment, change.actor_name, change.action_label, change.subject, change.reason)
                self.stdout.write("  " + "　".join(map(str, cells)))
        advice = "すべて正当な操作であれば、--key 鍵の名前 --reason 理由 を付けて実行してください。"
        self.stdout.write(advice if signers else "追認の必要な履歴はありません。")
