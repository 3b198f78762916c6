"""How what was accepted and did not happen reads to the staff and to residents."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.record_history import RecordHistory
from registry.filing.procedure import transitions
from registry.filing.timeline import timeline_of
from tests.public.factories import public_policy
from tests.registry.test_late_paperwork import ask, page_of
from tests.registry.test_plans import (
    BEGAN,
    FEBRUARY,
    MARCH,
    TODAY,
    WHY,
    build,
    change,
    coming_activity,
    end,
    entry,
    replan,
    send,
    text,
    undo,
)
from tests.reverses.running import clock
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
_rows, ward = shared(build)


def public_page(client, version):
    return client.get(reverse("public_entry", args=["activities", version.activity.token]))


# The four kinds of records share their page.
@pytest.mark.parametrize("code", ["activity", "file", "outsourcing"])
def test_a_start_that_was_called_off_and_a_duplicate_are_called_what_they_are(ward, code):
    row = ward.other if code == "activity" else entry(ward, code)
    for answer, sentence, untrue in [
        ("開始しなかった", "からの開始は、取りやめになりました", "重複"),
        ("重複して登録", "重複した登録のため", "開始の取りやめ"),
    ]:
        with rolled_back(answer):
            send(*ask(ward.office, row, answer))
            shown = text(page_of(Visitor(ward.clerk), row))
            assert sentence in shown
            for words in (untrue, "取り下げられ", "未登録", "保有を始めた", "掲載の要否"):
                assert words not in shown
            (chapter,) = RecordHistory(timeline_of(row).versions(row)).chapters
            assert chapter.state != "取下げ"


def test_a_registration_that_was_undone_and_withdrawn_is_not_denied(ward):
    transitions.withdraw(undo(ward, ward.other), reason=WHY, actor=ward.office)
    assert "登録が取り消されています" in text(page_of(Visitor(ward.clerk), ward.other))


def test_the_address_of_an_activity_lasts_only_if_residents_could_read_it(ward, client, monkeypatch):
    with rolled_back("without a policy"):
        send(*ask(ward.office, ward.other, "開始しなかった"))
        public_policy(valid_from=BEGAN)
        assert public_page(client, ward.other).status_code == 404
    public_policy()
    coming = coming_activity(ward)[0]
    replan(ward, coming, FEBRUARY, None)
    send(*ask(ward.office, ward.other, "開始しなかった"))
    monkeypatch.setattr(timezone, "now", clock(MARCH))
    assert public_page(client, coming).status_code == 404
    shown = public_page(client, ward.other).text
    assert f"開始を取りやめたため、{format_date(TODAY)}に" in shown
    assert [words for words in (ward.other.name, WHY) if words in shown] == []


@pytest.mark.parametrize(
    ("event", "field", "is_told"), [("変更", "purpose", True), ("変更", "subjects", False), ("廃止", "", True)]
)
def test_the_public_history_takes_back_what_it_has_told(ward, client, monkeypatch, event, field, is_told):
    public_policy(activity_fields=["name", "purpose"])
    if field:
        change(ward, ward.other, FEBRUARY, **{field: "二月の内容"})
    else:
        end(ward, ward.other, FEBRUARY)
    monkeypatch.setattr(timezone, "now", clock(MARCH))
    send(*ask(ward.office, ward.other, f"{event}しなかった"))
    shown = public_page(client, ward.other).text
    assert [words in shown for words in (f"{event}の取りやめ", format_date(FEBRUARY))] == [is_told, is_told]
    assert "二月の内容" not in shown
