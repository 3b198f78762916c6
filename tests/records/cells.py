"""Sends the page of a record's cell as it is served."""

from lxml import html

from registry.records.filings.links import question_url


def served(response):
    """Return what a browser sends from a page of questions if nothing is touched."""
    values = {}
    for name, value in html.fromstring(response.text).get_element_by_id("questions").form_values():
        values.setdefault(name, []).append(value.removeprefix("\n"))
    return values


def send_cell(client, record, field, **typed):
    """Open the cell of `field`, and send it with `typed`."""
    url = question_url(record, field=field)
    return client.post(url, served(client.get(url)) | typed)
