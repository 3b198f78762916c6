"""Follows the four suggestions of the demo's sign-in page, each from its user's home and by its own words."""

import re
from urllib.parse import urlencode

from django.conf import settings
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from councils.models import Meeting, MeetingStatus
from nerima_core.common import fiscal_year
from nerima_core.common.working_days import is_closed, working_day_on_or_after
from nerima_core.organization.models import User
from nerima_core.printing import sheets
from nerima_core.signin.demo import demo_tour
from oversight.audits.models import IndexedChange
from registry.activities.demo import MARK
from registry.activities.models import ActivityVersion
from registry.records.models import Proposal
from registry.records.states import Status
from tests.visiting import Visitor, words_of
from tests.writes import rolled_back


def follow_the_suggestions():
    walks = {"kokai-tanto": review, "shuno-tanto": mend, "shingikai": hold_and_prepare, "kansa": search}
    for suggestion in demo_tour().suggestions:
        visitor = Visitor(User.objects.get(username=suggestion.username))
        with rolled_back(suggestion.username):
            walks[suggestion.username](visitor, *re.findall("「(.+?)」", suggestion.first_step))
    if connection.vendor == "sqlite":  # as under bin/serve; PostgreSQL's sequences keep what other tests took
        check_the_printed_form()


def check_the_printed_form():
    """The READMEs name the record to print by its key."""
    readmes = [path.read_text(encoding="utf-8") for path in settings.BASE_DIR.glob("README*.md")]
    (key,) = {re.search(r"print_sheet linkage-record (\d+)", text)[1] for text in readmes}
    sheet = sheets.get("linkage-record")
    record = sheet.queryset().get(pk=key)
    layout = sheets.layout_for(sheet, record, today=timezone.localdate())
    found = (record.partner_name, record.valid_to, layout.form_label)
    assert found == ("見本収納センター", None, "第５号様式"), found


def open_task(visitor, words):
    """Press the button of the home's row, which must not be folded away."""
    home = visitor.open(reverse("home"))
    rows = "//*[contains(@class, 'inbox')]/ul/li[not(ancestor::details)]"
    (button,) = home.root.xpath(f"{rows}[contains(p/a, $words)]/a[contains(@class, 'btn')]", words=words)
    return visitor.press(home, button)


def press(visitor, page, words, typed=None):
    button = next(one for one in page.root.xpath("//main//button") if words in words_of(one))
    return visitor.press(page, button, typed)


def sheet_of(page):
    (sheet,) = page.root.find_class("margin-sheet")
    return sheet.text_content()


def review(visitor, title, item):
    page = open_task(visitor, title)
    assert (item in sheet_of(page), sheet_of(page).count(MARK)) == (True, 1)
    assert [finding.words.count(item) for finding in page.response.context["filing"].findings] == [1]
    page = visitor.press(page, page.root.xpath("//button[@name='cell'][@value='items']")[0])
    page = press(visitor, page, "コメントを保存", {"comment": "はがきの作成には不要です。"})
    visitor.press(page, page.root.xpath("//button[@value='return']")[0])
    proposal = Proposal.objects.get(title__contains=title)
    assert (proposal.status, proposal.comments.count()) == (Status.DRAFT, 1)


def mend(visitor, title):
    page = open_task(visitor, title)
    assert ("第５号様式" in sheet_of(page), sheet_of(page).count(MARK)) == (True, 1)
    page = press(visitor, page, "修正を保存", {"purpose": "区税の納付の結果を受け取るため"})
    press(visitor, page, "承認依頼")
    assert Proposal.objects.get(title__contains=title).status == Status.AWAITING_HEAD

    page = visitor.open(f"{reverse('find_procedures')}?kind=linkage")
    first = ActivityVersion.objects.get(pk=page.root.xpath("//select[@name='activity']/option/@value")[1])
    assert (bool(first.activity.number), MARK in first.purpose + first.subjects) == (True, False)


def hold_and_prepare(visitor, to_open, to_prepare):
    opening = open_task(visitor, to_open)
    assert "定足数に不足" not in opening.response.text
    due, coming = Meeting.objects.filter(status=MeetingStatus.PREPARING).order_by("held_on")
    for meeting in (due, coming):
        assert (is_closed(meeting.held_on), meeting.papers_due_on < meeting.held_on) == (False, True)
    today = timezone.localdate()
    if working_day_on_or_after(fiscal_year.first_day(fiscal_year.of(today))) <= today:
        press(visitor, opening, "開会")
        assert Meeting.objects.get(status=MeetingStatus.OPEN) == due

    before = coming.items.count()
    press(visitor, open_task(visitor, to_prepare), "電子計算組織の結合について")
    assert coming.items.count() == before + 1


def search(visitor, words):
    context = visitor.client.get(f"{reverse('change_list')}?{urlencode({'q': words})}").context
    operations = context["rows"]
    times = [operation.lead.written_at for operation in operations]
    assert len(context["entries"].shown) == 1
    assert len({operation.lead.actor for operation in operations}) == 3
    assert len({timezone.localdate(time) for time in times}) >= 4
    assert len({operation.reason for operation in operations if operation.reason}) >= 3
    assert times == sorted(times, reverse=True)

    by_people = IndexedChange.objects.filter(actor__isnull=False).order_by("sequence")
    days = [timezone.localdate(time) for time in by_people.values_list("written_at", flat=True)]
    assert days == sorted(days)
