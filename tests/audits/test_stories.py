"""A record has one story through all its versions; it is asked by two days, and its evidence covers all of it."""

import json
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.trail import indexing, searching
from registry.activities.services import register_activity, request_activity_abolition
from registry.records.contracts.services.supervision import add_supervision
from registry.records.models import LinkageVersion
from registry.records.proposals.services import drafting, steps
from registry.records.register.services import amending
from registry.records.states import Status
from tests.audits.factories import picture
from tests.audits.test_evidence import unpacked, verified
from tests.ending import end_transaction
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.records.factories import carry_on, change_of, decided, the_record
from tests.registry.factories import registered_activity, submitted_change_of
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
TODAY = {"entered_by": ""}
ITEMS = "\n".join(f"項目{number}" for number in range(1, 13))


def changed_linkage():
    """In force from 2022-06-01, and changed from 2023-01-01 after five saves of the draft."""
    seed_layouts(SYSTEM)
    first = the_record(decided(provided_items=ITEMS, activity_number="1309-14"))
    department = first.proposal.department
    clerk, head = person(Role.CLERK, department, name="起案 花子"), person(Role.HEAD, department, name="承認 太郎")
    proposal = amending.revise_record(
        first, title="照会項目の追加", reason="法改正のため", actor=clerk, starts_on=date(2023, 1, 1)
    )
    saves = [{"purpose": f"書きかけ{number}"} for number in range(3)]
    for values in [*saves, {"purpose": "改めた目的"}, {"provided_items": ITEMS.replace("項目7", "生年月日")}]:
        draft = the_record(proposal)
        drafting.edit_record(draft, values=values, lock=draft.lock, actor=clerk)
    steps.approve_proposal(steps.request_approval(proposal, actor=clerk), actor=head, on=date(2022, 11, 1))
    second = the_record(carry_on(proposal, Status.DECIDED))
    end_transaction()
    return first, second


_rows, versions = shared(changed_linkage)


def history_url(record, name="recorded_changes"):
    return reverse(name, args=[record._meta.label_lower, record.pk])


def test_in_force_on_a_day_and_entered_by_a_day_are_asked_apart_and_together(versions):
    first, second = versions
    auditor, today = signed_in(Role.AUDITOR), timezone.localdate()
    later, earlier = today + timedelta(days=3), today - timedelta(days=1)
    corrected = LinkageVersion.objects.get(pk=first.pk)
    corrected._history_date = timezone.now() + timedelta(days=3)
    corrected.store_as(SYSTEM, action="correct_record", reason="誤記のため", purpose="正した目的")

    def shown(**days):
        state = auditor.get(history_url(second), days or TODAY).context["state"]
        return state and state.row.purpose

    assert shown(as_of="2022-06-01") == shown(as_of="2022-12-31") == first.purpose
    assert shown(as_of="2023-01-01") == shown() == "改めた目的"
    assert shown(as_of="2022-06-01", entered_by=later) == "正した目的"
    assert "効力のある版はありません" in auditor.get(history_url(second), {"as_of": "2022-05-31"}).text
    assert "入力されていません" in auditor.get(history_url(second), {"as_of": "2022-06-01", "entered_by": earlier}).text
    both = auditor.get(history_url(first), {"as_of": "2023-01-01", "than_as_of": "2022-06-01"}).context
    assert (first.purpose, "改めた目的") in [(box.before, box.after) for box in both["boxes"]]
    assert auditor.get(history_url(first), {"entered_by": "いつか"}).status_code == 422


def test_the_evidence_of_any_version_holds_the_whole_record(versions, tmp_path):
    values = {"kind": "manager", "on": date(2023, 2, 1), "text": "見本"}
    entry = add_supervision(versions[1], values=values, actor=SYSTEM, upload=picture())
    end_transaction()
    folder = unpacked(signed_in(Role.AUDITOR).get(history_url(versions[0], "record_evidence")), tmp_path)
    rows = [versions[0].linkage, entry, entry.files.get(), *versions, *(one.proposal for one in versions)]
    written = {
        Link.objects.get(table=one._meta.db_table, row=one.pk).sequence for row in rows for one in row.history.all()
    }
    lines = [json.loads(line) for line in (folder / "chain.jsonl").read_text().splitlines()]
    assert {line["sequence"] for line in lines if line["content"]} == written
    assert verified(folder)[0] == 0
    cover = "".join(text_of((folder / "changes.pdf").read_bytes()).partition("変更の一覧")[0].split())
    named = ["電算結合", "株式会社NTTデータ", "1309-14", "第1版", "第2版", "令和5年1月1日から", "照会項目の追加"]
    assert [words for words in named if words not in cover] == []


def test_every_change_of_a_record_is_found_by_its_partner_and_its_page_names_it(versions):
    indexing.complete()
    found = searching.found({"q": "電算結合 NTTデータ 1309-14", "register": "records.linkageversion"})
    assert found.count() == LinkageVersion.history.count()
    assert ("相手方", versions[1].partner_name) in signed_in(Role.AUDITOR).get(history_url(versions[1]), TODAY).context[
        "recorded"
    ].identity()


def test_a_draft_is_not_shown_as_a_version_in_force(versions):
    draft = the_record(change_of(LinkageVersion.objects.get(pk=versions[1].pk), purpose="案"))
    auditor = signed_in(Role.AUDITOR)
    assert [
        "効力なし" in auditor.get(history_url(one), TODAY).context["state"].words for one in (draft, versions[1])
    ] == [
        True,
        False,
    ]


def test_an_activity_has_its_story_and_both_days_too():
    first = registered_activity(DepartmentFactory(), on=date(2021, 4, 1))
    second = register_activity(submitted_change_of(first, purpose="改めた目的"), on=date(2022, 4, 1), actor=SYSTEM)
    end_transaction()
    auditor = signed_in(Role.AUDITOR)
    assert (
        history_url(second, "record_evidence")
        in auditor.get(reverse("activity_history", args=[first.activity_id])).text
    )
    page = auditor.get(history_url(second), {"as_of": "2022-03-31"}).context
    assert (page["state"].row.id, page["faults"]) == (first.pk, [])
    of_identity = auditor.get(history_url(first.activity))
    assert of_identity.url == f"{reverse('activity_history', args=[first.activity_id])}?version={second.pk}"


def test_a_granted_request_for_abolition_is_not_told_as_withdrawn():
    version = registered_activity(DepartmentFactory(), on=date(2021, 4, 1))
    clerk, ends_on = person(Role.CLERK, version.department), date(2023, 4, 1)
    request = request_activity_abolition(version, on=ends_on, reason="事業の終了", actor=clerk)
    register_activity(request, on=ends_on, actor=SYSTEM)
    page = signed_in(Role.AUDITOR).get(reverse("activity_history", args=[version.activity_id]))
    assert "終了・廃止　登録済" in page.text
    assert "理由：事業の終了" in page.text
