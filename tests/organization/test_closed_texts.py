"""Each closed text holds a word of its own, and each role looks for the words on every page, file and search."""

import logging
import re
import zipfile
from collections import Counter
from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from django.urls import Resolver404, get_resolver, resolve, reverse
from django.utils import timezone

from councils.follow_ups.services import create_followup
from councils.meetings.notifications import request_answer
from councils.meetings.services.outcomes import record_outcome, settle_items
from councils.minutes.services.minutes import begin_minutes, publish_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import FollowUp, FollowUpKind, Result
from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.notices.tasks import send_notice
from nerima_core.organization.models import Assignment, Role, User
from nerima_core.search import queries
from nerima_core.web.tasks import reminders
from oversight.audits.models import AuditItem
from oversight.audits.services.findings import add_finding, move_finding_due, withdraw_finding
from oversight.audits.services.papers import draft_audit_paper
from oversight.audits.services.results import Said, answer_audit, attach_audit_evidence
from registry.records.proposals.services.telling import tell_department
from tests.audits import factories as audits
from tests.client import Client
from tests.complaints.factories import complaint
from tests.councils import letters
from tests.councils.minutes import settled
from tests.councils.sittings import adjourned, consulted, presented_by, sitting, told
from tests.disclosures.factories import received
from tests.ending import end_transaction
from tests.incidents.factories import reported
from tests.organization.factories import person
from tests.printing.papers import text_of
from tests.records import factories as records
from tests.registry import factories as registry
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db

# `own` is a clerk of the 課 that presents, drafts, reports and is audited; `asked` of one that owes the council an
# answer and carries the audit out. "o": reads it somewhere; "-": nowhere; ".": is not tested.
TABLE = """
                   own asked clerk head it admin secretariat office auditor resident office_head
open_speech         o    o     o    o   o    o        o        o       o       o         o
closed_speech       o    -     -    -   -    -        o        o       o       -         o
closed_report       o    -     -    -   -    -        o        o       o       -         o
closed_opinion      o    -     -    -   -    -        o        o       o       -         o
closed_dissent      o    -     -    -   -    -        o        o       o       -         o
closed_conditions   o    -     -    -   -    -        o        o       o       -         o
closed_title        o    -     -    -   -    -        o        o       o       -         o
closed_passage      o    -     -    -   -    -        o        o       o       -         o
closed_request      o    o     -    -   -    -        o        o       o       -         .
closed_meeting      -    -     -    -   -    -        o        o       o       -         o
unsettled_speech    -    -     -    -   -    -        o        o       o       -         -
audit_evidence      -    o     -    -   -    -        -        o       o       -         -
audit_file          -    o     -    -   -    -        -        o       o       -         -
audit_remarks       -    o     -    -   -    -        -        o       o       -         -
audit_finding       -    o     -    -   -    -        -        o       o       -         -
draft_record        o    -     -    -   -    -        -        o       o       -         -
draft_activity      o    -     -    -   -    -        -        o       o       -         -
incident            o    -     -    -   -    -        -        o       o       -         o
request             -    -     -    -   -    -        -        o       .       -         o
complaint           -    -     -    -   -    -        -        o       .       -         o
"""
COLUMNS, *ROWS = (line.split() for line in TABLE.strip().splitlines())
PREFIX = "合言葉"
WORDS = {row[0]: f"{PREFIX}{number:02}番" for number, row in enumerate(ROWS)}
# Whoever has all these roles reads everything, and so finds the pages on which a word can stand.
GUIDE_ROLES = [Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN]
# These differ from one user to the next.
PERSONAL_PAGES = ["home", "notice_list", "due_calendar", "due_calendar_file"]
# These show the product's own words or the organization, and nothing of a case.
WITHOUT_CASES = "manual|master|layout|blank|request_form|permission_table|mfa_|account_|logout|health|system_state"
# The auditor alone opens the trail, who may read every word; reading it takes as long as all other pages together.
SKIPPED = re.compile(f"{WITHOUT_CASES}|admin:organization|change_evidence|record_evidence|recorded_changes")
PER_ROUTE = 3


