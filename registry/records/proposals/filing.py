"""起案文: a file as the text of the 起案, for the ward's own document system: page, .txt and Word say the same."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.template.loader import render_to_string

from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.typesetting import typeset_blocks
from registry.records.models import Proposal, RecordVersion
from registry.records.papers.changed_sheets import reason_of
from registry.records.papers.composing import Composed, ComposedSection, number_of
from registry.records.proposals.presenting import facts
from registry.records.proposals.self_approvals import author_name
from registry.records.proposals.services.routes import offered_routes
from registry.records.sheets.kinds import kind_of
from registry.records.states import Route

EMPTY = "（未記入）"


@dataclass(frozen=True)
class Filing:
    """起案文: what stands above, and the parts in their order, each with its heading."""

    head: list[str]
    parts: list[tuple[str, list[str]]]
    is_as_accepted: bool = False

    @property
    def text(self) -> str:
        """The whole as plain text."""
        blocks = ["\n".join(self.head)]
        blocks += ["\n".join([heading, *(f"　{line}" for line in lines)]) for heading, lines in self.parts]
        return "\n\n".join(blocks) + "\n"

    def as_fragment(self) -> str:
        """Return the same text as the HTML of a paper, for Word."""
        parts = [("", self.head), *self.parts]
        paper = Composed(
            arrangement="headed",
            number="",
            subject="",
            title=["起案文"],
            subtitle="",
            note="",
            underlined_only=False,
            numbering="",
            sections=[
                ComposedSection(str(at), [heading], typeset_blocks("\n".join(lines)), "", False)
                for at, (heading, lines) in enumerate(parts)
            ],
        )
        return render_to_string("records/_sheet_paper.html", {"paper": paper})


def filing(proposal: Proposal, records: Iterable[RecordVersion], *, day: date, tells_changes: bool = True) -> Filing:
    """The 起案 of a file with these sheets, as the file stands; `day`: whose rules a draft follows."""
    records = list(records)
    reason = proposal.filing_reason.strip().splitlines() or _reasons(records, tells_changes) or [EMPTY]
    if proposal.late_reason.strip():
        reason.append(f"事後届出の理由：{' '.join(proposal.late_reason.split())}")
    parts = [
        ("理由", reason),
        ("根拠", list(_grounds(records)) or ["（記録票に根拠の記載はありません）"]),
        ("記録票", list(_sheets(records, tells_changes)) or ["（なし）"]),
        ("手続区分", list(_routes(records, proposal, day)) or [EMPTY]),
    ]
    if papers := [str(paper) for paper in proposal.papers.in_use()]:
        parts.append(("添付する資料", [f"・{title}" for title in papers]))
    numbered = [(number_of(at, "full") + heading, lines) for at, (heading, lines) in enumerate(parts, start=1)]
    return Filing(_head(proposal), numbered)


def _head(proposal: Proposal) -> list[str]:
    return [
        f"文書番号　{proposal.document_number or EMPTY}",
        f"保存年限　{proposal.retention or EMPTY}",
        f"所管課　　{proposal.department.full_name}",
        f"起案者　　{author_name(proposal)}",
        f"提出日　　{format_date(proposal.form_date) if proposal.form_date else '未提出'}",
        "",
        f"件名　　　{proposal.title}",
    ]


def _reasons(records: Iterable[RecordVersion], tells_changes: bool) -> list[str]:
    """Return once each new sheet's purpose, and the reason that was typed for each change or end."""
    told = [record for record in records if tells_changes or record.is_end or not record.is_change]
    texts = [(reason_of(record) if record.is_change or record.is_end else record.purpose).strip() for record in told]
    return [line for text in dict.fromkeys(texts) for line in text.splitlines()]


def _grounds(records: Iterable[RecordVersion]) -> Iterator[str]:
    """Each ground once: what is ticked, the law and the reason beside it, the documents."""
    seen: dict[str, None] = {}
    for record in records:
        if kind_of(record).has_grounds:
            words = record.CODE_LISTS["grounds"]
            seen |= dict.fromkeys(f"・{words[code]}" for code in record.grounds if code in words)
            more = (("根拠法令等", record.ground_law), ("理由", record.ground_reason))
            seen |= dict.fromkeys(f"・{label}：{' '.join(text.split())}" for label, text in more if text.strip())
        field = record._meta.get_field("ground_documents")
        seen |= dict.fromkeys(f"・{line}" for line in field.lines(record.ground_documents))
    yield from seen


def _sheets(records: Iterable[RecordVersion], tells_changes: bool) -> Iterator[str]:
    for number, record in enumerate(records, start=1):
        business = f"（{record.activity_number}）" if record.activity_number else ""
        yield f"({number}) {record._meta.verbose_name}　{record}{business}"
        lines = [("件名", getattr(record, "subject", ""))]
        partner = getattr(record, "partner_name", "")
        former = getattr(record.replaces, "partner_name", "")
        if record.is_end:
            lines.append(("相手方", partner))
        elif tells_changes and former != partner:
            lines.append(("変更前の相手方", former))
        yield from (f"　　{label}：{text}" for label, text in [*lines, *facts(record)] if text)


def _routes(records: Sequence[RecordVersion], proposal: Proposal, day: date) -> Iterator[str]:
    """The route of each sheet with the rule's reason; before the submission it is what the rules suggest."""
    numbers: dict[str, str] = {}
    is_renewal = any(getattr(record, "is_renewal", False) for record in records)  # its links are renewed with it
    for number, record in enumerate(records, start=1):
        offered = offered_routes(record, proposal.form_date or day)
        route = Route(record.route) if proposal.form_date else next(iter(offered))
        expected = "" if proposal.form_date else "（見込み）"
        words = f"{route.label}{expected}　{offered.get(route, '')}".rstrip()
        if is_renewal:
            words = f"{route.label}　年度更新のため、課長の承認により手続が完了します。"
        numbers[words] = numbers.get(words, "") + f"({number})"
    for words, sheets in numbers.items():
        yield f"{sheets} {words}"
