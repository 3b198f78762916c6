"""Takes the half-done work of a release (`under_way.py`) to its end through today's pages, by primary buttons alone.

It knows no field's name: a form is sent as it opens, with what it requires or refuses filled in by the label.
"""

import re
from contextlib import contextmanager
from datetime import datetime, timedelta
from hashlib import sha256
from itertools import count, cycle, islice
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urljoin

import pytest
from django.apps import apps
from django.core import mail
from django.db import transaction
from django.tasks import TaskContext
from django.test import override_settings
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.printing.prose.placeholders import TO_FILL
from tests.interviews import served
from tests.upgrade.printed import text_of

OFFICE, DEPARTMENT = ("kokai-tanto", "kokai-kacho"), ("shuno-tanto", "shuno-kacho")
ADMINISTRATOR = "kanri"
# By the case's name: its model, who takes turns, and the status in which it has ended.
ENDS = {
    "awaiting_approval": ("disclosures.DisclosureRequest", OFFICE, {"closed"}),
    "returned": ("disclosures.DisclosureRequest", OFFICE, {"closed"}),
    "cancelled_with_its_draft": ("disclosures.DisclosureRequest", OFFICE, {"closed"}),
    "interview_halfway": ("records.Proposal", (*DEPARTMENT, OFFICE[0]), {"notified"}),
    "submitted_activity": ("registry.ActivityVersion", OFFICE, {"registered"}),
    "prompt_report_in_draft": ("incidents.Statement", OFFICE, {"issued"}),
    "incident_with_measures": ("incidents.Incident", OFFICE, {"closed"}),
    "approved_by_one_officer": ("records.Proposal", OFFICE, {"notified"}),
    "defence_in_draft": ("disclosures.Letter", OFFICE, {"issued"}),
    "ruling_awaiting_approval": ("disclosures.Letter", OFFICE, {"issued"}),
    "move_awaiting_office": ("registry.PlanChange", OFFICE, {"registered"}),
    "call_off_awaiting_head": ("registry.PlanChange", (DEPARTMENT[1], OFFICE[0]), {"registered"}),
    "notified_before_execution": ("disclosures.DisclosureRequest", OFFICE, {"closed"}),
    "issued_and_unsent": ("disclosures.DisclosureRequest", OFFICE, {"closed"}),
    "visited_before_its_cause": ("incidents.Incident", OFFICE, {"closed"}),
    "drafted_change_within_period": ("records.Proposal", (*DEPARTMENT, OFFICE[0]), {"notified"}),
    "approved_final_report": ("incidents.Statement", OFFICE[:1], {"issued"}),  # no head, so no second approval
    "drafted_release": ("incidents.Statement", OFFICE, {"issued"}),
    "approved_letter": ("incidents.Statement", OFFICE[:1], {"issued"}),
    "report_with_former_count": ("incidents.Statement", OFFICE, {"issued"}),
    "submitted_rename": ("records.Proposal", OFFICE, {"notified"}),
    "approved_on_paper": ("records.Proposal", OFFICE, {"notified"}),
    # The letter loses its second 〒, so its head approves it again.
    "marked_postcode": ("disclosures.Letter", OFFICE, {"issued"}),
}
DAYS_AHEAD = 90
OUTSIDE = Path(__file__).parents[1] / "files" / "outside"


def in_force(rows):
    """On the day of the backup, and on the later day for which the change or the end was accepted."""
    return [rows.as_of(timezone.localdate() + timedelta(days=days)).exists() for days in (0, DAYS_AHEAD)]


def publication(rows):
    return [rows.get().status, rows.get().publication, rows.get().published_on.is_blank]


def hearing(rows):
    return [rows.get().status, rows.get().heard_until < timezone.localdate()]


def recipients_around_update(rows):
    """Lets the day of the 一括反映 come, and reads its file on the day before and on that day."""
    from registry.activities.entry_updates.jobs import finish_without_job

    day = rows.get().on
    moment = timezone.now() + (day - timezone.localdate())
    versions = apps.get_model("file_register.PersonalFileVersion").objects.filter(name="納付の案内先ファイル（見本）")
    with pytest.MonkeyPatch.context() as patched, transaction.atomic():
        patched.setattr(timezone, "now", lambda: moment)
        finish_without_job(moment)
        recipients = [versions.as_of(on).get().recipients for on in (day - timedelta(days=1), day)]
        transaction.set_rollback(True)
    return recipients


