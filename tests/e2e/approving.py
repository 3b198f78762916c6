"""The head's part in a walk, for the flows that are also taken with approval on."""

import pytest

from nerima_core.dispatches.models import Dispatch
from nerima_core.notices.models import Notice
from tests.e2e.leading import Walk

ADDED = 3  # page loads that an approval may add for a paper
WITH_APPROVAL = pytest.mark.parametrize(
    "is_asked",
    [
        pytest.param(False, marks=pytest.mark.main_flow),
        pytest.param(True, marks=pytest.mark.sweep),
    ],
)


def approve(ward, walk):
    """The head follows the notice and approves, and the clerk of `walk` follows theirs; the head's page loads."""
    ward.settle()
    dispatch, head = Dispatch.objects.to_approve().latest("pk"), Walk(ward.window("kokai-kacho"))
    head.page.goto(Notice.objects.filter(user__username="kokai-kacho").latest("pk").url)
    head.next("決裁")
    ward.settle()
    walk.page.goto(Notice.objects.filter(user=dispatch.requested_by).latest("pk").url)
    return head.loads - 1  # without the home
