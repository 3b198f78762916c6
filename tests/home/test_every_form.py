"""入力の堅さ: every form of the application, sent with what nobody means; the answer is a page, never a broken one."""

from itertools import count
from urllib.parse import urlencode, urljoin

import pytest
from django import forms
from django.db import transaction
from lxml import html

from nerima_core.organization.models import User
from tests.client import Client
from tests.e2e import pages
from tests.home.test_text_limits import unlimited
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite")]

TEXTS = [
    "=1+1",
    "\u202e右から左\u202c\u200f",
    "\u0378\U000e0fff未割当",
    "\ud83d片方だけ",  # half of a pair, as a broken client sends it
    "long text " * 10_000,
    "<script>alert(1)</script><b>",
    "%s %(name)s {0} {x} \\ud800 ' \" ;--",
    "\x07\x1b[2J",
    "   ",
    "../../etc/passwd",
]
FIGURES = "9" * 5000  # more than Python reads as a number
NUMBERS = [
    FIGURES,
    "-1",
    "99999999999999999999999",
    "1e999",
    "NaN",
    "１２３",
    "²",
    "0",
    "2147483648",
    "9223372036854775807",
]
DATES = ["令和99年13月", "9999-12-31", "0001-01-01", "R99.99.99", "明治6年1月1日", "10000.1.1", "令和4年度末", "²"]
CHOICES = [FIGURES, "999999999", "99999999999999999999999", "-1", "x", "\ud83d", "", "1", "²"]
NONSENSE = {"choice": CHOICES, "date": DATES, "number": NUMBERS, "text": [*TEXTS, *NUMBERS, *DATES]}
LIKELY = {"date": ["令和4年4月1日", "R3.4.1"], "number": ["1", "0"], "text": TEXTS[:5]}
ROUNDS = 3
# 400, 403, 404 and 409 are pages that say what is wrong.
ANSWERS = {200, 302, 303, 400, 403, 404, 409, 422}


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def signed_in(username):
    """A browser of this person; of nobody for an empty name."""
    client = Client(raise_request_exception=False)
    if username:
        client.force_login(User.objects.get(username=username))
    return client


def fields_of(form):
    """{name: (kind, its elements)} of what a browser would send."""
    found = {}
    for element in form.xpath(".//*[self::input or self::select or self::textarea][@name]"):
        found.setdefault(element.get("name"), []).append(element)
    return {name: (kind_of(elements[0]), elements) for name, elements in found.items()}


def kind_of(element):
    """Which kind of wrong things the field gets."""
    kind = element.get("type", "text")
    if element.tag == "select" or kind in {"radio", "checkbox"}:
        return "choice"
    if kind in {"hidden", "file", "number"}:
        return kind
    return "date" if "data-date-echo" in element.attrib else "text"


def choices_of(elements):
    """The values that the field offers."""
    options = elements[0].xpath(".//option") if elements[0].tag == "select" else elements
    return [one.get("value", "on") for one in options if one.get("value") != ""]


class Nonsense:
    """What to send: in the first round all is wrong, later a third of it, so that some reaches the services."""

    def __init__(self):
        self._next = count()

    def filled(self, form, turn):
        """[(name, value)] for one sending of the form, with the name of a button."""
        sent = []
        for name, (kind, elements) in fields_of(form).items():
            if kind == "hidden":
                sent.append((name, elements[0].get("value", "") if turn else self._one_of(CHOICES)))
            elif kind != "file" and (turn == 0 or next(self._next) % 3 == 0):
                sent += [(name, self._one_of(NONSENSE[kind])) for _ in range(2 if kind == "choice" else 1)]
            elif kind != "file":
                sent.append((name, self._one_of(LIKELY.get(kind) or choices_of(elements) or [""])))
        buttons = form.xpath(".//button[@name]")
        return sent + [(one.get("name"), one.get("value", "")) for one in buttons[turn : turn + 1] or buttons[:1]]

    def _one_of(self, values):
        return values[next(self._next) % len(values)]


