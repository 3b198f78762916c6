"""訂正と取消し of a business and of a file: what they share, tried on both."""

from dataclasses import dataclass
from datetime import date
from typing import Any

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.reports.holdings import holdings
from registry.activities import corrections, services
from registry.activities.corrections import ACTIVITIES
from registry.file_register.services import corrections as file_corrections
from registry.file_register.services import steps as file_steps
from registry.file_register.services.corrections import FILES
from registry.filing.procedure import corrections as procedure
from registry.filing.procedure import transitions
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.filing.procedure.withdrawals import undo_withdrawal
from tests.file_register import factories as file_factories
from tests.registry import factories
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
FIRST, CHANGED, ENDED = date(2023, 4, 1), date(2024, 4, 1), date(2025, 4, 1)
WHY = {"reason": "入力の誤りのため", "actor": SYSTEM}
SHARED = {
    "submit": transitions.submit,
    "withdraw": transitions.withdraw,
    "correct_day": procedure.correct_day,
    "correct_abolition": procedure.correct_abolition,
    "undo_abolition": procedure.undo_abolition,
    "undo_registration": procedure.undo_registration,
    "undo_withdrawal": undo_withdrawal,
}


@dataclass
class Kind:
    register: Any
    services: Any
    steps: Any
    word: str
    factories: Any

    def __call__(self, action, version, **arguments):
        service = SHARED.get(action) or getattr(self.services, getattr(self.register, action))
        return service(version, **WHY | arguments)

    def step(self, verb, version, **arguments):
        service = SHARED.get(verb) or getattr(self.steps, f"{verb}_{self.word}")
        return service(version, actor=SYSTEM, **arguments)

    def changed(self, version, on=CHANGED, **values):
        return self.step("register", self.step("submit", self.factories.change_of(version, **values)), on=on)

    def abolished(self, version, on=ENDED):
        return self.step("abolish", version, on=on, reason="事業の終了")

    def periods(self, version):
        rows = self.register.versions(version).exclude(valid_from=None).order_by("valid_from")
        return [(row.valid_from, row.valid_to) for row in rows]

    def page(self, version):
        return reverse(self.register.page, args=[getattr(version, f"{self.register.identity}_id")])


KINDS = {
    "activity": Kind(ACTIVITIES, corrections, services, "activity", factories),
    "file": Kind(FILES, file_corrections, file_steps, "personal_file", file_factories),
}


def build():
    ward = SmallWard(with_layouts=True)
    ward.versions = {
        "activity": factories.registered_activity(ward.department, FIRST, number_as_printed="9004-06"),
        "file": file_factories.registered_file(ward.department, FIRST),
    }
    return ward


_rows, ward = shared(build)


@pytest.fixture(params=KINDS)
def kind(request):
    return KINDS[request.param]


@pytest.fixture
def first(kind, ward):
    return ward.versions[kind.register.identity]


def counts():
    return [holdings(year, date(year + 1, 3, 31)) for year in (2023, 2024, 2025)]


@pytest.mark.postgresql_sweep
def test_an_undone_abolition_leaves_periods_and_counts_as_before_and_both_steps_in_the_trail(kind, first, ward):
    before = counts()
    version = kind("undo_abolition", kind.abolished(first))
    assert (kind.periods(first), counts(), kind.register.abolition(version)) == ([(FIRST, None)], before, (None, ""))
    assert [row.action for row in version.history.all()[:2]] == [kind.register.undo_abolition, f"abolish_{kind.word}"]
    assert ward.people["担当"].notices.filter(text__contains="廃止が取り消されました").count() == 1
    with refused(UndoBlocked, "廃止されていません"):
        kind("undo_abolition", version)
    assert kind.changed(version).valid_from == CHANGED


def test_the_day_and_the_reason_of_an_abolition_are_corrected(kind, first):
    kind.abolished(first)
    for day in (date(2024, 1, 1), date(2030, 1, 1)):
        version = kind("correct_abolition", first, on=day, abolition_reason="統合")
        assert (kind.periods(first), kind.register.abolition(version)) == ([(FIRST, day)], (day, "統合"))
    with refused(DomainError, "登録されている内容と同じです"):
        kind("correct_abolition", first, on=day, abolition_reason="統合")
    with refused(ValidationError, "それより後の日"):
        kind("correct_abolition", first, on=FIRST, abolition_reason="統合")


@pytest.mark.postgresql_sweep
def test_an_undone_change_gives_the_version_before_its_days_back_and_can_be_registered_again(kind, first):
    before = counts()
    change = kind("undo_registration", kind.changed(first, name="新しい名称"))
    assert (change.status, kind.periods(first), counts()) == ("submitted", [(FIRST, None)], before)
    with refused(NotPermitted):
        kind("undo_registration", change)
    kind.step("register", change, on=ENDED)
    assert kind.periods(first) == [(FIRST, ENDED), (ENDED, None)]


def test_an_undone_first_registration_is_out_of_the_register_and_its_page_opens(kind, first, ward):
    kind("undo_registration", first)
    assert kind.periods(first) == []
    assert ward.client("担当").get(kind.page(first)).status_code == 200
    assert ward.client("他課の担当").get(kind.page(first)).status_code == 404


