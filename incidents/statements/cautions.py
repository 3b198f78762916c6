"""What the drafter and the approver should know before a paper leaves."""

from collections.abc import Iterator

from incidents.audiences.sequels import has_former_summary
from incidents.models import LEAK_REPORTS, Statement, StatementKind, StatementStatus
from incidents.publication.publishing import names_in
from incidents.statements.contacts import leavers_in


def cautions_of(statement: Statement) -> list[str]:
    if statement.status != StatementStatus.DRAFT:
        return []
    cautions = list(_about_contact(statement)) if statement.pk else []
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
