"""保存年限と廃棄の管理."""

from django.contrib import admin

from nerima_core.organization.admin_base import ReferenceAdmin
from registry.disposal.models import KindRetention

admin.site.register(KindRetention, ReferenceAdmin, list_display=["kind", "period"], list_select_related=["period"])
