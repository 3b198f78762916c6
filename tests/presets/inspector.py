"""Compares the forms of a page, and of the steps that it links to, with what `allowed.py` lists."""

from fnmatch import fnmatchcase
from urllib.parse import urljoin

import pytest

from tests.presets.allowed import EVENT_BUTTONS, OWN_ACTS, PRESETS
from tests.presets.served_forms import main_buttons, shape_of, submit, without_numbers
from tests.visiting import words_of

_STEP_LINKS = "//ol[@class='steps']//a[contains(@class, 'btn')] | //details[contains(@class, 'bends')]//li/a"


class Inspector:
    """It posts each shape of form once."""

    def __init__(self):
        self.shapes = set()
        self.links = set()
        self.faults = set()

    def inspect(self, visitor, page):
        for button in main_buttons(page):
            shape = shape_of(page, button)
            if shape not in self.shapes:
                self.shapes.add(shape)
                self.faults.update(faults_of(submit(visitor, page, button)))

    def inspect_steps(self, visitor, url):
        page = visitor.open(url)
        assert page.status == 200, str(page)
        self.inspect(visitor, page)
        for link in page.root.xpath(_STEP_LINKS):
            key = without_numbers(f"{link.get('href')} {words_of(link)}")
            if key not in self.links and ".pdf" not in key:
                self.links.add(key)
                linked = visitor.open(urljoin(page.url, link.get("href")))
                assert linked.status < 500, str(linked)
                self.inspect(visitor, linked)

    def require_no_fault(self):
        if self.faults:
            advice = "Ask with nothing chosen (common.explicit_answers), or list it in tests/presets/allowed.py."
            pytest.fail("\n".join([*sorted(self.faults), advice]), pytrace=False)


def faults_of(submission):
    route = submission.route
    if submission.has_written:
        allowed = _days_allowed(route, submission.button)
        if allowed is None or not submission.days <= allowed:
            yield f"{route}: 「{submission.button}」 on the untouched form records {sorted(submission.days)}"
    # A form that is saved without a change has only shown what was stored.
    if submission.has_written or submission.is_refused:
        listed = {name for fields in PRESETS.values() for name in fields.get(route, "").split()}
        for name in submission.presets - listed:
            yield f"{route}: {name} is chosen beforehand"


def _days_allowed(route, button):
    for (listed_route, label), days in EVENT_BUTTONS.items():
        if listed_route == route and fnmatchcase(button, label):
            return set(days.split())
    return set(OWN_ACTS[route].split()) if route in OWN_ACTS else None
