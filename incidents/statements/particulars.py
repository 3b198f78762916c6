"""The facts that a paper's overview adds, because its layout has no section for them."""

import re
from collections.abc import Iterator
from copy import copy

from incidents.models import Audience, Channel, Incident, Reach, Recipient, Telling
from incidents.publication.wording import OPEN_ADDRESSES, receivers_of
from incidents.statements.facts import Facts

DELETION_REQUEST = (
    "該当のメールには、他の方のメールアドレスが表示されています。"
    "お手数ですが、転送や返信はせずに、削除してくださいますようお願いします。"
)
_PAYMENT_MEANS = {"預貯金口座": "口座|通帳|預金|貯金|キャッシュカード", "クレジットカード": "クレジット|クレカ"}
_NEUTRAL_NAMES: dict[str, str] = {
    Audience.PERSONS: "本人またはその関係者",
    Audience.POLICE: "警察",
    Audience.OTHER: "関係者",
}


def sentences(facts: Facts) -> Iterator[str]:
    incident = facts.incident
    if receivers := receivers_of(incident, facts.counts):
        is_mail = incident.channel in (Channel.MAIL, *OPEN_ADDRESSES)
        yield f"メールを受信した方は、{receivers}です。" if is_mail else f"受け取った方は、{receivers}です。"
    if incident.is_harmless:
        yield "個人情報の漏えい、滅失および毀損はありません。"
    if incident.is_encrypted:
        yield "対象の個人情報には、高度な暗号化等の措置を講じています。"


def without_receivers(text: str) -> str:
    """Return an overview as it was drafted before the number of receivers was known."""
    return re.sub(r"\n(?:メールを受信した|受け取った)方は、[\d,]+名です。", "", text)


def payment_advice(data_items: str) -> str:
    """Name only the means of payment that are among the items, so that nobody fears for another."""
    means = "や".join(name for name, pattern in _PAYMENT_MEANS.items() if re.search(pattern, data_items))
    request = "身に覚えのない取引がないかをご確認ください。"
    return f"{means}に、{request}" if means else request


def for_commission(incident: Incident) -> Iterator[str]:
    if incident.recipient and incident.recipient != Recipient.NOBODY:
        yield f"漏えい先：{incident.get_recipient_display()}"


def unnamed(telling: Telling) -> Telling:
    """Return a copy without the department's own words for who was told, such as 本人の長女."""
    neutral = copy(telling)
    is_typed = telling.name and telling.name not in (*Reach.labels, telling.get_audience_display())
    if is_typed or telling.audience == Audience.OTHER:
        neutral.name = _NEUTRAL_NAMES.get(telling.audience, telling.name)
    return neutral
