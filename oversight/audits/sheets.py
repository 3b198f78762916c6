"""監査の資料の様式 (print_sheet code `audit-paper`): headings and set words from the layout, texts as typed.

It is set like the council's reports on incidents (incidents.statements.sheets), whose fragment it shares.
"""

from collections.abc import Mapping
from typing import Any

from incidents.models import Style
from incidents.statements import sheets as statements
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.printing.sheets import Sheet
from oversight.audits.models import AuditPaper

CODE = "audit-paper"
TEXTS = ("overview", "results")


def values(paper: AuditPaper) -> Mapping[str, Any]:
    """mark (下書き, 取りやめ, none of what went out), day, title, issuers [line], anchor, a text for each of TEXTS."""
    return {
        "mark": "" if paper.status == PaperStatus.ISSUED else paper.get_status_display(),
        "day": paper.paper_day,
        "title": paper.title,
        "issuers": [line for line in paper.issuer.split("／") if line],
        "anchor": paper.anchor,
        **{name: getattr(paper, name) for name in TEXTS},
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The context of the reports' fragment; the headings are the layout's."""
    sections = [
        {"key": one["key"], "heading": one["heading"], "style": Style.PROSE, "text": values.get(one["key"], "")}
        for one in layout["wording"]["sections"]
    ]
    return statements.context({**values, "sections": sections}, layout, baseline)


AUDIT_PAPER_SHEET = Sheet(
    code=CODE,
    title="監査の資料",
    template=statements.TEMPLATE,
    queryset=AuditPaper.objects.standing().order_by("pk").all,
    values=values,
    context=context,
    form_date=lambda paper: paper.paper_day,
    label=str,
)
