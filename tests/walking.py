"""Several users take a case through its pages by the labels of the buttons, and the pages are counted."""

from fnmatch import fnmatchcase

from tests.visiting import Visitor, words_of


class Walk:
    """`loads`: the pages shown. `typed`: every text that was typed."""

    def __init__(self):
        self.loads, self.typed = [], []

    def home(self, user):
        self.visitor = Visitor(user)
        return self._show(self.visitor.open("/"))

    def press(self, label, **typed):
        """The first button or link whose words match the glob `label`."""
        buttons = [one for one in self.page.buttons() if fnmatchcase(words_of(one), label)]
        assert buttons, f"no 「{label}」 on {self.page}"
        fields = self.page.root.xpath("//textarea | //input[@type='text']")
        self.typed += [typed[one.name] for one in fields if one.name in typed]
        return self._show(self.visitor.press(self.page, buttons[0], typed))

    def _show(self, page):
        assert page.status == 200, str(page)
        self.page = page
        self.loads.append(page.url)
        return page

    def check(self, most):
        assert len(self.loads) <= most, self.loads
        assert len(self.typed) == len(set(self.typed)), self.typed
        print(len(self.loads), "page loads")
