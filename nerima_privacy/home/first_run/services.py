"""Saves the answers to the initial setup questions, and reports whether the setup is done."""

from django.db import transaction
from django.db.models import Exists, Q
from django.utils import timezone

from councils.models import Meeting
from disclosures.kinds import RequestKind
from disclosures.models import TermPolicy
from disclosures.models.policies import STATUTORY_DAYS
from incidents.models import Incident
from nerima_core.common import municipality, publication
from nerima_core.dispatches.models import ApprovalPolicy
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules, services
from nerima_core.organization.models import Assignment, DepartmentKind, Role, User, Ward
from nerima_core.printing.layouts import seed_layouts
from nerima_core.printing.models import SheetLayout
from nerima_privacy.home.first_run.answers import Answers
from nerima_privacy.home.starting import enter_choices
from oversight.assessments.models import Assessment
from oversight.audits.models import Audit
from oversight.safeguards.models import SafeguardPlan
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import Proposal

ACTION = "answer_first_questions"
_REASON = "初期設定"
_WORK = (ActivityVersion, PersonalFileVersion, Proposal, Meeting, Incident, Audit, SafeguardPlan, Assessment)
_IMPORTS = ("import_register", "migrate_record")


def is_setup_done() -> bool:
    """Return whether the initial setup was completed, or the office has begun to work without it.

    Imported rows do not count as work, because imports may come before the setup.
    """
    in_use = Q(Exists(TermPolicy.objects.all()))
    for model in _WORK:
        created = model.history.filter(history_type="+")  # type: ignore[attr-defined]
        in_use |= Q(Exists(created.exclude(action__in=_IMPORTS)))
    officers = Assignment.objects.filter(in_use, role=Role.OFFICE)
    return officers.exists() or Ward.objects.exclude(started_on=None).exists()


@transaction.atomic
def start_municipality(answers: Answers, *, actor: User) -> Ward:
    """Apply the initial setup answers in one transaction, and return the Ward.

    Raises NotPermitted, ValidationError, or DomainError if the setup is already done.
    """
    rules.require_action(actor, ACTION)
    User.objects.select_for_update().earliest("pk")  # serializes double clicks; there may be no Ward row to lock
    if is_setup_done():
        raise DomainError("初期設定は完了しています。変更は、「設定」の各画面で行ってください。")
    # Do this first. Otherwise saving the ward would rename an existing section (課) that has the office's default name.
    office = services.section_named(answers.office, actor=actor)
    if not office.head_title:
        office.store_as(actor, action="edit_organization", reason=_REASON, head_title=f"{office.name}長")
    ward = Ward.objects.first() or Ward(**({} if answers.name == municipality.MODEL_WARD else municipality.NEUTRAL))
    ward.name, ward.kind, ward.office = answers.name, "", office.name
    ward.has_one_officer, ward.started_on = answers.has_one_officer, timezone.localdate()
    ward.head_approves_filings = True
    if ward.pk is None:
        ward.publication_method = publication.UNDECIDED
    services.save_ward(ward, actor=actor, reason=_REASON)
    if not SheetLayout.objects.exists():  # `migrate` alone leaves a new database empty
        seed_layouts(SYSTEM, ward.facts)
    services.choose_modules(used=answers.modules_used, actor=actor)
    if answers.roles:  # `create_admin` had no section (課) to use, and assigned the administrator to the organ
        for charge in actor.assignments.filter(role=Role.ADMIN, department__kind=DepartmentKind.ORGAN):
            charge.department = office
            charge.save_as(actor, action="edit_organization", reason=_REASON)
    held = set(actor.assignments.as_of(ward.started_on).filter(department=office).values_list("role", flat=True))
    for role in answers.roles:
        if role not in held:
            services.assign(actor, office, role, valid_from=ward.started_on, actor=actor, reason=_REASON)
    policy = ApprovalPolicy.objects.first() or ApprovalPolicy()
    policy.mode = answers.approval
    policy.save_as(actor, action=ACTION)
    enter_choices(actor)
    if answers.term != "unknown":
        term = TermPolicy.objects.of(RequestKind.DISCLOSURE, ward.started_on)
        term.days, term.is_confirmed = answers.days or STATUTORY_DAYS, True
        term.basis = "法の施行条例" if answers.days else term.basis
        term.save_as(actor, action=ACTION)
    return ward
