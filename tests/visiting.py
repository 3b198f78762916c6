"""A user at the test client, who sees a page's buttons and sends its forms as a browser would."""

from datetime import timedelta
from fnmatch import fnmatchcase
from glob import escape
from itertools import groupby
from urllib.parse import urldefrag, urlencode, urljoin

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone
from lxml import html

from nerima_core.files.kinds import FileType
from tests.client import Client
from tests.ending import end_transaction
from tests.files.conftest import SAMPLES

_BUTTONS = "//main//a[@href] | //main//button[not(@type) or @type='submit'][not(@disabled)]"
_UNSEEN = "ancestor-or-self::*[@hidden or self::template or self::dialog]"
_CORRECTIONS, _REDIRECTS = 3, 5


def words_of(element):
    """Its text on one line."""
    return " ".join(element.text_content().split())


class Page:
    """The response to `url`."""

    def __init__(self, url, response):
        self.response, self.status = response, response.status_code
        self.url = urldefrag(url).url
        is_html = "html" in response.get("Content-Type", "") and not response.streaming and response.content
        self.root = html.fromstring(response.text if is_html else "<html></html>")

    def buttons(self):
        """The links and submit buttons of its main part."""
        return [one for one in self.root.xpath(_BUTTONS) if not one.xpath(_UNSEEN)]

    def primary(self):
        """Return its primary buttons, the expected event of a wait, or the red button of a form that destroys."""
        buttons = self.buttons()
        red = [one for one in buttons if one.tag == "button" and "btn-d" in one.classes]
        return [one for one in buttons if {"btn-p", "btn-expected"} & set(one.classes)] or red

    def form_of(self, button):
        owners = self.root.xpath("//form[@id=$id]", id=button.get("form", "")) or button.xpath("ancestor::form")
        return owners[-1] if owners else None

    def fields(self, form):
        """{name: elements}, also of those that stand outside the form."""
        named = "*[self::input or self::select or self::textarea][@name][not(@disabled)][not(ancestor::template)]"
        found = {}
        for one in [*form.xpath(f".//{named}"), *self.root.xpath(f"//{named}[@form=$id]", id=form.get("id", ""))]:
            found.setdefault(one.get("name"), {})[one] = None
        return {name: list(elements) for name, elements in found.items()}

    def complaints(self):
        return [words_of(one)[:300] for one in self.root.xpath("//main//*[contains(@class, 'note-err')]")]

    def __str__(self):
        offered = [
            ("*" if "btn-p" in one.classes else "") + words_of(one)[:24] for one in self.buttons() if one.classes
        ]
        names = [name for form in self.root.xpath("//main//form") for name in self.fields(form)]
        fields = [name for name, _ in groupby(names) if name != "csrfmiddlewaretoken"][:30]
        return f"{self.status} {self.url} {' '.join(self.complaints())} buttons={offered[:20]} fields={fields}"


class Visitor:
    """`user` None: the public."""

    def __init__(self, user=None):
        self.client = Client(raise_request_exception=False)
        if user:
            self.client.force_login(user)

    def open(self, url):
        """The page after its redirects."""
        return self._follow(url, self.client.get(urldefrag(url).url))

    def _follow(self, url, response):
        """The client's own `follow` knows only Django's redirect classes."""
        for _ in range(_REDIRECTS):
            if "Location" not in response:
                break
            url = urldefrag(urljoin(url, response["Location"])).url
            response = self.client.get(url)
        return Page(url, response)

    def press(self, page, button, typed=None):
        """The page that follows. `typed`: values by a glob of the fields' names; True chooses the first choice."""
        if button.tag == "a":
            return self.open(urljoin(page.url, button.get("href")))
        form = page.form_of(button)
        values = {name: _value(name, elements, typed or {}) for name, elements in page.fields(form).items()}
        if button.get("name"):
            values[button.get("name")] = [button.get("value", "")]
        url = urldefrag(urljoin(page.url, button.get("formaction") or form.get("action") or "")).url
        if button.get("formmethod", form.method).upper() == "GET":
            return self.open(f"{url.partition('?')[0]}?{urlencode(values, doseq=True)}")
        response = self.client.post_as_given(url, values)
        end_transaction()
        return self._follow(url, response)

    def fill_and_press(self, page, button, typed=None):
        """As `press`, and while the form is refused, again with a likely value in each field that it marks."""
        label, following = words_of(button), self.press(page, button, typed)
        for attempt in range(_CORRECTIONS):
            again = [one for one in following.buttons() if one.tag == "button" and words_of(one) == label]
            if following.status != 422 or not again:
                break
            fields = following.fields(following.form_of(again[0]))
            likely = {escape(name): _likely(its, attempt) for name, its in fields.items() if _is_marked(its[0])}
            if not likely:
                break
            following = self.press(following, again[0], likely | (typed or {}))
        return following


def _is_marked(element):
    marked = element.get("aria-invalid") == "true" or element.xpath("ancestor::*[contains(@class, 'is-error')]")
    return bool(marked) and element.get("type") != "hidden"


def _choices(elements):
    options = elements[0].xpath(".//option") if elements[0].tag == "select" else elements
    return [one.get("value", "on") for one in options if one.get("value") != ""]


def _value(name, elements, typed):
    first = elements[0]
    for glob, value in typed.items():
        if fnmatchcase(name, glob) and first.get("type") != "hidden":
            return _choices(elements)[:1] if value is True else value
    if first.tag == "select":
        chosen = first.xpath(".//option[@selected]") or ([] if first.multiple else first.xpath(".//option")[:1])
        return [one.get("value", one.text or "") for one in chosen]
    if first.tag == "textarea":
        return [(one.text or "").removeprefix("\n") for one in elements]
    sent = [one for one in elements if one.get("type") != "file" and (not one.checkable or one.checked)]
    return [one.get("value", "on" if one.checkable else "") for one in sent]


def _likely(elements, attempt):
    first, name = elements[0], elements[0].get("name")
    if first.tag == "select" or first.get("type") in {"radio", "checkbox"}:
        return True
    if first.get("type") == "file":
        return SimpleUploadedFile("見本.pdf", SAMPLES[FileType.PDF])
    if "data-date-echo" in first.attrib or name.endswith("_on"):
        return str(timezone.localdate() + timedelta(days=7 * bool(attempt and first.get("value"))))
    if first.get("type") == "time" or name.endswith("_at"):
        return "8:30"
    return "1" if first.get("type") == "number" or first.get("inputmode") or first.get("value") else "見本"
