"""The filters of 変更履歴 find what the history tables hold, and an empty result says what was not searched."""

from datetime import date, datetime, time, timedelta
from functools import partial
from itertools import pairwise
from uuid import UUID

import pytest
from django.urls import reverse
from django.utils import timezone
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.forms.changes import ChangeSearchForm
from oversight.audits.models import TrainingKind
from oversight.audits.trail import backlog, indexing, searching
from registry.records.models import Partner
from tests.ending import end_transaction
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
LIST = reverse("change_list")
DAYS = [date(2024, 5, 31) + timedelta(days=number) for number in range(3)]
REASONS = {"改称のため": "改称", "ＣＳＶの取込み": "csv", "誤記のため": "誤記"}  # as written, as searched
NAMES = {"髙橋": "高橋", "ABC": "ａｂｃ", "見本": "見本"}
REGISTERS = {"trainings": partial(TrainingKind, position=1), "partners": partial(Partner, token=UUID(int=1))}
WRITES = st.tuples(
    st.sampled_from(list(REGISTERS)),
    st.integers(0, 3),
    st.sampled_from(DAYS),
    st.sampled_from([time.min, time(8, 59), time.max]),
    st.sampled_from([*NAMES, None]),
    st.sampled_from(list(REASONS)),
)


@pytest.fixture
def people():
    """The second's user name begins with the first's; the third has married and left."""
    found = [
        person(Role.CLERK, DepartmentFactory(name=department), name=name)
        for department, name in (("収納課", "収納 花子"), ("税務課", "税務 太郎"), ("戸籍課", "旧姓 和子"))
    ]
    for user, username in zip(found, ("shuno-tanto", "shuno-tanto2", "koseki"), strict=True):
        user.store_as(SYSTEM, action="edit_organization", reason="試験", username=username)
    left = type(found[2]).objects.get(pk=found[2].pk)
    left.store_as(SYSTEM, action="edit_organization", reason="退職", name="新姓 和子", is_active=False)
    return found


def plain_reading(rows):
    """Each history row with its register, its link's number, and whether it changed the name."""
    for register, row in rows.items():
        for before, one in pairwise([None, *row.history.order_by("history_id")]):
            one.register, one.day = register, timezone.localdate(one.history_date)
            one.sequence = Link.objects.get(table=one._meta.db_table, row=one.pk).sequence
            one.names = [one.name, before.name if before else ""] if not before or before.name != one.name else []
            yield one


def questions(people, rows):
    """Query strings, each with what it means for a history row."""
    for user, spellings, department in zip(
        people,
        (["shuno-tanto", "SHUNO-TANTO", "収納花子"], ["shuno-tanto2", "太郎"], ["koseki", "旧姓　和子", "新姓"]),
        ("区民部　収納課", "税務", "戸籍課"),
        strict=True,
    ):
        for asked in (*({"who": one} for one in spellings), {"actor": user.pk}, {"department": department}):
            yield asked, lambda one, user=user: one.history_user_id == user.pk
    yield {"who": "システム"}, lambda one: one.history_user_id is None
    for day in DAYS:
        yield {"since": day.isoformat()}, lambda one, day=day: one.day >= day
        yield {"until": day.isoformat()}, lambda one, day=day: one.day <= day
    for reason, typed in REASONS.items():
        yield {"reason": typed}, lambda one, reason=reason: one.history_change_reason == reason
    for name, typed in NAMES.items():
        yield {"q": typed}, lambda one, name=name: name in (*one.names, rows[one.register].name)
    for register, row in rows.items():
        for asked in ({"register": register}, {"register": row._meta.label_lower, "record": row.pk}):
            yield asked, lambda one, register=register: one.register == register
        label = str(row._meta.get_field("name").verbose_name)
        yield {"field": label, "register": register}, lambda one, key=register: one.register == key and one.names


