"""Purposes of use (利用目的, 法第82条第1項): those a department can choose for a document, and those it has chosen."""

from dataclasses import dataclass
from datetime import date

from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.models import Letter
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion


@dataclass(frozen=True)
class RegisteredPurpose:
    """The purpose of use registered for a personal file or an activity. `name` is that file's or activity's name."""

    key: str
    register: str
    name: str
    text: str


def registered_purposes(department: Department, on: date) -> list[RegisteredPurpose]:
    """Return the purposes in force on `on` of the files, then the activities, of the department and its successors."""
    # A referral keeps its original department, while a reorganization moves the registers to the successors.
    departments = [department, *successors_on(department, on)]
    purposes = []
    for model, code, register in (
        (PersonalFileVersion, "file", "個人情報ファイル"),
        (ActivityVersion, "activity", "業務登録"),
    ):
        rows = model.objects.as_of(on).filter(department__in=departments).exclude(purpose="").order_by("name", "pk")
        for pk, name, text in rows.values_list("pk", "name", "purpose"):
            purposes.append(RegisteredPurpose(f"{code}-{pk}", register, name, text.strip()))
    return purposes


def named_purposes(letter: Letter) -> str:
    """Return the purposes of use that the departments gave for the letter's documents, one per line.

    Returns "" if any document has none, because a partial list would be read as complete.
    """
    if letter.outcome is None:
        return ""
    holders = ResponsibleOrgans(letter.case)
    documents = holders.documents_held(letter.outcome, letter.organ, is_overturned=letter.follows_ruling)
    purposes = [document.opened("purpose") for document in documents]
    if not all(purposes):
        return ""
    return "\n".join(dict.fromkeys(purposes))
