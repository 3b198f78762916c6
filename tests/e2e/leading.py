"""A walk from a role's home by primary buttons alone, with its screens counted and each desk's layout checked."""

from playwright.sync_api import Error, expect

from tests.e2e import keyboard

_DESK_FAULTS = """() => {
  const step = document.querySelector(".beside .steps > [aria-current=step]");
  if (!step || innerWidth < 1366) return [];
  const faults = [];
  const box = (element) => element.getBoundingClientRect();
  const shown = (selector) => [...step.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  if (box(step.querySelector("h3")).bottom + scrollY > 768) faults.push("the heading is below the first screen");
  const fields = shown("input, select, textarea, summary").filter((field) => field.closest("form"));
  for (const button of shown("button.btn-p, button.btn-d, footer button")) {
    const name = button.textContent.trim();
    const own = fields.filter((field) => field.closest("form") === button.form);
    const lowest = Math.max(...own.map((field) => box(field).bottom));
    if (box(button).top < lowest) faults.push(`${name} stands above a field`);
    if (own.length && box(button).top > lowest + 240) faults.push(`${name} stands far below its fields`);
    if (box(button).right > box(step).right) faults.push(`${name} stands outside its step`);
  }
  return faults;
}"""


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


def home_link(page, name, exact=False):
    """The home's first link of this name. Where only a folded line has it, that line is opened."""
    keyboard.loaded(page)
    links = page.get_by_role("main").get_by_role("link", name=name, exact=exact)
    folded = page.locator(".later:not([open])").filter(has=page.locator("a", has_text=name))
    if not links.count() and folded.count():
        folded.first.locator("summary").first.click()
    return links.first


class Walk:
    """Opens `start`, if any, as the first screen. A redirect or a desk's swap is one; a download is none."""

    def __init__(self, page, start="/"):
        self.page = page
        self.visited = []
        page.on("domcontentloaded", lambda: self.visited.append(page.url))
        page.on("request", self._count_swap)
        page.on("response", self._discount_redirect)
        if start:
            page.goto(start)

    def _count_swap(self, request):
        if request.headers.get("hx-target") != "main" or request.redirected_from:
            return
        # A live preview inherits its form's target, but only redraws the paper.
        if b"preview=1" not in (request.post_data_buffer or b"").split(b"&"):
            self.visited.append(request.url)

    def _discount_redirect(self, response):
        """Count no swap where the answer shows nothing and has the browser load another page, which is counted."""
        if "hx-redirect" in response.headers and response.request.headers.get("hx-target") == "main":
            self.visited.remove(response.request.url)

    @property
    def loads(self):
        keyboard.arrived(self.page)
        keyboard.loaded(self.page)
        return len(self.visited)

    def start(self, name):
        """Follow the link of this name on the home page."""
        follow(home_link(self.page, name))

    def next(self, label):
        """Press the page's only primary button, which must read `label`, and wait for the page that it leads to."""
        follow(self.primary(label))

    def primary(self, label):
        """The page's only primary button, which must read `label`."""
        button = self.page.locator("main :is(.btn-p, .btn-expected):visible")
        expect(button).to_have_text([label])
        assert self.page.evaluate(_DESK_FAULTS) == [], (self.page.url, label)
        return button
