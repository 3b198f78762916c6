"""Custom fields for tests, and a browser that sends a form as its page serves it."""

from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from registry.activities.custom_fields.services import create_custom_field
from tests.client import Client


def custom_field(register="activity", label="根拠法令", kind="text", choices=(), **flags):
    return create_custom_field(register=register, label=label, kind=kind, choices=choices, actor=SYSTEM, **flags)


def three_fields(register):
    return (
        custom_field(register),
        custom_field(register, "保存期間", "single", ["5年", "10年"]),
        custom_field(register, "廃棄方法", "multiple", ["裁断", "溶解", "焼却"]),
    )


def browser(user):
    client = Client()
    client.force_login(user)
    return client


def served(response):
    """Return what the page's main form posts untouched."""
    (form,) = html.fromstring(response.text).xpath("//form[@data-guard]")
    for blank in form.xpath(".//input[@type='radio'][@value=''][@checked]"):
        blank.set("type", "hidden")  # lxml would post "on"
    values = {}
    for name, value in form.form_values():
        values.setdefault(name, []).append(value)
    return values


def send(client, url, **typed):
    return client.post(url, served(client.get(url)) | typed)


def edit_field(client, field, **typed):
    return send(client, reverse("edit_master", args=["custom-fields", field.pk]), change_reason="様式の改正", **typed)
