"""帳簿の一覧: the day and the place that an address asks for, and the boxes in which they are chosen."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import format_date
from nerima_core.web.filters import select_box
from nerima_privacy.public import files, searching
from nerima_privacy.public.registers import Place, Register
from nerima_privacy.public.setting import Setting

LONGEST = 200  # characters of the name of an organ or a section


@dataclass(frozen=True)
class Asked:
    """しぼりこみ: the day that is shown, what the box says, and what is wrong with it."""

    day: date
    text: str
    error: str
    place: Place
    keyword: str

    @property
    def has_filters(self) -> bool:
        """Whether a day or a place is asked for."""
        return bool(self.text) or self.place != Place()


def understand(request: HttpRequest, setting: Setting) -> Asked:
    """The day typed, today for none or nonsense (then with the error); days to come are not public yet."""
    given = request.GET
    text = given.get("as_of", "").strip()[:40]
    place = Place(given.get("organ", "")[:LONGEST], given.get("department", "")[:LONGEST])
    keyword = given.get("q", "").strip()[: searching.LONGEST]
    try:
        day = WholeDateField(required=False).clean(text) or setting.today
    except ValidationError as refusal:
        return Asked(setting.today, text, " ".join(refusal.messages), place, keyword)
    if day > setting.today:
        error = f"基準日は、本日（{format_date(setting.today)}）までの日にしてください。"
        return Asked(setting.today, text, error, place, keyword)
    return Asked(day, text, "", place, keyword)


def selects(places: list[Place], chosen: Place) -> list[dict[str, Any]]:
    """The boxes of 実施機関 and 所管課; none where there is nothing to choose."""
    boxes = []
    for name, label, everything, values, asked in (
        ("organ", "実施機関", "すべての実施機関", [place.organ for place in places], chosen.organ),
        ("department", "所管課", "すべての課", [place.section for place in places], chosen.section),
    ):
        if options := {value: value for value in values if value}:
            boxes.append(select_box(name, label, options.items(), asked, everything=everything))
    return boxes


def removed_since(register: Register, setting: Setting, day: date) -> int:
    """How many entries of a past day are left out because they were removed since; no statement for today."""
    if day >= setting.today or (setting.keeps_names and register.kind != files.KIND):
        return 0
    return register.removed_since(setting, day)
