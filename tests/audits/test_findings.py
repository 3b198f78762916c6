"""指摘事項: told with the result, put right with a proof, followed up until it is done."""

from copy import deepcopy
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from oversight.audits.independence import OwnDepartment, OwnReport
from oversight.audits.models import AuditFinding, FindingStatus, IndexedChange, Reply
from oversight.audits.services.findings import (
    add_finding,
    confirm_improvement,
    edit_finding,
    move_finding_due,
    return_improvement,
    withdraw_finding,
)
from oversight.audits.services.planning import edit_audit
from oversight.audits.services.results import attach_audit_evidence, reopen_audit, settle_audit
from oversight.audits.trail import indexing
from oversight.audits.trail.unreviewed_changes import without_second_person
from oversight.audits.views.printouts import improvement_fragment, result_fragment
from tests.audits.factories import DUE_ON, HELD_ON, TODAY, AuditItemFactory, answered, found, picture, planned, reported
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


_item, item = shared(AuditItemFactory)


class TestAFinding:
    _rows, finding = shared(found, scope="class")

    def test_a_finding_is_put_right_returned_and_at_last_done(self, finding):
        """The whole way, as the department and the office go it."""
        clerk, office = signed_in(Role.CLERK, finding.audit.department), signed_in(Role.OFFICE)
        head = person(Role.HEAD, finding.audit.department)
        page = reverse("report_improvement", args=[finding.pk])
        said = boxes(clerk, page) | {"improvement": "貸出簿を作った", "improved_on": timezone.localdate().isoformat()}
        assert clerk.post(page, said).status_code == 422  # without a proof
        proof = SimpleUploadedFile("貸出簿.png", picture().content)
        assert clerk.post(page, said | {"proof": proof}).status_code == 303
        assert "改善の報告あり" in office.get(finding.get_absolute_url()).content.decode()

        back = reverse("return_improvement", args=[finding.pk])
        assert office.post(back, {"reason": "7月の分がありません。"}).status_code == 303
        assert Notice.objects.filter(user=head, text__contains="差し戻されました").exists()
        again = clerk.get(finding.get_absolute_url()).content.decode()
        assert all(words in again for words in ("差戻し", "7月の分がありません。", "貸出簿を作った"))

        said = boxes(clerk, page) | {"improved_on": timezone.localdate().isoformat()}
        assert clerk.post(page, said | {"proof": ""}).status_code == 303  # the proof of before stays
        assert "7月の分がありません。" in clerk.get(finding.get_absolute_url()).text
        assert office.post(reverse("confirm_improvement", args=[finding.pk])).status_code == 303
        finding.refresh_from_db()
        assert (finding.status, finding.proof.name) == (FindingStatus.DONE, "貸出簿.png")

    def test_the_proof_of_a_returned_report_stays_open_to_its_readers(self, finding):
        first = reported(finding)
        reported(return_improvement(first, reason="不十分", actor=SYSTEM, on=TODAY), proof=picture("追加.png"))
        download = reverse("download_file", args=[first.proof_id])
        readers = [signed_in(Role.CLERK, finding.audit.department), signed_in(Role.AUDITOR), signed_in(Role.CLERK)]
        assert [reader.get(download).status_code for reader in readers] == [200, 200, 404]
        assert f'href="{download}">記録簿.png' in readers[1].get(finding.get_absolute_url()).text

    def test_only_the_audited_department_and_the_office_see_it(self, finding):
        finding = reported(finding)
        pages = [finding.get_absolute_url(), reverse("download_file", args=[finding.proof_id])]
        readers = [signed_in(Role.HEAD, finding.audit.department), signed_in(Role.AUDITOR), signed_in(Role.CLERK)]
        assert [[reader.get(page).status_code for page in pages] for reader in readers] == [
            [200, 200],
            [200, 200],
            [404, 404],
        ]

    def test_what_was_told_is_not_reworded(self, finding):
        with pytest.raises(DomainError, match="指摘事項を編集できません"):
            edit_finding(finding, item=None, text="別の文", due_on=None, lock=finding.lock, actor=SYSTEM, on=TODAY)

    def test_an_improvement_that_cannot_be_is_refused_by_name(self, finding):
        for given, words in [
            ({"improved_on": TODAY + timedelta(days=1)}, "本日以前の日"),
            ({"improved_on": HELD_ON - timedelta(days=1)}, "監査実施日より前"),
            ({"proof": None}, "改善を示す資料"),
        ]:
            with rolled_back((given, words)):
                with pytest.raises(ValidationError, match=words):
                    reported(deepcopy(finding), **given)
                assert AuditFinding.objects.get().status == FindingStatus.OPEN

    def test_a_later_day_is_given_with_a_reason_and_told(self, finding):
        clerk = person(Role.CLERK, finding.audit.department)
        later = DUE_ON + timedelta(days=30)
        move_finding_due(finding, due_on=later, reason="規程の改正を待つため", actor=SYSTEM, on=TODAY)
        assert AuditFinding.objects.get().due_on == later
        assert Notice.objects.filter(user=clerk, text__contains="令和7年1月26日になりました").exists()
        with pytest.raises(ValidationError, match="本日以後"):
            move_finding_due(finding, due_on=TODAY - timedelta(days=1), reason="誤り", actor=SYSTEM, on=TODAY)


