"""Self-checks with their remedies, and log reviews."""

from datetime import date

from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.rules import NotPermitted
from nerima_core.web.linked_counts import DONE, OPEN
from oversight.safeguards.board import evidence
from oversight.safeguards.board.columns import Cell
from oversight.safeguards.board.papers import evidence_fragment
from oversight.safeguards.board.rows import BoardRow, board_of
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import SelfCheckItem
from oversight.safeguards.services import logs, self_checks
from tests.audits.factories import picture
from tests.home.dashboards import groups, tasks
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import reported
from tests.organization.factories import person
from tests.safeguards import factories as made
from tests.safeguards.conftest import TODAY, YEAR, page_after, signed_in
from tests.writes import nothing_written, refused, rolled_back


def test_a_department_starts_from_last_year_beside_the_registers_and_a_no_needs_measure_and_day(ward):
    last = date(YEAR - 1, 10, 1)
    made.answered(made.plan(on=last), ward.late, unmet=1, on=last)
    client, sheet = signed_in(ward.clerk), ward.plan.sheets.get(department=ward.late)
    url, first = reverse("answer_self_check", args=[sheet.pk]), SelfCheckItem.objects.first().pk
    page = client.get(url)
    assert all(words in page.text for words in ("前年度：否（改善待ち）", "未受講 2人", "外部委託の台帳に"))
    assert " checked" not in page.text
    assert 'href="?adopt=1"' in page.text
    page = client.get(f"{url}?adopt=1")
    sent = {name: value for name, value in page.context["form"].initial.items() if value is not None}
    sent["requests_approval"] = "1"
    with nothing_written():
        refusal = client.post(url, sent | {f"measure_{first}": ""})
    assert set(refusal.context["form"].errors) == {f"measure_{first}", f"due_{first}"}
    assert client.post(url, sent | {f"due_{first}": "1/31"}).status_code == 303
    with refused(NotPermitted):
        self_checks.approve_self_check(sheet, actor=ward.clerk, on=TODAY)
    assert (
        "承認し、提出しました" in page_after(signed_in(ward.head), reverse("approve_self_check", args=[sheet.pk])).text
    )
    assert sheet.answers.unmet().values_list("status", "due_on").get() == ("open", date(YEAR + 1, 1, 31))


def test_a_late_save_is_refused_and_the_items_are_fixed_by_the_first(ward):
    client, sheet = signed_in(ward.clerk), ward.plan.sheets.get(department=ward.late)
    url, count = reverse("answer_self_check", args=[sheet.pk]), SelfCheckItem.objects.count()
    assert [client.post(url, {"lock": 0}).status_code for _ in range(2)] == [303, 422]
    SelfCheckItem(text="追加", position=1).save_as(ward.office, action="edit_reference")
    assert len(self_checks.answers_of(sheet, TODAY)) == count
    with refused(ValidationError, "項目1の回答"):
        self_checks.submit_self_check(sheet, actor=ward.clerk, on=TODAY)


def test_a_no_is_followed_up_and_each_step_goes_back(ward):
    row = ward.sheet.answers.unmet().get()

    def waits_for():
        return [user for user in (ward.tax_clerk, ward.clerk, ward.office) if groups(user, only="self_check_remedies")]

    assert waits_for() == [ward.tax_clerk, ward.office]
    report = {"improvement": "作成した。", "improved_on": TODAY, "actor": ward.tax_clerk, "on": TODAY}
    row = self_checks.report_remedy(row, proof=picture(), lock=0, **report)
    download = reverse("download_file", args=[row.proof_id])
    assert [signed_in(user).get(download).status_code for user in (ward.office, ward.clerk)] == [200, 404]
    assert waits_for() == [ward.office]
    self_checks.confirm_remedy(row, actor=ward.office)
    assert waits_for() == []
    self_checks.return_remedy(row, reason="不十分", actor=ward.office, on=TODAY)
    assert ward.tax_clerk in waits_for()
    self_checks.return_self_check(ward.sheet, reason="再点検", actor=ward.office, on=TODAY)
    assert (waits_for(), len(groups(ward.tax_clerk, only="self_checks"))) == ([], 1)
    with refused(DomainError, "差し戻されています"):
        self_checks.report_remedy(row, lock=1, **report)


