"""A request's steps from the notice of a disclosure to the handover, including the payment of its cost."""

from collections.abc import Iterator
from dataclasses import replace

from disclosures.appeals.current_decision import decision_in_force, first_notified_on
from disclosures.appeals.rules import overturns
from disclosures.appeals.stays import is_contested
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import RequestWait
from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.decisions.outcomes import SHOWING, draft_of, words_of
from disclosures.decisions.services.deciding import is_held_by_nobody
from disclosures.execution.handover_plans import REVIEW_AFTER, HandoverPlan, Stage
from disclosures.execution.payment_balances import Account, accounts_of
from disclosures.execution.services.executing import CONTESTED, earliest, why_not_executable
from disclosures.kinds import RequestKind
from disclosures.models import AT_THE_COUNTER, Appeal, Execution, Method, PaymentKind
from disclosures.redaction.handover import why_unchecked
from disclosures.requesters.address_changes import has_moved_since
from nerima_core.web.steps import Button, Step, StepLink

_TITLE = "開示の実施"
_RULED_TITLE = f"裁決に基づく{_TITLE}"
_MOVED = "通知の後に、請求者の住所が変わりました。通知書の宛先ではなく、現在の住所に送付します。"
_WAITS = {
    Stage.APPLICATION: RequestWait("請求者の申出を待っています", state="申出待ち", verb="申出のない請求者に連絡する"),
    Stage.VISIT: RequestWait("請求者の来庁を待っています", state="来庁待ち", verb="来庁のない請求者に連絡する"),
    Stage.PAYMENT: RequestWait("請求者の費用の納付を待っています", state="納付待ち", verb="費用の納付を督促する"),
    Stage.RETURNED: RequestWait(
        "写しが戻りました。請求者に受取方法を確認してください",
        state="返戻",
        verb="返戻された写しの受取方法を確認する",
        is_task=True,
    ),
}
_OBJECTION = RequestWait(
    "反対した第三者のための期間の経過を待っています", state="期間の経過待ち", verb="開示を実施する"
)


def execution(progress: RequestProgress) -> Iterator[Step]:
    """Yield the workflow steps for giving the requester the documents, both done and still to do.

    Disclosures that follow a ruling on an appeal are left out.
    """
    case = progress.case
    if case.kind != RequestKind.DISCLOSURE:
        return
    shown = [
        row
        for row in progress.outcomes
        if row.kind in SHOWING and not case.lapsed_on and decision_in_force(row).discloses
    ]
    yield from (_finished(_TITLE, row) for row in _delivered(progress) if not _rulings_before(progress, row))
    if plans := [plan for plan in progress.plans if not plan.follows_ruling]:
        yield from (_step(progress, _TITLE, plan) for plan in plans)
    elif (not shown and _may_disclose(progress)) or (not progress.is_closed and not all(map(first_notified_on, shown))):
        yield Step(_TITLE, code=StepCode.EXECUTE)


def _may_disclose(progress: RequestProgress) -> bool:
    """Return whether the request's upcoming decision may disclose something."""
    if not progress.is_open:
        return False
    draft = draft_of(progress.case)
    return draft.kind in SHOWING if draft else not is_held_by_nobody(progress.case)


def execution_after_ruling(progress: RequestProgress) -> Iterator[Step]:
    if not progress.appeals:
        return
    for row in _delivered(progress):
        if rulings := _rulings_before(progress, row):
            yield _finished(_RULED_TITLE if any(map(overturns, rulings)) else _TITLE, row)
    yield from (_step(progress, _RULED_TITLE, plan) for plan in progress.plans if plan.follows_ruling)


def _delivered(progress: RequestProgress) -> list[Execution]:
    return [row for row in progress.rows("executions") if not row.returned_on]


