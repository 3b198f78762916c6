"""The request that a staff view receives."""

from django.http import HttpRequest

from nerima_core.organization.models import User


class SignedInRequest(HttpRequest):
    """For annotations only: `signin.middleware` lets no anonymous user reach a staff page."""

    user: User