@pytest.mark.both_engines
@settings(max_examples=6, phases=[Phase.generate], deadline=None, suppress_health_check=list(HealthCheck))
@given(writes=st.lists(WRITES, min_size=4, max_size=12), data=st.data())
def test_each_filter_finds_what_a_plain_reading_of_the_history_finds(people, writes, data):
    end_transaction()
    indexing.complete()
    with rolled_back("one example"):
        start, rows = Link.objects.latest("sequence").sequence, {}
        for register, who, day, hour, name, reason in writes:
            row = rows.setdefault(register, REGISTERS[register](name="見本"))
            row.name, row._history_date = name or row.name, timezone.make_aware(datetime.combine(day, hour))
            row.save_as([*people, SYSTEM][who], action="edit_reference", reason=reason)
        end_transaction()
        indexing.complete()
        history, singles = list(plain_reading(rows)), list(questions(people, rows))
        pairs = data.draw(st.lists(st.tuples(st.sampled_from(singles), st.sampled_from(singles)), max_size=10))
        for (one, holds), (other, also) in [*((single, ({}, bool)) for single in singles), *pairs]:
            asked = one | other
            if one.keys() & other.keys() or asked.get("since", "") > asked.get("until", "9"):
                continue
            form = ChangeSearchForm(asked)
            assert form.is_valid(), asked
            found = searching.found(form.cleaned_data).filter(sequence__gt=start)
            assert {row.sequence for row in found} == {row.sequence for row in history if holds(row) and also(row)}, (
                asked
            )


def test_a_user_name_finds_her_changes_and_a_name_of_nobody_says_so(people):
    auditor = signed_in(Role.AUDITOR)
    for number in range(5):
        TrainingKind(name=f"研修{number}", position=number).save_as(people[0], action="edit_reference", reason="試験")
    end_transaction()
    page = auditor.get(LIST, {"who": "shuno-tanto"})
    assert (len(page.context["rows"]), "収納 花子（shuno-tanto）の操作ごとの件数" in page.text) == (5, True)
    assert '<option value="koseki">新姓 和子（無効）</option>' in page.text
    nobody = auditor.get(LIST, {"who": "shuno-tant0"})
    assert (nobody.status_code, "該当する利用者はいません" in nobody.text) == (422, True)
    assert "検索していません" in nobody.context["list"]["empty"]["title"]
    linked = auditor.get(LIST, {"actor": people[0].pk}).text  # a name typed next must not meet a hidden condition
    assert ('name="who" value="shuno-tanto"' in linked, 'name="actor"' in linked) == (True, False)


def test_an_empty_result_and_its_file_say_what_was_not_searched(people, monkeypatch):
    auditor = signed_in(Role.AUDITOR)
    end_transaction()
    monkeypatch.setattr(indexing, "AT_ONCE", 1)
    monkeypatch.setattr(backlog, "ON_A_PAGE", 1)
    indexing.catch_up()
    asked = {"q": "どこにもない語", "until": "2020-01-01"}
    why = auditor.get(LIST, asked).context["list"]["empty"]["why"]
    assert [words for words in ("暗号化", "より前の変更", "新しい変更", "閲覧") if words not in why] == []
    assert "検索していません" in auditor.get(LIST, asked | {"format": "json"}).json()["conditions"][-1]["text"]


def test_a_keyword_finds_a_name_without_its_blank_and_a_day_in_any_spelling(people):
    row = TrainingKind(name="収納 花子の研修（令和5年1月1日）", position=1)
    row.save_as(people[0], action="edit_reference", reason="試験")
    end_transaction()
    indexing.complete()
    expected = {"収納花子": 1, "2023-01-01": 1, "Ｒ５.１.１ 花子": 1, "2023-01-02": 0, "0001-01-01": 0}
    assert {q: searching.found({"q": q, "register": "trainings"}).count() for q in expected} == expected


def test_an_empty_result_names_the_days_before_the_trail_and_the_encrypted_reasons(people):
    auditor, url, words = signed_in(Role.AUDITOR), reverse("unusual_changes"), "より前の変更は"
    end_transaction()
    indexing.complete()
    assert words in auditor.get(url, {"since": "2020-01-01", "until": "2020-12-31"}).text
    assert words not in auditor.get(url, {"since": timezone.localdate()}).text
    why = auditor.get(LIST, {"f.理由.has": "どこにもない語"}).context["list"]["empty"]["why"]
    assert "暗号化された理由" in why
