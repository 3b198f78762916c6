"""A form without a lock notices what was saved after it was opened. test_every_served_form.py tries all forms."""

import pytest
from django.urls import reverse

from councils.agenda.lawful import POINT_GROUNDS
from councils.agenda.services.agenda import add_item
from councils.agenda.services.consultation_points import consult_on_point
from councils.minutes.drafting import ward_side_of
from councils.minutes.services.minutes import begin_minutes
from councils.models import Consultation
from disclosures.models import Phrase
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.test_consultation_points import POINT, reported_filing
from tests.disclosures.factories import ground, reference
from tests.forms.served import came_back, form_at
from tests.organization.factories import person
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
CONFLICT = "別の画面でこの内容が保存されました"
REASON = {"change_reason": "見本"}

_rows, item = shared(lambda: consult_on_point(reported_filing(), point=POINT, actor=SYSTEM))


def two_tabs(role, url, label=""):
    visitor = Visitor(person(role))
    return form_at(visitor, url, label), form_at(visitor, url, label)


def test_an_older_tab_of_the_admin_does_not_enable_a_leaver_again():
    leaver = person(Role.CLERK)
    first, second = two_tabs(Role.ADMIN, reverse("admin:organization_user_change", args=[leaver.pk]))
    assert first.send(REASON | {"is_active": []}).status_code == 302
    mistaken = came_back(second, second.send({"email": "mihon@example.jp"}))  # it lacks the reason
    with nothing_written():
        refusal = mistaken.send(REASON)
    assert [words for words in (CONFLICT, "有効「いいえ」", "mihon@example.jp") if words not in refusal.text] == []
    assert came_back(second, refusal).send({"is_active": []}).status_code == 302
    leaver.refresh_from_db()
    assert (leaver.is_active, leaver.email) == (False, "mihon@example.jp")


def test_a_stale_form_cannot_replace_a_phrase_by_leaving_out_its_token():
    phrase = reference(Phrase, ground=ground(), title="見本", text="はじめの文")
    first, second = two_tabs(Role.OFFICE, reverse("admin:disclosures_phrase_change", args=[phrase.pk]))
    first.send(REASON | {"text": "先の文"})
    assert "先の文" in second.send(REASON | {"text": "後の文"}).text
    refusal = second.send(REASON | {"text": "後の文"}, without=("page_token",))
    assert (refusal.status_code, "後の文" in refusal.text) == (400, True)
    assert Phrase.objects.get().text == "先の文"


def test_a_ground_is_replaced_only_after_both_versions_were_shown(item):
    first, second = two_tabs(Role.SECRETARIAT, reverse("choose_ground", args=[item.pk]))
    theirs, ours = POINT_GROUNDS[:2]
    first.send({"ground": theirs})
    with rolled_back("the same value"):
        assert second.send({"ground": theirs}).status_code == 303
    with nothing_written():
        refusal = second.send({"ground": ours})
    assert refusal.status_code == 422
    assert [(one.before, one.after) for one in refusal.context["differences"]] == [(theirs, ours)]
    assert came_back(second, refusal).send().status_code == 303
    assert Consultation.objects.get().ground == ours


def test_the_explainers_of_two_items_merge_and_those_of_one_conflict(item):
    meeting, other = item.meeting, add_item(item.block, title="別の諮問", actor=SYSTEM)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    for url, label in ((reverse("name_ward_side", args=[meeting.pk]), ""), (minutes.get_absolute_url(), "保存")):
        with rolled_back(url):
            first, second = two_tabs(Role.SECRETARIAT, url, label)
            first.send({f"explainer-{item.pk}": "収納係長"})
            with nothing_written():
                refusal = second.send({f"explainer-{item.pk}": "税務係長"})
            assert [words for words in (CONFLICT, "収納係長", "税務係長") if words not in refusal.text] == []
            assert second.send({f"explainer-{other.pk}": "税務係長"}).status_code == 303
            assert set(meeting.items.values_list("explainer", flat=True)) == {"収納係長", "税務係長"}
            assert set(ward_side_of(meeting)) == {"収納係長", "税務係長"}


def test_a_field_whose_name_only_ends_in_lock_does_not_switch_the_guard_off(item):
    first, second = two_tabs(Role.SECRETARIAT, reverse("choose_ground", args=[item.pk]))
    theirs, ours = POINT_GROUNDS[:2]
    first.send({"ground": theirs})
    sent = dict(second.form.form_values()) | {"ground": ours, "block": item.block_id}
    with nothing_written():
        assert CONFLICT in second.visitor.client.post_as_given(second.page.url, sent).text
