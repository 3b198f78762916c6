"""廃棄: what ran out is listed, kept longer where a department needs it, and destroyed at once, whole or not at all."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from disclosures.cases.services.erasing import StillKept, erase_request
from disclosures.models import Appeal, DisclosureRequest
from nerima_core.common import fiscal_year
from nerima_core.files.errors import Discarded
from nerima_core.files.forms import Upload
from nerima_core.files.models import StoredFile
from nerima_core.files.services import content_of
from nerima_core.files.storage import place_of, store
from nerima_core.history import verification
from nerima_core.history.bulk import create_all_as
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.organization.paper_approvals import PaperApproval, PaperApprovalMissing
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.services import name_ward
from registry.disposal import views
from registry.disposal.models import Disposal, DisposalItem, ItemStatus, KindRetention
from registry.disposal.services.deciding import decide_disposal, seal_of
from registry.disposal.services.drawing_up import draw_up_disposal, refresh_disposal
from registry.disposal.services.extending import extend_retention, take_back_retention
from registry.disposal.sheets import values as sheet_values
from registry.records.models import Attachment
from registry.records.papers.services.paper_parts import edit_attachment
from registry.records.proposals.services.documents import add_retention, number_proposal
from registry.records.proposals.services.steps import withdraw_proposal
from registry.records.states import Status
from tests.audits.factories import settled
from tests.disclosures.standing import again, closed, row_of
from tests.disposal.lists import confirmed_list
from tests.files.conftest import pdf
from tests.home.dashboards import days_left, tasks
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import assert_approved_on_paper, choose_one_officer
from tests.printing.papers import fold, text_of
from tests.records.factories import carry_on, change_of, draft, section, the_record
from tests.records.paper_factories import TEXTS, paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

CONTENTS = [pdf(), pdf(lambda made: made.add_blank_page()), pdf(lambda made: made.pages.extend([made.pages[0]] * 2))]
ON = date(2031, 5, 1)  # what ended in 令和7年度 and is kept for five years ran out on April 1


@pytest.fixture
def office():
    return DepartmentFactory(name="情報公開課")


@pytest.fixture
def clerk(office):
    return person(Role.OFFICE, office)


@pytest.fixture
def head(office):
    return person(Role.HEAD, office)


@pytest.fixture
def five():
    return add_retention(name="5年", years=5, actor=SYSTEM)


def filed(retention, *contents, until="令和8年3月31日", name="税務課", **values):
    """A decided 案件 with a linkage until that day; each of `contents` took the place of the attachment before it."""
    proposal = draft(department=values.pop("department", None) or section(name), linked_until=until, **values)
    attachment = Attachment(proposal=proposal, name="仕様書").save_as(SYSTEM, action="edit_attachment")
    for content in contents:
        attachment = edit_attachment(
            attachment, text="", is_third_party=False, lock=attachment.lock, actor=SYSTEM,
            upload=Upload("仕様書.pdf", content),
        )  # fmt: skip
    proposal = carry_on(proposal, Status.DECIDED)
    return number_proposal(proposal, document_number="", retention=retention, lock=proposal.lock, actor=SYSTEM)


def decide(disposal, actor, on_paper=None):
    return decide_disposal(disposal, seen=seal_of(disposal.items.due()), on=ON, actor=actor, on_paper=on_paper)


def states(disposal):
    return dict(disposal.items.values_list("document", "status"))


def one_ran_out():
    """The office's clerk and head, the 保存年限 of five years, and a 案件 with a file whose five years are over."""
    seed_layouts(SYSTEM)
    office, five = DepartmentFactory(name="情報公開課"), add_retention(name="5年", years=5, actor=SYSTEM)
    return person(Role.OFFICE, office), person(Role.HEAD, office), five, filed(five, CONTENTS[0])


