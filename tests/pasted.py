"""Texts as they come from the clipboard, and forms as a browser sends them."""

import json
from pathlib import Path

from lxml import html

FOLDER = Path(__file__).parent / "sources" / "pasted"
PASTED = json.loads((FOLDER / "pasted-texts.json").read_text(encoding="utf-8"))


def untouched(form):
    """{name: values} of a form (lxml's) in which nothing was typed."""
    for unanswered in form.xpath(".//input[@type='radio'][@value='']"):  # lxml would send "on"
        unanswered.drop_tree()
    data = {}
    for name, value in form.form_values():
        data.setdefault(name, []).append("\r\n".join((value or "").removeprefix("\n").split("\n")))
    return {name: [one.replace("\r\r", "\r") for one in values] for name, values in data.items()}


def as_opened(client, url):
    """`untouched` of the page's largest form."""
    forms = html.fromstring(client.get(url).content).xpath("//main//form[@method='post']")
    return untouched(max(forms, key=lambda form: len(form.inputs)))
