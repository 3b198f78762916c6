from django.apps import AppConfig


class SigninConfig(AppConfig):
    """ログイン: who is signed in where, the second factor, the end of a session, limits."""

    name = "signin"
    verbose_name = "ログイン"

    def ready(self) -> None:
        from history import casekeys
        from signin import buffering, signals  # noqa: F401  (connects the receivers)
        from signin.services import rewrap_factors

        casekeys.also_rewrap(rewrap_factors)
        casekeys.also_rewrap(buffering.rewrap)
