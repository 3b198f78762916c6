"""What follows when somebody signs in, or takes their second factor away."""

from typing import Any

from allauth.mfa.signals import authenticator_removed
from django.contrib.auth.signals import user_logged_in
from django.dispatch import receiver

from nerima_core.signin import services, visits


@receiver(user_logged_in)
def _note_begin(request: Any, **kwargs: Any) -> None:
    visits.begin(request)


@receiver(authenticator_removed)
def _ask_again(request: Any, user: Any, **kwargs: Any) -> None:
    services.note_second_factor(request, user)
