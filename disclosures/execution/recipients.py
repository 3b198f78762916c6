"""訂正した情報の提供先: who was being given the data of the departments concerned (旧条例第26条第3項, 法第97条)."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Exists, OuterRef, Q

from disclosures.appeals.current_decision import decision_after
from disclosures.appeals.rules import NOT_CLOSED_SINCE, corrects, is_won
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.decisions.outcomes import ACCEPTING
from disclosures.kinds import RequestKind
from disclosures.models import Appeal, DisclosureRequest, Outcome
from registry.activities.impact_subjects import of_departments
from registry.records.models import Linkage, LinkageVersion, Provision, ProvisionVersion


@dataclass(frozen=True)
class Recipient:
    """提供先 as a record in force names it; typed by hand it has none."""

    name: str
    provision: Provision | None = None
    linkage: Linkage | None = None
    business: str = ""

    @property
    def key(self) -> str:
        """What a box of the form carries."""
        record = self.provision or self.linkage
        return f"{record._meta.model_name}-{record.pk}" if record else ""

    @property
    def words(self) -> str:
        """「東京都（外部提供、保育に関する業務）」."""
        record = self.provision or self.linkage
        return f"{self.name}（{record._meta.verbose_name}、{self.business}）" if record else self.name


def corrected_on(case: DisclosureRequest) -> date | None:
    """The day of the last decision or ruling to correct; None where nothing is corrected."""
    if case.kind != RequestKind.CORRECTION:
        return None
    decided = [one.decided_on for one in prefetches.active_rows(case, "outcomes") if one.kind in ACCEPTING]
    # Not the last decision alone: what an earlier one has corrected stays corrected.
    won = filter(is_won, prefetches.active_rows(case, "appeals"))
    ruled = [one.ruled_on for one in won if one.ruled_on and decision_after(one).corrects]
    return max([*decided, *ruled], default=None)


def untold() -> Q:
    """The recipients who are owed a notice: the first, or another because a ruling or decision corrected more since."""
    since = Appeal.objects.standing().filter(case=OuterRef("case"), ruled_on__gt=OuterRef("notified_on"))
    further = Outcome.objects.standing().filter(case=OuterRef("case"), decided_on__gt=OuterRef("notified_on"))
    again = Exists(since.filter(corrects(), NOT_CLOSED_SINCE)) | Exists(
        further.filter(kind__in=ACCEPTING, revision__gt="")
    )
    return Q(notified_on=None, needless_reason="") | Q(again)


def recipients_of(case: DisclosureRequest, day: date) -> Sequence[Recipient]:
    """Whoever a 外部提供 or 電算結合 in force on `day` names, for the businesses of the departments that hold the data.

    Each name comes once, and not if it stands on the request already.
    """
    referrals = prefetches.active_rows(case, "referrals")
    # Where nobody was asked, those who disclosed the data hold it.
    departments = (
        [row.department for row in referrals if row.is_held] if referrals else ResponsibleOrgans(case).departments()
    )
    if not departments:
        return []
    concerned = of_departments(departments, day)
    wanted = Q(activity__in=concerned.activities) | ProvisionVersion.owned_by(concerned.departments)
    found: dict[str, Recipient] = {}
    for model, name in ((ProvisionVersion, "provision"), (LinkageVersion, "linkage")):
        listed = case.recipient_notices.standing().exclude(**{name: None})
        rows = model.objects.as_of(day).filter(wanted).exclude(**{f"{name}__in": listed.values(name)})
        for row in rows.select_related(name).order_by("pk"):
            first = found.setdefault(row.partner_name, Recipient(row.partner_name, **{name: getattr(row, name)}))
            names = dict.fromkeys(filter(None, [*first.business.split("／"), row.activity_name]))
            found[first.name] = replace(first, business="／".join(names))
    known = set(case.recipient_notices.standing().values_list("name", flat=True))
    return [one for one in found.values() if one.name not in known]