def test_the_proof_of_a_returned_remedy_stays_open_to_its_readers(ward):
    report = {"improvement": "作成した。", "improved_on": TODAY, "actor": ward.tax_clerk, "on": TODAY}
    first = self_checks.report_remedy(ward.sheet.answers.unmet().get(), proof=picture(), lock=0, **report)
    row = self_checks.return_remedy(first, reason="不十分", actor=ward.office, on=TODAY)
    self_checks.report_remedy(row, proof=picture("追加.png"), lock=row.lock, **report)
    download = reverse("download_file", args=[first.proof_id])
    readers = [signed_in(user) for user in (ward.office, ward.tax_clerk, ward.clerk)]
    assert [reader.get(download).status_code for reader in readers] == [200, 200, 404]
    assert f'href="{download}">記録簿.png' in readers[0].get(row.get_absolute_url()).text


def test_whoever_entered_a_remedy_confirms_it_only_if_nobody_else_can(ward):
    row = ward.sheet.answers.unmet().get()
    self_checks.report_remedy(row, improvement="作成した。", improved_on=TODAY, lock=0, actor=ward.office, on=TODAY)

    def offers(user):
        (task,) = tasks(user, "self_check_remedies")
        page = signed_in(user).get(row.get_absolute_url()).text
        return not task.is_awaited, reverse("confirm_remedy", args=[row.pk]) in page

    assert offers(ward.office) == (True, True)
    with rolled_back("alone"):
        assert self_checks.confirm_remedy(row, actor=ward.office).status == "done"
    colleague = person(Role.OFFICE)
    assert (offers(ward.office), offers(colleague)) == ((False, False), (True, True))
    with refused(DomainError, "入力した本人"):
        self_checks.confirm_remedy(row, actor=ward.office)
    assert self_checks.confirm_remedy(row, actor=colleague).status == "done"


def periods(ward, today=TODAY):
    scope = Scope(YEAR, today, {ward.late.pk})
    return [(one.label, one.state) for one in evidence.periods(scope, evidence.systems(scope))]


def test_a_cycle_is_done_when_reviews_cover_each_of_its_days(ward):
    assert periods(ward) == [("10月分", "overdue"), ("11月分", "open")]
    made.review(ward.system, date(YEAR, 10, 15))
    made.review(ward.system, date(YEAR, 11, 30), date(YEAR, 10, 17))
    assert periods(ward) == [("10月分", "overdue"), ("11月分", "done")]
    gap = made.review(ward.system, date(YEAR, 10, 16), date(YEAR, 10, 16))
    assert periods(ward)[0] == ("10月分", "done")
    logs.cancel_log_review(gap, reason="誤り", actor=ward.clerk)
    assert periods(ward)[0] == ("10月分", "overdue")
    assert periods(ward, date(YEAR + 1, 4, 15))[-2:] == [("2月分", "overdue"), ("3月分", "open")]
    for months, expected in {3: [("10～12月分", "open")], 12: [("10～3月分", "open")], 0: []}.items():
        with rolled_back(months):
            ward.system.months = months
            ward.system.save_as(ward.office, action="edit_reference")
            assert periods(ward) == expected


def test_a_review_opens_filled_in_and_its_anomaly_starts_one_incident(ward):
    client = signed_in(ward.clerk)
    url = next(task.url for task in groups(ward.clerk, only="safeguards")[0].rows if "10月分" in task.title)
    sent = {name: value for name, value in client.get(url).context["form"].initial.items() if value}
    sent |= {"method": "突合"}
    for wrong in ({"anomalies": "異常なし"}, {"anomalies": "深夜の照会"}, {"last_day": "12/20"}, {"first_day": "11/5"}):
        answer = {"has_anomalies": str("anomalies" in wrong)}
        assert client.post(url, sent | answer | wrong).status_code == 422, wrong
    found = {"anomalies": "深夜の照会", "action_taken": "調査中"}
    for answer in ({}, {"has_anomalies": "True"}, {"has_anomalies": "False"} | found):
        assert client.post(url, sent | answer).status_code == 422, answer
    review = page_after(client, url, sent | found | {"has_anomalies": "True"}).context["review"]
    assert periods(ward)[0] == ("10月分", "done")
    assert "深夜の照会" in client.get(reverse("report_log_incident", args=[review.pk])).text
    like = reported()
    values = {name: getattr(like, name) for name in ("title", "kind", "occurred_on", "summary", "actor")}
    report = {"department": ward.late, "values": values, "figures": [], "actor": ward.clerk, "on": TODAY}
    incident = logs.report_log_incident(review, **report)
    assert incident.get_absolute_url() in client.get(review.get_absolute_url()).text
    assert tasks(ward.office, "log_anomalies") == []
    with refused(DomainError, "報告済み"):
        logs.report_log_incident(review, **report)


