"""Build a disclosure notice's text on the cost of copies from the municipality's fee schedule (手数料と費用)."""

from collections.abc import Mapping
from datetime import date

from disclosures.appeals.current_decision import DecryptedPart, parts_after, parts_before
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.execution.copy_prices import Quantity, cost_of, price_lines, quantity_of, total_of
from disclosures.execution.handovers import parts_key
from disclosures.execution.services.fees import schedule_on
from disclosures.letters.guidance import granted_method, guidance_facts
from disclosures.models import Document, FeeSchedule, Ground, Letter, Method
from nerima_core.common import municipality


def cost_facts(letter: Letter, sheets: Mapping[Document, int | None]) -> dict[str, str]:
    """Return a letter's placeholder values for the cost of copies and how to pay it.

    `sheets` maps each document to its sheet count. The assembly (議会) charges under its own ordinance, so its letters
    state no amount.
    """
    due = [document for document in sheets if not _is_delivered(letter, document)] or list(sheets)
    quantities = [quantity_of(document, sheets[document]) for document in due]
    has_discs = any(quantity.discs for quantity in quantities)
    facts = {"disc_method": "光ディスクに複写したものの交付または送付" if has_discs else ""}
    schedule = prefetches.cached_read(letter.case, ("fees", letter.paper_day), lambda: schedule_on(letter.paper_day))
    if schedule is None or is_outside_the_act(letter.case, letter.organ):
        facts |= guidance_facts(letter, None)
        return facts | {"copy_cost": f"{municipality.current().name}の条例および規則の定めによります。"}
    cost = cost_of(total_of(quantities), schedule, granted_method(letter))
    facts |= guidance_facts(letter, cost)
    scope = "交付済みで変更のない文書を除き" if len(due) < len(sheets) else ""
    return facts | {
        "copy_cost": "、".join(filter(None, [scope, _cost_text(quantities, schedule), schedule.other_costs])),
        "payment": schedule.payment,
        "reduction": schedule.reduction,
    }


def _is_delivered(letter: Letter, document: Document) -> bool:
    """Return whether the requester got the document's copy under an earlier decision, and its withheld parts are
    unchanged.
    """
    appeal = letter.appeal if letter.follows_ruling else None
    if not (appeal or (letter.outcome and letter.outcome.earlier_id)):
        return False
    handovers = [
        row
        for row in prefetches.active_rows(letter.case, "handovers")
        if row.document_id == document.pk and row.execution and row.execution.method != Method.READING
        if not (row.execution.is_removed or row.execution.returned_on)
    ]
    if appeal is None:
        earlier = [row for row in handovers if row.execution.outcome_id != letter.outcome_id]
        return any(row.parts_key == parts_key(document) for row in earlier)
    if not appeal.new_kind or all(row.execution.executed_on > (appeal.ruled_on or date.max) for row in handovers):
        return False
    return _withheld(parts_before(appeal), document) == _withheld(parts_after(appeal), document)


def _withheld(parts: list[DecryptedPart], document: Document) -> set[tuple[str, Ground | None]]:
    return {(part.part, part.ground) for part in parts if part.document == document}


def _cost_text(quantities: list[Quantity], schedule: FeeSchedule) -> str:
    counted = sum(quantities, Quantity())
    cost = cost_of(total_of(quantities), schedule)
    if counted.is_plain:
        price = _price_text(schedule.sheet_cost)
        return f"{price}（全{counted}で{cost:,}円）" if cost else price
    prices = "、".join(f"{line.medium}は{_price_text(line.price)}" for line in price_lines(counted, schedule))
    return f"{prices}（{counted}で合計{cost:,}円）" if cost else prices


def _price_text(price: int | None) -> str:
    if price is None:
        return "別にお知らせする額"
    return f"1枚につき{price:,}円" if price else "無料"
