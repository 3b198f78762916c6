"""Minutes print what was recorded and entered, and invent no speaker and no sentence."""

from datetime import time

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item, arrange_agenda, give_number
from councils.meetings.services.attendance import record_presence
from councils.meetings.services.outcomes import begin_items, record_outcome, settle_items, undo_outcome
from councils.members.services.members import hold_office
from councils.minutes import sheets
from councils.minutes.changes import minutes_changes
from councils.minutes.drafting import headings_of, ward_side_of
from councils.minutes.services.attending_officials import name_ward_speakers
from councils.minutes.services.minutes import begin_minutes, publish_minutes, refresh_minutes
from councils.minutes.services.minutes_corrections import abandon_minutes_correction, correct_minutes
from councils.minutes.services.utterances import add_utterance
from councils.minutes.tasks import MinutesToWrite
from councils.models import Meeting, Minutes, Result, Utterance
from councils.papers.services import add_paper
from nerima_core.dispatches.steps import AS_OFFERED, SUBMIT
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.minutes import corrected, published_minutes, settled
from tests.councils.sittings import adjourned, sitting, told
from tests.councils.test_minutes_editor import opened, save
from tests.organization.factories import person
from tests.records.factories import section
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared
from tests.web import test_page_versions as versions

pytestmark = pytest.mark.django_db
FIRST, SECOND = "諮問（１）【諮問第１号】基準の見直しについて", "諮問（２）【諮問第２号】財産調査について"


def two_consultations():
    seed_layouts(SYSTEM)
    meeting = sitting(present=6)
    block = add_block(meeting, kind="consultation", actor=SYSTEM)
    for title, presenter in (("基準の見直しについて", "情報公開課"), ("財産調査について", "収納課")):
        give_number(add_item(block, title=title, departments=[section(presenter)], actor=SYSTEM), actor=SYSTEM)
    return meeting


_rows, meeting = shared(two_consultations)
_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture(autouse=True)
def _signed_in(client, staff):
    client.force_login(staff)


def lines(values):
    return [(one["speaker"], "／".join(one["paragraphs"])) for one in values["said"]]


def printed(minutes):
    return lines(sheets.values(Minutes.objects.get(pk=minutes.pk)))


def write(client, minutes, **typed):
    return save(client, minutes, opened(client, minutes) | typed)


def test_the_published_minutes_have_the_real_explainer_the_late_member_and_the_corrected_remark(client, staff, meeting):
    item = meeting.items.last()
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    public = reverse("public_minutes", args=[meeting.token])
    assert printed(minutes) == [("", FIRST), ("", SECOND)]
    form = client.get(minutes.get_absolute_url()).context["form"]
    offers = [*form[f"explaining-{item.pk}"], *form["attending"]]
    assert [one.choice_label for one in offers] == ["収納課長", "情報公開課長", "収納課長"]
    assert not any(one.data["selected"] for one in offers)

    speech = "（委員）五年で消しますか。\n（収納係長）はい。"
    page = write(client, minutes, **{f"said-{item.pk}": speech})
    assert "出席者にない発言者：収納係長" in page.text
    assert "出席者にな" not in write(client, minutes, **{f"explainer-{item.pk}": "収納係長"}).text
    late = meeting.attendances.last()
    assert minutes.members.endswith(f"\n欠席：{late}")
    record_presence(late, came=True, stretches=[(time(10, 30), None)], actor=SYSTEM)
    minutes.refresh_from_db()
    assert sheets.values(minutes)["members"].endswith(f"、{late}（午前10時30分から）")
    assert opened(client, minutes)["members"].endswith(f"、{late}（午前10時30分から）")
    remark = minutes.utterances.get(speaker="委員")
    assert remark.history.latest("history_id").action == "refresh_minutes"  # Shifted by the explainer, not by hand.
    write(client, minutes, **{f"text-{remark.pk}": "三年で消しますか。", "then": "send"})
    write(client, minutes, then="settle")

    owed = MinutesToWrite(staff, timezone.localdate(), {})
    assert (client.get(public).status_code, list(owed.rows())) == (404, [meeting])
    minutes = publish_minutes(minutes, actor=SYSTEM)
    assert lines(sheets.public_values(minutes)) == [
        ("", FIRST), ("", SECOND), ("収納係長", "――― 説明 ―――"), ("委員", "三年で消しますか。"), ("収納係長", "はい。"),
    ]  # fmt: skip
    text = client.get(public).text
    assert (str(late) in text, "課長" in text, "五年" in text, "（）" in text) == (True, False, False, False)
    assert sheets.public_values(minutes)["observers"] == "記録なし"
    assert (minutes.ward_side, list(owed.rows())) == ("収納係長", [])


