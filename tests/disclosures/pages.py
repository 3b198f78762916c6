"""The page of a request."""

from disclosures.cases.views.case import TABS


def whole_page(client, case):
    """The text of all its tabs."""
    responses = [client.get(case.get_absolute_url(), {"tab": tab}) for tab in TABS]
    assert {response.status_code for response in responses} == {200}
    return "".join(response.text for response in responses)


def tab(client, case, name):
    """The text of one of them."""
    response = client.get(case.get_absolute_url(), {"tab": name})
    assert (response.status_code, response.context["tab"]) == (200, name)
    return response.text
