"""開示等請求 in the admin: what the ward has laid down about requests. The requests themselves are not there."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest

from disclosures.deadlines.forms.policies import TermPolicyForm
from disclosures.demo.demo import read
from disclosures.models import CountingPolicy, DayBand, Ground, Phrase, ProofKind, RequesterKind, TermPolicy
from organization.admin_base import ReferenceAdmin


def excess_warning(policy: TermPolicy) -> str:
    """Empty for a policy within the Act's limits."""
    beyond = policy.beyond_the_act()
    return f"法の範囲を超えています。{''.join(beyond.values())}" if beyond else ""


def lacking_terms() -> dict[str, Any]:
    """The initial values of a new policy, here and on the master page."""
    known = set(TermPolicy.objects.values_list("regime", "kind"))
    lacking = (terms for terms in read("disclosures")["act_terms"] if (terms["regime"], terms["kind"]) not in known)
    return next(lacking, {}) | {"source_note": ""}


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

    def get_changeform_initial_data(self, request: HttpRequest) -> dict[str, Any]:
        """What the Act says of the first kind of request that has no terms under it yet."""
        return lacking_terms()


@admin.register(RequesterKind)
class RequesterKindAdmin(ReferenceAdmin):
    """請求者の区分."""

    list_display = ["name", "is_representative", "valid_from", "valid_to"]


@admin.register(ProofKind)
class ProofKindAdmin(ReferenceAdmin):
    """確認書類の種類."""

    list_display = ["name", "proves", "fresh_days", "valid_from", "valid_to"]


@admin.register(Ground)
class GroundAdmin(ReferenceAdmin):
    """応じない理由."""

    list_display = ["article", "words", "kind", "regime", "valid_from", "valid_to"]
    list_filter = ["regime", "kind"]


@admin.register(Phrase)
class PhraseAdmin(ReferenceAdmin):
    """理由の文例."""

    list_display = ["title", "ground", "valid_from", "valid_to"]


@admin.register(CountingPolicy)
class CountingPolicyAdmin(ReferenceAdmin):
    """件数の数え方."""

    list_display = ["counted_by", "valid_from", "valid_to"]


@admin.register(DayBand)
class DayBandAdmin(ReferenceAdmin):
    """決定期間の区分."""

    list_display = ["label", "kind", "up_to", "valid_from", "valid_to"]
