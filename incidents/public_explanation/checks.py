"""Warnings about a public explanation that a person must judge, such as outdated text, a possible name
or an old count.
"""

import hashlib
import re
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

from incidents.duties.coverage import items_in, names_my_number
from incidents.models import Counted, SecondaryDamage
from incidents.public_explanation.facts import DAMAGE, FIGURES, ITEMS, KIND, MY_NUMBER, IncidentRows, facts_in
from incidents.public_explanation.open_investigations import left_open
from incidents.public_explanation.status import ExplanationStatus
from incidents.public_explanation.versions import LABELS, PARTS, UNDER_INVESTIGATION, PublicExplanation
from incidents.rereading.account_marks import outdated_copies, outdated_parts
from incidents.rereading.counts import figures_in, former_counts
from incidents.rereading.topics import describe
from incidents.statements.internal_remarks import remarks_in
from incidents.statements.staff_names import longer_words
from nerima_core.files.likely_names import find_names

# Typical endings of names of departments, offices and bodies. A department (所管) that ends otherwise may be a person.
_BODY = re.compile(r"(?:部|課|室|係|担当|局|所|館|園|校|会|組合|本部|公社|財団|センター|プラザ|ホーム)\d*$")


class TextWarning(NamedTuple):
    """A warning about the text in which the municipality explains an incident to the public.

    The privacy office must change the text, or confirm it by checking the box labelled `sentence`. `is_name` marks a
    warning about a possible name or internal remark, whose confirmation also applies to later versions. `part` names
    the field whose text is older than the incident's facts.
    """

    key: str
    sentence: str
    is_name: bool = False
    part: str = ""


def texts_of(account: PublicExplanation) -> list[tuple[str, str]]:
    """Return a (label, text) pair for each part of the public explanation that contains text entered by a user."""
    texts = [(f"「{LABELS[name]}」", getattr(account, name)) for name in PARTS]
    return [*texts, ("「件数・人数」", "\n".join(account.figure_rows)), ("「所管」", "\n".join(account.departments))]


def explanation_warnings(
    account: PublicExplanation, source: IncidentRows, standing: ExplanationStatus
) -> list[TextWarning]:
    cleared = standing.last.no_names if standing.last else []
    texts = texts_of(account)
    words = [*longer_words(texts), *(name for _place, text in texts for name in find_names(text))]
    words += [name for name in account.departments if not (_BODY.search(name) or find_names(name))]
    doubts = [
        TextWarning(word, f"「{word}」は、氏名や、伏せるべき学校名ではない", is_name=True)
        for word in dict.fromkeys(words)
        if word not in cleared
    ]
    remarks = {word for name in PARTS for word in remarks_in(getattr(account, name))} - {*cleared}
    doubts += [
        TextWarning(word, f"「{word}」のある文は、内部向けの記載ではない", is_name=True) for word in sorted(remarks)
    ]
    doubts += _outdated_texts(account, source, standing)
    doubts += _former_counts(account, source, standing)
    for change in standing.changes:
        if change.label == KIND and change.before in account.title and change.before not in change.after:
            sentence = f"「{LABELS['title']}」の「{change.before}」は変更前の種別だが、この記載で正しい"
            doubts.append(TextWarning("kind", sentence))
    if _is_reworded(account, standing):
        doubts += [
            TextWarning(f"item:{item}", f"追加された項目「{item}」は、言い換えて記載した")
            for item in _unmentioned_items(account, standing)
        ]
    if source.incident.has_my_number is False and _lost_my_number(account, standing):
        doubts.append(TextWarning("my-number", "個人番号は対象に含まれないが、文中の「個人番号」の記載は正しい"))
    return doubts


def omitted_items(account: PublicExplanation, standing: ExplanationStatus) -> list[str]:
    """Return the newly added data items that the explanation's list of affected data (対象の情報) does not mention.

    Return an empty list if that text was rewritten, because it may then describe them in other words.
    """
    return [] if _is_reworded(account, standing) else _unmentioned_items(account, standing)


def _is_reworded(account: PublicExplanation, standing: ExplanationStatus) -> bool:
    return standing.last is not None and standing.last.data_items.split() != account.data_items.split()


def _unmentioned_items(account: PublicExplanation, standing: ExplanationStatus) -> list[str]:
    """Return the personal data items that an incident has gained but its public explanation does not mention.

    Only items added since the explanation's last version count. An explanation with no data items is not used for a
    letter, so nothing is missing from it.
    """
    if not (standing.version and account.data_items):
        return []
    said = unicodedata.normalize("NFKC", account.data_items)
    added: list[str] = []
    for change in standing.changes:
        if change.label == ITEMS:
            added += [item for item in items_in(change.after) if item not in items_in(change.before)]
        elif change.label == MY_NUMBER and change.after:
            added.append("個人番号")
    unsaid = [item for item in dict.fromkeys(added) if item not in said]
    return [item for item in unsaid if not (names_my_number(item) and names_my_number(said))]


def _lost_my_number(account: PublicExplanation, standing: ExplanationStatus) -> bool:
    is_ruled_out = any(change.label == MY_NUMBER for change in standing.changes)
    return is_ruled_out and any(names_my_number(text) for _place, text in texts_of(account))


def _outdated_texts(
    account: PublicExplanation, source: IncidentRows, standing: ExplanationStatus
) -> Iterator[TextWarning]:
    is_answered = account.damage in SecondaryDamage.values  # the explanation's own form can set this fact
    answers = {DAMAGE: str(SecondaryDamage(account.damage).label)} if is_answered else {}
    now = facts_in(source) | answers
    kept = outdated_parts(account, standing.rows, now)
    copied = outdated_copies(account, standing.last, source.incident.pk, answers, now)
    stays = f"「{UNDER_INVESTIGATION}」のままでよい"
    for name in left_open(source.incident, standing, account):
        if name not in copied | kept:
            yield TextWarning(f"open:{name}", f"対応は終了したが、「{LABELS[name]}」は{stays}", part=name)
    for name, changes in (copied | kept).items():
        # The key includes a digest of the facts, so that a confirmation expires when they change again.
        digest = hashlib.sha256(str([change.after for change in changes]).encode()).hexdigest()[:12]
        subject = f"「{LABELS[name]}」の入力後" if name in kept else f"「{LABELS[name]}」に写した文の入力後"
        verdict = stays if UNDER_INVESTIGATION in getattr(account, name) else "この記載で正しい"
        sentence = f"{subject}に{describe(changes)}が変わったが、{verdict}"
        yield TextWarning(f"outdated:{name}:{digest}", sentence, part=name)


def _former_counts(
    account: PublicExplanation, source: IncidentRows, standing: ExplanationStatus
) -> Iterator[TextWarning]:
    """Yield a warning for each outdated number of affected persons or items in an incident's public explanation.

    A number that the last version kept on purpose is skipped, as long as the figures have not changed since.
    """
    earlier = [str(row) for row in source.incident.quantities.filter(counted=Counted.AFFECTED)]
    former = former_counts([*earlier, *(row.facts.get(FIGURES, "") for row in standing.rows)], source.counts)
    has_same_figures = standing.version and all(change.label != FIGURES for change in standing.changes)
    for name in PARTS:
        kept = figures_in(getattr(standing.version, name)) if has_same_figures else set()
        for number in sorted((figures_in(getattr(account, name)) & former) - kept):
            yield TextWarning(
                f"count:{name}:{number}", f"「{LABELS[name]}」の{number:,}は変更前の数だが、この記載で正しい"
            )