def close(row):
    row.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="個人の事案のため")


def say(minutes, name, item=None):
    return add_utterance(minutes, speaker="委員", text=WORDS[name], item=item, actor=SYSTEM)


def plant_in_councils(own, asked):
    """Return the pages to which no link leads every role."""
    meeting = sitting()
    proposal = records.accepted(department=own)
    item = consulted(meeting, proposal)
    close(item)
    opinions = {"opinion": WORDS["closed_opinion"], "dissent": WORDS["closed_dissent"]}
    record_outcome(item, result=Result.CONDITIONAL, conditions=WORDS["closed_conditions"], actor=SYSTEM, **opinions)
    report = told(meeting, WORDS["closed_title"])
    close(presented_by(report, records.section("総務課"), own))
    open_item = told(meeting)
    settle_items(meeting, [report, open_item], result=Result.REPORTED, method="none", actor=SYSTEM)
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    say(minutes, "closed_speech", item)
    say(minutes, "closed_report", report)
    say(minutes, "open_speech", open_item)
    create_followup(
        meeting,
        kind=FollowUpKind.REQUEST,
        task=WORDS["closed_request"],
        passage=WORDS["closed_passage"],
        utterance=say(minutes, "closed_passage", item),
        department=asked,
        due_on=timezone.localdate() + timedelta(days=1),
        actor=SYSTEM,
    )
    publish_minutes(settled(minutes), actor=SYSTEM)
    letters.issued(letters.drafted(item))

    closed_meeting = sitting(members=0, term=meeting.term)
    close(closed_meeting)
    closed_minutes = begin_minutes(adjourned(closed_meeting), actor=SYSTEM)
    say(closed_minutes, "closed_meeting")
    settled(closed_minutes)
    say(begin_minutes(sitting(members=0, term=meeting.term), actor=SYSTEM), "unsettled_speech")
    return [proposal.get_absolute_url(), *(record.get_absolute_url() for record in proposal.records())]


def plant_in_audits(own, asked, auditor):
    today = timezone.localdate()
    year = fiscal_year.of(today)
    audits.AuditItemFactory()
    item = AuditItem.objects.as_of(today).first()
    audit = audits.planned(own, fiscal_year=year, planned_on=today)
    audits.name_auditor(audit, user=None, department=asked, name="主査", actor=SYSTEM, on=today)
    by = {"actor": auditor, "on": today}
    answers = {item: Said("unmet", WORDS["audit_evidence"])}
    answer_audit(audit, held_on=today, answers=answers, remarks=WORDS["audit_remarks"], lock=audit.lock, **by)
    picture = audits.picture(f"{WORDS['audit_file']}.png")
    attach_audit_evidence(audit, item=item, file=picture, **by)
    finding = add_finding(audit, item=item, text=WORDS["audit_finding"], due_on=None, **by)
    move_finding_due(finding, due_on=today, reason="期限を定めるため", **by)
    withdraw_finding(add_finding(audit, item=None, text="誤記", due_on=None, **by), reason="誤記のため", **by)
    draft_audit_paper(fiscal_year=year, paper_day=today, actor=SYSTEM)


def plant_elsewhere(own):
    records.draft(department=own, purpose=WORDS["draft_record"], partner_name="見本丙株式会社")
    registry.activity_draft(own, purpose=WORDS["draft_activity"])
    reported(own, summary=WORDS["incident"])
    received(subject=WORDS["request"])
    complaint(text=WORDS["complaint"])


def calendar_file_of(user):
    client = Client()
    client.force_login(user)
    return client.get(reverse("due_calendar_file")).text.replace("\r\n ", "")


def with_every_role(department):
    user = person(Role.OFFICE, department)
    for role in GUIDE_ROLES:
        Assignment(user=user, department=department, role=role).save_as(SYSTEM, action="edit_organization")
    return User.objects.get(pk=user.pk)


