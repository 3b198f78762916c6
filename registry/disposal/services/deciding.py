"""廃棄の決定: the head of the office decides the whole list at once. `jobs` carries out a long one."""

from collections.abc import Iterable, Mapping
from datetime import date
from hashlib import sha256

from django.db import transaction

from nerima_core.common import write_lock
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.history.bulk import save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import paper_approvals, rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.paper_approvals import PaperApproval
from registry.disposal import kinds
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus
from registry.disposal.running_out import Key, run_out
from registry.disposal.services.destruction import ACTION, destroy
from registry.disposal.sheets import CODE

NAME = "文書の廃棄"
_LIST_CHANGED = "確認中に一覧が更新されました。件数をもう一度確認してください。"


def require_confirmations(disposal: Disposal, on: date) -> None:
    """Raise DomainError. A list without a day, as earlier releases made them, waits for nobody."""
    if disposal.due_on and on <= disposal.due_on and (waiting := disposal.unconfirmed_departments()):
        named = "、".join(department.name for department in waiting[:5]) + ("など" if len(waiting) > 5 else "")
        raise DomainError(
            f"確認していない課が{len(waiting)}課あります（{named}）。"
            f"全ての課が確認するか、確認期限（{format_date(disposal.due_on)}）が経過した後に、決定してください。"
        )


def part_of(item: DisposalItem) -> list[DisposalItem]:
    """What is due of the same department on the same list."""
    return list(item.disposal.items.due().filter(department=item.department_id))


@transaction.atomic
def confirm_disposal(item: DisposalItem, *, seen: str, on: date, actor: Actor) -> int:
    """所管課の確認 of the whole `part_of` an item; gives its size. `seen`: its `seal_of`. Raises DomainError."""
    Disposal.objects.select_for_update().get(pk=item.disposal_id)
    rules.require(actor, "confirm_disposal", item)
    items = part_of(item)
    if seen != seal_of(items):
        raise DomainError(_LIST_CHANGED)
    new = [one for one in items if one.confirmed_on is None]
    for one in new:
        one.confirmed_on = on
    save_all_as(new, actor, action="confirm_disposal")
    return len(items)


def seal_of(items: Iterable[DisposalItem]) -> str:
    """一覧の照合値: of exactly these documents; the form carries what the person saw."""
    return sha256(",".join(str(pk) for pk in sorted(item.pk for item in items)).encode()).hexdigest()


def decide_disposal(
    disposal: Disposal, *, seen: str, on: date, actor: Actor, on_paper: PaperApproval | None = None
) -> Disposal:
    """廃棄の決定: destroy what is due on the list, and nothing when one of it cannot be destroyed.

    `seen`: the `seal_of` what was confirmed. Raises NotPermitted (also when it was decided before), DomainError,
    PaperApprovalMissing.
    """
    prepare(disposal)
    with write_lock.named_transaction(NAME):
        disposal = record_decision(disposal, run_out(disposal), seen=seen, on=on, actor=actor, on_paper=on_paper)
        for item in disposal.items.due():
            destroy(item, on=on, actor=actor)
        return record_end(disposal, on=on, actor=actor)


def prepare(disposal: Disposal) -> None:
    """Do the slow reading for the list's erasures. Call it outside their transactions."""
    for code in set(disposal.items.due().values_list("kind", flat=True)):
        kinds.get(code).prepare()


def record_decision(
    disposal: Disposal,
    expired: Mapping[Key, kinds.Finished],
    *,
    seen: str,
    on: date,
    actor: Actor,
    on_paper: PaperApproval | None,
) -> Disposal:
    """Check the list against `expired`, its `run_out`, and close it to changes. Raises as `decide_disposal`."""
    disposal = lock_and_authorize(disposal, actor, ACTION)
    items = list(disposal.items.due())
    if not items:
        raise DomainError("廃棄する文書がありません。")
    if seen != seal_of(items):
        raise DomainError(_LIST_CHANGED)
    require_confirmations(disposal, on)
    still = {key for key, found in expired.items() if found.years is not None}
    if again := [item for item in items if (item.kind, item.document) not in still]:
        named = "、".join(f"「{item}」" for item in again[:5]) + ("など" if len(again) > 5 else "")
        raise DomainError(
            f"一覧の作成後に、廃棄の対象でなくなった文書が{len(again)}件あります（{named}）。"
            "何も廃棄していません。一覧を更新してから、決定してください。"
        )
    note = paper_approvals.paper_approval_reason(actor, ACTION, disposal, on_paper)
    return disposal.store_as(actor, action=ACTION, reason=note, status=DisposalStatus.RUNNING)


def record_end(disposal: Disposal, *, on: date, actor: Actor) -> Disposal:
    """Issue the 廃棄の記録 of a locked list on which nothing is due any more."""
    disposal.store_as(actor, action=ACTION, status=DisposalStatus.DECIDED, decided_on=on)
    issued_pdfs.keep(CODE, disposal, actor=actor)
    return disposal
