"""Which pages each role has in its menu, and from which page it reaches the others that it may open."""

from dataclasses import replace
from functools import cache

from nerima_core.organization.features import names_off
from nerima_core.organization.permissions import RULES
from nerima_core.organization.roles import Post, Role
from nerima_core.web.menu import MENU, PAGES, REGISTERS, TRAIL_LISTS, MenuEntry

_FILINGS = {"proposal_list", *REGISTERS}
_CASES = {"request_list", "incident_list", "complaint_list"}
_SETTINGS = {"master_list", "department_list", "people_list", "layout_list", "import_list"}
_OF_DEPARTMENT = {*_FILINGS, "register_changes", "request_list", "referral_list", "incident_list", "safeguard_board"}
_OF_OFFICE = {
    *_FILINGS,
    "register_changes",
    *_CASES,
    "meeting_list",
    "safeguard_board",
    "audit_list",
    "annual_report",
    "dispatch_list",
}
_LOOKUPS = {"partner_list", "flow_map", "assessed_work_list"}
_OCCASIONAL = {"check_redaction", "member_list", "precedent_list", "survey_list", "matter_list"}
_TRAIL = {"change_list", *TRAIL_LISTS}
_COUNCIL = {"meeting_list", "followup_list", "member_list", "precedent_list", "criterion_list", "amendment_list"}

# The pages in each role's menu, besides the home page. A list that is reached through a task needs no menu item.
_USED: dict[str, set[str]] = {
    Role.CLERK: _OF_DEPARTMENT,
    Role.HEAD: _OF_DEPARTMENT,
    Role.OFFICE: {*_OF_OFFICE, *_SETTINGS, *_LOOKUPS, *_OCCASIONAL},
    Post.OFFICE_HEAD: _OF_OFFICE,
    Role.IT: {*_FILINGS, *_LOOKUPS, "safeguard_board", "system_state"},
    Role.SECRETARIAT: {"proposal_list", "register_changes", *_COUNCIL},
    Role.AUDITOR: {*_FILINGS, "register_changes", *_CASES, *_TRAIL, "safeguard_board", "audit_list", "annual_report"},
    Role.ADMIN: {*_SETTINGS, "first_steps", "choose_modules", "system_state", "admin"},
}

# A page outside a user's menu is linked from the first of these that the user may open.
_PARENTS: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(REGISTERS, ("proposal_list", "import_list")),
    "partner_list": ("outsourcing_list", "linkage_list", "provision_list"),
    "supervision_list": ("outsourcing_list", "linkage_list"),
    "inspection_list": ("outsourcing_list",),
    "misfit_list": ("activity_list", "personal_file_list"),
    "flow_map": ("activity_list",),
    "register_changes": ("activity_list", "personal_file_list"),
    "referral_list": ("request_list", "due_calendar"),
    "request_figures": ("request_list",),
    "check_redaction": ("request_list",),
    "spread_list": ("incident_list",),
    "spread_answer_list": ("incident_list", "safeguard_board"),
    "meeting_list": ("proposal_list", "due_calendar"),
    **dict.fromkeys(_COUNCIL - {"meeting_list"}, ("meeting_list", "proposal_list", "due_calendar")),
    "assessed_work_list": ("safeguard_board",),
    "audit_list": ("safeguard_board",),
    "finding_list": ("audit_list",),
    "training_list": ("safeguard_board", "people_list", "due_calendar"),
    "survey_list": ("out_of_purpose_list", "provision_list"),
    "survey_sheet_list": ("out_of_purpose_list", "provision_list"),
    "site_status": ("personal_file_list", "annual_report"),
    "matter_list": ("annual_report",),
    "dispatch_list": ("change_list", "meeting_list"),
    "disposal_list": ("safeguard_board", "due_calendar"),
    "trail_check_list": ("system_state",),
    "access_change_list": ("people_list", "role_list"),
    "first_steps": ("master_list",),
    "system_state": ("master_list",),
    "admin": ("master_list",),
}
_UNDER_NOTICES = "job_list"  # reached from the notices (お知らせ) in the top bar


@cache
def menu_of(roles: frozenset[str], off: frozenset[str] = frozenset()) -> tuple[MenuEntry, ...]:
    """Return the menu entries for these roles, each with only their pages, while the features in `off` are disabled."""
    used = _used_by(roles)
    allowed = allowed_pages(roles, off)
    # A page whose parent is switched off gets its own menu item.
    listed = set(allowed) - parents_of(roles, off).keys() - {_UNDER_NOTICES}
    hidden_words = names_off(off) | (set() if "complaint_list" in allowed else {"苦情"})
    menu = []
    for entry in MENU:
        pages = tuple(page for page in entry.pages if page in listed)
        others = tuple(page for page in entry.others if page in listed)
        if not pages or len(others) == 1:  # collapsing would save no line
            pages += others
            others = ()
        if pages and not used.isdisjoint(entry.all_pages):
            label = "・".join(word for word in entry.label.split("・") if word not in hidden_words) or entry.label
            short = label if entry.short in hidden_words else entry.short
            menu.append(replace(entry, label=label, short=short, pages=pages, others=others))
    return tuple(menu)


@cache
def parents_of(roles: frozenset[str], off: frozenset[str] = frozenset()) -> dict[str, str]:
    """Return {page: the page that links to it} for the pages that these roles reach that way, not by the menu."""
    used = _used_by(roles)
    allowed = allowed_pages(roles, off)
    parents = {}
    for page in allowed:
        candidates = [parent for parent in _PARENTS.get(page, ()) if parent in allowed]
        if candidates and page not in used:
            parents[page] = candidates[0]
    return parents


@cache
def allowed_pages(roles: frozenset[str], off: frozenset[str] = frozenset()) -> tuple[str, ...]:
    """Return the top-level pages that these roles may open, whether or not their menu lists them."""
    return tuple(page for page in PAGES if roles & RULES[page].grants.keys() and page not in names_off(off))


def _used_by(roles: frozenset[str]) -> set[str]:
    if roles & {Role.OFFICE, Post.OFFICE_HEAD}:  # the office's lists include its own department's rows
        roles -= {Role.CLERK, Role.HEAD}
    return {"home", "due_calendar"}.union(*(_USED.get(role, ()) for role in roles))
