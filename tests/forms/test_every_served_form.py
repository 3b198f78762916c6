"""Every page is opened once, and each of its forms must have the protections of the shared layer."""

from contextlib import contextmanager
from datetime import timedelta
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from django import forms
from django.conf import settings
from django.db import connection
from django.http import QueryDict
from django.utils import timezone
from simple_history.signals import post_create_historical_record

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import User
from tests.e2e import pages
from tests.ending import end_transaction
from tests.forms.served import forms_on, is_taken, is_text
from tests.tasks.driving import without_memo
from tests.visiting import Visitor, _choices, _value
from tests.wards import standing_ward
from tests.writes import kept_writes, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.sweep]

# By route, with the reason.
MAY_OVERWRITE = {"target_import_columns": "it steers the preview of an import, which a step back restores"}
MAY_DROP_TEXT = {
    "answer_import_question": "「行ごとに入力」 is the choice not to use the value for all rows",
    "record_distribution": "「未送付に戻す」 removes the day, which is the one field",
    "answer_self_check": "only a 否 has a measure, so one beside another reply is not stored",
    "approve_dispatch": "the comment is stored, but encrypted and not on the next page",
    "return_dispatch": "as `approve_dispatch`",
    "confirm_account": "「写す」 replaces the text of the box that it names",
    "confirm_accounts": "as `confirm_account`",
    "settle_incident": "as `confirm_account`",
}

TRIED_FIELDS = 4
MARK = "書きかけの文"
# Whether the page warns when it is left after typing into the first text field of one of its forms.
WARNS = """([number, name]) => {
  const box = [...document.forms[number].elements].find((one) => one.name === name);
  box.value = box.type === "number" ? "7" : `${box.value}7`;
  box.dispatchEvent(new Event("input", { bubbles: true }));
  return !dispatchEvent(new Event("beforeunload", { cancelable: true }));
}"""


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker, playwright):
    """Playwright starts first, because Django has another connection while its loop runs."""
    with standing_ward("nerima", django_db_blocker), pytest.MonkeyPatch.context() as patched:
        patched.setattr(ResultCache, "get", without_memo)
        yield
    with django_db_blocker.unblock():
        connection.close()


@pytest.fixture(scope="module", params=[*pages.PARTS, pages.of_the_admin], ids=lambda part: part.__name__)
def walk(_ward, request):
    """Each shape of form in one part of the application, and the form objects that were built for its pages."""
    with rolled_back():
        listed = [page for page in request.param() if page.username and not page.name.endswith("_history")]
        visitors = {user.username: Visitor(user) for user in User.objects.all()}
        end_transaction()
        built, by_shape, plain = [], {}, forms.BaseForm.__init__

        def noting(form, *args, **kwargs):
            built.append(form)
            plain(form, *args, **kwargs)

        with pytest.MonkeyPatch.context() as patched:
            patched.setattr(forms.BaseForm, "__init__", noting)
            for page in listed:
                for served in forms_on(visitors[page.username], page.address):
                    by_shape.setdefault(served.shape, served)
        end_transaction()
        yield SimpleNamespace(served=list(by_shape.values()), built=built)


def require_none(faults):
    if faults:
        pytest.fail("\n".join(sorted(set(faults))), pytrace=False)


@contextmanager
def changed_columns():
    """After the block, the set has each column of a stored row that it has changed."""
    entries, columns = [], set()

    def note(history_instance, **kwargs):
        entries.append(history_instance)

    post_create_historical_record.connect(note)
    try:
        yield columns
    finally:
        post_create_historical_record.disconnect(note)
    for entry in entries:
        stored = type(entry).objects.filter(pk=entry.pk, history_type="~").first()
        if stored and stored.prev_record:
            names = stored.diff_against(stored.prev_record).changed_fields
            columns |= {(stored.instance._meta.label, stored.id, name) for name in names if not name.endswith("lock")}


def two_edits(name, elements):
    """Return what a first user enters in a field, and what a second then sends from a page opened before that."""
    first, served = elements[0], _value(name, elements, {})
    if first.tag == "select" or first.get("type") in ("radio", "checkbox"):
        others = [[one] for one in _choices(elements) if one not in served]
        is_empty_radio = first.get("type") == "radio" and not served
        return [*others, [], []][:2] if is_empty_radio else [(others or [[]])[0], served]
    if "data-date-echo" in first.attrib or name.endswith("_on"):
        step = 1 if "due" in name else -1
        start = timezone.localdate() + timedelta(days=40 * (step > 0))
        return [str(start + timedelta(days=step * days)) for days in (0, 1)]
    if first.get("type") == "number" or first.get("inputmode") or served[0].isdecimal():
        return ["7", "8"]
    return [f"{served[0]}甲", f"{served[0]}乙"]


