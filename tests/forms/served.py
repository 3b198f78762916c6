"""The POST forms of a page as they were served, to be sent in several ways."""

from dataclasses import dataclass
from glob import escape
from urllib.parse import urldefrag

from tests.ending import end_transaction
from tests.presets.served_forms import _url_of, route_of, without_numbers
from tests.visiting import Page, Visitor, _is_marked, _likely, _value, words_of

_BUTTONS = "//main//*[self::button[not(@type) or @type='submit'] or self::input[@name='_save']][not(@disabled)]"
_CORRECTIONS = 3


def is_taken(response):
    return response.status_code in (302, 303)


def is_text(element):
    return element.tag == "textarea" or element.get("type", element.tag) in ("input", "text", "number", "email")


@dataclass
class Served:
    """One button of a form, and the user who has its page open."""

    visitor: Visitor
    page: Page
    button: object

    @property
    def form(self):
        return self.page.form_of(self.button)

    @property
    def fields(self):
        return self.page.fields(self.form)

    @property
    def route(self):
        return route_of(self.page, self.button)

    @property
    def label(self):
        return without_numbers(words_of(self.button)).partition("：")[0]

    @property
    def shape(self):
        """What tells one form from another, whichever row it is about."""
        return self.route, self.label, frozenset(map(without_numbers, self.fields))

    def send(self, typed=None, *, without=()):
        """Return the response. `typed` is by the fields' names; `without`: how the names end that are left out."""
        globs = {escape(name): value for name, value in (typed or {}).items()}
        values = {name: _value(name, its, globs) for name, its in self.fields.items() if not name.endswith(without)}
        if self.button.get("name"):
            values[self.button.get("name")] = self.button.get("value", "")
        for upload in (value for value in values.values() if hasattr(value, "seek")):
            upload.seek(0)
        response = self.visitor.client.post_as_given(urldefrag(_url_of(self.page, self.button)).url, values)
        assert response.status_code < 500, (self.route, response.exc_info)
        end_transaction()
        return response

    def fill_and_send(self, typed=None):
        """Give each field that a refusal marks a likely value. Return the last response, and all that was typed."""
        typed, likely = typed or {}, {}
        response = self.send(typed)
        for attempt in range(_CORRECTIONS):
            if is_taken(response):
                break
            refused = Page(self.page.url, response).root.xpath("//main//*[@name]")
            marked = {one.get("name") for one in refused if _is_marked(one)} - typed.keys()
            more = {name: _likely(its, attempt) for name, its in self.fields.items() if name in marked}
            if not more:
                break
            likely |= more
            response = self.send(likely | typed)
        return response, likely | typed


def forms_on(visitor, url):
    page = visitor.open(url)
    served = [Served(visitor, page, button) for button in page.root.xpath(_BUTTONS)]
    return [one for one in served if one.form is not None and one.form.method == "POST"]


def form_at(visitor, url, label=""):
    """Return the form behind the button that says `label`, else behind the page's primary one."""
    end_transaction()
    served = forms_on(visitor, url)
    if label:
        return next(one for one in served if one.label == label)
    return next(one for one in served if "btn-p" in one.button.classes or one.button.get("name") == "_save")


def came_back(served, response):
    """Return the same form on the page of a refusal."""
    page = Page(served.page.url, response)
    button = page.root.xpath("//main//*[@name='_save'] | //main//button[contains(@class, 'btn-p')]")[0]
    return Served(served.visitor, page, button)
