"""経常的提供先: the free text in which a file names its recipients."""

import re

from records.contracts.partner_names import partner_key

_CONNECTIVES = re.compile("および|及び|ならびに|並びに|または|又は|など|等")


def is_listed(name: str, text: str) -> bool:
    """Whether the free `text` has the whole `name`, in any spelling: 東京都 is not in 東京都水道局."""
    wanted, words = (list(map(partner_key, _CONNECTIVES.sub(" ", one).split())) for one in (name, text))
    pattern = " ?".join(map(re.escape, "".join(wanted)))
    return bool(pattern and re.search(rf"(?<![^\W\d]){pattern}(?![^\W\d])", " ".join(words)))
