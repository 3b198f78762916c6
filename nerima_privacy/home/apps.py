from django.apps import AppConfig, apps
from django.db.models.signals import post_migrate
from django.utils.timezone import localdate


class HomeConfig(AppConfig):
    """はじめの画面: each role's first page."""

    name = "nerima_privacy.home"
    verbose_name = "ホーム"

    def ready(self) -> None:
        from nerima_core.files import private, storage
        from nerima_core.files.gate import exposures
        from nerima_core.files.services import discard_old_files, remove_unclaimed
        from nerima_core.history.rechecks import comparisons as rechecks
        from nerima_core.history.signals import rows_written
        from nerima_core.history.write_context import SYSTEM
        from nerima_core.notices import hourly, housekeeping, nightly
        from nerima_core.organization.models import Ward
        from nerima_core.printing import pdf_cache
        from nerima_core.signin import services
        from nerima_core.signin.ldap import comparison
        from nerima_core.web.tasks import reminders
        from nerima_privacy.home import issued_sheets, sheet_samples
        from nerima_privacy.home.layout_localization import seed_layouts_after_migrate, update_layouts_for_ward
        from registry.records.demo.parts import register_part

        housekeeping.register(lambda now: discard_old_files(actor=SYSTEM, at=now), "保存期間が経過したファイルの削除")
        housekeeping.register(private.sweep, "一時ファイルの削除")
        housekeeping.register(storage.sweep_unfinished, "書込みが中断したファイルの削除")
        housekeeping.register(remove_unclaimed, "保存に失敗したファイルの削除")
        housekeeping.register(services.tidy, "古いログイン情報の削除")
        housekeeping.register(pdf_cache.delete_expired, "古い印刷データの削除")
        housekeeping.register(exposures.queue_review, "配布・公表済みファイルの点検")
        nightly.register(rechecks.run_all, "終了した記録の点検")
        hourly.register(rechecks.run_outdated, "終了した記録の再点検")
        # At night too, for the daily mail; and the legal ones by themselves, which no other source's fault may stop.
        nightly.register(lambda now: reminders.send_all(localdate(now)), "要対応の通知（夜間）")
        hourly.register(hourly.giving_way(reminders.send_hourly), "要対応の通知", at_start=False)
        hourly.register(hourly.giving_way(reminders.send_legal), "法定の期限の通知", at_start=False)
        hourly.register(comparison.compare_all, "利用者と認証基盤の照合")
        rows_written.connect(update_layouts_for_ward, sender=Ward)
        # The signal is sent only for applications with models.
        post_migrate.connect(seed_layouts_after_migrate, sender=apps.get_app_config("printing"))
        # After the parts of all apps, which write papers as issued.
        register_part("nerima_privacy.home.demo.dispatches.load_dispatches")
        issued_sheets.register()
        sheet_samples.register()
