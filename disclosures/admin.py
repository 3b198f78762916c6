"""開示等請求 in the admin: what the ward has laid down about requests. The requests themselves are not there."""

from django.contrib import admin

from disclosures.deadlines.forms.policies import TermPolicyForm
from disclosures.models import CountingPolicy, DayBand, Ground, Phrase, ProofKind, RequesterKind, TermPolicy
from organization.admin_base import ReferenceAdmin


def excess_warning(policy: TermPolicy) -> str:
    """Empty for a policy within the Act's limits."""
    beyond = policy.beyond_the_act()
    return f"法の範囲を超えています。{''.join(beyond.values())}" if beyond else ""


@admin.register(TermPolicy)
class TermPolicyAdmin(ReferenceAdmin):
    """期限の方針."""

    form = TermPolicyForm
    list_display = ["kind", "regime", "days", "extension_days", "valid_from", "valid_to", "is_confirmed", "warning"]
    list_filter = ["regime"]

    @admin.display(description="警告")
    def warning(self, policy: TermPolicy) -> str:
        """Of a policy that was stored before the Act's limits were checked."""
        return excess_warning(policy)


admin.site.register(RequesterKind, ReferenceAdmin, list_display=["name", "is_representative", "valid_from", "valid_to"])
admin.site.register(ProofKind, ReferenceAdmin, list_display=["name", "proves", "fresh_days", "valid_from", "valid_to"])
admin.site.register(
    Ground,
    ReferenceAdmin,
    list_display=["article", "words", "kind", "regime", "valid_from", "valid_to"],
    list_filter=["regime", "kind"],
)
admin.site.register(Phrase, ReferenceAdmin, list_display=["title", "ground", "valid_from", "valid_to"])
admin.site.register(CountingPolicy, ReferenceAdmin, list_display=["counted_by", "valid_from", "valid_to"])
admin.site.register(DayBand, ReferenceAdmin, list_display=["label", "kind", "up_to", "valid_from", "valid_to"])