def _of_an_unmet_item():
    audit, item = planned(), AuditItemFactory(mark="オ", text="安全管理措置を行っている")
    person(Role.CLERK, audit.department)
    answered(audit, オ="unmet")
    finding = add_finding(audit, item=item, text="持出し簿がない", due_on=None, actor=SYSTEM, on=TODAY)
    settle_audit(audit, actor=SYSTEM, on=TODAY)
    return AuditFinding.objects.get(pk=finding.pk)


class TestWithdrawing:
    _rows, finding = shared(_of_an_unmet_item, scope="class")

    def test_the_last_finding_of_an_item_takes_its_answer_along_and_what_was_sent_stays(self, finding):
        office, page = signed_in(Role.OFFICE), reverse("withdraw_finding", args=[finding.pk])
        sent = set(Notice.objects.values_list("pk", "text"))
        typed = boxes(office, page) | {"reason": "別の部屋に保管されていたため。"}
        for reply, field in [("", "reply"), ("unmet", "reply"), ("met", "evidence")]:
            assert list(office.post(page, typed | {"reply": reply, "evidence": ""}).context["form"].errors) == [field]
        assert office.post(page, typed | {"reply": "met", "evidence": "持出し簿を確認"}).status_code == 303
        printed = result_fragment(finding.audit)
        assert [words in printed for words in ("行っていない", "持出し簿がない", "簿を確認")] == [False, False, True]
        now = set(Notice.objects.values_list("pk", "text"))
        assert (sent < now, len(now - sent)) == (True, 1)

    def test_it_is_refused_without_the_answer(self, finding):
        page = reverse("withdraw_finding", args=[finding.pk])
        assert signed_in(Role.OFFICE).post(page, {"reason": "誤り"}).status_code == 422
        with pytest.raises(DomainError, match="結果を選択"):
            withdraw_finding(finding, reason="誤り", actor=SYSTEM, on=TODAY)

    def test_a_stored_result_without_its_finding_says_that_it_is_withdrawn(self, finding):
        office = signed_in(Role.OFFICE)
        finding.store_as(SYSTEM, action="edit_finding", status=FindingStatus.WITHDRAWN, withdraw_reason="誤り")
        assert "行っていない（指摘事項は取消し）" in result_fragment(finding.audit)
        assert "確定を取り消して" in office.get(finding.audit.get_absolute_url()).text

    def test_before_the_settling_only_the_last_finding_asks_and_an_open_form_notices_it(self, finding):
        audit = reopen_audit(finding.audit, reason="追加のため", actor=SYSTEM, on=TODAY)
        other = add_finding(audit, item=finding.item, text="施錠がない", due_on=None, actor=SYSTEM, on=TODAY)
        office, page = signed_in(Role.OFFICE), reverse("withdraw_finding", args=[finding.pk])
        assert list(office.get(page).context["form"].fields) == ["reason"]
        withdraw_finding(other, reason="誤り", actor=SYSTEM, on=TODAY)
        assert dict(office.get(page).context["form"].fields["reply"].choices).keys() == set(Reply.values)
        assert office.post(page, {"reason": "誤り", "reply": "none"}).status_code == 303
        assert (finding.item.answers.get().reply, finding.item.answers.get().audit.lock) == ("none", audit.lock + 1)


