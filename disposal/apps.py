from django.apps import AppConfig


class DisposalConfig(AppConfig):
    """保存年限と廃棄: what the ward has kept long enough, who needs it longer, and what was destroyed."""

    name = "disposal"
    verbose_name = "保存年限と廃棄"

    def ready(self) -> None:
        from disposal.demo import load_retention
        from disposal.mentions import disposal_of
        from disposal.proposals import register_proposals
        from disposal.services.deciding import NAME
        from disposal.services.jobs import KIND, finish_abandoned, work
        from disposal.shares import register_shares
        from disposal.sheets import register_record
        from history.casekeys import purge_erased
        from notices import housekeeping, jobs, nightly
        from records.demo.demo import register_part
        from records.proposals import mentions

        register_part(load_retention)
        register_proposals()
        mentions.register(disposal_of)
        register_shares()
        register_record()
        jobs.register(KIND, work, name=NAME, resumable=True)
        housekeeping.register(finish_abandoned, "中断した廃棄の続行")
        nightly.register(purge_erased, "消去した鍵の完全な削除")
