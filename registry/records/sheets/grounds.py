"""根拠のらん: the ordinance's boxes come from the layout, the Act's from the law; a sheet shows those that hold."""

from collections.abc import Mapping
from typing import Any

from django.db.models import TextChoices

from nerima_core.printing.cells import Values
from registry.records.models import ActGround
from registry.records.models.grounds import CURRENT_GROUNDS, NEED_LAW, NEED_REASON, MedicalGround
from registry.records.sheets.council_reference import shows_bracket
from registry.records.sheets.legal_grounds import allowed_families, ticked_families
from registry.records.states import Status

GROUND_PLACES = (
    "ground_law", "ground_reason", "council_date", "consultation_number", "criterion_article", "criterion_type",
)  # fmt: skip
# Rows that print only where something is entered, so that sheets from before they existed stay as they were.
_LABELS = {"number_data": "特定個人情報", "foreign_country": "外国にある第三者\nへの提供"}
_LAW_PLACE = "（根拠法令等　{ground_law}）"
_REASON_PLACE = "（理由　{ground_reason}）"
_BLANKS = {"ground_law": "　　　　　", "ground_reason": "　　　　　"}


def with_boxes(layout: Mapping[str, Any], values: Values) -> Mapping[str, Any]:
    """The layout with the boxes that hold for this sheet.

    Without `act_grounds` in `values` those of the layout; with it (codes of ActGround) the Act's, and behind them what
    is still ticked of the ordinance's, so that nothing ticked vanishes from the paper.
    """
    codes = values.get("act_grounds")
    ticked = set(values.get("grounds") or ())
    wording = layout["wording"] | {"labels": _LABELS | layout["wording"]["labels"]}
    if not shows_bracket(values, layout):
        plain = [
            box | {"text": box["text"].partition("（")[0]} if "{consultation_number}" in box["text"] else box
            for box in wording["options"]["grounds"]
        ]
        wording |= {"options": wording["options"] | {"grounds": plain}}
    if not codes and not ticked & set(CURRENT_GROUNDS):
        return layout | {"wording": wording | {"blanks": _BLANKS | wording["blanks"]}}
    shown = dict.fromkeys([*(codes or ()), *(code for code in CURRENT_GROUNDS if code in ticked)])
    of_the_act = [_box(CURRENT_GROUNDS[code], code in ticked) for code in shown]
    of_the_ordinance = wording["options"]["grounds"]
    boxes = [*of_the_act, *(box for box in of_the_ordinance if box["code"] in ticked)]
    if not codes:
        boxes = [*of_the_ordinance, *of_the_act]
    if wording.get("prints_all_ground_texts"):
        boxes = _with_unplaced_texts(boxes, ticked, values)
    options = wording["options"] | {"grounds": boxes}
    return layout | {"wording": wording | {"options": options, "blanks": _BLANKS | wording["blanks"]}}


def _with_unplaced_texts(boxes: list[dict[str, str]], ticked: set[str], values: Values) -> list[dict[str, str]]:
    """A law or a reason that was entered although no ticked ground asks for it follows the last ticked box."""
    printed = "".join(box["text"] for box in boxes)
    places = {"ground_law": _LAW_PLACE, "ground_reason": _REASON_PLACE}
    unplaced = "".join(place for name, place in places.items() if values.get(name) and f"{{{name}}}" not in printed)
    last_ticked = next((box for box in reversed(boxes) if box["code"] in ticked), None)
    return [box | {"text": box["text"] + unplaced} if box is last_ticked else box for box in boxes]


def _box(ground: TextChoices, is_ticked: bool) -> dict[str, str]:
    """A box with its bracket; the one reason of a sheet is written only where it belongs."""
    places = {**dict.fromkeys(NEED_LAW, _LAW_PLACE), **dict.fromkeys(NEED_REASON, _REASON_PLACE)}
    place = places.get(ground, "")
    if not is_ticked:
        for name, blank in _BLANKS.items():
            place = place.replace(f"{{{name}}}", blank)
    return {"code": ground.value, "text": f"{ground.label}{place}"}


def _boxes(record: Any, act_grounds: tuple[ActGround, ...]) -> list[TextChoices]:
    """The article of what is ticked: a sheet does not change when its department does. Only a draft asks that."""
    families = ticked_families(record) or (allowed_families(record)[:1] if record.status == Status.DRAFT else [])
    boxes = [ground for family in families for ground in family.grounds] or [*act_grounds]
    # All seven of a clinic's would take the sheet onto a second page.
    return [box for box in boxes if box in record.grounds or not isinstance(box, MedicalGround)] or boxes


def ground_texts(record: Any, act_grounds: tuple[ActGround, ...], under_act: bool) -> dict[str, Any]:
    """The values of 根拠, 種別 and 形態 that a record version prints."""
    return {
        "act_grounds": [ground.value for ground in _boxes(record, act_grounds)] if under_act else [],
        "number_data": record.get_number_data_display() if record.has_number_data else "",
        "kinds": record.kinds,
        "kinds_other": record.kinds_other,
        "grounds": record.grounds,
        "ground_law": record.ground_law,
        "ground_reason": record.ground_reason,
        "criterion_article": "" if record.criterion_article is None else str(record.criterion_article),
        "criterion_type": "" if record.criterion_type is None else str(record.criterion_type),
        "forms": record.use_forms,
        "forms_other": record.use_forms_other,
    }
