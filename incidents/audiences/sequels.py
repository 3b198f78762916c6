"""Words the section in which a further paper says that it is one, and what has changed."""

from collections.abc import Collection, Iterator, Sequence

from common.leaks import HEADS
from common.wareki import format_date
from incidents.audiences.accounts import Change, compare
from incidents.audiences.messages import AUDIENCE_OF, Log, Message, logs_of
from incidents.models import Audience, Incident, Recovery, Statement
from incidents.models.quantities import PERSONS
from incidents.publication.wording import public_actor, public_title
from incidents.statements.facts import facts_of

SECTION = "changes"
REPORT_HEADING = "前回の報告からの変更"
TITLE_SUFFIX = "（続報）"
_UNKNOWN = "調査中"
_NO_CHANGE = "発生日、個人情報の項目および原因に、変更はありません。"
_RECOVERED = {
    str(Recovery.ALL.label): "対象の個人情報を、全て回収しました。",
    str(Recovery.DELETED.label): "対象の個人情報が全て削除されたことを、確認しました。",
    str(Recovery.PART.label): "対象の個人情報は、一部を回収しています。",
    str(Recovery.NONE.label): "対象の個人情報は、回収できていません。",
}


def is_sequel(statement: Statement) -> bool:
    """Return whether all readers of a new letter or release have heard of the incident. A report has its 報告種別."""
    log, last = _last_word(statement, statement.incident)
    return not statement.law and last is not None and _is_known_to_all(log, last, statement.incident)


def was_sequel_for_all(letter: Statement) -> bool:
    """Return whether a sent letter told of changes, and was nobody's first notice."""
    if not letter.sections.filter(key=SECTION).exists():
        return False
    log = logs_of((letter.incident_id,))[letter.incident_id]
    others = Log([message for message in log.messages if message.paper != letter])
    return others.has_reached(log.present_account(letter.incident).coverage.counts.get(PERSONS, 0))


def sequel_text(statement: Statement, incidents: Sequence[Incident], *, is_correction: bool = False) -> str:
    """The text is empty for a first paper. A correction has a first sentence of its own."""
    parts = []
    for incident in incidents:
        if lines := _lines(statement, incident, is_correction):
            parts += [f"「{public_title(incident)}」について", *lines] if incidents[1:] else lines
    return "\n".join(parts)


def has_former_summary(statement: Statement) -> bool:
    """Return whether what happened has changed since the last word, while the public summary has not."""
    log, last = _last_word(statement, statement.incident)
    if last is None:
        return False
    then = last.account.facts
    now = log.present_account(statement.incident).facts
    is_other = any(then[name] != now[name] for name in ("summary", "kind", "is_wrongful"))
    return is_other and then["content"] == now["content"]


def _last_word(statement: Statement, incident: Incident) -> tuple[Log, Message | None]:
    if statement.kind not in AUDIENCE_OF:
        return Log(), None
    log = logs_of((incident.pk,))[incident.pk]
    last = log.last_to(AUDIENCE_OF[statement.kind], statement.law)
    # After an apology or a first call, which count nobody as notified, the paper is still the first.
    if last is None or last.day > statement.paper_day or not (last.paper or last.reach):
        return log, None
    return log, last


def _is_known_to_all(log: Log, last: Message, incident: Incident) -> bool:
    persons = log.present_account(incident).coverage.counts.get(PERSONS, 0)
    return last.audience != Audience.PERSONS or log.has_reached(persons)


def _lines(statement: Statement, incident: Incident, is_correction: bool) -> list[str]:
    log, last = _last_word(statement, incident)
    if last is None:
        return []
    changes = compare(last.account, log.present_account(incident), last.audience)
    if statement.law:
        lines = [_report_line(change, last) for change in (*_heads_change(statement, last), *changes)]
        return lines or ([] if is_correction else [f"本人の数、{_NO_CHANGE}"])
    lines = [_sentence(change, last) for change in changes]
    lead = "前回からの変更点は、つぎのとおりです。"
    if is_correction:
        return [lead, *lines] if lines else []
    if not _is_known_to_all(log, last, incident):
        return [f"既にお知らせした方には、続報となります。{lead}", *lines] if lines else []
    day = f"{format_date(last.day)}に" if last.paper else "先に"
    verb = "お知らせ" if last.audience == Audience.PERSONS else "発表"
    return [f"{day}{verb}した事故の続報です。{lead if lines else _NO_CHANGE}", *lines]


def _heads_change(report: Statement, last: Message) -> Iterator[Change]:
    before = _articles(last.account.coverage.heads, report.law)
    after = _articles([head.code for head in facts_of(report.incident, report.paper_day).heads], report.law)
    if before != after:
        yield Change("該当する事態", before, after)


def _articles(codes: Collection[str], law: str) -> str:
    return "、".join(head.article for head in HEADS if head.code in codes and head.law == law) or "該当と判定した号なし"


def _sentence(change: Change, last: Message) -> str:
    """Word a change for residents. Nobody knows what was said in a call, so only a paper is quoted."""
    if change.is_prose:
        return f"{change.label}の記載を改めました。"
    if change.after in _RECOVERED:
        return _RECOVERED[change.after]
    if change.after == "あり":
        return f"{change.label}があることが分かりました。"
    if not change.after:
        return f"{change.label}は、改めて調査しています。"
    if change.before and last.paper:
        return f"{change.label}を、「{public_actor(change.before)}」から「{public_actor(change.after)}」に改めました。"
    return f"{change.label}は、「{public_actor(change.after)}」と判明しました。"


def _report_line(change: Change, last: Message) -> str:
    if change.is_prose:
        return f"・{change.label}：変更あり（該当の欄に記載）"
    # Nobody knows what was said in a call, so only a paper is quoted.
    before = f"（前回の時点：{change.before or _UNKNOWN}）" if last.paper else ""
    return f"・{change.label}：{change.after or _UNKNOWN}{before}"