def companies(rows):
    """Reads who was inspected and with what result, who has the contract today, and that sheet's subcontractors."""
    contract = rows.get().outsourcing
    inspection = contract.supervision.get(kind="inspection")
    inspected = contract.versions.as_of(inspection.on).get()
    present = contract.versions.as_of(timezone.localdate()).get()
    subcontractors = [subcontract["name"] for subcontract in present.subcontracts]
    return [inspected.partner_name, inspection.check_counts, present.partner_name, subcontractors]


def merged_copy(rows):
    """Reads whether another version is in force on the later day, and the field that each change has set."""
    from registry.filing.timeline import timeline_of

    superseded = rows.get()
    day = timezone.localdate() + timedelta(days=DAYS_AHEAD)
    version = timeline_of(superseded).versions(superseded).as_of(day).get()
    return [version != superseded, version.purpose, version.responsible]


def packet_files(rows):
    """Reads whether the office downloads the packet and each upload with the bytes that were stored."""
    distribution = rows.get()
    client, _ = signed_in(OFFICE[0])
    are_whole = []
    for row in (distribution, *distribution.meeting.papers.all()):
        content = client.get(reverse("download_file", args=[row.file_id])).getvalue()
        are_whole.append(sha256(content).hexdigest() == row.file.digest)
    return are_whole


def public_sheet(rows):
    """Reads the status, and whether a visitor downloads the cells that were uploaded."""
    from tests.files.gate.uploads import shown

    assessment = rows.get()
    response = visitor().get(reverse("public_assessment_file", args=[assessment.sheets.get().pk, "xlsx"]))
    uploaded = (OUTSIDE / "assessment-hidden-sheet.xlsx").read_bytes()
    return [assessment.status, shown(response.getvalue()) == shown(uploaded)]


def imported_user(rows):
    """Reads the status, and whether the password in the file signs its user in."""
    user = apps.get_model("organization.User").objects.get(username="reiji9")
    return [rows.get().status, user.check_password("mihon-hajime-9")]


def postage(rows):
    from disclosures.letters.defaults import notified_postage

    return notified_postage(rows.get().outcomes.get())


def minutes(rows):
    """Reads the status, and whether the drafted lines are there."""
    draft = rows.get()
    return [draft.status, draft.utterances.filter(is_removed=False).exists()]


def comments(rows):
    proposal = rows.get()
    return [proposal.status, *proposal.comments.values_list("field", "text")]


def gate_decision(rows):
    """Reads whether the upload has findings, and the decision on it."""
    from nerima_core.files.gate.queries import known_inspection

    inspection = known_inspection(rows.get().file)
    return [inspection.has_findings, inspection.clearance]


def public_workbook(rows):
    """Reads whether a visitor downloads the cells that were stored."""
    from nerima_core.files.services import content_of
    from tests.files.gate.uploads import shown

    sheet = rows.get().sheets.get()
    response = visitor().get(reverse("public_assessment_file", args=[sheet.pk, "xlsx"]))
    return shown(response.getvalue()) == shown(content_of(sheet.file))


def periods(rows):
    """Reads the first and the last day that each version of the contract prints."""
    versions = rows.get().outsourcing.versions.order_by("pk")
    return [[str(version.period_from.start), str(version.period_to.end)] for version in versions]


def talk(rows):
    """Reads the status, each comment with its reply, and whether the department's page shows the first comment."""
    filing = rows.get()
    remarks = list(filing.comments.order_by("pk").values_list("text", "reply"))
    client, _ = signed_in(DEPARTMENT[0])
    route = "view_proposal" if filing._meta.label == "records.Proposal" else "submit_activity"
    page = opened(client, reverse(route, args=[filing.pk]))
    return [filing.status, *remarks, remarks[0][0] in page.text]


def reason_of_return(rows):
    """Reads the status, and whether the trail's reason of the return still quotes both comments."""
    proposal = rows.get()
    reason = proposal.history.get(action="return_proposal").history_change_reason
    return [proposal.status, COMMENT in reason, ANSWERED_COMMENT in reason]


def opened(client, url):
    """Django's own `follow` cannot follow the project's 303, which has only the header."""
    response = client.get(url)
    while "Location" in response:
        url = urljoin(url, response["Location"])
        response = client.get(url)
    return response