def text_in(response):
    content = response.getvalue()
    if content.startswith(b"%PDF"):
        return "".join(text_of(content).split())
    if content.startswith(b"PK"):
        archive = zipfile.ZipFile(BytesIO(content))
        content = b"".join(archive.read(name) for name in archive.namelist())
    text = content.decode(errors="ignore")
    if response.get("Content-Type", "").startswith("image/"):
        return WORDS["audit_file"]  # the only picture that was uploaded
    return text + re.sub("<[^>]*>", "", text)  # a search marks a part of the word


class Reader:
    """Opens each URL once, and notes where each word stood."""

    def __init__(self, user):
        self.user = user
        self.client = Client()
        self.opened = set()
        self.seen = {}
        if user:
            self.client.force_login(user)

    def open(self, url):
        """Return the page's links."""
        if url in self.opened:
            return []
        self.opened.add(url)
        response = self.client.get(url)
        assert response.status_code < 500, url
        text = text_in(response)
        for name, word in WORDS.items():
            if word in text:
                self.seen.setdefault(name, []).append(url)
        links = [*re.findall(r'href="([/?][^"#]*)', text), response.get("Location", "")]
        return [urlsplit(url).path + link if link.startswith("?") else link for link in links if link]


def starting_urls():
    """Return each page that names no row, and each search for what all the words begin with."""
    routes = get_resolver().reverse_dict
    names = [name for name in routes if isinstance(name, str) and not routes.getlist(name)[0][0][0][1]]
    searches = ["search", "precedent_list", "followup_list", "public_search", "change_list"]
    return [*map(reverse, sorted(names)), *(f"{reverse(name)}?q={PREFIX}" for name in searches)]


def route_of(url):
    """Return nothing for a URL that is not worth a request."""
    parts = urlsplit(url)
    try:
        name = resolve(parts.path).view_name
    except Resolver404:
        return None
    if SKIPPED.search(name + parts.path) or parts.query not in ("", "export=csv-utf8", f"q={PREFIX}"):
        return None
    return name, parts.query


def crawl(guide, urls):
    """Return the URLs that the links lead to, a few of each route."""
    found = {}
    counts = Counter()
    waiting = list(urls)
    while waiting:
        url = waiting.pop(0)
        route = route_of(url)
        if url in found or route is None or counts[route] >= PER_ROUTE:
            continue
        found[url] = route
        counts[route] += 1
        waiting += guide.open(url)
    return found


def faults_of(reader, column, places):
    """Yield each difference from the table. `places` has, by word, the URLs on which it can stand."""
    marks = {row[0]: row[1 + COLUMNS.index(column)] for row in ROWS}
    for page in PERSONAL_PAGES:
        reader.open(reverse(page))
    for name, mark in marks.items():
        for url in places.get(name, []):
            if mark == "-" or name not in reader.seen:
                reader.open(url)
    for name, mark in marks.items():
        if mark == "o" and name not in reader.seen:
            yield f"cannot read {name}"
        if mark == "-" and name in reader.seen:
            yield f"reads {name} at {reader.seen[name]}"
        if mark == "-" and queries.find(WORDS[name], actor=reader.user).total:
            yield f"finds {name}"


