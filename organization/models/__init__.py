"""組織: the ward, its departments through time, its users and what they are charged with."""

from organization.models.access_changes import AccessChange, AccessChangeKind, AccessChangeStatus
from organization.models.changes import ChangeKind, OrganizationChange
from organization.models.departments import Department, DepartmentKind, Succession
from organization.models.handovers import HandOver
from organization.models.municipality import OrganHead, Ward
from organization.models.saved_lists import SavedList
from organization.models.users import Assignment, DirectoryState, MailTiming, Role, SignInMethod, User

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
