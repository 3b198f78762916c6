from django.contrib.admin.apps import AdminConfig


class WardAdminConfig(AdminConfig):
    """Puts the ward's admin site in the place of the default one."""

    default_site = "nerima_privacy.admin_site.WardAdminSite"

    def ready(self) -> None:
        super().ready()
        from nerima_core.administration.master_data.admin import register_masters

        register_masters()
