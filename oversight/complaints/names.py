"""Checks that a text does not identify the complainant, for texts that others read or that outlast the
encryption key.
"""

import re

from django.core.exceptions import ValidationError

from disclosures.requesters.services import name_patterns
from disclosures.requesters.services.names import names_somebody
from oversight.complaints.models import PERSON, Complaint


def require_no_complainant_details(complaint: Complaint, field: str, text: str) -> None:
    """Raise ValidationError for `field` if `text` contains the complainant's name, address or phone number.

    Former values count too.
    """
    words: set[str] = set()
    for tokens in complaint.history.order_by().values_list(*PERSON).distinct():
        person = {name: complaint.key.decrypt(token) for name, token in zip(PERSON, tokens, strict=True) if token}
        words.update(name_patterns.patterns(person, name_patterns.NameMatchLevel.WORDS))
    if words and names_somebody(re.compile("|".join(sorted(words))), text):
        raise ValidationError(
            {
                field: "申出者の氏名、住所、電話番号は入力しないでください。"
                "この欄の内容は、他の職員にも表示されます。「申出者」などと言い換えてください。"
            }
        )