def test_an_anomaly_waits_for_the_office_and_the_head_and_its_department_cannot_make_it_vanish(ward):
    found = {"anomalies": "私的な照会", "action_taken": "注意した。"}
    review = made.review(ward.system, date(YEAR, 11, 30), date(YEAR, 10, 1), **found)
    values = {name: getattr(review, name) for name in logs.FIELDS}

    def state():
        (row,) = [row for row in board_of(YEAR, TODAY).rows if row.department == ward.late]
        users = (ward.office, ward.head, ward.clerk, person(Role.HEAD, ward.tax))
        return [len(tasks(user, "log_anomalies")) for user in users], row.cells["log_review"].text

    assert state() == ([1, 1, 0, 0], "異常あり")
    with refused(DomainError, "削除できません"):
        logs.cancel_log_review(review, reason="誤り", actor=ward.clerk)
    with refused(DomainError, "削除できません"):
        logs.edit_log_review(review, values=values | {"anomalies": ""}, lock=review.lock, actor=ward.clerk, on=TODAY)
    url = reverse("dismiss_log_anomaly", args=[review.pk])
    assert signed_in(ward.head).post(url, {"reason": "問題ない"}).status_code == 403
    assert "業務上の照会" in page_after(signed_in(ward.office), url, {"reason": "業務上の照会"}).text
    assert state() == ([0, 0, 0, 0], "点検済")
    review.refresh_from_db()
    logs.edit_log_review(review, values=values | {"anomalies": "持出し"}, lock=review.lock, actor=ward.clerk, on=TODAY)
    assert state() == ([1, 1, 0, 0], "異常あり")


def anomaly(ward):
    found = {"anomalies": "私的な照会", "action_taken": "注意した。"}
    return made.review(ward.system, date(YEAR, 11, 30), date(YEAR, 10, 1), **found)


def test_an_anomaly_is_linked_to_a_reported_incident_and_its_earlier_day_is_pointed_out(ward):
    review = anomaly(ward).store_as(ward.office, action="edit_log_review", reviewed_on=date(YEAR, 12, 1))
    incident = reported(ward.late)
    office = DeskUser(ward.office).visit(review).click("報告済みの事故に関連付け")
    office.click("関連付けを保存", incident=incident.pk)
    assert "ログを点検した日（" in office.text
    assert tasks(ward.office, "log_anomalies") == []


def test_the_evidence_does_not_call_an_anomaly_reported_once_its_incident_is_cancelled(ward):
    def printed():
        board = board_of(YEAR, TODAY)
        return evidence_fragment(board, board.scope)

    incident = reported(ward.late)
    anomaly(ward).store_as(ward.office, action="link_log_incident", incident=incident)
    assert "事故として登録済み" in printed()
    cancel_incident(incident, reason="誤報のため", actor=SYSTEM)
    assert "事故として登録済み" not in printed()


def test_an_anomaly_offers_no_report_into_a_module_that_is_off_and_no_cancelling_that_is_refused(ward):
    review, office = anomaly(ward), signed_in(ward.office)
    report, cancel = (reverse(name, args=[review.pk]) for name in ("report_log_incident", "cancel_log_review"))

    def offered(client):
        page = client.get(review.get_absolute_url()).text
        return [one for one in (report, cancel, "システムの外で報告") if one in page]

    assert (offered(office), offered(signed_in(ward.clerk))) == ([report, cancel], [report])
    town = Ward.objects.first() or Ward(name="見本町")
    town.modules_off = "incidents"
    town.save_as(SYSTEM, action="choose_modules")
    assert offered(office) == [cancel, "システムの外で報告"]
    assert "「事故」の機能です" in office.post(report).text


def test_a_department_is_not_complete_while_its_anomaly_waits(ward):
    cells = [Cell(DONE, "点検済"), Cell(DONE, "異常あり", is_flagged=True)]
    assert [BoardRow(ward.late, {"log_review": cell}, None, "").state for cell in cells] == [DONE, OPEN]
