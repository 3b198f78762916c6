"""公表日・修正日・消除日の訂正: a wrongly written day of an entry, put right with a reason."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.file_register.services.entry_days import correct_entry_days
from registry.file_register.services.publishing import correct_file_entry
from tests.file_register.factories import (
    STARTS,
    changed_file,
    entry_of_old,
    file_in,
    policy,
    published,
    registered_file,
)
from tests.records.cast import all_but
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
CHANGED, CORRECTED, REMOVED = date(2024, 4, 1), date(2024, 5, 1), date(2025, 4, 1)
AHEAD = date(2099, 11, 15)


def corrected(department):
    """An entry of 児童 from STARTS that says 児童と教職員 since CORRECTED."""
    version = registered_file(department, scope="児童")
    published(version)
    changed_file(version, CHANGED, scope="児童と教職員")
    return correct_file_entry(version.file, on=CORRECTED, actor=SYSTEM)


def put_right(entry, actor=SYSTEM, reason="日の誤記", **days):
    known = {name: getattr(entry, name) for name in ("published_on", "corrected_on", "removed_on")}
    return correct_entry_days(entry, actor=actor, reason=reason, **known | days)


def said(entry):
    return [(state.since, state.version.scope) for state in entry.states.all()]


def build_ward():
    ward = SmallWard(file_in, "registered", with_layouts=True)
    ward.corrected = corrected(ward.department)
    return ward


_rows, ward = shared(build_ward)


def test_a_removal_written_for_a_day_ahead_is_put_right_or_taken_back(ward):
    entry = entry_of_old(ward.versions["registered"], removed_on=AHEAD)
    assert put_right(entry, ward.people["情報公開課"], removed_on=REMOVED).removed_on == REMOVED
    entry = put_right(entry, removed_on=None)
    assert entry.removed_on is None
    rows = list(entry.history.order_by("history_id"))
    assert [row.removed_on for row in rows] == [AHEAD, REMOVED, None]
    assert (rows[1].action, rows[1].history_change_reason) == ("correct_entry_days", "日の誤記")


def test_the_words_follow_the_day(ward):
    entry = ward.corrected
    assert said(put_right(entry, corrected_on=date(2024, 4, 10))) == [
        (STARTS, "児童"), (date(2024, 4, 10), "児童と教職員"),
    ]  # fmt: skip
    entry = entry_of_old(registered_file(ward.department, scope="はじめ"), on=date(2024, 6, 1))
    changed_file(entry.version, date(2024, 7, 1), scope="つぎ")
    entry = put_right(entry, published_on=date(2024, 7, 2))
    assert (entry.published_on, entry.version.scope, said(entry)) == (
        date(2024, 7, 2), "つぎ", [(date(2024, 7, 2), "つぎ")],
    )  # fmt: skip


def test_days_ahead_or_in_disorder_are_refused_at_their_field(ward):
    entry = ward.corrected
    for days, field in [
        ({"published_on": AHEAD}, "published_on"),
        ({"corrected_on": AHEAD}, "corrected_on"),
        ({"removed_on": AHEAD}, "removed_on"),
        ({"corrected_on": None}, "corrected_on"),
        ({"removed_on": date(2024, 4, 30)}, "removed_on"),
        ({"published_on": date(2024, 5, 2)}, "corrected_on"),
    ]:
        with rolled_back((days, field)):
            with refused(ValidationError) as refusal:
                put_right(entry, **days)
            assert list(refusal.value.message_dict) == [field]


def test_today_is_no_day_ahead(ward):
    today = timezone.localdate()
    assert put_right(ward.corrected, removed_on=today).removed_on == today


def test_a_correction_on_a_day_with_the_same_words_is_none(ward):
    entry = ward.corrected
    with refused(DomainError, "と同じです"):
        put_right(entry, corrected_on=CHANGED - timedelta(days=1))


def test_an_entry_is_not_moved_into_the_time_of_another(ward):
    first = entry_of_old(ward.versions["registered"], removed_on=REMOVED)
    second = published(first.version, on=REMOVED)
    for entry, days in ((first, {"removed_on": None}), (second, {"published_on": REMOVED - timedelta(days=1)})):
        with refused(ValidationError):
            put_right(entry, **days)
    assert put_right(first, removed_on=REMOVED - timedelta(days=1)).removed_on < second.published_on


def test_the_guard_of_a_publication_holds_for_its_corrected_day(ward):
    entry = published(registered_file(ward.department, on=date(2020, 4, 1)))
    with refused(DomainError, "その日には掲載できません"):
        put_right(entry, published_on=date(2023, 3, 31))
    with refused(DomainError, "その日に効力のある登録がありません"):
        put_right(entry, published_on=date(2020, 3, 31))
    policy(publishes_small=True, valid_from=CHANGED)
    small = published(ward.versions["registered"], on=CHANGED, register="ordinance")
    with refused(DomainError, "その日に効力のある「1,000人に満たないファイルも公表する」方針がないため"):
        put_right(small, published_on=CHANGED - timedelta(days=1))


def test_needs_a_reason(ward):
    entry = ward.corrected
    with refused(ReasonRequired):
        put_right(entry, reason=" ", removed_on=REMOVED)


def test_is_denied_to_everybody_else(ward):
    for who in all_but("情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            put_right(ward.corrected, ward.people[who], removed_on=REMOVED)


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    entry = ward.corrected
    with trail_breaks():
        put_right(entry, published_on=date(2023, 5, 1), removed_on=REMOVED)


def test_page_puts_the_days_right_and_a_day_ahead_is_marked_on_the_files_page(ward):
    entry = entry_of_old(ward.versions["registered"], removed_on=AHEAD)
    client, view = ward.client("情報公開課"), reverse("view_personalfile", args=[entry.file_id])
    url = reverse("correct_entry_days", args=[entry.file_id, entry.pk])
    page = client.get(view)
    text = page.content.decode()
    assert "公表中" in text
    assert "消除済" not in text
    assert "将来の日付：要訂正" in text
    assert f'href="{url}"' in text
    assert "消除を記録" in [one.step for one in page.context["page"].menu.options]
    form = client.get(url).context["form"]
    assert [form[name].value() for name in form.fields][:2] == ["令和5年4月1日", "令和81年11月15日"]
    sent = {"published_on": "R5.4.1", "removed_on": "R99.11.15", "reason": "誤記"}
    answer = client.post(url, sent)
    assert answer.status_code == 422
    assert "本日より後の日付です" in answer.context["form"].errors["removed_on"][0]
    assert client.post(url, sent | {"removed_on": "R7.4.1"}).status_code == 303
    text = client.get(view).content.decode()
    assert "消除済" in text
    assert "将来の日付" not in text


def test_page_of_an_entry_of_another_file_is_missing(ward):
    entry, other = ward.corrected, ward.versions["registered"].file
    url = reverse("correct_entry_days", args=[other.pk, entry.pk])
    assert ward.client("情報公開課").get(url).status_code == 404


def test_what_everybody_reads_moves_with_the_day(client, ward):
    entry = entry_of_old(registered_file(ward.department, name="相談ファイル"), removed_on=AHEAD)
    url = reverse("public_entry", args=["files", entry.file.token])
    assert client.get(url).context["page"].entry is not None
    put_right(entry, removed_on=REMOVED)
    shown = client.get(url).context["page"]
    assert (shown.entry, shown.over_on) == (None, REMOVED)
