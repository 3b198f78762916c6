"""氏名のない記録: what stands in clear beside a request must not say who asked."""

import re

from django.core.exceptions import ValidationError

from disclosures.letters.naming import key_of
from disclosures.models import DisclosureRequest, RequesterIdentity
from history.casekeys import CaseKeyErased

_SHORTEST = 2  # characters; a name of one would stand in half of all words
_TITLES = f"(?:{'|'.join(map(key_of, ('さん', 'さま', '様', '氏', '殿', '君', 'ちゃん')))})"
_PERSONAL = ("name", "kana", "address", "phone", "principal_name", "principal_address")


def refuse_names(case: DisclosureRequest, **texts: str) -> None:
    """Raise ValidationError, at its field, for each text that names the person or their address.

    A part of a name counts only before a title (「見本さん」): 「中野」 alone may be a place.
    """
    told = {name: text for name, text in texts.items() if text.strip()}
    if told and (pattern := _pattern(case)) is not None:
        found = [name for name, text in told.items() if pattern.search(key_of(text))]
        if found:
            words = "請求者の氏名、住所、電話番号は入力しないでください。この欄の内容は、暗号化されずに保存されます。"
            raise ValidationError(dict.fromkeys(found, words))


def _pattern(case: DisclosureRequest) -> re.Pattern[str] | None:
    """What names the person; None once the request is erased."""
    identity = RequesterIdentity.objects.filter(case=case).first()
    if identity is None:
        return None
    identity.case = case
    try:
        texts = {name: identity.opened(name) for name in _PERSONAL}
    except CaseKeyErased:
        return None
    whole = [re.escape(key_of(text)) for text in texts.values()]
    parts = [re.escape(key_of(part)) for name in ("name", "principal_name") for part in texts[name].split()]
    words = [one for one in whole if len(one) > _SHORTEST]
    words += [one + _TITLES for one in parts if len(one) >= _SHORTEST]
    return re.compile("|".join(words)) if words else None
