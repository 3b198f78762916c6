"""Pages of a case as somebody uses them."""

from tests.client import Client, token_in
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person


def signed_in(role, department=None):
    """A browser of somebody with this charge."""
    client = Client()
    client.force_login(person(role, department or DepartmentFactory()))
    return client


def boxes(client, url):
    """What the boxes of a page hold, as a browser would send them."""
    form = client.get(url).context["form"]
    shown = {name: form[name].value() for name in form.fields}
    return {name: "" if value is None else str(getattr(value, "text", value)) for name, value in shown.items()}


def served(client, url):
    """The boxes with their page's token, for a form that is sent twice or after somebody else's."""
    end_transaction()
    return boxes(client, url) | token_in(client.get(url))


RELEASED = {
    "発生元": "起こした者", "共通点": "似ている点", "照会日": "照会した日", "回答日": "回答した日",
    "督促日": "督促した日", "確認内容": "確認したこと",
}  # fmt: skip


def as_released(table):
    """The rows of a page in the words that its exported file keeps."""
    rows = [[cell.replace("同じ語句", "同じことば") for cell in row] for row in table[1:]]
    return [[RELEASED.get(heading, heading) for heading in table[0]], *rows]
