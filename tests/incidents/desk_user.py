"""A user who works on a case by the words of its links and buttons."""

from datetime import timedelta

from django.utils import timezone

from incidents.models import PublicationPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of


class DeskUser(Visitor):
    def __init__(self, user):
        super().__init__(user)
        self.user = user

    def visit(self, case):
        self.page = self.open(case.get_absolute_url())
        return self

    def click(self, label, status=200, **typed):
        buttons = [button for button in self.page.buttons() if words_of(button).startswith(label)]
        assert buttons, f"no {label} in {self.page}"
        exact = [button for button in buttons if words_of(button) == label]
        self.page = self.press(self.page, (exact or buttons)[0], typed)
        assert self.page.status == status, str(self.page)
        return self

    @property
    def text(self):
        return words_of(self.page.root.find(".//main"))

    @property
    def present_step(self):
        return words_of(self.page.root.xpath("//*[@aria-current='step']//h3")[0])

    def let_days_pass(self, monkeypatch, days):
        now = timezone.now
        monkeypatch.setattr(timezone, "now", lambda: now() + timedelta(days=days))
        self.client.logout()
        self.client.force_login(self.user)


def officer_with_policy():
    seed_layouts(SYSTEM)
    ward()
    PublicationPolicy(basis="公表基準", at_once_heads="rule43-1").save_as(SYSTEM, action="load_demo")
    return person(Role.OFFICE)