def unsaved_texts(url):
    """Return which of the unsaved texts the page shows to the clerk who typed them, and which to the head."""
    pages = [opened(signed_in(username)[0], url) for username in DEPARTMENT]
    if (statuses := [page.status_code for page in pages]) != [200, 200]:
        raise Stranded(f"{url} gives {statuses}")
    return [[text for text in (UNSAVED, RETYPED) if text in page.text] for page in pages]


def unsaved_on_record(rows):
    """Reads what the sheet shows of an editor that is gone, and the purpose that is stored."""
    from registry.records.sheets.kinds import kind_of

    (record,) = rows.get().records()
    return [*unsaved_texts(reverse("open_sheet", args=[kind_of(record), record.pk])), record.purpose]


def unsaved_on_entry(rows):
    """Reads the same of a 業務 or a file."""
    draft = rows.get()
    route = "submit_personal_file" if hasattr(draft, "file") else "submit_activity"
    return [*unsaved_texts(reverse(route, args=[draft.pk])), draft.purpose]


def unsaved_in_paper(rows):
    return unsaved_texts(reverse("edit_paper", args=[rows.get().pk]))


def contacts(rows):
    """Reads the means of each contact with the persons, and whether it counts as the notice."""
    return [(one.means, bool(one.reach)) for one in rows.get().tellings.filter(audience="persons")]


def printed_sheet(record):
    from nerima_core.printing import sheets
    from registry.records.sheets.kinds import kind_of

    return text_of(sheets.get(f"{kind_of(record).code}-record"), record, timezone.localdate())


def drafted_period(proposal):
    (record,) = proposal.records()
    return [record.period_from.text, record.period_to.text]


def sections(statement):
    return [[one.heading, one.text] for one in statement.sections.filter(is_removed=False)]


def approved_paper(statement):
    from incidents.statements.sheets import code_of
    from nerima_core.printing import sheets

    dispatch = apps.get_model("dispatches.Dispatch").objects.of(statement.PAPER_KIND, statement.pk).get()
    return {
        "approval": [dispatch.approval, str(dispatch.approved_on), dispatch.approved_by],
        "sections": sections(statement),
        "printed": text_of(sheets.get(code_of(statement)), statement, timezone.localdate()).removeprefix("下書き"),
    }


def public_page(incident):
    """Reads the entry on the incident's public page, with its release, and the same as JSON."""
    page = visitor().get(reverse("public_entry", args=["incidents", incident.token]))
    data = visitor().get(reverse("public_entry_json", args=["incidents", incident.token]))
    return {"page": words(html.fromstring(page.text).find(".//article")), "json": data.json()}


def printed_sheets(proposal):
    return [printed_sheet(record) for record in proposal.records()]


def answers(proposal):
    """Reads what the interview has written so far."""
    record = proposal.records()[0]
    typed = [record.purpose, record.partner_name, record.provided_items, record.received_items, record.linked_on.text]
    return {"typed": typed, "chosen": dict(record.answers)}


def resumed(rows):
    """Reads the status, and whether the clerk goes on at the page of questions, which holds what was answered."""
    proposal = rows.get()
    page = opened(signed_in(DEPARTMENT[0])[0], reverse("resume_proposal", args=[proposal.pk]))
    record = proposal.records()[0]
    shown = served(page)
    said = {"partner_name": [record.partner_name], "provided_items": [record.provided_items], "line": ["lgwan"]}
    return [proposal.status, page.status_code, {name: shown.get(name) for name in said} == said]


def pair(rows):
    """Reads the status, how many sheets there are, and the partners and 業務 that they name."""
    records = rows.get().records()
    return [rows.get().status, len(records), {(record.partner.name, record.activity_name) for record in records}]


def posting(rows):
    return list(apps.get_model("incidents.ReleasePosting").objects.filter(statement__in=rows).values_list("is_removed"))


def changed_facts(rows):
    """Return the labels of the facts for which the incident's account is 要見直し."""
    from incidents.public_explanation.status import explanation_status

    return sorted(change.label for change in explanation_status(rows.get()).changes)


def printed_partner(rows):
    """Return the partner's name in the register, and on the version of the sheet that is in force today."""
    from registry.filing.timeline import timeline_of

    sheet = timeline_of(rows.get()).versions(rows.get()).as_of(timezone.localdate()).get()
    return [sheet.partner.name, sheet.partner_name]


