"""正誤表: published, added to and withdrawn, while the issued report stays as it is."""

from copy import deepcopy
from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.management import call_command
from django.urls import reverse

from councils.models import MeetingPaper
from councils.papers.services import add_paper
from nerima_core.files.services import content_of
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_privacy.reports import errata
from nerima_privacy.reports.agenda_matters import Report
from nerima_privacy.reports.corrections import corrections, places
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.errata import publish_errata, withdraw_errata
from tests.client import Client
from tests.councils.factories import meeting_of
from tests.councils.sittings import sitting, told
from tests.councils.test_paper_pages import sheet_of
from tests.ending import end_transaction
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.printing.papers import fold, pages_of
from tests.public.factories import public_policy
from tests.public.test_annual_reports import JSON, LIST, PAGE, PDF, PICTURES, issued_report
from tests.registry.factories import registered_activity
from tests.reports.factories import TODAY
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
PUBLISH, WITHDRAW, PRINT, WORD = (
    reverse(name, args=[2024])
    for name in ("publish_errata", "withdraw_errata", "print_annual_report", "export_annual_report")
)
TYPED = Difference("前文", "見本の誤り", "見本の訂正")


def report_with_one_business_too_few():
    report = issued_report()
    public_policy(publishes_reports=True)
    registered_activity(on=date(2024, 6, 1), name="あとから登録した業務")
    return report


_rows, report = shared(report_with_one_business_too_few)


@pytest.fixture
def office(client):
    client.force_login(person(Role.OFFICE))
    return client


def word_text(response):
    return ZipFile(BytesIO(response.content)).read("word/document.xml").decode()


def test_errata_reach_the_page_the_pdf_and_the_word_file_and_leave_again(report, office, tmp_path):
    def outputs():
        return [Client().get(url).content for url in (PAGE, PDF, PICTURES, JSON, LIST)], word_text(office.get(WORD))

    before, kept = outputs(), office.get(PRINT).content
    assert PUBLISH in office.get(report.get_absolute_url()).text
    ((key, _),) = office.get(PUBLISH).context["form"].fields["chosen"].choices
    sent = {"chosen": key, "place": "前文", "wrong": "見本の誤り", "right": "見本の訂正", "note": "登録漏れのため"}
    assert office.post(PUBLISH, sent).status_code == 303

    page, pdf, word = Client().get(PAGE).text, Client().get(PDF).content, word_text(office.get(WORD))
    for text in (page, fold(pages_of(pdf)[-1]), word):
        assert all(words in text for words in ("正誤表", "2件", "見本の訂正", "登録漏れのため"))
    assert "登録数は1件である" in page
    assert (pages_of(pdf)[:-1], office.get(PRINT).content) == (pages_of(kept), pdf)
    assert [reader.get(url, {"as_issued": 1}).content for reader, url in ((office, PRINT), (Client(), PDF))] == [
        kept
    ] * 2
    for flags, expected in (([], pdf), (["--as-issued"], kept)):
        call_command("annual_report", "2024", "--format=pdf", f"--out={tmp_path / 'a.pdf'}", *flags)
        assert (tmp_path / "a.pdf").read_bytes() == expected
    assert [one["right"] for one in Client().get(JSON).json()["errata"]] == ["2件", "見本の訂正"]
    assert all("訂正" in Client().get(url).text for url in (PICTURES, LIST))
    assert AnnualReport.objects.get().printed == report.printed

    assert WITHDRAW in office.get(report.get_absolute_url()).text
    rows = [row.pk for row in errata.in_effect(report)]
    assert office.post(WITHDRAW, {"rows": rows, "reason": "誤りではなかった"}).status_code == 303
    assert outputs() == before
    assert report.errata.first().history.latest("history_id").history_change_reason == "誤りではなかった"


