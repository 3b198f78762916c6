"""The page of a request."""

from lxml import html


def whole_page(client, case):
    """Its text, with the folded parts."""
    response = client.get(case.get_absolute_url())
    assert response.status_code == 200
    return response.text


def tab(client, case, name):
    """The text of the folded part that `?tab=` opens."""
    response = client.get(case.get_absolute_url(), {"tab": name})
    (part,) = html.fromstring(response.text).xpath("//*[@class='beside']/*/details[@open]")
    return html.tostring(part, encoding="unicode")


def desk_form(response):
    """Where the desk's form posts to, and what a browser would send of it."""
    (form,) = html.fromstring(response.text).xpath("//form[@id='page-form']")
    sent = {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value)
    return form.action, {name: values[0] if len(values) == 1 else values for name, values in sent.items()}


def title_keys(response):
    """Return what ticking each document's title would send."""
    return html.fromstring(response.text).xpath("//input[@name='checked_titles']/@value")


def usual_answers(response):
    """Return the answers of an officer who follows the departments' opinion."""
    _, served = desk_form(response)
    answers = {}
    if "found-seen" in served and (kind := response.context["form"].suggested_kind):
        answers["kind"] = kind
    answers = {name: answer for name, answer in answers.items() if not served.get(name)}
    if titles := title_keys(response):
        answers["checked_titles"] = titles
    return answers


def post_issued_letter(client, response):
    """Enter that the letter was posted today, on the page to which its issue has led."""
    action, values = desk_form(client.get(response["Location"]))
    return client.post(action, values | {"way": "letter"})