class TestWithAFileThatRanOut:
    _rows, ward = shared(one_ran_out, scope="class")

    @pytest.mark.quick
    def test_the_list_names_what_ran_out_and_what_nobody_filled_in(self, ward):
        clerk, _, five, due = ward
        unfilled = filed(None)
        filed(five, until="令和8年4月1日")  # a year later
        filed(five, until="")  # in force
        filed(add_retention(name="永年", years=None, actor=SYSTEM))
        changed = filed(five)
        carry_on(
            change_of(the_record(changed), changed_on="令和5年4月", linked_until=""), Status.DECIDED
        )  # goes on from the first decision
        disposal = confirmed_list(ON, clerk)
        assert states(disposal) == {due.pk: ItemStatus.DUE, unfilled.pk: ItemStatus.UNFILLED}
        assert confirmed_list(ON, clerk) == disposal
        number_proposal(unfilled, document_number="", retention=five, lock=unfilled.lock, actor=SYSTEM)
        assert states(refresh_disposal(disposal, on=ON, actor=clerk)) == dict.fromkeys([due.pk, unfilled.pk], "due")

    def test_a_list_of_an_earlier_release_without_a_day_asks_the_office_for_one(self, client, ward):
        clerk, *_ = ward
        disposal = draw_up_disposal(due_on=ON, on=ON, actor=clerk)
        disposal.store_as(SYSTEM, action="move_disposal_due", reason="以前の版", due_on=None)
        (task,) = tasks(clerk, "disposals_without_due", ON)
        client.force_login(clerk)
        assert client.post(task.step_url, {"due_on": "2099-04-01", "reason": "期限の設定"}).status_code == 303
        assert [len(tasks(clerk, code, ON)) for code in ("disposals_without_due", "disposals_under_way")] == [0, 1]

    def test_the_decision_waits_for_each_department_until_its_day_and_names_who_has_not_confirmed(self, client, ward):
        clerk, head, five, due = ward
        other, due_on = filed(five, name="収納課"), ON + timedelta(days=14)
        filed(five, department=other.department, activity_name="別の業務")
        users = [person(Role.CLERK, proposal.department) for proposal in (due, other)]
        disposal = draw_up_disposal(on=ON, due_on=due_on, actor=clerk)

        def waiting(day=ON):
            return [len(tasks(user, "disposal_parts", day)) for user in users] + [
                len(tasks(head, "disposals_to_decide", day))
            ]

        def confirm(user):
            client.force_login(user)
            url = tasks(user, "disposal_parts", ON)[0].step_url
            assert client.post(url, {"seen": "of another list"}).status_code == 422
            assert client.post(url, {"seen": client.get(url).context["seen"]}).status_code == 303

        assert (waiting(), days_left(tasks(users[0], "disposal_parts", ON)[0], ON)) == ([1, 1, 0], 14)
        confirm(users[0])
        with refused(DomainError, "1課あります（収納課）"):
            decide(disposal, head)
        client.force_login(head)
        page = client.get(reverse("decide_disposal", args=[disposal.pk]))
        assert (page.context["unconfirmed"], "件を廃棄<" in page.text) == ([other.department], False)
        late = due_on + timedelta(days=1)
        assert (waiting(due_on), waiting(late)) == ([0, 1, 0], [0, 1, 1])
        assert [tasks(clerk, "disposals_under_way", day)[0].is_awaited for day in (ON, late)] == [True, False]
        with rolled_back("after the day"):
            decide_disposal(disposal, seen=seal_of(disposal.items.due()), on=late, actor=head)
        confirm(users[1])
        assert waiting() == [0, 0, 1]
        filed(five, department=due.department, activity_name="別の業務")
        refresh_disposal(disposal, on=ON, actor=clerk)
        assert waiting() == [1, 0, 0]
        confirm(users[0])
        decide(disposal, head)
        assert waiting() == [0, 0, 0]

    @pytest.mark.parametrize("way", ["added", "filled in", "no longer extended"])
    def test_a_document_that_falls_due_after_the_day_gives_its_department_a_new_day(self, ward, way, monkeypatch):
        clerk, head, five, due = ward
        unfilled, drawn = filed(None, name="収納課"), ON - timedelta(days=20)
        disposal = draw_up_disposal(on=drawn, due_on=drawn, actor=clerk)
        assert refresh_disposal(disposal, on=ON, actor=clerk).due_on == drawn
        if way == "added":
            filed(five, department=due.department, activity_name="別の業務")
        elif way == "filled in":
            number_proposal(unfilled, document_number="", retention=five, lock=unfilled.lock, actor=SYSTEM)
        else:
            item = extend_retention(disposal.items.due().get(), years=1, reason="係争中", actor=clerk)
            monkeypatch.setattr(timezone, "localdate", lambda *args: ON)
            take_back_retention(item, reason="誤り", actor=clerk)
        assert refresh_disposal(disposal, on=ON, actor=clerk).due_on == ON + timedelta(days=14)
        with refused(DomainError, "令和13年5月15日"):
            decide(disposal, head)

    def test_a_years_list_is_the_offices_task_until_it_is_drawn_up_with_a_day(self, client, ward):
        clerk, _, five, _ = ward
        name_ward("練馬区", actor=SYSTEM)
        assert tasks(clerk, "disposal_to_draw_up") == []
        KindRetention(kind="audit", period=five).save_as(SYSTEM, action="edit_reference")
        (task,) = tasks(clerk, "disposal_to_draw_up")
        client.force_login(clerk)
        today = timezone.localdate()
        sent = ("", today - timedelta(days=1), today)
        assert [client.post(task.url, {"due_on": day}).status_code for day in sent] == [422, 422, 303]
        assert (Disposal.objects.get().due_on, tasks(clerk, "disposal_to_draw_up")) == (today, [])

    def test_the_only_officer_decides_with_a_decision_on_paper_which_the_record_names(self, ward):
        choose_one_officer()
        officer = User.objects.get(pk=ward[0].pk)
        disposal = confirmed_list(ON, officer)
        with refused(PaperApprovalMissing):
            decide(disposal, officer)
        approval = PaperApproval(ON, "総務課長")
        assert sheet_values(decide(disposal, officer, approval))["by"].startswith("令和13年5月1日 総務課長決裁")

    @pytest.mark.quick
    def test_nothing_is_destroyed_while_one_document_is_in_use_again(self, ward):
        clerk, head, _, _ = ward
        case = closed(years=5)
        disposal = confirmed_list(ON, clerk)
        row_of(case, Appeal, outcome=case.outcomes.get(), filed_on=ON)
        with pytest.raises(DomainError, match=f"1件.*「{case.number}.*何も廃棄していません"):
            decide(disposal, head)
        assert set(states(disposal).values()) == {ItemStatus.DUE}
        assert StoredFile.objects.get().discarded_at is None
        decide(refresh_disposal(disposal, on=ON, actor=clerk), head)
        assert dict(disposal.items.values_list("kind", "status")) == {"proposal": "disposed", "request": "out"}

    def test_nothing_is_destroyed_whose_period_was_cleared_after_the_list_was_drawn_up(self, ward):
        clerk, head, _, due = ward
        disposal = confirmed_list(ON, clerk)
        number_proposal(due, document_number="", retention=None, lock=due.lock, actor=SYSTEM)
        with refused(DomainError, "廃棄の対象でなくなった文書"):
            decide(disposal, head)

    def test_what_a_department_keeps_longer_comes_back_when_that_is_over(self, ward):
        clerk, head, five, needed = ward
        other = filed(five, name="収納課")
        disposal = confirmed_list(ON, clerk)
        seen = seal_of(disposal.items.due())
        item, user = disposal.items.get(document=needed.pk), person(Role.CLERK, needed.department)
        extend_retention(item, years=2, reason="訴訟で使っている", actor=user)
        with pytest.raises(DomainError, match="確認中に一覧が更新されました"):
            decide_disposal(disposal, seen=seen, on=ON, actor=head)
        decide(disposal, head)
        with pytest.raises(DomainError, match="は、廃棄を決定済みのため変更できません"):
            extend_retention(item, years=3, reason="まだ使う", actor=user)
        later = [confirmed_list(ON.replace(year=year), clerk) for year in (2032, 2033)]
        assert [states(one) for one in later] == [{}, {needed.pk: ItemStatus.DUE}]
        assert states(disposal) == {needed.pk: ItemStatus.EXTENDED, other.pk: ItemStatus.DISPOSED}

    def test_the_record_lists_each_document_on_the_page_and_on_paper(self, client, ward):
        clerk, head, five, _ = ward
        filed(five)  # nothing of it to destroy
        disposal = decide(confirmed_list(ON, clerk), head)
        client.force_login(clerk)
        page = client.get(reverse("disposal_record", args=[disposal.pk])).text
        paper = fold(text_of(client.get(reverse("print_disposal", args=[disposal.pk])).content))
        for words in (
            "収納課の案件",
            "税務課",
            "令和8年3月31日",
            "5年",
            "ファイル1件（資料の添付1件）",
            "1件の文書について",
            "資料の本文",
            "なし（記録は残る）",
            head.name,
            "令和13年5月1日",
        ):
            assert words in page
            assert fold(words) in paper
        assert "1件（ほかに保存終了のみ1件）" in client.get(reverse("disposal_list")).text
        rows = client.get(disposal.get_absolute_url()).context["rows"]
        assert [row.shown_words for row in rows] == ["廃棄済", "保存終了（廃棄なし）"]
        assert "令和13年5月1日（添付ファイル1件を廃棄）" in client.get(rows[0].document_url).text

    def test_the_record_claims_no_destruction_of_a_file_that_another_document_still_uses(self, client, ward):
        clerk, head, _, _ = ward
        filed(None, CONTENTS[0])
        disposal = decide(confirmed_list(ON, clerk), head)
        client.force_login(clerk)
        sheet = client.get(reverse("disposal_record", args=[disposal.pk])).context["fragment"]
        assert ("廃棄したものはありません" in sheet, "ファイル1件は残る" in sheet, "廃棄しました" in sheet) == (
            True,
            True,
            False,
        )
        for url in (reverse("disposal_list"), disposal.get_absolute_url()):
            page = client.get(url).text.replace("廃棄済・保存終了", "")  # the filter's choice
            assert ("保存終了（廃棄なし）" in page, "廃棄済" in page, "廃棄しました" in page) == (True, False, False)
            assert "廃棄ずみ" in client.get(url, {"export": "csv-utf8"}).getvalue().decode("utf-8-sig")

    def test_a_file_that_documents_of_one_list_share_counts_as_destroyed_for_each(self, ward):
        clerk, head, five, _ = ward
        Attachment(proposal=filed(five), name="写し", file=StoredFile.objects.get()).save_as(
            SYSTEM, action="edit_attachment"
        )
        filed(five, CONTENTS[0])
        disposal = decide(confirmed_list(ON, clerk), head)
        assert [row["destroyed"] for row in sheet_values(disposal)["items"]] == ["ファイル1件（資料の添付1件）"] * 3

    def test_the_lists_take_the_same_statements_for_any_number_of_rows(self, client, ward):
        clerk, *_ = ward
        client.force_login(clerk)
        disposal = confirmed_list(ON, clerk)

        def statements():
            found = []
            for address in (reverse("disposal_list"), disposal.get_absolute_url()):
                with CaptureQueriesContext(connection) as asked:
                    client.get(address)
                found.append(len(asked))
            return found

        few = statements()
        confirmed_list(ON.replace(year=2032), clerk)
        more = {
            "disposal": disposal,
            "kind": "audit",
            "department": disposal.department,
            "finished_on": date(2020, 4, 1),
        }
        create_all_as([DisposalItem(document=pk, **more) for pk in range(40)], SYSTEM, action="draw_up_disposal")
        assert statements() == few


