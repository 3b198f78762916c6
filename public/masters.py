"""The masters of the public pages."""

from administration.master_data.registry import Group, Master, register
from public.admin import PublicPolicyForm
from public.models import PublicPolicy

register(
    Master(
        "public-policies",
        PublicPolicy,
        Group.PUBLICATION,
        "公表する項目、オープンデータの利用条件、問合せ先です。",
        ["basis", "keeps_names", "licence"],
        form=PublicPolicyForm,
    ),
)
