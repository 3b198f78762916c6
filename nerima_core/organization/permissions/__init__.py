"""権限表の中身: action → {role: grant}. The code of an action is also its URL name and its name in the trail."""

from nerima_core.organization.permissions.assessments import ASSESSMENTS
from nerima_core.organization.permissions.audits import AUDITS
from nerima_core.organization.permissions.complaints import COMPLAINTS
from nerima_core.organization.permissions.councils import COUNCILS
from nerima_core.organization.permissions.delegated_actions import with_delegated_grants
from nerima_core.organization.permissions.disclosures import DISCLOSURES
from nerima_core.organization.permissions.dispatches import DISPATCHES, with_office_head
from nerima_core.organization.permissions.disposal import DISPOSALS
from nerima_core.organization.permissions.exchange import EXCHANGE
from nerima_core.organization.permissions.grants import ANY, Grant, Rule, Scope
from nerima_core.organization.permissions.home import PAGES
from nerima_core.organization.permissions.incidents import INCIDENTS
from nerima_core.organization.permissions.notices import NOTICES
from nerima_core.organization.permissions.organization import ORGANIZATION, REFERENCE
from nerima_core.organization.permissions.public import PUBLIC_PAGES, PUBLISHED, SITE
from nerima_core.organization.permissions.records import RECORDS
from nerima_core.organization.permissions.redaction import REDACTION
from nerima_core.organization.permissions.registry import FILES, REGISTRY
from nerima_core.organization.permissions.renewals import RENEWALS
from nerima_core.organization.permissions.reports import REPORTS
from nerima_core.organization.permissions.safeguards import SAFEGUARDS
from nerima_core.organization.permissions.signin import ACCESS_CHANGES, SIGN_IN
from nerima_core.organization.permissions.surveys import SURVEYS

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
    app: {action: with_delegated_grants(action, with_office_head(action, rule)) for action, rule in part.items()}
    for app, part in PARTS.items()
}
RULES: dict[str, Rule] = {action: rule for part in PARTS.values() for action, rule in part.items()}