@pytest.mark.parametrize("is_whole", [True, False])
def test_items_that_are_voted_on_together_keep_their_own_explainers_and_questions(client, meeting, is_whole):
    first, second = meeting.items.all()
    settle_items(meeting, [first, second], result="approved", method="hands", in_favour=5, against=1, actor=SYSTEM)
    ticked = {f"explaining-{first.pk}": "情報公開課長", f"explaining-{second.pk}": "収納課長"}
    client.post(reverse("name_ward_side", args=[meeting.pk]), ticked)
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    speech = "財産調査について\n（委員）誰が見ますか。\n（収納課長）職員に限ります。"
    write(client, minutes, **{"transcript" if is_whole else f"said-{second.pk}": speech, "then": "send"})
    assert "未確認の箇所はありません" not in client.get(reverse("settle_minutes", args=[minutes.pk])).text
    write(client, minutes, then="settle")
    minutes = publish_minutes(minutes, actor=SYSTEM)
    assert minutes.ward_side == "情報公開課長、収納課長"
    assert lines(sheets.public_values(minutes)) == [
        ("", FIRST),
        ("情報公開課長", "――― 説明 ―――"),
        ("", SECOND),
        ("収納課長", "――― 説明 ―――"),
        ("委員", "誰が見ますか。"),
        ("収納課長", "職員に限ります。"),
        ("", "諮問第１号：原案どおり承認／採決：挙手（諮問第２号と一括）、賛成５名、反対１名"),
        ("", "諮問第２号：原案どおり承認／採決：挙手（諮問第１号と一括）、賛成５名、反対１名"),
    ]


def test_the_editor_does_not_settle_a_result_that_it_did_not_show(client, meeting):
    name_ward_speakers(meeting, titles=["収納課長"], actor=SYSTEM)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    write(client, minutes, **{"said-opening": "（会長）開会します。", "then": "send"})
    shown = opened(client, minutes)
    record_outcome(meeting.items.last(), result=Result.REJECTED, actor=SYSTEM)
    page = save(client, minutes, shown | {"then": "settle"})
    assert Minutes.objects.get().settled_on is None
    assert "画面を開いた後に" in page.text
    write(client, minutes, then="settle")
    assert Minutes.objects.get().settled_on is not None


def test_the_page_of_settling_is_outdated_by_a_new_result(client, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    write(client, minutes, **{"said-opening": "（会長）開会します。", "then": "send"})
    url = reverse("settle_minutes", args=[minutes.pk])
    version = versions.opened(client, url)
    record_outcome(meeting.items.last(), result=Result.REJECTED, actor=SYSTEM)
    assert "不承認" in versions.refusal(client, url, version).text


def test_an_old_page_keeps_what_a_colleague_changed_of_the_ward_side(staff, meeting):
    name_ward_speakers(meeting, titles=["総務部長", "税務課長"], actor=SYSTEM)
    visitor = Visitor(staff)
    page = visitor.open(reverse("name_ward_side", args=[meeting.pk]))
    assert page.response.text.count('name="shown_titles"') == 1
    name_ward_speakers(meeting, titles=["総務部長", "収納課長"], actor=SYSTEM)
    visitor.press(page, page.primary()[0], {f"explainer-{meeting.items.last().pk}": "収納係長"})
    assert set(ward_side_of(meeting)) == {"総務部長", "収納課長", "収納係長"}


def test_speech_stays_in_the_box_that_it_was_entered_in(client, meeting):
    first, _ = meeting.items.all()
    minutes = begin_minutes(meeting, actor=SYSTEM)
    typed = {
        "said-closing": "（会長）閉会します。",
        "said-opening": "（会長）開会します。",
        f"said-{first.pk}": "財産調査について\n（委員）次の議題にも関わります。",
    }
    page = write(client, minutes, **typed)
    assert (page.context["form"].errors, "入力した欄" in page.text) == ({}, True)
    told(meeting)
    write(client, minutes, **{"said-opening": "（事務局）配布資料を確認します。"})
    assert [text for _, text in printed(minutes)] == [
        "開会します。", "配布資料を確認します。", FIRST, "次の議題にも関わります。",
        SECOND, "報告（１）監査について", "閉会します。",
    ]  # fmt: skip


def test_a_draft_follows_the_results_and_prints_as_a_draft_until_it_is_settled(meeting):
    item = meeting.items.last()
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="賛成です。", item=item, actor=SYSTEM)
    for result in (Result.APPROVED, Result.REJECTED, Result.APPROVED):
        outcome = record_outcome(item, result=result, actor=SYSTEM)
        assert printed(minutes)[2:] == [("委員", "賛成です。"), ("", result.label)]
        refresh_minutes(minutes, actor=SYSTEM)
        undo_outcome(outcome, reason="誤り", actor=SYSTEM)
        assert printed(refresh_minutes(minutes, actor=SYSTEM))[2:] == [("委員", "賛成です。")]
    record_outcome(item, result=Result.CONDITIONAL, conditions="報告すること。", actor=SYSTEM)
    assert sheets.values(minutes)["title"] == f"{minutes.title}（案）"
    minutes = settled(minutes)
    assert sheets.values(minutes)["title"] == minutes.title
    assert printed(minutes)[-1] == ("", "条件付承認／条件：報告すること。")


