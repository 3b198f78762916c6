"""Browser profiles that serve one test after another: a new one starts a process, and reads fonts and scripts anew.

A profile stays alive through a page of its own, the keeper (tests.e2e.serving). It opens the windows of the tests, so
they run in its process, and it holds axe for them (tests.e2e.access).
"""

from dataclasses import dataclass

from playwright.sync_api import Browser, Page

from tests.e2e.serving import KEEPER

HAS_THE_REAL_CLOCK = "Date.now.toString().includes('[native code]')"


@dataclass
class Profile:
    """A browser context, known by its keeper."""

    options: dict
    keeper: Page
    is_usual: bool


class Profiles:
    """Lends windows, each alone in its profile. Of an earlier test nothing is left there but static files."""

    def __init__(self, browser: Browser, **usual: object) -> None:
        self._browser = browser
        self._usual = usual
        self._idle: list[Profile] = []
        self._lent: list[Profile] = []
        self._own: list[Page] = []

    def window(self, address: str, *, own: bool = False, java_script_enabled: bool = True, **unusual: object) -> Page:
        """An empty page for the site at `address`, with options as of a browser context.

        `own` asks for a new profile without a keeper: for a test that changes the profile itself, or goes "back".
        """
        options = self._usual | unusual | {"base_url": address, "java_script_enabled": java_script_enabled}
        if own:
            self._own.append(self._browser.new_context(**options).new_page())
            return self._own[-1]
        profile = next((one for one in self._idle if one.options == options), None)
        if profile:
            self._idle.remove(profile)
            profile.keeper.context.clear_cookies()
        else:
            profile = Profile(options, self._browser.new_context(**options).new_page(), is_usual=not unusual)
            profile.keeper.goto(KEEPER)
        self._lent.append(profile)
        if not java_script_enabled:
            return profile.keeper.context.new_page()
        with profile.keeper.expect_popup() as opened:
            profile.keeper.evaluate("localStorage.clear(); void open()")
        return opened.value

    def close_windows(self) -> None:
        """All that were lent, and those that they have opened."""
        keepers = [profile.keeper for profile in self._lent]
        for first in keepers + self._own:
            for page in first.context.pages:
                if page not in keepers:
                    page.close()

    def take_back(self, *, with_cached_pages: bool = False) -> None:
        """The end of a test. The next one gets the same profile first: the longer axe has run, the faster it is."""
        self.close_windows()
        while self._own:
            self._own.pop().context.close()
        while self._lent:
            profile = self._lent.pop()
            context = profile.keeper.context
            if not (profile.is_usual and profile.keeper.evaluate(HAS_THE_REAL_CLOCK)):
                context.close()
                continue
            context.set_offline(False)
            context.clear_permissions()
            if with_cached_pages:
                context.new_cdp_session(profile.keeper).send("Network.clearBrowserCache")
            self._idle.insert(0, profile)