def test_each_closed_text_is_read_by_those_whom_the_table_names_and_by_nobody_else(monkeypatch):
    monkeypatch.setattr(logging.getLogger("django.request"), "disabled", True)
    seed_layouts(SYSTEM)
    own, asked, other, office = map(records.section, ["収納課", "住宅課", "別の課", "情報公開課"])
    people = {name: person(Role(name), other) for name in COLUMNS if name in Role.values and name != "office"}
    people |= {"office": person(Role.OFFICE, office), "office_head": person(Role.HEAD, office)}
    people |= {"own": person(Role.CLERK, own), "asked": person(Role.CLERK, asked), "resident": None}
    unlinked = plant_in_councils(own, asked)
    plant_in_audits(own, asked, people["auditor"])
    plant_elsewhere(own)
    end_transaction()
    readers = {name: Reader(people[name]) for name in COLUMNS}

    guide = Reader(with_every_role(office))
    crawled = crawl(guide, [*unlinked, *starting_urls()])
    files = {"print_minutes", "export_minutes", "print_council_letter", "print_audit", "download_file"}
    assert files <= {name for name, _ in crawled.values()}
    wrong = [
        f"{column} {fault}" for column, reader in readers.items() for fault in faults_of(reader, column, guide.seen)
    ]
    assert not wrong, "\n".join(wrong)
    assert not Notice.objects.filter(user=people["own"], text__contains="指摘事項").exists()
    for column, count in {"own": 1, "secretariat": 1, "clerk": 0}.items():
        word = WORDS["closed_speech"]
        assert queries.find(word, actor=people[column]).total == count
        precedents = readers[column].client.get(reverse("precedent_list"), {"q": word})
        assert precedents.text.count("#item-") == count


def test_no_closed_text_leaves_by_mail_or_in_a_calendar_file_or_stays_readable_after_a_move(mailoutbox):
    seed_layouts(SYSTEM)
    own, asked, other, office = map(records.section, ["収納課", "住宅課", "別の課", "情報公開課"])
    posts = [(Role.CLERK, own), (Role.CLERK, asked), (Role.SECRETARIAT, office), (Role.OFFICE, office)]
    clerk, mover, secretary, officer, auditor = (person(*post) for post in [*posts, (Role.AUDITOR, other)])
    for user in (clerk, mover, secretary, officer, auditor):
        user.email = f"user{user.pk}@example.jp"
        user.save_as(SYSTEM, action="edit_organization")
    plant_in_councils(own, asked)
    plant_in_audits(own, asked, auditor)
    plant_elsewhere(own)
    followup = FollowUp.objects.get()
    request_answer(followup, secretary)
    proposal = records.accepted(department=own, partner_name="見本丁株式会社")
    proposal.store_as(SYSTEM, action="edit_proposal", title=WORDS["closed_title"])
    close(consulted(sitting(members=0, term=followup.meeting.term), proposal))
    tell_department(proposal, f"の受理が取り消されました。理由：{WORDS['draft_record']}", actor=officer)
    end_transaction()
    reminders.send_all(timezone.localdate())
    for notice in Notice.objects.all():
        send_notice.call(SimpleNamespace(task_result=SimpleNamespace(id=notice.pk)), notice.pk)

    mails = [f"{mail.subject}\n{mail.body}" for mail in mailoutbox]
    files = [calendar_file_of(user) for user in (clerk, mover, secretary, officer, auditor)]
    assert not [text for text in [*mails, *files] if PREFIX in text]
    assert any(f"要対応事項「{followup.meeting}」の期限は" in text for text in mails)
    assert any("案件「非公開の議題」について、お知らせがあります。" in text for text in mails)
    assert f"【要対応事項】{followup.meeting}" in files[1]

    def notices_of(user):
        return Reader(User.objects.get(pk=user.pk)).client.get(reverse("notice_list")).text

    Assignment(user=mover, department=other, role=Role.CLERK).save_as(SYSTEM, action="edit_organization")
    assert WORDS["closed_request"] in notices_of(mover)
    mover.assignments.get(department=asked).store_as(SYSTEM, action="edit_organization", is_cancelled=True)
    tell(mover, "異動後のお知らせの全文")
    page = notices_of(mover)
    assert PREFIX not in page
    assert "審議会の要対応事項に、" in page
    assert "異動後のお知らせの全文" in page
    assert WORDS["draft_record"] in notices_of(clerk)
    clerk.assignments.get().store_as(SYSTEM, action="edit_organization", role=Role.ADMIN)
    assert PREFIX not in notices_of(clerk)
