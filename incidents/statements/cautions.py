"""What the drafter and the approver should know before a paper leaves."""

import re
from collections.abc import Iterator, Sequence

from incidents.audiences.messages import logs_of
from incidents.audiences.sequels import change_rows, last_paper
from incidents.models import (
    LEAK_REPORTS,
    Audience,
    Statement,
    StatementKind,
    StatementSection,
    StatementStatus,
    Strand,
    Style,
)
from incidents.models.choices import RECOVERED
from incidents.models.quantities import total_persons
from incidents.models.statements import OWN_WORDS, UNKNOWN_YET
from incidents.publication import postings
from incidents.publication.polite_style import is_all_plain, plain_sentences
from incidents.publication.publishing import names_in
from incidents.publication.wording import FOR_OUTSIDE, OPEN_ADDRESSES, is_worded
from incidents.statements.changes import day_at_issue
from incidents.statements.checks import sections_to_edit
from incidents.statements.completeness import states_a_fact
from incidents.statements.contacts import leavers_in, printed_contact
from incidents.statements.facts import facts_of
from incidents.statements.joint_releases import incidents_of
from incidents.statements.joint_sections import CASE, layout_key
from incidents.statements.outside import MEASURES_LEAD, public_lines
from incidents.statements.particulars import without_day_lines
from incidents.timeline import printed_rows

_PROSE = ("overview", CASE, "state", "cause", "secondary_damage", "other", OWN_WORDS)
_LISTS = ("course", "response", "after")
_CIRCUMSTANCES = re.compile("滞納|差押|生活保護|虐待")


def cautions_of(statement: Statement) -> list[str]:
    if statement.status != StatementStatus.DRAFT:
        return []
    sections = list(statement.sections.all()) if statement.pk else []
    cautions = list(_about_contact(statement, sections))
    if statement.kind in FOR_OUTSIDE and statement.incident.has_private_note:
        cautions += _about_wording(statement, sections or sections_to_edit(statement))
    if statement.kind == StatementKind.PRESS_RELEASE:
        cautions += _about_public_page(statement)
        cautions += _about_joined_incidents(statement)
        cautions += _about_timeline(statement)
        cautions += _about_unnamed_changes(statement, sections)
    if statement.law:
        cautions += _about_former_note(statement, sections)
        cautions += _about_harmless_report(statement, sections)
    cautions += _about_other_numbers(statement)
    if any(section.key == "replaces" for section in sections) and (note := postings.replacement_note(statement)):
        cautions.append(note)
    if not statement.law and _has_former_summary(statement):
        cautions.append("事故の内容は変わりましたが、対外的な概要は前回のままです。現在も正しいか、確認してください。")
    return cautions


