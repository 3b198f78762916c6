"""The form with all fields of each kind of record."""

from records.sheets.forms.linkage import LinkageForm
from records.sheets.forms.out_of_purpose import OutOfPurposeForm
from records.sheets.forms.outsourcing import OutsourcingForm
from records.sheets.forms.provision import ProvisionForm
from records.sheets.forms.records import RecordForm

FORMS: dict[str, type[RecordForm]] = {
    "linkage": LinkageForm,
    "out-of-purpose": OutOfPurposeForm,
    "outsourcing": OutsourcingForm,
    "provision": ProvisionForm,
}
