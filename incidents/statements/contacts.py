"""Keeps the free-text contact details (問合せ先) current when the section (課) or officer that they name
has changed.
"""

import re
from collections.abc import Sequence
from datetime import date

from django.db.models import Exists, F, OuterRef, Subquery, Value
from django.db.models.functions import Length
from django.utils import timezone

from incidents.models import LEAK_REPORTS, Statement, StatementSection
from nerima_core.common.request_cache import request_cached
from nerima_core.organization.models import Assignment, Role, User
from nerima_core.organization.models.departments import Department, successors_on
from nerima_core.organization.models.users import in_service
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics

_SCHOOL = re.compile("(学校|幼稚園|保育園|こども園|一貫校)$")
_PERSONAL_LINE = re.compile(r"^(担当者|メール)[ 　:：]+(.*)$", re.MULTILINE)


@request_cached
def contact_on(contact: str, day: date) -> str:
    """Return the contact text with renamed sections (課) updated, and those abolished by `day` replaced by their
    successors.

    A name that follows 旧 ("former") is left as it is.
    """
    if not contact:
        return contact
    trail = Department.history.alias(text=Value(contact)).filter(id=OuterRef("pk"), text__contains=F("name"))
    longest = trail.order_by(Length("name").desc(), "-history_id").values("name")[:1]
    named = Department.objects.sections().annotate(typed_name=Subquery(longest)).filter(typed_name__isnull=False)
    present: dict[str, str] = {}
    # If two sections have had the same name, the later one wins.
    for unit in named.select_related("parent").order_by(F("valid_to").asc(nulls_last=True), "pk"):
        heirs = [] if unit.exists_on(day) else successors_on(unit, day)
        present[unit.name] = "、".join(one.name for one in heirs)
        present["".join(unit.full_name.split())] = "、".join(one.full_name for one in heirs)
        # A former name does not override a section that currently has that name.
        present.setdefault(unit.typed_name, present[unit.name] or unit.name)
    if not any(present.values()):
        return contact
    names = "|".join(r"\s*".join(map(re.escape, name)) for name in sorted(present, key=len, reverse=True))
    return re.sub(rf"(旧\W?)?({names})", lambda found: present.get("".join(found[0].split())) or found[0], contact)


def first_non_school(departments: Sequence[str]) -> str:
    """Return the first department name that is not a school's, or "" if there is none.

    A school's name and telephone number would reveal whose pupils are affected.
    """
    return next((name for name in departments if not _SCHOOL.search(name)), "")


def last_mail_address() -> str:
    """Return the contact email address in the office's last report to the Commission, as a suggestion.

    Return "" if there is none, or if that report names an officer who has left the office.
    """
    reports = Statement.objects.issued().filter(kind__in=LEAK_REPORTS)
    sections = StatementSection.objects.filter(statement__in=reports, key="contact", is_removed=False)
    last = sections.order_by("-statement").first()
    if last is None or former_staff_in(last.text):
        return ""
    return str(dict(_PERSONAL_LINE.findall(last.text)).get("メール", ""))


def former_staff_in(contact: str) -> list[str]:
    """Return the names of the privacy office's former staff who appear in a report's contact details.

    A full name matches anywhere. A family name matches if it is given alone as the officer's name (担当者) and no
    current staff member shares it. Return `[]` while the officer's name is still a placeholder.
    """
    if not contact or f"担当者　{TO_FILL}" in contact:
        return []
    named = {alphanumerics(value) for _, value in _PERSONAL_LINE.findall(contact)}
    officers = _officers()
    present = {name.split()[0] for name, is_present in officers if is_present}
    leavers = [name for name, is_present in officers if not is_present and (name, True) not in officers]
    return [
        name for name in leavers if alphanumerics(name) in alphanumerics(contact) or name.split()[0] in named - present
    ]


def without_former_staff(contact: str) -> str:
    """Replace the contact's name and email address with placeholders if it names someone who has left the office."""
    return _PERSONAL_LINE.sub(rf"\1　{TO_FILL}", contact) if former_staff_in(contact) else contact


@request_cached
def _officers() -> list[tuple[str, bool]]:
    """Return a (name, is still there) pair for everybody who has ever worked in the privacy office."""
    ever = Assignment.history.filter(role=Role.OFFICE).values("user_id")
    today = Assignment.objects.as_of(timezone.localdate()).filter(in_service("user__"), role=Role.OFFICE)
    users = User.objects.filter(pk__in=ever).annotate(is_present=Exists(today.filter(user=OuterRef("pk"))))
    return [(name, is_present) for name, is_present in users.values_list("name", "is_present") if alphanumerics(name)]