def readers(meeting):
    """Return, by each item's title, the clerks who may read its speech."""
    from councils.minutes.confidentiality import readable_items

    found = {item.title: [] for item in meeting.items.all()}
    for clerk in apps.get_model("organization.User").objects.filter(username__in=CLERKS).order_by("username"):
        for item in readable_items(clerk).filter(meeting=meeting):
            found[item.title].append(clerk.username)
    return found


def past_meeting(meeting):
    from nerima_core.printing import sheets

    return {"readers": readers(meeting), "agenda": text_of(sheets.get("agenda"), meeting, timezone.localdate())}


def shown_presenters(rows):
    """Return the typed 説明担当課 that the office sees on the page of the agenda."""
    page = opened(signed_in(OFFICE[0])[0], reverse("view_agenda", args=[rows.get().pk]))
    return [presenter for presenter in PRESENTERS if presenter in page.text]


def carried_titles(rows):
    """Return the titles on the agenda, and those of the sample items that the meeting is offered."""
    from councils.agenda.services.carry_overs import carried_over

    offered = carried_over(rows.get()).filter(title__in=[CARRIED, PUT_OFF, DROPPED, REMOVED])
    return [[item.title for item in rows.get().items.all()], {item.title for item in offered}]


def unread_day(rows):
    """Return the status, and whether the resumed page still shows the day that its sheet could not hold."""
    page = opened(signed_in(DEPARTMENT[0])[0], reverse("resume_proposal", args=[rows.get().pk]))
    return [rows.get().status, UNREADABLE_DAY in page.text]


def day_of_approval(proposal):
    from registry.records.proposals.services.steps import handed_in_on

    return str(handed_in_on(proposal))


def status(rows):
    return rows.get().status