def lost_updates(served):
    entered = [
        (name, its)
        for name, its in served.fields.items()
        if its[0].get("type") not in ("hidden", "file", "password") and not name.endswith("reason")
    ]
    for name, elements in entered[:TRIED_FIELDS]:
        first, second = two_edits(name, elements)
        reasons = {one: "見本" for one in served.fields if one == "change_reason"}
        with rolled_back(served.route):
            with changed_columns() as theirs:
                response, typed = served.fill_and_send(reasons | {name: first})
            if not (is_taken(response) and theirs):
                continue
            with changed_columns() as ours:
                served.send(typed | {name: second})
            return sorted(f"{label}.{column}" for label, _, column in theirs & ours)
    return []


def test_a_save_does_not_replace_what_was_saved_after_its_page_was_opened(walk):
    checked = (served for served in walk.served if served.route not in MAY_OVERWRITE)
    require_none([f"{served.route}: {lost}" for served in checked if (lost := lost_updates(served))])


def test_a_second_press_writes_nothing_and_leads_where_the_first_did(walk):
    faults = []
    for served in walk.served:
        with rolled_back(served.route):
            with kept_writes() as written:
                first, typed = served.fill_and_send()
            if not (is_taken(first) and written):
                continue
            with kept_writes() as written_again:
                second = served.send(typed)
            if written_again:
                faults.append(f"{served.route}: 「{served.label}」 writes again")
            elif not is_taken(second) or not second["Location"].endswith(first["Location"]):
                faults.append(f"{served.route}: 「{served.label}」 answers {second.status_code}")
    require_none(faults)


def text_field_of(served):
    names = (name for name, its in served.fields.items() if is_text(its[0]) and "hidden" not in its[0].attrib)
    has_secret = served.form.xpath(".//*[@type='password' or @autocomplete='one-time-code']")
    return None if has_secret else next(names, None)


def show(window, page):
    """Open what the test client got, with the application's scripts."""

    def answer(route):
        path = urlsplit(route.request.url).path
        if route.request.is_navigation_request():
            route.fulfill(body=page.response.content, content_type="text/html; charset=utf-8")
        elif path.startswith("/static/js/"):
            route.fulfill(path=settings.BASE_DIR / path.removeprefix("/"))
        else:
            route.abort()

    window.unroute("**/*")
    window.route("**/*", answer)
    window.goto("http://localhost/")


def test_a_typed_text_is_warned_of_before_another_button_takes_its_page_away(walk, browser_context):
    window, faults, tried = browser_context.new_page(), [], set()
    window.on("dialog", lambda dialog: dialog.accept())
    for served in walk.served:
        name = text_field_of(served)
        # A page of the admin has one form.
        if name and served.form not in tried and "/admin/" not in served.page.url:
            tried.add(served.form)
            if len(served.page.root.xpath("//main//form")) > 1 or "data-guard" not in served.form.attrib:
                show(window, served.page)
                if not window.evaluate(WARNS, [served.page.root.forms.index(served.form), name]):
                    faults.append(f"{served.route}: {name}")
    require_none(faults)


@contextmanager
def query_parameters():
    texts = []

    def note(execute, sql, params, many, context):
        texts.append(str(params))
        return execute(sql, params, many, context)

    with connection.execute_wrapper(note):
        yield texts


def test_a_further_button_of_a_form_stores_or_shows_its_text_unless_it_says_what_it_takes(walk):
    faults = []
    for served in walk.served:
        long_texts = (name for name, its in served.fields.items() if its[0].tag == "textarea")
        name, attributes = next(long_texts, None) or text_field_of(served), set(served.button.attrib)
        is_further = attributes & {"name", "formaction"} and "data-takes" not in attributes
        if not (name and is_further) or served.route in MAY_DROP_TEXT:
            continue
        with rolled_back(served.route):
            with query_parameters() as stored:
                response, _ = served.fill_and_send({name: MARK})
            shown = served.visitor.open(response["Location"]).response if is_taken(response) else response
            if not any(MARK in text for text in (*stored, shown.getvalue().decode(errors="ignore"))):
                faults.append(f"{served.route}: 「{served.label}」 drops {name}")
    require_none(faults)


def test_a_whole_number_with_a_full_stop_before_three_digits_is_refused_with_its_cause(walk):
    faults, tried = [], set()
    for form in walk.built:
        for name, field in list(form.fields.items()):
            has_decimals = isinstance(field, forms.FloatField | forms.DecimalField)
            is_whole = isinstance(field, forms.IntegerField) and not has_decimals
            if is_whole and not field.widget.is_hidden and (key := f"{type(form).__name__}.{name}") not in tried:
                tried.add(key)
                form.is_bound, form.data = True, QueryDict(f"{form.add_prefix(name)}=2.000", mutable=True)
                for group, *_ in getattr(form, "GROUPS", ()):  # else it is refused as the answer to no question
                    form.data[form.add_prefix(f"{group}-group")] = ""
                form.full_clean()
                if "ピリオド" not in str(form.errors.get(name)):
                    faults.append(key)
    require_none(faults)
