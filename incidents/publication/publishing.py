"""公表の読み: how the ward's criteria would publish a case, which cases wait for the next batch, what is published."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Q, QuerySet

from incidents.duties import found_heads
from incidents.duties.asking import likely
from incidents.duties.standing import Duties
from incidents.models import Incident, IncidentStatus, Publication, PublicationPolicy
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import ReportCriterion
from nerima_core.common.request_cache import request_cached

PUBLISHING = (Publication.AT_ONCE, Publication.BATCH)
HELD = "held"  # a choice of the form only: it is stored as withheld, with a day
UPDATED = "publish_incident"  # the trail's action for news on a public page that corrects nothing
CORRECTED = "correct_publication"  # the trail's action for a correction, which `decide_publication` authorizes
_HANDLED = (IncidentStatus.OPEN, IncidentStatus.CLOSED)
_PERIODS_SHOWN = 6


@dataclass(frozen=True)
class Suggestion:
    """公表方法の案: what the criteria in force say of a case, and why; no way (None) before it is judged."""

    way: Publication | None
    why: str


@dataclass(frozen=True)
class Period:
    """まとめて公表する期間: 令和3年度上期 (4月から9月まで)."""

    first: date
    last: date
    label: str

    @property
    def key(self) -> str:
        """「2021-09」, its last month, as the address has it."""
        return f"{self.last:%Y-%m}"


@request_cached
def policy_on(day: date) -> PublicationPolicy | None:
    """公表の基準 in force on `day`."""
    return PublicationPolicy.objects.as_of(day).first()


def suggestion(incident: Incident, policy: PublicationPolicy | None, duties: Duties | None = None) -> Suggestion | None:
    """公表方法の案; None without a policy. With the case's `duties` of today it costs no query."""
    if policy is None:
        return None
    heads = [head for head in (duties.found if duties else found_heads(incident)) if policy.names(head)]
    if heads:
        return Suggestion(Publication.AT_ONCE, f"{_articles(heads)}に該当する事故は、直ちに公表します。")
    if heads := unjudged(incident, policy, duties):
        return Suggestion(None, f"事故の内容では{_articles(heads)}に該当します。先に報告義務を判定してください。")
    period = "半期" if policy.batch_months == 6 else f"{policy.batch_months}か月"
    return Suggestion(Publication.BATCH, f"直ちに公表する号に該当しない事故は、{period}ごとにまとめて公表します。")


def unjudged(
    incident: Incident, policy: PublicationPolicy | None, duties: Duties | None = None
) -> list[ReportCriterion]:
    """判断待ちの号 that would have the case published at once, and that apply by its facts."""
    heads = [one.head for one in duties.questions if one.is_likely] if duties and duties.is_known else likely(incident)
    return [head for head in heads if policy is not None and policy.names(head)]


def _articles(heads: Iterable[ReportCriterion]) -> str:
    return "、".join(f"{head.article}（{head.words}）" for head in heads)


def overtaken(incident: Incident, policy: PublicationPolicy | None, duties: Duties | None = None) -> Suggestion | None:
    """変わった案: what the criteria say now of a case that is not published yet and was decided on otherwise.

    A decision with a ground of its own stands: it was taken against them, or beside them.
    """
    is_settled = not incident.published_on.is_blank or bool(incident.publication_ground.strip())
    if incident.publication not in PUBLISHING or is_settled:
        return None
    told = suggestion(incident, policy, duties)
    return told if told is not None and told.way != incident.publication else None


def unpublished(rows: QuerySet) -> QuerySet:
    """Those whose publication is decided or still to be decided."""
    is_undecided = Q(publication="") & (~Q(status=IncidentStatus.CLOSED) | Q(owes_publication=True))
    return rows.standing().filter(is_undecided | Q(publication__in=PUBLISHING), published_on__start="")


def is_undecided(incident: Incident) -> bool:
    """Whether the way of its publication is still to be decided."""
    is_over = incident.status == IncidentStatus.CLOSED and not incident.owes_publication
    return not (incident.publication or is_over or incident.status == IncidentStatus.CANCELLED)


def is_published(incident: Incident) -> bool:
    """Whether everybody may have read of it: decided on, with a day."""
    return incident.publication in PUBLISHING and not incident.published_on.is_blank


def is_due_at_once(incident: Incident, policy: PublicationPolicy | None, duties: Duties) -> bool:
    """直ちに公表 and not yet published: as decided, or before a decision as the criteria say."""
    if not is_undecided(incident):
        return incident.publication == Publication.AT_ONCE and not is_published(incident)
    return policy is not None and any(map(policy.names, duties.found))


def published(rows: QuerySet, day: date) -> QuerySet:
    """公表した事故: those decided on and published by `day`, newest first; a cancelled one is no more among them."""
    found = rows.standing().filter(publication__in=PUBLISHING, published_on__end__lte=day.isoformat())
    return found.exclude(published_on__start="").order_by("-published_on__start", "-pk")


def waiting(rows: QuerySet, period: Period) -> QuerySet:
    """一括公表を待っている事故 that occurred by the end of the period, in the order of the table."""
    found = rows.filter(status__in=_HANDLED, publication=Publication.BATCH, published_on__start="")
    found = found.filter(occurred_on__start__lte=period.last.isoformat())
    return found.order_by("kind__position", "kind", "occurred_on__start", "pk")


def periods(day: date, months: int) -> list[Period]:
    """The newest periods of `months` months that have ended by `day`; they divide the fiscal year."""
    year = fiscal_year.of(day)
    found = [
        _period(each, part, months) for each in range(year - _PERIODS_SHOWN, year + 1) for part in range(12 // months)
    ]
    return [period for period in reversed(found) if period.last < day][:_PERIODS_SHOWN]


def period_named(key: str, day: date) -> Period | None:
    """The period with that key, else the last that has ended by `day`; None without a policy."""
    policy = policy_on(day)
    ended = periods(day, policy.batch_months) if policy else []
    return next((period for period in ended if period.key == key), ended[0] if ended else None)


def _period(year: int, part: int, months: int) -> Period:
    first, last = _month(year, part * months), _month(year, (part + 1) * months) - timedelta(days=1)
    named = {(6, 0): "上期", (6, 1): "下期", (12, 0): ""}.get((months, part), f"{first.month}月から{last.month}月まで")
    return Period(first, last, f"{fiscal_year.label(year)}{named}")


def _month(year: int, offset: int) -> date:
    """The first day of the month that is `offset` months after April of the fiscal year."""
    return date(year + (3 + offset) // 12, (3 + offset) % 12 + 1, 1)
