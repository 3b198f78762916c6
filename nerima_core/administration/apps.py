from django.apps import AppConfig


class AdministrationConfig(AppConfig):
    name = "nerima_core.administration"

    def ready(self) -> None:
        """Register the job that issues first passwords."""
        from nerima_core.administration.initial_passwords import register_job

        register_job()
