"""画面の手引き: docs/manual.md inside the application; every page of the navigation leads to its own task."""

import re
from dataclasses import replace

import pytest
from django.conf import settings
from django.urls import reverse

from nerima_core.common import municipality
from nerima_core.organization import features
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.menu import PAGES
from nerima_privacy.home.manual import GROUPS, task_of, tasks, text_without
from tests.organization.factories import person
from tests.test_wording import files

FILE = settings.BASE_DIR / "docs" / "manual.md"
MARK = re.compile(r"<!--only ([a-z -]+)-->|<!--if ([a-z -]+)-->(?:(?!<!--).)+<!--end-->")
# A module's word in another sense.
NAMESAKES = re.compile("管理運営会議|重大事故")


def test_every_heading_of_the_file_is_a_task_and_names_pages_that_there_are():
    text = FILE.read_text(encoding="utf-8")
    assert [task.title for task in tasks().values()] == re.findall(r"^## (.+)$", text, re.M)
    pages = [page for task in tasks().values() for page in task.pages]
    assert sorted(set(pages)) == sorted(pages)
    days = {f"{role}_day" for role in [*Role, "public"]}
    assert set(pages) <= set(RULES) | days | {"terms"}


@pytest.mark.parametrize("page", PAGES)
def test_every_line_of_the_navigation_has_its_task(page):
    assert task_of(page) is not None


@pytest.mark.django_db
@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD, Role.OFFICE, Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN])
def test_the_manual_begins_with_the_day_of_ones_own_role(client, role):
    client.force_login(person(role))
    first = client.get(reverse("manual")).context["days"][0]
    assert first.slug == f"{role}-day"
    tasks_of_the_day = re.findall(r'href="(/manual/[^"]+)"', client.get(reverse("manual_task", args=[first.slug])).text)
    assert all(client.get(address).status_code == 200 for address in tasks_of_the_day)


@pytest.mark.django_db
def test_a_page_leads_to_its_task_with_pictures_and_without_files_for_others(client):
    client.force_login(person(Role.CLERK))
    assert client.get(reverse("manual")).status_code == 200
    for page, title in (("answer_cell", "委託・結合などの手続を始める"), ("view_activity", "業務とファイルを登録する")):
        answer = client.get(f"{reverse('manual')}?page={page}", follow=True)
        assert answer.context["task"].title == title
    assert client.get(reverse("manual_task", args=["no-such-task"])).status_code == 404
    assert client.get(reverse("manual_task", args=["filing-text"])).url == "/manual/print-activities/"
    html = "".join(task.html for task in tasks().values())
    pictures = re.findall(r'src="/static/manual/([^"]+)"', html)
    assert pictures
    assert all((settings.BASE_DIR / "docs" / "images" / name).exists() for name in pictures)
    assert ".md" not in html


def test_the_file_opens_with_one_short_page_a_role():
    readers = {*Role, "public"} - {Role.SYSTEM}
    opening = list(tasks().values())[: len(readers)]
    assert {task.pages[0] for task in opening} == {f"{role}_day" for role in readers}
    assert max(len(text_without(task.text, frozenset())) for task in opening) < 700


def test_every_link_and_picture_is_there_and_no_picture_is_left_over():
    assert all(task.html for task in tasks().values())  # which looks up each link's task and each picture's size
    docs = [*settings.BASE_DIR.glob("README*.md"), *settings.BASE_DIR.glob("docs/*.md")]
    shown = {name for path in docs for name in re.findall(r"images/([\w-]+\.webp)", path.read_text())}
    assert shown == {path.name for path in settings.BASE_DIR.glob("docs/images/*.webp")}


def test_every_quoted_label_is_one_of_the_application():
    sources = "".join((settings.BASE_DIR / name).read_text() for name in files() if "/migrations/" not in name)
    quoted = {label for task in tasks().values() for label in re.findall("「(.+?)」", task.text)}
    assert {label for label in quoted if label not in sources} == set()


def test_every_mark_is_whole_and_names_modules_that_there_are():
    text = FILE.read_text(encoding="utf-8")
    names = {name for only, within in MARK.findall(text) for name in (only or within).split()}
    codes = {code for name in names for code in GROUPS.get(name, [name])}
    assert codes - features.all_modules().keys() == set()
    assert [task.title for task in tasks().values() if "<!--" in MARK.sub("", task.marks + task.text)] == []


def test_the_marks_leave_the_file_plain_markdown():
    """CommonMark takes a line or a list item that begins with a comment for HTML, links and all."""
    text = "".join(task.text for task in tasks().values())
    assert re.findall(r"^(?:- |\d+\. )?<!--.*", text, re.M) == []


@pytest.mark.parametrize(
    ("off", "left"),
    [
        ("", "甲、乙。\n- 丙\n### 丁\n戊\n### 己\n庚"),
        ("files", "甲。\n- 丙\n### 丁\n戊\n### 己\n庚"),
        ("files requests", "甲。\n### 丁\n戊\n### 己\n庚"),
        ("audits", "甲、乙。\n### 己\n庚"),
    ],
)
def test_a_mark_holds_for_words_a_line_or_a_subsection(off, left):
    text = (
        "甲<!--if files-->、乙<!--end-->。\n- 丙<!--only files requests--><!--only audits-->\n"
        "### 丁<!--only audits-->\n戊\n### 己\n庚"
    )
    assert text_without(text, frozenset(off.split())) == left


@pytest.fixture
def shown_without(monkeypatch):
    """By slug, the tasks of a municipality that has switched some modules off."""

    def shown(codes):
        facts = replace(municipality.Municipality(), modules_off=" ".join(features.with_dependants(codes)))
        monkeypatch.setattr(municipality, "last_read", lambda: facts)
        return {task.slug: task.title + task.html for task in tasks().values() if task.is_on}

    return shown


def test_the_manual_neither_speaks_of_a_module_that_is_off_nor_links_to_it(shown_without):
    every = features.all_modules()
    alone = [every.keys() - {code, *module.needs[:1]} for code, module in every.items()]
    for off in [*({code} for code in every), *alone, GROUPS["records"], every]:
        shown = shown_without(off)
        said = {slug: features.disabled_terms_in(NAMESAKES.sub("", text)) for slug, text in shown.items()}
        assert {slug: words for slug, words in said.items() if words} == {}, off
        text = "".join(shown.values())
        assert set(re.findall(r'href="/manual/([\w-]+)/"', text)) <= shown.keys(), off
        assert re.findall(r"<!--|\||\*\*|<tbody>\n<tr>\n<td></td>|、(?:[、。]|</)|<li></li>", text) == [], off


def test_switching_meetings_off_drops_no_unrelated_exception(shown_without):
    review = shown_without(["meetings"])["accept-proposal"]
    assert "庁内の管理運営会議がある場合を除き、届出または報告です" in review
    assert "会議に付議" not in review
