"""What holds for every form of every page: texts as they look, examples that are taken, limits, unchanged saves."""

import re
from contextlib import suppress
from urllib.parse import urlsplit

import pytest
from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import resolve
from lxml import html

from nerima_core.history import actions
from nerima_core.history.signals import rows_written
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.grants import EDITS
from tests.e2e import pages
from tests.home.test_every_form import _ward, forms_of  # noqa: F401
from tests.pasted import untouched

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.sweep, pytest.mark.usefixtures("_ward")]

# Their button is an act, whatever was typed.
ACTS = {"edit_yearly_table", "adopt_layout", "import_register"}
# Their examples are well formed, but name a request or a day that the ward's rows rule out.
OF_OTHER_ROWS = {"EditRequestForm.disclosure", "ReceiveRequestForm.disclosure", "AbolishPersonalFileForm.on"}
_EXAMPLE = re.compile("(?<![文事条])例：([^。]+)")


def refused_examples(form):
    """An example is taken whole, or else each of those that it lists."""
    for name, field in form.fields.items():
        found = _EXAMPLE.search(str(field.help_text))
        if not found or not isinstance(field.widget, forms.TextInput | forms.Textarea):
            continue
        is_taken = takes(form, name, found[1]) or all(takes(form, name, one) for one in found[1].split("、"))
        if not is_taken and (place := f"{type(form).__name__}.{name}") not in OF_OTHER_ROWS:
            yield f"{place} refuses {found[1]}"


def takes(form, name, text):
    with suppress(ValidationError):
        form.cleaned_data = {name: form.fields[name].clean(text)}
        getattr(form, f"clean_{name}", str)()
        return True
    return False


def empty_entries(client, address, form):
    """The actions that the form leaves in the trail when it is sent as it opened, if none of them changes anything."""
    written = []

    def note(rows, **kwargs):
        for entry in (row.history.latest("history_id") for row in rows):
            before = entry.prev_record
            changes = before is None or set(entry.diff_against(before).changed_fields) - {"lock"}
            written.extend([(entry.action, changes)] * (actions.effect(entry.action) is not actions.Effect.LOOK))

    sent = untouched(form)
    rows_written.connect(note)
    with transaction.atomic():
        answer = client.post(
            address, sent | {name: "見本の理由" for name in ("reason", "change_reason") if name in sent}
        )
        transaction.set_rollback(True)
    rows_written.disconnect(note)
    is_empty = answer.status_code < 400 and not any(changes for _, changes in written)
    return {action for action, _ in written} if is_empty else set()


def invisible_texts(client, address, form):
    """The text fields that are answered otherwise with an invisible text than with none."""
    boxes = [one.name for one in form.xpath(".//textarea[@name] | .//input[@name][@type='text' or not(@type)]")]
    answers = []
    for text in ("", "\u200b\ufeff\u2060") if boxes else ():
        with transaction.atomic():
            answer = client.post(address, untouched(form) | dict.fromkeys(boxes, text))
            transaction.set_rollback(True)
        page = html.fromstring(answer.content or "<p>")
        answers.append((answer.status_code, {one.get("name") for one in page.xpath("//*[@aria-invalid='true']")}))
    return answers if answers[:1] != answers[1:] else []


@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_each_form(part, monkeypatch):
    listed, made, plain = part(), [], forms.BaseForm.__init__
    with monkeypatch.context() as watched:
        watched.setattr(forms.BaseForm, "__init__", lambda form, *a, **k: made.append(form) or plain(form, *a, **k))
        found = [one for one in forms_of(listed) if one[2].method == "POST"]
    wrong = {words for form in made for words in refused_examples(form)}
    for client, address, form in found:
        route = resolve(urlsplit(address).path)
        if form.xpath(".//input[@type='file'][not(@data-limit)] | .//textarea[@maxlength]"):
            wrong.add(f"{address}: a limit that the browser does not name")
        if answers := invisible_texts(client, address, form):
            wrong.add(f"{address}: {answers}")
        is_save = route.url_name in RULES and RULES[route.url_name].only is EDITS
        if is_save and (empty := empty_entries(client, address, form) - ACTS):
            wrong.add(f"{address} writes {sorted(empty)} without a change")
    assert not wrong, "\n".join(sorted(wrong))
