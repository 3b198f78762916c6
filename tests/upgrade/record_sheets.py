"""What a ward's accepted 記録票 print, and each company's periods."""

from hashlib import sha256

from django.utils import timezone

from tests.upgrade.printed import text_of

_SHEETS = ("linkage-record", "out-of-purpose-record", "outsourcing-record", "provision-record")
_NOT_ACCEPTED = ("draft", "awaiting_head", "submitted", "withdrawn")


def read(get_sheet, company_periods):
    """Both arguments lie in other packages in 1.0.0. Rows go by their order, since the engines may differ in keys."""
    today = timezone.localdate()
    found = {}
    for sheet in map(get_sheet, _SHEETS):
        accepted = sheet.queryset().exclude(status__in=_NOT_ACCEPTED)
        found[sheet.code] = [sha256(text_of(sheet, row, today).encode()).hexdigest()[:16] for row in accepted]
    found["periods"] = [[period.label for period in own] for _, own in sorted(company_periods().items())]
    return found
