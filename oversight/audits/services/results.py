"""監査の結果: what was seen for each item, the 所見, and the settled result."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from django.db import transaction

from nerima_core.files import services as files
from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import AUDITED_STAFF, holders
from oversight.audits.independence import departments_of, require_other_department
from oversight.audits.keeping import EVIDENCE
from oversight.audits.models import Audit, AuditAnswer, AuditItem, AuditStatus, Reply
from oversight.audits.services.rows import locked_for_auditor, require_past

_WITHOUT_FAULT = (Reply.MET, Reply.NOT_APPLICABLE)


class Said(NamedTuple):
    """監査項目の結果, as typed."""

    reply: str
    evidence: str


class Gaps(NamedTuple):
    """What keeps a result from being settled."""

    lacks_day: bool = False
    lacks_auditor: bool = False
    unanswered: Sequence[AuditItem] = ()
    without_finding: Sequence[AuditItem] = ()
    contradicted: Sequence[AuditItem] = ()  # they have a finding, and another answer than 「行っていない」

    @property
    def messages(self) -> list[str]:
        """A sentence for each."""
        if self.lacks_day:
            return ["監査実施日が未入力です。"]
        unanswered, bare = ("、".join(item.mark for item in items) for items in (self.unanswered, self.without_finding))
        contradicted = "、".join(item.mark for item in self.contradicted)
        sentences = (
            ("監査員が指名されていません。", self.lacks_auditor),
            (f"結果が未入力の監査項目があります（{unanswered}）。", unanswered),
            (f"「行っていない」の監査項目に、指摘事項がありません（{bare}）。", bare),
            (f"指摘事項のある監査項目の結果が、「行っていない」ではありません（{contradicted}）。", contradicted),
        )
        return [words for words, holds in sentences if holds]


@transaction.atomic
def answer_audit(
    audit: Audit,
    *,
    held_on: date | None,
    answers: Mapping[AuditItem, Said],
    remarks: str,
    lock: int,
    actor: Actor,
    on: date,
) -> Audit:
    """監査の結果の記入: the day, the answers and the 所見; `on` is today. What is not known yet may stay empty.

    Raises OwnDepartment, StaleEdit, ValidationError (a day to come, an answer without evidence).
    """
    audit = locked_for_auditor(audit, actor, "answer_audit", on)
    audit.check_lock(lock)
    require_past("held_on", "監査実施日", held_on, on)
    audit.store_as(actor, action="answer_audit", held_on=held_on, remarks=remarks)
    before = {row.item_id: row for row in audit.answers.all()}
    for item, said in answers.items():
        row = before.get(item.pk) or AuditAnswer(audit=audit, item=item)
        if (row.reply, row.evidence) == said:
            continue
        row.reply, row.evidence = said
        row.store_as(actor, action="answer_audit")
    return audit


@transaction.atomic
def attach_audit_evidence(audit: Audit, *, item: AuditItem, file: Upload, actor: Actor, on: date) -> AuditAnswer:
    """確認資料の写しの添付, to the answer of one item; a second one takes the place of the first.

    Raises OwnDepartment, FileRefused.
    """
    audit = locked_for_auditor(audit, actor, "attach_audit_evidence", on)
    row = audit.answers.filter(item=item).first() or AuditAnswer(audit=audit, item=item)
    row.file = files.store(file.name, file.content, actor=actor, purpose=EVIDENCE)
    return row.store_as(actor, action="attach_audit_evidence")


@transaction.atomic
def settle_audit(audit: Audit, *, actor: Actor, on: date) -> Audit:
    """監査の結果の確定: from now on the department puts right what was found, and is told so.

    Raises OwnDepartment (the actor's, or an auditor's who moved there meanwhile), DomainError.
    """
    audit = locked_for_auditor(audit, actor, "settle_audit", on)
    if missing := gaps_of(audit).messages:
        raise DomainError(f"結果を確定できません。{''.join(missing)}")
    require_independent_team(audit)
    audit.store_as(actor, action="settle_audit", status=AuditStatus.SETTLED)
    asked = [("audit_findings", one) for one in audit.findings.standing()]
    words = f"指摘事項が{len(asked)}件あります。改善を報告してください。" if asked else "指摘事項はありません。"
    for user in (one for one in holders(AUDITED_STAFF, on, audit.department) if one != actor):
        tell(user, mailable(f"個人情報保護に関する監査の結果が確定しました。{words}"), audit.get_absolute_url(), asked)
    return audit


@transaction.atomic
def reopen_audit(audit: Audit, *, reason: str, actor: Actor, on: date) -> Audit:
    """監査の結果の確定の取消し: the result can be put right. Raises OwnDepartment, ReasonRequired."""
    audit = locked_for_auditor(audit, actor, "reopen_audit", on)
    return audit.store_as(actor, action="reopen_audit", reason=reason, status=AuditStatus.PLANNED)


def require_independent_team(audit: Audit) -> None:
    """Raise OwnDepartment for an auditor who belonged to the audited department on the day of the audit."""
    for auditor in audit.auditors.in_use().select_related("user"):
        places = departments_of(auditor.user, audit.held_on) if auditor.user else [auditor.department_id]
        require_other_department(auditor.name, places, audit.department, audit.held_on)


def gaps_of(audit: Audit) -> Gaps:
    """What an audit lacks before its result can be settled; its items are those of the day on which it was held."""
    lacks_auditor = not audit.auditors.in_use().exists()
    if audit.held_on is None:
        return Gaps(lacks_day=True, lacks_auditor=lacks_auditor)
    answers = {row.item_id: row.reply for row in audit.answers.all()}
    found = set(audit.findings.standing().values_list("item_id", flat=True))
    items = list(AuditItem.objects.as_of(audit.held_on))
    return Gaps(
        lacks_auditor=lacks_auditor,
        unanswered=[item for item in items if not answers.get(item.pk)],
        without_finding=[item for item in items if answers.get(item.pk) == Reply.UNMET and item.pk not in found],
        contradicted=[item for item in items if item.pk in found and answers.get(item.pk) in _WITHOUT_FAULT],
    )


def unsupported_items(audit: Audit) -> list[AuditItem]:
    """Return the items of a settled result that say 「行っていない」 although all their findings are withdrawn.

    Earlier releases left them so.
    """
    if audit.status != AuditStatus.SETTLED:
        return []
    unmet = AuditItem.objects.filter(answers__audit=audit, answers__reply=Reply.UNMET, findings__audit=audit)
    supported = audit.findings.standing().exclude(item=None).values("item")
    return list(unmet.exclude(pk__in=supported).distinct())
