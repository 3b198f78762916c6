"""名称を改める: one file gets a successor and names that a person chooses.

All others follow in `registry.entry_updates`.
"""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from nerima_core.organization.municipality import organ_name
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.drafting import COPIED, link_activities
from registry.file_register.services.steps import refuse_unless_newest
from registry.filing.states import FilingStatus

ACTION = "rename_file_section"


@transaction.atomic
def rename_file_section(
    version: PersonalFileVersion,
    *,
    department: Department,
    on: date,
    section_name: str,
    organ_name: str,
    reason: str,
    actor: Actor,
) -> PersonalFileVersion:
    """所管課の名称を改める: from `on` the file is registered under `department`, which took over; the rest stays.

    An empty name is the department's own. What was published says so only when `correct_file_entry` notes it
    (令第21条第3項). Raises NotPermitted, DomainError (a change under way can carry the new name),
    ReasonRequired, ValidationError, also for the full name of another department.
    """
    version = lock_and_authorize(version, actor, ACTION, ["file", "replaces"])
    refuse_unless_newest(version)
    if department not in successors(version, on):
        raise DomainError("その日に、このファイルの所管課を引き継いでいる組織ではありません。")
    names = _checked_names(department, section_name, organ_name)
    version.store_as(actor, action=ACTION, reason=reason, valid_to=on)
    kept = {name: getattr(version, name) for name in COPIED}
    renamed = PersonalFileVersion(
        **kept | names,
        file=version.file,
        department=department,
        replaces=version,
        status=FilingStatus.REGISTERED,
        valid_from=on,
        registered_on=on,
        source_note=version.source_note,
    )
    renamed.store_as(actor, action=ACTION, reason=reason)
    link_activities(renamed, version.activities, actor=actor, action=ACTION, reason=reason)
    return renamed


def successors(version: PersonalFileVersion, day: date) -> list[Department]:
    """The departments that do the work of the file's 所管課 on `day` in its place; empty while it exists itself."""
    return [one for one in successors_on(version.department, day) if one != version.department]


def names_of(department: Department) -> dict[str, str]:
    """行政機関等の名称 and 組織の名称 as a new file of the department would say them."""
    return {"organ_name": organ_name(department), "section_name": department.full_name}


def _checked_names(department: Department, section_name: str, organ_name: str) -> dict[str, str]:
    """What was typed, the department's own name where nothing was; the full name of another department is refused."""
    typed = {"organ_name": organ_name.strip(), "section_name": section_name.strip()}
    own = names_of(department)
    names = {name: words or own[name] for name, words in typed.items()}
    if _squeezed(names["section_name"]) != _squeezed(own["section_name"]) and _names_another(names["section_name"]):
        raise ValidationError({"section_name": "選択した所管課の名称と異なります。"})
    return names


def _names_another(section_name: str) -> bool:
    """Whether a department that is or was bears this full name."""
    departments = Department.objects.select_related("parent")
    return any(_squeezed(one.full_name) == _squeezed(section_name) for one in departments)


def _squeezed(name: str) -> str:
    """A name is printed with and without the space between 部 and 課."""
    return "".join(name.split())
