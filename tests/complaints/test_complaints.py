"""A complaint from its receipt to its erasure: no text of it is ever stored in clear."""

import uuid
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from complaints import services
from complaints.models import Complaint, ComplaintLook
from disposal.models import KindRetention
from disposal.services.deciding import decide_disposal, seal_of
from disposal.services.drawing_up import draw_up_disposal
from disposal.services.extending import extend_retention
from history.casekeys import CaseKeyErased
from history.links import Link
from history.writing import SYSTEM
from organization.models import Role
from records.proposals.services.documents import add_retention
from tests.complaints.factories import DAY, PERSON, complaint
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts
from tests.writes import refused

pytestmark = pytest.mark.django_db


def post(client, route, *args, **data):
    return client.post(reverse(route, args=args), data)


@pytest.mark.both_engines
def test_the_office_receives_answers_and_reopens_and_nothing_typed_reaches_the_trail(client):
    client.force_login(person(Role.OFFICE))
    sent = {"received_on": "R7.6.2", "channel": "phone", "topic": "use", "text": "豊玉の件", "token": uuid.uuid4()}
    assert [post(client, "receive_complaint", **sent, **PERSON).status_code for _ in range(2)] == [303, 303]
    assert post(client, "receive_complaint", **sent | {"text": "別の件"}).status_code == 422
    row = Complaint.objects.get()
    assert (row.number, complaint().number) == ("令和7年度第1号", "令和7年度第2号")
    assert post(client, "add_complaint_note", row.pk, noted_on="R7.6.1", text="早い").status_code == 422
    post(client, "add_complaint_note", row.pk, noted_on="R7.6.3", text="豊玉様へ電話")
    post(client, "remove_complaint_note", row.pk, row.notes.get().pk, reason="豊玉様ではない")
    answer = {"closed_on": "R7.6.9", "result": "explained"}
    assert post(client, "answer_complaint", row.pk, **answer).status_code == 422
    post(client, "answer_complaint", row.pk, **answer, answer="豊玉様に説明")
    post(client, "reopen_complaint", row.pk, reason="豊玉様から再度の連絡")
    page = client.get(row.get_absolute_url())
    assert [words for _, words in page.context["notes"]] == [
        "豊玉様に説明",
        "経過の取消し：豊玉様ではない",
        "対応の再開：豊玉様から再度の連絡",
    ]
    assert "no-store" in page["Cache-Control"]
    assert PERSON["phone"] not in page.text
    end_transaction()
    trail = "".join(Link.objects.values_list("content", flat=True))
    assert "対応の再開" in trail
    assert "豊玉" not in trail


def test_the_complainant_is_shown_for_a_purpose_which_an_auditor_reads_without_any_text(client):
    row, office = complaint(), person(Role.OFFICE)
    client.force_login(office)
    for _ in range(2):
        client.get(row.get_absolute_url())
    for purpose in ("", "豊玉さんへの連絡"):
        assert post(client, "look_at_complainant", row.pk, purpose=purpose).status_code == 422
    assert PERSON["address"] in post(client, "look_at_complainant", row.pk, purpose="回答の連絡").text
    assert [(one.user, one.what) for one in ComplaintLook.objects.all()] == [(office, "申出者"), (office, "苦情の内容")]
    assert post(client, "edit_complainant", row.pk, name="中村 花子", lock=0).status_code == 303
    stale = post(client, "edit_complainant", row.pk, name="桜台 花子", lock=0)
    assert (stale.status_code, "中村" in stale.text) == (422, False)
    client.force_login(person(Role.AUDITOR))
    page = client.get(row.get_absolute_url()).text
    assert ("回答の連絡" in page, "豊玉" in page) == (True, False)
    assert post(client, "look_at_complainant", row.pk, purpose="監査").status_code == 403


def test_the_disposal_erases_what_is_closed_and_keeps_number_and_days(client):
    seed_layouts(SYSTEM)
    office, on = DepartmentFactory(name="情報公開課"), date(2031, 5, 1)
    clerk, head = person(Role.OFFICE, office), person(Role.HEAD, office)
    rule = KindRetention(kind="complaint", period=add_retention(name="5年", years=5, actor=SYSTEM))
    rule.save_as(SYSTEM, action="edit_reference")
    closed, still_open = complaint(), complaint()
    services.look_at_complainant(closed, purpose="回答の連絡", actor=clerk)
    services.answer_complaint(closed, closed_on=DAY, result="unanswered", answer="", on=DAY, actor=clerk)
    disposal = draw_up_disposal(on=on, actor=clerk)
    item = disposal.items.get()
    with refused(ValidationError, "言い換えて"):
        extend_retention(item, years=1, reason="豊玉さんと係争中", actor=clerk)
    decide_disposal(disposal, seen=seal_of([item]), on=on, actor=head)
    with pytest.raises(CaseKeyErased):
        closed.history.earliest("history_id").instance.opened("name")
    assert (disposal.items.get().texts, Complaint.objects.get(pk=still_open.pk).opened("name")) == (5, PERSON["name"])
    client.force_login(clerk)
    page = client.get(closed.get_absolute_url()).text
    assert [words in page for words in (closed.number, "消去しました", "豊玉", "回答の連絡")] == [
        True,
        True,
        False,
        False,
    ]
    assert client.get(reverse("reopen_complaint", args=[closed.pk])).status_code in (403, 409)
