"""Normalizes and compares partner (相手方) names, and looks partners up by any spelling."""

import re
import uuid
from difflib import SequenceMatcher
from functools import lru_cache
from unicodedata import normalize

from django.db.models import Q

from nerima_core.common.text import name_key
from registry.records.models import Partner

# Legal forms and their usual abbreviations. Normalization turns ㈱ and the like into the bracketed forms.
_LEGAL_FORMS = {
    "株式会社": ["(株)"],
    "有限会社": ["(有)"],
    "合同会社": ["(同)"],
    "合資会社": ["(資)"],
    "合名会社": ["(名)"],
    "一般社団法人": ["(一社)"],
    "一般財団法人": ["(一財)"],
    "公益社団法人": ["(公社)"],
    "公益財団法人": ["(公財)"],
    "社団法人": ["(社)"],
    "財団法人": ["(財)"],
    "社会福祉法人": ["(福)", "(社福)"],
    "医療法人": ["(医)"],
    "学校法人": ["(学)"],
    "独立行政法人": ["(独)"],
    "特定非営利活動法人": ["(特非)", "npo法人", "(npo)"],
}
_SPELT_OUT = {short: form for form, shorts in _LEGAL_FORMS.items() for short in shorts}
_ABBREVIATION = re.compile("|".join(map(re.escape, _SPELT_OUT)))
_LEGAL_FORM = re.compile("|".join(_LEGAL_FORMS))
_BRACKETED = re.compile(r"\([^()]*\)")
_NO_BODY = re.compile(r"^各(?!務原)|^本人|、|(等|など|ほか|の各[^ ]+|[ ]様|[ ]氏)$")
_SIMILARITY = 0.8
_AND = re.compile(r"[、,/・\n]|および|及び")


@lru_cache(maxsize=4096)  # an import calls this several times for each row
def partner_key(name: str) -> str:
    """Return a comparison key that is equal for all spellings of a name: ㈱ＮＴＴデータ = 株式会社 NTTデータ.

    The position of the legal form matters: 株式会社見本 and 見本株式会社 may be two companies.
    """
    return _ABBREVIATION.sub(lambda found: _SPELT_OUT[found[0]], name_key(name))


def is_same_name(name: str, other: str) -> bool:
    return partner_key(name) == partner_key(other)


def partner_named(name: str) -> Partner | None:
    """Return the Partner whose current or former name matches `name` in any spelling, or None."""
    if not name.strip():
        return None
    book = PartnerIndex()
    # Prefer an exact match, because earlier releases allowed two partners that differ only in spelling.
    return next((partner for partner in book.by_pk.values() if partner.name == name.strip()), book.find(name))


def bare_name(name: str) -> str:
    """Return the name's `partner_key` without its legal form, such as 株式会社."""
    return _LEGAL_FORM.sub("", partner_key(name))


def is_similar_name(name: str, other: str) -> bool:
    """Return whether two partner names are nearly equal, ignoring their legal forms.

    Similarity can mislead, so use it only to raise a question in an import, or to read data from old releases.
    """
    return SequenceMatcher(None, bare_name(name), bare_name(other)).ratio() >= _SIMILARITY


def lists_several_companies(name: str) -> bool:
    """Return whether the name lists several companies.

    Companies in brackets, such as the members of a joint venture (共同企業体), do not count.
    """
    outside = _BRACKETED.sub("", _ABBREVIATION.sub(lambda found: _SPELT_OUT[found[0]], normalize("NFKC", name)))
    return sum(bool(_LEGAL_FORM.search(part)) for part in _AND.split(outside)) > 1


def is_single_organization(name: str) -> bool:
    """Return whether the name looks like a single organization rather than a list, a category or a person.

    This is only a guess, which the office can overrule.
    """
    return not (lists_several_companies(name) or _NO_BODY.search(_BRACKETED.sub("", normalize("NFKC", name)).strip()))


class PartnerIndex:
    """An in-memory index of partners by current and former name, loaded in one query. It can take unsaved ones too."""

    def __init__(self, *, locking: bool = False, among: Q | None = None) -> None:
        rows = Partner.objects.filter(among or Q()).order_by("pk")
        self.by_pk: dict[int, Partner] = {row.pk: row for row in (rows.select_for_update() if locking else rows)}
        self._by_key: dict[str, Partner] = {}
        for partner in self.by_pk.values():
            self._index(partner)
        for partner in self.by_pk.values():
            for former in partner.former_names:
                self._by_key.setdefault(partner_key(former["name"]), partner)

    def find(self, name: str) -> Partner | None:
        """Return the Partner whose current or former name matches `name` in any spelling, or None."""
        return self._by_key.get(partner_key(name))

    def key(self, name: str) -> str:
        """Return a comparison key that is equal for all current and former names of one partner."""
        partner = self.find(name)
        return partner_key(partner.name if partner else name)

    def last_successor(self, partner: Partner) -> Partner:
        while partner.successor_id:
            partner = self.by_pk[partner.successor_id]
        return partner

    def names(self) -> list[str]:
        """Return the current and former names of all loaded partners."""
        return [name for row in self.by_pk.values() for name in (*(one["name"] for one in row.former_names), row.name)]

    def add(self, name: str) -> Partner:
        """Create an unsaved Partner, and index it so that `find` returns it for any spelling of the name."""
        return self._index(Partner(name=name, token=uuid.uuid4()))

    def alias(self, name: str, partner: Partner) -> None:
        """Index `partner` under `name` too, unless the name already belongs to another partner."""
        self._by_key.setdefault(partner_key(name), partner)

    def _index(self, partner: Partner) -> Partner:
        self._by_key.setdefault(partner_key(partner.name), partner)
        return partner
