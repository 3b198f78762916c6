"""組織: the ward, its departments through time, its users and what they are charged with."""

from nerima_core.organization.models.access_changes import AccessChange, AccessChangeKind, AccessChangeStatus
from nerima_core.organization.models.changes import ChangeKind, OrganizationChange
from nerima_core.organization.models.departments import Department, DepartmentKind, Succession
from nerima_core.organization.models.handovers import HandOver
from nerima_core.organization.models.municipality import OrganHead, Ward
from nerima_core.organization.models.saved_lists import SavedList
from nerima_core.organization.models.users import Assignment, DirectoryState, MailTiming, Role, SignInMethod, User

__all__ = [
    "AccessChange",
    "AccessChangeKind",
    "AccessChangeStatus",
    "Assignment",
    "ChangeKind",
    "Department",
    "DepartmentKind",
    "DirectoryState",
    "HandOver",
    "MailTiming",
    "OrganHead",
    "OrganizationChange",
    "Role",
    "SavedList",
    "SignInMethod",
    "Succession",
    "User",
    "Ward",
]