def test_the_result_of_a_point_speaks_of_the_point(meeting):
    item = meeting.items.last().store_as(SYSTEM, action="edit_agenda_item", point="保存期間は妥当か。")
    outcome = record_outcome(item, result=Result.APPROVED, actor=SYSTEM)
    outcome.store_as(SYSTEM, action="record_outcome", opinion="周知に努めること。", moved_file=True)
    heading, result = printed(begin_minutes(meeting, actor=SYSTEM))[1:]
    assert heading[1].endswith(f"{item.asked_title}／諮問事項（論点）：保存期間は妥当か。")
    assert result[1] == f"論点について、{outcome.phrase}／付帯意見：周知に努めること。／案件については、報告を受けた。"


def test_a_later_explainer_changes_neither_settled_nor_published_minutes(meeting):
    item = meeting.items.first()
    name_ward_speakers(meeting, explainers={item.pk: "情報公開課長"}, actor=SYSTEM)
    minutes = settled(begin_minutes(adjourned(meeting), actor=SYSTEM))
    name_ward_speakers(meeting, explainers={item.pk: "情報公開係長"}, actor=SYSTEM)
    assert printed(minutes)[1][0] == "情報公開課長"
    with pytest.raises(FactsChanged):
        publish_minutes(minutes, actor=SYSTEM)
    minutes = publish_minutes(settled(refresh_minutes(minutes, actor=SYSTEM)), actor=SYSTEM)
    published = sheets.public_values(minutes)
    name_ward_speakers(meeting, explainers={item.pk: ""}, actor=SYSTEM)
    minutes = refresh_minutes(correct_minutes(minutes, reason="説明者の誤り", actor=SYSTEM), actor=SYSTEM)
    assert (len(printed(minutes)), sheets.public_values(minutes)) == (2, published)
    minutes = abandon_minutes_correction(minutes, reason="誤りではなかった", actor=SYSTEM)
    assert (printed(minutes)[1][0], sheets.public_values(minutes)) == ("情報公開係長", published)


def test_a_chair_who_was_absent_is_noted_as_a_speaker(client, meeting):
    away = meeting.attendances.last()
    hold_office(away.appointment, office="chair", actor=SYSTEM)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    assert "出席者にない発言者：会長" in write(client, minutes, **{"said-opening": "（会長）開会します。"}).text
    record_presence(away, came=True, actor=SYSTEM)
    assert "出席者にな" not in client.get(minutes.get_absolute_url()).text


def test_a_draft_of_an_earlier_release_stays_until_somebody_replaces_its_invented_lines(client, meeting):
    item = meeting.items.first()
    outcome = record_outcome(item, result=Result.APPROVED, actor=SYSTEM)
    minutes = Minutes(meeting=meeting, **headings_of(meeting)).save_as(SYSTEM, action="begin_minutes")
    drafted = [("情報公開課長", "――― （１）諮問第１号 説明 ―――"), ("会長", "原案どおり承認でよろしいでしょうか。")]
    for position, (speaker, text) in enumerate(drafted):
        row = Utterance(minutes=minutes, position=position, speaker=speaker, text=text, item=item)
        row.save_as(SYSTEM, action="begin_minutes")
    page = write(client, minutes, **{"said-closing": "（会長）閉会します。"})
    assert ("自動で作成した説明者" in page.text, "欠席：" in page.text) == (True, False)
    assert (printed(minutes), minutes_changes(minutes)) == ([*drafted, ("会長", "閉会します。")], [])
    undo_outcome(outcome, reason="誤り", actor=SYSTEM)
    record_outcome(item, result=Result.REJECTED, actor=SYSTEM)
    assert minutes_changes(minutes)
    assert printed(refresh_minutes(minutes, actor=SYSTEM)) == [
        ("", FIRST), ("", "不承認"), ("", SECOND), ("会長", "閉会します。"),
    ]  # fmt: skip


