"""What a letter that discloses says of the cost of copies, from the municipality's 手数料と費用."""

from collections.abc import Mapping

from common import municipality
from disclosures.cases import related_rows
from disclosures.cases.holders import is_outside_the_act
from disclosures.execution.prices import Quantity, cost_of, price_lines, quantity_of, total_of
from disclosures.execution.services.fees import schedule_on
from disclosures.models import Document, FeeSchedule, Letter


def cost_facts(letter: Letter, sheets: Mapping[Document, int | None]) -> dict[str, str]:
    """Return the facts about copies. The assembly's costs are those of its own ordinance."""
    quantities = [quantity_of(document, count) for document, count in sheets.items()]
    has_discs = any(quantity.discs for quantity in quantities)
    facts = {"disc_method": "光ディスクに複写したものの交付または送付" if has_discs else ""}
    schedule = related_rows.once(letter.case, ("fees", letter.paper_day), lambda: schedule_on(letter.paper_day))
    if schedule is None or is_outside_the_act(letter.case, letter.organ):
        return facts | {"copy_cost": f"{municipality.current().name}の条例および規則の定めによります。"}
    return facts | {
        "copy_cost": "、".join(filter(None, [_cost_text(quantities, schedule), schedule.other_costs])),
        "payment": schedule.payment,
        "reduction": schedule.reduction,
    }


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
