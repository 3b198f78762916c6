"""移行値 in the admin: read-only."""

from django.contrib import admin

from organization.admin_base import ReadOnlyAdmin
from reports.models import CarriedOverYear
from reports.resources import CODE
from web.register_admin import RegisterAdminMixin


@admin.register(CarriedOverYear)
class CarriedOverYearAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    register = CODE
    list_display = ["__str__", "source"]