def test_a_figure_that_changes_again_is_marked_and_its_new_line_replaces_the_old_until_withdrawn(report, office):
    first = publish_errata(2024, chosen=(seen := corrections(report)), on=TODAY, actor=SYSTEM)
    assert "現在の記録と異なります" not in office.get(report.get_absolute_url()).text
    registered_activity(on=date(2024, 7, 1), name="さらに登録した業務")
    assert "現在の記録と異なります" in office.get(report.get_absolute_url()).text
    with refused(DomainError, "記録が変わりました"):
        publish_errata(2024, chosen=seen, on=TODAY, actor=SYSTEM)
    second = publish_errata(2024, chosen=corrections(report), on=TODAY, actor=SYSTEM)
    assert [row.right for row in errata.in_effect(report)] == ["3件"]
    withdraw_errata(2024, rows=second, reason="誤って掲載した", on=TODAY, actor=SYSTEM)
    assert errata.in_effect(report) == first


def test_a_line_that_the_records_no_longer_bear_out_is_a_task_of_the_office(report, django_assert_max_num_queries):
    def tasks(user):
        return [task.url for group in groups(user, only="errata") for task in group.rows]

    user, auditor = person(Role.OFFICE), person(Role.AUDITOR)
    publish_errata(2024, chosen=corrections(report), typed=[TYPED], on=TODAY, actor=SYSTEM)
    assert tasks(user) == []
    registered_activity(on=date(2024, 7, 1), name="さらに登録した業務")
    end_transaction()
    assert (tasks(user), tasks(auditor)) == ([report.get_absolute_url()], [])
    with django_assert_max_num_queries(3):  # the year is not counted again
        tasks(user)
    publish_errata(2024, chosen=corrections(report), on=TODAY, actor=SYSTEM)
    assert tasks(user) == []


def test_what_cannot_be_published_or_withdrawn_is_refused_with_its_cause(report, office):
    rows, auditor = publish_errata(2024, typed=[TYPED], on=TODAY, actor=SYSTEM), person(Role.AUDITOR)
    cases = [
        (2024, [], "入力してください"),
        (2024, [TYPED], "既に"),
        (2024, [Difference("前文", "同じ", "同じ")], "誤と正が同じ"),
        (2023, [TYPED], "発行前"),
    ]
    for year, typed, words in cases:
        with refused(DomainError, words):
            publish_errata(year, typed=typed, on=TODAY, actor=SYSTEM)
    with refused(rules.NotPermitted):
        publish_errata(2024, typed=[TYPED], on=TODAY, actor=auditor)
    with refused(ReasonRequired):
        withdraw_errata(2024, rows=rows, reason="", on=TODAY, actor=SYSTEM)
    assert set(office.post(PUBLISH, {"wrong": "誤りだけ"}).context["form"].errors) == {"place", "right"}
    assert set(office.post(PUBLISH, {"chosen": "stale"}).context["form"].errors) == {"chosen"}


def test_a_coming_meeting_gets_the_errata_and_a_past_one_keeps_what_it_heard(report):
    matter = Report(report)
    issued = matter.pdf(TODAY)
    past = sitting(members=0)
    coming = meeting_of(past.term, held_on=TODAY)
    for meeting, content in ((past, issued), (coming, issued), (coming, sheet_of("事務局の抜粋"))):
        add_paper(told(meeting), title="報告", content=content, file_name=matter.file_name, actor=SYSTEM)

    def corrected():
        return ["見本の訂正" in pages_of(content_of(paper.file))[-1] for paper in MeetingPaper.objects.order_by("pk")]

    officer = person(Role.OFFICE)
    rows = publish_errata(2024, typed=[TYPED], on=TODAY, actor=officer)
    assert corrected() == [False, True, False]
    withdraw_errata(2024, rows=rows, reason="誤り", on=TODAY, actor=officer)
    assert corrected() == [False, False, False]


def test_a_band_whose_label_gains_its_first_day_is_no_difference(report):
    def labelled(label):
        sheet = deepcopy(report.printed["sheet"])
        line = {"label": label, "cells": [(2, "")]}
        sheet["tables"] = [{"heading": "期間", "columns": ["件数"], "parts": [], "total": line}]
        return dict(places(sheet))

    assert labelled("20日かかったもの") == labelled("16日から20日かかったもの") != labelled("15日かかったもの")
