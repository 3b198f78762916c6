"""保存年限と廃棄の管理."""

from django.contrib import admin

from disposal.models import KindRetention
from organization.admin_base import ReferenceAdmin

admin.site.register(KindRetention, ReferenceAdmin, list_display=["kind", "period"], list_select_related=["period"])