def lost(answer, form, sent):
    """What a refused form does not say: that it was refused, or what was typed."""
    page = html.fromstring(answer.content)
    if not page.xpath("//*[@role='alert' or contains(@class, 'summary-errors') or @aria-invalid='true']"):
        yield "no message"
    boxes = page.xpath("//input[@name] | //textarea[@name]")
    # A browser takes off the line break with which a textarea begins.
    shown = {(one.get("name"), (one.value or "").removeprefix("\n")) for one in boxes}
    typed = {
        name
        for name, (kind, elements) in fields_of(form).items()
        if kind in {"text", "date", "number"} and elements[0].get("type") != "password"
    }
    # Ticking 「記録票の内容に戻す」 asks for the text of that section to be replaced.
    typed -= {
        name.replace("restore_", "text_") for name, value in dict(sent).items() if name.startswith("restore_") and value
    }
    for name, value in sent:
        # A parser of pages drops or changes characters without a shape; those that have one suffice.
        if name in typed and value.isprintable() and (name, value) not in shown:
            yield f"{name} lost {value[:30]!r}"


def send(client, address, form, sent):
    """The answer; whatever it wrote is taken back."""
    body = urlencode(sent, errors="surrogatepass")
    with transaction.atomic():
        if form.method == "POST":
            answer = client.post(address, body, content_type="application/x-www-form-urlencoded")
        else:
            answer = client.get(f"{address.partition('?')[0]}?{body[:4000]}")
        transaction.set_rollback(True)
    return answer


def forms_of(listed):
    """(browser of whoever opens the page, address to which the form goes, form), each form of the pages once."""
    clients, known = {}, set()
    for page in listed:
        client = clients[page.username] = clients.get(page.username) or signed_in(page.username)
        for form in html.fromstring(client.get(page.address).content).forms:
            address = urljoin(page.address, form.action or "")
            shape = (form.method, address.partition("?")[0], *fields_of(form))
            if shape not in known and not address.startswith("/logout"):
                known.add(shape)
                yield client, address, form


@pytest.mark.sweep
@pytest.mark.usefixtures("_ward")
@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_a_form_full_of_nonsense_is_answered_with_a_message_and_with_what_was_typed(part, monkeypatch):
    """And each of its text fields has a limit: checked here, because opening all pages takes long."""
    nonsense, wrong, listed, made, plain = Nonsense(), [], part(), [], forms.BaseForm.__init__
    with monkeypatch.context() as watched:
        watched.setattr(forms.BaseForm, "__init__", lambda form, *a, **k: made.append(form) or plain(form, *a, **k))
        found = list(forms_of(listed))
    assert set().union(*map(unlimited, made)) == set()
    assert made or not any(form.xpath(".//textarea") for _, _, form in found)
    for client, address, form in found:
        for turn in range(ROUNDS if form.method == "POST" else 1):
            sent = nonsense.filled(form, turn)
            answer = send(client, address, form, sent)
            if answer.status_code not in ANSWERS:
                wrong.append((address, answer.status_code, repr(getattr(answer, "exc_info", None))))
            elif answer.status_code == 422 and turn:  # where hidden fields were falsified, a table may lack rows
                wrong += [(address, what) for what in lost(answer, form, sent)]
    assert wrong == []


@pytest.mark.usefixtures("_ward")
@pytest.mark.parametrize(("username", "address"), [("", "/login/"), ("shuno-tanto", "/proposals/new/")])
def test_a_field_of_10_megabytes_is_refused_before_it_is_read(username, address):
    client, large = signed_in(username), {"title": "x" * 10_000_000}
    body = urlencode(large)
    assert client.post(address, large).status_code == 413
    assert client.post(address, body, content_type="application/x-www-form-urlencoded").status_code == 413


@pytest.mark.usefixtures("_ward")
@pytest.mark.parametrize("number", [FIGURES, "99999999999999999999999", "²"])
def test_a_number_that_no_row_can_have_is_no_choice(number):
    answer = signed_in("kanri").post("/departments/reorganize/", {"before": number, "to:1": number})
    assert answer.status_code == 422


@pytest.mark.usefixtures("_ward")
@pytest.mark.parametrize("sent", [{"title": "件\0名"}, {"ti\0tle": "件名"}])
def test_a_nul_is_refused_whatever_the_page(sent):
    client = signed_in("shuno-tanto")
    assert client.post("/proposals/new/", sent).status_code == 400
    assert client.get("/proposals/", sent).status_code == 400
