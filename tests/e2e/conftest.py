"""The demo ward served for real: people sign in, each in a browser of their own, and nothing may go wrong unseen."""

import pytest
from django.conf import settings
from django.core.management import call_command
from django.db import connections
from django_tasks_db.management.commands import db_worker
from playwright.sync_api import Locator, Page, expect

from nerima_core.organization.models import User
from tests import migrated
from tests.client import Client
from tests.e2e import access, keyboard, pictures
from tests.e2e.databases import connected_to, copy_of
from tests.e2e.serving import served
from tests.wards import copy_ward

# Long enough for a machine that is busy with something else; a test that passes does not wait for it.
PATIENCE = 30_000  # milliseconds
expect.set_options(timeout=PATIENCE)


def pytest_collection_modifyitems(items):
    """Everything in this folder drives a browser."""
    for item in items:
        if "tests/e2e/" in item.nodeid:
            item.add_marker(pytest.mark.e2e)


@pytest.fixture(scope="session")
def _served_ward(django_db_setup, django_db_blocker, playwright):
    """The served application, and a database with the demo ward, loaded once for each process."""
    with copy_of(migrated.template()) as demo:
        with django_db_blocker.unblock(), connected_to(demo):
            copy_ward("nerima")
        with served() as (address, application):
            yield address, application, demo
    # Opened while Playwright's loop ran, it is another connection than the one that drops the test database.
    connections.close_all()


@pytest.fixture
def ward(_served_ward, django_db_blocker, profiles, request, monkeypatch):
    """The ward as load_demo leaves it, and the people in it."""
    address, application, demo = _served_ward
    with django_db_blocker.unblock(), copy_of(demo) as own, connected_to(own):
        office = WardOffice(address, profiles, application)
        is_main_flow = "main_flow" in request.keywords or "by_keyboard" in request.keywords
        option = request.config.getoption
        if (is_main_flow or option("keyboard")) and not option("pointer"):
            keyboard.take_the_pointer_away(monkeypatch)
            office.check_each_state(monkeypatch, with_tree=is_main_flow)
        yield office
        office.close()
    assert office.complaints == [], "\n".join(office.complaints)


class WardOffice:
    """The served ward: windows for its people, and what their browsers complained about."""

    def __init__(self, address, profiles, application):
        self.address = address
        self.complaints = []
        self._profiles = profiles
        self._application = application
        self._contexts = []
        self._with_axe = []

    def window(self, username="", **options):
        """An empty page without cookies; with a `username` already signed in. `options` as of `Profiles.window`."""
        page = self._profiles.window(self.address, **options)
        context = page.context
        context.set_default_timeout(PATIENCE)
        self._contexts.append(context)
        if options.get("java_script_enabled", True) and not options.get("own"):
            self._with_axe.append(context)
        if username:
            context.add_cookies([{"name": "sessionid", "value": _session_of(username), "url": self.address}])
        self._listen(page)
        context.on("page", self._listen)
        return page

    def check_each_state(self, monkeypatch, *, with_tree):
        """Hold each page against tests.e2e.access as it is left: by a link or button, for an address, or for good."""

        def check(page):
            if page.context in self._with_axe and page.opener():
                found = access.findings_of_a_new_state(page, with_tree=with_tree)
                self.complaints += [f"{page.url}: {line}" for line in found]

        def click(target, plain=Locator.click):
            target.wait_for()
            check(target.page)
            plain(target)

        def leaving(plain):
            return lambda page, *args, **options: check(page) or plain(page, *args, **options)

        monkeypatch.setattr(Locator, "click", click)
        for name in ("goto", "reload", "close"):
            monkeypatch.setattr(Page, name, leaving(getattr(Page, name)))

    def picture(self, page, name, at=""):
        """Keep what `page` shows, or what stands `at` another address for the same person, for docs/manual.md."""
        album = pictures.folder()
        if album is None:
            return
        shown = page.context.new_page() if at else page
        if at:
            shown.goto(at)
        shown.wait_for_load_state("networkidle")
        shown.evaluate("document.activeElement.blur(); scrollTo(0, 0)")
        path = album / f"{name}.webp"
        path.write_bytes(shown.screenshot(caret="initial"))  # hiding it leaves a style attribute, which the CSP refuses
        pictures.lighten(path)
        if at:
            shown.close()

    def settle(self):
        """Wait until the server has answered everything, so that the database may be asked."""
        self._application.wait_until_idle()

    def work(self):
        """Do the jobs that wait, without the housekeeping with which a worker starts: it indexes the whole trail."""
        self.settle()
        call_command(db_worker.Command(), queue_name="*", batch=True, interval=0, startup_delay=False, verbosity=0)

    def close(self):
        """Close every window, and let the server finish what they asked."""
        try:
            self._profiles.close_windows()
            self.settle()
        finally:
            self._with_axe.clear()
            for context in self._contexts:
                context.remove_listener("page", self._listen)
            self._profiles.take_back(with_cached_pages=self._application.has_let_a_page_be_kept)
            self._application.leave_the_database()

    def _listen(self, page):
        page.on("pageerror", lambda error: self.complaints.append(str(error)))
        page.on("console", lambda line: self._hear(page, line))

    def _hear(self, page, line):
        # Chromium also reports a page's own status, 404 or 422: the tests ask for those themselves.
        # A PDF names no icon, so the browser asks for one by itself, and not always before its window is closed.
        expected = line.location["url"] == page.url or line.location["url"].endswith("/favicon.ico")
        if line.type in {"error", "warning"} and not (line.text.startswith("Failed to load resource") and expected):
            self.complaints.append(f"{page.url}: {line.text}")


def _session_of(username):
    client = Client()
    client.force_login(User.objects.get(username=username))
    return client.cookies[settings.SESSION_COOKIE_NAME].value


@pytest.fixture
def clerk(ward):
    """A window of the clerk of 収納課."""
    return ward.window("shuno-tanto")
