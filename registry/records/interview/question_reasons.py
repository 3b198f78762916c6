"""Explains to the clerk why a conditional question or an additional sheet appears."""

from collections.abc import Sequence

from registry.records.interview.question_definitions import Question, questions_of
from registry.records.interview.steps import found_by
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.values import written


def cause_of_question(question: Question, record: RecordVersion) -> str:
    """Return a sentence that tells the clerk which earlier answer made a follow-up `question` appear, or ""."""
    if question.when == "sensitive" and record.sensitive_data == "yes":
        return "要配慮個人情報を「含む」と回答したため、確認します。"
    if question.when == "undecided" and (places := found_by("K12", record)):
        return f"{'、'.join(places)}に未定の記載があるため、確認します。"
    if question.when == "fixed_term":
        return "提供の期間からは回数が分からないため、確認します。"
    if isinstance(record, OutsourcingVersion):
        if question.when == "open_term" and not record.period_to:
            return "委託期間の末日を定めていないため、確認します。"
        if question.when == "linked_contract" and record.period_to:
            return f"委託期間の末日は、{written(record.period_to)}です。"
    return ""


def cause_of_sheet(record: RecordVersion, records: Sequence[RecordVersion]) -> str:
    """Return a sentence that tells the clerk which answer on an earlier form of the proposal requires this one.

    Return "" if none does.
    """
    kind = kind_of(record)
    for earlier in records[: records.index(record)]:
        for question in questions_of(earlier):
            for code, choice in question.choices.items():
                if choice.calls_for == kind.code and code in question.answer(earlier):
                    return f"{question.label}を「{choice.label}」と回答したため、{kind.label}も作成します。"
    return ""
