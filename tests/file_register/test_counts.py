"""本人の数: written down with its day, corrected with a reason, never lost."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.file_register.models import FileCount
from registry.file_register.services.counting import correct_file_count, count_personal_file
from tests.file_register.factories import file_in, registered_file
from tests.records.cast import all_but
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
ON = date(2026, 3, 31)
_rows, ward = shared(lambda: SmallWard(file_in, "registered", with_layouts=True))


def count(file, actor=SYSTEM, text="1,234人", on=ON, **more):
    return count_personal_file(file, counted_on=on, text=text, actor=actor, **more)


@pytest.fixture
def file(ward):
    """A registered file without a count."""
    return ward.versions["registered"].file


def test_keeps_the_text_as_typed_and_its_bounds(file, ward):
    row = count(file, ward.people["担当"], text="約１，２００人", note="住民記録による")
    assert (row.text, row.lowest, row.highest, row.note) == ("約１，２００人", 1150, 1250, "住民記録による")
    assert row.history.get().action == "count_personal_file"


def test_the_newest_count_by_a_day_is_that_days(file):
    rows = [count(file, text=text, on=date(year, 3, 31)) for year, text in ((2024, "900"), (2026, "1,100"))]
    assert list(FileCount.objects.as_of(date(2026, 3, 30))) == rows[:1]
    assert list(FileCount.objects.as_of(date(2026, 3, 31))) == rows[::-1]


def test_clicked_twice_is_written_once_but_another_figure_of_the_day_is_refused(file):
    assert count(file) == count(file)
    with refused(ValidationError) as caught:
        count(file, text="999人")
    assert "この日の人数は、既に入力されています。" in str(caught.value)


def test_an_unreadable_text_is_refused(file):
    with refused(ValidationError):
        count(file, text="多数")


def test_is_corrected_with_a_reason_and_the_trail_keeps_the_first(file, ward):
    row = correct_file_count(count(file), counted_on=ON, text="999人", reason="数えまちがい", actor=ward.people["担当"])
    assert (row.text, row.lowest) == ("999人", 999)
    assert [entry.text for entry in row.history.order_by("history_id")] == ["1,234人", "999人"]


def test_is_not_corrected_without_a_reason(file):
    row = count(file)
    with refused(ReasonRequired):
        correct_file_count(row, counted_on=ON, text="999人", reason="", actor=SYSTEM)


def test_a_wrong_day_is_corrected_but_not_to_one_that_has_a_figure_or_lies_ahead(file):
    count(file, on=date(2025, 3, 31))
    row = count(file)
    for day in (date(2025, 3, 31), timezone.localdate() + timedelta(days=1)):
        with refused(ValidationError):
            correct_file_count(row, counted_on=day, text="999人", reason="誤記", actor=SYSTEM)
    row = correct_file_count(row, counted_on=date(2026, 3, 30), text=row.text, reason="誤記", actor=SYSTEM)
    assert [entry.counted_on.day for entry in row.history.order_by("history_id")] == [31, 30]


def test_nobody_has_counted_tomorrow(file):
    with refused(ValidationError) as caught:
        count(file, on=timezone.localdate() + timedelta(days=1))
    assert "counted_on" in caught.value.message_dict
    assert count(file, on=timezone.localdate()).pk


def test_a_count_of_a_day_ahead_that_stands_is_shown_to_be_corrected(file, ward):
    ahead = FileCount(file=file, counted_on=date(2099, 3, 31), text="9,999人", lowest=9999, highest=9999)
    ahead.save_as(SYSTEM, action="count_personal_file")
    answer = ward.client("担当").get(reverse("view_personalfile", args=[file.pk]))
    text = answer.content.decode()
    assert "将来の日付：要訂正" in text
    assert reverse("correct_file_count", args=[file.pk, ahead.pk]) in text
    assert answer.context["page"].decision.outcome == "undecided"


def test_is_denied_to_everybody_else(file, ward):
    row = count(file)
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who):
            actor = ward.people[who]
            with refused(NotPermitted):
                count(file, actor, on=date(2025, 3, 31))
            with refused(NotPermitted):
                correct_file_count(row, counted_on=ON, text="1", reason="訂正", actor=actor)


def test_changes_nothing_when_the_history_cannot_be_written(file):
    with trail_breaks():
        count(file)


@pytest.mark.both_engines
def test_the_database_refuses_bounds_in_disorder_and_two_counts_of_a_day(file):
    count(file)
    for values in [{"lowest": 5, "highest": 4}, {"counted_on": ON}]:
        with rolled_back(values):
            row = FileCount(
                **{"file": file, "counted_on": date(2025, 3, 31), "text": "1", "lowest": 1, "highest": 1} | values
            )
            with pytest.raises(IntegrityError), transaction.atomic():
                row.save_as(SYSTEM, action="count_personal_file")


def test_pages_write_and_correct_it(file, ward):
    client = ward.client("担当")
    sent = {"text": "1,020人", "counted_on": "R8.3.31", "note": ""}
    assert client.post(reverse("count_personal_file", args=[file.pk]), sent).status_code == 303
    row = file.counts.get()
    url = reverse("correct_file_count", args=[file.pk, row.pk])
    page = client.get(url).content.decode()
    assert "令和8年3月31日の人数（1,020人）" in page
    sent = {"text": "999人", "counted_on": "R8.3.30", "reason": "数えまちがい"}
    assert client.post(url, sent).status_code == 303
    row.refresh_from_db()
    assert (row.highest, row.counted_on) == (999, date(2026, 3, 30))
    assert "999人" in client.get(reverse("view_personalfile", args=[file.pk])).content.decode()


def test_page_keeps_wrong_input_and_says_what_is_wrong(file, ward):
    client = ward.client("担当")
    for typed, field, message in [
        ({"text": "たくさん"}, "text", "「たくさん」は人数として読めません。"),
        ({"text": ""}, "text", "本人の数を入力してください。"),
        ({"counted_on": "令和8年3月"}, "counted_on", "年月日まで入力してください"),
        ({"counted_on": "令和99年3月31日"}, "counted_on", "本日より後の日付です。"),
    ]:
        with rolled_back((typed, field)):
            sent = {"text": "1人", "counted_on": "R8.3.31"} | typed
            url = reverse("count_personal_file", args=[file.pk])
            answer = client.post(url, sent)
            assert answer.status_code == 422
            assert message in answer.context["form"].errors[field][0]


def test_page_of_a_count_of_another_file_is_missing(file, ward):
    row = count(registered_file(ward.department).file)
    url = reverse("correct_file_count", args=[file.pk, row.pk])
    assert ward.client("担当").get(url).status_code == 404