# What the release itself read of a case is recorded, and must be read again before and after the case's end.
WORDS = {
    "accepted_change_within_period": printed_sheet,
    "drafted_change_within_period": drafted_period,
    "approved_final_report": approved_paper,
    "drafted_release": sections,
    "announced_incident": public_page,
    "posted_release": approved_paper,
    "approved_letter": approved_paper,
    "contract_with_linkage": printed_sheets,
    "paused_interview": answers,
    "account_to_review": public_page,
    "renamed_partner": printed_sheet,
    "held_with_presenters": past_meeting,
    "coming_with_presenters": readers,
    "paused_page": answers,
    "approved_on_paper": day_of_approval,
}
# By version and case: what that release inferred. Nobody has approved these, so they are made anew from an account.
INFERRED = {("0.8.0", "drafted_release"): ("回収しました", "電話で連絡しました", "速報を提出しました", "検討中")}
COMMENT = "対象者を具体的に書いてください。（見本）"
ANSWERED_COMMENT = "電話番号は必要ですか。（見本）"
REPLY = "連絡に使うため必要です。（見本）"
SAVED = "保存済みの目的（見本）"
SAVED_LINKAGE = "預金調査をオンラインで照会する。"
UNSAVED = "入力の途中の目的（見本）"
RETYPED = "書き直している途中の目的（見本）"
MAIL_ADDRESS = "mihon@example.com"
FORMER_NAME = "見本情報処理株式会社"
NEW_NAME = "見本デジタル株式会社"
UNREADABLE_DAY = "令和9年13月45日"
PRESENTERS = [
    "見本清掃一部事務組合",  # an outside body
    "健康推進課",
    "税務課・保健予防課",
    # Release 1.1.0 recognised none of the rest. Several departments of the recorded ward are called 収納課.
    "区民部 戸籍住民課",
    "保健予防課，健康推進課",
    "収納課",
]
CLERKS = ["koseki-tanto", "shuno-tanto", "suishin-tanto", "yobo-tanto", "zeimu-tanto"]
CARRIED = "持ち越して次第に載せた報告（見本）"
PUT_OFF = "持ち越したままの報告（見本）"
DROPPED = "会議の中止で残った報告（見本）"
REMOVED = "中止の前に取りやめた報告（見本）"
TALK = ["draft", (COMMENT, ""), (ANSWERED_COMMENT, REPLY), True]
BOTH_CHANGES = [True, "先に変わる目的（見本）", "収納管理課長（見本）"]
# What waits for a day or for somebody outside. By the case's name: its model, what is read of it, and the answer.
WAITING = {
    "accepted_change": ("records.LinkageVersion", in_force, [False, True]),
    "accepted_end": ("records.OutsourcingVersion", in_force, [True, False]),
    "accepted_activity_change": ("registry.ActivityVersion", in_force, [False, True]),
    "accepted_activity_end": ("registry.ActivityVersion", in_force, [True, False]),
    "accepted_file_change": ("file_register.PersonalFileVersion", in_force, [False, True]),
    "published_incident": ("incidents.Incident", publication, ["open", "at_once", False]),
    "closed_without_publication": ("incidents.Incident", publication, ["closed", "", True]),
    "full_assessment": ("assessments.Assessment", hearing, ["running", True]),
    "scheduled_entry_update": ("registry.EntryUpdate", recipients_around_update, ["見本収納協会", "見本納付機構"]),
    "company_changed_after_inspection": (
        "records.OutsourcingVersion",
        companies,
        ["見本封入株式会社", "否 1", "見本メーリング株式会社", []],
    ),
    "merged_contract": ("records.OutsourcingVersion", merged_copy, BOTH_CHANGES),
    "merged_activity": ("registry.ActivityVersion", merged_copy, BOTH_CHANGES),
    "distributed_packet": ("councils.Distribution", packet_files, [True, True, True]),
    "published_assessment": ("assessments.Assessment", public_sheet, ["done", True]),
    "import_with_passwords": ("exchange.ImportRun", imported_user, ["applied", False]),
    "notice_with_postage": ("disclosures.DisclosureRequest", postage, 180),
    "drafted_minutes": ("councils.Minutes", minutes, ["draft", True]),
    "returned_with_comment": (
        "records.Proposal",
        comments,
        ["draft", ("purpose", "何を還付するのかを書いてください。（見本）")],
    ),
    "held_upload": ("councils.MeetingPaper", gate_decision, [True, ""]),
    "published_workbook": ("assessments.Assessment", public_workbook, True),
    "accepted_change_within_period": (
        "records.OutsourcingVersion",
        periods,
        [["2026-04-01", "2027-03-31"], ["2026-12-01", "2027-03-31"]],
    ),
    "returned_record": ("records.Proposal", talk, TALK),
    "returned_activity": ("registry.ActivityVersion", talk, TALK),
    "accepted_after_return": ("records.Proposal", reason_of_return, ["notified", True, True]),
    "unsaved_record": ("records.Proposal", unsaved_on_record, [[UNSAVED], [], SAVED_LINKAGE]),
    "retyped_record": ("records.Proposal", unsaved_on_record, [[UNSAVED, RETYPED], [], SAVED_LINKAGE]),
    "unsaved_paper": ("records.Paper", unsaved_in_paper, [[UNSAVED], []]),
    "unsaved_activity": ("registry.ActivityVersion", unsaved_on_entry, [[UNSAVED], [], SAVED]),
    "unsaved_file": ("file_register.PersonalFileVersion", unsaved_on_entry, [[UNSAVED], [], SAVED]),
    "contract_with_linkage": (
        "records.Proposal",
        pair,
        ["notified", 2, {("見本照会サービス株式会社", "口座の照会に関する業務（見本）")}],
    ),
    "paused_interview": ("records.Proposal", resumed, ["draft", 200, True]),  # `interview_halfway` goes to its end
    "announced_incident": ("incidents.Incident", publication, ["open", "at_once", False]),
    "posted_release": ("incidents.Statement", posting, [(False,)]),
    "incident_with_apology": ("incidents.Incident", contacts, [("phone", False)]),
    "account_to_review": ("incidents.Incident", changed_facts, ["件数・人数", "回収の状況"]),
    "renamed_partner": ("records.LinkageVersion", printed_partner, [NEW_NAME, FORMER_NAME]),
    "held_with_presenters": ("councils.Meeting", shown_presenters, PRESENTERS),
    "coming_with_presenters": ("councils.Meeting", shown_presenters, PRESENTERS),
    "carried_items": ("councils.Meeting", carried_titles, [[CARRIED], {PUT_OFF, DROPPED}]),
    "paused_page": ("records.Proposal", unread_day, ["draft", True]),
    "issued_audit_paper": ("audits.AuditPaper", status, "issued"),
}
# By version and case, where a release stored something else. 0.6.0 passed a subcontractor on to the next company.
STORED_OTHERWISE = {
    ("0.6.0", "company_changed_after_inspection"): [
        "見本封入株式会社",
        "否 1",
        "見本メーリング株式会社",
        ["見本運輸株式会社"],
    ],
}
# What is typed, by a pattern of the field's label; an integer is a day, counted from today.
TYPED = {
    "メール": "mihon@example.com", "保存期間|保存年限|日数": "5", "費用": "110",
    "件数・人数": "約100人", "^末日": 400,
    "時.*(から|開始)|開始.*時": "9", "時.*(まで|終了)|終了.*時": "17",
    "日.*(から|初|開始)|初.*日": 7, "日.*(まで|最|終了)|最.*日": 30, "日": 0, "期限": 30,
}  # fmt: skip
SERIALS = count(1001)  # each document needs a number of its own
VISITS = 6  # a stored release may follow a letter through its approval
PAGES = 20  # each question that is served unanswered is refused once