def test_a_written_meeting_asks_for_no_explainer_and_misses_nobody(client, meeting):
    meeting = Meeting.objects.get(pk=meeting.pk)
    meeting.store_as(SYSTEM, action="edit_meeting", replies_due_on=meeting.held_on)
    page = write(client, begin_minutes(meeting, actor=SYSTEM), **{"said-opening": "（収納課長）書面で回答します。"})
    assert ("書面で回答します。" in page.text, "説明者" in page.text, "出席者にな" in page.text) == (True, False, False)


def test_the_headings_follow_the_meeting_until_they_are_typed_or_settled(client, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    late = meeting.attendances.last()
    record_presence(late, came=True, actor=SYSTEM)
    write(client, minutes, observers="３")
    minutes.refresh_from_db()
    assert minutes.observers == "3名"
    write(client, minutes, observers="なし")
    record_presence(late, came=False, actor=SYSTEM)
    Meeting.objects.get(pk=meeting.pk).store_as(SYSTEM, action="edit_meeting", place="別館", observers=2)
    minutes = settled(minutes)
    assert (f"欠席：{late}" in minutes.members, minutes.place, minutes.observers) == (True, "別館", "なし")
    record_presence(late, came=True, actor=SYSTEM)
    assert f"欠席：{late}" in sheets.values(minutes)["members"]
    assert len(minutes_changes(minutes)) == 1


def test_the_page_of_publication_leads_a_correction_to_its_own_page(client, meeting):
    minutes = corrected(published_minutes(meeting))
    url = reverse("confirm_publication", args=[minutes.pk])
    places = {client.get(url)["Location"], client.post(url, {SUBMIT: AS_OFFERED})["Location"]}
    assert places == {reverse("republish_minutes", args=[minutes.pk])}


def test_a_members_name_within_a_remark_is_pointed_out_until_the_publication(client, meeting):
    member = meeting.attendances.first().member.store_as(SYSTEM, action="edit_appointment", surname="中村")
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    warning = f"{member.surname}委員（発言中の委員の氏名）"
    assert "委員の氏名" not in write(client, minutes, **{"said-opening": "（会長）中村橋の件です。"}).text
    assert (
        warning
        in write(client, minutes, **{"said-closing": "（会長）中村委員の質問は以上ですね。", "then": "send"}).text
    )
    url = reverse("settle_minutes", args=[minutes.pk])
    assert client.post(url, {"reason": ""}).status_code == 422
    assert client.post(url, {"reason": "本人の了解を得たため"}).status_code == 303
    for page in (minutes.get_absolute_url(), reverse("confirm_publication", args=[minutes.pk])):
        assert "発言の中に、委員の氏名があります" in client.get(page).text


def test_a_residents_name_within_a_remark_is_pointed_out_until_the_publication(client, meeting):
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    plain = "（会長）収納課長から、区民の皆様への説明がありました。"
    assert "思われる語" not in write(client, minutes, **{"said-opening": plain}).text
    page = write(client, minutes, **{"said-closing": "（会長）高橋花子様の件は以上です。", "then": "send"})
    assert "高橋花子様（氏名や学校名と思われる語）" in page.text
    url = reverse("settle_minutes", args=[minutes.pk])
    assert client.post(url, {"reason": ""}).status_code == 422
    assert client.post(url, {"reason": "本人の了解を得たため"}).status_code == 303
    assert "思われる語があります：高橋花子様" in client.get(reverse("confirm_publication", args=[minutes.pk])).text


OPEN_SPEECH = "（情報公開課長）――― 資料１に基づいて説明 ―――"
CLOSED_SPEECH = "（会長）捜索用端末の件です。\n（収納課長）――― 資料２に基づいて説明 ―――"
CLOSE = "（会長）以上で閉会します。"


def with_papers(meeting):
    for item in meeting.items.all():
        add_paper(item, title="資料", text="本文", is_ready=True, actor=SYSTEM)
    name_ward_speakers(meeting, titles=["情報公開課長", "収納課長"], actor=SYSTEM)
    return begin_minutes(adjourned(meeting), actor=SYSTEM)


def test_speech_is_never_sorted_round_a_closed_item_by_a_guess(client, meeting):
    first, second = meeting.items.all()
    second.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="個人の事案のため")
    minutes = with_papers(meeting)
    titled = [first.title, OPEN_SPEECH, second.title, CLOSED_SPEECH]
    for name, parts, words in (
        ("transcript", [OPEN_SPEECH, CLOSED_SPEECH, CLOSE], f"「{first.title}」「{second.title}」「閉会」の行がない"),
        ("transcript", [*titled, CLOSE], "「閉会」の行がない"),
        (f"said-{first.pk}", titled, "その議題の「発言の追加」に入力"),
    ):
        refused = write(client, minutes, **{name: "\n".join(parts)})
        assert (refused.status_code, words in refused.text, CLOSED_SPEECH in refused.text) == (422, True, True)
    assert not minutes.has_speech
    write(client, minutes, transcript="\n".join([*titled, "閉会", CLOSE]))
    public = lines(sheets.public_values(publish_minutes(settled(minutes), actor=SYSTEM)))
    assert [speaker for speaker, _ in public] == ["", "情報公開課長", "", "非公開", "会長"]
    assert public[-1] == ("会長", "以上で閉会します。")


