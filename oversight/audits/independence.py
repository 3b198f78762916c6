"""監査員の独立: nobody audits the own department, under whatever name it or the auditor's was known."""

from collections.abc import Callable, Iterable
from datetime import date

from django.db.models import Model, OuterRef, QuerySet, Subquery

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department, Succession, User
from nerima_core.organization.models.walking import reached


class OwnDepartment(DomainError):
    """自課の監査: the auditor belongs to the audited department, to one that it came from, or that took it over."""

    def __init__(self, name: str, auditee: Department) -> None:
        super().__init__(
            f"「{name}」は監査対象（{auditee.full_name}）の職員のため、この監査を行えません。"
            "組織改正の前後の課を除く他の課の職員または外部の専門家が監査してください。"
        )


class OwnReport(DomainError):
    """Nobody checks what they entered themselves."""

    default_message = "改善の報告を入力した本人は、確認できません。他の担当者が確認します。"


def same_work(auditee: Department, day: date) -> set[int]:
    """The departments that are `auditee` under another name by `day`: those it came from, those that took over."""
    ties = list(Succession.objects.filter(on__lte=day).values_list("before_id", "after_id"))
    return reached([auditee.pk], ties) | reached([auditee.pk], [(after, before) for before, after in ties])


def require_other_department(name: str, departments: Iterable[int], auditee: Department, day: date) -> None:
    """Raise OwnDepartment when one of `departments`, of the auditor `name`, is the audited one."""
    if not same_work(auditee, day).isdisjoint(departments):
        raise OwnDepartment(name, auditee)


def require_other_actor(actor: Actor, auditee: Department, day: date) -> None:
    """Raise OwnDepartment for a person who writes what an audit of the own department found."""
    if isinstance(actor, User) and is_own_audit(actor, auditee, day):
        raise OwnDepartment(actor.name, auditee)


def is_own_audit(user: User, auditee: Department, day: date) -> bool:
    """Whether the user belongs to the audited department."""
    return not same_work(auditee, day).isdisjoint(own_departments(user))


def own_departments(user: User) -> set[int]:
    """Return the departments that the user belongs to. The only officer acts for all, but belongs to just one."""
    return user.departments_of(held for held in user.assignments_today if not held.is_proxy)


def with_reporter(rows: QuerySet, report: str) -> QuerySet:
    """Add `reporter`, the key of the user who last took the action `report`."""
    reports = rows.model.history.filter(id=OuterRef("pk"), action=report).order_by("-history_id")
    annotated: QuerySet = rows.annotate(reporter=Subquery(reports.values("history_user_id")[:1]))
    return annotated


def awaits_colleague(row: Model, actor: Actor, report: str, confirmers: Callable[[], Iterable[User]]) -> bool:
    """Whether the actor entered the report of an improvement, and somebody else can confirm it."""
    known = row if hasattr(row, "reporter") else with_reporter(type(row)._base_manager.all(), report).get(pk=row.pk)
    if actor.pk is None or vars(known)["reporter"] != actor.pk:
        return False
    return any(user.pk != actor.pk for user in confirmers())


def departments_of(user: User, day: date) -> list[int]:
    """Where a person holds a charge on `day`."""
    return list(user.assignments.as_of(day).order_by("pk").values_list("department_id", flat=True))
