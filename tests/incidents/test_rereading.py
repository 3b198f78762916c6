"""A free text is marked when a fact that it speaks of changes, and is edited or ticked before its paper goes out."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import accept_incident
from incidents.models import AccountVersion, StatementKind
from incidents.public_explanation.facts import facts_of
from incidents.public_explanation.status import AccountNotReady, explanation_status
from incidents.public_explanation.versions import PARTS
from incidents.rereading import topics
from incidents.rereading.paper_marks import outdated_sections
from incidents.rereading.services import OutdatedTexts
from incidents.statements import services
from incidents.statements.draft_warnings import cautions_of
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches import desk as papers
from tests.ending import end_transaction
from tests.incidents import test_statements as statements
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import answered, confirmed, edited, known, ticked
from tests.incidents.test_public_explanation import PRESS, TODAY, WORDS, accepted, at_account, public_page, published
from tests.incidents.test_simple_cases import plain
from tests.incidents.test_statements import complete, drafted, event, issued, page, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.visiting import words_of

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
FINAL = StatementKind.FINAL
LOST = "150名分の納付者データを入れたUSBメモリを紛失した。"
FEARED = "個人情報が漏えいしたおそれがあります。\n対象の個人情報は、回収できていません。"
YESTERDAY = TODAY - timedelta(days=1)


@pytest.fixture
def office():
    return DeskUser(officer_with_policy())


def loss(**values):
    given = CLEAR | {
        "summary": LOST,
        "cause": "確認不足",
        "leakage": "feared",
        "recovery": "none",
        "data_items": "氏名",
    }
    incident = known(str(YESTERDAY), figures="150名分", has_private_note=True, **given | values)
    return answered(incident, TODAY, rule43_4="yes")


def changed(incident, figures="150名分", **values):
    incident.refresh_from_db()
    return edited(incident, figures, **values)


def report(incident, kind=PROMPT):
    incident.refresh_from_db()
    return complete(drafted(incident, kind, "act", TODAY))


def marked(paper):
    paper.refresh_from_db()
    return [mark.key for mark in outdated_sections(paper)]


def at(user, name, paper):
    end_transaction()
    user.page = user.open(page(name, paper))
    return user


def marked_boxes(user):
    return user.page.root.xpath("//*[@class='account-marked']//*[self::textarea or @type='text']/@name")


def box(user, name):
    return user.page.root.xpath("string(//textarea[@name=$name])", name=name).strip()


def test_every_part_is_declared_and_every_declared_fact_exists(office):
    declared = [*topics.ACCOUNT_PARTS.values(), topics.EVENT_TEXT[1], topics.MEASURE_TEXT[1]]
    declared += [topics.typed_line_topics("own_words"), *(found for _key, found in topics.INCIDENT_TEXTS.values())]
    assert {label for found in declared for label in (*found.facts, *found.once_known)} <= facts_of(loss()).keys()
    assert tuple(topics.ACCOUNT_PARTS) == PARTS


class TestReport:
    def test_a_count_from_before_the_correction_is_shown_to_drafter_and_approver_and_takes_one_tick(self, office):
        incident = loss()
        issued(report(incident), TODAY)
        final = report(changed(incident, "180名分"), FINAL)
        papers.choose()
        desk = papers.office()
        clerk = DeskUser(desk.clerk)
        assert "150は変更前の数です" in at(clerk, "complete_statement", final).text
        assert "件数・人数（150名分→180名分）が変わりました" in at(clerk, "issue_statement", final).text
        assert "事実が変わる前の文があります" in clerk.click("決裁依頼", status=422).text
        clerk.click("決裁依頼", reread=True)
        head = DeskUser(desk.head)
        head.page = head.open(reverse("approve_dispatch", args=[papers.dispatch_of(final).pk]))
        assert "150は変更前の数です。この記載で正しいことは、確認済みです。" in head.text

    @pytest.mark.parametrize(
        ("written", "change", "key"),
        [
            ({}, {"leakage": "no"}, "overview"),
            ({}, {"data_items": "氏名、住所"}, "overview"),
            ({"recovery": ""}, {"recovery": "all"}, "overview"),
            (
                {"secondary_damage": "none", "secondary_damage_note": "戻っていないため、広まるおそれがある。"},
                {"recovery": "all", "summary": "紛失した。"},
                "secondary_damage",
            ),
            (
                {"recovery_note": "柳沢千鶴子宅を訪ねたが、1枚も回収できていない。"},
                {
                    "recovery": "all",
                    "summary": "紛失した。",
                    "recovery_note": "対象者の自宅を訪ねたが、1枚も回収できていない。",
                },
                "overview",
            ),
            ({"recovery_note": "捜索中である。"}, {"recovery": "all", "summary": "紛失した。"}, "overview"),
            (
                {"secondary_damage_note": "不審な電話はない。"},
                {"secondary_damage": "happened"},
                "secondary_damage",
            ),
        ],
    )
    def test_an_unedited_text_holds_up_the_issue(self, office, written, change, key):
        draft = report(changed(loss(**written), **change))
        assert marked(draft) == [key]
        with pytest.raises(OutdatedTexts):
            issued(draft, TODAY)

    def test_a_text_that_was_changed_with_or_after_its_fact_is_not_marked(self, office):
        incident = changed(loss(), "180名分", summary="USBメモリを紛失した。")
        assert marked(report(incident)) == []
        assert marked(report(changed(incident, "180名分", cause="施錠の失念"))) == []

    def test_the_first_answer_on_secondary_damage_marks_no_summary_but_a_revised_one_does(self, office):
        incident = changed(loss(), secondary_damage="none")
        assert marked(report(incident)) == []
        assert marked(report(changed(incident, secondary_damage="happened"))) == ["overview"]

    def test_an_edit_that_leaves_the_former_count_still_needs_the_tick(self, office):
        draft = report(changed(loss(), "180名分", summary=f"{LOST}警察に届け出た。"))
        assert [(mark.changes, mark.counts) for mark in outdated_sections(draft)] == [([], [150])]

    def test_a_tick_lasts_into_the_next_report_until_a_fact_changes_again(self, office):
        incident = changed(loss(), "180名分")
        first = report(incident)
        at(office, "complete_statement", first).click("保存して確認", reread=True)
        issued(first, TODAY)
        assert marked(report(incident, FINAL)) == []
        assert marked(report(changed(incident, "200名分"), FINAL)) == ["overview"]

    def test_a_tick_from_a_page_that_missed_a_change_does_not_count(self, office):
        incident = changed(loss(), "180名分")
        draft = report(incident)
        at(office, "complete_statement", draft)
        changed(incident, "180名分", recovery="all")
        office.click("保存して確認", reread=True)
        assert marked(draft) == ["overview"]

    def test_the_offices_own_line_keeps_its_age_in_a_later_report_and_in_a_correction(self, office):
        incident = loss()
        first = report(incident)
        first = issued(statements.edited(first, overview=f"{texts(first)['overview']}\n捜索を続けている。"), TODAY)
        changed(incident, recovery="all", summary="紛失したが、発見した。")
        correct_dispatch(papers.dispatch_of(first), on=TODAY, actor=SYSTEM)
        correction = services.refresh_statement(incident.statements.last(), on=TODAY, actor=SYSTEM)
        for draft in (correction, report(incident, FINAL)):
            assert [mark.lines for mark in outdated_sections(draft)] == [["捜索を続けている。"]]

    def test_the_cause_and_a_line_of_the_course_are_marked_when_the_day_is_corrected(self, office):
        incident = loss(summary="紛失した。", cause="当日は応援の職員のみだった")
        event(incident, str(YESTERDAY), "電車内で紛失")
        changed(incident, occurred_on=str(TODAY - timedelta(days=4)), summary="電車内で紛失した。")
        assert marked(report(incident)) == ["events", "cause"]

    def test_a_report_that_was_already_made_is_recorded_without_a_tick_and_its_text_stays_old(self, office):
        incident = changed(loss(), "180名分")
        draft = report(incident)
        at(office, "issue_statement", draft).click("既に送付した書類を登録")
        assert not office.page.root.xpath("//*[@name='reread']")
        office.click("送付済みとして登録", sent_on=str(TODAY), means=True)
        draft.refresh_from_db()
        assert draft.status == PaperStatus.ISSUED
        assert marked(report(incident, FINAL)) == ["overview"]

    def test_the_web_form_gets_no_text_until_it_is_reread(self, office):
        draft = report(changed(loss(), "180名分"))
        assert not at(office, "copy_statement", draft).page.root.xpath("//textarea")
        office.click("文の再確認").click("保存して確認", reread=True)
        assert at(office, "copy_statement", draft).page.root.xpath("//textarea")

    def test_a_tick_keeps_the_approval_and_an_outdated_account_holds_up_nothing(self, office):
        incident = loss()
        confirmed(incident, **WORDS)
        papers.choose()
        desk = papers.office()
        final = report(incident, FINAL)
        papers.approved(final, desk, TODAY)
        assert explanation_status(changed(incident, channel="medium")).needs_review  # No report prints the channel.
        clerk = at(DeskUser(desk.clerk), "issue_statement", final).click("発出してPDFを作成", status=422)
        clerk.click("発出してPDFを作成", reread=True)
        final.refresh_from_db()
        assert final.status == PaperStatus.ISSUED


def test_the_own_words_of_a_letter_are_marked_though_it_prints_no_count(office):
    incident = loss()
    confirmed(incident, **WORDS)
    letter = statements.edited(drafted(incident, StatementKind.NOTICE, day=TODAY), own_words="対象は150名です。")
    confirmed(changed(incident, "180名分"), **WORDS)
    assert "150は変更前の数です" in "".join(cautions_of(letter))
    with pytest.raises(OutdatedTexts):
        issued(letter, TODAY)
    ticked(letter)
    assert issued(letter, TODAY).status == PaperStatus.ISSUED


class TestAccount:
    def test_a_state_from_before_the_all_clear_is_marked_and_must_be_edited_or_ticked(self, office):
        incident = loss(secondary_damage="none")
        confirmed(incident, state=FEARED, title="", **WORDS)
        changed(published(incident), leakage="no", loss="no", damage="no", recovery="all")
        assert marked_boxes(at_account(office, incident)) == ["summary", "state"]
        answers = {"tells_*": "yes", "checked_summary": True}
        assert "「現在の状況」は、事実が変わる前の文です" in office.click(PRESS, status=422, **answers).text
        office.click(PRESS, status=422, state=f"{FEARED}。")
        office.click(PRESS, state="見つかりました。")
        assert explanation_status(incident).version.ticked_parts == ["summary"]
        assert marked_boxes(at_account(office, incident)) == []

    def test_the_course_is_marked_when_the_day_of_the_slip_is_corrected(self, office):
        incident = accepted(YESTERDAY)
        confirmed(incident, course="1月5日｜窓口で誤って交付", **WORDS)
        changed(incident, "2名分", occurred_on=str(TODAY - timedelta(days=4)))
        assert "course" in marked_boxes(at_account(office, incident))
        assert office.page.root.xpath("//details[@open]//textarea[@name='course']")
        office.click(PRESS, status=422)
        office.click(PRESS, checked_course=True)

    def test_a_copy_is_as_old_as_the_departments_text(self, office):
        incident = changed(accepted(recovery="none", recovery_note="引き続き捜索している。"), "2名分", recovery="all")
        at_account(office, incident).click("「現在の状況」に写す").click(PRESS, status=422, **WORDS)
        assert marked_boxes(office) == ["state"]
        office.click(PRESS, state="全て回収しました。")

    @pytest.mark.parametrize("start", ["", "区民の自宅と"])
    def test_a_copy_stays_old_when_only_a_name_is_taken_out_of_it(self, office, start):
        rest = "バスの営業所を訪ねたが、見つかっていない。"
        incident = changed(accepted(recovery="none", recovery_note=f"長谷部宅と{rest}"), "2名分", recovery="all")
        at_account(office, incident).click(PRESS, status=422, **WORDS | {"state": start + rest})
        assert marked_boxes(office) == ["state"]

    def test_a_confirmed_copy_is_marked_again_when_only_the_words_around_it_change(self, office):
        copy = "営業所を訪ねたが、1枚も回収できていない。"
        incident = accepted(recovery="none", recovery_note=copy)
        confirmed(incident, state=copy, **WORDS)
        at_account(office, changed(incident, "2名分", recovery="all"))
        office.click(PRESS, status=422, state=f"全て回収しました。{copy}")
        assert "state" in marked_boxes(office)

    def test_a_tick_does_not_outlast_a_further_change(self, office):
        incident = accepted(recovery="none")
        confirmed(incident, **WORDS)
        at_account(office, changed(incident, "2名分", recovery="part"))
        changed(incident, "2名分", recovery="all")
        office.click(PRESS, status=409, **{"checked_*": True}).click(PRESS, status=422)
        office.click(PRESS, **{"checked_*": True})

    def test_a_text_that_an_earlier_release_confirmed_unread_is_marked_and_the_page_stays(self, office):
        incident = loss(secondary_damage="none")
        first = confirmed(incident, state=FEARED, **WORDS)
        shown = public_page(published(incident))
        incident = changed(incident, recovery="all")
        texts_then = {name: getattr(first, name) for name in (*PARTS, "shown", "confirmed_on")}
        AccountVersion(incident=incident, number=2, facts=facts_of(incident), **texts_then).save_as(
            SYSTEM, action="confirm_account"
        )
        assert (explanation_status(incident).needs_review, public_page(incident)) == (False, shown)
        release = services.draft_statement(incident, kind="press-release", law="", paper_day=TODAY, actor=SYSTEM)
        with pytest.raises(AccountNotReady, match="現在の状況"):
            issued(complete(release), TODAY)
        at_account(office, incident).click(PRESS, **{"checked_*": True})
        assert issued(release, TODAY).status == PaperStatus.ISSUED


class TestTwoEditors:
    NAMED = "見本団地の方の通知書を別の方に郵送しました。"

    @pytest.fixture
    def editors(self, office):
        incident = accepted()
        confirmed(incident, **WORDS | {"summary": self.NAMED})
        second = at_account(DeskUser(person(Role.OFFICE)), incident)
        at_account(office, incident).click(PRESS, summary=WORDS["summary"])
        return incident, second

    def test_a_second_save_keeps_its_own_change_and_not_the_removed_words(self, editors):
        incident, second = editors
        second.click(PRESS, status=409, cause="別の原因です。").click(PRESS)
        account = explanation_status(incident).account
        assert (account.summary, account.cause) == (WORDS["summary"], "別の原因です。")

    def test_where_both_changed_a_text_the_saved_one_is_in_the_box_and_the_typed_one_beside_it(self, editors):
        incident, second = editors
        second.click(PRESS, status=409, summary=f"{self.NAMED}お詫びします。")
        assert box(second, "summary") == WORDS["summary"]
        assert f"{self.NAMED}お詫びします。" in words_of(second.page.root.find_class("account-marked")[0])
        second.click(PRESS)
        assert explanation_status(incident).account.summary == WORDS["summary"]

    def test_the_page_that_closes_a_plain_incident_brings_none_back_either(self, office):
        incident = accept_incident(plain(), actor=SYSTEM)
        confirmed(incident, **WORDS | {"summary": self.NAMED})
        end_transaction()
        office.page = office.open(reverse("settle_incident", args=[incident.pk]))
        confirmed(incident, **WORDS)
        end_transaction()
        office.click("この内容で", status=409)
        assert box(office, "summary") == WORDS["summary"]
