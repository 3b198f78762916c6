"""Finds the parts of a public explanation whose text is older than their facts, judging by the stored versions."""

from collections.abc import Iterator, Sequence

from incidents.models import AccountVersion
from incidents.public_explanation.facts import CAUSE, FIGURES, MEASURES
from incidents.public_explanation.versions import PARTS, PublicExplanation
from incidents.rereading.counts import figures_in, replaced_figures
from incidents.rereading.fact_trail import fact_trail
from incidents.rereading.name_edits import words_around_names
from incidents.rereading.topics import ACCOUNT_PARTS, Facts
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.printing.prose.paste_cleanup import BAR
from nerima_core.printing.prose.placeholders import alphanumerics

Marks = dict[str, list[ChangedFact]]  # by part name, the facts that changed after its text was written

# Maps each free text of an incident to the part of the explanation that retells it.
_RETOLD_IN = {"内容": "summary", CAUSE: "cause", "回収・削除の経過": "state", "二次被害の内容": "damage_note"}
_SHORTEST_QUOTATION = 8  # a shorter text, such as 「紙」, can also occur without being copied


def facts_known_to(version: AccountVersion, now: Facts) -> Facts:
    """Return the facts stored with a version, updated with those of `now` that its own texts already state.

    The office often writes the cause and the measures here first. Entering them in the incident later is not news.
    Nor is bringing a text of the incident up to a count that the version gives.
    """
    known = dict(version.facts)
    for label, text in (("内容", version.summary), (CAUSE, version.cause)):
        if label in known and text and alphanumerics(now.get(label, "")) == alphanumerics(text):
            known[label] = now[label]
    for label, name in _RETOLD_IN.items():
        if label in known and _only_catches_up(version, name, known[label], now.get(label, "")):
            known[label] = now[label]
    before = set(known.get(MEASURES, "").splitlines())
    after = set(now.get(MEASURES, "").splitlines())
    if before < after and all(alphanumerics(line) in alphanumerics(version.measures) for line in after - before):
        known[MEASURES] = now[MEASURES]
    return known


def _only_catches_up(version: AccountVersion, part: str, before: str, after: str) -> bool:
    """Return whether a text of the incident differs only in counts that the version's `part` already has right.

    The summary is printed beside the incident's counts, so it need not repeat them.
    """
    replaced = replaced_figures(before, after)
    stated = figures_in(getattr(version, part))
    beside = figures_in(version.facts.get(FIGURES, "")) if part == "summary" else set()
    return bool(replaced) and all(new in stated or (new in beside and old not in stated) for old, new in replaced)


def outdated_parts(
    account: PublicExplanation | AccountVersion, versions: Sequence[AccountVersion], now: Facts
) -> Marks:
    """Return, for each part of an incident's public explanation, the facts that changed since it was last checked.

    A part is checked when its text is written or confirmed. Only parts that have such changes and still have the last
    version's text are included. This makes no query.
    """
    marks = {}
    for name in PARTS:
        text = getattr(account, name)
        since = [facts_known_to(row, now) for row in _versions_since_reading(name, alphanumerics(text), versions)]
        if since and (changes := ACCOUNT_PARTS[name].for_text(text).changes(since, now)):
            marks[name] = changes
    return marks


def _versions_since_reading(name: str, words: str, versions: Sequence[AccountVersion]) -> list[AccountVersion]:
    """Return the versions of an incident's public explanation since a text was checked.

    That is, since the part `name` got the text `words`, or since that text was last confirmed. Return an empty list if
    the text is new or empty.
    """
    since: list[AccountVersion] = []
    for version in reversed(versions):
        if not words or alphanumerics(getattr(version, name)) != words:
            break
        since.insert(0, version)
        if name in version.ticked_parts:
            break
    return since


def outdated_copies(
    account: PublicExplanation, last: AccountVersion | None, incident_id: int, answers: Facts, now: Facts
) -> Marks:
    """Return the edited parts of a public explanation that contain a copy of out-of-date text from the incident.

    The dict maps each part's name to the facts that changed after that text was written. `answers` are facts that the
    user has entered but that are not saved yet. `now` has all current facts, in the form that a version stores.
    """
    confirmed = {name: getattr(last, name) if last and last.number else "" for name in PARTS}
    written = [
        name for name in PARTS if alphanumerics(getattr(account, name)) not in ("", alphanumerics(confirmed[name]))
    ]
    if not written:
        return {}
    trail = fact_trail(incident_id)
    marks: Marks = {}
    for source in trail.texts:
        changes = source.topics.changes(trail.since(source.position), {**trail.now, **answers})
        if not changes:
            continue
        # A copy in the last version was checked then, which counts only until one of its facts changes again.
        is_still_checked = last is not None and not source.topics.changes([last.facts], now)
        for name in written:
            checked = {*_copied_lines(source.text, confirmed[name])} if is_still_checked else set()
            if {*_copied_lines(source.text, getattr(account, name))} - checked:
                marks[name] = list({change.label: change for change in [*marks.get(name, ()), *changes]}.values())
    return marks


def _copied_lines(source: str, text: str) -> Iterator[str]:
    whole_lines = {alphanumerics(line) for line in text.replace(BAR, "\n").splitlines()} - {""}
    letters = alphanumerics(text)
    for line in source.splitlines():
        quotations = [words for words in words_around_names(line) if len(words) >= _SHORTEST_QUOTATION]
        if alphanumerics(line) in whole_lines or (quotations and all(words in letters for words in quotations)):
            yield alphanumerics(line)