class Stranded(Exception):
    """A page offers no way on."""


def words(element):
    return " ".join(element.text_content().split())


def label_of(field):
    return "".join(words(one) for one in field.xpath("//label[@for=$id]", id=field.get("id", "")))


def by_the_criteria(field):
    """Return the way of publication that the question's help proposes."""
    proposed = field.xpath("string(//*[@id='id_publication_helptext'])")
    ways = field.xpath("//input[@name='publication']")
    return next((way for way in ways if f"「{label_of(way)}」" in proposed), ways[0]).get("value")


def answer(field):
    if field.name == "publication":
        return by_the_criteria(field)
    if field.tag == "select":
        return next(filter(None, field.value_options))
    if field.get("type") in ("radio", "checkbox"):
        return field.get("value", "on")
    if "文書番号" in label_of(field):
        return f"見本第{next(SERIALS)}号"
    text = next((text for pattern, text in TYPED.items() if re.search(pattern, label_of(field))), "見本")
    return str(timezone.localdate() + timedelta(days=text)) if isinstance(text, int) else text


def values_of(form, button):
    """What a browser sends, with an answer for each field that was refused, or is required and empty.

    A text that the chosen answer has no use for is taken out again.
    """
    values = {}
    ticked_outside = form.xpath("//input[@form=$id][@checked][not(ancestor::form[@id=$id])]", id=form.get("id", ""))
    for name, value in [*form.form_values(), *((box.name, box.get("value", "on")) for box in ticked_outside)]:
        values.setdefault(name, []).append(value.replace(TO_FILL, "見本"))
    for field in reversed(form.xpath(".//*[self::input or self::select or self::textarea][@name][not(@disabled)]")):
        is_empty = not "".join(values.get(field.name, [])).strip()
        is_refused = field.xpath("ancestor-or-self::*[@aria-invalid='true']")
        is_question = field.get("type") == "radio" and field.name == "publication"
        is_required = is_question or re.search("必須$|業務またはファイル", label_of(field))
        if field.tag == "textarea" and field.xpath("ancestor::*[@data-asked]"):
            is_required = False  # the page hides it unless a choice asks for it, and then a refusal marks it
        if field.name == "continues_from":
            is_required = False  # the other line of the period is written
        refusal = field.xpath("string(//*[@id=$id])", id=f"{field.get('id')}_error")
        if "使わない欄です" in refusal:
            values[field.name] = [""]
        elif is_refused and field.name == "checked":  # each doubt has a box of its own
            values[field.name] = form.xpath(".//input[@name='checked']/@value")
        elif is_refused or (is_empty and is_required):
            values[field.name] = [answer(field)]
    return values | ({button.get("name"): button.get("value", "")} if button.get("name") else {})


def visit(client, url, has_ended, log):
    """Press the primary button of page after page, until there is none."""
    response = client.get(url)
    for _ in range(PAGES):
        while "Location" in response:
            response = client.get(url := urljoin(url, response["Location"]))
        page = html.fromstring(response.text)
        errors = "".join(words(one) for one in page.find_class("summary-errors"))
        buttons = page.xpath("//main//*[contains(concat(' ', @class, ' '), ' btn-p ')]")
        buttons = buttons or page.find_class("btn-expected")
        log.append(f"{response.status_code} {url} {errors} {[words(one) for one in buttons]}")
        if response.status_code not in (200, 422) or log[-3:] == [log[-1]] * 3:
            break
        if has_ended() or not buttons or url == reverse("home"):
            return
        if (button := buttons[0]).tag == "a":
            response = client.get(url := urljoin(url, button.get("href")))
            continue
        form = page.get_element_by_id(button.get("form")) if button.get("form") else next(button.iterancestors("form"))
        url = urljoin(url, button.get("formaction") or form.action or url)
        response = client.post_as_given(url, values_of(form, button))
    raise Stranded("\n".join(log))