def test_nothing_is_put_right_before_the_result_is_settled():
    finding = add_finding(planned(), item=None, text="施錠", due_on=None, actor=SYSTEM, on=TODAY)
    with pytest.raises(DomainError, match="監査の結果が確定してから"):
        reported(finding)


def test_nobody_confirms_the_improvement_of_the_own_department():
    disclosure = DepartmentFactory(name="開示の課")
    finding = reported(found(disclosure))
    with pytest.raises(OwnDepartment):
        confirm_improvement(finding, actor=person(Role.OFFICE, disclosure), on=TODAY)
    assert confirm_improvement(finding, actor=person(Role.AUDITOR), on=TODAY).status == FindingStatus.DONE


def test_the_list_shows_what_is_open_what_is_late_and_all():
    done = confirm_improvement(reported(found(text="済んだもの")), actor=SYSTEM, on=TODAY)
    late = found(done.audit.department, due_on=date(2024, 10, 15), text="遅れたもの")
    found(done.audit.department, due_on=timezone.localdate() + timedelta(days=9), text="これからのもの")
    clerk = signed_in(Role.CLERK, done.audit.department)

    def listed(show):
        return [row.text for row in clerk.get(f"{reverse('finding_list')}?show={show}").context["rows"]]

    assert listed("") == [late.text, "これからのもの"]
    assert listed("late") == [late.text]
    assert set(listed("all")) == {done.text, late.text, "これからのもの"}
    assert signed_in(Role.CLERK).get(reverse("finding_list")).context["rows"] == []


def test_whoever_entered_a_report_confirms_it_only_if_nobody_else_can_and_is_then_listed(client):
    auditor = person(Role.AUDITOR, name="見本 監査")
    first, second = (reported(found(), actor=auditor) for _ in range(2))
    confirm_improvement(first, actor=auditor, on=TODAY)
    colleague = person(Role.OFFICE, name="見本 公開")
    with pytest.raises(OwnReport):
        confirm_improvement(second, actor=auditor, on=TODAY)
    client.force_login(auditor)
    assert reverse("confirm_improvement", args=[second.pk]) not in client.get(second.get_absolute_url()).text
    waiting = [[task.is_awaited for task in tasks(user, "audit_findings")] for user in (auditor, colleague)]
    assert waiting == [[True], [False]]
    done = confirm_improvement(second, actor=colleague, on=TODAY)
    client.force_login(person(Role.HEAD, done.audit.department))
    for text in (client.get(done.get_absolute_url()).text, improvement_fragment(done)):
        assert all(words in text for words in ("報告の入力者", "見本 監査", "確認者", "見本 公開"))
    end_transaction()
    indexing.complete()
    today = timezone.localdate()
    assert [row.record for row in without_second_person(today, today)["自己承認"]] == [first.pk]


def test_an_officer_only_waits_for_the_confirmation_of_the_own_department():
    officer = person(Role.OFFICE, reported(found()).audit.department)
    assert [task.is_awaited for task in tasks(officer, "audit_findings")] == [True]


def test_a_plan_is_not_moved_to_a_day_on_which_its_department_has_ended():
    audit = planned(DepartmentFactory(valid_to=HELD_ON + timedelta(days=1)))
    given = {"kind": audit.kind, "with_security": False, "lock": audit.lock, "actor": SYSTEM}
    with pytest.raises(ValidationError, match="はありません"):
        edit_audit(audit, planned_on=HELD_ON + timedelta(days=1), **given)


def test_a_history_line_names_the_result_of_its_time(item):
    audit = planned()
    attach_audit_evidence(audit, item=item, file=picture(), actor=SYSTEM, on=TODAY)
    answered(audit, ア="unmet")
    answered(audit)
    end_transaction()
    indexing.complete()
    lines = IndexedChange.objects.filter(register="audits.auditanswer").order_by("sequence")
    assert [line.subject_label for line in lines] == ["ア：未記入", "ア：行っていない", "ア：行っている"]
