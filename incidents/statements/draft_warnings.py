"""Warnings for the drafter and the approver of an incident's document before it is sent."""

import re
from collections.abc import Iterator, Sequence

from incidents.models import Channel, Statement, StatementKind, StatementSection
from incidents.models.quantities import total_persons
from incidents.models.statements import OWN_WORDS
from incidents.rereading.paper_marks import outdated_sections
from incidents.statements.changes import day_at_issue
from incidents.statements.checks import sections_to_edit
from incidents.statements.completeness import states_a_fact
from incidents.statements.contacts import former_staff_in
from incidents.statements.facts import facts_of
from incidents.statements.form_items import likely_names
from incidents.statements.report_contacts import was_sent_before_entry
from nerima_core.dispatches.papers import PaperStatus

_CIRCUMSTANCES = re.compile("滞納|差押|生活保護|虐待")


def cautions_of(statement: Statement) -> list[str]:
    if statement.status != PaperStatus.DRAFT:
        return []
    sections = list(statement.sections.all()) if statement.pk else []
    if statement.kind == StatementKind.PRESS_RELEASE:
        return [*_about_outdated_texts(statement), *_about_release(statement, sections)]
    if not statement.law:
        return list(_about_outdated_texts(statement))
    return [
        *_about_outdated_texts(statement),
        *_about_names(statement, sections or sections_to_edit(statement)),
        *_about_contact(sections),
        *_about_harmless_report(statement, sections),
        *_about_other_numbers(statement),
    ]


def _about_release(release: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    told = "\n".join(section.text for section in sections if section.key != "contact" and not section.is_removed)
    if words := "、".join(dict.fromkeys(_CIRCUMSTANCES.findall(told))):
        yield f"本人の事情が分かる語（{words}）があります。公表してよいか、確認してください。"


def _about_other_numbers(statement: Statement) -> Iterator[str]:
    """Yield warnings if the number of persons contacted or of email recipients conflicts with the number affected.

    Those numbers are not updated when the count changes, and only a person can tell which is right.
    """
    facts = facts_of(statement.incident, day_at_issue(statement.paper_day))
    total = total_persons(facts.counts)
    if not (total and total.value):
        return
    most = max((row.persons or 0 for row in facts.tellings), default=0)
    if most > total.value:
        yield (
            f"本人への連絡の人数（{most:,}名）が、本人の数（{total.value:,}名）を超えています。"
            "誤りの場合は「報告・通知先」で改め、正しい場合は、その事情を書類に記載してください。"
        )
    receivers = statement.incident.receivers
    if receivers and receivers != total.value and statement.incident.channel in (Channel.MAIL_CC, Channel.MAIL_TO):
        yield (
            f"受け取った方の人数（{receivers:,}名）が、本人の数（{total.value:,}名）と異なります。"
            "誤りの場合は、事故の編集で改めてください。"
        )


def _about_harmless_report(report: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    """Yield a warning if the report cites a reporting criterion but also says that nothing leaked, without explaining
    why.
    """
    incident = report.incident
    if not incident.is_all_clear or not facts_of(incident, day_at_issue(report.paper_day)).heads:
        return
    explanations = [section.text for section in sections if section.key in (OWN_WORDS, "other")]
    if not any(map(states_a_fact, explanations)):
        yield (
            "「該当する事態」と、漏えいがなかったことの両方を記載します。"
            "報告の対象とした理由（おそれがあった期間など）を、報告の説明か「その他参考となる事項」に記載してください。"
        )


def _about_outdated_texts(paper: Statement) -> Iterator[str]:
    """Yield a warning for each section of the draft whose text is outdated, unless it is marked as already sent.

    Confirmed texts are included, because the approver should know that they were kept on purpose.
    """
    marks = outdated_sections(paper, with_ticked=True)
    if not marks or (paper.pk and was_sent_before_entry(paper)):
        return
    unticked = {mark.key: mark for mark in outdated_sections(paper)}
    for mark in marks:
        if mark.key in unticked:
            yield f"{unticked[mark.key]}現在の事実と食い違う場合は、改めてください。"
        else:
            yield f"{mark}この記載で正しいことは、確認済みです。"


def _about_names(report: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    if words := "、".join(likely_names(report, sections)):
        yield f"氏名や内部のメモと思われる語（{words}）があります。報告してよいか、確認してください。"


def _about_contact(sections: Sequence[StatementSection]) -> Iterator[str]:
    for name in former_staff_in("".join(section.text for section in sections if section.key == "contact")):
        yield f"問合せ先の担当者（{name}）は、異動などで担当を外れています。担当者とメールを改めてください。"
