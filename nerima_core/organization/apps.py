from django.apps import AppConfig


class OrganizationConfig(AppConfig):
    """組織: departments, users, who may do what."""

    name = "nerima_core.organization"
    verbose_name = "組織と利用者"

    def ready(self) -> None:
        from nerima_core.history import actions
        from nerima_core.organization.permissions.save_only_actions import effect_of
        from nerima_core.organization.rules import RULES

        for code, rule in RULES.items():
            actions.register(code, rule.label, needs_reason=rule.needs_reason, effect=effect_of(code, rule))

        from nerima_core.organization.shares import register_shares

        register_shares()

        from nerima_core.history.signals import rows_written
        from nerima_core.organization.access_changes import watch_assignments, watch_users
        from nerima_core.organization.models import Assignment

        rows_written.connect(watch_assignments, sender=Assignment)
        rows_written.connect(watch_users, sender=self.get_model("User"))

        from nerima_core.organization.staff_moves import undo_log

        for model in undo_log.COLUMNS:
            rows_written.connect(undo_log.note_written, sender=model)

        from nerima_core.common import municipality
        from nerima_core.organization.models import Ward
        from nerima_core.organization.municipality import read, refresh_cached_municipality

        municipality.register(read)
        rows_written.connect(refresh_cached_municipality, sender=Ward)