def page_of(row, user):
    """Where the user's task leads."""
    waiting = apps.get_model("dispatches.Dispatch").objects.to_approve().exclude(requested_by=user)
    if dispatch := waiting.filter(kind=getattr(row, "PAPER_KIND", ""), row=row.pk).first():
        return reverse("approve_dispatch", args=[dispatch.pk])
    if row._meta.label == "registry.PlanChange":
        return reverse("approve_plan_change" if row.status == "awaiting_head" else "accept_plan_change", args=[row.pk])
    if hasattr(row, "get_absolute_url"):
        return row.get_absolute_url()
    if row._meta.label in ("councils.Distribution", "councils.MeetingPaper"):
        return reverse("view_agenda", args=[row.meeting_id])
    if row._meta.label == "exchange.ImportRun":
        return reverse("view_import", args=[row.pk])
    if hasattr(row, "work"):
        return reverse("view_assessedwork", args=[row.work_id])
    if hasattr(row, "activities"):
        return reverse("view_personalfile", args=[row.file_id])
    return reverse("view_activity", args=[row.activity_id])


def visitor():
    from tests.client import Client  # it needs the models, and `restoring` imports this module before Django is set up

    return Client()


def signed_in(username):
    client, user = visitor(), apps.get_model("organization.User").objects.get(username=username)
    client.force_login(user)
    return client, user


def look_at(name, key, version):
    """Raises Stranded unless the case stands as it was left, and its page opens."""
    model, read, expected = WAITING[name]
    expected = STORED_OTHERWISE.get((version, name), expected)
    rows = apps.get_model(model).objects.filter(pk=key)
    client, user = signed_in(ADMINISTRATOR if read is imported_user else OFFICE[0])
    found = (opened(client, page_of(rows.get(), user)).status_code, read(rows))
    if found != (200, expected):
        raise Stranded(f"{found} in place of {(200, expected)}")
    if read is in_force:
        with transaction.atomic():
            move_and_change(rows.get(), user)
            transaction.set_rollback(True)


def move_and_change(row, user):
    """Its day is put off by a week, and a change is put before it. Raises Stranded."""
    from registry.filing.timeline import timeline_of
    from tests.registry.test_plans import change, replan

    its, today = timeline_of(row), timezone.localdate()
    day, week = today + timedelta(days=DAYS_AHEAD), timedelta(days=7)
    people = SimpleNamespace(clerk=signed_in(DEPARTMENT[0])[1], head=signed_in(DEPARTMENT[1])[1], office=user)
    replan(people, row, day, day + week)
    change(people, row, today + week, purpose="先に変わる目的（見本）")
    found = [[one.purpose for one in its.versions(row).as_of(on)] for on in (day, day + week)]
    if found != [["先に変わる目的（見本）"], ["先に変わる目的（見本）"] * bool(row.replaces_id)]:
        raise Stranded(f"after a move and a change: {found}")


def finish(name, key):
    """Raises Stranded with the pages that were seen."""
    model, usernames, ends = ENDS[name]
    rows, log = apps.get_model(model).objects.filter(pk=key), []

    def has_ended():
        return rows.get().status in ends

    for username in islice(cycle(usernames), VISITS):
        client, user = signed_in(username)
        log.append(username)
        visit(client, page_of(rows.get(), user), has_ended, log)
        if has_ended():
            return
    raise Stranded("\n".join(log))


def take_step(url, has_ended):
    """Press the primary buttons from `url` as the office. Raises Stranded unless that ends the case."""
    log = []
    visit(signed_in(OFFICE[0])[0], url, has_ended, log)
    if not has_ended():
        raise Stranded("\n".join(log))


def review_account(key):
    rows = apps.get_model("incidents.Incident").objects.filter(pk=key)
    take_step(reverse("confirm_account", args=[key]), lambda: not changed_facts(rows))


