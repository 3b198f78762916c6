from django.apps import AppConfig


class PrintingConfig(AppConfig):
    """The printing app (様式の印刷): sheet definitions, dated layouts and HTML-to-PDF rendering."""

    name = "nerima_core.printing"
    verbose_name = "様式の印刷"

    def ready(self) -> None:
        from nerima_core.history import actions
        from nerima_core.printing import checks, layouts  # noqa: F401  (checks registers itself)

        for code, label in layouts.ACTIONS.items():
            actions.register(code, label)
