"""権限表の中身: action → {role: grant}. The code of an action is also its URL name and its name in the trail."""

from organization.permissions.assessments import ASSESSMENTS
from organization.permissions.audits import AUDITS
from organization.permissions.complaints import COMPLAINTS
from organization.permissions.councils import COUNCILS
from organization.permissions.disclosures import DISCLOSURES
from organization.permissions.dispatches import DISPATCHES, with_office_head
from organization.permissions.disposal import DISPOSALS
from organization.permissions.exchange import EXCHANGE
from organization.permissions.given import with_whoever_is_given_it
from organization.permissions.grants import ANY, Grant, Rule, Scope
from organization.permissions.home import PAGES
from organization.permissions.incidents import INCIDENTS
from organization.permissions.notices import NOTICES
from organization.permissions.organization import ORGANIZATION, REFERENCE
from organization.permissions.public import PUBLIC_PAGES, PUBLISHED, SITE
from organization.permissions.records import RECORDS
from organization.permissions.redaction import REDACTION
from organization.permissions.registry import FILES, REGISTRY
from organization.permissions.renewals import RENEWALS
from organization.permissions.reports import REPORTS
from organization.permissions.safeguards import SAFEGUARDS
from organization.permissions.signin import ACCESS_CHANGES, SIGN_IN
from organization.permissions.surveys import SURVEYS

__all__ = ["ANY", "PARTS", "PUBLIC_PAGES", "PUBLISHED", "RULES", "Grant", "Rule", "Scope"]

# By the app that the lines are about.
PARTS: dict[str, dict[str, Rule]] = {
    "home": PAGES,
    "registry": REGISTRY,
    "file_register": FILES,
    "records": RECORDS | SURVEYS | RENEWALS,
    "councils": COUNCILS,
    "incidents": INCIDENTS,
    "disclosures": DISCLOSURES | REDACTION,
    "dispatches": DISPATCHES,
    "complaints": COMPLAINTS,
    "assessments": ASSESSMENTS,
    "disposal": DISPOSALS,
    "reports": REPORTS,
    "public": SITE,
    "audits": AUDITS,
    "safeguards": SAFEGUARDS,
    "notices": NOTICES,
    "signin": SIGN_IN | ACCESS_CHANGES,
    "organization": ORGANIZATION | REFERENCE,
    "exchange": EXCHANGE,
}
PARTS = {
    app: {action: with_whoever_is_given_it(action, with_office_head(action, rule)) for action, rule in part.items()}
    for app, part in PARTS.items()
}
RULES: dict[str, Rule] = {action: rule for part in PARTS.values() for action, rule in part.items()}
