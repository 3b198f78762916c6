"""Reads the history page as a person does."""

from io import BytesIO
from zipfile import ZipFile

from lxml import html

from oversight.audits.sheet_history.links import history_url
from tests.client import Client
from tests.ending import end_transaction
from tests.printing.papers import text_of


def words(element):
    return " ".join(element.text_content().split())


class HistoryPage:
    """`margin` has each cell's line by its key, and `steps` the lines of すべての変更, newest first."""

    def __init__(self, client, url):
        response = client.get(url)
        assert response.status_code == 200
        self.client = client
        self.path = url.partition("?")[0]
        self.text = response.text
        self.root = html.fromstring(response.text)
        self.credits = {
            link.get("href").split("cell=")[1].split("#")[0]: link for link in self.root.find_class("credit")
        }
        self.margin = {key: words(link).partition("： ")[2] for key, link in self.credits.items()}
        self.printed = [row.get("id").removeprefix("cell-") for row in self.root.xpath("//tr[@id]")]
        self.step_links = self.root.xpath("//ol[@class='history-steps']//a")
        self.steps = [words(link) for link in self.step_links]
        self.panel = [words(line) for line in self.root.xpath("//ol[@class='edits']/li")]
        self.added = [words(piece) for piece in self.root.xpath("//ol[@class='edits']//ins")]
        self.removed = [words(piece) for piece in self.root.xpath("//ol[@class='edits']//del")]

    def credit(self, key):
        """Return the step and the person's name."""
        parts = self.margin[key].split()
        return parts[0], parts[-1]

    def cell(self, key):
        return self._follow(self.credits[key])

    def step(self, text):
        return self._follow(next(link for link in self.step_links if text in words(link)))

    def on(self, day):
        return HistoryPage(self.client, f"{self.path}?as_of={day}")

    def link(self, text):
        return self._follow(self.root.xpath("//main//a[contains(., $text)]", text=text)[0])

    def evidence(self):
        """Return the text of changes.pdf, without spaces."""
        end_transaction()
        (url,) = self.root.xpath("//main//a[contains(., '証拠ファイル')]/@href")
        with ZipFile(BytesIO(self.client.get(url).content)) as archive:
            return "".join(text_of(archive.read("changes.pdf")).split())

    def _follow(self, link):
        return HistoryPage(self.client, self.path + link.get("href").partition("#")[0])


def history_of(version, user):
    client = Client()
    client.force_login(user)
    return HistoryPage(client, history_url(version))
