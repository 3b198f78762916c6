"""前回の案件から: a new file begins with what an earlier one of the department says.

What is copied: the records' fields (as new records, or as 変更 of those in force), the papers' texts with their
measures, and the attachments as references, kept once however many papers name them.

What is not: what belongs to the procedure of the old file (起案者, 提出日, 審議会の日付, 諮問番号, 決定, 報告,
提供課の確認, 資料番号), what is to be answered anew (チェックリスト), and on a new record its days and its contract.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.common.fields import PartialDateField
from nerima_core.history.errors import DomainError
from nerima_core.history.writing import Actor, Write
from nerima_core.organization import rules
from nerima_core.organization.locks import locked
from nerima_core.organization.models import Department, User
from nerima_core.printing.models import SheetLayout
from registry.activities.coming import timeline_of
from registry.records.models import Paper, PaperAttachment, Proposal, RecordVersion
from registry.records.papers.layouts import offered, sections_of
from registry.records.papers.services.paper_rows import keep_measures
from registry.records.papers.services.papers import create_paper
from registry.records.proposals.services.drafting import create_proposal
from registry.records.register.services.amending import add_change, require_latest
from registry.records.sheets.kinds import kind_of

ACTION = "copy_proposal"
# Beside its dates, what a new record does not take over: the contract of the old one.
_OF_THE_CONTRACT = frozenset({"contract_number", "contract_renewal", "subcontracts"})


class NothingToChange(DomainError):
    """変更できる記録なし: no record of the old file is in force and free to be changed."""

    default_message = "前回の案件に、現在変更できる有効な記録票がありません。新規の記録として複写してください。"


def files_to_copy(user: User) -> QuerySet:
    """Files of the person's own departments that they may see, newest first."""
    seen = rules.permitted(Proposal.objects.all(), user, "view_proposal")
    return rules.permitted(seen, user, ACTION).select_related("department__parent").order_by("-pk")


@transaction.atomic
def copy_proposal(
    proposal: Proposal,
    *,
    title: str,
    department: Department,
    as_change: bool,
    actor: Actor,
    reason: str = "",
) -> Proposal:
    """前回の案件からの起案: see the module for what is copied.

    `as_change`: records in force become 変更 (with `reason`), others new records. Raises NothingToChange,
    AlreadyChanged, Ended and ChangeUnderWay for a record that cannot be changed now, ReasonRequired.
    """
    proposal = locked(proposal, actor, ACTION)
    copy = create_proposal(
        title=title, department=department, actor=actor, source_note=f"複写元：{proposal.title}"[:200]
    )
    records = [record for record in proposal.records() if not record.is_end]
    current = {record: _in_force(record) for record in records} if as_change else {}
    if as_change and not any(current.values()):
        raise NothingToChange
    for position, record in enumerate(records, start=1):
        version = current.get(record)
        if version is not None:
            rules.require(actor, "revise_record", version)
            require_latest(version)
            add_change(version, copy, position=position, actor=actor, action="revise_record", reason=reason)
        else:
            _add_new(record, copy, position, actor)
    for paper in proposal.papers.in_use():
        _copy_paper(paper, copy, as_change, actor)
    return copy


def _in_force(record: RecordVersion) -> RecordVersion | None:
    """The version of the same record that is in force today."""
    versions = timeline_of(record).versions(record)
    return versions.as_of(timezone.localdate()).select_related("proposal__department__parent").first()


def _add_new(record: RecordVersion, copy: Proposal, position: int, actor: Actor) -> None:
    kind = kind_of(record)
    identity = kind.identity_model(token=uuid4())
    identity.save_as(actor, action="add_record")
    values: dict[str, Any] = {name: getattr(record, name) for name in kind.editable if _is_copied(record, name)}
    if copy.department != record.proposal.department:
        values["department_name"] = copy.department.sheet_name
        values["responsible"] = copy.department.head_title
    draft = kind.model(proposal=copy, position=position, **{kind.identity: identity}, **values)
    kind.derive(draft)
    draft.store_as(actor, action="add_record")


def _is_copied(record: RecordVersion, name: str) -> bool:
    """Not the days of the old record, nor its contract."""
    return name not in _OF_THE_CONTRACT and not isinstance(record._meta.get_field(name), PartialDateField)


def _copy_paper(paper: Paper, copy: Proposal, marks_changes: bool, actor: Actor) -> None:
    """The texts in today's layout of the kind; without one (a kind no longer written) the paper stays behind."""
    layout = _layouts(timezone.localdate()).get(paper.layout_code)
    if layout is None:
        return
    made = create_paper(copy, layout=layout, actor=actor, copy_of=paper)
    if made.marks_changes != marks_changes:
        made.store_as(actor, action="create_paper", marks_changes=marks_changes)
    texts = dict(made.sections.values_list("key", "text"))
    measures = [(one, texts.get(one["key"], "")) for one in sections_of(layout.wording, "measures")]
    keep_measures(made, measures, {}, Write(actor, "create_paper", ""))
    for row in paper.attachments.in_use():
        reference = PaperAttachment(
            paper=made,
            attachment_id=row.attachment_id,
            position=row.position,
            is_omitted=row.is_omitted,
            in_text=row.in_text,
        )
        reference.store_as(actor, action="create_paper")


def _layouts(day: date) -> Mapping[str, SheetLayout]:
    return {layout.code: layout for layout in offered(day)}