def _rulings_before(progress: RequestProgress, row: Execution) -> list[Appeal]:
    """Return the appeals that had been ruled on by the day on which `row` disclosed documents to the requester.

    Only appeals against that disclosure's decision, or against inaction, count. A disclosure on the day of an appeal's
    filing counts as made before that appeal.
    """
    appeals = [appeal for appeal in progress.appeals if appeal.outcome_id in (None, row.outcome_id)]
    ruled = [appeal for appeal in appeals if appeal.ruled_on and appeal.ruled_on <= row.executed_on]
    return [appeal for appeal in ruled if appeal.filed_on < row.executed_on]


def _finished(title: str, row: Execution) -> Step:
    return Step(title, done=True, note=f"{day_text(row.executed_on)}　{row.get_method_display()}")


def with_originals_in_handover(steps: list[Step]) -> list[Step]:
    """Return a request's steps with "attach the originals" reduced to links in the step that hands over the copies.

    If no handover step has a button, it is just dropped. Originals are attached for redacting on screen, and copies
    that are redacted on paper need no such step.
    """
    present = next((step for step in steps if step.code in (StepCode.SEND, StepCode.EXECUTE) and step.button), None)
    copies = next((step for step in steps if step.code == StepCode.ORIGINALS), None)
    steps = [step for step in steps if step is not copies]
    if not (present and copies and copies.button):
        return steps
    if present.code == StepCode.SEND:
        links = [StepLink(copies.button.label, copies.button.url), *copies.links, *present.links]
        note = "先に写しを作成し、開示しない部分を墨塗りします。画面で墨塗りをするときは、原本を添付します。"
    else:
        links = [*present.links, StepLink("画面で墨塗りをする", copies.button.url)]
        note = "開示しない部分を墨塗りした写しを用意します。"
    merged = replace(present, note=present.note + note, links=links)
    return [merged if step is present else step for step in steps]


def _with_query(links: list[StepLink], query: str) -> list[StepLink]:
    return [StepLink(link.label, f"{link.url}?{query}") for link in links]


def _step(progress: RequestProgress, title: str, plan: HandoverPlan) -> Step:
    if len(progress.plans) > 1:
        title = f"{title}（{_subject(plan)}）"
    step = Step(title, code=StepCode.EXECUTE)
    if why := why_not_executable(plan.outcome, progress.today):
        return replace(step, note=why, wait=_objection_wait(progress, plan))
    if why := why_unchecked(plan.outcome):
        links = progress.links("方法や日の申出があった", "record_application", plan.outcome.pk)
        links += progress.links("費用が届いた", "record_payment", plan.outcome.pk)
        return replace(step, note=why, links=links)
    # an open appeal comes first and blocks closing
    is_appealed = any(appeal.ruled_on is None for appeal in progress.appeals)
    if is_contested(plan.outcome):
        step = replace(step, optional=True, note=CONTESTED)
    else:
        step = replace(step, optional=is_appealed and plan.stage not in (Stage.SENDING, Stage.RETURNED))
    events = _events(progress, plan)
    if events:
        step = replace(step, button=Button(events[0].label, events[0].url))
    if plan.stage == Stage.SENDING:
        return _posting(progress, plan, step, events[1:])
    until = None if plan.stage == Stage.RETURNED else plan.until
    wait = replace(_WAITS[plan.stage], until=until, facts=_facts(progress, plan), events=events[1:])
    if plan.stage == Stage.PAYMENT:
        wait = _payment_wait(progress, plan, wait)
        if plan.is_cost_told is None:
            step = replace(step, note=step.note or "金額と納付方法をまだ知らせていないときは、先に知らせてください。")
    if plan.stage == Stage.APPLICATION and plan.apply_by and plan.apply_by < progress.today:
        note = step.note or f"申出の期限（{day_text(plan.apply_by)}）を経過しました。"
        step = replace(step, optional=is_appealed or not plan.follows_ruling, note=note)
    return replace(step, wait=wait)


