"""Permissions for work that is assigned to a department (課).

Staff with the IT role may do their department's work as a clerk does. If the department has no accounts, the work falls
to the privacy office.
"""

from dataclasses import replace

from nerima_core.organization.permissions.grants import Grant, Rule, Scope
from nerima_core.organization.permissions.safeguards import SAFEGUARDS
from nerima_core.organization.roles import Role

# Maps the action that completes a piece of assigned work to the other actions that the work needs.
# The IT section's staff get the same grants for them as a clerk.
ASSIGNED_WORK_ACTIONS = {
    "confirm_provision": ["object_to_provision", "undo_provider_answer"],
    "answer_survey": ["submit_survey", "survey_sheet_list", "view_surveysheet", "print_survey_sheet"],
    "answer_followup": ["view_followup", "undo_followup_answer"],
    "report_measure": ["view_measure"],
    "answer_spread": ["spread_answer_list", "view_spreadanswer"],
    "answer_referral": [
        *("referral_list", "view_referral", "view_disclosurerequest", "read_request_subject", "identify_person"),
        *("view_document", "original_picture", "download_original", "attach_original", "remove_original"),
    ],
    "record_remedy": [],
    "answer_complaint_referral": ["view_complaintreferral"],
    "confirm_disposal": [
        *("disposal_list", "view_disposal", "view_disposalitem", "extend_retention", "take_back_retention"),
    ],
    "improve_visit_finding": ["visit_finding_list", "view_visitfinding"],
    "report_improvement": [
        *("finding_list", "view_auditfinding", "audit_list", "view_audit", "audit_precheck"),
        *("answer_audit", "attach_audit_evidence", "add_finding", "edit_finding", "print_audit", "print_improvement"),
    ],
    "answer_self_check": [
        *(action for action in SAFEGUARDS if action not in ("report_log_incident", "link_log_incident")),
        *("rotation_list", "inspection_list"),  # the figures on a department's safeguards board link to these
    ],
    "report_remedy": [],
}
SECTION_STAFF_ACTIONS = {action for deed, others in ASSIGNED_WORK_ACTIONS.items() for action in (deed, *others)}
# Answers that the office may enter for a department without accounts. It never approves or consents for one.
_ANSWERS = {"answer_survey", "submit_survey", "answer_spread", "answer_referral", "record_remedy"}
# A task with one of these actions falls to the office while no account of its department may perform the action.
OFFICE_FALLBACK_ACTIONS = {
    *ASSIGNED_WORK_ACTIONS,
    *("approve_activity", "approve_personal_file", "approve_proposal", "approve_renewal", "approve_self_check"),
    *("submit_activity", "submit_personal_file", "submit_papers", "answer_inquiry", "decide_disposal"),
    *("approve_dispatch", "approve_plan_change"),
}


def with_delegated_grants(action: str, rule: Rule) -> Rule:
    """Return the permission `rule`, widened if `action` is part of work that is assigned to a department.

    IT staff then get the clerks' grant, if there is one. The privacy office may also enter some answers, such as to a
    survey, on behalf of a department that has no user accounts. A role that already has a grant keeps it unchanged.
    """
    if action not in SECTION_STAFF_ACTIONS or not (clerks := rule.grants.get(Role.CLERK)):
        return rule
    office = {Role.OFFICE: Grant(Scope.UNSTAFFED, clerks.states, clerks.besides)} if action in _ANSWERS else {}
    return replace(rule, grants={Role.IT: clerks, **office, **rule.grants})
