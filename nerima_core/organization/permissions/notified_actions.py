"""Declares the actions whose outcome is notified to the requester and to the row's departments.

`notices.outcome_notifications` sends the notices.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from nerima_core.common.publication import PENDING
from nerima_core.organization.permissions.states import SUBMITTED, WAITING
from nerima_core.organization.roles import Role


@dataclass(frozen=True)
class Subject:
    """Describes a kind of row that notices are about: how to name it, where to link and whom to notify.

    name         a format string over `row`
    departments  attribute paths, each leading to a department or to rows that each have a department
    page         a URL name and the attribute for its argument, to link there instead of to the row's own URL
    request      the requesting action; whoever last performed it is notified too, if they may view the row
    lead         the attribute and Subject of a row that may change together with this one; one notice then covers both
    mail_name    a format string for the email, where `name` is the mail-safe name (`notices.harmless_names`)
    named_by     the attribute path to the row that supplies the mail-safe name, if it is another row
    """

    model: str
    name: str
    departments: tuple[str, ...] = ("department",)
    page: tuple[str, str] | None = None
    request: str = ""
    lead: tuple[str, Subject] | None = None
    mail_name: str = "{name}"
    named_by: str = ""


@dataclass(frozen=True)
class Outcome:
    """Declares the notice that an action sends: its text, its trigger and any extra recipients.

    The text is the subject's name, then `words`, then the non-empty `facts` (label: attribute path). The email includes
    `facts`, so they must be only dates, numbers and choices. `typed_facts` are free text and are never emailed.

    An action may write several rows, and a row twice. The notice is triggered by the write that changes the field
    `changes` (to the value `to`, if given). If `changes` is empty, any write triggers it.

    `task` is the code of the task that the row becomes for its department; the notice is marked read once that is done.
    `handlers` maps a status to the roles that handle a row in it. Those of its previous or new status are notified too.
    """

    subject: Subject
    words: str
    facts: Mapping[str, str] = field(default_factory=dict)
    typed_facts: Mapping[str, str] = field(default_factory=dict)
    changes: str = "status"
    to: str = ""
    task: str = ""
    before_upload: str = ""  # replaces `words` if the public site is published by exporting files
    handlers: Mapping[str, tuple[Role, ...]] = field(default_factory=dict)


_ACTIVITY = Subject(
    "registry.ActivityVersion",
    "業務「{row.name}」{row.matter}",
    page=("view_activity", "activity_id"),
    request="submit_activity",
    mail_name="業務「{name}」{row.matter}",
)
_FILE_NAME, _FILE_PAGE = "個人情報ファイル「{row.name}」{row.matter}", ("view_personalfile", "file_id")
_LEAD = ("filed_with", _ACTIVITY)
_FILE = Subject(
    "file_register.PersonalFileVersion",
    _FILE_NAME,
    page=_FILE_PAGE,
    request="submit_personal_file",
    lead=_LEAD,
    mail_name="個人情報ファイル「{name}」{row.matter}",
)
_ENTRY = Subject(
    "file_register.PublicEntry",
    "個人情報ファイル「{row.version.name}」",
    ("version.department",),
    _FILE_PAGE,
    mail_name="個人情報ファイル「{name}」",
    named_by="version",
)
_PROPOSAL = Subject(
    "records.Proposal", "案件「{row.title}」", ("owner",), ("view_proposal", "pk"), mail_name="案件「{name}」"
)
_RETURNED = replace(_PROPOSAL, page=("resume_proposal", "pk"))
_USE = Subject(
    "records.OutOfPurposeUseVersion",
    "案件「{row.proposal.title}」",
    ("proposal.owner",),
    ("view_proposal", "proposal_id"),
    mail_name="案件「{name}」",
    named_by="proposal",
)
# An incident is named by its number, because its title may identify a person and notices are emailed.
_INCIDENT = Subject(
    "incidents.Incident",
    "事故{row.receipt_number}",
    ("department", "departments"),
    request="report_incident",
    mail_name="事故{row.receipt_number}",
)
_STATEMENT = Subject(
    "incidents.Statement",
    "事故{row.incident.receipt_number}",
    ("incident.department", "shares"),
    mail_name="事故{name}",
    named_by="incident",
)
_AUDIT = Subject("audits.Audit", "{row}")
_FINDING = Subject(
    "audits.AuditFinding", "{row.outside_name}の指摘事項", request="report_improvement", mail_name="{name}の指摘事項"
)
_SELF_CHECK = Subject("safeguards.SelfCheck", "{row}")
_REMEDY = Subject(
    "safeguards.SelfCheckAnswer", "自己点検の改善事項「{row}」", request="report_remedy", mail_name="自己点検の改善事項"
)
_ASSESSMENT = Subject("assessments.Assessment", "{row}", ("work.departments",), ("view_assessedwork", "work_id"))
_FOLLOW_UP = Subject("councils.FollowUp", "審議会の要対応事項", mail_name="審議会の要対応事項")
_REFERRAL = Subject("complaints.ComplaintReferral", "{row}", request="refer_complaint")
_ANOMALY = Subject("safeguards.LogReview", "{row}のログの異常", ("system.department",), mail_name="{name}のログの異常")
_PLAN = Subject("registry.PlanChange", "{row}", request="submit_plan_change", mail_name="予定の変更の申請")

_UNREGISTERED = "の登録が取り消され、情報公開課の審査待ちに戻りました。"
_ENTERED = f"の公表が登録されました。{PENDING}"
_LISTED = Outcome(_ENTRY, "が公表されました。", {"公表日": "published_on"}, changes="", before_upload=_ENTERED)
_PUBLISHED = Outcome(_INCIDENT, "が公表されました。", changes="published_on", before_upload=_ENTERED)
_DAY = {"予定日": "planned_on"}
WITHDRAWAL_UNDONE = "の取下げが取り消されました。"
REVIEWERS = {SUBMITTED: (Role.OFFICE,), **dict.fromkeys(WAITING, (Role.OFFICE, Role.SECRETARIAT))}

OUTCOMES: dict[str, Outcome] = {
    "approve_activity": Outcome(_ACTIVITY, "を課長が承認し、情報公開課に提出しました。"),
    "return_activity": Outcome(_ACTIVITY, "が差し戻されました。", task="activity_drafts"),
    "register_activity": Outcome(
        _ACTIVITY,
        "が登録されました。",
        {"業務登録番号": "activity.number", "効力発生日": "valid_from"},
        to="registered",
    ),
    "undo_activity_registration": Outcome(_ACTIVITY, _UNREGISTERED, to="submitted"),
    "withdraw_activity": Outcome(_ACTIVITY, "が取り下げられました。", handlers=REVIEWERS),
    "withdraw_personal_file": Outcome(_FILE, "が取り下げられました。", handlers=REVIEWERS),
    "undo_activity_withdrawal": Outcome(_ACTIVITY, WITHDRAWAL_UNDONE, handlers=REVIEWERS),
    "undo_file_withdrawal": Outcome(_FILE, WITHDRAWAL_UNDONE, handlers=REVIEWERS),
    "approve_personal_file": Outcome(_FILE, "を課長が承認し、情報公開課に提出しました。"),
    "return_personal_file": Outcome(_FILE, "が差し戻されました。", task="file_drafts"),
    "register_personal_file": Outcome(_FILE, "が登録されました。", {"効力発生日": "valid_from"}, to="registered"),
    "undo_file_registration": Outcome(_FILE, _UNREGISTERED, to="submitted"),
    "approve_plan_change": Outcome(_PLAN, "を課長が承認し、情報公開課に提出しました。"),
    "accept_plan_change": Outcome(_PLAN, "が受理されました。"),
    "withdraw_plan_change": Outcome(
        _PLAN,
        "は、差戻しまたは取下げにより終了しました。予定は変わりません。",
        typed_facts={"理由": "return_reason"},
        handlers=REVIEWERS,
    ),
    "undo_plan_change": Outcome(_PLAN, "の受理が取り消され、元の予定に戻りました。"),
    "publish_file_entry": _LISTED,
    "publish_migrated_files": _LISTED,
    "correct_file_entry": Outcome(
        _ENTRY, "の公表内容が修正されました。", changes="", before_upload=f"の修正が登録されました。{PENDING}"
    ),
    "remove_file_entry": Outcome(
        _ENTRY, "の公表が終了しました。", changes="removed_on", before_upload=f"の消除が登録されました。{PENDING}"
    ),
    "approve_proposal": Outcome(_PROPOSAL, "を課長が承認し、情報公開課に提出しました。"),
    "send_back_proposal": Outcome(_RETURNED, "を課長が差し戻しました。", task="drafts"),
    "return_proposal": Outcome(_RETURNED, "を情報公開課が差し戻しました。", task="drafts"),
    "accept_proposal": Outcome(_PROPOSAL, "が受理されました。", to="accepted"),
    "withdraw_proposal": Outcome(_PROPOSAL, "が取り下げられました。", handlers=REVIEWERS),
    "schedule_proposal": Outcome(_PROPOSAL, "が、審議会の会議の議題になりました。"),
    "unschedule_proposal": Outcome(_PROPOSAL, "は、会議の議題から外れ、付議待ちに戻りました。"),
    "confirm_provision": Outcome(_USE, "の目的外利用を、提供課が確認しました。", changes="confirmation"),
    "object_to_provision": Outcome(_USE, "の目的外利用に、提供課から異議がありました。", changes="confirmation"),
    "undo_provider_answer": Outcome(
        _USE, "の目的外利用について、提供課の回答が取り消されました。", changes="confirmation"
    ),
    "report_followup": Outcome(_FOLLOW_UP, "への回答を、審議会に報告しました。"),
    "drop_followup": Outcome(_FOLLOW_UP, "は、対応不要となりました。"),
    "report_incident": Outcome(_INCIDENT, "の報告がありました。内容を直ちに確認してください。", changes=""),
    "accept_incident": Outcome(_INCIDENT, "の報告を、情報公開課が受け付けました。"),
    "undo_incident_acceptance": Outcome(_INCIDENT, "の受付が取り消されました。"),
    "issue_statement": Outcome(_STATEMENT, "の書類が発出されました。", {"書類": "get_kind_display"}),
    "publish_incident": _PUBLISHED,
    "publish_batch": _PUBLISHED,
    "close_incident": Outcome(_INCIDENT, "の対応が終了しました。"),
    "reopen_incident": Outcome(_INCIDENT, "の対応が再開されました。"),
    "cancel_incident": Outcome(_INCIDENT, "の報告が取り消されました。"),
    "undo_incident_cancellation": Outcome(_INCIDENT, "の報告が復元されました。"),
    "review_assessment": Outcome(_ASSESSMENT, "の第三者点検が終わりました。", changes="reviewed_on"),
    "submit_assessment": Outcome(_ASSESSMENT, "の評価書を、委員会に提出しました。", changes="submitted_on"),
    "publish_assessment": Outcome(
        _ASSESSMENT, "の評価書が公表されました。", {"公表日": "published_on"}, before_upload="の公表が登録されました。"
    ),
    "drop_assessment": Outcome(_ASSESSMENT, "は、取りやめになりました。"),
    "answer_complaint_referral": Outcome(_REFERRAL, "に、回答がありました。", changes="answer"),
    "cancel_complaint_referral": Outcome(_REFERRAL, "は、取り消されました。", changes="is_removed"),
    "dismiss_log_anomaly": Outcome(_ANOMALY, "は、報告不要となりました。", changes="dismissal_reason"),
    "undo_anomaly_dismissal": Outcome(_ANOMALY, "は、確認待ちに戻りました。", changes="dismissal_reason"),
    "plan_audit": Outcome(_AUDIT, "が計画されました。", _DAY, changes=""),
    "edit_audit": Outcome(_AUDIT, "の予定日が変更されました。", _DAY, changes="planned_on"),
    "drop_audit": Outcome(_AUDIT, "は、取りやめになりました。"),
    "reopen_audit": Outcome(_AUDIT, "の結果の確定が取り消されました。"),
    "withdraw_finding": Outcome(_FINDING, "は、取り消されました。"),
    "confirm_improvement": Outcome(_FINDING, "の改善が確認されました。"),
    "undo_improvement_confirmation": Outcome(_FINDING, "の改善の確認が取り消されました。"),
    "return_improvement": Outcome(_FINDING, "の改善の報告が差し戻されました。", task="audit_findings"),
    "approve_self_check": Outcome(_SELF_CHECK, "が承認され、提出されました。"),
    "return_self_check": Outcome(_SELF_CHECK, "が差し戻されました。", task="self_checks"),
    "confirm_remedy": Outcome(_REMEDY, "の改善が確認されました。"),
    "return_remedy": Outcome(_REMEDY, "の改善の報告が差し戻されました。", task="self_check_remedies"),
}
