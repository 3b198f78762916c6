from django.apps import AppConfig


class PublicConfig(AppConfig):
    """公表: what everybody may read of the registers, without signing in."""

    name = "nerima_privacy.public"
    verbose_name = "公表"

    def ready(self) -> None:
        from nerima_core.common import publication, service_counter
        from nerima_privacy.public import incidents, registers, setting
        from nerima_privacy.public.documents import register_documents
        from nerima_privacy.public.site import changes, services
        from nerima_privacy.reports import facts
        from registry.activities.custom_fields.services import PUBLISHED_VERSIONS
        from registry.records.demo.parts import register_part

        service_counter.register("hours", setting.request_hours)
        register_documents()
        incidents.register_documents()
        PUBLISHED_VERSIONS.update(activity=registers.published_activities, file=registers.published_files)
        register_part("nerima_privacy.public.demo.load_policies")
        publication.CHECKS.append(changes.is_pending)
        facts.READABLE.append(changes.readable_on)
        services.register_export()
