"""Adds export and import to the admins of `organization`, which is layered below `exchange` and cannot import it."""

from django.contrib import admin

from nerima_core.organization import admin as plain
from nerima_core.organization.models import Assignment, Department, User
from nerima_core.web.register_admin import RegisterAdminMixin

admin.site.unregister([Assignment, Department, User])


@admin.register(Department)
class DepartmentAdmin(RegisterAdminMixin, plain.DepartmentAdmin):
    register = "departments"


@admin.register(User)
class UserAdmin(RegisterAdminMixin, plain.UserAdmin):
    register = "users"


@admin.register(Assignment)
class AssignmentAdmin(RegisterAdminMixin, plain.AssignmentAdmin):
    register, lookup = "users", "assignments"
