"""事故と台帳: what a case concerns in the registers, in the words of the last version."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone

from incidents.cases.contractors import at_contractor_of, company_at, contract_of, may_concern, without_other_companies
from incidents.models import ActorKind, Incident
from nerima_core.history.versions import VersionModel
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.impact import Subject
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import OutsourcingVersion, ProvisionVersion
from registry.records.register.companies import Company, PartnerRole, company_url
from registry.records.register.responsible_departments import with_holders

MOST = 50  # versions looked at for one name


@dataclass(frozen=True)
class Register:
    """台帳: its versions, the foreign key to what they are versions of, and how one is called.

    `named` is the column of the name, `beside` that which tells two of one name apart, `page` the URL of a version.
    """

    model: type[VersionModel]
    identity: str
    named: str
    beside: str
    page: str

    def rows(self) -> QuerySet:
        """Return the versions with what `words` reads. A contract's sheet may print a 課 that no longer has it."""
        rows = self.model._default_manager.all()
        return with_holders(rows, timezone.localdate()) if self.model is OutsourcingVersion else rows

    def newest(self, **asked: Any) -> list[Any]:
        """One version of each that is asked for, the last in force; drafts stay with those who write them."""
        rows = self.rows().filter(valid_from__isnull=False, **asked)
        newest: dict[int, Any] = {}
        for row in rows.order_by("-valid_from", "-pk")[:MOST]:
            newest.setdefault(self.key_of(row), row)
        return list(newest.values())

    def key_of(self, version: Any) -> int:
        """The number of what the version is a version of."""
        return int(getattr(version, f"{self.identity}_id"))

    def words(self, version: Any) -> str:
        """「収納業務の委託（収納課）」."""
        return f"{getattr(version, self.named)}（{getattr(version, self.beside)}）"


# By the field of a case.
REGISTERS = {
    "activity": Register(ActivityVersion, "activity", "name", "department", "view_activity"),
    "personal_file": Register(PersonalFileVersion, "file", "name", "department", "view_personalfile"),
    "outsourcing": Register(OutsourcingVersion, "outsourcing", "subject", "holder_name", "view_outsourcingversion"),
    "provision": Register(ProvisionVersion, "provision", "activity_name", "partner_name", "view_provisionversion"),
}


@dataclass(frozen=True)
class Linked:
    """台帳の一つ: what it is called, in its register's words, and its page."""

    label: str
    words: str
    url: str


def linked(incident: Incident) -> list[Linked]:
    """What the case concerns, of each register; a statement for each that is named."""
    found = []
    for name, register in REGISTERS.items():
        if (key := getattr(incident, f"{name}_id")) is not None:
            label = str(Incident._meta.get_field(name).verbose_name)
            if name == "outsourcing" and (sheet := contract_of(incident)):
                words = register.words(register.rows().get(pk=sheet.pk))
                found.append(Linked(label, f"{words}　{sheet.partner_name}", sheet.get_absolute_url()))
                continue
            for version in register.newest(**{register.identity: key}):
                found.append(Linked(label, register.words(version), reverse(register.page, args=[version.pk])))
    if (company := company_at(incident)) and company != incident.partner:  # the case's own partner is linked already
        found.append(Linked("事故のあった事業者", str(company), company_url(company)))
    return found


def incidents_panel(user: User, subject: object) -> str:
    """The incidents of a contract, provision, partner or activity, on its own page and its 関連記録一覧."""
    if (about := _about(subject)) is None or not rules.may(user, "view_incident"):
        return ""
    is_contract = isinstance(subject, OutsourcingVersion)
    if is_contract:
        about |= at_contractor_of(subject)
    rows = rules.permitted(Incident.objects.standing().filter(about), user, "view_incident")
    if not rows.exists():  # mostly so, and an incident's columns are many
        return ""
    found = list(rows.select_related("partner").order_by("-occurred_on__start", "-pk"))
    unlinked = [incident for incident in found if is_contract and incident.outsourcing_id != subject.outsourcing_id]
    own = without_other_companies([incident for incident in found if incident not in unlinked], subject)
    possible = [incident for incident in unlinked if may_concern(incident, subject)]
    return render_to_string("incidents/_related.html", {"incidents": own + possible, "possible": possible})


def _about(subject: object) -> Q | None:
    match subject:
        case OutsourcingVersion():
            return Q(outsourcing=subject.outsourcing_id)
        case ProvisionVersion():
            return Q(provision=subject.provision_id)
        case Company():
            at_subcontractor = Q(
                actor=ActorKind.SUBCONTRACTOR, outsourcing__in=subject.contracts(PartnerRole.SUBCONTRACTOR)
            )
            return (
                Q(partner__in=subject.partners)
                | Q(outsourcing__in=subject.contracts(PartnerRole.CONTRACTOR))
                | at_subcontractor
            )
        case Activity():
            return _naming("activity", Q(activity=subject))
        case Subject(kind="activity"):
            return _naming("activity", Q(activity__in=subject.activities))
    return None


def _naming(field: str, named: Q) -> Q:
    """An incident that does not name one itself has that of its contract."""
    contracts = OutsourcingVersion.objects.filter(named, valid_from__isnull=False)
    return named | Q(outsourcing__in=contracts.values("outsourcing"), **{field: None})
