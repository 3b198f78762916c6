"""The sentences that a paper makes of an incident's fields: its days, its harm, and how the matter stands."""

import re
from collections.abc import Iterator

from incidents import occurrence
from incidents.models import ActorKind, Incident, Recipient
from incidents.models.choices import Harm, PaymentMeans
from incidents.models.incidents import HARMS
from incidents.models.quantities import total_persons
from incidents.statements.facts import Facts
from nerima_core.common.municipality import localize

_DAY_LABELS = ("発生日", "最初に発覚した日", "区が最初に知った日")
DELETION_REQUEST = (
    "該当のメールには、他の方のメールアドレスが表示されています。"
    "お手数ですが、転送や返信はせずに、削除してくださいますようお願いします。"
)


def sentences(facts: Facts) -> Iterator[str]:
    incident = facts.incident
    if incident.receivers:
        yield f"対象の個人情報を受け取った方は、{incident.receivers:,}名です。"
    if incident.is_harmless:
        yield "個人情報の漏えい、滅失および毀損はありません。"
    if incident.is_encrypted:
        yield "対象の個人情報には、高度な暗号化等の措置を講じています。"


def without_receivers(text: str) -> str:
    """Return an overview as it was drafted before the number of receivers was known."""
    return re.sub(r"\n対象の個人情報を受け取った方は、[\d,]+名です。", "", text)


def occurred_words(incident: Incident) -> str:
    """Return the day of occurrence. The fiscal year in which a plain 不明 is counted was entered by nobody."""
    if incident.occurred_on.text == occurrence.UNKNOWN:
        return occurrence.UNKNOWN
    return incident.occurred_words


def day_lines(incident: Incident) -> list[str]:
    """Return the days under their labels. A sentence would say that all of today's summary was known on them."""
    days = (occurred_words(incident), incident.noticed_on.told(), ward_knew_on(incident))
    return [f"{localize(label)}：{day}" for label, day in zip(_DAY_LABELS, days, strict=True) if day]


def without_day_lines(text: str) -> str:
    labels = "|".join(re.escape(localize(label)) for label in _DAY_LABELS)
    return re.sub(rf"^(?:{labels})：.*$", "", text, flags=re.MULTILINE)


def ward_knew_on(incident: Incident) -> str:
    """Return that day where the 発覚日 does not tell it. A contractor may have found it days before the ward knew."""
    if not incident.noticed_on:
        return incident.first_known_on.told()
    day = incident.knew_first_on.told()
    return "" if incident.actor == ActorKind.WARD or day == incident.noticed_on.told() else day


def known_days(incident: Incident) -> list[str]:
    """Return the days of knowing other than the 発覚日, each under its own label."""
    days = {"所管課が知った日": incident.department_knew_on.told()}
    if not incident.noticed_on and incident.first_known_on != incident.department_knew_on:
        days = {localize("情報公開課が知った日"): incident.office_knew_on.told(), **days}
    return [f"{label}：{day}" for label, day in days.items() if day not in ("", incident.noticed_on.told())]


def harm_predicate(incident: Incident) -> str:
    """Return what follows 「個人情報」, such as 「が漏えいしたおそれがあります」; "" while no harm is recorded."""
    certain = "および".join(label for name, label in HARMS.items() if getattr(incident, name) == Harm.YES)
    feared = "または".join(label for name, label in HARMS.items() if getattr(incident, name) == Harm.FEARED)
    if certain and feared:
        return f"が{certain}しました。また、{feared}したおそれがあります"
    if feared:
        return f"が{feared}したおそれがあります"
    return f"が{certain}しました" if certain else ""


def harm_to_reader(facts: Facts) -> str:
    """Return it for a letter. While the count is only an upper bound, nobody knows whether its reader is affected."""
    total = total_persons(facts.counts)
    if total and total.is_upper_bound:
        return "が事故の対象に含まれているおそれがあります"
    return harm_predicate(facts.incident) or "の取扱いに係る事故がありました"


def payment_advice(incident: Incident) -> str:
    """Name only the means of payment that is at risk, so that nobody fears for another."""
    request = "身に覚えのない取引がないかをご確認ください。"
    if incident.payment_means in ("", PaymentMeans.OTHER):
        return request
    return f"{incident.get_payment_means_display()}に、{request}"


def may_have_leaked(incident: Incident) -> bool:
    """Data that was only lost or damaged cannot be misused, so nobody is warned of that."""
    if incident.leakage:
        return incident.leakage != Harm.NO
    return not incident.harm_words and incident.recipient != Recipient.NOBODY


def warns_of_fraud(incident: Incident) -> bool:
    """Return the office's choice. Where none is stored, a possible leak has the warning."""
    return may_have_leaked(incident) if incident.warns_of_fraud is None else incident.warns_of_fraud