def test_kinds_without_years_of_their_own_follow_the_wards_rule(clerk, five, head):
    audit = settled()
    disposal = confirmed_list(ON, clerk)
    assert states(disposal) == {audit.pk: ItemStatus.UNFILLED}
    KindRetention(kind="audit", period=five).save_as(SYSTEM, action="edit_reference")
    assert states(refresh_disposal(disposal, on=ON, actor=clerk)) == {audit.pk: ItemStatus.DUE}
    assert disposal.items.get().department == disposal.department


def test_a_kind_that_is_kept_for_ever_is_not_listed_as_unfilled(clerk):
    settled()
    for_ever = add_retention(name="永年", years=None, actor=SYSTEM)
    KindRetention(kind="audit", period=for_ever).save_as(SYSTEM, action="edit_reference")
    assert states(confirmed_list(ON, clerk)) == {}


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_what_is_decided_is_gone_for_good_and_the_trail_is_whole(clerk, head, five):
    proposal, case, running = filed(five, *CONTENTS), closed(years=5), filed(five, until="", name="収納課")
    shared, earlier, own = StoredFile.objects.order_by("pk")
    Attachment(proposal=running, name="写し", file=shared).save_as(SYSTEM, action="edit_attachment")
    disposal = confirmed_list(ON, clerk)
    disposal = decide(disposal, head)
    assert [store().exists(place_of(file.digest)) for file in (shared, earlier, own)] == [True, False, False]
    with pytest.raises(Discarded):
        content_of(StoredFile.objects.get(pk=own.pk))
    with pytest.raises(CaseKeyErased):
        again(case).opened("subject")
    found = {(item.document, item.kind): (item.status, item.files, item.texts > 0) for item in disposal.items.all()}
    assert found == {(proposal.pk, "proposal"): ("disposed", 2, False), (case.pk, "request"): ("disposed", 0, True)}
    assert list(verification.verify()) == []
    with pytest.raises(NotPermitted):
        decide(disposal, head)


