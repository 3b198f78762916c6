"""Every page of the application is opened, and its forms are posted as they are served."""

import pytest

from nerima_core.organization.models import User
from tests.e2e import pages
from tests.home.test_every_form import _ward  # noqa: F401
from tests.presets.inspector import Inspector
from tests.visiting import Visitor

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]


@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_an_untouched_form_records_only_what_its_button_says(part):
    staff_pages = [page for page in part() if page.username and not page.name.endswith(("_list", "_history"))]
    usernames = {page.username for page in staff_pages}
    visitors = {user.username: Visitor(user) for user in User.objects.filter(username__in=usernames)}
    inspector = Inspector()
    for page in staff_pages:
        visitor = visitors[page.username]
        inspector.inspect(visitor, visitor.open(page.address))
    inspector.require_no_fault()