def test_a_transcript_without_titles_goes_to_the_end(client, meeting):
    minutes = with_papers(meeting)
    write(client, minutes, transcript=f"{OPEN_SPEECH}\n{CLOSED_SPEECH}")
    assert [row.item for row in minutes.utterances.filter(kind="")] == [None] * 3


@pytest.mark.parametrize("is_named_first", [True, False])
def test_a_pasted_line_of_explanation_is_printed_once(client, meeting, is_named_first):
    item = meeting.items.first()
    minutes = with_papers(meeting)
    steps = [
        {f"explainer-{item.pk}": "情報公開課長"},
        {f"said-{item.pk}": f"（会長）説明をお願いします。\n{OPEN_SPEECH}"},
    ]
    for typed in steps if is_named_first else reversed(steps):
        write(client, minutes, **typed)
    minutes = settled(minutes)
    assert [speaker for speaker, _ in printed(minutes)] == ["", "会長", "情報公開課長", ""]
    assert minutes_changes(minutes) == []


@pytest.mark.parametrize("known_from", ["times", "transcript"])
def test_the_proceedings_follow_the_order_heard_and_the_agenda_stays(client, meeting, known_from):
    closed, heard_first = meeting.items.all()
    closed.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="人事")
    for item, minute in ((heard_first, 5), (closed, 25)):
        if known_from == "times":
            begin_items(meeting, [item], at=time(10, minute), actor=SYSTEM)
        record_outcome(item, result=Result.APPROVED, at=time(10, minute + 10), actor=SYSTEM)
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    announced = sheets.values(minutes)["parts"]
    said = {
        "opening": "（会長）開会します。",
        heard_first.pk: "（会長）ここからは非公開とします。",
        closed.pk: "（委員）伏せる話です。",
        "closing": "（会長）以上で閉会します。",
    }
    if known_from == "times":
        write(client, minutes, **{f"said-{key}": words for key, words in said.items()})
    else:
        transcript = "{}\n財産調査について\n{}\n基準の見直しについて\n{}\n閉会\n{}".format(*said.values())
        write(client, minutes, transcript=transcript)
    minutes = publish_minutes(settled(minutes), actor=SYSTEM)
    assert [text for _, text in lines(sheets.public_values(minutes))] == [
        "開会します。", SECOND, "ここからは非公開とします。", "原案どおり承認",
        "諮問（１）【諮問第１号】非公開の議題", "議題１件を、非公開で審議しました。", "以上で閉会します。",
    ]  # fmt: skip
    assert minutes.utterances.get(text="伏せる話です。").item == closed
    assert sheets.values(minutes)["parts"] == announced
    heard_first.store_as(SYSTEM, action="begin_items", begun_at=time(10, 50))
    assert printed(minutes)[1] == ("", SECOND)  # Finalized minutes print their stored rows.


def test_a_rearranged_agenda_and_then_the_start_times_overrule_the_order_of_the_draft(client, meeting):
    first, second = meeting.items.all()
    minutes = begin_minutes(meeting, actor=SYSTEM)
    write(client, minutes, **{f"said-{first.pk}": "（委員）基準の話です。"})
    meeting.refresh_from_db()
    order = [(first.block_id, [second.pk, first.pk])]
    arrange_agenda(meeting, order=order, agenda_lock=meeting.agenda_lock, actor=SYSTEM)
    assert printed(minutes)[-1] == ("委員", "基準の話です。")
    for item, minute in ((first, 5), (second, 25)):
        item.refresh_from_db()
        item.store_as(SYSTEM, action="begin_items", begun_at=time(10, minute))
    page = write(
        client, minutes, transcript="財産調査について\n（委員）調査の話です。\n基準の見直しについて\n（会長）はい。"
    )
    assert "審議開始の時刻の順" in page.text
    assert printed(minutes)[-1] == ("委員", "調査の話です。")