def test_what_a_later_file_still_attaches_outlasts_the_first_one(clerk, head, five):
    seed_layouts(SYSTEM)
    proposal = draft(department=section("税務課"), linked_until="令和8年3月31日")
    (row,) = paper_draft(proposal, texts=TEXTS | {"attachments": "・仕様書"}).attachments.in_use()
    edit_attachment(
        row.attachment, text="", is_third_party=False, lock=row.attachment.lock, actor=SYSTEM,
        upload=Upload("仕様書.pdf", CONTENTS[0]),
    )  # fmt: skip
    proposal = carry_on(proposal, Status.DECIDED)
    number_proposal(proposal, document_number="", retention=five, lock=proposal.lock, actor=SYSTEM)
    user = person(Role.CLERK, proposal.department)
    copied = draft(department=proposal.department, partner_name="別の会社")
    paper_draft(copied, texts=TEXTS | {"attachments": "※以下資料は、前回と同一のため省略する。\n・仕様書"})
    decide(confirmed_list(ON, clerk), head)
    assert content_of(StoredFile.objects.get()) == CONTENTS[0]
    copied = withdraw_proposal(copied, reason="中止のため", actor=user)
    number_proposal(copied, document_number="", retention=five, lock=copied.lock, actor=SYSTEM)
    later = date(fiscal_year.of(timezone.localdate()) + 7, 4, 1)
    last = confirmed_list(later, clerk)
    decide_disposal(last, seen=seal_of(last.items.due()), on=later, actor=head)
    assert StoredFile.objects.get().discarded_at is not None


