"""The user roles. They are separate from the models because the permission table names them, and `User` reads that
table.
"""

from django.db import models

from nerima_core.common.municipality import localize_lazy


class Role(models.TextChoices):
    """A user's role (役割). The permission table grants each action to roles."""

    CLERK = "clerk", "所管課 担当"
    HEAD = "head", "所管課 課長"
    OFFICE = "office", "情報公開課"
    IT = "it", "情報政策課"
    SECRETARIAT = "secretariat", "審議会事務局"
    AUDITOR = "auditor", "監査"
    ADMIN = "admin", "管理者"
    SYSTEM = "system", "システム"


# The roles that a person can have, labelled with the municipality's own names for its offices.
STAFF_ROLE_CHOICES = [(role.value, localize_lazy(role.label)) for role in Role if role != Role.SYSTEM]


class Post(models.TextChoices):
    """A position, such as head of the privacy office, that is derived from role assignments and never assigned itself.

    See `User.assignments_today`.
    """

    OFFICE_HEAD = "office_head", "情報公開課長"  # the head of a department in which somebody has Role.OFFICE
