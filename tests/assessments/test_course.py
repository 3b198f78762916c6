"""評価の手順: each step after those before it, each day explained, and what contradicts is refused by name."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from oversight.assessments.models import Assessment, AssessmentStatus, Occasion
from oversight.assessments.reading import reviewed_in
from oversight.assessments.services.assessing import drop_assessment, publish_assessment
from oversight.assessments.services.past import correct_assessment, take_over_assessment
from oversight.assessments.services.rows import NotRunning
from oversight.assessments.services.works import end_assessed_work, remove_assessed_work
from tests.assessments.factories import (
    TODAY,
    assessed,
    heard,
    policy,
    published,
    reviewed,
    started,
    submitted,
    with_sheet,
    work,
)

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
LATER = TODAY + timedelta(days=60)


def test_an_assessment_of_all_items_from_the_judgement_to_the_publication():
    row = started(work(persons=300_000))
    assert (row.level, row.kind_words) == (AssessmentLevel.ALL, "全項目評価")
    assert "規則第7条" in row.judgement
    with pytest.raises(DomainError, match="公示と住民等の意見聴取"):
        reviewed(row, TODAY)
    row = heard(row)
    with pytest.raises(DomainError, match="公示と住民等の意見聴取"):  # it still runs
        reviewed(row, TODAY + timedelta(days=10))
    row = reviewed(row, LATER)
    with pytest.raises(DomainError, match="全項目評価書の添付"):
        submitted(row, LATER)
    row = submitted(with_sheet(row), LATER)
    row = published(row, LATER)
    assert row.status == AssessmentStatus.DONE
    (line,) = reviewed_in(2024)
    assert (line.kind, line.departments) == ("全項目評価", ["保健予防課", "住民接種担当課"])


@pytest.mark.both_engines
def test_nothing_is_published_before_it_was_submitted():
    row = with_sheet(started(work(persons=1_000)))
    with pytest.raises(DomainError, match="個人情報保護委員会への提出"):
        published(row, TODAY)
    row.published_on = TODAY
    with pytest.raises(ValidationError, match="先に提出した日"):
        row.full_clean()
    with pytest.raises(IntegrityError), transaction.atomic():
        row.save_as(SYSTEM, action="publish_assessment")
    row = submitted(Assessment.objects.get(), TODAY)
    with pytest.raises(ValidationError, match="公表した日（令和6年6月2日）が、委員会へ提出した日"):
        publish_assessment(row, published_on=TODAY - timedelta(days=1), lock=row.lock, on=TODAY, actor=SYSTEM)


@pytest.mark.both_engines
def test_the_database_keeps_the_days_in_order_whatever_lies_between_them():
    row = assessed(work(), judged_on=date(2023, 5, 1))
    row.judged_on = date(2024, 2, 1)
    with pytest.raises(IntegrityError), transaction.atomic():
        row.save_as(SYSTEM, action="correct_assessment", reason="誤記")


def test_a_hearing_takes_thirty_days_or_a_reason():
    row = started(work(persons=300_000))
    with pytest.raises(ValidationError, match="意見聴取は30日以上です（入力は29日）"):
        heard(row, days=29)
    assert heard(row, days=29, short_hearing_reason="災害への対応のため").heard_until == date(2024, 7, 1)


def test_a_ward_may_ask_for_a_longer_hearing():
    policy(hearing_days=45)
    with pytest.raises(ValidationError, match="意見聴取は45日以上です"):
        heard(started(work(persons=300_000)), days=44)


def test_priority_items_are_reviewed_where_the_ward_says_so():
    row = with_sheet(started(work(persons=100_000)))
    policy(reviews_priority=True)
    with pytest.raises(DomainError, match="第三者点検"):
        submitted(row, TODAY)
    assert submitted(reviewed(row, TODAY), TODAY).submitted_on == TODAY


def test_a_judgement_needs_the_figures_and_binds():
    with pytest.raises(DomainError, match="対象人数と取扱者数"):
        started(work())
    row = work(persons=100_000)
    with pytest.raises(ValidationError, match="しきい値判断の結果は、基礎項目評価および重点項目評価です"):
        started(row, level=AssessmentLevel.BASIC)
    assert started(row, level=AssessmentLevel.ALL).level == AssessmentLevel.ALL
    with pytest.raises(ValidationError, match="実施中の評価があります"):
        started(row)


def test_what_is_not_owed_may_be_done_freely():
    row = work(persons=999)
    with pytest.raises(ValidationError, match="義務づけられていません"):
        started(row)
    assert started(row, level=AssessmentLevel.BASIC).level == AssessmentLevel.BASIC


def test_the_occasion_fits_what_was_done_before():
    row = work(persons=1_000)
    with pytest.raises(ValidationError, match="これまでの評価が記録されていません"):
        started(row, occasion=Occasion.RENEWAL)
    assessed(row)
    for judged_on in (TODAY, date(2024, 1, 9)):  # also when it is said to have been judged before
        with pytest.raises(ValidationError, match="既に評価されています"):
            started(row, judged_on=judged_on)
    with pytest.raises(ValidationError, match="変更の開始日"):
        started(row, occasion=Occasion.CHANGE)
    again = started(row, occasion=Occasion.CHANGE, change_on=date(2024, 10, 1))
    assert again.kind_words == "基礎項目再評価"


def test_what_was_published_after_the_change_is_named_but_for_a_disaster():
    row = work(persons=1_000)
    assessed(row)
    again = started(row, occasion=Occasion.CHANGE, change_on=TODAY)
    done = published(submitted(with_sheet(again), TODAY), TODAY)
    assert done.is_late
    done.is_emergency = True
    assert not done.is_late


def test_a_correction_goes_out_without_hearing_or_review():
    row = work(persons=300_000)
    assessed(row, AssessmentLevel.ALL)
    correction = with_sheet(started(row, occasion=Occasion.CORRECTION))
    assert published(submitted(correction, TODAY), TODAY).status == AssessmentStatus.DONE


def test_a_day_to_come_is_named():
    with pytest.raises(ValidationError, match="しきい値判断の日（令和6年6月4日）は、本日（令和6年6月3日）より後です"):
        started(work(persons=1_000), judged_on=TODAY + timedelta(days=1))


def test_a_past_assessment_says_what_its_papers_say_and_no_more():
    row = work()
    blank = {"occasion": Occasion.AGAIN, "level": AssessmentLevel.ALL, "on": TODAY, "actor": SYSTEM}
    with pytest.raises(ValidationError, match="判明している日付"):
        take_over_assessment(row, values={}, **blank)
    first = assessed(row, AssessmentLevel.ALL, published_on=None, reviewed_on=date(2021, 11, 17), review_body="委員会")
    again = assessed(row, AssessmentLevel.ALL, published_on=None, reviewed_on=date(2021, 11, 17), review_body="委員会")
    assert (first, first.status, first.submitted_on) == (again, AssessmentStatus.DONE, None)


def test_a_record_is_put_right_with_a_reason_and_never_unseen():
    row = assessed(work())
    given = {"values": {"published_on": date(2024, 1, 11)}, "on": TODAY, "actor": SYSTEM}
    with pytest.raises(ReasonRequired):
        correct_assessment(row, reason="", lock=row.lock, **given)
    correct_assessment(row, reason="公表日の誤記", lock=row.lock, **given)
    with pytest.raises(StaleEdit):
        correct_assessment(row, reason="公表日の誤記", lock=row.lock, **given)


def test_a_dropped_assessment_is_over_and_a_published_one_is_not_dropped():
    row = work(persons=1_000)
    dropped = drop_assessment(started(row), reason="事務の見直しのため", actor=SYSTEM)
    with pytest.raises(NotRunning):
        submitted(dropped, TODAY)
    done = published(submitted(with_sheet(started(row)), TODAY), TODAY)
    with pytest.raises(NotRunning):
        drop_assessment(done, reason="誤り", actor=SYSTEM)


def test_a_work_ends_after_its_assessment_and_is_then_assessed_no_more():
    row = work(persons=1_000)
    running = started(row)
    end = {"ended_on": TODAY, "end_notified_on": None, "unpublished_on": None}
    with pytest.raises(DomainError, match="実施中の評価があります"):
        end_assessed_work(row, values=end, lock=0, on=TODAY, actor=SYSTEM)
    with pytest.raises(DomainError, match="この事務には評価の記録があるため"):
        remove_assessed_work(row, reason="誤って登録", actor=SYSTEM)
    drop_assessment(running, reason="事務をやめるため", actor=SYSTEM)
    with pytest.raises(ValidationError, match="事務の終了後3年間は公表します"):
        end_assessed_work(row, values=end | {"unpublished_on": TODAY}, lock=0, on=TODAY, actor=SYSTEM)
    end_assessed_work(row, values=end, lock=0, on=TODAY, actor=SYSTEM)
    with pytest.raises(DomainError, match="この事務は終了しているため"):
        started(row)
