"""The import columns for an incident's aftermath: response (対応状況), secondary damage (二次被害), measures
(再発防止策).
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from incidents.models import Incident, Measure, SecondaryDamage, Strand, TimelineEvent
from nerima_core.common.validators import reason_text
from nerima_core.common.values import without_note
from nerima_core.exchange.cells import Text, plain, spelling_key
from nerima_core.history.write_context import Actor

# Maps an attribute to the model of its rows, and to the filter that selects them among that model's rows.
_ROWS: dict[str, tuple[Any, dict[str, str]]] = {
    "responses": (TimelineEvent, {"strand": Strand.RESPONSE}),
    "measures": (Measure, {}),
}
LISTS = tuple(_ROWS)
# Split only after a sentence or before a bullet, because a narrow cell also breaks lines inside a sentence.
_BETWEEN_POINTS = re.compile(r"(?<=。)\n+|\n+(?=[・○●①-⑳]|[（(]?\d{1,2}[）).．])")
_DAMAGES = {
    **dict.fromkeys(("なし", "無", "無し", "ない", "確認されず"), SecondaryDamage.NONE),
    **dict.fromkeys(("あり", "有", "有り", "ある"), SecondaryDamage.HAPPENED),
    **dict.fromkeys(("おそれあり", "恐れあり", "おそれ有", "おそれ"), SecondaryDamage.FEARED),
    **{str(one.label): one for one in SecondaryDamage},
}


class Damage(NamedTuple):
    """A parsed secondary damage (二次被害) cell: a code and a note.

    The code is empty if the text is not a recognized term.
    """

    code: str = ""
    note: str = ""

    def __bool__(self) -> bool:
        return any(self)


class DamageCell(Text):
    """The import widget for secondary damage, which reads 「なし」, 「あり（不審な電話）」 or a free sentence.

    A sentence is kept as a note, without guessing its meaning.
    """

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Damage:
        """Parse the cell into a secondary damage code and a note. Any text is accepted."""
        text = plain(value)
        word, note = without_note(text)
        code = _DAMAGES.get(word.rstrip("。"))
        return Damage(code.value, note) if code else Damage("", text)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Format a `Damage` as cell text that `clean` can parse back."""
        code, note = value or Damage()
        return str(SecondaryDamage(code).label) + (f"（{note}）" if note else "") if code else note

    def same(self, old: Any, new: Any) -> bool:
        """Return whether the two values render to the same text, ignoring spelling variants."""
        return spelling_key(self.render(old)) == spelling_key(self.render(new))


class PointsCell(Text):
    """The import widget for a list of points: each sentence or bullet that begins a line becomes its own row."""

    def __init__(self, attribute: str) -> None:
        super().__init__()
        self.attribute = attribute

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> list[str]:
        """Split the cell into a list of points. Raises ValidationError if one is too long.

        An incident that was reported in this system keeps its existing points, and the new ones are appended.
        """
        points = [point.strip() for point in _BETWEEN_POINTS.split(plain(value)) if point.strip()]
        for point in points:
            reason_text(point)
        own = draft.state[self.attribute] if draft.standing and draft.standing.filed_on else []
        return [*own, *(point for point in points if spelling_key(point) not in map(spelling_key, own))]

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Format the points as cell text, one per line."""
        return "\n".join(value or ())

    def same(self, old: Any, new: Any) -> bool:
        """Return whether the two lists of points render to the same text, ignoring spelling variants."""
        return spelling_key(self.render(old)) == spelling_key(self.render(new))


def stored_points(attribute: str) -> dict[int, list[str]]:
    """Return a dict from incident ID to the texts of its "responses" or "measures", in one query."""
    model, kind = _ROWS[attribute]
    found = defaultdict(list)
    for key, text in model.objects.in_use().filter(**kind).values_list("incident", "text"):
        found[key].append(text)
    return found


def new_rows(attribute: str, incident: Incident, points: Sequence[str], start: int = 0) -> Iterator[Any]:
    """Yield an unsaved timeline event or measure, according to `attribute`, for each text in `points`."""
    model, kind = _ROWS[attribute]
    return (model(incident=incident, text=text, position=at, **kind) for at, text in enumerate(points, start))


def correct_points(incident: Incident, values: Mapping[str, Any], *, actor: Actor, action: str, reason: str) -> None:
    """Update the incident's responses and measures to match `values`, soft-deleting and adding rows as needed.

    A row whose text is still listed stays unchanged, with its dates.
    """
    for attribute in values.keys() & _ROWS.keys():
        model, kind = _ROWS[attribute]
        wanted = {spelling_key(text): text for text in values[attribute]}
        rows = model.objects.filter(incident=incident)
        keys = set(wanted)
        for row in rows.in_use().filter(**kind):
            wanted.pop(spelling_key(row.text), None)
            if spelling_key(row.text) not in keys:
                row.is_removed = True
                row.save_as(actor, action=action, reason=reason)
        for row in new_rows(attribute, incident, list(wanted.values()), rows.count()):
            row.save_as(actor, action=action, reason=reason)