def update_partner(key):
    from registry.activities.entry_updates.queries import waiting

    rows = apps.get_model("records.LinkageVersion").objects.filter(pk=key)
    (cause,) = [cause for cause in waiting(timezone.localdate()) if FORMER_NAME in cause.title]
    url = reverse("update_entries", query={"cause": cause.key})
    take_step(url, lambda: printed_partner(rows) == [NEW_NAME, NEW_NAME])


def carry_over(key):
    from councils.agenda.services.carry_overs import add_carried_items

    rows = apps.get_model("councils.Meeting").objects.filter(pk=key)
    add_carried_items(rows.get(), actor=signed_in(OFFICE[0])[1])
    titles, offered = carried_titles(rows)
    if offered or not {CARRIED, PUT_OFF, DROPPED} <= set(titles):
        raise Stranded(f"the agenda has {titles}, and {offered} still wait")


def resume_page(key):
    finish("interview_halfway", key)


# These cases are first compared with how they were left, and then take their next step.
NEXT_STEPS = {
    "account_to_review": review_account,
    "renamed_partner": update_partner,
    "carried_items": carry_over,
    "paused_page": resume_page,
}


def run_queued(key):
    """Runs an entry of the queue as the worker does."""
    entry = apps.get_model("django_tasks_database.DBTaskResult").objects.ready().get(pk=key)
    context = [TaskContext(task_result=entry.task_result)] if entry.task.takes_context else []
    entry.task.call(*context, *entry.task_result.args, **entry.task_result.kwargs)
    return entry.task_result.args


def send_queued_mail(key):
    mail.outbox = []
    with override_settings(MAILERS={"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}}):
        run_queued(key)
    if (recipients := [message.to for message in mail.outbox]) != [[MAIL_ADDRESS]]:
        raise Stranded(f"sent to {recipients}")


def do_queued_job(key):
    (job_key,) = run_queued(key)
    job = apps.get_model("notices.Job").objects.get(pk=job_key)
    if job.state != "done":
        raise Stranded(f"{job.state}: {job.message}")


QUEUED = {"queued_mail": send_queued_mail, "queued_job": do_queued_job}


def compare_words(name, recorded):
    """Raises Stranded unless the case reads as the release recorded it."""
    model = (ENDS | WAITING)[name][0]
    found = WORDS[name](apps.get_model(model).objects.get(pk=recorded["keys"][name]))
    if found != recorded["words"][name]:
        raise Stranded(f"{found} in place of {recorded['words'][name]}")


def refuse_inferred(name, recorded, inferred):
    """Raises Stranded if the paper went out with a sentence that nobody had entered."""
    assert all(words in str(recorded["words"][name]) for words in inferred)
    issued = str(sections(apps.get_model("incidents.Statement").objects.get(pk=recorded["keys"][name])))
    if kept := [words for words in inferred if words in issued]:
        raise Stranded(f"{issued} still has {kept}")


def compare_issued_paper(name, recorded):
    """Raises Stranded unless it went out as it was approved. The issue drops an empty section, which never printed."""
    issued = approved_paper(apps.get_model("incidents.Statement").objects.get(pk=recorded["keys"][name]))
    found, approved = (
        paper | {"sections": [[heading, text] for heading, text in paper["sections"] if text]}
        for paper in (issued, recorded["words"][name])
    )
    if found != approved:
        raise Stranded(f"{found} in place of {approved}")


@contextmanager
def day_of_backup(recorded):
    """The clock goes on from the moment at which the cases were recorded."""
    now = timezone.now
    since = now() - datetime.fromisoformat(recorded["moment"]) - timedelta(minutes=10)
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(timezone, "now", lambda: now() - since)
        yield


def stranded(recorded, version):
    """By its name, the pages of each case that cannot be finished."""
    found = {}
    with day_of_backup(recorded):
        for name, key in recorded["keys"].items():
            try:
                if name in WORDS:
                    compare_words(name, recorded)
                if name in QUEUED:
                    QUEUED[name](key)
                elif name in WAITING:
                    look_at(name, key, version)
                    if name in NEXT_STEPS:
                        NEXT_STEPS[name](key)
                else:
                    finish(name, key)
                    if WORDS.get(name) is approved_paper:
                        compare_issued_paper(name, recorded)
                    elif (version, name) in INFERRED:
                        refuse_inferred(name, recorded, INFERRED[version, name])
                    elif name in ("drafted_change_within_period", "approved_on_paper"):
                        compare_words(name, recorded)
            except Stranded as pages:
                found[name] = str(pages)
    return found
