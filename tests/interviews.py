"""Reads the questions of an interview's page as a browser gets them."""

from lxml import html


def drawn_questions(response, blocks):
    """Yield each question with the names of the fields that can be filled in under it."""
    page = html.fromstring(response.text)
    boxes = page.find_class("question") or page.find_class("ask-row")
    # The page of a change goes on with its reason.
    for block, box in zip(blocks, boxes[: len(blocks)], strict=True):
        yield block.question, set(box.xpath("(.//input[@type!='hidden'] | .//select | .//textarea)/@name"))


def served(response):
    """Return what the page of questions posts untouched, each name with the list of its values."""
    form = html.fromstring(response.text).get_element_by_id("questions")
    for unanswered in form.xpath(".//input[@type='radio'][@value='']"):  # lxml would send "on"
        unanswered.drop_tree()
    values = {}
    for name, value in form.form_values():
        values.setdefault(name, []).append((value or "").removeprefix("\n"))
    return values