def _posting(progress: RequestProgress, plan: HandoverPlan, step: Step, other_events: list[StepLink]) -> Step:
    links = other_events
    if plan.letter:
        links = [*progress.links("宛名を印刷", "print_address", plan.letter.pk), *links]
        if progress.compares and has_moved_since(plan.letter):
            step = replace(step, note=step.note + _MOVED)
    title = step.title.replace(_TITLE, str(Method(plan.method).label))
    return replace(step, title=title, code=StepCode.SEND, links=[*_receipt(progress, plan), *links])


def _payment_wait(progress: RequestProgress, plan: HandoverPlan, wait: RequestWait) -> RequestWait:
    """Return the step's wait for the requester to pay for copies.

    If the requester has not been told the cost, it becomes the privacy office's task to tell them.
    """
    slip = progress.links("費用のお知らせを印刷", "print_cost_notice", plan.outcome.pk) if plan.unpaid else []
    if plan.is_cost_told is not False:
        return replace(wait, events=[*slip, *wait.events])
    return replace(
        wait,
        heading="請求者に、費用の額と納付方法を知らせてください",
        verb="請求者に費用を知らせる",
        is_task=True,
        until=None,
        owed_since=plan.application.applied_on if plan.application else plan.told_on,
        events=[*slip, *progress.links("費用を知らせた", "tell_cost", plan.outcome.pk), *wait.events],
    )


def _receipt(progress: RequestProgress, plan: HandoverPlan) -> list[StepLink]:
    receipts = [payment for payment in plan.account.payments if payment.kind == PaymentKind.RECEIVED]
    return progress.links("領収書を印刷", "print_receipt", receipts[-1].pk) if receipts else []


def _objection_wait(progress: RequestProgress, plan: HandoverPlan) -> RequestWait | None:
    first_day = earliest(plan.outcome)
    # Show a wait only if time alone is missing. An outstanding notice or a stay would still block the disclosure later.
    if first_day is None or why_not_executable(plan.outcome, max(first_day, progress.today) + REVIEW_AFTER):
        return None
    events = progress.links("方法や日の申出があった", "record_application", plan.outcome.pk)
    events += progress.links("費用が届いた", "record_payment", plan.outcome.pk)
    return replace(_OBJECTION, facts=_facts(progress, plan), events=events)


def _events(progress: RequestProgress, plan: HandoverPlan) -> list[StepLink]:
    """Return links for recording what can happen next in the handover, the expected event first."""
    key = plan.outcome.pk
    applied = progress.links("方法や日の申出があった", "record_application", key)
    paid = progress.links("費用が届いた", "record_payment", key)
    came = progress.links("請求者が来庁した", "execute_disclosure", key)
    if plan.method not in AT_THE_COUNTER:  # without an agreed method, the form prompts for it
        came = _with_query(came, f"method={Method.COPY if plan.method or plan.returned else ''}")
    match plan.stage:
        case Stage.SENDING:
            return [*progress.links(f"{Method(plan.method).label}を登録", "execute_disclosure", key), *applied, *came]
        case Stage.PAYMENT:
            waived = _with_query(progress.links("費用を減免した", "record_payment", key), f"kind={PaymentKind.WAIVED}")
            return [*paid, *waived, *applied, *came, *progress.links("納付の前に実施した", "execute_disclosure", key)]
        case Stage.APPLICATION:
            return [*applied, *came, *paid]
        case Stage.RETURNED:
            return [*applied, *came]
    if plan.method == Method.READING:
        copied = progress.links("閲覧して、写しも交付する", "execute_disclosure", key)
        came += _with_query(copied, f"method={Method.BOTH}")
    return [*came, *applied, *([] if progress.compares and plan.unpaid == 0 else paid)]


def _subject(plan: HandoverPlan) -> str:
    names = "、".join(row.name for row in plan.due_documents)
    return f"{words_of(plan.outcome)}　{names}".strip()


