"""A page's form, answered from what the page offers, so that a reworded or added question needs no change here."""

from typing import Any

WORDS = "約100人"  # a count, which any text field takes too
DAY = "R29.4.1"  # so far ahead that no filing is late
# Marked so, the end of a period that has a beginning, or a text area in view that is not marked as optional.
NEEDED = (
    ".//*[@class='req'] or .//input[@name='period_to']"
    " or (.//textarea and not(.//*[@class='opt'] or ancestor::details[not(@open)]))"
)


def primary_button(form: Any) -> Any:
    """It may stand outside the form, in the action bar. None where the form has none."""
    is_primary = "contains(concat(' ', @class, ' '), ' btn-p ')"
    found = form.xpath(f".//button[{is_primary}] | //button[{is_primary}][@form=$name]", name=form.get("id", ""))
    return next(iter(found), None)


def answer(form: Any) -> None:
    """Give the first choice, a day or some words wherever a needed field is empty."""
    for box in form.xpath(".//input[@type='radio'][@value='']"):
        box.checked = False  # lxml would send "on" for it
    for field in form.xpath(f".//*[contains(concat(' ', @class, ' '), ' field ')][{NEEDED}]"):
        boxes = field.xpath(".//input[@type='radio' or @type='checkbox'][@value!='']")
        if boxes and not any(box.checked for box in boxes):
            boxes[0].checked = True
        for select in field.xpath(".//select"):
            select.value = select.value or next(filter(None, select.value_options))
        for box in field.xpath(".//textarea | .//input[@type='text']"):
            if not box.value:
                box.value = DAY if field.xpath(".//*[@class='echo']") else WORDS
