"""The form that asks whether the ward had consented to a subcontract (再委託)."""

from incidents.models.choices import SubcontractConsent
from nerima_core.common.explicit_answers import question
from nerima_core.web.forms import OptimisticLockForm

_ANSWERS = [(answer, answer.label) for answer in (SubcontractConsent.GIVEN, SubcontractConsent.MISSING)]


class SubcontractConsentForm(OptimisticLockForm):
    consent = question("再委託を承諾していましたか", _ANSWERS)
