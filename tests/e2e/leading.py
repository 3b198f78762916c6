"""A walk from a role's home by primary buttons alone, with its page loads counted."""

from playwright.sync_api import Error, expect

from tests.e2e import keyboard


def follow(target):
    """Click, and wait for the page that follows, or for the update in place of a desk's form."""
    page = target.page
    keyboard.loaded(page)
    if target.evaluate("one => Boolean(window.htmx && one.form?.matches('[data-inline]'))"):
        form = page.locator("form[data-inline]").element_handle()
        target.click()
        try:
            form.wait_for_element_state("hidden")
        except Error as error:
            if "not attached" not in error.message:
                raise
            keyboard.loaded(page)  # the step has led away from the desk
        expect(page.locator(".htmx-settling")).to_have_count(0)
        return
    with page.expect_event("domcontentloaded"):
        target.click()
    keyboard.loaded(page)


class Walk:
    """Opens `start`, if any, as the first load. A redirect is one load; a download or a fragment is none."""

    def __init__(self, page, start="/"):
        self.page = page
        self.visited = []
        page.on("domcontentloaded", lambda: self.visited.append(page.url))
        if start:
            page.goto(start)

    @property
    def loads(self):
        keyboard.arrived(self.page)
        keyboard.loaded(self.page)
        return len(self.visited)

    def start(self, name):
        """Follow the link of this name on the home page."""
        follow(self.page.get_by_role("main").get_by_role("link", name=name).first)

    def next(self, label):
        """Press the page's only primary button, which must read `label`, and wait for the page that it leads to."""
        follow(self.primary(label))

    def primary(self, label):
        """The page's only primary button, which must read `label`."""
        button = self.page.locator("main .btn-p:visible")
        expect(button).to_have_text([label])
        return button
