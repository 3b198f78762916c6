"""What the drafter and the approver should know before a paper leaves."""

from collections.abc import Iterator

from incidents.audiences.sequels import has_former_summary
from incidents.models import LEAK_REPORTS, Statement, StatementKind, StatementStatus, Strand
from incidents.publication.publishing import names_in
from incidents.statements.checks import wording_of
from incidents.statements.contacts import leavers_in
from incidents.statements.facts import facts_of


def cautions_of(statement: Statement) -> list[str]:
    if statement.status != StatementStatus.DRAFT:
        return []
    cautions = list(_about_contact(statement)) if statement.pk else []
    if labels := "、".join(_left_out(statement)):
        cautions.append(f"様式に項目がないため、入力した内容（{labels}）は記載されません。様式を確認してください。")
    if not statement.law and has_former_summary(statement):
        cautions.append("事故の内容は変わりましたが、対外的な概要は前回のままです。現在も正しいか、確認してください。")
    return cautions


def _about_contact(statement: Statement) -> Iterator[str]:
    contact = "".join(section.text for section in statement.sections.all() if section.key == "contact")
    if statement.kind in LEAK_REPORTS:
        for name in leavers_in(contact):
            yield f"問合せ先の担当者（{name}）は、異動などで担当を外れています。担当者とメールを改めてください。"
    if statement.kind == StatementKind.PRESS_RELEASE:
        for name in names_in(contact):
            yield f"問合せ先に、学校名・個人名と思われる語（{name}）があります。公表してよいか、確認してください。"


def _left_out(statement: Statement) -> Iterator[str]:
    """Yield the labels of the typed texts for which the municipality's layout has no section."""
    wording = wording_of(statement)
    keys = {section["key"] for section in wording["sections"]}
    incident = statement.incident
    facts = facts_of(incident, statement.paper_day)
    typed: list[tuple[set[str], str, object]] = [({"overview"}, "概要", incident.summary)]
    if statement.kind != StatementKind.COUNCIL_REPORT:
        typed += [({"data_items"}, "個人情報の項目", incident.data_items), ({"cause"}, "原因", incident.cause)]
        typed.append(({"contact"}, "問合せ先", incident.contact and not statement.law))
    if statement.kind != StatementKind.NOTICE:
        typed.append(({"course", "events"}, "経緯", facts.strands[Strand.COURSE]))
    typed.append(({"after", "measures"}, "再発防止策", facts.measures))
    return (label for sections, label, text in typed if text and keys.isdisjoint(sections))
