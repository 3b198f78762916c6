"""No field says 任意 and is then required: each form is sent with only what it calls 必須, and with each choice."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.utils import timezone

from nerima_core.common.forms import WardBoundField
from nerima_core.files.kinds import FileType
from tests.e2e import pages
from tests.files.conftest import SAMPLES
from tests.home.test_every_form import _ward, choices_of, fields_of, forms_of  # noqa: F401
from tests.visiting import _value

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.sweep]
TURNS = 3


def note_of(element):
    """What stands behind its label."""
    field = element.xpath("ancestor::*[contains(concat(' ', @class, ' '), ' field ')][1]")
    return "".join(field[0].xpath("(.//*[@class='req' or @class='opt'])[1]/text()")) if field else ""


def filled(form, turn):
    """What the page holds, and a value for each 必須. The turns take other choices, and the second ticks the boxes."""
    sent = {}
    for name, (kind, elements) in fields_of(form).items():
        values, note = _value(name, elements, {}), note_of(elements[0])
        if kind == "choice" and (choices := choices_of(elements)):
            if note == "必須" or (turn and (note != "任意" or turn == 1)):
                values = values if any(values) and not turn else [choices[-turn % len(choices)]]
        elif note == "必須" and not any(values):
            likely = {"date": str(timezone.localdate()), "file": SimpleUploadedFile("見本.pdf", SAMPLES[FileType.PDF])}
            values = [likely.get(kind, "1" if kind == "number" or elements[0].get("inputmode") else "見本")]
        sent[name] = values
    buttons = form.xpath(".//button[@name][contains(@class, 'btn-p')]")
    return sent | {one.get("name"): [one.get("value", "")] for one in buttons[:1]}


@pytest.mark.usefixtures("_ward")
@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_a_field_that_is_called_optional_may_stay_empty(part, monkeypatch):
    refused, wrong, plain = [], set(), WardBoundField.is_missing.fget
    watched = property(lambda field: plain(field) and not refused.append(field))
    monkeypatch.setattr(WardBoundField, "is_missing", watched)
    for client, address, form in forms_of(part()):
        optional = {name for name, (_, elements) in fields_of(form).items() if note_of(elements[0]) == "任意"}
        has_choices = any(kind == "choice" for kind, _ in fields_of(form).values())
        for turn in range(TURNS if has_choices else 1) if optional and form.method == "POST" else ():
            refused.clear()
            with transaction.atomic():
                client.post(address, filled(form, turn))
                transaction.set_rollback(True)
            wrong |= {
                f"{type(one.form).__module__}.{type(one.form).__name__} {one.name}: {one.errors[0]}"
                for one in refused
                if one.html_name in optional
            }
    if wrong:
        pytest.fail("\n".join(sorted(wrong)), pytrace=False)
