"""Reads the questions of an interview's page as a browser gets them."""

from lxml import html


def drawn_questions(response, blocks):
    """Yield each question with the names of the fields that can be filled in under it."""
    boxes = html.fromstring(response.text).find_class("question")
    # The page of a change goes on with its reason.
    for block, box in zip(blocks, boxes[: len(blocks)], strict=True):
        yield block.question, set(box.xpath("(.//input[@type!='hidden'] | .//select | .//textarea)/@name"))
