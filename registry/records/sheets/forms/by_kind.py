"""Maps each record kind to the form with all of its fields."""

from registry.records.sheets.forms.linkage import LinkageForm
from registry.records.sheets.forms.out_of_purpose import OutOfPurposeForm
from registry.records.sheets.forms.outsourcing import OutsourcingForm
from registry.records.sheets.forms.provision import ProvisionForm
from registry.records.sheets.forms.records import RecordForm

FORMS: dict[str, type[RecordForm]] = {
    "linkage": LinkageForm,
    "out-of-purpose": OutOfPurposeForm,
    "outsourcing": OutsourcingForm,
    "provision": ProvisionForm,
}
