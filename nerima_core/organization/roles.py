"""The roles, apart from the models: the permission table names them, and `User` reads the table."""

from django.db import models

from nerima_core.common.municipality import localize_lazy


class Role(models.TextChoices):
    """役割: the columns of the permission table."""

    CLERK = "clerk", "所管課 担当"
    HEAD = "head", "所管課 課長"
    OFFICE = "office", "情報公開課"
    IT = "it", "情報政策課"
    SECRETARIAT = "secretariat", "審議会事務局"
    AUDITOR = "auditor", "監査"
    ADMIN = "admin", "管理者"
    SYSTEM = "system", "システム"


# Those that a person can hold, under the municipality's own names for its offices.
STAFF_ROLE_CHOICES = [(role.value, localize_lazy(role.label)) for role in Role if role != Role.SYSTEM]


class Post(models.TextChoices):
    """What nobody is assigned, and follows from the assignments of others (`User.assignments_today`)."""

    OFFICE_HEAD = "office_head", "情報公開課長"  # who heads a department in which somebody has Role.OFFICE
