"""事故と台帳: what a case concerns in the registers, in the words of the last version."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from file_register.models import PersonalFileVersion
from history.versions import VersionModel
from incidents.models import Incident
from records.models import OutsourcingVersion, ProvisionVersion
from registry.models import ActivityVersion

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

    def newest(self, **asked: Any) -> list[Any]:
        """One version of each that is asked for, the last in force; drafts stay with those who write them."""
        rows = self.model._default_manager.filter(valid_from__isnull=False, **asked)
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
    "outsourcing": Register(OutsourcingVersion, "outsourcing", "subject", "department_name", "view_outsourcingversion"),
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
            for version in register.newest(**{register.identity: key}):
                found.append(Linked(label, register.words(version), reverse(register.page, args=[version.pk])))
    return found
