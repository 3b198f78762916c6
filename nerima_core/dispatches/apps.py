from django.apps import AppConfig


class DispatchesConfig(AppConfig):
    """The app for the approval (決裁), issue (発出) and sending of other apps' letters, reports and notices."""

    name = "nerima_core.dispatches"
    verbose_name = "決裁・発出"

    def ready(self) -> None:
        from django.db.models import Exists
        from django.db.models.signals import post_migrate

        from nerima_core.dispatches.models import Dispatch
        from nerima_core.dispatches.services import approvals, orphaned_drafts, upgrade
        from nerima_core.dispatches.shares import register_shares
        from nerima_core.history import actions
        from nerima_core.history.signals import rows_written
        from nerima_core.notices import auth, hourly

        actions.register(upgrade.ACTION, "発出簿への登載")
        actions.register(approvals.LAPSE, "内容の変更による決裁の失効")
        actions.register(orphaned_drafts.ACTION, "対象の取消し等による下書きの取りやめ")
        rows_written.connect(orphaned_drafts.after_write)
        hourly.register(approvals.lapse_changed, "決裁済みの書類の確認")
        auth.ANNOTATIONS["has_submitted_papers"] = Exists(Dispatch.objects.submitted())
        register_shares()
        post_migrate.connect(upgrade.after_migrate, sender=self)
