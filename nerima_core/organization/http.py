"""The request that a staff view receives."""

from django.http import HttpRequest

from nerima_core.organization.models import User


class SignedInRequest(HttpRequest):
    """An HttpRequest with a signed-in user, for type annotations only.

    `signin.middleware` lets no anonymous user reach a staff page.
    """

    user: User
