from django.apps import AppConfig


class SigninConfig(AppConfig):
    """ログイン: who is signed in where, the second factor, the end of a session, limits."""

    name = "nerima_core.signin"
    verbose_name = "ログイン"

    def ready(self) -> None:
        from nerima_core.history import casekeys
        from nerima_core.signin import buffering, signals  # noqa: F401  (connects the receivers)
        from nerima_core.signin.services import rewrap_factors

        casekeys.register_rewrap(rewrap_factors)
        casekeys.register_rewrap(buffering.rewrap)