def _facts(progress: RequestProgress, plan: HandoverPlan) -> list[tuple[str, str]]:
    if not progress.compares:  # lists do not show these details
        return []
    facts = [("対象", _subject(plan))] if len(progress.plans) > 1 else []
    if (posting := plan.returned) and posting.returned_on:
        facts.append(("返戻", f"{day_text(posting.returned_on)}　{day_text(posting.executed_on)}に送付した写し"))
    if plan.method:
        source = f"　{day_text(plan.application.applied_on)}の申出" if plan.application else ""
        facts.append(("実施の方法", f"{Method(plan.method).label}{source}"))
    if plan.stage == Stage.VISIT and plan.wished_on:
        facts.append(("来庁の予定", day_text(plan.wished_on)))
    elif plan.stage in (Stage.VISIT, Stage.APPLICATION) and plan.offered_days and not plan.returned:
        facts.append(("受取の期間", f"{day_text(plan.offered_days[0])}から{day_text(plan.offered_days[-1])}まで"))
    return [*facts, ("費用", _cost_text(plan))]


def _cost_text(plan: HandoverPlan) -> str:
    account = plan.account
    settled = f"{account.credit:,}円を{'受領' if account.refundable else '減免'}済み" if account.credit else ""
    postage = plan.postage(plan.method)
    if postage is None:
        return f"未定（送付に要する費用が未登録です。申出の登録で入力します）　{settled}".strip()
    if plan.cost is None:
        return f"未定（枚数または単価の登録がありません）　{settled}".strip()
    if not plan.cost:
        return "写しの費用は、改めて求めません。" if plan.returned else f"なし　{settled}".strip()
    parts = [str(plan.quantity(plan.due_documents)) if plan.cost > postage else ""]
    if plan.is_for_some_sheets:
        parts.append("一部の写し")
    if postage:
        parts.append(f"送付の費用{postage:,}円")
    if any(row.is_copied for row in plan.documents):
        parts.append("交付済みの文書を除く")
    detail = "、".join(filter(None, parts))
    return f"{plan.cost:,}円{f'（{detail}）' if detail else ''}　{settled or '未納'}"


def fees(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for collecting the unpaid request fee and copy costs, and for refunding an overpayment."""
    case = progress.case
    if case.fee_owed:
        facts = [("手数料", f"{case.fee_owed:,}円　未納")]
        wait = replace(
            _WAITS[Stage.PAYMENT],
            heading="請求者の手数料の納付を待っています",
            until=case.received_on + REVIEW_AFTER,
            facts=facts,
        )
        button = progress.button("手数料が届いた", "record_request_fee")
        yield Step("手数料の受領", optional=progress.is_open, button=button, wait=wait)
    for account in accounts_of(case):
        if row := next((row for row, settlement in account.settlements.items() if settlement.owed), None):
            waived = progress.links("費用を減免した", "record_payment", row.outcome_id)
            events = _with_query(waived, f"kind={PaymentKind.WAIVED}")
            facts = [("費用", f"{account.owed:,}円　未納"), ("実施した日", day_text(row.executed_on))]
            wait = replace(_WAITS[Stage.PAYMENT], until=row.executed_on + REVIEW_AFTER, facts=facts, events=events)
            button = progress.button("費用が届いた", "record_payment", row.outcome_id)
            yield Step("費用の受領", button=button, wait=wait)
        if account.refundable and not progress.is_closed:
            yield from _refund(progress, account)


def _refund(progress: RequestProgress, account: Account) -> Iterator[Step]:
    """Yield the step for refunding the account's surplus, but only once no further decision or handover is expected."""
    is_awaited = any(plan.account.key == account.key for plan in progress.plans)
    if is_awaited or progress.is_open or not (first_notified_on(account.outcome) or progress.case.lapsed_on):
        return
    button = progress.button("還付を登録", "record_payment", account.outcome.pk)
    yield Step(
        "費用の還付",
        code=StepCode.REFUND,
        optional=any(appeal.ruled_on is None for appeal in progress.appeals),
        note=f"受領した額のうち{account.refundable:,}円が、実施に充てられていません。",
        button=replace(button, url=f"{button.url}?kind={PaymentKind.REFUNDED}") if button else None,
    )
