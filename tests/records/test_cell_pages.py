"""The page of a record's cell: what is typed is kept, and saved once."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion
from registry.records.proposals.services import drafting, steps
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records.cells import send_cell
from tests.records.factories import LINKAGE_VALUES, draft, the_record
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


_rows, record = shared(lambda: the_record(draft()))


@pytest.fixture
def clerk(record, client):
    user = person(Role.CLERK, record.proposal.department)
    client.force_login(user)
    return user


def address(name, record):
    return reverse(name, args=[LINKAGE, record.pk])


def test_saving_writes_the_record_and_one_history_row(client, clerk, record):
    before = record.history.count()
    answer = send_cell(client, record, "purpose", purpose="新しい目的")
    record.refresh_from_db()
    assert answer.status_code == 303
    assert (record.purpose, record.lock, record.history.count()) == ("新しい目的", 2, before + 1)
    assert record.history.latest().actor_name == clerk.name


def test_bad_input_is_refused_by_name_and_stays_in_the_form(client, clerk, record):
    for name, value, message in [
        ("linked_on", "令和4年2月30日", "令和4年2月30日という日はありません。"),
        ("linked_on", "昭和64年1月8日", "昭和64年1月8日"),
        ("linked_on", "令和0年6月1日", "令和0年"),
        ("linked_on", "平成32年5月1日", "令和2年5月1日"),
    ]:
        with nothing_written():
            answer = send_cell(client, record, name, **{name: value})
        assert answer.status_code == 422
        assert message in " ".join(answer.context["form"].errors[name])
        assert f'value="{value}"' in answer.text
        assert f'href="#id_{name}"' in answer.text


def test_a_date_typed_short_is_kept_and_shown_in_full(client, clerk, record):
    send_cell(client, record, "linked_on", linked_on="４．６．１")
    record.refresh_from_db()
    assert record.linked_on.text == "４．６．１"
    for row in (record, record.proposal):
        shown = client.get(row.get_absolute_url()).text
        assert "令和4年6月1日" in shown
    assert "４．６．１" not in shown


def test_a_stale_edit_shows_ticked_boxes_in_the_words_of_the_form(client):
    use = the_record(draft(OUT_OF_PURPOSE))
    clerk = person(Role.CLERK, use.proposal.department)
    client.force_login(clerk)
    end_transaction()
    opened = client.tokens_for(question_url(use))
    drafting.edit_record(use, values={"kinds": ["health"]}, lock=use.lock, actor=clerk)
    typed = {"kinds": [*use.kinds, "health"], "sensitive_data": "no", "number_data": "none", "lock": use.lock}
    end_transaction()
    answer = send_cell(client, use, "kinds", **typed, **opened)
    (conflict,) = answer.context["differences"]
    assert (conflict.after[:5], conflict.before[:4]) == ("戸籍等事項", "心身健康")


def test_a_stale_edit_shows_both_versions_and_loses_neither(client, clerk, record):
    end_transaction()
    opened = client.tokens_for(question_url(record))
    drafting.edit_record(record, values={"purpose": "先に保存した目的"}, lock=1, actor=clerk)
    end_transaction()
    answer = send_cell(client, record, "purpose", purpose="あとから打った目的", lock=1, **opened)
    assert answer.status_code == 422
    assert "先に保存した目的" in answer.text
    assert "あとから打った目的" in answer.text
    again = send_cell(client, record, "purpose", purpose="まとめた目的")
    record.refresh_from_db()
    assert (again.status_code, record.purpose) == (303, "まとめた目的")


def test_a_text_too_long_is_refused_in_words_and_stays_in_the_form(client, clerk, record):
    answer = send_cell(client, record, "purpose", purpose="長" * 10_001)
    assert answer.status_code == 422
    assert "10000文字以内で入力してください（現在10001文字です）" in answer.text
    assert answer.text.count("長" * 10_001) == 1


def test_a_draft_of_another_department_does_not_exist(client, record):
    client.force_login(person(Role.CLERK))
    for name in ["answer_cell", "discard_buffer", "remove_record"]:
        assert client.post(address(name, record)).status_code == 404


def test_what_was_typed_is_given_back_when_a_colleague_has_handed_the_file_in(client, clerk, record):
    url = question_url(record, field="purpose")
    steps.request_approval(record.proposal, actor=clerk)
    answer = client.post(url, {"purpose": "打ち終えた目的", "lock": record.lock})
    assert answer.status_code == 409
    assert "現在編集できません" in answer.text
    assert "打ち終えた目的" in answer.text
    record.refresh_from_db()
    assert record.purpose == LINKAGE_VALUES["purpose"]


def test_a_sheet_taken_out_of_the_draft_is_not_part_of_the_file_any_more(client, clerk, record):
    client.post(address("remove_record", record))
    assert record.proposal.records() == []
    assert LinkageVersion.objects.get(pk=record.pk).status == "withdrawn"