def test_a_registration_is_not_undone_under_a_later_step(kind, first):
    for later, words in [
        (kind.changed, "新しい変更から"),
        (kind.abolished, "先に廃止"),
        (kind.factories.change_of, "手続中"),
    ]:
        with rolled_back(words):
            later(first)
            with refused(UndoBlocked, words):
                kind("undo_registration", first)


@pytest.mark.postgresql_sweep
def test_a_wrong_day_of_effect_moves_the_border_between_two_versions_and_never_past_a_neighbour(kind, first):
    change = kind.changed(first, on=date(2028, 12, 1))
    change = kind("correct_day", change, on=CHANGED)
    assert (kind.periods(first), change.registered_on) == ([(FIRST, CHANGED), (CHANGED, None)], CHANGED)
    kind.abolished(change)
    for version, day in [(change, FIRST), (change, ENDED), (first, CHANGED)]:
        with refused(ValidationError, "の日にしてください"):
            kind("correct_day", version, on=day)
    with refused(DomainError, "登録されている内容と同じです"):
        kind("correct_day", change, on=CHANGED)


@pytest.mark.postgresql_sweep
def test_a_typo_is_corrected_as_of_its_day_and_in_the_versions_that_copied_it(kind, first):
    change = kind.changed(first, purpose="別の目的")
    draft = kind.factories.change_of(change)
    before = counts()
    kind("correct", first, values={"name": "正しい名称", "purpose": "正しい目的"}, lock=first.lock)
    rows = kind.register.versions(first).order_by("pk")
    assert [(row.name, row.purpose) for row in rows] == [
        ("正しい名称", "正しい目的"),
        *[("正しい名称", "別の目的")] * 2,
    ]
    assert counts() == before
    assert rows.last().lock > draft.lock
    with refused(StaleEdit):
        kind("correct", first, values={"name": "別の名称"}, lock=first.lock)


def test_a_correction_needs_a_difference_a_reason_and_the_required_fields(kind, first):
    with refused(DomainError, "登録されている内容と同じです"):
        kind("correct", first, values={"purpose": f"{first.purpose}\r\n"}, lock=first.lock)
    with refused(ValidationError, "空欄にはできません"):
        kind("correct", first, values={"purpose": " "}, lock=first.lock)
    with refused(ReasonRequired):
        kind("correct", first, values={"name": "別の名称"}, lock=first.lock, reason=" ")
    change = kind.changed(first)
    with trail_breaks(after=2):
        kind("undo_registration", change)


def test_the_office_alone_reaches_every_correction_from_the_page(kind, first, ward):
    office, clerk = ward.client("情報公開課"), ward.client("担当")

    def send(action, **data):
        url = reverse(getattr(kind.register, action), args=[first.pk])
        assert url in office.get(kind.page(first)).text
        assert url not in clerk.get(kind.page(first)).text
        assert (office.get(url).status_code, clerk.get(url).status_code) == (200, 403)
        assert office.post(url, data).status_code == 422
        assert office.post(url, data | {"reason": "入力の誤り"}).status_code == 303

    send("correct", **kind.factories.form_data(name="正しい名称", lock=first.lock))
    send("correct_day", on="R5.5.1")
    kind.abolished(first)
    assert "取り消せません" not in office.get(reverse(f"abolish_{kind.word}", args=[first.pk])).text
    send("correct_abolition", on="R7.5.1", abolition_reason="統合")
    preview = office.get(reverse(kind.register.undo_abolition, args=[first.pk])).text
    assert "<p>令和7年5月1日の廃止がなくなり" in preview
    send("undo_abolition")
    send("undo_registration")
    first.refresh_from_db()
    assert (first.name, first.status) == ("正しい名称", "submitted")
    assert office.get(kind.page(first)).status_code == 200


@pytest.mark.parametrize("was", ["draft", "submitted"])
def test_a_withdrawn_change_goes_on_where_it_stood_from_the_rows_page(kind, first, ward, client, was):
    change = kind.factories.change_of(first, name="取り下げた名称")
    change = kind.step("withdraw", kind.step("submit", change) if was == "submitted" else change, reason="誤り")
    client.force_login(ward.people["担当"])
    url = reverse(kind.register.undo_withdrawal, args=[change.pk])
    assert url in client.get(kind.page(first)).text
    assert client.post(url, {"reason": "取り違えたため"})["Location"] == kind.page(first)
    change.refresh_from_db()
    assert (change.status, change.name, change.history.first().action) == (
        was, "取り下げた名称", kind.register.undo_withdrawal,
    )  # fmt: skip
    assert url not in client.get(kind.page(first)).text


def test_a_withdrawal_stands_against_the_other_side_and_once_the_register_has_gone_on(kind, first, ward):
    clerk, office = ward.people["担当"], ward.people["情報公開課"]
    draft = kind.step("withdraw", kind.factories.change_of(first), reason="誤り")
    sent = kind.step("submit", kind.factories.change_of(first))
    with refused(UndoBlocked, "別の変更"):
        kind("undo_withdrawal", draft)
    transitions.withdraw(sent, reason="誤り", actor=office)
    for version, actor, words in [(draft, office, "所管課が取り消します"), (sent, clerk, "情報公開課が取り消します")]:
        with refused(UndoBlocked, words):
            kind("undo_withdrawal", version, actor=actor)
    for step, words in [(kind.abolished, "先に廃止"), (kind.changed, "改めて起案")]:
        with rolled_back():
            step(first)
            with refused(UndoBlocked, words):
                kind("undo_withdrawal", sent)
