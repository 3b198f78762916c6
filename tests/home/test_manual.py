"""画面の手引き: docs/manual.md inside the application; every page of the navigation leads to its own task."""

import re

import pytest
from django.conf import settings
from django.urls import reverse

from home.manual import task_of, tasks
from organization.models import Role
from organization.permissions import RULES
from tests.organization.factories import person
from tests.test_wording import files
from web.menu import PAGES


def test_every_heading_of_the_file_is_a_task_and_names_pages_that_there_are():
    text = (settings.BASE_DIR / "docs" / "manual.md").read_text(encoding="utf-8")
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
    for page, title in (("edit_record", "委託・結合などの手続を始める"), ("view_activity", "業務とファイルを登録する")):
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
    assert max(len(task.text) for task in opening) < 700


def test_every_link_and_picture_is_there_and_no_picture_is_left_over():
    assert all(task.html for task in tasks().values())  # which looks up each link's task and each picture's size
    docs = [*settings.BASE_DIR.glob("README*.md"), *settings.BASE_DIR.glob("docs/*.md")]
    shown = {name for path in docs for name in re.findall(r"images/([\w-]+\.webp)", path.read_text())}
    assert shown == {path.name for path in settings.BASE_DIR.glob("docs/images/*.webp")}


def test_every_quoted_label_is_one_of_the_application():
    sources = "".join((settings.BASE_DIR / name).read_text() for name in files() if "/migrations/" not in name)
    quoted = {label for task in tasks().values() for label in re.findall("「(.+?)」", task.text)}
    composed = {"確報を作成"}  # of a paper's name; test_lead_incidents.py presses it
    assert {label for label in quoted if label not in sources} == composed