def _about_wording(statement: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    plain = [sentence for section in sections for sentence in _out_of_style(section)]
    if plain:
        quoted = "".join(f"「{sentence}」" for sentence in plain)
        yield f"です・ます体にせず、入力のまま記載する文があります：{quoted}。保存後に、全文の編集で変更できます。"
    told = "\n".join(section.text for section in sections if section.key != "contact")
    words = "、".join(dict.fromkeys(_CIRCUMSTANCES.findall(told)))
    if words and statement.kind == StatementKind.PRESS_RELEASE:
        yield f"本人の事情が分かる語（{words}）があります。公表してよいか、確認してください。"


def _about_public_page(release: Statement) -> Iterator[str]:
    """The announcement also publishes the note on the source, which the release itself does not print."""
    for incident in incidents_of(release):
        if incident.actor_note and incident.published_on.is_blank:
            yield (
                f"公表ページには、発生元を「{incident.actor_words}」と掲載します。"
                "公表しない名称は、先に「事故の編集」で「発生元の補足」から除いてください。"
            )


def _about_joined_incidents(release: Statement) -> Iterator[str]:
    """The desk asks only for the wording of the release's own incident."""
    for incident in incidents_of(release)[1:]:
        if incident.has_private_note and not is_worded(incident):
            yield f"「{incident}」は、対外的な件名と概要が未入力です。その事故のページで入力してください。"


def _about_timeline(release: Statement) -> Iterator[str]:
    """The lines are offered unticked, so one press can leave them all out."""
    facts = facts_of(release.incident, release.paper_day)
    lines = facts.strands[Strand.COURSE]
    is_asked = release.incident.has_private_note and not facts.has_unworded_lines
    if lines and is_asked and not any(public_lines(lines)):
        yield "経緯を1行も記載していません。記載する場合は、「対外的な件名と概要」で行にチェックを入れてください。"


def _about_unnamed_changes(release: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    """The changed values are offered unticked, so a corrected number could replace the announced one without a word."""
    if any(section.key == "replaces" or (section.key == OWN_WORDS and section.text) for section in sections):
        return
    rows = change_rows(release, release.incident)
    if labels := "、".join(row.change.label for row in rows if row.change.is_owed and not row.is_ticked):
        yield (
            f"前回の発表から変わった内容（{labels}）を、変更として記載していません。"
            "記載する場合は、「前回からの追加・変更として記載する内容」にチェックを入れてください。"
        )


def _about_other_numbers(statement: Statement) -> Iterator[str]:
    """These keep their numbers when the count changes, and only a person knows which of the two is right."""
    facts = facts_of(statement.incident, day_at_issue(statement.paper_day))
    total = total_persons(facts.counts)
    if not (total and total.value):
        return
    contacts = [row for row in facts.tellings if row.audience == Audience.PERSONS and row.persons]
    if not statement.law:  # other papers print only a ticked line, and a letter none
        is_letter = statement.kind == StatementKind.NOTICE
        contacts = [row for row in contacts if not is_letter and f"{row.persons:,}名" in row.public_text]
    most = max((row.persons or 0 for row in contacts), default=0)
    if most > total.value:
        yield (
            f"本人への連絡の人数（{most:,}名）が、本人の数（{total.value:,}名）を超えています。"
            "誤りの場合は「報告・通知先」で改め、正しい場合は、その事情を書類に記載してください。"
        )
    receivers = statement.incident.receivers
    if receivers and receivers != total.value and statement.incident.channel in OPEN_ADDRESSES:
        yield (
            f"受け取った方の人数（{receivers:,}名）が、本人の数（{total.value:,}名）と異なります。"
            "誤りの場合は、事故の編集で改めてください。"
        )


def _about_harmless_report(report: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    """A head and the sentence that nothing leaked contradict each other, unless the office explains them."""
    incident = report.incident
    if not incident.is_harmless or not facts_of(incident, day_at_issue(report.paper_day)).heads:
        return
    explanations = [section.text for section in sections if section.key in (OWN_WORDS, "other")]
    if not any(map(states_a_fact, explanations)):
        yield (
            "「該当する事態」と「漏えい、滅失および毀損はありません」の両方を記載します。"
            "報告の対象とした理由（おそれがあった期間など）を、報告の説明か「その他参考となる事項」に記載してください。"
        )


def _about_former_note(report: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    """It may still say 「見つかっていない」, right above the sentence about the recovery."""
    note = report.incident.summary
    is_printed = not sections or any(note in section.text for section in sections)
    if is_printed and _has_former_note(report):
        yield f"回収の状況が変わりましたが、概要の「{note}」は前回の報告のままです。現在も正しいか、確認してください。"


def _has_former_summary(statement: Statement) -> bool:
    """Return whether what happened has changed since the last paper, while the public summary has not."""
    incident = statement.incident
    last = last_paper(statement, incident)
    if last is None:
        return False
    then = last.account.facts
    now = logs_of((incident.pk,))[incident.pk].present_account(incident).facts
    is_other = any(then[name] != now[name] for name in ("summary", "kind", "is_wrongful"))
    return is_other and then["content"] == now["content"]


def _has_former_note(report: Statement) -> bool:
    """Return whether the data were recovered since the last report, while the 内容 that it printed is as it was."""
    last = last_paper(report, report.incident)
    if last is None or report.incident.recovery not in RECOVERED:
        return False
    then = last.account.facts
    return bool(then["recovery"] != report.incident.recovery and then["summary"] == report.incident.summary)


def _out_of_style(section: StatementSection) -> list[str]:
    """A list may consist of notes, as long as it has no です・ます among them."""
    key = layout_key(section.key)
    if key not in (*_PROSE, *_LISTS) or section.is_removed or section.text == UNKNOWN_YET:
        return []
    text = without_day_lines(section.text.removeprefix(MEASURES_LEAD))
    if section.style == Style.TIMELINE:
        text = "\n".join(row.text for row in printed_rows.read(text))
    if key in _LISTS and is_all_plain(text):
        return []
    return plain_sentences(text)


def _about_contact(statement: Statement, sections: Sequence[StatementSection]) -> Iterator[str]:
    contact = "".join(section.text for section in sections if section.key == "contact")
    is_edited = any(section.key == "contact" and section.text != section.drafted for section in sections)
    is_own = is_edited and statement.kind in FOR_OUTSIDE
    if is_own and printed_contact(statement.incident, statement.paper_day) not in ("", contact):
        yield "問合せ先の変更は、この書類だけのものです。他の書類にも使う場合は、「対外的な件名と概要」で変更します。"
    if statement.kind in LEAK_REPORTS:
        for name in leavers_in(contact):
            yield f"問合せ先の担当者（{name}）は、異動などで担当を外れています。担当者とメールを改めてください。"
    if statement.kind == StatementKind.PRESS_RELEASE:
        for name in names_in(contact):
            yield f"問合せ先に、学校名・個人名と思われる語（{name}）があります。公表してよいか、確認してください。"