@pytest.mark.both_engines
def test_an_extension_outlasts_a_complaint_and_binds_the_page_of_the_request(clerk, head):
    case = closed(years=5)
    disposal = confirmed_list(ON, clerk)
    extend_retention(disposal.items.get(), years=2, reason="訴訟で使っている", actor=clerk)
    with pytest.raises(StillKept, match="令和15年4月1日から"):
        erase_request(case, on=ON, actor=SYSTEM)
    assert [DisclosureRequest.objects.kept_long_enough(day).exists() for day in (ON, ON.replace(year=2033))] == [0, 1]
    complaint = row_of(case, Appeal, outcome=case.outcomes.get(), filed_on=ON)
    assert states(refresh_disposal(disposal, on=ON, actor=clerk)) == {case.pk: ItemStatus.OUT}
    complaint.is_removed = True
    complaint.save_as(SYSTEM, action="remove_appeal", reason="取り下げられた")
    assert states(refresh_disposal(disposal, on=ON, actor=clerk)) == {case.pk: ItemStatus.EXTENDED}


@pytest.mark.quick
def test_a_department_extends_on_the_page_and_only_the_offices_head_decides(client, clerk, head):
    one, over = add_retention(name="1年", years=1, actor=SYSTEM), "令和6年3月31日"
    mine, other = filed(one, until=over), filed(one, until=over, name="収納課")
    client.force_login(clerk)
    assert client.post(reverse("draw_up_disposal")).status_code == 422
    disposal = confirmed_list(timezone.localdate(), clerk)
    item = disposal.items.get(document=mine.pk)
    user = person(Role.HEAD, mine.department)
    client.force_login(user)
    page, extend = disposal.get_absolute_url(), reverse("extend_retention", args=[item.pk])
    decision = reverse("decide_disposal", args=[disposal.pk])
    assert [row.document for row in client.get(page).context["rows"]] == [mine.pk]
    assert client.get(reverse("extend_retention", args=[disposal.items.get(document=other.pk).pk])).status_code == 404
    assert client.get(decision).status_code == 403
    for years, words in (("0", "1年以上"), ("31", "30年まで"), ("令和15年", "数字で")):
        refused = client.post(extend, {"years": years, "reason": "使っている"})
        assert (refused.status_code, words in refused.text) == (422, True)
    assert client.post(extend, {"years": "３", "reason": "訴訟で使っている"}).status_code == 303
    assert f"延長（{fiscal_year.label(disposal.fiscal_year + 2)}まで保存）" in client.get(page).text
    client.force_login(head)
    asked = client.get(decision)
    assert "1件を廃棄<" in asked.text
    assert client.post(decision, {"seen": asked.context["seen"]}).status_code == 422  # not ticked
    changed = client.post(decision, {"seen": "of another list", "is_understood": "on"})
    assert (changed.status_code, "一覧が更新されました" in changed.text) == (422, True)
    assert client.post(decision, {"seen": changed.context["seen"], "is_understood": "on"}).status_code == 303
    assert "1件の保存を終了しました。廃棄したものはありません。" in client.get(page).text


@pytest.mark.parametrize("at_once", [0, 1], ids=["as a job", "in the request"])
def test_the_page_asks_the_only_officer_for_the_decision_on_paper(client, clerk, monkeypatch, at_once):
    monkeypatch.setattr(views, "AT_ONCE", at_once)
    filed(add_retention(name="1年", years=1, actor=SYSTEM), until="令和6年3月31日")
    disposal = confirmed_list(timezone.localdate(), clerk)
    choose_one_officer()
    client.force_login(clerk)
    url = reverse("decide_disposal", args=[disposal.pk])
    typed = {"seen": client.get(url).context["seen"], "is_understood": "on"}
    assert_approved_on_paper(client, url, typed, disposal)
