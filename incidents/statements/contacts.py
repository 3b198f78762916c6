"""A 問合せ先 is typed text, so it can outlast the 課 or the officer that it names."""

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
    """With the present name of each renamed 課, and the successors of each that is gone by `day`.

    A name that follows 旧 is meant as it is.
    """
    if not contact:
        return contact
    trail = Department.history.alias(text=Value(contact)).filter(id=OuterRef("pk"), text__contains=F("name"))
    longest = trail.order_by(Length("name").desc(), "-history_id").values("name")[:1]
    named = Department.objects.sections().annotate(typed_name=Subquery(longest)).filter(typed_name__isnull=False)
    present: dict[str, str] = {}
    # Of two that have borne one name, the later one counts.
    for unit in named.select_related("parent").order_by(F("valid_to").asc(nulls_last=True), "pk"):
        heirs = [] if unit.exists_on(day) else successors_on(unit, day)
        present[unit.name] = "、".join(one.name for one in heirs)
        present["".join(unit.full_name.split())] = "、".join(one.full_name for one in heirs)
        # A former name yields to a 課 that bears it now.
        present.setdefault(unit.typed_name, present[unit.name] or unit.name)
    if not any(present.values()):
        return contact
    names = "|".join(r"\s*".join(map(re.escape, name)) for name in sorted(present, key=len, reverse=True))
    return re.sub(rf"(旧\W?)?({names})", lambda found: present.get("".join(found[0].split())) or found[0], contact)


def contact_unit(departments: Sequence[str]) -> str:
    """Propose the first that is no school, whose name and telephone would tell the public whose pupils they are."""
    return next((name for name in departments if not _SCHOOL.search(name)), "")


def last_mail_address() -> str:
    """Return the office's line メール in its last report to the Commission, to offer it. A leaver's is not offered."""
    reports = Statement.objects.issued().filter(kind__in=LEAK_REPORTS)
    sections = StatementSection.objects.filter(statement__in=reports, key="contact", is_removed=False)
    last = sections.order_by("-statement").first()
    if last is None or leavers_in(last.text):
        return ""
    return str(dict(_PERSONAL_LINE.findall(last.text)).get("メール", ""))


def leavers_in(contact: str) -> list[str]:
    """Return the former officers whom a report's contact names, in full or by a family name that no successor has."""
    if not contact or f"担当者　{TO_FILL}" in contact:
        return []
    named = {alphanumerics(value) for _, value in _PERSONAL_LINE.findall(contact)}
    officers = _officers()
    present = {name.split()[0] for name, is_present in officers if is_present}
    leavers = [name for name, is_present in officers if not is_present and (name, True) not in officers]
    return [
        name for name in leavers if alphanumerics(name) in alphanumerics(contact) or name.split()[0] in named - present
    ]


def without_leavers(contact: str) -> str:
    """Blank the name and the mail address that a new report would take over from somebody who has left."""
    return _PERSONAL_LINE.sub(rf"\1　{TO_FILL}", contact) if leavers_in(contact) else contact


@request_cached
def _officers() -> list[tuple[str, bool]]:
    """Return the name of everybody who has worked in the office, and whether they still do."""
    ever = Assignment.history.filter(role=Role.OFFICE).values("user_id")
    today = Assignment.objects.as_of(timezone.localdate()).filter(in_service("user__"), role=Role.OFFICE)
    users = User.objects.filter(pk__in=ever).annotate(is_present=Exists(today.filter(user=OuterRef("pk"))))
    return [(name, is_present) for name, is_present in users.values_list("name", "is_present") if alphanumerics(name)]
